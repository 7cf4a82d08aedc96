/// Field lists for a model's calendar and lot sizes. They follow its edition. Private to this
/// library.
#pragma once

#include "services/plant_book/state/book_fields.h"

namespace cohort::stations {

void fields(auto& io, Of<WeeklyShift> auto& x) {
  io(x.weekday, x.start_ms, x.end_ms);
}
void fields(auto& io, Of<WorkingHours> auto& x) {
  io(at_most(limits::kMaxShifts, x.shifts), x.is_always);
}
void fields(auto& io, Of<ClockChange> auto& x) {
  io(x.utc_ms, x.offset_ms);
}
void fields(auto& io, Of<OperatorCrew> auto& x) {
  io(x.name, x.people, x.hours);
}

void planning_fields(auto io, Of<PlantModel> auto& model) {
  auto& dates = model.calendar.dates;
  io(model.calendar.hours, dates.time_zone, at_most(limits::kMaxClockChanges, dates.clock_changes));
  io(at_most(limits::kMaxHolidays, dates.holidays), dates.start_day);
  io(at_most(limits::kMaxCrews, model.calendar.crews), model.calendar.allowance_percent);
  for (auto& family : model.families)
    io(family.staffing.hours, family.staffing.attendance, family.staffing.crew);
  for (auto& product : model.products) io(product.wafers);
}

}  // namespace cohort::stations
