/// The queues and free tools of a simulated fab. The caller reports each change (lot queued, tool
/// free, tool down), and the dispatcher runs the dispatching core (dispatch_rules/choice.h) for the
/// affected tool group. Deterministic.
#pragma once

#include <cstdint>
#include <functional>
#include <limits>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "platform/base/rng.h"
#include "services/planning/simulation/dispatcher/changeovers.h"
#include "services/planning/simulation/dispatcher/plant_constraints.h"
#include "services/plant_book/dispatching/fab.h"
#include "services/plant_book/dispatching/indices.h"
#include "services/plant_book/dispatching/lookahead.h"
#include "services/plant_book/dispatching/lot_queue.h"
#include "services/plant_book/dispatching/queue_time_gate.h"
#include "services/plant_book/dispatching/route_occupancy.h"
#include "services/plant_book/dispatching/rule.h"
#include "services/plant_book/dispatching/timetable.h"
#include "services/plant_book/dispatching/value.h"

namespace cohort::services::simulation {

/// A decision to start one or more lots on a tool immediately.
struct Start {
  std::uint32_t tool = 0;  ///< Fab-wide tool index.
  Ms changeover = 0;
  std::span<const std::uint32_t> lots;  ///< Lot IDs; valid until the next call to the dispatcher.
};

struct DispatchOptions {
  /// The dispatch rules. The ReleaseRule is applied by the Admission class, not by the dispatcher.
  RuleSet rule = Rule::kAsGiven;
  std::uint64_t seed = 1;  ///< Random seed for breaking ties between tools.
  /// If true, the planned-clock rule prioritizes lots with a queue-time deadline, and admits other
  /// lots to a queue-time zone only if they can leave it in time. Always enabled when simulating a
  /// live plant.
  bool respects_queue_times = false;
  /// Set for the forecast of a running plant. Must outlive the dispatcher.
  const PlantConstraints* constraints = nullptr;
};

class Dispatcher {
 public:
  /// Initially, all tools are idle and have no setup.
  /// Requires: the fab has passed check() and outlives the dispatcher.
  Dispatcher(const Fab& fab, const DispatchOptions& options);

  /// Returns the index of a group's first tool. A group's tools are consecutive.
  std::uint32_t first_tool(std::uint16_t group) const { return groups_[group].first_tool; }

  /// Registers a lot before it is first queued. `evenly` is the start time it would have if lots of
  /// its type were started at equal intervals.
  void on_lot_released(std::uint32_t lot, Ms evenly) {
    if (indices_) indices_->released(lot, evenly);
  }

  /// Queues a lot. Returns the job that starts as a result, which may be for a different lot, or
  /// null if no job starts.
  const Start* on_lot_queued(const Arrival& lot, Ms now);

  /// Marks the tool as available. The tool's setup can change only if `is_empty` is true,
  /// except for steps with Step::setup_always.
  const Start* on_tool_free(std::uint32_t tool, bool is_empty, Ms now);

  /// Marks the tool as unavailable until the next on_tool_free().
  void on_tool_closed(std::uint32_t tool);

  /// Records whether the tool is up. This is used when deciding whether to defer a setup change.
  void set_tool_up(std::uint32_t tool, bool is_up);

  /// Gives a tool the setup that it has in a running plant, with the rest of its minimum run.
  void restore_setup(std::uint32_t tool, std::uint16_t setup, std::uint16_t lots_to_run);
  void restore_waits(std::span<const LearnedWait> waits) { timetable_.restore(waits); }

  /// Lets a step start only if `may_start` returns true. After it has refused a step, the caller
  /// must offer the tools again.
  void guard_steps(std::function<bool(std::uint32_t step)> may_start) {
    may_start_ = std::move(may_start);
    guards_steps_ = true;
  }

  /// Returns true if a free tool of the group may leave a lot queued until its wait limit.
  bool may_hold_back(std::uint16_t group) const {
    return group != fab_->vehicles && (groups_[group].takes_batches || groups_[group].has_setups);
  }
  /// Returns the time from which a lot that was queued at `since` no longer waits for a full batch
  /// or a minimum run. Only a live plant has such a limit.
  Ms wait_limit(std::uint32_t lot, std::uint8_t priority, Ms since) const {
    if (!is_live_) return std::numeric_limits<Ms>::max();
    if (constraints_ != nullptr) return constraints_->wait_limit(lot);
    return since + (priority > normal_priority_ ? kMaxHotLotWait : kMaxLotWait);
  }
  /// Makes next_start() examine the group again.
  void mark_pending(std::uint16_t group);

  /// Returns the next job that can start. After every dispatch decision and whenever a tool goes
  /// down or comes back up, call this repeatedly until it returns null. When simulating a live
  /// plant, only this method returns jobs; the other methods return null.
  const Start* next_start(Ms now) { return pending_.empty() ? nullptr : next_pending(now); }

  /// Returns true if tools may wait for upstream lots. If so, and in a live plant, call
  /// advance_time() and next_start() after every change.
  bool uses_lookahead() const { return rules_.reserves || rules_.batches == BatchRule::kLookAhead; }
  void advance_time(Ms now);

  /// Removes a lot from the step's queue. Returns false if it is not queued there.
  bool withdraw(std::uint32_t lot, std::uint32_t step);
  /// Stops tracking a lot that leaves the fab or is sent to rework while it is not in a queue.
  void forget(std::uint32_t lot) {
    if (gate_) gate_->gone(lot);
    if (occupancy_) occupancy_->leaves(lot);
    if (lookahead_) mark_pending(lookahead_->gone(lot));
  }

