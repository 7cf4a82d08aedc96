/// Building blocks for the tables of commands. Private to this folder.
#pragma once

#include <limits>

#include "platform/base/feature_table.h"
#include "services/catalog/command.h"

namespace cohort::services::catalog {

using Table = std::vector<Command>;

void describe_lot_commands(Table& table);
void describe_tracking_commands(Table& table);
void describe_record_commands(Table& table);
void describe_equipment_commands(Table& table);
void describe_monitoring_commands(Table& table);
void describe_administration_commands(Table& table);

// The services define these limits; tst_catalog checks that the copies are equal.
inline constexpr std::int64_t kMaxStep = 2'000;
inline constexpr std::int64_t kMaxCommentCharacters = 4'000;
inline constexpr std::int64_t kMaxPass = 100;
inline constexpr std::int64_t kMaxWafers = 25;
inline constexpr std::int64_t kMaxLotsPerStart = 1'000;
inline constexpr std::int64_t kMaxShelveMinutes = 720;

inline constexpr std::string_view kTimeHint = "14:30 or 2027-01-15 14:30";

inline constexpr std::int64_t kNoLimit = std::numeric_limits<std::int64_t>::max();
inline constexpr Roles kOperatorOrMaintainer = Role::kOperator | Role::kMaintainer;

/// Returns a required field that names an existing object.
inline Field name_field(std::string_view name, std::string_view option, std::string_view label,
                        std::string_view help, Target target) {
  return {.name = name,
          .option = option,
          .label = label,
          .help = help,
          .type = FieldType::kName,
          .presence = Presence::kRequired,
          .target = target,
          .is_checked_by_service = true};
}

inline Field lot_field() {
  return name_field("lot", "LOT", "Lot", "lot name", Target::kLot);
}

inline Field station_field() {
  return name_field("station", "STATION", "Station", "station name", Target::kStation);
}

inline Field step_field(std::string_view label, std::string_view help,
                        Presence presence = Presence::kRequired) {
  return {"step", "--step", label, help, FieldType::kStep, presence, Target::kNone, 1, kMaxStep};
}

/// Returns the field that names the command's step by its label. Scheduling resolves the label.
inline Field operation_field() {
  return {.name = "op",
          .option = "--op",
          .label = "Operation",
          .help = "operation label of the step, instead of its number",
          .type = FieldType::kName,
          .replaces = "step"};
}

inline Field reason_field(std::string_view help = "reason, for the audit trail") {
  return {.name = "reason",
          .option = "--reason",
          .label = "Reason",
          .help = help,
          .presence = Presence::kRequired,
          .is_checked_by_service = true};
}

inline Field optional_reason_field(std::string_view help = "reason, for the audit trail") {
  Field field = reason_field(help);
  field.presence = Presence::kOptional;
  return field;
}

inline Field flag_field(std::string_view name, std::string_view option, std::string_view label,
                        std::string_view help, Presence presence = Presence::kOptional) {
  return {name, option, label, help, FieldType::kFlag, presence};
}

inline Field list_field(std::string_view name, std::string_view option, std::string_view label,
                        std::string_view help, Presence presence = Presence::kOptional) {
  return {name, option, label, help, FieldType::kList, presence};
}

inline Field attributes_field(Presence presence) {
  Field field = list_field("attributes", "--attribute", "Attributes",
                           "KEY=VALUE, such as customer=Acme; repeat for each attribute", presence);
  field.hint = "customer=Acme, one per line";
  return field;
}

inline Field integer_field(std::string_view name, std::string_view option, std::string_view label,
                           std::string_view help, std::int64_t max,
                           Presence presence = Presence::kOptional) {
  return {name, option, label, help, FieldType::kInteger, presence, Target::kNone, 1, max};
}

inline Field choice_field(std::string_view name, std::string_view option, std::string_view label,
                          std::string_view help, std::vector<std::string_view> choices,
                          Presence presence = Presence::kRequired) {
  return {.name = name,
          .option = option,
          .label = label,
          .help = help,
          .type = FieldType::kChoice,
          .presence = presence,
          .choices = std::move(choices)};
}

inline Field with_hint(Field field, std::string_view hint) {
  field.hint = hint;
  return field;
}

/// Returns the field with Field::is_advanced set.
inline Field advanced(Field field) {
  field.is_advanced = true;
  return field;
}

/// Returns the field with Field::is_checked_by_service set.
inline Field checked_by_service(Field field) {
  field.is_checked_by_service = true;
  return field;
}

}  // namespace cohort::services::catalog
