#include "stations/config/calendar_reader.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "platform/config/time_zone.h"
#include "sensors/zone/time_zone.h"
#include "stations/config/fab_reader.h"
#include "stations/model/limits.h"
#include "stations/model/staffing.h"

namespace cohort::stations {
namespace {

std::vector<std::int64_t> read_holidays(config::TableReader& reader) {
  constexpr const char* kRule =
      R"(dates in quotes, such as ["2027-05-06", "2027-12-24 to 2027-12-31"])";
  constexpr std::string_view kSeparator = " to ";
  std::set<std::int64_t> days;
  for (const std::string& range :
       reader.texts("holidays", kRule).value_or(std::vector<std::string>())) {
    const std::size_t separator = range.find(kSeparator);
    const auto first = parse_day(range.substr(0, separator));
    const auto last = separator == std::string::npos
                          ? first
                          : parse_day(range.substr(separator + kSeparator.size()));
    if (!first || !last || *last < *first) {
      reader.fault("holidays", fmt::format("{:?} is not a valid date or range", range), kRule);
      continue;
    }
    for (std::int64_t day = *first; day <= *last; ++day) days.insert(day);
    if (days.size() <= limits::kMaxHolidays) continue;
    reader.fault("holidays", "lists too many days",
                 fmt::format("at most {}", limits::kMaxHolidays));
    return {};
  }
  return {days.begin(), days.end()};
}

}  // namespace

WorkingHours read_hours(config::TableReader& reader) {
  const auto text = reader.has("hours") ? reader.text("hours", kHoursSyntax) : std::nullopt;
  if (!text) return {};
  Result<WorkingHours> hours = parse_hours(*text);
  if (!hours) reader.fault("hours", hours.error().text, kHoursSyntax);
  return std::move(hours).value_or(WorkingHours());
}

std::int64_t default_start_day(const CalendarDates& dates) {
  if (dates.holidays.empty()) return CalendarDates::kDefaultStartDay;
  const std::string year = format_day(dates.holidays.front()).substr(0, 4);
  const std::int64_t new_year = parse_day(year + "-01-01").value_or(0);
  return new_year - weekday_of(new_year);
}

CalendarDates read_dates(config::TableReader& reader) {
  constexpr const char* kKey = "simulation_start";
  constexpr const char* kRule = R"(a date in quotes, such as "2027-01-04")";
  CalendarDates dates;
  if (reader.has("holidays")) dates.holidays = read_holidays(reader);
  dates.start_day = default_start_day(dates);
  if (const auto text = reader.has(kKey) ? reader.text(kKey, kRule) : std::nullopt) {
    const auto day = parse_day(*text);
    if (!day) reader.fault(kKey, fmt::format("{:?} is not a valid date", *text), kRule);
    dates.start_day = day.value_or(dates.start_day);
  }
  return dates;
}

void read_time_zone(config::TableReader& root, CalendarDates& dates) {
  // The period is fixed, so that the model does not depend on the day on which it is read.
  constexpr std::int64_t kFrom = 1'577'836'800;   // 2020-01-01
  constexpr std::int64_t kUntil = 4'102'444'800;  // 2100-01-01
  config::time_zone_reader(dates.time_zone)(root, {});
  if (dates.time_zone.empty()) return;
  const auto zone = find_zone(dates.time_zone);
  if (!zone) {
    if (!root.has_fault("plant.time_zone")) {
      config::reject_time_zone(root, fmt::format("{:?} is unknown", dates.time_zone),
                               zone.error().text);
    }
    return dates.time_zone.clear();
  }
  for (std::int64_t time = kFrom; time < kUntil;
       time = (*zone)->next_change(time).value_or(kUntil)) {
    dates.clock_changes.push_back({time * 1'000, (*zone)->offset_at(time) * 1'000});
  }
}

Staffing FabReader::read_staffing(Reader& family) {
  constexpr const char* kModes = "on-site, hands-on, unattended";
  Staffing staffing{.hours = read_hours(family)};
  if (family.has("crew")) staffing.crew = name_of(family, "crew");
  if (const auto mode =
          family.has("attendance") ? family.text("attendance", kModes) : std::nullopt) {
    const auto* const found = std::ranges::find(kAttendanceNames, *mode);
    if (found == kAttendanceNames.end()) {
      family.fault("attendance", fmt::format("'{}' is unknown", *mode), kModes);
    } else {
      staffing.attendance = static_cast<Attendance>(found - kAttendanceNames.begin());
    }
  }
  return staffing;
}

void FabReader::read_calendar(Reader& fab) {
  PlantCalendar& calendar = model_.calendar;
  const toml::table* const table =
      fab.has("calendar") ? fab.table("calendar", "the table [fab.calendar]") : nullptr;
  if (table != nullptr) {
    Reader reader = fab.reader_of(*table, "fab.calendar");
    calendar.hours = read_hours(reader);
    calendar.dates = read_dates(reader);
    if (reader.has("allowance_percent")) {
      calendar.allowance_percent = static_cast<std::uint16_t>(
          reader.integer("allowance_percent", 0, limits::kMaxAllowancePercent).value_or(0));
    }
    reader.finish();
  }
  if (fab.has("crews")) {
    each(fab, "crews", "one [[fab.crews]] table per crew", [&](Reader& reader) {
      const auto people = reader.integer("people", 1, limits::kMaxCrewSize).value_or(1);
      calendar.crews.push_back(
          {name_of(reader), static_cast<std::uint16_t>(people), read_hours(reader)});
    });
  }
  if (has_calendar(model_)) read_time_zone(root_, calendar.dates);
}

}  // namespace cohort::stations
