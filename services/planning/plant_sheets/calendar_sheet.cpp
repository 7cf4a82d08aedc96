#include "services/planning/plant_sheets/calendar_sheet.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "sensors/table/dates.h"
#include "services/planning/plant_sheets/names.h"
#include "stations/model/limits.h"
#include "stations/model/staffing.h"

namespace cohort::services::sheets {
namespace {

/// Start of the shift if a tool has only a number of hours per day.
constexpr stations::PlantTime kDefaultShiftStart = 8 * stations::kPlantHour;

/// Returns true if the sheet has any of the columns and may use them. Release 0.4 ignored them, and
/// unchanged sheets must leave its plants unchanged.
bool uses_columns(const FlowSheet& sheet, std::initializer_list<Column> columns) {
  if (std::ranges::none_of(columns, [&sheet](Column each) { return sheet.has(each); }))
    return false;
  if (!sheet.settings().is_release4_plant) return true;
  sheet.log().note_row(sheet.name(), sheet.header().line,
                       "hours, crews, load times and lot sizes are used only with plant.edition");
  return false;
}

/// Returns the valid hours in the row in their standard form, or an empty string.
std::string read_hours_cell(const FlowSheet& sheet, const table::Row& row) {
  const std::string_view text = sheet.text(row, Column::kHours);
  if (text.empty()) return {};
  const auto hours = stations::parse_hours(text);
  if (hours) return format_hours(*hours);
  sheet.error(row, Column::kHours,
              fmt::format("{}; write {}", hours.error().text, stations::kHoursSyntax));
  return {};
}

std::string read_tool_hours(const FlowSheet& sheet, const table::Row& row) {
  const auto per_day = sheet.quantity(row, Column::kHoursPerDay);
  const auto days = sheet.count(row, Column::kDaysPerWeek, 1, 7);
  if (!per_day && !days) return read_hours_cell(sheet, row);
  const double hours = per_day ? per_day->value : 24;
  if (!(hours >= 0.25 && hours <= 24) || !sheet.text(row, Column::kHours).empty()) {
    sheet.error(row, Column::kHoursPerDay,
                "give either 0.25 to 24 hours per day, or the working hours");
    return {};
  }
  const stations::PlantTime length_ms = std::llround(hours * 60) * stations::kPlantMinute;
  std::string text = format_hours(stations::daily_hours(
      length_ms == stations::kCalendarDay ? 0 : kDefaultShiftStart, length_ms, days.value_or(7)));
  sheet.log().note_row(
      sheet.name(), row.line,
      fmt::format("read as {}; for other times, use the column 'Working hours'", text));
  return text;
}

std::string read_attendance(const FlowSheet& sheet, const table::Row& row) {
  const std::string_view text = sheet.text(row, Column::kAttendance);
  for (const std::string_view name : std::span(stations::kAttendanceNames).first(3)) {
    if (compact(name) == compact(text)) return std::string(name);
  }
  if (!text.empty()) {
    sheet.error(row, Column::kAttendance,
                fmt::format("'{}' is unknown; write on-site, hands-on or unattended",
                            table::excerpt(text)));
  }
  return {};
}

std::string read_crew_name(const FlowSheet& sheet, const table::Row& row) {
  const std::string_view text = sheet.text(row, Column::kCrew);
  return text.empty() ? "" : to_valid_name(text, NameStyle::kTool);
}

TableKey text_key(std::string name, const std::string& text) {
  return {std::move(name), text.empty() ? std::nullopt : std::optional(toml_string(text))};
}

std::string read_holiday(const FlowSheet& sheet, const table::Row& row, Column column) {
  const std::string_view text = sheet.text(row, column);
  const auto date = table::parse_date_time(text, table::DateOrder::kDayFirst);
  if (date && date->days && !date->depends_on_order) return stations::format_day(*date->days);
  sheet.error(
      row, column,
      fmt::format("'{}' is not a clear date; write it like 2027-12-24", table::excerpt(text)));
  return {};
}

struct CalendarCells {
  struct Crew {
    std::optional<int> people;
    std::string hours;
  };
  std::string hours;
  std::string holidays;
  std::string time_zone;
  std::map<std::string, Crew> crews;

