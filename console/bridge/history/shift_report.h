/// Reads and renders the shift report.
#pragma once

#include "console/models/shift/shift_query.h"
#include "platform/client/process.h"
#include "platform/config/plant_file.h"

namespace cohort::console {

/// Errors: as for services::shift::read_report().
task::Task<Result<ShiftReport>> readShiftReport(client::Process& process,
                                                const config::PlantFile& plant, ShiftQuery query);

}  // namespace cohort::console
