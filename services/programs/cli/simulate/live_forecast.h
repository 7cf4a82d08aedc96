/// Forecasts for the running plant. The book is fetched from the scheduling service, and the plant
/// is simulated locally, once per seed, on all processors.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "platform/base/result.h"
#include "services/planning/forecast/backtest.h"
#include "services/programs/cli/context.h"

namespace cohort::cli {

using ForecastRuns = std::vector<std::vector<services::planning::ForecastLot>>;

/// Fetches the current book and plant time.
/// Errors: kUnknownGroup, kNotServing, and those of scheduling::read().
task::Task<Result<services::planning::PlantCut>> fetch_plant_state(Context context);

/// Calls `work` for each index below `count` on several threads. Blocks until all calls return.
void parallel_for(std::uint32_t count, const std::function<void(std::uint32_t)>& work);

/// Runs one forecast for each seed from 1 to `seeds`. Blocks until all are done.
/// Errors: those of planning::run_forecast().
Result<ForecastRuns> run_forecasts(const services::planning::PlantCut& cut,
                                   const services::planning::ForecastOptions& options,
                                   std::uint32_t seeds);

/// Prints the features of the plant that its forecasts leave out, if there are any.
void print_omissions(const services::planning::PlantCut& cut,
                     const services::planning::ForecastOptions& options, Printer& printer);

/// Measures forecast accuracy by running forecasts from the past snapshots kept by the scheduling
/// service. Older releases keep no snapshots, in which case the result contains no lots. Blocks
/// during the simulations.
task::Task<services::planning::Backtest> run_back_test(Context context);

}  // namespace cohort::cli