  void read(const FlowSheet& sheet, const table::Row& row);
  /// Returns the plant's hours. If only several crews have hours, the plant is open while any
  /// works.
  std::string plant_hours() const {
    if (!hours.empty() || crews.size() < 2) return hours;
    std::string all;
    for (const auto& [name, crew] : crews) {
      if (crew.hours.empty() || crew.hours == "24/7") return {};
      all += (all.empty() ? "" : ", ") + crew.hours;
    }
    return all;
  }
};

void CalendarCells::read(const FlowSheet& sheet, const table::Row& row) {
  const auto is_filled = [&](Column column) { return !sheet.text(row, column).empty(); };
  const auto append = [](std::string& list, const std::string& item) {
    if (!item.empty()) list += (list.empty() ? "" : ", ") + item;
  };
  std::string name = read_crew_name(sheet, row);
  const auto people = sheet.count(row, Column::kPeople, 1, stations::limits::kMaxCrewSize);
  // Without a name, the hours are the plant's, which its crews inherit.
  append(name.empty() ? hours : crews[name].hours, read_hours_cell(sheet, row));
  if (people) {
    std::optional<int>& known = crews[name.empty() ? "Operators" : name].people;
    if (known.value_or(*people) != *people) {
      sheet.error(row, Column::kPeople,
                  "the crew has another size in an earlier row; a crew has the same size in all "
                  "its shifts");
    }
    known = people;
  }
  if (is_filled(Column::kHoliday) || is_filled(Column::kUntil)) {
    std::string days = read_holiday(sheet, row, Column::kHoliday);
    if (is_filled(Column::kUntil)) {
      const std::string last = read_holiday(sheet, row, Column::kUntil);
      if (!last.empty() && last < days)
        sheet.error(row, Column::kUntil, "the last day is before the first; swap them");
      days += " to " + last;
    }
    append(holidays, toml_string(days));
  }
  if (!is_filled(Column::kTimeZone)) return;
  const std::string zone(sheet.text(row, Column::kTimeZone));
  if (!time_zone.empty() && time_zone != zone)
    sheet.error(row, Column::kTimeZone, "a plant has only one time zone");
  time_zone = zone;
}

}  // namespace

std::vector<TableKey> read_staffing(const FlowSheet& sheet, const table::Row& row) {
  using enum Column;
  std::vector<TableKey> keys;
  if (uses_columns(sheet, {kHours, kHoursPerDay, kDaysPerWeek}))
    keys.push_back(text_key("hours", read_tool_hours(sheet, row)));
  if (uses_columns(sheet, {kAttendance}))
    keys.push_back(text_key("attendance", read_attendance(sheet, row)));
  if (uses_columns(sheet, {kCrew})) keys.push_back(text_key("crew", read_crew_name(sheet, row)));
  for (const Column column : {kLoadTime, kUnloadTime}) {
    if (!uses_columns(sheet, {column})) continue;
    keys.push_back({column == kLoadTime ? "load_minutes" : "unload_minutes",
                    sheet.minutes(row, column).transform([](double minutes) {
                      return fmt::format("{:.12g}", minutes);
                    })});
  }
  return keys;
}

std::vector<TableKey> read_lot_size(const FlowSheet& sheet, const table::Row& row) {
  if (!uses_columns(sheet, {Column::kWafers})) return {};
  const auto wafers = sheet.count(row, Column::kWafers, 1, stations::limits::kMaxLotSize);
  return {{"wafers", wafers.transform([](int count) { return std::to_string(count); })}};
}

FlowCalendar read_calendar(const std::vector<FlowSheet>& sheets) {
  using enum Column;
  CalendarCells cells;
  std::set<Column> columns;
  for (const FlowSheet& sheet : sheets) {
    if (sheet.kind() != SheetKind::kCalendar) continue;
    if (!uses_columns(sheet, {kHours, kCrew, kPeople, kHoliday, kTimeZone})) {
      sheet.log().warn(sheet.name() +
                       ": not used; a calendar needs plant.edition, and the column Hours, Crew, "
                       "People or Holiday");
      continue;
    }
    for (const Column column : {kHours, kHoliday, kCrew, kPeople}) {
      if (sheet.has(column)) columns.insert(column);
    }
    for (const table::Row& row : sheet.rows()) cells.read(sheet, row);
  }
  FlowCalendar calendar{.time_zone = cells.time_zone,
                        .lists_crews = columns.contains(kCrew) || columns.contains(kPeople)};
  if (columns.contains(kHours)) calendar.keys.push_back(text_key("hours", cells.plant_hours()));
  if (columns.contains(kHoliday)) calendar.keys.push_back({"holidays", "[" + cells.holidays + "]"});
  for (const auto& [name, crew] : cells.crews) {
    calendar.crews[name] = {
        {"people", crew.people.transform([](int count) { return std::to_string(count); })},
        text_key("hours", crew.hours)};
  }
  return calendar;
}

}  // namespace cohort::services::sheets
