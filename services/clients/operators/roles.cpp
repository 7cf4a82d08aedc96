#include "services/clients/operators/roles.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "platform/base/levels.h"
#include "services/catalog/causes.h"

namespace cohort::services::operators {

namespace {

constexpr std::array<std::pair<std::string_view, Role>, 5> kNames{
    {{"viewer", Role::kViewer},
     {"operator", Role::kOperator},
     {"engineer", Role::kEngineer},
     {"maintainer", Role::kMaintainer},
     {"admin", Role::kAdmin}}};

/// With what the roles bring along.
Roles all_of(Roles roles) {
  if (roles.has(Role::kAdmin)) return Roles::from_bits(31);
  if (roles.has(Role::kEngineer)) roles = roles | Role::kOperator;
  return roles.empty() ? roles : roles | Role::kViewer;
}

}  // namespace

std::string to_string(Roles roles) {
  std::string text;
  for (const auto& [name, role] : kNames) {
    if (roles.has(role)) text += fmt::format("{}{}", text.empty() ? "" : ", ", name);
  }
  return text;
}

Result<Roles> parse_roles(std::string_view text) {
  Roles roles;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find(','), text.size());
    const std::string_view name = text.substr(0, end);
    const auto found = std::ranges::find(kNames, name, &std::pair<std::string_view, Role>::first);
    if (found == kNames.end()) {
      return make_error(
          Errc::kInvalidArgument,
          fmt::format("there is no role '{}'; allowed: viewer, operator, engineer, maintainer, "
                      "admin, several with commas between",
                      name));
    }
    roles = roles | found->second;
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  if (roles.empty())
    return make_error(Errc::kInvalidArgument, "a user must have at least one role");
  return roles;
}

bool includes(Roles roles, Role role) {
  return all_of(roles).has(role);
}

std::string command_of(std::string_view service, const wire::Message& change) {
  return change.text(service == "alarms" || service == "sensors" ? "change" : "command");
}

const catalog::Command* permission_for(std::string_view service, std::string_view command) {
  // The catalog lists the commands of both station services under one name.
  return catalog::find_message(service == "emulsion" ? "processing" : service, command);
}

std::uint32_t first_level_of(std::string_view service, std::string_view command) {
  constexpr std::uint32_t kLastLevelOfRelease2 = 3;
  const catalog::Command* const known = permission_for(service, command);
  const bool is_newer = known != nullptr && known->feature.level > kLastLevelOfRelease2;
  return is_newer ? known->feature.level : kFirstLevel;
}

Result<void> check_roles(Roles roles, std::string_view service, std::string_view command) {
  const catalog::Command* const row = permission_for(service, command);
  if (row == nullptr) {
    return make_error(Errc::kRefused,
                      fmt::format("'{}' of {} is not a user command", command, service),
                      catalog::cause::kCommandUnknown);
  }
  if ((all_of(roles).bits() & row->roles.bits()) != 0) return {};
  return make_error(Errc::kRefused,
                    fmt::format("'{}' of {} needs the role {}, and you are {}", command, service,
                                to_string(row->roles), to_string(roles)),
                    catalog::cause::kRoleRequired);
}

}  // namespace cohort::services::operators
