/// Builds the wafer and history parts of a LotDetail. Reading the archive blocks on disk I/O.
#pragma once

#include "services/running/scheduling/queries/lot_answers.h"

namespace cohort::services::scheduling {

/// Adds the lot's wafers, scraps, steps and notes, and the histories of merged wafers. If they do
/// not fit in one message, omits the oldest details, values and notes, and says so in the reply.
/// Errors: kInvalidArgument (the page's job is not in the history), and those of the archive.
Result<void> add_wafers_and_history(const LotSources& sources, const dispatch::Lot& lot,
                                    const HistoryPage& page, LotDetail& answer);

}  // namespace cohort::services::scheduling
