/// What the store's writer publishes for queries. Private to this folder.
#pragma once

#include <algorithm>
#include <memory>
#include <mutex>
#include <vector>

#include "sensors/adapters/catalogue.h"
#include "sensors/adapters/tail.h"

namespace cohort::sensors {

/// Returns the gap that stands for corrupt readings. Like any gap, it starts before the first
/// missing reading and ends after the last.
inline Event damage_gap(const SensorRange& lost, const SensorInfo& sensor) {
  return {.from = {std::max<std::int64_t>(lost.from.ns - 1, 0)},
          .to = {std::min(lost.to.ns + 1, limits::kTimeNs)},
          .kind = EventKind::kGap,
          .station = sensor.station,
          .sensor = sensor.name,
          .text = "part of the sensor store is corrupt"};
}

struct SharedSensor {
  SensorState state;  ///< Without SensorState::info.
  Tail tail;
};

/// Data that a query could not read.
struct Suspect {
  std::int64_t volume = 0;
  std::int64_t chunk = 0;  ///< Zero if the file itself could not be read.
  SensorRange range;       ///< Its sensor is zero if all sensors are affected.
  bool has_runs = false;   ///< True if the file holds results, including runs.
};

/// Only the writer changes the fields other than `suspects`, so it reads them without the lock.
struct SharedState {
  std::mutex mutex;
  std::vector<SharedSensor> sensors;  ///< Indexed by index_of().
  /// A chunk above its volume's VolumeInfo::last_chunk is still in a tail, or is not committed.
  std::shared_ptr<const VolumeList> volumes = std::make_shared<VolumeList>();
  PerClass<WallTime> complete_from;
  PerClass<WallTime> accepts_from;
  std::int64_t withdrawn = 0;
  ChangedHours changed_hours;
  bool waits_for_statistics = false;
  std::vector<Damage> damage;
  std::vector<Suspect> suspects;  ///< Added by queries, and removed once the writer has checked.
};

inline std::size_t index_of(SensorId sensor) {
  return sensor.value - 1;
}
inline SensorId sensor_with_index(std::size_t index) {
  return {static_cast<std::uint32_t>(index + 1)};
}

}  // namespace cohort::sensors
