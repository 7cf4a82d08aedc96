/// One file with the chunks and events of a period, and their hourly digests
/// (sensors/store/sensor-store.md). Private to this folder.
#pragma once

#include <compare>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <vector>

#include "sensors/adapters/change.h"
#include "sensors/adapters/database.h"

namespace cohort::sensors {

using ReadingCounts = std::map<SensorId, std::int64_t>;
/// Returns a sensor's digest seed.
using Seeds = std::function<DigestSeed(SensorId)>;

inline SensorId sensor_at(const Statement& row, int column) {
  return {static_cast<std::uint32_t>(row.integer(column))};
}

/// A summary of a volume, which the catalogue caches.
struct VolumeContents {
  HourDigests hours;
  ReadingCounts sensors;
  std::int64_t first_chunk = 0;  ///< Zero if there are no chunks.
  std::int64_t last_chunk = 0;
  WallTime last_event_end;
  WallTime expired_before;  ///< Latest argument of Volume::expire().
};

struct ChunkPlace {
  std::int64_t id = 0;
  WallTime first;
  WallTime last;
  std::optional<ReadingRun> run = {};  ///< if it was asked for and all readings are good
};

struct StoredChunk {
  std::int64_t id = 0;  ///< Ascending across all volumes, and never reused.
  SensorId sensor;
  /// A journal batch that precedes the arrival of all of the chunk's readings (taken_log.h).
  std::int64_t resume = 0;
  Chunk chunk;  ///< If the stored header is corrupt, only its times are set.
};

/// One sensor's readings with from <= time <= to.
struct SensorRange {
  SensorId sensor;
  WallTime from;
  WallTime to;
  auto operator<=>(const SensorRange&) const = default;
};

/// The effect of deleting readings.
struct Removal {
  std::int64_t last_chunk = 0;        ///< Highest number of a chunk that lost readings.
  std::vector<std::int64_t> corrupt;  ///< Chunks that could not be read, and are unchanged.
};

/// Used by one thread at a time. Each change is atomic. Errors: kIo, kCorrupt.
class Volume {
 public:
  /// Creates an empty volume, replacing any file at that path.
  static Result<Volume> create(const std::filesystem::path& path);
  static Result<Volume> open(const std::filesystem::path& path);
  /// Opens a volume for queries, beside the writing thread.
  static Result<Volume> open_to_read(const std::filesystem::path& path);

  Result<VolumeContents> contents() const;
  Result<HourDigests> hours() const;
  Result<std::int64_t> bytes() const;
  /// Checks the structure of the whole file.
  Result<void> check() const;
  /// Makes all changes survive a power failure, and empties the write-ahead log if it is not in
  /// use.
  Result<void> sync() const;

  // ---- chunks
  enum class With : bool { kPlaces, kRuns };
  /// Returns the chunks that overlap the range, in no particular order.
  Result<std::vector<ChunkPlace>> find(const SensorRange& range, With with = With::kPlaces);
  /// Returns the first chunk whose number is at least `id`.
  Result<std::optional<StoredChunk>> first_from(std::int64_t id);
  /// Returns nullopt if the chunk no longer exists.
  Result<std::optional<StoredChunk>> read(std::int64_t id);

  Result<void> add(std::span<const StoredChunk> chunks, const Seeds& seeds);
  /// Deletes readings. What remains of a chunk keeps its number.
  Result<Removal> remove(std::span<const SensorRange> ranges, const Seeds& seeds);
  /// Deletes the readings before `time`, and the events that ended before it.
  Result<Removal> expire(WallTime time, const Seeds& seeds);
  /// Deletes a chunk whatever its contents, and computes the digests again.
  Result<void> remove_corrupt(std::int64_t id, const Seeds& seeds);
  /// Deletes the chunks and the sensors' events that the catalogue does not know.
  Result<void> roll_back(std::int64_t last_chunk, SensorId last_sensor, const Seeds& seeds);

  // ---- events (volume_events.cpp)
  /// Stores events, and returns those that were new.
  Result<std::vector<const Event*>> add(std::span<const EventChange* const> events);
  /// Visits events as described for StoreView::events(), ignoring EventFilter::offset. Returns
  /// false if the visitor did. `sensor` is the one that the filter names. The events lack
  /// Event::sensor.
  Result<bool> visit_events(WallTime from, WallTime to, const EventFilter& filter,
                            std::optional<SensorId> sensor,
                            const std::function<bool(EventChange)>& visitor) const;
  /// Adds the events that start at or after `from`.
  Result<void> add_event_slices(WallTime from, SliceRing& slices) const;

 private:
  /// A change to the digests and counts.
  struct Tally {
    HourDigests hours;
    ReadingCounts sensors;
  };
  explicit Volume(Database database) : database_(std::move(database)) {}

  Result<void> apply(const Tally& tally) const;
  Result<void> insert(const StoredChunk& stored, const Seeds& seeds, Tally& tally);
  Result<void> cut(const SensorRange& range, const Seeds& seeds, Tally& tally, Removal& removal);
  Result<void> erase(std::int64_t id) const;
  Result<void> recount(const Seeds& seeds);
  Result<void> index_event(const Event& event, std::int64_t id);
  /// Adds the digests of the events that match an SQL condition.
  Result<void> count_events(const std::string& condition, HourDigests& hours) const;
  /// Returns a reset statement that is prepared only once. Requires: `sql` is a string literal.
  Statement& cached(const char* sql);
  /// Resets a cached statement, which ends its read transaction, and returns its error.
  Result<void> release(const char* sql);

  Database database_;
  std::map<const char*, Statement> statements_;
};

}  // namespace cohort::sensors
