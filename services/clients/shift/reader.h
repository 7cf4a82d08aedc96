/// Reads a shift report from the recorder.
#pragma once

#include "platform/client/process.h"
#include "platform/task/task.h"
#include "services/clients/shift/report.h"

namespace cohort::services::shift {

/// Requires: `request.to` is not in the future.
/// Errors: kInvalidArgument if the interval is empty; any error of recorder::ask().
/// Costs: transfers every entry of the interval, one page at a time.
task::Task<Result<Report>> read_report(client::Process& process, Request request);

}  // namespace cohort::services::shift
