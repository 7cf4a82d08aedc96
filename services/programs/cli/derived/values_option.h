/// The option --values of `lots track-out` and `lots correct`.
#pragma once

#include <CLI/CLI.hpp>
#include <memory>

#include "services/programs/cli/derived/derived_commands.h"

namespace cohort::cli {

void add_values_options(CLI::App& command, const std::shared_ptr<Arguments>& arguments);

/// Replaces these options with the values and the source of the track-out, and shows what it has
/// read. Does nothing without --values. Errors: those of the file, its layout and the lot's query.
task::Task<Result<void>> read_values_option(Context context,
                                            const services::catalog::Command* command,
                                            Arguments* arguments);

}  // namespace cohort::cli
