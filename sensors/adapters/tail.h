/// A sensor's readings that are in no stored chunk yet. Private to this folder.
#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "platform/base/bytes.h"
#include "sensors/store/reading.h"

namespace cohort::sensors {

/// Readings sorted by time. Tails would take most of a store's memory, so all but the latest
/// readings are compressed, in blocks that are small enough to decode for a single look-up.
class Tail {
 public:
  bool empty() const { return size_ == 0; }
  std::size_t size() const { return size_; }
  /// Returns true if there is a reading within [from, to].
  bool overlaps(WallTime from, WallTime to) const;
  /// Returns true if all readings are earlier than `time`.
  bool ends_before(WallTime time) const;
  /// Returns the readings within [from, to].
  std::vector<Reading> read(WallTime from, WallTime to) const;
  std::vector<Reading> read_all() const;

  /// Requires: ends_before(reading.time).
  void append(const Reading& reading);
  /// Inserts readings, and encodes only the blocks that receive some. Requires: they are sorted,
  /// and their times are new.
  void merge(std::span<const Reading> readings);

 private:
  struct Block {
    WallTime first;
    WallTime last;
    Bytes bytes;
  };

  /// Appends the readings to `blocks`, in blocks of about equal size.
  static void compress(std::span<const Reading> readings, std::vector<Block>& blocks);
  void compress_latest_if_full();

  std::vector<Block> blocks_;
  std::vector<Reading> latest_;  ///< The readings after the last block.
  std::size_t size_ = 0;
};

}  // namespace cohort::sensors
