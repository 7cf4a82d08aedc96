/// One file of readings: a journal of what has just come, and chunks of what was there before
/// (docs/formats/sensor-store.md). Private to this folder.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "sensors/adapters/change.h"
#include "sensors/adapters/database.h"

namespace cohort::sensors {

/// What a volume's chunks hold of one sensor.
struct Stored {
  std::uint64_t readings = 0;
  std::uint64_t bad = 0;
  std::int64_t time_error_max_ns = 0;
  WallTime last;  ///< of all readings that are in chunks
};

struct ChunkPlace {
  std::int64_t id = 0;
  WallTime first;
  WallTime last;
  std::optional<ReadingRun> run;  ///< if it was asked for and all readings are good
};

class Volume {
 public:
  /// Batches that the journal keeps in their order after their readings went into chunks.
  static constexpr std::int64_t kBatchesKept = 256;

  /// For the writing thread; creates the file if it is absent. Errors: kCorrupt, kVersion, kIo.
  static Result<Volume> open(const std::filesystem::path& path);
  /// For queries, beside the writing thread.
  static Result<Volume> open_to_read(const std::filesystem::path& path);

  // ---- what a start finds
  Result<std::map<SensorId, Stored>> stored() const;
  /// Of the readings in chunks; a damaged one counts as empty. Reads them all, and also adds them
  /// to `slices`.
  Result<HourDigests> hours(const SensorStates& sensors, SliceRing& slices) const;
  /// What is in no chunk yet.
  Result<Tails> replay() const;

  // ---- writing; each call is atomic
  Result<void> append(const std::vector<ReadingChange>& batch);
  /// All that was appended since the last time, in order of time, becomes chunks.
  Result<void> seal(const Tails& tails);
  /// Removes readings; what is left of a chunk keeps its number. Returns what went, by hour.
  /// Requires: everything is in chunks. Ensures: the journal has none of them any more.
  Result<HourDigests> withdraw(
      const std::vector<std::pair<SensorId, ReadingRange>>& stretches) const;
  /// The batches that were kept go. Requires: everything is in chunks.
  Result<void> forget_order() const;
  /// Gives back the room that the journal took. Requires: no more readings are written to it.
  void shrink() const;

  // ---- reading
  /// All chunks of each sensor.
  Result<std::map<SensorId, std::vector<ChunkPlace>>> places() const;
  enum class With : bool { kPlaces, kRuns };
  Result<std::vector<ChunkPlace>> find(SensorId sensor, WallTime from, WallTime to,
                                       With with = With::kPlaces) const;
  /// Errors: kCorrupt: the chunk is damaged. If there is no such chunk any more: no readings.
  Result<std::vector<Reading>> read(std::int64_t chunk) const;

 private:
  explicit Volume(Database database) : database_(std::move(database)) {}
  Result<void> add_chunks(SensorId sensor, const std::vector<Reading>& tail);
  Result<void> withdraw(SensorId sensor, const ReadingRange& stretch, HourDigests& gone) const;
  Result<void> replace(std::int64_t chunk, SensorId sensor, std::span<const Reading> left) const;

  Database database_;
};

}  // namespace cohort::sensors
