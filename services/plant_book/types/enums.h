/// The enumerations that the book shares with commands and replies.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "services/plant_book/types/words.h"
#include "stations/model/policy_names.h"

namespace cohort::services::dispatch {

/// The dispatch rule, which selects the next lot for an idle station (docs/rules/lots.md).
enum class Policy : std::uint8_t {
  kFifo,               ///< Longest-waiting lot first.
  kLeastSetup,         ///< Shortest setup time first.
  kLastStepFirst,      ///< Last buffer first served: lots at later steps go first.
  kFirstStepFirst,     ///< First buffer first served: lots at earlier steps go first.
  kEarliestDue,        ///< earliest due date
  kCriticalRatio,      ///< Lowest ratio of remaining time to remaining work first.
  kShortestRemaining,  ///< Least remaining work first.
  kPlannedClock,       ///< The lot furthest behind schedule goes first (planned_clock.h).
  kSlack,              ///< least slack until the due date
  kFirstReleased,      ///< earliest lot start
  kShortestStep,       ///< shortest process time
  kOperationDue,       ///< earliest step due date, prorated by process time
};
constexpr auto words(Policy) {
  return stations::kPolicyNames;
}

/// Hot lots go before all others wherever they come.
enum class Priority : std::uint8_t { kNormal, kHot, kSuperHot };
constexpr auto words(Priority) {
  return std::to_array<std::string_view>({"normal", "hot", "super-hot"});
}

enum class OrderKind : std::uint8_t { kStep, kMove };
constexpr auto words(OrderKind) {
  return std::to_array<std::string_view>({"step", "move"});
}

/// The condition that a station reports.
enum class Condition : std::uint8_t {
  kUp,
  kFailed,
  kMaintenance,
  kSilent,  ///< unreachable or not responding
};
constexpr auto words(Condition) {
  return std::to_array<std::string_view>({"up", "failed", "maintenance", "silent"});
}

/// A vehicle's integration level. Each level includes the previous ones.
enum class VehicleLevel : std::uint8_t {
  kIgnored,    ///< The vehicle is not displayed, reserves no track blocks and receives no orders.
  kNoticed,    ///< The vehicle's position is displayed.
  kRespected,  ///< The vehicle's track blocks stay reserved.
  kUtilized,   ///< The vehicle receives orders.
};
constexpr auto words(VehicleLevel) {
  return std::to_array<std::string_view>({"ignored", "noticed", "respected", "utilized"});
}

enum class ReticleState : std::uint8_t {
  kStored,
  kOnStation,
  kInspectionDue,  ///< Cannot be used until it has been inspected.
  kQuarantined,    ///< taken out of service by an operator
};
constexpr auto words(ReticleState) {
  return std::to_array<std::string_view>({"stored", "on-station", "inspection-due", "quarantined"});
}

enum class RecipeState : std::uint8_t {
  kDraft,      ///< being edited
  kReleased,   ///< in use; the default
  kOnHold,     ///< suspended
  kWithdrawn,  ///< no longer in use
};
constexpr auto words(RecipeState) {
  return std::to_array<std::string_view>({"draft", "released", "on-hold", "withdrawn"});
}

}  // namespace cohort::services::dispatch
