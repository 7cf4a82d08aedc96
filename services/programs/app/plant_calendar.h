/// Reads the plant's time zone, for the gateways that display and parse dates.
#pragma once

#include "platform/config/time_zone.h"
#include "services/catalog/calendar.h"

namespace cohort::services::app {

/// Errors: those of the plant file; kInvalidArgument for an unknown zone. Blocks: for the files.
inline Result<catalog::Calendar> read_calendar(const config::PlantFile& plant) {
  std::string zone;
  const auto read = config::read_plant_file(plant.path, config::time_zone_reader(zone));
  if (!read) return std::unexpected(read.error());
  auto calendar = catalog::Calendar::in_zone(zone);
  if (calendar) return calendar;
  return make_error(Errc::kInvalidArgument,
                    "plant.time_zone '" + zone + "' is unknown; allowed: " + calendar.error().text);
}

}  // namespace cohort::services::app
