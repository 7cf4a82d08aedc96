/// `cohort plant terminal`, which prints the browser terminal's address or opens it to the network.
#pragma once

#include "services/programs/cli/invocation.h"

namespace cohort::cli {

void add_plant_terminal_command(CLI::App& plant, Invocation& invocation);

/// Returns the address at which a site's gateway last served the terminal.
/// Errors: kRefused if it is unknown or may not be read. Blocks: for a file.
Result<std::string> read_terminal_address(const config::PlantFile& plant, SiteId site);

}  // namespace cohort::cli
