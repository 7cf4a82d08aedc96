#include "services/plant_book/queues/steps_ahead.h"

#include <algorithm>
#include <iterator>

#include "services/plant_book/state/wafer_groups.h"
#include "stations/model/lot_draws.h"

namespace cohort::services::dispatch {

bool is_sampled(const Lot& lot, std::uint16_t step, std::uint32_t rate_ppm) {
  return std::ranges::any_of(lot.groups, [&](const WaferGroup& group) {
    return stations::LotDraws(group.past.sample_key, 0, step).is_sampled(rate_ppm);
  });
}

bool will_run(const stations::Route& route, const Lot& lot, std::uint16_t step) {
  if (step == lot.step || route.step_rules.empty()) return true;
  if (route.rework_origin(step) >= lot.step) return false;
  const std::uint32_t rate_ppm = route.rule_at(step).sampling_ppm;
  return rate_ppm == stations::kAlwaysPpm || owes_result(lot, step) ||
         is_sampled(lot, step, rate_ppm);
}

std::vector<std::uint16_t> zone_steps_ahead(const stations::Route& route, const Lot& lot,
                                            std::uint16_t running_until) {
  std::vector<std::uint16_t> steps;
  std::uint16_t last = std::max(lot.step, running_until);
  for (std::uint16_t step = lot.step; step <= last && step <= route.steps.size(); ++step) {
    if (!will_run(route, lot, step)) continue;
    if (step != lot.step) steps.push_back(step);
    for (const stations::QueueLimit& limit : route.queue_limits) {
      if (limit.from_step == step) last = std::max(last, limit.to_step);
    }
  }
  return steps;
}

std::uint16_t first_step_after_wait(const stations::Route& route, std::uint16_t step,
                                    PlantTime wait_ms) {
  for (auto rule = std::make_reverse_iterator(route.step_rules.lower_bound(step));
       rule != route.step_rules.rend(); ++rule) {
    if (rule->second.wait_after_ms < wait_ms || route.rework_origin(rule->first) != 0) continue;
    return static_cast<std::uint16_t>(rule->first + 1);
  }
  return 0;
}

bool is_optional_step(const stations::Route& route, std::uint16_t step) {
  return route.rework_origin(step) != 0 || route.rule_at(step).sampling_ppm != stations::kAlwaysPpm;
}

}  // namespace cohort::services::dispatch
