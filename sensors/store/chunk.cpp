#include "sensors/store/chunk.h"

#include <algorithm>

#include "sensors/store/chunk_codec.h"

namespace cohort::sensors {

namespace {

/// Size below which a chunk continues into the next hour, so that rare readings stay cheap.
constexpr std::size_t kMinChunkReadings = 48;

std::size_t next_chunk_size(std::span<const Reading> readings) {
  const std::size_t max_size = std::min(readings.size(), codec::kReadingsPerChunk);
  const auto end_of_hour = [&](std::size_t index) {
    const WallTime end{(hour_of(readings[index].time) + 1) * kHourNs};
    const auto part = readings.first(max_size);
    return static_cast<std::size_t>(std::ranges::lower_bound(part, end, {}, &Reading::time) -
                                    part.begin());
  };
  std::size_t size = end_of_hour(0);
  while (size < kMinChunkReadings && size < max_size) {
    const std::size_t next = end_of_hour(size);
    // A full hour keeps a chunk of its own, which hourly aggregates need not decode.
    if (next - size >= kMinChunkReadings) break;
    size = next;
  }
  return size;
}

}  // namespace

Chunk make_chunk(DigestSeed sensor, std::span<const Reading> readings) {
  ChunkHeader header{readings.front().time, readings.back().time,
                     static_cast<std::uint32_t>(readings.size())};
  std::vector<aggregate::Point> good;
  good.reserve(readings.size());
  for (const Reading& reading : readings) {
    if (!reading.usable()) ++header.bad;
    if (reading.quality == Quality::kGood) good.push_back({reading.time, reading.value});
    header.max_time_error_ns = std::max(header.max_time_error_ns, reading.time_error_ns);
    header.sum += digest_of(sensor, reading).sum;
  }
  if (good.size() == readings.size()) {
    header.run = ReadingRun{aggregate::run_of(good), readings.back().plant_ms};
  }
  return {header, codec::encode_chunk(readings)};
}

std::vector<Chunk> make_chunks(DigestSeed sensor, std::span<const Reading> readings) {
  std::vector<Chunk> chunks;
  while (!readings.empty()) {
    const std::size_t size = next_chunk_size(readings);
    chunks.push_back(make_chunk(sensor, readings.first(size)));
    readings = readings.subspan(size);
  }
  return chunks;
}

Result<std::vector<Reading>> verify_chunk(DigestSeed sensor, const Chunk& chunk) {
  auto readings = codec::decode_chunk(chunk.bytes);
  if (!readings) return readings;
  std::uint64_t sum = 0;
  for (const Reading& reading : *readings) sum += digest_of(sensor, reading).sum;
  const ChunkHeader& header = chunk.header;
  if (sum != header.sum || readings->size() != header.count ||
      readings->front().time != header.first || readings->back().time != header.last) {
    return make_error(Errc::kCorrupt, "a chunk of readings does not match its header");
  }
  return readings;
}

Result<HourDigests> hours_of(DigestSeed sensor, const Chunk& chunk) {
  const ChunkHeader& header = chunk.header;
  if (header.is_within_one_hour()) {
    return HourDigests{{hour_of(header.first), {header.count, 0, header.sum}}};
  }
  const auto readings = codec::decode_chunk(chunk.bytes);
  if (!readings) return std::unexpected(readings.error());
  HourDigests hours;
  for (const Reading& reading : *readings)
    hours[hour_of(reading.time)] += digest_of(sensor, reading);
  return hours;
}

}  // namespace cohort::sensors
