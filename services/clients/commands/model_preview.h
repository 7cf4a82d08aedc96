/// Compares a plant file with the running plant, for the previews of `cohort plant apply`.
#pragma once

#include <string>
#include <vector>

#include "platform/base/result.h"
#include "platform/client/process.h"
#include "platform/task/task.h"

namespace cohort::services::commands {

/// Lists what an encoded dispatch::ChangeModel would change, one difference per line: in the model,
/// and in the stations' addresses and profiles if `change` has them. Works at every level.
/// Errors: kInvalidArgument if `change` is invalid; those of scheduling::ask_model().
task::Task<Result<std::vector<std::string>>> ask_differences(client::Process& process,
                                                             client::Message change);

}  // namespace cohort::services::commands
