/// Priority indices of the simulation-only rules (is_only_simulated()). The lot with the lowest
/// index is dispatched first.
#pragma once

#include <cstdint>
#include <vector>

#include "services/plant_book/dispatching/lot_queue.h"
#include "services/plant_book/dispatching/rule.h"
#include "services/plant_book/dispatching/timetable.h"

namespace cohort::services::simulation {

/// Returns true if the rule's ranking of two lots can change while they wait.
constexpr bool changes_with_time(Rule rule) {
  return rule == Rule::kCriticalRatio || rule == Rule::kShortestNextQueue ||
         (is_weighted(rule) && rule != Rule::kWeightedShortestStep);
}

/// Returns true if the rule uses the timetable's learned queue times.
constexpr bool needs_usual_waits(Rule rule) {
  return rule == Rule::kPlannedClock || rule == Rule::kLeastLaxity ||
         rule == Rule::kSmoothVariance || rule == Rule::kSmoothMean;
}

class Indices {
 public:
  /// Fixed-point scale for tardiness costs, which are stored as negative logarithms in millionths.
  static constexpr double kCostOne = 1e6;

  /// Requires: the fab is valid and outlives this object; `rules` comes from parse_rule().
  Indices(const Fab& fab, const RuleSet& rules);

  /// Records the start time that the lot would have if lots of its type were started at regular
  /// intervals.
  void released(std::uint32_t lot, Ms evenly);

  /// Returns the priority index of a lot that joins a queue at time `now`.
  std::int64_t value_of(const Timetable& timetable, const Arrival& lot, Ms now) const;
  /// Returns the value of Waiting::due for weighted_value(): either the lot's due date or the
  /// step's due date.
  Ms due_of(const Timetable& timetable, const Arrival& lot) const;
  /// Returns the lot's priority index for a time-dependent weighted rule. `changeover` is the setup
  /// time on the candidate tool.
  std::int64_t weighted_value(const Timetable& timetable, const Waiting& lot, Ms changeover,
                              Ms now) const;

 private:
  bool is_hot(std::uint8_t priority) const { return priority > normal_priority_; }
  std::int64_t for_weight(Ms time, std::uint8_t priority) const {
    return time * kParameterOne / (is_hot(priority) ? rules_.hot_weight : kParameterOne);
  }

  /// Per-step terms of the apparent tardiness cost (Vepsalainen and Morton).
  struct Cost {
    double of_work = 0;
    double of_slack_ms = 0;
    double of_changeover_ms = 0;
  };

  RuleSet rules_;
  std::uint8_t normal_priority_;
  double hot_lot_cost_ = 0;
  std::vector<Cost> costs_;        ///< Tardiness cost terms, indexed by step.
  std::vector<Ms> even_releases_;  ///< Evenly spaced start times, indexed by lot.
};

}  // namespace cohort::services::simulation
