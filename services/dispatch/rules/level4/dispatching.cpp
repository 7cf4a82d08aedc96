#include "services/dispatch/rules/level4/dispatching.h"

#include <algorithm>

#include "services/dispatch/book/pm_schedule.h"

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

std::vector<PmCounter> current_pm_counters(const Book& book, const BookStation& tool) {
  std::vector<PmCounter> counters;
  for (const stations::PmPlan& plan : book.family_of(tool).pm_plans) {
    const std::int64_t meter = pm_meter(book, tool, plan.by_wafers);
    const PmCounter* const known = find_pm_counter(tool, plan);
    counters.push_back({plan.name, plan.by_wafers,
                        known == nullptr ? meter + first_pm_interval(book, tool, plan)
                                         : std::min(known->due, meter + plan.first + plan.period)});
  }
  return counters;
}

}  // namespace cohort::services::dispatch::level4
