/// A sensor's readings that are in no chunk yet. Private to this folder.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "sensors/store/reading.h"

namespace cohort::sensors {

/// Readings sorted by time. Tails take most of a store's memory, so consecutive readings share
/// their quality and error bounds, which rarely change. That halves the size of a reading.
class Tail {
 public:
  bool empty() const { return points_.empty(); }
  std::size_t size() const { return points_.size(); }
  /// Returns true if there is a reading within [from, to].
  bool overlaps(WallTime from, WallTime to) const;
  /// Returns true if all readings are earlier than `time`.
  bool ends_before(WallTime time) const { return empty() || points_.back().time < time; }
  /// Returns the readings within [from, to].
  std::vector<Reading> read(WallTime from, WallTime to) const;
  std::vector<Reading> read_all() const { return expand(0, size()); }

  /// Requires: ends_before(reading.time).
  void append(const Reading& reading);
  /// Inserts readings in one pass. Requires: they are sorted, and their times are new.
  void merge(std::span<const Reading> readings);

 private:
  struct Point {
    WallTime time;
    std::int64_t plant_ms = 0;
    double value = 0;
  };
  /// The fields that the points from `first` up to the next Accuracy have in common.
  struct Accuracy {
    std::int64_t time_error_ns = 0;
    double value_error = 0;
    std::uint32_t first = 0;
    Quality quality = Quality::kGood;
  };

  std::size_t count_before(WallTime time) const;
  std::vector<Reading> expand(std::size_t first, std::size_t end) const;

  std::vector<Point> points_;
  std::vector<Accuracy> accuracies_;
};

}  // namespace cohort::sensors
