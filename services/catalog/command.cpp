#include "services/catalog/command.h"

#include <algorithm>

#include "services/catalog/tables.h"

namespace cohort::services::catalog {
namespace {

template <typename Predicate>
const Command* find_first(Predicate matches) {
  const std::span<const Command> commands = all_commands();
  const auto found = std::ranges::find_if(commands, matches);
  return found == commands.end() ? nullptr : &*found;
}

}  // namespace

const Field* Command::substitute_for(std::string_view field_name) const {
  const auto found = std::ranges::find(fields, field_name, &Field::replaces);
  return found == fields.end() ? nullptr : &*found;
}

const Field* Command::field(std::string_view field_name) const {
  const auto found = std::ranges::find(fields, field_name, &Field::name);
  return found == fields.end() ? nullptr : &*found;
}

const Field* Command::field_of_type(FieldType type) const {
  const auto found = std::ranges::find(fields, type, &Field::type);
  return found == fields.end() ? nullptr : &*found;
}

std::span<const Command> all_commands() {
  static const Table kCommands = [] {
    Table table;
    describe_lot_commands(table);
    describe_tracking_commands(table);
    describe_record_commands(table);
    describe_equipment_commands(table);
    describe_monitoring_commands(table);
    describe_administration_commands(table);
    return table;
  }();
  return kCommands;
}

const Command* find_command(std::string_view name) {
  return find_first([name](const Command& command) { return command.name == name; });
}

const Command* find_action(int action) {
  if (action == kNoAction) return nullptr;
  return find_first([action](const Command& command) { return command.action == action; });
}

const Command* find_message(std::string_view service, std::string_view message) {
  return find_first([service, message](const Command& command) {
    return command.message == message && command.service == service;
  });
}

}  // namespace cohort::services::catalog
