/// The parts of a plant model that need format level 4: setups, PM plans and the rules of route
/// steps. docs/rules/process.md defines their behaviour.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "stations/model/plant_time.h"

namespace cohort::stations {

/// Fixed-point representation of 100 %. Integers give identical results on all hosts.
inline constexpr std::uint32_t kAlwaysPpm = 1'000'000;

/// The time that a tool needs to change between two named setups.
struct SetupChange {
  std::string from;  ///< Empty for any setup that has no entry of its own, or for none.
  std::string to;
  PlantTime time_ms = 0;
  bool operator==(const SetupChange&) const = default;
};

/// The setups of a family. A change that is not listed takes no time.
struct SetupTable {
  std::vector<SetupChange> changes;
  std::uint16_t min_run_lots = 0;  ///< Number of lots to run before the setup may change again.
  bool same_setup_first = false;   ///< True if lots that need no change go first.
  bool operator==(const SetupTable&) const = default;
};

/// Preventive maintenance that the plant schedules for each tool of a family. Tool i of n (from 0)
/// is first due at `first + i * period / n`, counted from when the plan first applies to it.
struct PmPlan {
  std::string name;
  bool by_wafers = false;  ///< True if `period` and `first` are wafer counts, not plant times.
  std::int64_t period = 0;
  std::int64_t first = 0;
  PlantTime length_ms = 0;
  /// True if the PM ends when a person signs it off. Otherwise it ends after `length_ms`.
  bool needs_sign_off = true;
  bool operator==(const PmPlan&) const = default;
};

/// A rework loop that starts after an inspection step.
struct ReworkLoop {
  std::uint16_t to_step = 0;  ///< The step to which lots return; zero if there is no loop.
  /// Length of the rework route: the steps directly after the inspection, which only reworked lots
  /// run, before they return.
  std::uint16_t route_steps = 0;
  std::uint32_t rate_ppm = 0;     ///< Fraction of lots that are reworked automatically.
  std::uint16_t max_reworks = 0;  ///< Maximum number of times that one lot may take the loop.
  bool operator==(const ReworkLoop&) const = default;
};

/// The rules of one route step.
struct StepRule {
  std::uint32_t sampling_ppm = kAlwaysPpm;  ///< Fraction of lots that run the step.
  std::uint16_t same_tool_as = 0;  ///< An earlier step whose tool must be used; zero if none.
  /// Minimum time before the lot's next step. It also applies to lots that skip this step.
  PlantTime wait_after_ms = 0;
  ReworkLoop rework = {};
  bool operator==(const StepRule&) const = default;
};

}  // namespace cohort::stations
