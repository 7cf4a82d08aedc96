/// Runs the commands with which people report their work at a tool. They accept box IDs, and tell
/// the operator what to do next.
#pragma once

#include "services/programs/cli/derived/derived_commands.h"

namespace cohort::cli {

task::Task<Exit> run_track_in(Context context, const services::catalog::Command* command,
                              Arguments arguments);
/// Runs a track-out, an abort or an undo.
task::Task<Exit> run_step_report(Context context, const services::catalog::Command* command,
                                 Arguments arguments);

}  // namespace cohort::cli
