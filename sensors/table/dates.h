/// Parses dates and times as written by users, spreadsheets, loggers and instruments.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "platform/base/result.h"
#include "platform/base/time.h"

namespace cohort::table {

enum class DateOrder : std::uint8_t { kDayFirst, kMonthFirst, kYearFirst };

/// Parses the value of a --date-order option: "dmy", "mdy" or "ymd". Errors: kInvalidArgument.
Result<DateOrder> parse_date_order(std::string_view name);

/// A date, a time of day, or both, as written in a cell.
struct DateTime {
  std::optional<std::int64_t> days = {};     ///< Date, in days since 1970-01-01.
  std::optional<std::int64_t> time_ns = {};  ///< Time since midnight.
  std::optional<int> offset_minutes = {};    ///< UTC offset, if the cell has one.
  std::int64_t unit_ns = 1;                  ///< Resolution of the time.
  bool depends_on_order = false;  ///< True for 03/04/26, false for 2026-04-03 or 3 Apr 2026.

  /// Returns nanoseconds since 1970-01-01 00:00, without applying the UTC offset.
  std::int64_t local_ns() const {
    return days.value_or(0) * 86'400'000'000'000 + time_ns.value_or(0);
  }
};

/// Parses "2026-03-13T08:00:00.25+01:00", "13.03.2026 08:00", "3/13/26 1:00 PM", "13-Mar-2026" or
/// "08:00:00". `order` applies only where the text leaves the order open. Returns nullopt if the
/// text is invalid or the year is outside 1970 to 2099.
std::optional<DateTime> parse_date_time(std::string_view text, DateOrder order);

/// Parses a date without punctuation: YYYYMMDD, optionally followed by hh, hhmm or hhmmss.
std::optional<DateTime> parse_compact_date_time(std::string_view text);

struct ParsedTime {
  WallTime time;
  std::int64_t unit_ns = 1;  ///< Resolution of the timestamp.
};
/// Parses a Unix time in s, ms, us or ns (10, 13, 16 or 19 digits).
std::optional<ParsedTime> parse_unix_time(std::string_view text);

/// Parses a timestamp that needs no context: a Unix time, or an unambiguous date with a time and a
/// UTC offset. Errors: kInvalidArgument.
Result<ParsedTime> parse_timestamp(std::string_view text);

/// Parses "Z", "UTC", "+01:00", "+0100", "+01" or "GMT+1" as a UTC offset in minutes.
std::optional<int> parse_utc_offset(std::string_view text);

}  // namespace cohort::table
