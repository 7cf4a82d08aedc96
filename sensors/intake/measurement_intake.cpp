#include "sensors/intake/measurement_intake.h"

#include <fmt/format.h>

#include "platform/base/text.h"

namespace cohort::sensors {
namespace {

SensorInfo measurement_sensor(const Measurements& measurements) {
  constexpr std::size_t kMaxBytes = cohort::limits::kNameBytes;
  // "1" is the unit of a dimensionless quantity.
  return {cut_text(measurements.station + ".measured_" + measurements.quantity, kMaxBytes),
          measurements.station, measurements.quantity,
          measurements.unit.empty() ? "1" : cut_text(measurements.unit, limits::kUnitBytes)};
}

}  // namespace

Result<void> store_measurements(Intake& intake, Store& store, const Measurements& measurements) {
  const SensorInfo info = measurement_sensor(measurements);
  if (auto valid = check_info(info); !valid) return valid;
  Reading next{.time = measurements.time, .plant_ms = measurements.plant_ms};
  if (auto valid = check_reading(next); !valid) return std::unexpected(valid.error());
  std::vector<Reading> readings;
  std::vector<Event> annotations;
  for (const Measurements::Series& series : measurements.series) {
    if (series.values.empty()) continue;
    if (readings.size() + series.values.size() > Measurements::kMaxValues) {
      return make_error(Errc::kLimit,
                        fmt::format("a job can have at most {} values", Measurements::kMaxValues));
    }
    const WallTime from = next.time;
    for (const double value : series.values) {
      next.value = value;
      readings.push_back(next);
      next.time.ns += Measurements::kValueSpacingNs;
    }
    annotations.push_back({.from = from,
                           .to = readings.back().time,
                           .sensor = intake.sensor_register().stored_in(info.name, info.unit),
                           .who = "scheduling",
                           .text = series.label});
  }
  const Batch batch{
      .sent = measurements.time, .sensors = {info}, .readings = {{info.name, readings}}};
  const Result<void> imported = intake.import(batch);
  if (!imported && imported.error().code != Errc::kRefused) return imported;
  for (const Event& annotation : annotations) {
    if (auto stored = store.append_event(annotation); !stored) return stored;
  }
  return imported;
}

}  // namespace cohort::sensors
