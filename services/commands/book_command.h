/// Conversion of a catalog command to a command for the plant book.
#pragma once

#include "services/catalog/arguments.h"
#include "services/dispatch/types/command.h"

namespace cohort::services::commands {

/// An operation label among the arguments is not resolved, and leaves the step at zero.
/// Requires: the command belongs to the scheduling service. Errors: kInvalidArgument.
Result<dispatch::Command> to_book_command(const catalog::Command& command,
                                          const catalog::Arguments& arguments);

}  // namespace cohort::services::commands
