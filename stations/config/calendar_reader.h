/// Reads the keys of a working calendar, for plant files and simulation models
/// (docs/formats/calendar.md). The functions record errors in the reader.
#pragma once

#include "platform/config/reader.h"
#include "stations/model/working_hours.h"

namespace cohort::stations {

/// Reads the optional key `hours`.
WorkingHours read_hours(config::TableReader& reader);
/// Reads the optional keys `holidays` and `simulation_start`.
CalendarDates read_dates(config::TableReader& reader);
/// Reads plant.time_zone, and copies the zone's rules from this host's tz database. Blocks while
/// reading a small file.
void read_time_zone(config::TableReader& root, CalendarDates& dates);
/// Returns the default for `simulation_start`: the Monday on or before the start of the first
/// holiday's year.
std::int64_t default_start_day(const CalendarDates& dates);

}  // namespace cohort::stations
