/// Named dispatch rules for lot sequencing, batching and admission to the fab.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/result.h"

namespace cohort::services::simulation {

/// Lot sequencing rules. Rules shared with the live plant have the same names in dispatch::Policy.
/// Higher-priority lots go first, except under the weighted rules.
enum class Rule : std::uint8_t {
  kAsGiven,  ///< Each tool group's own rule: FIFO or critical ratio.
  kFifo,
  kLeastSetup,
  kCriticalRatio,
  kEarliestDue,
  kSlack,
  kShortestRemaining,
  kFirstStepFirst,
  kLastStepFirst,
  kPlannedClock,
  kFirstReleased,
  kShortestStep,
  kOperationDue,
  // The rules below are simulation-only (indices.h).
  kLeastLaxity,
  kSmoothVariance,
  kSmoothMean,
  kShortestNextQueue,
  // The rules below are weighted as well as simulation-only.
  kWeightedShortestStep,
  kWeightedOperationDue,
  kWeightedDue,
  kTardinessCost,
  kTardinessAndSetupCost,
};

std::string_view to_string(Rule rule);

constexpr bool is_only_simulated(Rule rule) {
  return rule >= Rule::kLeastLaxity;
}
constexpr bool is_weighted(Rule rule) {
  return rule >= Rule::kWeightedShortestStep;
}

/// Batching rules. A batch never starts until it has reached the minimum size for its step.
enum class BatchRule : std::uint8_t {
  kFirstLot,  ///< Immediately starts the batch that contains the highest-ranked lot.
  kEnoughLots,
  kFullest,
  kGreatestCost,
  kLookAhead,
};

/// Admission rules for new lots (admission.h).
enum class ReleaseRule : std::uint8_t { kAtOnce, kLots, kWorkload, kStarvation };

/// Fixed-point representation of 1.0. Parameters are stored in thousandths so that they are
/// identical on all hosts.
inline constexpr std::uint32_t kParameterOne = 1000;

/// The rules used in a simulation run (one of each kind) and their parameters.
struct RuleSet {
  RuleSet(Rule only = Rule::kAsGiven) : text(to_string(only)), order(only) {}

  std::string text;  ///< Specification accepted by parse_rule().
  Rule order;
  BatchRule batches = BatchRule::kFirstLot;
  ReleaseRule releases = ReleaseRule::kAtOnce;
  bool queue_times_first = false;  ///< Lots with a running queue timer go first.
  bool reserves = false;           ///< Tools are reserved for top-priority lots.

  std::uint32_t hot_weight = 0;  ///< Weight of hot lots; other lots have weight 1.
  /// Scale of the slack term, as a multiple of the group's mean process time.
  std::uint32_t slack_scale = 0;
  /// Scale of the setup term, as a multiple of the group's mean setup time.
  std::uint32_t setup_scale = 0;
  /// Minimum number of lots in a batch (kEnoughLots), or number of future arrivals to consider
  /// (kLookAhead).
  std::uint32_t batch_lots = 0;
  /// Admission limit: a lot count, hours or a factor, depending on `releases`.
  std::uint32_t release_limit = 0;
};

/// Parses "NAME" or "NAME:KEY=NUMBER:KEY=NUMBER". Rules of different kinds can be joined with "+".
/// Errors: kInvalidArgument, listing the allowed values.
Result<RuleSet> parse_rule(std::string_view text);

/// Returns `rules` with the sequencing rule "as-given" replaced by `given`.
RuleSet with_given_order(const RuleSet& rules, Rule given);

/// Help text for a rule.
struct RuleInfo {
  std::string_view name;
  std::string_view other_name;  ///< Alias used in the literature; may be empty.
  std::string parameters;       ///< Parameters and defaults, such as "k=2:hot=4".
  std::string_view line;
};
std::vector<RuleInfo> all_rules();

}  // namespace cohort::services::simulation
