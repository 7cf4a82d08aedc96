/// The complete description of one run of the plant simulator (tests/plant_sim/README.md).
#pragma once

#include <array>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/result.h"
#include "platform/base/time.h"

namespace cohort::plant_sim {

/// The features that add process rules to the model, in the order in which they are applied.
inline constexpr auto kRuleFeatures = std::to_array<std::string_view>(
    {"dedication", "rework-loops", "sampling", "qualification", "setups", "batch-limits",
     "cascading", "pm", "timed-waits", "counted-limits"});

/// Lists the optional plant features. Each seed enables a random subset.
const std::vector<std::string>& feature_names();

/// The first seed that can have the feature `dialects`. Most later seeds have it.
inline constexpr std::uint64_t kFirstDialectSeed = 3'000'001;
/// The first seed that can have the faults `panel-offline` and `converter-restart`.
inline constexpr std::uint64_t kFirstSessionSeed = 3'500'001;
/// Returns true if the seed is in the upper half of its million. Only those have these two faults.
constexpr bool has_session_faults(std::uint64_t seed) {
  return seed % 1'000'000 >= kFirstSessionSeed % 1'000'000;
}
/// The first seed that can have the features `charts` and `records`.
inline constexpr std::uint64_t kFirstChartSeed = 4'000'001;
/// The first seed that can have process rules, their commands, `start-options` and `many-stations`.
inline constexpr std::uint64_t kFirstRuleSeed = 5'000'001;
/// The first seed that can have the feature `batched-updates`.
inline constexpr std::uint64_t kFirstBatchedSeed = 5'200'001;
/// The first seed whose `upgrade` can start from release 0.3.
inline constexpr std::uint64_t kFirstLevel4UpgradeSeed = 5'300'001;
/// The first seed that can have the features `litho` and `two-person`, scripts and comments.
inline constexpr std::uint64_t kFirstLithoSeed = 6'000'001;
/// The first seed that can have manual tools, manual transport and the commands of a pilot line.
inline constexpr std::uint64_t kFirstManualSeed = 20'000'001;
/// First seed with kToolAccessEvents.
inline constexpr std::uint64_t kFirstToolAccessSeed = 30'000'001;
inline constexpr auto kToolAccessEvents =
    std::to_array<std::string_view>({"abort-job", "send-message", "display-text"});
/// First seed whose dialect tools fail and skip wafers, and keep old results.
inline constexpr std::uint64_t kFirstWaferFaultSeed = 30'000'001;
/// First seed with the features `edition` and `release3-file`, and with upgrades from release 0.4.
inline constexpr std::uint64_t kFirstEditionSeed = 50'000'001;

/// First seed with plants on one host, with kClockEvents, and with `fab.require_apply`.
inline constexpr std::uint64_t kFirstOneHostSeed = 60'000'001;
inline constexpr auto kClockEvents = std::to_array<std::string_view>(
    {"clock-ahead", "dead-battery", "confirm-clock", "close-period"});

/// From this seed on, the even seeds have the feature `sheets`, and only kSheetEvents.
inline constexpr std::uint64_t kFirstSheetSeed = 70'000'001;
/// The first seed with corrections, shipments, attributes and material rules.
inline constexpr std::uint64_t kFirstRecordSeed = 74'000'001;
/// The first seed that can have the feature `calendar`.
inline constexpr std::uint64_t kFirstCalendarSeed = 83'000'001;
/// The first seed that can have the script `stale-merge`.
inline constexpr std::uint64_t kFirstStaleMergeSeed = 83'500'001;
inline constexpr auto kSheetEvents =
    std::to_array<std::string_view>({"sheet-start", "sheet-edit", "sheet-update", "sheet-qualify",
                                     "sheet-night", "sheet-paper", "sheet-work"});

/// A command or a fault. `choice` seeds the selection of its target and values from the plant's
/// state, so an event remains valid when other events are removed.
struct Event {
  Duration at{0};  ///< Time since the plant became ready.
  std::string name;
  std::uint64_t choice = 0;
  bool operator==(const Event&) const = default;
};

struct Scenario {
  std::uint64_t seed = 1;   ///< Random seed for the model and all delays.
  std::uint16_t hosts = 3;  ///< Number of hosts, excluding the witness.
  std::set<std::string, std::less<>> features;
  std::vector<Event> events;  ///< Events, sorted by time.
  bool operator==(const Scenario&) const = default;

  /// Returns true if the feature is enabled. Requires: `feature` is in feature_names().
  bool has(std::string_view feature) const;
  bool has_event(std::string_view name) const;
  bool may_lose_data() const { return has_event("restore") || has_event("forced-view"); }
  /// Returns the level at which the feature `upgrade` starts: that of release 0.2, 0.3 or 0.4.
  std::uint32_t level_before_upgrade() const;
};

Scenario generate_scenario(std::uint64_t seed);

/// Lists all features, commands and faults.
std::vector<std::string> ingredient_names();
/// Returns the first seed that can have a feature, command or fault.
std::uint64_t first_seed_with(const std::string& ingredient);
/// Returns the lowest seed, starting at `first`, whose scenario contains all the given features,
/// commands and faults.
/// Requires: all names are in ingredient_names(), and there are few enough to occur in one
/// scenario.
std::uint64_t find_seed(std::uint64_t first, const std::vector<std::string>& ingredients);

/// Formats a scenario file. Ensures: parse_scenario() returns an equal scenario.
std::string format_scenario(const Scenario& scenario);
/// Parses a scenario file.
/// Errors: kMalformed, with the line number and the expected syntax.
Result<Scenario> parse_scenario(std::string_view text);

}  // namespace cohort::plant_sim
