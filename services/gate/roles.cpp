#include "services/gate/roles.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "platform/base/feature_table.h"
#include "platform/base/levels.h"

namespace cohort::services::operators {

namespace {

constexpr std::array<std::pair<std::string_view, Role>, 5> kNames{
    {{"viewer", Role::kViewer},
     {"operator", Role::kOperator},
     {"engineer", Role::kEngineer},
     {"maintainer", Role::kMaintainer},
     {"admin", Role::kAdmin}}};

constexpr Roles kAnybody = Role::kViewer;
constexpr Roles kFloor = Role::kOperator;
constexpr Roles kFloorAndCare = Role::kOperator | Role::kMaintainer;
constexpr Roles kEngineering = Role::kEngineer;
constexpr Roles kCare = Role::kMaintainer;
constexpr Roles kAdministration = Role::kAdmin;
constexpr bool kDangerous = true;

constexpr auto kPermissions = std::to_array<Permission>({
    {"scheduling", "release", kFloor},
    {"scheduling", "release-plan", kFloor},
    {"scheduling", "hold", kFloor},
    {"scheduling", "release-hold", kFloor},
    {"scheduling", "resolve", kFloor, kDangerous},
    {"scheduling", "rework", kEngineering},
    {"scheduling", "change-route", kEngineering},
    {"scheduling", "expedite", kFloor},
    {"scheduling", "split", kFloor},
    {"scheduling", "merge", kFloor},
    {"scheduling", "scrap", kEngineering},
    {"scheduling", "cancel", kFloor},
    {"scheduling", "policy", kEngineering},
    {"scheduling", "set-station", kFloorAndCare},
    {"scheduling", "set-recipe", kEngineering},
    {"scheduling", "approve-recipe", kEngineering},
    {"scheduling", "decide-reticle", kEngineering},
    {"scheduling", "add-bottle", kFloorAndCare},
    {"scheduling", "place-bottle", kFloorAndCare},
    {"scheduling", "withdraw-move", kFloor, kDangerous, "by_force"},
    {"scheduling", "vehicle-level", kFloorAndCare},
    {"scheduling", "change-plant", kEngineering, kDangerous},
    {"scheduling", "start", kFloor},
    {"scheduling", "skip-step", kEngineering},
    {"scheduling", "dedicate", kEngineering},
    {"scheduling", "qualify", kEngineering},
    {"scheduling", "complete-pm", Role::kEngineer | Role::kMaintainer},
    {"emulsion", "download-recipe", kEngineering},
    {"processing", "download-recipe", kEngineering},
    {"emulsion", "decide-carrier", kFloor},
    {"processing", "decide-carrier", kFloor},
    {"alarms", "acknowledge", kFloorAndCare},
    {"alarms", "shelve", kFloorAndCare},
    {"alarms", "unshelve", kFloorAndCare},
    {"recorder", "sign-note", kFloorAndCare},
    {"sensors", "annotate", kFloorAndCare},
    {"sensors", "correct", kEngineering},
    {"sensors", "set-limits", kEngineering},
    {"sensors", "remove-limits", kEngineering},
    {"sensors", "add-sensor", kEngineering},
    {"sensors", "derive-sensor", kEngineering},
    {"sensors", "rename-sensor", kEngineering},
    {"sensors", "rescale-sensor", kEngineering},
    {"sensors", "retire-sensor", kEngineering},
    {"sensors", "restore-sensor", kEngineering},
    {"sensors", "import", kEngineering},
    {"sensors", "withdraw", kEngineering},
    {"charts", "save-chart", kEngineering},
    {"charts", "remove-chart", kEngineering},
    {"remote-execution", "start", kCare},
    {"remote-execution", "stop", kCare},
    {"remote-execution", "signal", kCare},
    {"sites", "add", kCare},
    {"sites", "remove", kCare, kDangerous},
    {"sites", "address", kCare},
    {"sites", "set-timer", kCare},
    {"operators", "log-out", kAnybody},
    {"operators", "change-password", kAnybody},
    {"operators", "approve", kAnybody},  // who may do what is approved
    {"operators", "add-user", kAdministration},
    {"operators", "set-roles", kAdministration},
    {"operators", "set-password", kAdministration},
    {"operators", "disable-user", kAdministration},
    {"operators", "enable-user", kAdministration},
    {"operators", "remove-user", kAdministration},
});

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

std::span<const Permission> permissions() {
  return kPermissions;
}

std::string command_of(std::string_view service, const wire::Message& change) {
  return change.text(service == "alarms" || service == "sensors" ? "change" : "command");
}

const Permission* permission_for(std::string_view service, std::string_view command) {
  const auto found = std::ranges::find_if(kPermissions, [&](const Permission& row) {
    return row.service == service && row.command == command;
  });
  return found == kPermissions.end() ? nullptr : &*found;
}

std::uint32_t first_level_of(std::string_view service, std::string_view command) {
  constexpr std::string_view kProcessRuleCommands[] = {"start", "skip-step", "dedicate", "qualify",
                                                       "complete-pm"};
  if (service == "recorder") return feature::kHandoverNotes.level;
  if (service == "charts") return feature::kCharts.level;
  const bool needs_rules =
      service == "scheduling" && std::ranges::count(kProcessRuleCommands, command) > 0;
  return needs_rules ? feature::kProcessRules.level : kFirstLevel;
}

Result<void> check_roles(Roles roles, std::string_view service, std::string_view command) {
  const Permission* const row = permission_for(service, command);
  if (row == nullptr) {
    return make_error(Errc::kRefused,
                      fmt::format("'{}' of {} is not a user command", command, service));
  }
  if ((all_of(roles).bits() & row->roles.bits()) != 0) return {};
  return make_error(Errc::kRefused,
                    fmt::format("'{}' of {} needs the role {}, and you are {}", command, service,
                                to_string(row->roles), to_string(roles)));
}

}  // namespace cohort::services::operators
