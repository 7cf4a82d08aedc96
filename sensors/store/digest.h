/// Whether two stores hold the same, whatever files and chunks they keep it in, and if not, where
/// to look: one number for the readings and events of each hour.
#pragma once

#include <cstdint>
#include <map>
#include <string_view>

#include "sensors/store/event.h"
#include "sensors/store/reading.h"

namespace cohort::sensors {

/// Of all readings with a time in one hour, and the events that began in it. Adding is commutative:
/// in whatever order they came, the sum is the same.
struct HourDigest {
  std::uint64_t readings = 0;
  std::uint64_t events = 0;
  std::uint64_t sum = 0;
  bool operator==(const HourDigest&) const = default;

  HourDigest& operator+=(const HourDigest& other);
  HourDigest& operator-=(const HourDigest& other);
  std::uint64_t items() const { return readings + events; }

  static void pack(auto& io, auto& x) { io(x.readings, x.events), io.fixed(x.sum); }
};

inline constexpr std::int64_t kHourNs = 3'600'000'000'000;
/// Hours since 1970.
inline std::int64_t hour_of(WallTime time) {
  return time.ns / kHourNs;
}

/// By hour; empty ones are left out.
using HourDigests = std::map<std::int64_t, HourDigest>;

/// Serializer for the elements of HourDigests.
struct PackHours {
  void operator()(auto& io, auto& hour, auto& digest) const { io(hour, digest); }
};

/// The hash of a sensor's storage name, from which the digests of its readings start.
struct DigestSeed {
  std::uint64_t value = 0;
};
DigestSeed digest_seed(std::string_view sensor);

/// Of every bit of the reading, and of the sensor's name.
HourDigest digest_of(DigestSeed sensor, const Reading& reading);
inline HourDigest digest_of(std::string_view sensor, const Reading& reading) {
  return digest_of(digest_seed(sensor), reading);
}
HourDigest digest_of(const Event& event);

/// Adds or subtracts hour by hour, and removes the hours that become empty.
void add_hours(HourDigests& hours, const HourDigests& more);
void subtract_hours(HourDigests& hours, const HourDigests& less);

/// Of a whole store from that hour on.
HourDigest total(const HourDigests& hours, std::int64_t from_hour = 0);

}  // namespace cohort::sensors
