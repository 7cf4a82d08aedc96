#include "stations/simulated/sensor_model.h"

#include <algorithm>
#include <cmath>
#include <numbers>

#include "platform/base/rng.h"
#include "stations/model/equipment_tables.h"

namespace cohort::stations {
namespace {

/// 0 at rest, 1 under process; loads ramp up, unloads ramp down.
double activity(const MachineMoment& moment) {
  switch (moment.phase) {
    case MachinePhase::kIdle:
      return 0;
    case MachinePhase::kLoad:
      return moment.progress * 0.5;
    case MachinePhase::kSetup:
      return 0.5;
    case MachinePhase::kProcess:
      return std::min(1.0, 0.5 + moment.progress * 5);
    case MachinePhase::kUnload:
      return 1 - moment.progress;
  }
  return 0;
}

/// What the recipe asks of this sensor, else what is usual.
double process_level(const SensorTable& sensor, const Recipe* recipe) {
  if (recipe == nullptr) return sensor.process;
  for (const RecipeParameter& parameter : recipe->parameters) {
    if (parameter.name == sensor.name) return parameter.value;
  }
  return sensor.process;
}

}  // namespace

std::vector<Reading> sense(const StationModel& station, const MachineMoment& moment, PlantTime now,
                           std::uint64_t seed) {
  std::vector<Reading> readings;
  readings.reserve(sensors_of(station.family.kind).size());
  const double turn = static_cast<double>(now) / static_cast<double>(4 * kPlantHour);
  const Rng station_noise = Rng(seed ^ static_cast<std::uint64_t>(now)).fork(station.name);
  const Recipe* const recipe = station.recipe(moment.recipe);
  for (const SensorTable& sensor : sensors_of(station.family.kind)) {
    Rng noise = station_noise.fork(sensor.name);
    Reading reading;
    reading.station = station.name;
    reading.sensor = sensor.name;
    reading.unit = sensor.unit;
    const double level = process_level(sensor, recipe);
    reading.value = sensor.rest + (level - sensor.rest) * activity(moment) +
                    sensor.swing * std::sin(2 * std::numbers::pi * turn) +
                    sensor.error * (2 * noise.unit() - 1);
    if (sensor.name == "temperature") reading.value += moment.plate_off;
    reading.error = sensor.error;
    reading.at_ms = now;
    readings.push_back(std::move(reading));
  }
  return readings;
}

}  // namespace cohort::stations
