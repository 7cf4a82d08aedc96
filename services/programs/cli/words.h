/// How values, moments, lengths of time and message fields read on the command line.
#pragma once

#include <concepts>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/time.h"
#include "platform/wire/message.h"
#include "services/catalog/calendar.h"

namespace cohort::cli {

inline constexpr std::string_view kNothing = "–";

/// Returns the calendar with which this process displays and parses times. run() sets it up.
services::catalog::Calendar& calendar();

/// Formats a time in the plant's zone: "2026-11-23 10:46:13.250 UTC".
std::string moment_text(WallTime time);
/// Formats a plant time: as a date if the plant runs in real time, otherwise as "2 d 03:12:10".
std::string plant_text(std::int64_t plant_ms);
/// Formats the time of a reply: "as of 2027-01-05 14:30:00 UTC" or "plant time 2 d 03:12:10".
std::string as_of_text(std::int64_t plant_ms);
/// A length of time: "850 ms", "12.5 s", "3 min 20 s", "34 h 12 min".
std::string length_text(std::int64_t ms);
/// "92.4 %" of a share from 0 to 1.
std::string share_text(double share);
/// At most seven digits that count, no superfluous zeros: 101300, 21.5, 0.0002, 2e-05.
std::string number_text(double value);
/// A measured value, rounded to where its error begins: 21.53 for an error of 0.2, 495 for 40.
std::string measured_text(double value, double error);
/// "1 lot", "2 lots".
std::string count_text(std::int64_t count, std::string_view one, std::string_view many);

/// A value in words: kNothing if it is absent or empty, or a moment that never was (0 ns).
template <std::same_as<bool> Flag>
std::string text_of(Flag value) {
  return value ? "yes" : "no";
}
template <std::integral Number>
  requires(!std::same_as<Number, bool>)
std::string text_of(Number value) {
  return std::to_string(value);
}
std::string text_of(double value);
std::string text_of(std::string_view value);
std::string text_of(WallTime value);
std::string text_of(const Bytes& value);
std::string text_of(ProcessId value);
std::string text_of(GroupId value);
/// All fields as "name=value", in their order; moments in UTC: "until=2026-11-23 10:46:13.250 UTC"
/// of until_ns.
std::string text_of(const wire::Message& value);
/// "a, b"; of messages {name} the names.
std::string text_of(const wire::Message::List& values);
std::string text_of(const std::vector<std::string>& values);
template <typename T>
std::string text_of(const std::optional<T>& value) {
  return value ? text_of(*value) : std::string(kNothing);
}

/// A message's field in words; kNothing if it is absent.
using FieldText = std::string (*)(const wire::Message& message, std::string_view name);
std::string field_text(const wire::Message& message, std::string_view name);
/// The field as a moment in UTC (of nanoseconds), a plant time or a length of time (of
/// milliseconds), a step ("S3", or "out" behind the last), a share.
std::string moment_field(const wire::Message& message, std::string_view name);
std::string plant_field(const wire::Message& message, std::string_view name);
std::string length_field(const wire::Message& message, std::string_view name);
std::string step_field(const wire::Message& message, std::string_view name);
std::string share_field(const wire::Message& message, std::string_view name);
}  // namespace cohort::cli
