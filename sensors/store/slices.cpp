#include "sensors/store/slices.h"

namespace cohort::sensors {

void SliceRing::add(WallTime time, const HourDigest& digest) {
  const std::int64_t slice = time.ns / kSliceNs;
  Slot& slot = slots_[static_cast<std::size_t>(slice) % kMaxSlices];
  if (slice > slot.slice) slot = {slice, 0};
  if (slice == slot.slice) slot.sum += digest.sum;
}

void SliceRing::restore(const SliceSums& sums) {
  for (const auto& [slice, sum] : sums) add({slice * kSliceNs}, {.sum = sum});
}

SliceSums SliceRing::sums() const {
  SliceSums all;
  for (const Slot& slot : slots_) {
    if (slot.slice >= 0) all.emplace(slot.slice, slot.sum);
  }
  return all;
}

std::uint64_t RecentSlices::sum_of_hour(std::int64_t hour) const {
  std::uint64_t sum = 0;
  for (const SliceSums* const sums : {&readings, &events}) {
    const auto end = sums->lower_bound((hour + 1) * kSlicesPerHour);
    for (auto at = sums->lower_bound(hour * kSlicesPerHour); at != end; ++at) sum += at->second;
  }
  return sum;
}

SliceRange differing_slices(const SliceSums& own, const SliceSums& other, std::int64_t hour) {
  const std::int64_t first = hour * kSlicesPerHour;
  SliceRange range{0, 0};
  for (auto at = other.lower_bound(first); at != other.end() && at->first < first + kSlicesPerHour;
       ++at) {
    const auto found = own.find(at->first);
    if (found != own.end() && found->second == at->second) continue;
    if (range.is_empty()) range.begin = static_cast<std::uint16_t>(at->first - first);
    range.end = static_cast<std::uint16_t>(at->first - first + 1);
  }
  return range;
}

}  // namespace cohort::sensors
