#include "stations/model/staffing.h"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <set>

#include "stations/model/check.h"

namespace cohort::stations {
namespace {

std::optional<WorkingHours> find_staffed_hours(const PlantModel& model, const Family& family) {
  const WorkingHours& own = family.staffing.hours;
  const auto crew = find_crew(model, family);
  if (!crew) return own.is_set() ? own : model.calendar.hours;
  return common_hours(own, crew_hours(model, model.calendar.crews[*crew]));
}

bool are_valid(const WorkingHours& hours) {
  const auto is_valid = [](const WeeklyShift& shift) {
    return shift.weekday < 7 && shift.start_ms >= 0 && shift.start_ms < kCalendarDay &&
           shift.end_ms >= shift.start_ms + kPlantMinute &&
           shift.end_ms <= shift.start_ms + kCalendarDay;
  };
  return hours.shifts.size() <= limits::kMaxShifts && std::ranges::is_sorted(hours.shifts) &&
         std::ranges::all_of(hours.shifts, is_valid);
}

bool are_valid(const CalendarDates& dates) {
  static constexpr std::int64_t kMaxDay = 50'000;
  const auto is_day = [](std::int64_t day) { return day >= -7 && day <= kMaxDay; };
  const auto is_change = [&is_day](const ClockChange& change) {
    return is_day(change.utc_ms / kCalendarDay) && change.offset_ms > -kCalendarDay &&
           change.offset_ms < kCalendarDay;
  };
  return is_label(dates.time_zone) && is_day(dates.start_day) &&
         dates.holidays.size() <= limits::kMaxHolidays && std::ranges::is_sorted(dates.holidays) &&
         std::ranges::all_of(dates.holidays, is_day) &&
         dates.clock_changes.size() <= limits::kMaxClockChanges &&
         std::ranges::is_sorted(dates.clock_changes, {}, &ClockChange::utc_ms) &&
         std::ranges::all_of(dates.clock_changes, is_change);
}

/// Warns about hours that probably do not mean what their author intended.
void warn_about_hours(const PlantModel& model, const Family& family,
                      std::set<std::string>& warnings) {
  const WorkingHours hours = staffed_hours(model, family);
  const auto crew = find_crew(model, family);
  if (!crew && !model.calendar.crews.empty()) {
    warnings.insert(
        "tools that name no crew are never short of people; with several crews, give each tool its "
        "crew");
  }
  if (crew && family.staffing.hours.is_set() &&
      format_hours(family.staffing.hours) != format_hours(hours)) {
    warnings.insert(fmt::format(
        "{} is operated only during {}, because crew {} is absent at its other hours; to let jobs "
        "run on, set the attendance to unattended",
        family.name, format_hours(hours), model.calendar.crews[*crew].name));
  }
  if (hours.is_continuous() && !model.calendar.dates.holidays.empty() &&
      main_hours(model).is_continuous()) {
    warnings.insert(
        "the holidays have no effect, because the hours are 24/7; give the shifts, such as Mon-Sun "
        "00:00-24:00");
  }
  for (const WeeklyShift& shift : hours.shifts) {
    const PlantTime length_ms = shift.end_ms - shift.start_ms;
    if (shift.end_ms <= kCalendarDay || length_ms <= 16 * kPlantHour || length_ms == kCalendarDay)
      continue;
    warnings.insert(fmt::format(
        "the hours {} have a shift of {} hours; use the 24-hour clock, such as 08:00-16:00",
        format_hours(hours), length_ms / kPlantHour));
  }
}

}  // namespace

bool has_calendar(const PlantModel& model) {
  return model.calendar != PlantCalendar() ||
         std::ranges::any_of(model.families,
                             [](const Family& family) { return family.staffing != Staffing(); });
}

bool has_planning_fields(const PlantModel& model) {
  return has_calendar(model) || std::ranges::any_of(model.products, [](const Product& product) {
           return product.wafers != 0;
         });
}

bool is_hand_loaded(const PlantModel& model, std::size_t family) {
  return model.has_manual_transport ||
         std::ranges::any_of(model.stations, [family](const Station& station) {
           return station.is_manual && station.family == family;
         });
}

std::optional<std::size_t> find_crew(const PlantModel& model, const Family& family) {
  const std::vector<OperatorCrew>& crews = model.calendar.crews;
  if (family.staffing.crew.empty() && crews.size() == 1) return 0;
  const auto crew = std::ranges::find(crews, family.staffing.crew, &OperatorCrew::name);
  if (crew == crews.end()) return std::nullopt;
  return static_cast<std::size_t>(crew - crews.begin());
}

const WorkingHours& crew_hours(const PlantModel& model, const OperatorCrew& crew) {
  return crew.hours.is_set() ? crew.hours : model.calendar.hours;
}

WorkingHours staffed_hours(const PlantModel& model, const Family& family) {
  return find_staffed_hours(model, family).value_or(WorkingHours());
}

WorkingHours main_hours(const PlantModel& model) {
  WorkingHours hours = model.calendar.hours;
  for (std::size_t at = 0; at < model.families.size() && hours.is_continuous(); ++at) {
    hours = staffed_hours(model, model.families[at]);
  }
  return hours;
}

PlantTime job_time(const PlantModel& model, const Recipe& recipe) {
  const Family& family = model.families[recipe.family];
  return family.load_ms + recipe.process_ms + family.unload_ms;
}

PlantTime attended_time(const PlantModel& model, const Recipe& recipe) {
  const Family& family = model.families[recipe.family];
  return family.staffing.attendance == Attendance::kUnattended ? family.load_ms
                                                               : job_time(model, recipe);
}

void check_calendar(const PlantModel& model, std::vector<ModelFault>& faults) {
  const auto check = [&faults](bool is_valid, const char* list, std::size_t place, const char* key,
                               const std::string& what, const std::string& allowed) {
    if (!is_valid) faults.push_back({list, place, key, what, allowed, what});
    return is_valid;
  };
  const PlantCalendar& calendar = model.calendar;
  bool has_valid_hours =
      check(are_valid(calendar.hours) && are_valid(calendar.dates) &&
                calendar.allowance_percent <= limits::kMaxAllowancePercent,
            "calendar", 0, "", "is invalid", "the values in docs/formats/calendar.md");
  std::set<std::string_view> names;
  for (std::size_t at = 0; at < calendar.crews.size(); ++at) {
    const OperatorCrew& crew = calendar.crews[at];
    check(at < limits::kMaxCrews, "crews", at, "name", "adds too many crews",
          fmt::format("at most {}", limits::kMaxCrews));
    check(!crew.name.empty() && is_label(crew.name) && names.insert(crew.name).second, "crews", at,
          "name", "is invalid or already in use", "a unique name");
    check(crew.people >= 1 && crew.people <= limits::kMaxCrewSize, "crews", at, "people",
          "is out of range", fmt::format("1 to {}", limits::kMaxCrewSize));
    has_valid_hours &= check(are_valid(crew.hours), "crews", at, "hours", "is invalid", "shifts");
  }
  for (std::size_t at = 0; at < model.families.size(); ++at) {
    const Staffing& staffing = model.families[at].staffing;
    if (staffing == Staffing()) continue;
    check(staffing.crew.empty() || names.contains(staffing.crew), "families", at, "crew",
          fmt::format("'{}' is unknown", staffing.crew), "a name from fab.crews");
    check(staffing.attendance != Attendance::kPaused, "families", at, "attendance",
          "'paused' is only for simulation models", "on-site, hands-on, unattended");
    check(are_valid(staffing.hours) &&
              (!has_valid_hours || find_staffed_hours(model, model.families[at])),
          "families", at, "hours", "has no time in common with the hours of the family's crew",
          "hours in which the crew works");
  }
  for (std::size_t at = 0; at < model.products.size(); ++at) {
    if (model.products[at].wafers <= limits::kMaxLotSize) continue;
    check(false, "products", at, "wafers", "is too large",
          fmt::format("1 to {}", limits::kMaxLotSize));
  }
}

std::vector<const Recipe*> find_overlong_recipes(const PlantModel& model) {
  std::vector<WorkCalendar> calendars(model.families.size());
  for (std::size_t at = 0; at < calendars.size(); ++at) {
    if (is_hand_loaded(model, at))
      calendars[at] = WorkCalendar(staffed_hours(model, model.families[at]), {});
  }
  std::vector<const Recipe*> recipes;
  for (const Recipe& recipe : model.recipes) {
    if (!calendars[recipe.family].can_cover(attended_time(model, recipe)))
      recipes.push_back(&recipe);
  }
  return recipes;
}

std::vector<std::string> find_calendar_warnings(const PlantModel& model) {
  std::vector<std::string> warnings;
  if (!has_calendar(model)) return warnings;
  std::set<std::optional<std::size_t>> busy_crews;
  std::set<std::string> hour_warnings;
  bool has_staffed_tools = false;
  for (std::size_t at = 0; at < model.families.size(); ++at) {
    const Family& family = model.families[at];
    if (!is_hand_loaded(model, at)) {
      if (family.staffing == Staffing()) continue;
      warnings.push_back(fmt::format(
          "family {}: hours, attendance and crew have no effect, because its tools get their jobs "
          "from automatic dispatch",
          family.name));
      continue;
    }
    has_staffed_tools = true;
    warn_about_hours(model, family, hour_warnings);
    if (family.staffing.attendance == Attendance::kHandsOn || family.load_ms + family.unload_ms > 0)
      busy_crews.insert(find_crew(model, family));
  }
  if (!has_staffed_tools) {
    return {"the calendar has no effect, because the plant has no manual or hand-loaded tools"};
  }
  warnings.insert(warnings.end(), hour_warnings.begin(), hour_warnings.end());
  for (std::size_t at = 0; at < model.calendar.crews.size(); ++at) {
    if (busy_crews.contains(at)) continue;
    warnings.push_back(fmt::format(
        "crew {} has no work, so its size has no effect; give its tools load and unload times, or "
        "the attendance hands-on",
        model.calendar.crews[at].name));
  }
  for (const Recipe* const recipe : find_overlong_recipes(model)) {
    warnings.push_back(fmt::format(
        "recipe {} needs people for {} min, which is longer than any shift of {}; forecasts let it "
        "run on after hours. Extend the hours, or set the attendance to unattended",
        recipe->name, attended_time(model, *recipe) / kPlantMinute,
        model.families[recipe->family].name));
  }
  return warnings;
}

}  // namespace cohort::stations
