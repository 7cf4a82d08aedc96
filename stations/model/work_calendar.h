/// Working-time arithmetic for the plant, its forecasts and simulations. Uses only integers and the
/// model's own data, so all hosts get identical results.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "platform/base/result.h"
#include "stations/model/working_hours.h"

namespace cohort::stations {

inline constexpr PlantTime kCalendarDay = 24 * kPlantHour;

struct ShiftTimes {
  PlantTime start_ms = 0;
  PlantTime end_ms = 0;
};

/// Working hours on the plant's time axis. A shift keeps its local times when the clocks change, so
/// a night shift can be an hour shorter or longer.
class WorkCalendar {
 public:
  /// Creates a calendar that works around the clock.
  WorkCalendar() = default;
  /// `utc_origin_ms` is the Unix time of time zero; by default, the start of `dates.start_day`.
  /// Requires: valid hours and dates.
  WorkCalendar(WorkingHours hours, CalendarDates dates,
               std::optional<std::int64_t> utc_origin_ms = std::nullopt);

  bool is_continuous() const { return hours_.is_continuous(); }

  /// Returns the first shift that ends after `time`. Requires: !is_continuous().
  ShiftTimes shift_from(PlantTime time) const;
  /// Returns the first time after `time` at which a shift takes over. Requires: !is_continuous().
  PlantTime next_shift_start(PlantTime time) const;
  /// Returns `time` if people work then, and otherwise the start of the next shift.
  PlantTime next_open(PlantTime time) const;

  /// Returns the working time in [from, to).
  PlantTime worked(PlantTime from, PlantTime to) const;
  /// Returns the working time as a fraction of [from, to), which is extended to whole weeks.
  double share(PlantTime from, PlantTime to) const;
  /// Returns the time at which `work` is done. The last instant of a shift is still working time.
  PlantTime after(PlantTime from, PlantTime work) const;

  /// Returns true if people work throughout [start, start + length), and at `start` in any case.
  bool covers(PlantTime start, PlantTime length) const;
  /// Returns true if an ordinary week has that much working time without a gap.
  bool can_cover(PlantTime length) const;
  /// Returns the first start from `time` on for which covers() holds, or next_open() if no shift is
  /// long enough.
  PlantTime next_start(PlantTime time, PlantTime length) const;

  std::int64_t to_unix_ms(PlantTime time) const { return origin_ms_ + time; }
  /// Formats a time in the plant's zone, such as "Sat 2027-01-09 00:10".
  std::string format(PlantTime time) const;

 private:
  std::int64_t to_utc(std::int64_t local_ms) const;

  WorkingHours hours_;
  CalendarDates dates_;
  std::int64_t origin_ms_ = 0;
};

inline constexpr std::string_view kHoursSyntax =
    "days and times, such as 'Mon-Fri 08:00-16:00, Sat 08:00-12:00', or '24/7'";

/// Parses kHoursSyntax. Errors: kInvalidArgument, without the allowed values.
Result<WorkingHours> parse_hours(std::string_view text);
std::string format_hours(const WorkingHours& hours);
/// Returns `days` shifts of the same length, from Monday on. Requires: 0 < `length_ms` <= one day.
WorkingHours daily_hours(PlantTime start_ms, PlantTime length_ms, int days);
/// Returns the times that are in both patterns, or nullopt if there are none.
std::optional<WorkingHours> common_hours(const WorkingHours& first, const WorkingHours& second);

/// Parses a date such as "2027-12-24" in the years 1970 to 2099, as days since 1970-01-01.
std::optional<std::int64_t> parse_day(std::string_view text);
std::string format_day(std::int64_t day);
/// Returns 0 for a Monday.
constexpr std::uint8_t weekday_of(std::int64_t day) {
  return static_cast<std::uint8_t>(((day % 7) + 10) % 7);
}

}  // namespace cohort::stations
