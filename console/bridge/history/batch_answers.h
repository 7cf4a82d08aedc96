/// Serves the previews of batches, and recalls.
#pragma once

#include "console/models/operations/batch_queries.h"
#include "platform/client/process.h"
#include "platform/task/task.h"
#include "services/clients/operators/api.h"

namespace cohort::console {

task::Task<Result<Previews>> readPreviews(client::Process& process, PreviewQuery query);

/// Traces wafers and, if the query says so, holds their lots in the name of `person`.
/// Errors: kRefused if a name in the filter is unknown; those of scheduling::hold_traced().
task::Task<Result<RecallResult>> runRecall(client::Process& process, RecallQuery query,
                                           services::operators::Person person);

}  // namespace cohort::console
