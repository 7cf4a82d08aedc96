/// Dispatcher: ranking of queued lots.
#include "services/planning/simulation/dispatcher/dispatcher.h"

namespace cohort::services::simulation {
namespace {

/// Offset that makes ranks non-negative. A planned arrival time, for example, can be negative.
constexpr std::int64_t kValueOffset = std::int64_t{1} << 55;

/// Sort key bit for lots without a running queue timer. Used only when simulating a live plant.
constexpr std::uint64_t kNoDeadlineBit = std::uint64_t{1} << 55;

/// Adapts a lot to the interface that value_of() requires.
struct RankedLot {
  const Timetable& timetable;
  const Arrival& lot;

  Ms released() const { return lot.released; }
  Ms due() const { return lot.due; }
  Ms route_work() const { return timetable.route_work(lot.step); }
  Ms work_left() const { return timetable.work_left(lot.step); }
  Ms step_work() const { return timetable.step_work(lot.step); }
  Ms work_after() const { return timetable.work_after(lot.step); }
  Ms planned_arrival() const { return timetable.planned_arrival(lot.step, lot.released); }
  std::int64_t step() const { return timetable.steps_before(lot.step); }
  Ms changeover() const { return 0; }
};

}  // namespace

std::int64_t Dispatcher::value_of(const Arrival& lot, Ms now) const {
  switch (rules_.order) {
    case Rule::kAsGiven:
    case Rule::kFifo:
    // The least-setup and critical-ratio rules depend on the tool or the current time, so they are
    // applied in tool_views.h.
    case Rule::kLeastSetup:
    case Rule::kCriticalRatio:
      return now;
    default:
      if (indices_) return indices_->value_of(timetable_, lot, now);
      return simulation::value_of(rules_.order, RankedLot{timetable_, lot}, now);
  }
}

Waiting Dispatcher::waiting_lot(const Arrival& lot, Ms now) const {
  const bool has_deadline = deadlines_first_ && lot.deadline > 0;
  // Weighted rules include the priority in the rank, so all lots share one class.
  const bool weighs = is_weighted(rules_.order);
  const std::uint64_t place = has_deadline ? 0 : 0xffU - (weighs ? 0U : lot.priority);
  const std::int64_t order = has_deadline ? lot.deadline : value_of(lot, now);
  auto value = static_cast<std::uint64_t>(order + kValueOffset);
  if (is_live_) {
    value = lot.deadline > 0
                ? static_cast<std::uint64_t>(lot.deadline)
                : kNoDeadlineBit | static_cast<std::uint64_t>(order + kValueOffset / 2);
  }
  return {.order = place << 56 | value,
          .since = now,
          .due = weighs ? indices_->due_of(timetable_, lot) : lot.due,
          .lot = lot.lot,
          .step = lot.step,
          .tool = lot.tool,
          .setup = fab_->steps[lot.step].setup,
          .wafers = lot.wafers,
          .priority = lot.priority};
}

}  // namespace cohort::services::simulation
