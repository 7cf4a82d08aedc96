/// Serves the requests about runs. They fail during playback, because recordings contain no runs.
#pragma once

#include "console/bridge/history/history_answers.h"
#include "sensors/runs/run.h"

namespace cohort::console {

RunInfo runInfoFrom(const sensors::Run& run);

task::Task<Result<RunComparison>> readRunComparison(Past past, RunComparisonQuery query);
task::Task<Result<RunExport>> readRunExport(Past past, RunExportQuery query);
task::Task<Result<LotRuns>> readLotRuns(Past past, LotRunsQuery query);

}  // namespace cohort::console
