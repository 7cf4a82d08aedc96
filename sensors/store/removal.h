/// Removal of sensors that have no data, so that they no longer count towards limits::kSensors
/// (sensors/README.md#removing-unused-sensors).
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace cohort::sensors {

/// Maximum number of sensor names in one store, including those of removed sensors.
inline constexpr std::size_t kMaxStoredSensors = 65'536;

/// An ABCAST from the oldest member. It is ignored unless `view` and `writes` are still current,
/// because the sensors may have received data since the sender examined its store.
struct SensorRemoval {
  static constexpr std::uint8_t kEntry = 210;
  std::uint64_t view = 0;
  /// Number of import batches, measurements and user changes delivered in that view.
  std::uint64_t writes = 0;
  std::vector<std::string> sensors = {};  ///< Storage names.

  static void fields(auto& io, auto& x) {
    io("view", x.view), io("writes", x.writes), io.each("sensors", "name", x.sensors);
  }
};

}  // namespace cohort::sensors
