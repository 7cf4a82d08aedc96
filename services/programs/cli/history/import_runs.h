/// The part of `history import` that deals with runs.
#pragma once

#include "services/programs/cli/history/history_client.h"
#include "services/programs/cli/history/import_files.h"

namespace cohort::cli {

/// Returns the runs that are not stored yet. Errors: those of sensors::remove_stored_runs().
task::Task<Result<std::vector<sensors::Run>>> find_new_runs(Context context,
                                                            std::vector<sensors::Run> runs,
                                                            bool is_relative);

/// Sends the runs of an announced import, and waits until they are on disk.
task::Task<Result<void>> send_runs(Context context, std::vector<sensors::Run> runs,
                                   std::int64_t import);

}  // namespace cohort::cli
