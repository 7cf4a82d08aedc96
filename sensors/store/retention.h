/// The classes of data in a sensor store, their limits and their horizons
/// (sensors/store/sensor-store.md#retention).
#pragma once

#include <cstdint>

#include "platform/base/time.h"
#include "sensors/store/reading.h"

namespace cohort::sensors {

inline constexpr std::int64_t kDayNs = 86'400'000'000'000;

/// A class of data with its own limits. The numbers are stored.
enum class DataClass : std::uint8_t {
  kReadings = 0,  ///< Sensor traces.
  kResults = 1,   ///< Wafer measurements, runs, run statistics and all events.
};
inline constexpr DataClass kDataClasses[] = {DataClass::kReadings, DataClass::kResults};

/// Returns true for a sensor that holds wafer values rather than a trace.
bool is_measurement(const SensorInfo& sensor);
inline DataClass class_of(const SensorInfo& sensor) {
  return is_measurement(sensor) ? DataClass::kResults : DataClass::kReadings;
}

template <typename T>
struct PerClass {
  T readings = {};
  T results = {};
  bool operator==(const PerClass&) const = default;

  T& operator[](DataClass which) { return which == DataClass::kReadings ? readings : results; }
  const T& operator[](DataClass which) const {
    return which == DataClass::kReadings ? readings : results;
  }
  static void pack(auto& io, auto& x) { io(x.readings, x.results); }
  static void fields(auto& io, auto& x) { io("readings", x.readings), io("results", x.results); }
};

/// Limits of one class. Zero means no limit.
struct RetentionLimits {
  std::int64_t max_bytes = 0;
  std::int64_t max_items = 0;  ///< Maximum number of readings and events.
  std::int64_t max_days = 0;
  std::int64_t min_days = 0;  ///< Only drives the alarm; the store ignores it.
  bool operator==(const RetentionLimits&) const = default;

  static void fields(auto& io, auto& x) {
    io("max_bytes", x.max_bytes), io("max_items", x.max_items);
    io("max_days", x.max_days), io("min_days", x.min_days);
  }
};

/// The state of one class in one store.
struct ClassUsage {
  RetentionLimits limits = {};
  std::int64_t bytes = 0;  ///< Size of the files.
  std::int64_t items = 0;  ///< Number of readings and events.
  WallTime oldest = {};    ///< Start of the first hour with data; zero if there is none.
  /// The horizon: nothing from this time on has expired. Zero if nothing has expired at all.
  WallTime complete_from = {};
  /// Time before which new data is rejected, because it would be deleted at once.
  WallTime accepts_from = {};
  /// Checksum of everything that the store holds or has expired. If two stores have the same one,
  /// neither has missed data that the other has expired.
  std::uint64_t lifetime_sum = 0;
  bool operator==(const ClassUsage&) const = default;

  static void fields(auto& io, auto& x) {
    io("limits", x.limits), io("bytes", x.bytes), io("items", x.items), io("oldest", x.oldest);
    io("complete_from", x.complete_from), io("accepts_from", x.accepts_from);
    io("lifetime_sum", x.lifetime_sum);
  }
};

/// The time by which the age of stored data is measured. It follows the wall clock, but runs on
/// from the monotonic clock after a jump, so that a wrong date expires nothing.
class RetentionClock {
 public:
  /// Largest difference from the wall clock that is adopted at once.
  static constexpr std::int64_t kMaxStepNs = kDayNs / 24;
  /// Running time after which a larger difference is adopted, as after a long shutdown.
  static constexpr std::int64_t kConfirmationNs = 7 * kDayNs;
  /// Largest jump ahead that is ever adopted.
  static constexpr std::int64_t kMaxJumpNs = 366 * kDayNs;

  /// Advances the clock by `elapsed`, the monotonic time since the previous call in this process.
  /// The first call on a new clock adopts `wall`.
  void advance(WallTime wall, Duration elapsed);
  WallTime now() const { return now_; }
  /// Returns the time before which data is older than `days`, or zero if `days` is zero.
  WallTime cutoff(std::int64_t days) const;

  static void pack(auto& io, auto& x) { io(x.now_, x.disagreement_ns_); }

 private:
  WallTime now_;
  std::int64_t disagreement_ns_ = 0;  ///< Running time for which the wall clock has differed.
};

}  // namespace cohort::sensors
