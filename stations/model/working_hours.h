/// The parts of a model that say when people work (docs/formats/calendar.md). They need format
/// level 6. work_calendar.h has the arithmetic.
#pragma once

#include <compare>
#include <cstdint>
#include <string>
#include <vector>

#include "stations/model/plant_time.h"

namespace cohort::stations {

/// One shift of the week, in local time.
struct WeeklyShift {
  std::uint8_t weekday = 0;  ///< Day on which the shift starts; Monday is 0.
  PlantTime start_ms = 0;    ///< Time of day.
  PlantTime end_ms = 0;      ///< Counted from the same midnight, so a night shift exceeds 24 hours.
  auto operator<=>(const WeeklyShift&) const = default;
};

/// A weekly pattern of shifts. Without shifts, work continues around the clock and on holidays.
struct WorkingHours {
  std::vector<WeeklyShift> shifts = {};  ///< Sorted. Shifts may overlap.
  bool is_always = false;  ///< True for an explicit "24/7", which overrides inherited hours.
  bool operator==(const WorkingHours&) const = default;

  bool is_continuous() const { return shifts.empty(); }
  bool is_set() const { return is_always || !shifts.empty(); }
};

/// How much of a job needs people.
enum class Attendance : std::uint8_t {
  kOnSite,      ///< The whole job runs in working hours. An operator only loads and unloads it.
  kHandsOn,     ///< Like kOnSite, but the job occupies an operator throughout.
  kUnattended,  ///< The job is loaded and unloaded in working hours, and runs on in between.
  kPaused,      ///< The job stops with the shift and resumes with the next. Simulation only.
};
constexpr Attendance last_of(Attendance /*unused*/) {
  return Attendance::kPaused;
}

/// The start of a period in which a time zone has a constant offset.
struct ClockChange {
  std::int64_t utc_ms = 0;     ///< Unix time.
  std::int64_t offset_ms = 0;  ///< Lead of local time over UTC.
  bool operator==(const ClockChange&) const = default;
};

/// The dates that all working hours of a plant share. Days are counted from 1970-01-01.
struct CalendarDates {
  static constexpr std::int64_t kDefaultStartDay = 19'723;  ///< Monday, 2024-01-01.

  std::string time_zone = {};  ///< Empty for UTC.
  /// The zone's rules, sorted by time. They are part of the model, so that replicated decisions do
  /// not depend on any member's tz database. The first offset also applies to earlier times.
  std::vector<ClockChange> clock_changes = {};
  std::vector<std::int64_t> holidays = {};  ///< Sorted days on which no shift starts.
  /// Day whose midnight is time zero in a simulation, and in a plant with an accelerated clock.
  std::int64_t start_day = kDefaultStartDay;
  bool operator==(const CalendarDates&) const = default;
};

/// Operators who load and unload tools. Only forecasts and simulations depend on their number.
struct OperatorCrew {
  std::string name;
  std::uint16_t people = 1;
  WorkingHours hours = {};  ///< Unset for the plant's hours.
  bool operator==(const OperatorCrew&) const = default;
};

/// How people operate the hand-loaded tools of a family.
struct Staffing {
  WorkingHours hours = {};  ///< Unset for the hours of the crew or the plant.
  Attendance attendance = Attendance::kOnSite;
  std::string crew = {};  ///< If empty, a plant's only crew serves the family.
  bool operator==(const Staffing&) const = default;
};

struct PlantCalendar {
  static constexpr std::uint16_t kDefaultAllowancePercent = 30;

  WorkingHours hours = {};
  CalendarDates dates = {};
  std::vector<OperatorCrew> crews = {};
  /// Maximum share by which people exceed the planned times in a forecast.
  std::uint16_t allowance_percent = kDefaultAllowancePercent;
  bool operator==(const PlantCalendar&) const = default;
};

}  // namespace cohort::stations
