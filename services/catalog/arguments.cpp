#include "services/catalog/arguments.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <cmath>

#include "platform/base/time_text.h"

namespace cohort::services::catalog {
namespace {

template <typename... Args>
std::unexpected<Error> invalid(fmt::format_string<Args...> text, Args&&... args) {
  return make_error(Errc::kInvalidArgument, fmt::format(text, std::forward<Args>(args)...));
}

template <typename Number>
std::optional<Number> parse_decimal(std::string_view text) {
  Number value{};
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc() || end != text.data() + text.size()) return std::nullopt;
  return value;
}

std::vector<std::string_view> split_at_commas(std::string_view text) {
  std::vector<std::string_view> items;
  for (std::size_t comma = text.find(','); comma != text.npos; comma = text.find(',')) {
    items.push_back(text.substr(0, comma));
    text.remove_prefix(comma + 1);
  }
  items.push_back(text);
  return items;
}

Result<void> check_integer(const Field& field, std::string_view text) {
  const auto value = parse_decimal<std::int64_t>(text);
  if (!value) return invalid("'{}' is not a whole number", text);
  const bool has_limits = field.min != 0 || field.max != 0;
  if (!has_limits || (*value >= field.min && *value <= field.max)) return {};
  if (field.type == FieldType::kDuration) return invalid("the duration is out of range");
  const bool may_be_label = field.type == FieldType::kStep && *value > field.max;
  return invalid("{} is out of range; allowed: {} to {}{}", *value, field.min, field.max,
                 may_be_label ? fmt::format("; for an operation label, use --op {}", *value) : "");
}

/// Quotes a value unless a shell would take it literally.
std::string quote_for_shell(std::string_view value) {
  const auto is_plain = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
           std::string_view("_-./,:@+=").contains(c);
  };
  if (!value.empty() && std::ranges::all_of(value, is_plain)) return std::string(value);
  std::string quoted = "'";
  for (const char c : value) quoted += c == '\'' ? std::string("'\\''") : std::string(1, c);
  return quoted + "'";
}

std::string format_option_value(const Field& field, const Arguments& arguments) {
  if (field.type != FieldType::kDuration) return quote_for_shell(text_of(arguments, field.name));
  return fmt::format("{}", number_of(arguments, field.name).value_or(0) / kMsPerHour);
}

}  // namespace

std::string text_of(const Arguments& arguments, std::string_view name) {
  const auto found = arguments.find(name);
  return found == arguments.end() ? std::string() : found->second;
}

std::optional<std::int64_t> integer_of(const Arguments& arguments, std::string_view name) {
  return parse_decimal<std::int64_t>(text_of(arguments, name));
}

std::optional<double> number_of(const Arguments& arguments, std::string_view name) {
  return parse_decimal<double>(text_of(arguments, name));
}

std::vector<std::int64_t> slots_of(const Arguments& arguments, std::string_view name) {
  const std::string text = text_of(arguments, name);
  std::vector<std::int64_t> slots;
  for (const std::string_view item : split_at_commas(text)) {
    const auto slot = parse_decimal<std::int64_t>(item);
    if (!slot) return {};
    slots.push_back(*slot);
  }
  return slots;
}

std::optional<std::int64_t> parse_duration_ms(std::string_view text) {
  constexpr double kMaxHours = 1e12;
  const bool is_negative = text.starts_with('-');
  if (is_negative || text.starts_with('+')) text.remove_prefix(1);
  std::optional<std::int64_t> ms;
  if (const auto hours = parse_decimal<double>(text)) {
    if (*hours >= 0 && *hours < kMaxHours) ms = std::llround(*hours * kMsPerHour);
  } else if (const auto length = parse_duration(text)) {
    ms = std::chrono::round<std::chrono::milliseconds>(*length).count();
  }
  return ms && is_negative ? std::optional(-*ms) : ms;
}

Result<void> check_value(const Field& field, std::string_view value) {
  // A script with an unset variable must not get the meaning of an omitted field.
  if (value.empty()) return invalid("the value is empty");
  switch (field.type) {
    case FieldType::kName:
    case FieldType::kNewName:
    case FieldType::kText:
    case FieldType::kDate:
    case FieldType::kEventTime:
      return {};
    case FieldType::kList:
      if (value.size() <= kMaxListBytes) return {};
      return invalid("the list has {} bytes; allowed: at most {}", value.size(), kMaxListBytes);
    case FieldType::kInteger:
    case FieldType::kStep:
    case FieldType::kDuration:
    case FieldType::kTime:
      return check_integer(field, value);
    case FieldType::kNumber:
      if (std::isfinite(parse_decimal<double>(value).value_or(NAN))) return {};
      return invalid("'{}' is not a number", value);
    case FieldType::kChoice:
      if (std::ranges::count(field.choices, value) > 0) return {};
      return invalid("'{}' is unknown; allowed: {}", value, fmt::join(field.choices, ", "));
    case FieldType::kFlag:
      if (value == kTrue) return {};
      return invalid("'{}' is not a valid flag value", value);
    case FieldType::kSlots:
      for (const std::string_view slot : split_at_commas(value)) {
        if (auto valid = check_integer(field, slot); !valid) return valid;
      }
  }
  return {};
}

