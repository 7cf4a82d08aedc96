/// `cohort plant new`: writes a starter plant file.
#pragma once

#include <string>

#include "services/cli/invocation.h"

namespace CLI {
class App;
}

namespace cohort::cli {

/// Quotes a path for a suggested command line, if the shell would otherwise misread it.
std::string shell_quote(const std::string& path);

/// Adds the subcommand `new` to the command `plant`.
void add_plant_new_command(CLI::App& plant, Invocation& invocation);

}  // namespace cohort::cli
