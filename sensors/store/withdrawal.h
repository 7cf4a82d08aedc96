/// Withdrawal of readings, for example after importing the wrong file or after a clock error
/// (sensors/README.md). The readings are deleted from all stores, and their timestamps can
/// be reused.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "platform/base/limits.h"
#include "sensors/store/limits.h"
#include "sensors/store/reading.h"

namespace cohort::sensors {

/// One sensor's readings with from <= time <= to.
struct ReadingRange {
  std::string sensor;
  WallTime from;
  WallTime to;
  bool operator==(const ReadingRange&) const = default;

  bool holds(WallTime time) const { return from <= time && time <= to; }
  static void pack(auto& io, auto& x) {
    io.text(cohort::limits::kNameBytes, x.sensor), io(x.from, x.to);
    io.check(x.from.ns >= 0 && x.from <= x.to && x.to.ns <= limits::kTimeNs,
             "invalid time range in a withdrawal");
  }
  static void fields(auto& io, auto& x) {
    io("sensor", x.sensor), io("from_ns", x.from), io("to_ns", x.to);
  }
};

struct Withdrawal {
  /// Strictly increasing number, which lets stores skip withdrawals that they have already applied.
  std::int64_t number = 0;
  std::vector<ReadingRange> stretches;  ///< ranges to delete, by storage name
  bool operator==(const Withdrawal&) const = default;

  static void pack(auto& io, auto& x) { io(x.number), io.list(limits::kStretches, x.stretches); }
};

}  // namespace cohort::sensors
