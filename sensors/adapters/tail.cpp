#include "sensors/adapters/tail.h"

#include <algorithm>
#include <bit>
#include <iterator>

namespace cohort::sensors {

namespace {

/// All tails grow at the same time, so doubling them could waste half of the store's memory.
template <typename T>
void append_sparingly(std::vector<T>& all, const T& element) {
  if (all.size() == all.capacity()) all.reserve(4 + all.size() + (all.size() / 4));
  all.push_back(element);
}

}  // namespace

std::size_t Tail::count_before(WallTime time) const {
  if (ends_before(time)) return size();
  const auto first = std::ranges::lower_bound(points_, time, {}, &Point::time);
  return static_cast<std::size_t>(first - points_.begin());
}

bool Tail::overlaps(WallTime from, WallTime to) const {
  const std::size_t first = count_before(from);
  return first < size() && points_[first].time <= to;
}

std::vector<Reading> Tail::read(WallTime from, WallTime to) const {
  const auto end = std::ranges::upper_bound(points_, to, {}, &Point::time);
  return expand(count_before(from), static_cast<std::size_t>(end - points_.begin()));
}

std::vector<Reading> Tail::expand(std::size_t first, std::size_t end) const {
  std::vector<Reading> readings;
  if (first >= end) return readings;
  readings.reserve(end - first);
  auto next = std::ranges::upper_bound(accuracies_, first, {}, &Accuracy::first);
  for (std::size_t index = first; index < end; ++index) {
    if (next != accuracies_.end() && next->first == index) ++next;
    const Accuracy& accuracy = *std::prev(next);
    const Point& point = points_[index];
    readings.push_back({point.time, accuracy.time_error_ns, point.plant_ms, point.value,
                        accuracy.value_error, accuracy.quality});
  }
  return readings;
}

void Tail::append(const Reading& reading) {
  // The bits are compared, because a digest distinguishes 0.0 from -0.0.
  const auto bits = [](double value) { return std::bit_cast<std::uint64_t>(value); };
  const bool is_shared = !accuracies_.empty() && accuracies_.back().quality == reading.quality &&
                         accuracies_.back().time_error_ns == reading.time_error_ns &&
                         bits(accuracies_.back().value_error) == bits(reading.value_error);
  if (!is_shared) {
    append_sparingly(accuracies_, {reading.time_error_ns, reading.value_error,
                                   static_cast<std::uint32_t>(size()), reading.quality});
  }
  append_sparingly(points_, {reading.time, reading.plant_ms, reading.value});
}

void Tail::merge(std::span<const Reading> readings) {
  if (readings.empty()) return;
  const std::size_t kept = count_before(readings.front().time);
  std::vector<Reading> merged;
  merged.reserve(size() - kept + readings.size());
  std::ranges::merge(expand(kept, size()), readings, std::back_inserter(merged), {}, &Reading::time,
                     &Reading::time);
  points_.resize(kept);
  while (!accuracies_.empty() && accuracies_.back().first >= kept) accuracies_.pop_back();
  for (const Reading& reading : merged) append(reading);
}

}  // namespace cohort::sensors
