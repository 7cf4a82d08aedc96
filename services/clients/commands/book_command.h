/// Conversion of a catalog command to a command for the plant book.
#pragma once

#include "services/catalog/arguments.h"
#include "services/catalog/calendar.h"
#include "services/plant_book/types/command.h"

namespace cohort::services::commands {

/// Returns true if an argument is a date or a time, which to_book_command() must convert.
bool needs_calendar(const catalog::Command& command, const catalog::Arguments& arguments);

/// Parses an argument of type kEventTime. Errors: kInvalidArgument.
Result<WallTime> parse_event_time(std::string_view text, const catalog::Calendar& calendar,
                                  WallTime now);

/// An operation label among the arguments is not resolved, and leaves the step at zero.
/// `calendar` and `now` convert dates and times to plant time.
/// Requires: the command belongs to the scheduling service. Errors: kInvalidArgument.
Result<dispatch::Command> to_book_command(const catalog::Command& command,
                                          const catalog::Arguments& arguments,
                                          const catalog::Calendar& calendar = {},
                                          WallTime now = {});

}  // namespace cohort::services::commands
