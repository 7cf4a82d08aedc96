/// Conversion of a catalog command to a command for the plant book.
#pragma once

#include "services/catalog/arguments.h"
#include "services/catalog/calendar.h"
#include "services/dispatch/types/command.h"

namespace cohort::services::commands {

/// An operation label among the arguments is not resolved, and leaves the step at zero.
/// `calendar` converts a due date to plant time.
/// Requires: the command belongs to the scheduling service. Errors: kInvalidArgument.
Result<dispatch::Command> to_book_command(const catalog::Command& command,
                                          const catalog::Arguments& arguments,
                                          const catalog::Calendar& calendar = {});

}  // namespace cohort::services::commands
