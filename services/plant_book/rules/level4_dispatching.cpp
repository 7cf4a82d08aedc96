#include "services/plant_book/rules/level4_dispatching.h"

#include <algorithm>

namespace cohort::services::dispatch::level4 {

std::size_t count_partners(const Stream& stream, std::uint16_t step) {
  auto count = static_cast<std::size_t>(
      std::ranges::count_if(stream.at[step], &Stream::Member::is_en_route));
  for (std::size_t earlier = 0; earlier < step; ++earlier) count += stream.at[earlier].size();
  return count;
}

std::vector<std::uint16_t> zone_steps_ahead(const stations::Route& route, const Lot& lot) {
  std::vector<std::uint16_t> steps;
  std::uint16_t last = lot.step;
  for (std::uint16_t step = lot.step; step <= last; ++step) {
    if (step != lot.step) steps.push_back(step);
    for (const stations::QueueLimit& limit : route.queue_limits) {
      if (limit.from_step == step) last = std::max(last, limit.to_step);
    }
  }
  return steps;
}

}  // namespace cohort::services::dispatch::level4
