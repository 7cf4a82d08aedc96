/// Executes people's messages to a tool, and posts the alarms for manual traffic in either
/// direction (docs/guide/tool-access.md).
#pragma once

#include <string>

#include "services/running/member/service_member.h"
#include "stations/equipment.h"

namespace cohort::services::station_service {

/// Returns true if the message is a ToolMessage or a TerminalText.
bool is_tool_message(const client::Message& command);

/// Sends the command's message to the tool, and returns a ToolMessageReply.
/// Errors: kOutcomeUnknown if the tool may have executed it; any other code if it has not.
task::Task<Result<client::Message>> execute_tool_message(ServiceMember* member,
                                                         stations::Equipment* tool,
                                                         client::Message command);

/// Raises the alarm `station.STATION.NAME` and clears it at once, so that it stays listed until
/// somebody acknowledges it.
void post_station_notice(ServiceMember& member, const std::string& station, const std::string& name,
                         const std::string& text);

}  // namespace cohort::services::station_service
