/// Reads the lists of objects from which a command's form lets the user pick.
#pragma once

#include "console/models/operations/object_list.h"
#include "platform/client/process.h"
#include "platform/task/task.h"

namespace cohort::console {

/// Errors: those of the query to the scheduling or charts service.
task::Task<Result<ObjectList>> readObjectList(client::Process& process, ObjectListQuery query);

}  // namespace cohort::console
