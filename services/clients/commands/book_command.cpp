#include "services/clients/commands/book_command.h"

#include <fmt/format.h>

#include <algorithm>

#include "platform/base/text.h"
#include "services/catalog/causes.h"
#include "services/clients/commands/plant_origin.h"
#include "services/clients/commands/senders.h"
#include "services/clients/scheduling/api.h"

namespace cohort::services::commands {
namespace {

constexpr std::size_t kMaxQuotedBytes = 40;

void set_field(wire::Message& message, const catalog::Field& field,
               const catalog::Arguments& arguments) {
  using catalog::FieldType;
  switch (field.type) {
    case FieldType::kName:
    case FieldType::kNewName:
    case FieldType::kText:
    case FieldType::kChoice:
    case FieldType::kList:
      message.set(field.name, catalog::text_of(arguments, field.name));
      return;
    case FieldType::kInteger:
    case FieldType::kStep:
    case FieldType::kDuration:
    case FieldType::kTime:
      message.set(field.name, catalog::integer_of(arguments, field.name).value_or(0));
      return;
    case FieldType::kNumber:
      message.set(field.name, catalog::number_of(arguments, field.name).value_or(0));
      return;
    case FieldType::kFlag:
      message.set(field.name, true);
      return;
    case FieldType::kDate:       // See set_date().
    case FieldType::kEventTime:  // See set_event_time().
      return;
    case FieldType::kSlots: {
      wire::Message::List slots;
      for (const std::int64_t slot : catalog::slots_of(arguments, field.name)) {
        slots.emplace_back().set("slot", slot);
      }
      message.set(field.name, std::move(slots));
    }
  }
}

Result<void> set_date(wire::Message& message, const catalog::Field& field, const std::string& text,
                      const catalog::Calendar& calendar) {
  const bool is_due = field.name == "due";
  const auto invalid = [is_due](std::string error) {
    return make_error(Errc::kInvalidArgument, std::move(error),
                      is_due ? catalog::cause::kDueDateInvalid : catalog::cause::kTimeInvalid);
  };
  if (is_due && message.has("due_in_ms")) {
    return invalid("specify either a due date or the time until the lot is due, not both");
  }
  const auto date = calendar.parse(text, catalog::BareDate::kLastSecond);
  if (!date) return invalid((is_due ? "due date: " : "date: ") + date.error().text);
  const std::optional<std::int64_t> date_ms = calendar.to_plant_ms(date->time);
  if (!date_ms) {
    return invalid(is_due ? "a due date needs a plant that runs in real time (clock_factor = 1); "
                            "specify the time until the lot is due instead"
                          : "a date needs a plant that runs in real time (clock_factor = 1)");
  }
  // Zero means "not set".
  message.set(std::string(field.name) + "_ms", *date_ms == 0 ? std::int64_t{1} : *date_ms);
  return {};
}

Result<void> set_event_time(wire::Message& message, const catalog::Field& field,
                            const std::string& text, const catalog::Calendar& calendar,
                            WallTime now) {
  const Result<WallTime> time = parse_event_time(text, calendar, now);
  if (!time) return std::unexpected(time.error());
  const std::optional<std::int64_t> at_ms = calendar.to_plant_ms(*time);
  if (!at_ms) {
    return make_error(Errc::kInvalidArgument,
                      "a late entry needs a plant that runs in real time (clock_factor = 1); "
                      "leave out the time to record the step now",
                      catalog::cause::kTimeInvalid);
  }
  message.set(std::string(field.name) + "_ms", *at_ms);
  return {};
}

bool is_calendar_field(const catalog::Field& field) {
  return field.type == catalog::FieldType::kDate || field.type == catalog::FieldType::kEventTime;
}

/// Encodes a request for scheduling. The book's commands have no operation labels, so a label is
/// added to the message.
task::Task<Result<wire::Message>> to_book_message(client::Process& process, Request request) {
  if (needs_calendar(*request.command, request.arguments) && !request.calendar.has_origin()) {
    const auto origin = co_await ask_origin(process, request.now);
    if (!origin) co_return std::unexpected(origin.error());
    request.calendar.set_origin(*origin);
  }
  const Result<dispatch::Command> command =
      to_book_command(*request.command, request.arguments, request.calendar, request.now);
  if (!command) co_return std::unexpected(command.error());
  if (auto valid = scheduling::check_reason(*command); !valid)
    co_return std::unexpected(valid.error());
  wire::Message message = scheduling::message_of(*command);
  if (request.arguments.contains(scheduling::kOperationField)) {
    message.set(scheduling::kOperationField,
                catalog::text_of(request.arguments, scheduling::kOperationField));
  }
  co_return message;
}

}  // namespace

bool needs_calendar(const catalog::Command& command, const catalog::Arguments& arguments) {
  return std::ranges::any_of(command.fields, [&arguments](const catalog::Field& field) {
    return is_calendar_field(field) && arguments.contains(field.name);
  });
}

Result<WallTime> parse_event_time(std::string_view text, const catalog::Calendar& calendar,
                                  WallTime now) {
  const auto invalid = [](std::string error) {
    return make_error(Errc::kInvalidArgument, std::move(error), catalog::cause::kTimeInvalid);
  };
  // The calendar's origin is rounded to a second, which could put "now" before the previous entry.
  // The book takes a time that is slightly ahead as the present.
  if (text == "now") return WallTime{now.ns + seconds(1).count()};
  if (!text.contains(':')) {
    return invalid(fmt::format("'{}' has no time of day; use 14:30, '2027-01-15 14:30' or now",
                               cut_text(std::string(text), kMaxQuotedBytes)));
  }
  const auto today = calendar.parse_time_of_day(text, now);
  const auto parsed = today ? *today : calendar.parse(text);
  if (!parsed) return invalid(parsed.error().text);
  return parsed->time;
}

Result<dispatch::Command> to_book_command(const catalog::Command& command,
                                          const catalog::Arguments& arguments,
                                          const catalog::Calendar& calendar, WallTime now) {
  wire::Message message;
  message.set("command", command.message);
  for (const catalog::Field& field : command.fields) {
    if (arguments.contains(field.name)) set_field(message, field, arguments);
  }
  for (const catalog::Field& field : command.fields) {
    if (!is_calendar_field(field) || !arguments.contains(field.name)) continue;
    const std::string text = catalog::text_of(arguments, field.name);
    const Result<void> set = field.type == catalog::FieldType::kDate
                                 ? set_date(message, field, text, calendar)
                                 : set_event_time(message, field, text, calendar, now);
    if (!set) return std::unexpected(set.error());
  }
  for (const auto& [name, value] : command.presets) {
    const bool is_flag = value == catalog::kTrue || value == "false";
    is_flag ? message.set(name, value == catalog::kTrue) : message.set(name, value);
  }
  // For a new lot, zero would select the product's cycle time.
  if (command.message == dispatch::ReleaseLots::kCommand &&
      catalog::integer_of(arguments, "due_in_ms") == 0) {
    message.set("due_in_ms", 1);
  }
  return scheduling::command_of(message);
}

Reply send_book_command(client::Process& process, Request request) {
  Result<wire::Message> message = co_await to_book_message(process, request);
  if (!message) co_return std::unexpected(message.error());
  // The lot history records who gave the command.
  if (request.command->target == catalog::Target::kLot) {
    request.person = request.person.named(request.who);
  }
  co_return co_await scheduling::send_message(process, std::move(*message), request.person,
                                              request.id);
}

task::Task<Result<Preview>> preview_book_command(client::Process& process, Request request) {
  Result<wire::Message> message = co_await to_book_message(process, request);
  if (!message) co_return std::unexpected(message.error());
  scheduling::Foresight::Question question;
  question.change = std::move(*message);
  if (!request.person.seen().empty()) question.change.set("seen", request.person.seen());
  const auto answer = co_await scheduling::ask<scheduling::Foresight>(process, std::move(question));
  if (!answer) co_return std::unexpected(answer.error());
  co_return Preview{answer->consequence, answer->seen, answer->changed, answer->step};
}

}  // namespace cohort::services::commands
