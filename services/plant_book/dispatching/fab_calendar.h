/// The working hours of a fab's groups and crews. All functions require a valid fab.
#pragma once

#include <cstdint>

#include "services/plant_book/dispatching/fab.h"
#include "stations/model/work_calendar.h"

namespace cohort::services::simulation {

using stations::Attendance;
using stations::WorkCalendar;

inline WorkCalendar calendar_of(const Fab& fab, const stations::WorkingHours& hours) {
  return hours.is_continuous() ? WorkCalendar() : WorkCalendar(hours, fab.dates, fab.utc_origin_ms);
}

/// Returns true if any group or crew has shifts.
bool has_shifts(const Fab& fab);

/// Returns true if the crew loads or repairs the group's tools.
inline bool serves(std::size_t crew, const ToolGroup& group) {
  return (((group.loaders | group.repairers) >> crew) & 1) != 0;
}

/// Returns the crew's own calendar, or else the longest one of the groups that it serves.
WorkCalendar crew_calendar(const Fab& fab, std::size_t crew);

}  // namespace cohort::services::simulation
