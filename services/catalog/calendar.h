/// Formats and parses dates for the command line, the console and the gateways.
///
/// A calendar depends on the local plant file, so it must not influence replicated state. Services
/// write plant time into their texts, and clients convert it with Calendar::with_dates().
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "platform/base/result.h"
#include "platform/base/time.h"

namespace cohort {
class TimeZone;
}

namespace cohort::services::catalog {

/// The time that a date without a time of day stands for.
enum class BareDate : std::uint8_t {
  kStartOfDay,
  kEndOfDay,    ///< The start of the next day, for the end of a period.
  kLastSecond,  ///< 23:59:59, for a deadline, which is then displayed with the same date.
};

/// A time zone and, if the plant runs in real time, the relation between plant time and UTC.
class Calendar {
 public:
  struct Parsed {
    WallTime time;
    std::int64_t unit_ns = 1;  ///< Resolution of the text.
  };

  /// Creates a calendar without a zone or an origin. It displays UTC and plant time.
  Calendar() = default;
  /// Creates a calendar for the value of plant.time_zone, which may be empty. Blocks while reading
  /// a small file. Errors: kInvalidArgument, with a description of the allowed values.
  static Result<Calendar> in_zone(const std::string& name);
  /// Creates a calendar for a zone whose clocks are always `offset` ahead of UTC.
  static Calendar with_offset(Duration offset);

  /// Sets the UTC time of plant time zero. Only a plant that runs in real time has an origin.
  /// Rounds to a whole second, so that the dates do not change when the clock is measured again.
  void set_origin(std::optional<WallTime> origin);
  bool has_origin() const { return origin_ms_.has_value(); }
  /// Returns no value if there is no origin, or if the result is not between 1970 and 2262.
  std::optional<WallTime> to_utc(std::int64_t plant_ms) const;
  /// Returns no value if there is no origin. The result is negative before the plant's start.
  std::optional<std::int64_t> to_plant_ms(WallTime time) const;

  /// Returns how far the zone's clocks are ahead of UTC at `time`.
  Duration utc_offset(WallTime time) const;
  /// Returns "UTC", or the offset at `time`, such as "+01:00".
  std::string format_zone(WallTime time) const;
  /// Formats a time as "2027-01-05 14:30 +01:00" or "2027-01-05 13:30:00 UTC". Rounds down.
  std::string format(WallTime time, bool with_seconds = false) const;
  /// Formats a plant time like format() if there is an origin, and as "41 d 05:00" otherwise.
  std::string format_plant(std::int64_t plant_ms, bool with_seconds = false) const;
  /// Converts the plant times in a message from a service with format_plant().
  /// `user_texts` are quoted in the message, and are left unchanged.
  std::string with_dates(std::string_view message,
                         std::span<const std::string> user_texts = {}) const;
  /// Adds a field such as "due_utc" for each plant time such as "due_ms" in a JSON reply of the
  /// scheduling service. A recorded time, such as "started_utc_ms", takes precedence. Changes
  /// nothing else, and nothing at all if there is no origin.
  std::string with_utc_fields(std::string_view json) const;

  /// Parses a Unix time, or an unambiguous date with an optional time and UTC offset. A bare date
  /// is a day in the calendar's zone, or in UTC if there is no zone.
  ///
  /// Errors: kInvalidArgument. A time without an offset is rejected if the calendar has no zone, or
  /// if a clock change skips or repeats that time.
  Result<Parsed> parse(std::string_view text, BareDate bare_date = BareDate::kStartOfDay) const;
  /// Parses a time of day, such as "14:30", on the date that the calendar's zone has at `day`.
  /// Returns no value if the text does not start like a time of day. Errors: those of parse().
  std::optional<Result<Parsed>> parse_time_of_day(std::string_view text, WallTime day) const;

 private:
  std::shared_ptr<const TimeZone> zone_;
  std::optional<std::int64_t> origin_ms_;
};

/// Formats a time for JSON, as "2027-01-05T13:30:00Z". Rounds down.
std::string format_utc(WallTime time);

/// Returns "due_utc" for "due_ms", or an empty string if the field is not a point in plant time.
std::string utc_field_name(std::string_view field);

/// Replaces each output of format_plant_time() in `message` with the result of `format`, except in
/// the last occurrence of each of `user_texts`.
std::string replace_plant_times(
    std::string_view message,
    const std::function<std::string(std::int64_t plant_ms, bool with_seconds)>& format,
    std::span<const std::string> user_texts = {});

}  // namespace cohort::services::catalog
