/// Reads a lot's details from the scheduling service and the plant's record.
#pragma once

#include "console/models/operations/batch_queries.h"
#include "console/models/state/lot_details.h"
#include "platform/client/process.h"

namespace cohort::console {

/// Reads the details of a lot. The lot's history is omitted if the plant has no recorder.
/// Errors: kInvalidArgument for an unknown lot, and any error from scheduling::ask().
task::Task<Result<LotDetails>> readLotDetails(client::Process& process, LotDetailsQuery question);
task::Task<Result<LotSet>> readLotSet(client::Process& process, LotSetQuery query);

}  // namespace cohort::console
