#include "sensors/catalogue/retained_sensors.h"

#include <algorithm>

#include "platform/base/rng.h"

namespace cohort::sensors {

namespace {

/// The result is stored, so the function must never change.
std::uint32_t hash_sensor_name(std::string_view name) {
  std::uint64_t hash = 0;
  for (const char each : name) hash = mix64(hash + static_cast<unsigned char>(each));
  return static_cast<std::uint32_t>(hash);
}

}  // namespace

void RetainedSensors::add(std::string_view sensor) {
  if (contains(sensor)) return;
  const std::uint32_t hash = hash_sensor_name(sensor);
  hashes_.insert(std::ranges::lower_bound(hashes_, hash), hash);
}

bool RetainedSensors::contains(std::string_view sensor) const {
  return hashes_.size() == limits::kSensors ||
         std::ranges::binary_search(hashes_, hash_sensor_name(sensor));
}

}  // namespace cohort::sensors
