/// `cohort simulate` for a fab model: reads it, validates the request, runs the study and reports
/// it.
#pragma once

#include "services/programs/cli/printer.h"
#include "services/programs/cli/simulate/simulate_options.h"

namespace cohort::cli {

/// Runs the command. `config` is the value of --config, and may be empty. Blocks until the runs
/// finish or are interrupted.
Exit simulate_model(SimulateOptions options, const std::filesystem::path& config, bool as_json,
                    Printer& printer);

}  // namespace cohort::cli
