/// Checks a plant file's sensors against the limits of the sensor store. Running services do not
/// apply these checks, so that one bad sensor cannot prevent a plant from starting.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "platform/config/plant_file.h"

namespace cohort::cli {

/// Returns an error message for each profile reading that cannot be stored, and another if the
/// profiles and `modbus_sensors` together exceed the sensor limit. Skips unreadable profiles.
std::vector<std::string> find_sensor_errors(const config::PlantFile& plant,
                                            std::size_t modbus_sensors);

}  // namespace cohort::cli
