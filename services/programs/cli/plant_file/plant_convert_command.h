/// `cohort plant convert`: turns spreadsheets or a simulation model into a live plant.
#pragma once

#include "services/programs/cli/invocation.h"

namespace CLI {
class App;
}

namespace cohort::cli {

/// Adds the subcommand `convert` to the command `plant`.
void add_plant_convert_command(CLI::App& plant, Invocation& invocation);

}  // namespace cohort::cli
