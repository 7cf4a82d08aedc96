/// The states of equipment after SEMI E10, and what their times say. Pure
/// (docs/rules/jobs.md holds the same table).
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

#include "services/plant_book/types/words.h"
#include "stations/model/plant_time.h"

namespace cohort::services::dispatch {

using stations::PlantTime;

enum class EquipmentState : std::uint8_t {
  kNonScheduled,     ///< the plant does not want it to run
  kStandby,          ///< able to work, without a job
  kProductive,       ///< works on lots
  kEngineering,      ///< experiments
  kScheduledDown,    ///< maintenance
  kUnscheduledDown,  ///< failed
};
constexpr auto words(EquipmentState) {
  return std::to_array<std::string_view>({"non-scheduled", "standby", "productive", "engineering",
                                          "scheduled-down", "unscheduled-down"});
}
inline constexpr std::size_t kEquipmentStates = words(EquipmentState{}).size();

/// What a station was in, and for how long: all that its figures are made of.
struct StateLog {
  EquipmentState state = EquipmentState::kStandby;
  PlantTime since_ms = 0;
  std::array<PlantTime, kEquipmentStates> spent_ms{};  ///< before since_ms
  std::uint64_t failures = 0;
  std::string reason;  ///< of the present state; empty: none
  bool operator==(const StateLog&) const = default;

  /// A moment before since_ms counts as since_ms: the log never goes back.
  /// Ensures: the times add up to all time that has passed.
  void enter(EquipmentState next, PlantTime at_ms, std::string_view why = {});
  std::array<PlantTime, kEquipmentStates> times(PlantTime now) const;
};

struct Reliability {
  double availability = 1;            ///< share of the scheduled time in which it could work
  double utilisation = 0;             ///< share of the scheduled time in which it did
  PlantTime between_failures_ms = 0;  ///< productive time for each; 0: none has failed yet
  PlantTime repair_ms = 0;            ///< mean
};
Reliability reliability_of(const StateLog& log, PlantTime now);

}  // namespace cohort::services::dispatch
