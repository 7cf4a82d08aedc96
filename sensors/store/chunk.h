/// An encoded series of one sensor's readings, which stores keep and copy without decoding it.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "platform/base/bytes.h"
#include "sensors/store/digest.h"
#include "sensors/store/reading.h"

namespace cohort::sensors {

/// Upper bound of the encoded size of a chunk.
inline constexpr std::size_t kMaxChunkBytes = 512 * 1024;

struct ChunkHeader {
  WallTime first;
  WallTime last;
  std::uint32_t count = 0;
  std::uint32_t bad = 0;  ///< Number of readings without a usable value.
  std::int64_t max_time_error_ns = 0;
  std::uint64_t sum = 0;               ///< Sum of the readings' digests.
  std::optional<ReadingRun> run = {};  ///< Present if all readings are good.
  bool operator==(const ChunkHeader&) const = default;

  /// Returns true if the header alone gives the chunk's part of an hourly digest.
  bool is_within_one_hour() const { return hour_of(first) == hour_of(last); }

  static void pack(auto& io, auto& x) {
    io(x.first), io.since(x.last, x.first), io(x.count, x.bad), io.positive(x.max_time_error_ns);
    io.fixed(x.sum);
    io.check(x.first.ns >= 0 && x.first <= x.last && x.last.ns <= limits::kTimeNs && x.count > 0,
             "invalid chunk header");
    bool has_run = x.run.has_value();
    io(has_run);
    if (!has_run) return;
    ReadingRun readings = x.run.value_or(ReadingRun());
    aggregate::Run& all = readings.run;
    io(readings.last_plant_ms, all.first.value, all.last.value, all.values.sum, all.values.squares);
    io(all.values.least.value, all.values.most.value, all.sloped_area, all.stepped_area);
    io.since(all.values.least.time, x.first), io.since(all.values.most.time, x.first);
    all.first.time = x.first;
    all.last.time = x.last;
    all.values.count = x.count;
    io.set(x.run, std::optional(readings));
  }
};

struct Chunk {
  ChunkHeader header;
  Bytes bytes;  ///< See sensors/store/chunk_codec.h.
  bool operator==(const Chunk&) const = default;
};

/// Encodes readings as one chunk. Requires: 1 to codec::kReadingsPerChunk readings, sorted by time.
Chunk make_chunk(DigestSeed sensor, std::span<const Reading> readings);
/// Encodes any number of readings. A chunk ends with the hour, unless it would be very small.
/// Requires: the readings are sorted by time.
std::vector<Chunk> make_chunks(DigestSeed sensor, std::span<const Reading> readings);

/// Decodes a chunk and checks it against its header. Errors: kCorrupt.
Result<std::vector<Reading>> verify_chunk(DigestSeed sensor, const Chunk& chunk);
/// Returns the chunk's part of the hourly digests. Errors: kCorrupt.
Result<HourDigests> hours_of(DigestSeed sensor, const Chunk& chunk);

}  // namespace cohort::sensors
