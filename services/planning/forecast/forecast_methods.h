/// The two implementations of run_forecast(), which has their contract and chooses between them.
#pragma once

#include "services/planning/forecast/forecast.h"

namespace cohort::services::planning {

/// Returns the maximum duration of a run.
inline stations::PlantTime horizon_of(const ForecastOptions& options) {
  return options.length_ms > 0 ? options.length_ms : 52 * stations::kPlantWeek;
}

/// Returns the command that plans the week after the last planned start, or from now on.
/// Requires: the model has weekly starts.
dispatch::ReleasePlan next_week(const stations::PlantModel& model,
                                const std::deque<dispatch::PlannedLot>& plan,
                                stations::PlantTime now_ms, std::uint64_t seed);

Result<std::vector<ForecastLot>> forecast_with_book(const PlantCut& cut,
                                                    const ForecastOptions& options,
                                                    std::uint64_t seed);
Result<std::vector<ForecastLot>> forecast_with_engine(const PlantCut& cut,
                                                      const ForecastOptions& options,
                                                      std::uint64_t seed);

}  // namespace cohort::services::planning
