/// What every simulated station lets its hosts read at any time: its name and clocks, its condition
/// and its sensors (stations/simulated/README.md).
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "stations/equipment.h"
#include "stations/gem/equipment.h"
#include "stations/model/station_model.h"

namespace cohort::stations {

/// Of the station, as it is when they are asked.
struct StationReader {
  std::function<PlantTime()> now;
  std::function<std::int64_t()> memory_since_ns;
  std::function<std::uint8_t()> condition;        ///< kConditionUp ...
  std::function<std::vector<Reading>()> sensors;  ///< always the same ones, in one order
};

void add_reading_variables(gem::Equipment& side, const StationModel& station,
                           const StationReader& reader);

}  // namespace cohort::stations
