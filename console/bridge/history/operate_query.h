/// Sends the Operate screen's queries to the scheduling service.
#pragma once

#include "console/models/history/operate_queries.h"
#include "platform/client/process.h"
#include "platform/task/task.h"

namespace cohort::console {

task::Task<Result<OperateData>> readOperateData(client::Process& process, OperateQuery query);
task::Task<Result<ScanResult>> readScanResult(client::Process& process, ScanQuery query);

}  // namespace cohort::console
