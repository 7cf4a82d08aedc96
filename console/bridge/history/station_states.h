/// Reads a station's state history from the plant's record.
#pragma once

#include "console/models/stations/station_day.h"
#include "platform/base/result.h"
#include "platform/client/process.h"
#include "platform/task/task.h"

namespace cohort::console {

/// Reads the periods for which the record shows a station's state.
/// Errors: kUnknownGroup if the plant has no recorder, and any error from call().
task::Task<Result<StationStates>> readStationStates(client::Process& process,
                                                    StationStatesQuery question);

}  // namespace cohort::console