  /// Updates the timetable. Call once per plant day.
  void new_day();

  /// Cumulative queue statistics since the start of the run.
  struct Waits {
    std::uint64_t lots = 0;  ///< Number of track-ins.
    Ms waited = 0;
  };
  const Waits& waits(std::uint16_t group) const { return groups_[group].waits; }
  std::size_t waiting(std::uint16_t group) const;

 private:
  static constexpr std::uint16_t kClosed = 0xffff;
  static constexpr std::uint32_t kNoTool = 0xffffffff;

  struct Tool {
    std::uint16_t group = 0;
    std::uint16_t setup = 0;
    std::uint16_t place = kClosed;  ///< Position in the group's free list.
    std::uint16_t lots_to_run = 0;  ///< Number of lots to process before a setup change is allowed.
    bool is_empty = true;
    bool is_up = true;
  };

  /// The lots queued for one step of a batch group.
  struct BatchQueue {
    std::uint32_t step = 0;
    std::uint32_t wafers = 0;
    LotQueue lots;
  };

  struct Group {
    std::uint32_t first_tool = 0;
    std::vector<std::uint16_t> free;  ///< Tools that can currently accept a lot.
    LotQueue queue;
    std::vector<BatchQueue> batches;
    /// Sorted indexes of the `batches` that have lots. Vehicles have thousands of empty ones.
    std::vector<std::uint32_t> nonempty_batches;
    Rng rng{0};
    Waits waits;
    bool takes_batches = false;
    BatchRule batch_rule = BatchRule::kFirstLot;
    bool by_urgency = false;  ///< True if the ranking changes while lots wait.
    bool has_setups = false;
    bool least_setup_tool = false;
    bool same_setup_first = false;
    bool is_pending = false;  ///< True if the group is in `pending_`.
  };

  struct SingleLotView;
  struct BatchView;

  Waiting waiting_lot(const Arrival& lot, Ms now) const;
  /// Returns a lot's urgency for a tool with the given setup; lower values are more urgent. Used
  /// for groups that have `by_urgency` set.
  [[gnu::always_inline]] std::int64_t urgency(const Waiting& lot, std::uint16_t setup,
                                              Ms now) const {
    if (lot.priority_rank() == 0) return 0;
    if (!indices_) return critical_ratio(lot.due - now, timetable_.work_left(lot.step));
    if (rules_.order == Rule::kShortestNextQueue) return lookahead_->next_queue(lot.step);
    return indices_->weighted_value(timetable_, lot, changeovers_.length(setup, lot.step), now);
  }
  /// Returns the lot's priority class. In a live plant, lots with a running queue timer rank ahead
  /// of other lots of the same priority.
  std::uint64_t class_of(const Waiting& lot) const { return lot.order >> class_bits_; }
  bool has_deadline(const Waiting& lot) const { return is_live_ && (class_of(lot) & 1U) == 0; }
  std::int64_t value_of(const Arrival& lot, Ms now) const;
  void open(Group& group, std::uint32_t tool);
  void close(Group& group, Tool& tool);

  bool may_enter(std::uint32_t step, std::uint8_t priority) const;
  std::uint32_t tool_for(Group& group, const Waiting& lot);
  const Start* begin(Group& group, std::uint32_t tool, const Waiting& lot, Ms now);
  void has_changed(std::uint16_t group);
  const Start* next_pending(Ms now);
  const Start* take_any(Group& group, Ms now);
  void join_queue(Group& group, const Waiting& lot);
  const Start* take(Group& group, std::uint32_t tool, Ms now);
  const Start* take_from_queue(Group& group, std::uint32_t tool, Ms now);

  const Start* join_batch(Group& group, const Waiting& lot, Ms now);
  Waiting leave_batch(Group& group, BatchQueue& batch, const Waiting* lot);
  bool holds_back(const Group& group, const BatchQueue& batch, Ms now) const;
  std::int64_t batch_value(const Group& group, const BatchQueue& batch, Ms now) const;
  const Start* begin_batch(Group& group, std::uint32_t tool, BatchQueue& batch, Ms now);
  void record_track_in(Group& group, const Waiting& lot, Ms now);

  const Fab* fab_;
  const PlantConstraints* constraints_;
  RuleSet rules_;
  bool is_live_ = false;      ///< True if Fab::vehicles is set.
  unsigned class_bits_ = 56;  ///< Bit offset of the priority class in Waiting::order.
  bool deadlines_first_ = false;
  bool guards_steps_ = false;  ///< True if may_enter() can block a step.
  bool learns_waits_ = false;
  /// The lowest lot priority. Setups are never deferred for higher-priority lots.
  std::uint8_t normal_priority_ = 0;
  Timetable timetable_;
  std::vector<Group> groups_;
  std::vector<Tool> tools_;
  Changeovers changeovers_;
  std::optional<QueueTimeGate> gate_;
  std::optional<RouteOccupancy> occupancy_;  ///< Set only when simulating a live plant.
  std::optional<Indices> indices_;           ///< Set for simulation-only rules.
  std::optional<Lookahead> lookahead_;
  Ms next_check_ = 0;                   ///< Time at which waiting batches are next checked.
  std::vector<std::uint16_t> pending_;  ///< Groups to re-examine, last one first.
  /// In a live plant, the groups at which queue-time limits start. Any event may open their gates.
  std::vector<std::uint16_t> gated_groups_;
  std::vector<std::uint32_t> batch_of_step_;
  std::vector<std::uint32_t> chosen_;  ///< Storage for the lot IDs in `start_`.
  Start start_;
  std::function<bool(std::uint32_t)> may_start_;
};

}  // namespace cohort::services::simulation
