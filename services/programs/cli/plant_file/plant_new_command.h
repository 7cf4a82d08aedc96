/// `cohort plant new`: writes a starter plant file.
#pragma once

#include <filesystem>
#include <string>

#include "services/programs/cli/invocation.h"

namespace CLI {
class App;
}

namespace cohort::cli {

/// Derives the plant name from the file name if possible, so that plants in the same folder do not
/// share data.
std::string derive_plant_name(const std::filesystem::path& path);

/// Adds the subcommand `new` to the command `plant`.
void add_plant_new_command(CLI::App& plant, Invocation& invocation);

}  // namespace cohort::cli
