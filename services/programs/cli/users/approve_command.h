/// `cohort approve`: lists, shows and approves the requests of the two-person rule.
#pragma once

#include <CLI/CLI.hpp>

#include "services/programs/cli/invocation.h"

namespace cohort::cli {

void add_approve_command(CLI::App& app, Invocation& invocation);

}  // namespace cohort::cli
