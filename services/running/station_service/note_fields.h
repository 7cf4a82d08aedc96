/// Converts tool notes to and from messages, for the update "heard" and for state transfer: {jobs:
/// list of {key, end (name of a stations::JobState), reason, mean, values}, events: list of
/// {number, digest}}.
#pragma once

#include "platform/wire/message.h"
#include "stations/host/tool_notes.h"

namespace cohort::services::station_service {

wire::Message to_message(const stations::ToolNotes& notes);
/// Decodes tool notes. The result never exceeds the ToolNotes limits, regardless of the input.
stations::ToolNotes parse_notes(const wire::Message& message);

}  // namespace cohort::services::station_service
