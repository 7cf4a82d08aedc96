/// Descriptions of all user commands, as plain data. Permissions, command-line options, HTTP
/// routes, playback and console forms are derived from them (services/extending.md).
#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "platform/base/levels.h"
#include "services/catalog/role.h"

namespace cohort::services::catalog {

/// The kind of object that a command acts on, or that a field names.
enum class Target : std::uint8_t {
  kNone,
  kProduct,
  kLot,
  kStation,
  kVehicle,
  kTransfer,
  kArea,
  kRecipe,
  kPmPlan,
  kReticle,
  kResist,
  kBottle,
  kChart,
  kSensor,
  kAlarm,
  kApproval,
  kService,
  kHost,
  kUser,
};

/// The type of a field. Each comment gives the form of the value in Arguments.
enum class FieldType : std::uint8_t {
  kName,      ///< Name of an existing object of kind Field::target.
  kNewName,   ///< Name for a new object of kind Field::target.
  kText,      ///< Free text.
  kInteger,   ///< Decimal integer.
  kStep,      ///< Number of a step in the route of the command's lot.
  kNumber,    ///< Finite decimal number.
  kDuration,  ///< Plant time in milliseconds. See parse_duration_ms().
  kTime,      ///< UTC in nanoseconds since 1970.
  kChoice,    ///< One of Field::choices.
  kFlag,      ///< "true"; a flag that is not set is absent.
  kSlots,     ///< Carrier slots, such as "3,7".
  kDate,      ///< A deadline, as text for Calendar::parse(). It is sent like kEventTime.
  kList,      ///< Short texts, as a TextList.
  /// The time of a late entry: "now", a time of day today, or a date with a time. The message gets
  /// it as plant time, in a field with the suffix "_ms".
  kEventTime,
};

enum class Presence : std::uint8_t {
  kOptional,
  kRequired,
  kOneOf,  ///< Exactly one of the command's kOneOf fields is required.
  kAnyOf,  ///< At least one of the command's kAnyOf fields is required.
};

struct Field {
  std::string_view name;    ///< Name in messages, HTTP requests and Arguments.
  std::string_view option;  ///< Command-line name, such as "LOT" or "--step".
  std::string_view label;   ///< Label in forms.
  std::string_view help;
  FieldType type = FieldType::kText;
  Presence presence = Presence::kOptional;
  Target target = Target::kNone;
  /// Limits of an integer, step, duration or slot; none if both are zero. For a text, `max` is the
  /// number of characters that forms and HTTP accept, or zero for their default.
  std::int64_t min = 0;
  std::int64_t max = 0;
  std::vector<std::string_view> choices = {};
  /// True if the command line leaves the check of the value to the service. Released options need
  /// this to keep their exit status.
  bool is_checked_by_service = false;
  /// Name of the field that this one can replace, as a label replaces a step number. At most one of
  /// the two may be given. Forms offer only the other field.
  std::string_view replaces = {};
  /// A few words for forms, such as the default or an example. Forms do not show `help`.
  std::string_view hint = {};
  /// True if most users leave the field empty, so that forms fold it away. Never set if required.
  bool is_advanced = false;
};

/// How an interface offers a command.
enum class Form : std::uint8_t {
  kNone,
  kDerived,  ///< Generated from the description.
  kCustom,   ///< Written by hand.
};

inline constexpr int kNoAction = -1;

/// A command as users know it. Several commands may share one message and differ in `presets`. The
/// first of them defines the message's permission and level.
struct Command {
  std::string_view name;        ///< Unique name, as typed after `cohort`: "lots hold".
  std::string_view alias = {};  ///< Released alternative to the last word of `name`.
  std::string_view service = "scheduling";
  std::string_view message;  ///< Name in the service's messages and in the audit trail.
  Target target = Target::kNone;
  Roles roles;  ///< Any one of these roles is sufficient.
  Feature feature = {kFirstLevel};
  bool needs_approval = false;               ///< True if the two-person rule applies.
  std::string_view approval_flag = {};       ///< If set, the rule applies only with this flag.
  Feature approval_feature = {kFirstLevel};  ///< The rule applies only with this feature.

  std::string_view summary = {};  ///< One line for help texts and the OpenAPI document.
  // In the next three texts, "{name}" stands for the value of a field.
  std::string_view title = {};   ///< Title of the console's form; may refer only to the target.
  std::string_view effect = {};  ///< Explanation in the console's form.
  std::string_view done = {};    ///< Confirmation on the command line.

  /// The fields. If the command has a target, the first field names it.
  std::vector<Field> fields = {};
  /// Arguments that the command always sends, by field name.
  std::vector<std::pair<std::string_view, std::string_view>> presets = {};

  Form command_line = Form::kDerived;
  Form console = Form::kDerived;
  /// Number in console recordings (services/clients/playback/README.md). Never reuse or change it.
  int action = kNoAction;
  std::string_view route = {};      ///< HTTP path below /v1/, such as "lots/{lot}/hold".
  std::string_view operation = {};  ///< OpenAPI operation ID.

  /// Returns the field with this name, or null.
  const Field* field(std::string_view field_name) const;
  /// Returns the first field of this type, or null.
  const Field* field_of_type(FieldType type) const;
  /// Returns the field that can replace the named one, or null.
  const Field* substitute_for(std::string_view field_name) const;
};

/// Returns all commands. They exist for the lifetime of the program.
std::span<const Command> all_commands();

// These functions return null if there is no such command.
const Command* find_command(std::string_view name);
const Command* find_action(int action);
/// Returns the first command that sends the message.
const Command* find_message(std::string_view service, std::string_view message);

}  // namespace cohort::services::catalog
