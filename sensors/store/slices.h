/// Checksums of a store's most recent data in ten-second slices. They locate a difference within an
/// hour, so that a member fetches only what it has missed.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "sensors/store/digest.h"

namespace cohort::sensors {

inline constexpr std::int64_t kSliceNs = 10'000'000'000;
inline constexpr std::int64_t kSlicesPerHour = kHourNs / kSliceNs;
inline constexpr std::size_t kMaxSlices = 1'024;

/// The parts of HourDigest::sum, keyed by slices since 1970.
using SliceSums = std::map<std::int64_t, std::uint64_t>;

/// Accumulates up to kMaxSlices sums. A later slice displaces one that is a multiple of kMaxSlices
/// earlier. The result does not depend on the order of the additions.
class SliceRing {
 public:
  void add(WallTime time, const HourDigest& digest);
  SliceSums sums() const;
  /// Adds the result of another ring's sums().
  void restore(const SliceSums& sums);

 private:
  struct Slot {
    std::int64_t slice = -1;
    std::uint64_t sum = 0;
  };
  std::vector<Slot> slots_ = std::vector<Slot>(kMaxSlices);
};

/// The slices of one store. They may still include data that has been deleted.
struct RecentSlices {
  SliceSums readings;
  SliceSums events;
  bool operator==(const RecentSlices&) const = default;

  /// Returns the part of an hour's checksum that these slices account for.
  std::uint64_t sum_of_hour(std::int64_t hour) const;

  static void fields(auto& io, auto& x) {
    io.packed("sums", [&x](auto& all) {
      const auto row = [](auto& each, auto& slice, auto& sum) { each(slice), each.fixed(sum); };
      all.list(kMaxSlices, x.readings, row), all.list(kMaxSlices, x.events, row);
    });
  }
};

/// A half-open range of slices, counted from the start of an hour. The default is the whole hour.
struct SliceRange {
  std::uint16_t begin = 0;
  std::uint16_t end = kSlicesPerHour;
  bool operator==(const SliceRange&) const = default;

  bool is_empty() const { return begin >= end; }
  /// Returns the first nanosecond of the range.
  WallTime from(std::int64_t hour) const { return {(hour * kHourNs) + (begin * kSliceNs)}; }
  /// Returns the last nanosecond of the range.
  WallTime to(std::int64_t hour) const { return {(hour * kHourNs) + (end * kSliceNs) - 1}; }

  static void fields(auto& io, auto& x) { io("begin", x.begin), io("end", x.end); }
};

/// Returns the smallest range of the hour that covers every slice in which `other` has data and
/// differs from `own`.
SliceRange differing_slices(const SliceSums& own, const SliceSums& other, std::int64_t hour);

}  // namespace cohort::sensors
