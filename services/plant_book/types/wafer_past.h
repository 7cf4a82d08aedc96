/// The bounded summary of what has happened to wafers, from which the process rules are derived
/// (docs/rules/process.md). Step numbers refer to the lot's current route version.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "stations/model/plant_time.h"

namespace cohort::services::dispatch {

/// A set of step numbers, stored as a bitmap.
struct StepSet {
  std::vector<std::uint8_t> bytes;  ///< The last byte is never zero.
  bool operator==(const StepSet&) const = default;

  bool contains(std::uint16_t step) const {
    return step / 8U < bytes.size() && ((bytes[step / 8U] >> (step % 8U)) & 1) != 0;
  }
  void insert(std::uint16_t step) {
    if (step / 8U >= bytes.size()) bytes.resize((step / 8U) + 1);
    bytes[step / 8U] |= static_cast<std::uint8_t>(1U << (step % 8U));
  }
  void erase(std::uint16_t step) {
    if (!contains(step)) return;
    bytes[step / 8U] ^= static_cast<std::uint8_t>(1U << (step % 8U));
    while (!bytes.empty() && bytes.back() == 0) bytes.pop_back();
  }
};

/// The latest run of a step.
struct Visit {
  std::uint16_t step = 0;
  stations::PlantTime completed_ms = 0;
  std::string station;  ///< Empty if unknown.
  bool operator==(const Visit&) const = default;
};

/// A violation of a queue-time limit for which the wafers have been held.
struct HeldViolation {
  std::uint16_t from_step = 0;
  std::uint16_t to_step = 0;
  stations::PlantTime until_ms = 0;  ///< The hold covers any deadline up to this time.
  bool operator==(const HeldViolation&) const = default;
};

/// A completed job whose control-chart verdict is outstanding.
struct PendingCheck {
  std::uint64_t order = 0;
  std::string station;
  stations::PlantTime since_ms = 0;
  std::string chart = {};
  std::string lot = {};    ///< The lot that the wafers were in during the job.
  bool has_run = true;     ///< False if a person reported the job's outcome.
  bool is_waived = false;  ///< True if the wafers do not wait. A violation still holds them.
  bool operator==(const PendingCheck&) const = default;
};

struct WaferPast {
  /// Key of the sampling draws: stations::LotDraws::key_of() of the lot in which the wafers
  /// started.
  std::uint64_t sample_key = 0;
  StepSet completed;  ///< Steps that a tool has run, on any pass.
  /// The most recent visits, and the older ones that a rule still needs; oldest first.
  std::vector<Visit> visits;
  stations::PlantTime idle_since_ms = 0;  ///< Time of the last recorded track-out, or of the start.
  std::vector<std::uint16_t> passed;      ///< Steps left since then, whose timed waits apply.
  std::map<std::uint16_t, std::uint16_t> reworks;  ///< Rework count, by inspection step.
  std::vector<std::uint16_t> owed;        ///< Steps that must run despite sampling; sorted.
  std::vector<HeldViolation> violations;  ///< Only those of the zones that the wafers are in.
  std::vector<PendingCheck> pending_checks;
  bool operator==(const WaferPast&) const = default;
};

/// Decisions of people that take precedence over the derived rules.
struct RuleOverrides {
  /// Required tool, by step. An empty name allows any tool until the rule's source step runs again.
  std::map<std::uint16_t, std::string> dedications;
  bool operator==(const RuleOverrides&) const = default;
};

/// Wafers of one lot that have the same past and the same overrides.
struct WaferGroup {
  std::uint32_t slot_mask = 0;  ///< Bit n is set for the wafer in slot n.
  WaferPast past;
  RuleOverrides overrides;
  bool operator==(const WaferGroup&) const = default;
};

}  // namespace cohort::services::dispatch
