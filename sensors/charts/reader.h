/// Reads the runs of a control chart from the sensor history.
#pragma once

#include "sensors/charts/chart.h"
#include "sensors/run_client.h"

namespace cohort::sensors::spc {

/// The newest `max_runs` runs that ended after `after` and no later than `to`.
struct RunRange {
  WallTime after = {};
  WallTime to = {limits::kTimeNs};
  std::size_t max_runs = kDefaultChartRuns;  ///< At most kMaxRunsPerQuery.
};

/// Reads the statistics of the given runs. Errors: those of Client.
task::Task<Result<RunSeries>> read_samples(Client history, ChartSource source,
                                           std::vector<Run> runs);

/// Reads the runs in a range. If `source` has no station, completes it with the sensor's station
/// and, unless it has a recipe, with the recipe of the newest run.
/// Errors: those of Client.
task::Task<Result<RunSeries>> read_series(Client history, ChartSource source, RunRange range);

/// Maximum numbers of runs and readings that count_out_of_spec() reads for one chart.
inline constexpr std::size_t kMaxCountedRuns = 200;
inline constexpr std::uint64_t kMaxCountedReadings = 500'000;

/// Makes the capability's number of values out of specification exact, by reading the runs that
/// cross a limit. Runs stay uncounted beyond the maximums, or if their readings are not available.
task::Task<Chart> count_out_of_spec(Client history, Chart chart);

}  // namespace cohort::sensors::spc
