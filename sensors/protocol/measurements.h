/// The values of one quantity in one job, which scheduling sends to the sensor history
/// (docs/rules/process.md).
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "platform/base/time.h"

namespace cohort::sensors {

struct Measurements {
  /// Interval between the values of a job. A sensor can have only one reading per timestamp.
  static constexpr std::int64_t kValueSpacingNs = 1'000;
  /// Maximum number of values in a message. Below level 5, a sensor service accepts only 1,000.
  static constexpr std::size_t kMaxValues = 5'000;

  /// The values of one lot.
  struct Series {
    std::string label;  ///< Annotation text that identifies the lot and the slots.
    std::vector<double> values;
    static void fields(auto& io, auto& x) {
      io("label", x.label), io.each("values", "value", x.values);
    }
  };
  std::string station;
  std::string quantity;
  std::string unit;  ///< May be empty.
  /// Time of the first value. A repeated message has the same time, so it is stored only once.
  WallTime time;
  std::int64_t plant_ms = 0;
  std::vector<Series> series;  ///< At most kMaxValues values in total.

  static void fields(auto& io, auto& x) {
    io("station", x.station), io("quantity", x.quantity), io("unit", x.unit);
    io("time_ns", x.time), io("plant_ms", x.plant_ms), io("series", x.series);
  }
};

}  // namespace cohort::sensors
