/// The physical state of one wafer. Only a job that a tool has completed changes it.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "tests/plant_sim/floor.h"

namespace cohort::plant_sim {

/// The physical effect of a recipe. Only the recipes of the feature `litho` have one.
enum class Process : std::uint8_t { kOther, kCoat, kExpose, kEtch, kStrip };

/// Returns the effect of the recipe with this name.
Process process_of(std::string_view recipe);

struct WaferState {
  /// Completed jobs, oldest first. They name the tools and materials that touched the wafer.
  std::vector<const PhysicalJob*> jobs;
  const PhysicalJob* coat = nullptr;  ///< The job that applied the resist; null if there is none.
  bool is_exposed = false;            ///< True if the resist has a pattern that is not etched yet.
  int layers = 0;                     ///< Number of etched patterns.
  std::optional<double> result;       ///< The value that the last job measured on this wafer.

  /// Applies a completed job. `index` is the wafer's position among those of its carrier.
  void apply(const PhysicalJob& job, std::size_t index);
};

}  // namespace cohort::plant_sim
