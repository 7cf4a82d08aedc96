#include "stations/adapters/simulated/reading_variables.h"

#include <algorithm>
#include <cmath>

#include "platform/net/runtime.h"
#include "stations/adapters/simulated/station_settings.h"
#include "stations/model/equipment_tables.h"
#include "stations/station_words.h"

namespace cohort::stations {

using secs::Format;
using secs::Item;

namespace {

/// How far a host's clock may be from UTC; simulated stations share their host's clock.
constexpr Duration kWallError = millis(1);

Item integer(std::int64_t value) {
  return Item::integers(Format::kI8, {value});
}
Item real(double value) {
  return Item::reals(Format::kF8, {value});
}

/// Limits can be set in the whole range that the sensor's values ever have.
void add_sensor_limits(gem::Equipment& side, EquipmentKind kind) {
  const std::span<const SensorTable> sensors = sensors_of(kind);
  for (std::size_t i = 0; i < sensors.size(); ++i) {
    const SensorTable& each = sensors[i];
    const double level = std::max(std::abs(each.rest), std::abs(each.process));
    const double most = 2 * level + 20 * (each.swing + each.error);
    side.limits.add({kFirstSensor + 2 * i, -most, most, kLimitCrossed});
  }
  side.variables.add(gem::Event{kLimitCrossed,
                                "LimitCrossed",
                                {gem::kLimitVariable, gem::kLimitNumber, gem::kLimitDirection}});
}

}  // namespace

void add_reading_variables(gem::Equipment& side, const StationModel& station,
                           const StationReader& reader) {
  const auto add = [&side](std::uint64_t id, const std::string& name, const std::string& units,
                           std::function<Item()> read) {
    side.variables.add(gem::Variable{id, name, units, std::move(read)});
  };
  // Nanoseconds of today have more digits than a number has in many a host's language.
  const auto add_large = [&side](std::uint64_t id, const char* name, std::function<Item()> read) {
    side.variables.add(gem::Variable{id, name, "ns", std::move(read), true, {}, false});
  };
  add(kStationName, "Station", "", [name = station.name] { return Item::ascii(name); });
  add(kPlantTimeMs, "PlantTime", "ms", [now = reader.now] { return integer(now()); });
  add_large(kWallNs, "WallTime", [] { return integer(net::Runtime::wall_now().ns); });
  add(kWallErrorNs, "WallTimeError", "ns", [] { return integer(kWallError.count()); });
  add_large(kMemorySinceNs, "MemorySinceNs",
            [since = reader.memory_since_ns] { return integer(since()); });
  add(kMemorySince, "MemorySince", "", [since = reader.memory_since_ns] {
    return Item::ascii(gem::to_secs_time(WallTime{since()}));
  });
  add(kCondition, "Condition", "",
      [condition = reader.condition] { return Item::u1(condition()); });
  const std::vector<Reading> known = reader.sensors();
  for (std::size_t i = 0; i < known.size(); ++i) {
    const std::uint64_t id = kFirstSensor + 2 * i;
    add(id, known[i].sensor, known[i].unit,
        [sensors = reader.sensors, i] { return real(sensors()[i].value); });
    add(id + 1, known[i].sensor + " error", known[i].unit,
        [error = known[i].error] { return real(error); });
  }
  add_sensor_limits(side, station.family.kind);
  add_standard_data(side);
}

}  // namespace cohort::stations
