/// The values that a simulated tool measures (docs/rules/process.md). The same job always
/// gives the same values, which are within the limits for nearly every lot.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "stations/equipment.h"
#include "stations/model/station_model.h"

namespace cohort::stations {

/// What a job's values depend on, besides the job and its recipe.
struct MeasurementPlan {
  /// The wafers to measure in each lot, as in LotCarrier::wafers. Empty if the tool reports at most
  /// one value for the job.
  std::vector<std::uint32_t> wafers = {};
  bool is_drifted = false;  ///< True if the values are off by the width of their limits.
  bool operator==(const MeasurementPlan&) const = default;
};

/// Selects the first, middle and last wafer of each lot. Selects none if the recipe measures
/// nothing, or a single quantity at a single-lot metrology tool.
MeasurementPlan plan_measurement(const StationModel& station, const Job& job, bool is_drifted);

/// Returns the first lot's mean of the recipe's first quantity, if the recipe measures anything.
std::optional<double> measure_mean(const StationModel& station, const Job& job, bool is_drifted);

/// Returns every quantity of the recipe at up to five sites of each planned wafer.
JobResults measure_sites(const StationModel& station, const Job& job, const MeasurementPlan& plan);

}  // namespace cohort::stations
