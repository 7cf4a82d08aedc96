/// Handles the optional request ID and station addresses in a command message
/// (services/plant_book/types/attachments.h). Both are ignored below level 4.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "platform/wire/message.h"
#include "services/running/scheduling/state/state.h"

namespace cohort::services::scheduling {

/// Checks whether a command is a duplicate or contains invalid addresses. If so, returns the reply
/// to send instead of applying the command.
std::optional<wire::Message> check_attachments(const dispatch::Book& book,
                                               const wire::Message& change);
/// Returns true if the request ID in a command or query has been recorded.
bool has_request(const dispatch::Book& book, const wire::Message& message);
/// Returns true for a command that does nothing but record its request ID.
bool is_request_record(const dispatch::Book& book, const wire::Message& change);
/// Returns the internal commands that store the attachments of an accepted command.
std::vector<dispatch::Command> attachment_commands(const SchedulingState& state,
                                                   const wire::Message& change);

/// Handles the "connections" query. Returns nullopt for any other query.
std::optional<wire::Message> answer_connections(const dispatch::Book& book,
                                                const wire::Message& question);
/// Returns `ports` with any missing load port counts filled in from the applied plant file.
std::map<std::string, std::uint8_t> with_applied_ports(const dispatch::Book& book,
                                                       std::map<std::string, std::uint8_t> ports);

}  // namespace cohort::services::scheduling
