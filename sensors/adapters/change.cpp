#include "sensors/adapters/change.h"

#include <bit>
#include <cmath>
#include <optional>
#include <utility>

#include "platform/wire/codec.h"
#include "sensors/store/limits.h"

namespace cohort::sensors {

namespace {

/// What most readings have in common with the one before them takes no room.
constexpr unsigned kQualityBits = 0x03;
constexpr unsigned kSameTimeError = 0x04;
constexpr unsigned kSameValueError = 0x08;
constexpr unsigned kShortValue = 0x10;  ///< a whole number of ten-thousandths
constexpr double kShort = 10'000;
constexpr double kShortMost = 1e9;

/// Begins each batch.
constexpr std::uint64_t kMark = 0;

std::optional<std::int64_t> short_value(double value) {
  const double scaled = std::nearbyint(value * kShort);
  if (!(std::abs(scaled) < kShortMost)) return std::nullopt;
  const auto whole = static_cast<std::int64_t>(scaled);
  const double back = static_cast<double>(whole) / kShort;
  const bool is_same = std::bit_cast<std::uint64_t>(back) == std::bit_cast<std::uint64_t>(value);
  return is_same ? std::optional(whole) : std::nullopt;
}

void put(wire::Encoder& out, const Reading& reading, const Reading& before) {
  const auto value = short_value(reading.value);
  const bool same_time_error = reading.time_error_ns == before.time_error_ns;
  const bool same_value_error = std::bit_cast<std::uint64_t>(reading.value_error) ==
                                std::bit_cast<std::uint64_t>(before.value_error);
  out.u8(static_cast<std::uint8_t>(
      static_cast<unsigned>(reading.quality) | (same_time_error ? kSameTimeError : 0U) |
      (same_value_error ? kSameValueError : 0U) | (value ? kShortValue : 0U)));
  out.zigzag(reading.time.ns - before.time.ns);
  out.zigzag(reading.plant_ms - before.plant_ms);
  if (!same_time_error) out.zigzag(reading.time_error_ns);
  if (!same_value_error) out.real(reading.value_error);
  value ? out.zigzag(*value) : out.real(reading.value);
}

Reading get_reading(wire::Decoder& in, const Reading& before) {
  Reading reading = before;
  const std::uint8_t flags = in.u8();
  const bool is_known =
      flags < 2 * kShortValue && (flags & kQualityBits) <= static_cast<unsigned>(Quality::kBad);
  if (!is_known) in.fail("unknown reading quality");
  reading.quality = static_cast<Quality>(flags & kQualityBits);
  reading.time.ns += in.zigzag();
  reading.plant_ms += in.zigzag();
  if ((flags & kSameTimeError) == 0) reading.time_error_ns = in.zigzag();
  if ((flags & kSameValueError) == 0) reading.value_error = in.real();
  reading.value =
      (flags & kShortValue) != 0 ? static_cast<double>(in.zigzag()) / kShort : in.real();
  return reading;
}

}  // namespace

Bytes encode_journal(const ReadingBatch& batch) {
  wire::Encoder out;
  out.expect(8 * batch.size());
  out.varint(kMark);
  out.varint(batch.size());
  Reading before;
  std::int64_t sensor = 0;
  for (const ReadingChange& change : batch) {
    out.zigzag(change.sensor.value - std::exchange(sensor, std::int64_t{change.sensor.value}));
    put(out, change.reading, before);
    before = change.reading;
  }
  return out.take();
}

Result<ReadingBatch> decode_journal(ByteView bytes) {
  wire::Decoder in(bytes);
  if (in.varint() != kMark) in.fail("invalid batch marker");
  ReadingBatch batch;
  const std::size_t count = in.count(limits::kBatchReadings);
  batch.reserve(count);
  Reading reading;
  std::int64_t sensor = 0;
  for (std::size_t i = 0; i < count && !in.failed(); ++i) {
    sensor += in.zigzag();
    reading = get_reading(in, reading);
    batch.push_back({SensorId{static_cast<std::uint32_t>(sensor)}, reading});
  }
  if (auto whole = in.finish(); !whole) return std::unexpected(whole.error());
  return batch;
}

}  // namespace cohort::sensors
