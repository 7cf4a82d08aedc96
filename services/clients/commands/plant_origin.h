/// Asks the scheduling service how plant time relates to UTC.
#pragma once

#include <optional>

#include "platform/client/process.h"
#include "platform/task/task.h"

namespace cohort::services::commands {

/// Returns the UTC time of plant time zero, for catalog::Calendar::set_origin(), or no value if the
/// plant does not run in real time. `now` is used only below level 4 and with released members,
/// which do not report the origin.
/// Errors: kNotServing if scheduling is still starting, and those of scheduling::read().
task::Task<Result<std::optional<WallTime>>> ask_origin(client::Process& process, WallTime now);

}  // namespace cohort::services::commands
