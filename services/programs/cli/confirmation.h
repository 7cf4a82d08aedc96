/// The commands that cannot be undone. Edition 2027 confirms them at a terminal.
#pragma once

#include "services/programs/cli/invocation.h"

namespace cohort::cli {

/// Adds --yes to these commands. Requires: all commands have been added.
void add_confirmation_flags(CLI::App& app, Invocation& invocation);

/// Makes the invocation ask for confirmation, if `command` is one of them and a user is present.
void require_confirmation(const CLI::App& command, Invocation& invocation);

}  // namespace cohort::cli
