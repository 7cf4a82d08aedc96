#include "services/programs/cli/plant_file/sensor_checks.h"

#include <fmt/format.h>

#include "sensors/store/reading.h"
#include "stations/config/profile_file.h"

namespace cohort::cli {

std::vector<std::string> find_sensor_errors(const config::PlantFile& plant,
                                            std::size_t modbus_sensors) {
  std::vector<std::string> errors;
  std::size_t count = modbus_sensors;
  for (const config::Station& station : plant.stations) {
    if (station.profile.empty()) continue;
    const auto file = stations::read_profile_file(station.profile);
    if (!file) continue;
    count += file->profile.readings.size();
    for (const stations::ReadingRule& reading : file->profile.readings) {
      const std::string name = station.name + "." + reading.sensor;
      const auto valid = sensors::check_info({name, station.name, reading.sensor, reading.unit});
      if (valid) continue;
      errors.push_back(fmt::format("{}: readings: cannot store {}: {}; shorten it",
                                   station.profile.string(), name, valid.error().text));
    }
  }
  if (count > sensors::limits::kSensors) {
    errors.push_back(fmt::format(
        "{}: the tool profiles and Modbus devices define {} sensors; the maximum is {}; remove "
        "some readings or registers",
        plant.path.string(), count, sensors::limits::kSensors));
  }
  return errors;
}

}  // namespace cohort::cli
