#include "sensors/store/digest.h"

#include <bit>
#include <span>

namespace cohort::sensors {

namespace {

/// FNV-1a of the text, then each word mixed in whole (the finalizer of SplitMix64).
class Hash {
 public:
  Hash() = default;
  explicit Hash(DigestSeed seed) : value_(seed.value) {}

  void add(std::string_view text) {
    for (const char c : text) value_ = (value_ ^ static_cast<unsigned char>(c)) * 0x100000001b3ULL;
    add(text.size());
  }
  void add(std::uint64_t word) {
    value_ += word + 0x9e3779b97f4a7c15ULL;
    value_ = (value_ ^ (value_ >> 30)) * 0xbf58476d1ce4e5b9ULL;
    value_ = (value_ ^ (value_ >> 27)) * 0x94d049bb133111ebULL;
    value_ ^= value_ >> 31;
  }
  void add(std::int64_t word) { add(static_cast<std::uint64_t>(word)); }
  void add(double word) { add(std::bit_cast<std::uint64_t>(word)); }
  std::uint64_t value() const { return value_; }

 private:
  std::uint64_t value_ = 0xcbf29ce484222325ULL;
};

}  // namespace

HourDigest& HourDigest::operator+=(const HourDigest& other) {
  readings += other.readings;
  events += other.events;
  sum += other.sum;
  return *this;
}

HourDigest& HourDigest::operator-=(const HourDigest& other) {
  readings -= other.readings;
  events -= other.events;
  sum -= other.sum;
  return *this;
}

DigestSeed digest_seed(std::string_view sensor) {
  Hash hash;
  hash.add(sensor);
  return {hash.value()};
}

HourDigest digest_of(DigestSeed sensor, const Reading& reading) {
  Hash hash(sensor);
  hash.add(reading.time.ns);
  hash.add(reading.time_error_ns);
  hash.add(reading.plant_ms);
  hash.add(reading.value);
  hash.add(reading.value_error);
  hash.add(static_cast<std::uint64_t>(reading.quality));
  return {1, 0, hash.value()};
}

HourDigest digest_of(const Event& event) {
  Hash hash;
  hash.add(event.from.ns);
  hash.add(event.to.ns);
  hash.add(static_cast<std::uint64_t>(event.kind));
  for (const std::string* text : {&event.station, &event.sensor, &event.who, &event.text}) {
    hash.add(std::string_view(*text));
  }
  hash.add(std::uint64_t{event.value.has_value()});
  hash.add(event.value.value_or(0));
  return {0, 1, hash.value()};
}

void add_hours(HourDigests& hours, const HourDigests& more) {
  for (const auto& [hour, digest] : more) {
    if ((hours[hour] += digest) == HourDigest{}) hours.erase(hour);
  }
}

void subtract_hours(HourDigests& hours, const HourDigests& less) {
  for (const auto& [hour, digest] : less) {
    if ((hours[hour] -= digest) == HourDigest{}) hours.erase(hour);
  }
}

HourDigest total(const HourDigests& hours, std::int64_t from_hour) {
  HourDigest sum;
  for (auto at = hours.lower_bound(from_hour); at != hours.end(); ++at) sum += at->second;
  return sum;
}

}  // namespace cohort::sensors
