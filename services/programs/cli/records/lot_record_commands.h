/// The commands that read whole lot records: lots export, lots certificate and report --from.
#pragma once

#include <CLI/CLI.hpp>

#include "services/programs/cli/derived/derived_commands.h"
#include "services/programs/cli/invocation.h"

namespace cohort::cli {

void add_lot_record_commands(CLI::App& lots, Invocation& invocation);
/// Adds the options of a period report. Without any of them, `report` runs `run_default`.
void add_period_options(CLI::App& report, Invocation& invocation,
                        task::Task<Exit> (*run_default)(Context));

/// Sends `lots ship`, and prints the lot's certificate.
task::Task<Exit> ship_lot(Context context, const services::catalog::Command* command,
                          Arguments arguments);

}  // namespace cohort::cli
