/// The commands that read whole lot records: lots export, lots certificate and report --from.
#pragma once

#include <CLI/CLI.hpp>

#include "services/programs/cli/invocation.h"

namespace cohort::cli {

void add_lot_record_commands(CLI::App& lots, Invocation& invocation);
/// Adds the options of a period report. Without any of them, `report` runs `run_default`.
void add_period_options(CLI::App& report, Invocation& invocation,
                        task::Task<Exit> (*run_default)(Context));

task::Task<Exit> print_certificate(Context context, std::string lot);

}  // namespace cohort::cli
