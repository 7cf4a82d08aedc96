/// Reads a tool's PM plans, qualifications, materials and SECS messages.
#pragma once

#include "console/models/equipment/tool_queries.h"
#include "platform/client/process.h"
#include "platform/config/plant_file.h"
#include "platform/task/task.h"

namespace cohort::console {

task::Task<Result<ToolDetails>> readToolDetails(client::Process& process, ToolDetailsQuery query);

/// Merges the message logs of the members of the tool's service. Errors: kUnknownGroup if no member
/// that has the tool answers.
task::Task<Result<ToolMessages>> readToolMessages(client::Process& process,
                                                  const config::PlantFile& file,
                                                  ToolMessagesQuery query);

}  // namespace cohort::console
