/// Rules for the options that many commands share: --site, --socket, --timeout, --expect and --by.
#pragma once

#include "services/programs/cli/option_rules.h"

namespace cohort::cli {

/// Requires: parsing has finished, and `command` is the selected command. `path` is its full name,
/// such as "cohort lots hold".
void add_shared_option_rules(const CLI::App& command, const std::string& path,
                             Invocation& invocation);

}  // namespace cohort::cli
