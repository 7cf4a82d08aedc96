/// The simulated tools as the dispatching core (choice.h) sees them. Private to the dispatcher.
#pragma once

#include <tuple>
#include <utility>

#include "services/planning/simulation/dispatcher/dispatcher.h"
#include "services/plant_book/dispatching/choice.h"

namespace cohort::services::simulation {

struct Dispatcher::SingleLotView {
  const Dispatcher& owner;
  const Group& group;
  std::uint32_t index;
  Ms now;
  const Tool& tool = owner.tools_[index];

  /// Setup penalty and urgency. The queue is sorted by everything else.
  using Rank = std::pair<Ms, std::int64_t>;
  // The call overhead measurably slows down SMT2020 under the critical-ratio rule.
  [[gnu::always_inline]] Rank rank(const Waiting& lot) const {
    Rank rank;
    if (group.same_setup_first && needs_setup(lot)) {
      const bool by_length = owner.rules_.order == Rule::kLeastSetup;
      rank.first = by_length ? owner.changeovers_.length(tool.setup, lot.step) : 1;
    }
    if (group.by_urgency) rank.second = owner.urgency(lot, tool.setup, now);
    return rank;
  }
  bool outranks_rest(const Waiting& best, const Rank& rank, const Waiting& next) const {
    return (!group.by_urgency && rank.first == 0) || owner.class_of(next) != owner.class_of(best) ||
           owner.has_deadline(best);
  }

  bool admits(const Waiting& lot) const {
    if (lot.tool != kAnyTool && group.first_tool + lot.tool != index) return false;
    if (owner.constraints_ != nullptr && !owner.constraints_->is_qualified(index, lot.step))
      return false;
    return !owner.guards_steps_ || owner.may_enter(lot.step, lot.priority);
  }
  bool has_materials(const Waiting& /*lot*/) const { return true; }
  bool needs_setup(const Waiting& lot) const { return lot.setup != 0 && lot.setup != tool.setup; }
  bool is_in_min_run(const Waiting& lot) const {
    return tool.lots_to_run > 0 && !owner.has_deadline(lot) &&
           now < owner.wait_limit(lot.lot, lot.priority, lot.since);
  }
  // Deferring a setup that every lot needs saves nothing, and a busy tool would never drain.
  bool must_drain(const Waiting& lot) const {
    return !tool.is_empty && !owner.fab_->steps[lot.step].setup_always;
  }
  bool may_defer_setup(const Waiting& lot) const {
    if (owner.is_live_ && lot.tool != kAnyTool) return false;
    return owner.rules_.order == Rule::kPlannedClock && tool.setup != 0 &&
           !owner.has_deadline(lot) && lot.priority_rank() == 0xff - owner.normal_priority_ &&
           !owner.fab_->steps[lot.step].setup_always;
  }
  SetupDemand setup_demand(const Waiting& lot) const {
    return owner.changeovers_.demand(lot.setup);
  }
};

/// Any tool of a batch group. Sizes are in wafers.
struct Dispatcher::BatchView {
  const Dispatcher& owner;
  const Group& group;
  Ms now;
  std::uint32_t tool = kNoTool;  ///< Needed only to choose a batch in a forecast.
  const PlantConstraints* constraints = owner.constraints_;

  std::int64_t rank(const Waiting& lot) const {
    return group.by_urgency ? owner.urgency(lot, 0, now) : 0;
  }
  bool outranks_rest(const Waiting& best, std::int64_t /*rank*/, const Waiting& next) const {
    return !group.by_urgency || owner.class_of(next) != owner.class_of(best) ||
           owner.has_deadline(best);
  }

  BatchSize batch_size(const BatchQueue& batch) const {
    const Step& step = owner.fab_->steps[batch.step];
    return {batch.wafers, step.min_batch_wafers, step.max_batch_wafers};
  }
  std::size_t size_of(const Waiting& lot) const { return lot.wafers; }
  bool may_run_partial(const BatchQueue& batch) const {
    if (!owner.is_live_) return false;
    const auto is_urgent = [this](const Waiting& lot) {
      return now >= owner.wait_limit(lot.lot, lot.priority, lot.since) || owner.has_deadline(lot) ||
             (constraints != nullptr && constraints->skips_batch_wait(lot.lot));
    };
    return std::ranges::any_of(batch.lots, is_urgent) ||
           (constraints != nullptr && !constraints->expects_partners(batch.step));
  }
  bool holds_back(const BatchQueue& batch) const {
    if (constraints != nullptr && !constraints->is_qualified(tool, batch.step)) return true;
    return owner.holds_back(group, batch, now);
  }
  auto batch_rank(const BatchQueue& batch, const Waiting& best) const {
    std::pair<std::int64_t, std::int64_t> value;
    if (!owner.has_deadline(best) && best.priority_rank() != 0) {
      value = {owner.batch_value(group, batch, now), rank(best)};
    }
    std::pair<Ms, std::uint32_t> tie_break;
    if (owner.is_live_) tie_break = {best.since, best.lot};
    const bool goes_first = constraints != nullptr && constraints->skips_batch_wait(best.lot);
    const bool is_partial = batch.wafers < batch_size(batch).min;
    return std::tuple(!goes_first, is_partial, owner.class_of(best), value, best.order, tie_break);
  }
};

}  // namespace cohort::services::simulation
