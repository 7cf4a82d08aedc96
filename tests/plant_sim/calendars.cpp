#include "tests/plant_sim/calendars.h"

#include <algorithm>

namespace cohort::plant_sim {
namespace {

using stations::kPlantHour;
using stations::kPlantMinute;
using stations::PlantTime;
using stations::WorkingHours;

constexpr PlantTime kLocalDay = 24 * kPlantHour;
constexpr std::int64_t kFirstMonday = 4;  // 1970-01-05

/// No shift starts or ends near 22:00, when the clocks change.
WorkingHours random_hours(Random& random) {
  WorkingHours hours;
  for (std::uint8_t day = 0; day < 7; ++day) {
    if (day != 2 && random.chance(0.3)) continue;
    const PlantTime start_ms = random.between(0, 12) * 20 * kPlantMinute;
    hours.shifts.push_back({day, start_ms, start_ms + (random.between(1, 20) * kPlantHour / 2)});
    if (random.chance(0.3)) hours.shifts.push_back({day, 19 * kPlantHour, 25 * kPlantHour});
  }
  return hours;
}

bool is_working(const WorkingHours& hours, const stations::CalendarDates& dates, PlantTime time) {
  const auto& changes = dates.clock_changes;
  PlantTime local = (dates.start_day * kLocalDay) + time;
  if (!changes.empty() && local - changes[0].offset_ms >= changes[1].utc_ms)
    local += changes[1].offset_ms - changes[0].offset_ms;
  for (const std::int64_t day : {local / kLocalDay, (local / kLocalDay) - 1}) {
    if (std::ranges::count(dates.holidays, day) > 0) continue;
    const PlantTime since_midnight = local - (day * kLocalDay);
    for (const stations::WeeklyShift& shift : hours.shifts) {
      if (shift.weekday == (day - kFirstMonday) % 7 && shift.start_ms <= since_midnight &&
          since_midnight < shift.end_ms)
        return true;
    }
  }
  return hours.shifts.empty();
}

bool has_operators(const stations::PlantModel& model, std::size_t family) {
  for (const stations::Station& station : model.stations) {
    if (station.is_manual && station.family == family) return true;
  }
  return model.has_manual_transport;
}

}  // namespace

void generate_calendar(stations::PlantModel& model, Random& random) {
  stations::PlantCalendar& calendar = model.calendar = {.hours = random_hours(random)};
  stations::CalendarDates& dates = calendar.dates;
  dates.start_day += random.between(0, 6);
  for (std::int64_t day = dates.start_day; day < dates.start_day + 14; ++day) {
    if (random.chance(0.2)) dates.holidays.push_back(day);
  }
  if (random.chance(0.6)) {
    dates.time_zone = "Sim/Zone";
    const PlantTime evening = ((dates.start_day + random.between(0, 2)) * 24 + 22) * kPlantHour;
    dates.clock_changes = {{0, 2 * kPlantHour},
                           {evening - (2 * kPlantHour), random.pick({1, 3}) * kPlantHour}};
  }
  if (random.chance(0.5)) calendar.crews = {{"crew", random.between<std::uint16_t>(1, 3)}};
  for (stations::Family& family : model.families) {
    family.staffing = {.attendance = static_cast<stations::Attendance>(random.index(3))};
    // A family's hours must overlap those of its crew.
    if (!calendar.crews.empty() || !random.chance(0.4)) continue;
    family.staffing.hours =
        random.chance(0.3) ? WorkingHours{.is_always = true} : random_hours(random);
  }
  for (stations::Product& product : model.products) {
    if (!product.is_test_wafers) product.wafers = random.pick<std::uint8_t>({0, 0, 4, 12});
  }
}

PlantTime expected_due_ms(const stations::PlantModel& model, const stations::Product& product,
                          PlantTime start_ms) {
  constexpr PlantTime kFactor = 3;
  if (product.cycle_ms != 0) return start_ms + product.cycle_ms;
  const stations::Route& route = model.route_of(product);
  PlantTime time = start_ms;
  for (std::size_t index = 0; index < route.steps.size(); ++index) {
    const auto step = static_cast<std::uint16_t>(index + 1);
    if (route.rework_origin(step) != 0) continue;
    const std::size_t family = model.recipe_at(route, step).family;
    const WorkingHours& own = model.families[family].staffing.hours;
    const WorkingHours& hours = own.is_set() ? own : model.calendar.hours;
    const bool needs_people = has_operators(model, family);
    const auto can_work = [&](PlantTime at) {
      return !needs_people || is_working(hours, model.calendar.dates, at);
    };
    // Even a step that takes no time needs someone to be there.
    while (!can_work(time) && !can_work(time - 1)) time += kPlantMinute - (time % kPlantMinute);
    const PlantTime wait_ms = route.rule_at(step).wait_after_ms;
    for (PlantTime left = kFactor * (model.work_at(route, step) - wait_ms); left > 0;) {
      PlantTime slice = kPlantMinute - (time % kPlantMinute);
      if (can_work(time)) {
        slice = std::min(slice, left);
        left -= slice;
      }
      time += slice;
    }
    time += kFactor * wait_ms;
  }
  return time;
}

}  // namespace cohort::plant_sim
