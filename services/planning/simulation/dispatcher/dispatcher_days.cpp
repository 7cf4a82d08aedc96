/// Dispatcher: time-driven updates.
#include "services/planning/simulation/dispatcher/dispatcher.h"

namespace cohort::services::simulation {

void Dispatcher::advance_time(Ms now) {
  for (const std::uint16_t group : gated_groups_) mark_pending(group);
  // Interval at which waiting batches are rechecked. If an expected lot is delayed, it may no
  // longer be worth waiting for.
  constexpr Ms kCheckInterval = 5 * kMinute;
  if (rules_.batches != BatchRule::kLookAhead || now < next_check_) return;
  next_check_ = now + kCheckInterval;
  for (std::size_t at = 0; at < groups_.size(); ++at) {
    if (groups_[at].takes_batches) mark_pending(static_cast<std::uint16_t>(at));
  }
}

void Dispatcher::new_day() {
  if (!is_live_ || rules_.order != Rule::kPlannedClock) return timetable_.new_day();
  // Re-rank the queued lots, because a live plant always ranks by the current day's timetable.
  const Timetable before = timetable_;
  timetable_.new_day();
  const auto change = [&](Waiting& lot) {
    if (has_deadline(lot)) return;
    lot.order += static_cast<std::uint64_t>(timetable_.planned_arrival(lot.step, 0) -
                                            before.planned_arrival(lot.step, 0));
  };
  for (Group& group : groups_) {
    group.queue.rerank(change);
    for (BatchQueue& batch : group.batches) batch.lots.rerank(change);
  }
}

}  // namespace cohort::services::simulation
