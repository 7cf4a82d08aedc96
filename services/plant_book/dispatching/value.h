/// Ranking functions of the dispatch rules, shared by the simulation and the live plant
/// (services/plant_book). Lots are ordered by priority, then by these values.
#pragma once

#include <algorithm>
#include <cstdint>

#include "services/plant_book/dispatching/rule.h"

namespace cohort::services::simulation {

/// Returns the time until due divided by the remaining work, in thousandths. Overdue lots have the
/// lowest values. Uses integers so that all hosts get identical results.
inline std::int64_t critical_ratio(std::int64_t time_left, std::int64_t work_left) {
  return time_left * 1000 / std::max<std::int64_t>(1, work_left);
}

/// Returns a step's due date, allocating the lot's lead time to its steps in proportion to their
/// work. `work_after` is the work that remains after this step.
inline std::int64_t operation_due(std::int64_t released, std::int64_t due, std::int64_t work_after,
                                  std::int64_t route_work) {
  constexpr std::int64_t kParts = 10'000;
  const std::int64_t parts_after = work_after * kParts / std::max<std::int64_t>(1, route_work);
  return due - (due - released) / kParts * parts_after;
}

/// Ranks a lot. Lower goes first; ties go to the longest wait.
/// Requires: the rule is not simulation-only.
///
/// `Lot` provides, in ms: released(), due(), planned_arrival(), route_work(), work_left();
/// changeover() for the candidate tool; and step_work() and work_after() for its next process step.
/// step() is its position in the route.
template <typename Lot>
std::int64_t value_of(Rule rule, const Lot& lot, std::int64_t now) {
  switch (rule) {
    case Rule::kLeastSetup:
      return lot.changeover();
    case Rule::kCriticalRatio:
      return critical_ratio(lot.due() - now, lot.work_left());
    case Rule::kEarliestDue:
      return lot.due();
    case Rule::kSlack:
      return lot.due() - lot.work_left();
    case Rule::kShortestRemaining:
      return lot.work_left();
    case Rule::kFirstStepFirst:
      return lot.step();
    case Rule::kLastStepFirst:
      return -lot.step();
    case Rule::kPlannedClock:
      return lot.planned_arrival();
    case Rule::kFirstReleased:
      return lot.released();
    case Rule::kShortestStep:
      return lot.step_work();
    case Rule::kOperationDue:
      return operation_due(lot.released(), lot.due(), lot.work_after(), lot.route_work());
    default:
      return 0;
  }
}

/// Returns true if a lot may enter a queue-time zone: either the zone is empty, or the transit time
/// plus the work of all lots ahead fits within `limit_ms`.
///
/// `Lots` provides, per step: begun(), the lots in process; at(), the lots at or in transit to the
/// step; and work(), one lot's work divided by the tool count.
template <typename Lots>
bool may_enter_zone(const Lots& lots, std::uint32_t first, std::uint32_t last, std::int64_t way_ms,
                    std::int64_t limit_ms) {
  std::int64_t ahead = lots.begun(first);
  std::int64_t work = 0;
  for (std::uint32_t step = first + 1; step <= last; ++step) {
    ahead += lots.at(step);
    if (ahead > 0) work += ahead * lots.work(step);
  }
  return ahead == 0 || way_ms + work <= limit_ms;
}

}  // namespace cohort::services::simulation
