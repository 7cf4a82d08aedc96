/// Client functions for runs. To list runs, pass a RunsQuery to Client::ask().
/// All queries about runs require feature::kRuns.
#pragma once

#include "sensors/api.h"
#include "sensors/runs/queries.h"

namespace cohort::sensors {

/// Returns one summary for each of the query's runs, in as many requests as necessary.
/// Errors: those of Client.
task::Task<Result<RunSummaryAnswer>> summarize_runs(Client client, RunSummaryQuery query);

/// Stores imported runs. Requires: an accepted "import" change. Errors: those of Client.
task::Task<Result<void>> import_runs(client::Process& process, RunBatch batch);

/// Checks that the plant records runs. Errors: kRefused if it lacks feature::kRuns.
task::Task<Result<void>> check_runs_supported(client::Process& process);

}  // namespace cohort::sensors