Result<void> check_presence(const Command& command, const Arguments& arguments) {
  std::vector<std::string_view> group;
  std::size_t given_count = 0;
  bool is_exclusive = false;
  for (const Field& field : command.fields) {
    const bool is_given = arguments.contains(field.name);
    const Field* const substitute = command.substitute_for(field.name);
    const bool is_replaced = substitute != nullptr && arguments.contains(substitute->name);
    if (is_given && is_replaced) {
      return invalid("only one of these is allowed: {}, {}", field.label, substitute->label);
    }
    if (field.presence == Presence::kRequired && !is_given && !is_replaced) {
      return substitute == nullptr
                 ? invalid("{} is required", field.label)
                 : invalid("one of these is required: {}, {}", field.label, substitute->label);
    }
    if (field.presence != Presence::kOneOf && field.presence != Presence::kAnyOf) continue;
    group.push_back(field.label);
    given_count += is_given ? 1 : 0;
    is_exclusive = field.presence == Presence::kOneOf;
  }
  if (group.empty() || given_count == 1 || (given_count > 1 && !is_exclusive)) return {};
  return invalid("{} one of these is required: {}", is_exclusive ? "exactly" : "at least",
                 fmt::join(group, ", "));
}

Result<void> check_arguments(const Command& command, const Arguments& arguments) {
  for (const auto& [name, value] : arguments) {
    const Field* const field = command.field(name);
    if (field == nullptr) return invalid("'{}' is not a field of {}", name, command.name);
    const Result<void> valid = check_value(*field, value);
    if (!valid) return invalid("{}: {}", field->label, valid.error().text);
  }
  return check_presence(command, arguments);
}

std::string fill_in(std::string_view text, const Arguments& arguments) {
  std::string result;
  while (true) {
    const std::size_t open = text.find('{');
    const std::size_t close = text.find('}', open);
    if (close == text.npos) return result += text;
    result += text.substr(0, open);
    result += text_of(arguments, text.substr(open + 1, close - open - 1));
    text.remove_prefix(close + 1);
  }
}

std::string_view placeholder_of(const Field& field) {
  switch (field.type) {
    case FieldType::kName:
    case FieldType::kNewName:
      return field.replaces.empty() ? "NAME" : "LABEL";
    case FieldType::kText:
    case FieldType::kList:
      return "TEXT";
    case FieldType::kInteger:
    case FieldType::kStep:
    case FieldType::kNumber:
      return "N";
    case FieldType::kDuration:
      return "HOURS";
    case FieldType::kTime:
    case FieldType::kEventTime:
      return "TIME";
    case FieldType::kDate:
      return "DATE";
    case FieldType::kChoice:
      return "WORD";
    case FieldType::kSlots:
      return "N,N...";
    case FieldType::kFlag:
      break;
  }
  return {};
}

std::string format_command_line(const Command& command, const Arguments& arguments) {
  std::string line = fmt::format("cohort {}", command.name);
  for (const Field& field : command.fields) {
    const bool is_given = arguments.contains(field.name);
    const Field* const substitute = command.substitute_for(field.name);
    const bool is_replaced = substitute != nullptr && arguments.contains(substitute->name);
    if (!is_given && (is_replaced || field.presence != Presence::kRequired)) continue;
    const bool is_positional = !field.option.starts_with('-');
    const std::string option =
        is_positional ? "" : fmt::format(" {}", split_at_commas(field.option).front());
    if (is_given && field.type == FieldType::kList) {
      for (const std::string& item : split_list(text_of(arguments, field.name))) {
        line += option + " " + quote_for_shell(item);
      }
      continue;
    }
    line += option;
    if (field.type == FieldType::kFlag) continue;
    const std::string_view placeholder = is_positional ? field.option : placeholder_of(field);
    line += " " + (is_given ? format_option_value(field, arguments) : std::string(placeholder));
  }
  // The user must choose one of the alternatives, and the help text explains them.
  const auto is_alternative = [](const Field& field) { return field.presence == Presence::kOneOf; };
  const bool lacks_choice = std::ranges::any_of(command.fields, is_alternative) &&
                            std::ranges::none_of(command.fields, [&](const Field& field) {
                              return is_alternative(field) && arguments.contains(field.name);
                            });
  return lacks_choice ? line + " --help" : line;
}

}  // namespace cohort::services::catalog
