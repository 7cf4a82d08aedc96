/// Checks of user commands against the roles that the catalog requires. A command that is not in
/// the catalog is refused to all users.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "platform/base/result.h"
#include "platform/wire/message.h"
#include "services/catalog/command.h"

namespace cohort::services::operators {

using catalog::Role;
using catalog::Roles;

/// "operator, maintainer".
std::string to_string(Roles roles);
/// "operator,maintainer". Errors: kInvalidArgument, naming those that there are.
Result<Roles> parse_roles(std::string_view text);

/// Returns true if one of `roles` is `role` or includes it.
bool includes(Roles roles, Role role);

/// The command's name, in the field that its service reads it from.
std::string command_of(std::string_view service, const wire::Message& change);
/// Returns the description that defines who may send a message, or null if nobody may.
const catalog::Command* permission_for(std::string_view service, std::string_view command);
/// Returns the level below which a command must be refused as unknown, because members of releases
/// 0.1 and 0.2 refuse it that way. Returns kFirstLevel for the commands of those releases.
std::uint32_t first_level_of(std::string_view service, std::string_view command);
/// Errors: kRefused; the text says which role is needed.
Result<void> check_roles(Roles roles, std::string_view service, std::string_view command);

}  // namespace cohort::services::operators
