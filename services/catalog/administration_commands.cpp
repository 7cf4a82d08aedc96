// Commands for services, hosts, users, the plant file and the sensor catalogue.
#include "services/catalog/tables.h"

namespace cohort::services::catalog {
namespace {

/// Describes a command that has only hand-written command-line options.
Command custom_command(std::string_view name, std::string_view service, std::string_view message,
                       Roles roles) {
  return {.name = name,
          .service = service,
          .message = message,
          .roles = roles,
          .command_line = Form::kCustom,
          .console = Form::kNone};
}

void describe_services(Table& table) {
  const auto add = [&table](std::string_view name, std::string_view message, int action,
                            Form command_line = Form::kCustom) {
    Command command = custom_command(name, "remote-execution", message, Role::kMaintainer);
    command.command_line = command_line;
    command.console = Form::kCustom;
    command.action = action;
    table.push_back(std::move(command));
  };
  add("services start", "start", 0);
  add("services stop", "stop", 1);
  add("services signal", "signal", 2);
  // These are sequences of starts and stops.
  add("services drain", "stop", 20);
  add("services resume", "start", 21);
  add("services move", "start", 22, Form::kNone);
  add("services spread", "start", 23);
}

void describe_plant(Table& table) {
  table.push_back(custom_command("plant apply", "scheduling", "change-plant", Role::kEngineer));
  table.back().needs_approval = true;
  table.push_back(
      {.name = "plant resume",
       .message = "resume-plant",
       .roles = Role::kEngineer,
       .feature = feature::kChangeControl,
       .summary = "Confirm the plant model after a restore, and start jobs again",
       .title = "Resume the plant",
       .effect = "Jobs will start under the applied plant model. Changes to the plant file that "
                 "were made after the backup take effect only if you apply them first.",
       .done = "the plant has resumed",
       .fields = {list_field("switched_tools", "--switched", "Switched tools",
                             "a tool that was connected or made manual after the backup"),
                  reason_field()},
       .action = 60});
  table.push_back(
      {.name = "plant close-period",
       .message = "close-period",
       .roles = Role::kEngineer,
       .feature = feature::kLostPeriods,
       .summary = "Close a lost period after entering its steps from the travelers",
       .title = "Close a lost period",
       .effect = "Traces, reports and travelers will no longer warn that entries are missing.",
       .done = "lost period {period} is closed",
       .fields = {integer_field("period", "PERIOD", "Period", "the number in the period's alarm",
                                1'000'000, Presence::kRequired),
                  reason_field()},
       .action = 63});
  table.push_back(
      {.name = "plant confirm-clock",
       .message = "confirm-clock",
       .roles = Role::kEngineer,
       .feature = feature::kClockChecks,
       .summary = "Start a plant that waits because its last entry is dated in the future",
       .done = "the clock is confirmed; the plant is starting",
       .fields = {reason_field()},
       .console = Form::kNone});
  table.push_back(custom_command("sites add", "sites", "add", Role::kMaintainer));
  table.push_back(custom_command("sites remove", "sites", "remove", Role::kMaintainer));
  table.back().needs_approval = true;
  table.push_back(custom_command("sites address", "sites", "address", Role::kMaintainer));
  table.push_back(custom_command("settings set", "sites", "set-timer", Role::kMaintainer));
  // Lets a gateway record a request that needed no production command. Any role that can send a
  // command is sufficient.
  table.push_back({.name = "gateway record-request",
                   .message = "record-request",
                   .roles = kOperatorOrMaintainer,
                   .feature = feature::kRequestRecords,
                   .command_line = Form::kNone,
                   .console = Form::kNone});
}

void describe_sensor_catalogue(Table& table) {
  constexpr std::pair<std::string_view, std::string_view> kCommands[] = {
      {"history correct", "correct"},
      {"history sensors add", "add-sensor"},
      {"history sensors derive", "derive-sensor"},
      {"history sensors rename", "rename-sensor"},
      {"history sensors rescale", "rescale-sensor"},
      {"history sensors retire", "retire-sensor"},
      {"history sensors restore", "restore-sensor"},
      {"history import", "import"},
      {"history withdraw", "withdraw"}};
  for (const auto& [name, message] : kCommands) {
    table.push_back(custom_command(name, "sensors", message, Role::kEngineer));
  }
}

void describe_users(Table& table) {
  // The approver also needs a role that may send the approved command.
  table.push_back({.name = "approve",
                   .service = "operators",
                   .message = "approve",
                   .target = Target::kApproval,
                   .roles = Role::kViewer,
                   .summary = "Approve another user's command (two-person rule)",
                   .title = "Approve request {number}",
                   .effect = "The other user can then repeat the command within 15 minutes.",
                   .fields = {integer_field("number", "NUMBER", "Request",
                                            "request number, shown when the command was refused",
                                            kNoLimit, Presence::kRequired)},
                   .command_line = Form::kCustom,
                   .action = 48});
  table.push_back(custom_command("logout", "operators", "log-out", Role::kViewer));
  table.push_back(
      custom_command("users own-password", "operators", "change-password", Role::kViewer));
  constexpr std::pair<std::string_view, std::string_view> kCommands[] = {
      {"users add", "add-user"},          {"users roles", "set-roles"},
      {"users password", "set-password"}, {"users disable", "disable-user"},
      {"users enable", "enable-user"},    {"users remove", "remove-user"}};
  for (const auto& [name, message] : kCommands) {
    table.push_back(custom_command(name, "operators", message, Role::kAdmin));
  }
}

}  // namespace

void describe_administration_commands(Table& table) {
  describe_services(table);
  describe_plant(table);
  describe_sensor_catalogue(table);
  describe_users(table);
}

}  // namespace cohort::services::catalog
