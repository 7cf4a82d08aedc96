#include "stations/host/discarded_data.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "stations/gem/host_answer.h"
#include "stations/host/tool_events.h"

namespace cohort::stations {

namespace {

/// Shorter than the time after which the alarm clears, so that the alarm lasts as long as the
/// fault.
constexpr Duration kRecurringFaultInterval = seconds(60);

std::string malformed_report(std::string_view kind) {
  return fmt::format("discarded a malformed {}; check the tool's message settings", kind);
}

std::string describe_event_fault(const ToolProfile& profile, const secs::Message& message) {
  const auto event = parse_tool_event(profile, message);
  if (!event) return malformed_report("event report");
  const std::string id = event->id.value_or(0).text();
  // An end event may lack values because the recipe measures nothing or the job failed.
  if (event->is_incomplete || (event->lacks_values && !event->end())) {
    return fmt::format("event {} lacks a variable required by the profile; run 'cohort tool check'",
                       id);
  }
  if (!event->has_unused_values) return {};
  return fmt::format("event {}: discarded all but the first number of an array; set path = \"*\"",
                     id);
}

/// Returns true if S7F27 (L2 PPID, L of L3 ACKC7A, SEQNUM, ERRW7) lists an error.
bool has_recipe_errors(const secs::Message& message) {
  const secs::Item* const rows = message.item ? message.item->at(1) : nullptr;
  return rows != nullptr && std::ranges::any_of(rows->items(), [](const secs::Item& row) {
           return row.at(0) != nullptr && row.at(0)->unsigned_integer() != 0U;
         });
}

/// Older messages arrive here only if they were too malformed to be converted.
std::string describe_message_fault(const ToolProfile& profile, const secs::Message& message) {
  const auto is = [&message](int stream, int function) {
    return message.stream == stream && message.function == function;
  };
  if (is(5, 71) || is(5, 73) || (is(5, 1) && !(message.item && parse_alarm_update(*message.item))))
    return malformed_report("alarm report");
  if (!profile.link.persistent) {
    const bool is_lost = is(5, 1) && profile.link.readings_port == 0;
    return is_lost ? "discarded an alarm report; set link.persistent = true to show alarms" : "";
  }
  if (is(6, 3) || is(6, 9) || is(6, 11) || is(6, 13)) return describe_event_fault(profile, message);
  if ((is(16, 7) || is(16, 9)) && !parse_tool_event(profile, message))
    return malformed_report("job alert");
  if (is(7, 27) && has_recipe_errors(message))
    return "the tool found errors in a recipe; correct it before it is used";
  // A tool that expects a reply learns from it that the recipe was rejected.
  if ((is(7, 3) || is(7, 23)) && !message.wants_reply)
    return "discarded a recipe sent by the tool; use 'cohort recipes upload' to read it";
  return {};
}

}  // namespace

std::string describe_discarded_data(const ToolProfile& profile, const secs::Message& message) {
  const std::string fault = describe_message_fault(profile, message);
  return fault.empty() ? fault : fault + ": " + gem::quote_message(message);
}

std::optional<std::string> RecurringFault::report(const std::string& text, MonotonicTime now) {
  ++count_;
  if (reported_at_ && now - *reported_at_ < kRecurringFaultInterval) return std::nullopt;
  reported_at_ = now;
  const std::uint64_t count = std::exchange(count_, 0);
  return count == 1 ? text : fmt::format("({} times) {}", count, text);
}

}  // namespace cohort::stations
