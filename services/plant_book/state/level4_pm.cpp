#include "services/plant_book/state/level4_pm.h"

#include <algorithm>
#include <cstdint>

#include "services/plant_book/state/pm_schedule.h"

namespace cohort::services::dispatch::level4 {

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
