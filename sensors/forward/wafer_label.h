/// Reads the annotation that assigns a lot's measurements to its wafers
/// (docs/rules/process.md#sensor-history).
#pragma once

#include <optional>
#include <vector>

#include "sensors/forward/sink.h"
#include "sensors/store/event.h"

namespace cohort::sensors {

class WaferLabel {
 public:
  /// Parses a text such as "lot L, step 6, job 12, slots 1 2 3x49 ?". Returns nothing if scheduling
  /// did not write the annotation. If the slots do not add up to the number of values, as in a
  /// truncated text, all slots are unknown.
  static std::optional<WaferLabel> parse(const Event& annotation);

  bool covers(WallTime time) const { return !samples_.empty() && from_ <= time && time <= to_; }
  /// Identifies the value with this timestamp. Requires: covers(time).
  WaferValue value_at(WallTime time) const;

 private:
  WallTime from_;
  WallTime to_;
  std::string lot_;
  int step_ = 0;
  struct Sample {
    int slot = 0;
    int number = 0;
  };
  std::vector<Sample> samples_;  ///< One entry per value.
};

}  // namespace cohort::sensors
