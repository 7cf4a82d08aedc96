/// Reads closed alarms from the plant's record.
#pragma once

#include "console/models/history/past_alarms.h"
#include "platform/client/process.h"
#include "services/clients/recorder/api.h"

namespace cohort::console {

/// Reads the last few thousand alarm changes in the period. Errors: kUnknownGroup if the plant has
/// no recorder, and any error from recorder::ask().
task::Task<Result<PastAlarms>> readPastAlarms(client::Process& process, PastAlarmsQuery question);

/// Builds the alarm history from kAlarmChanged and kCommandDone entries. Both lists must be sorted
/// oldest first.
PastAlarms pastAlarmsFrom(const std::vector<services::recorder::Entry>& changes,
                          const std::vector<services::recorder::Entry>& commands);

}  // namespace cohort::console
