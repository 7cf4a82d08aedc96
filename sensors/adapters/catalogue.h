/// The store's main file: sensors, the list of volumes, the journal and the horizons
/// (sensors/store/sensor-store.md). A volume's changes count only once the catalogue records them.
/// Private to this folder.
#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <vector>

#include "sensors/adapters/volume_list.h"

namespace cohort::sensors {

struct Horizon {
  WallTime complete_from;
  WallTime accepts_from;
  std::uint64_t expired_sum = 0;  ///< The expired data's part of ClassUsage::lifetime_sum.
  bool is_expiring = false;       ///< True until the data before `accepts_from` has been deleted.
  std::uint64_t sum_before_expiry = 0;  ///< ClassUsage::lifetime_sum when that deletion began.

  /// Advances the horizon past data whose checksum is unknown. The checksum changes all the same,
  /// so that a member with the same remaining data cannot conclude that it has missed nothing.
  void move_past_unknown_data(WallTime time) {
    if (time <= complete_from) return;
    complete_from = time;
    expired_sum += static_cast<std::uint64_t>(time.ns);
  }

  static void pack(auto& io, auto& x) {
    io(x.complete_from, x.accepts_from, x.is_expiring);
    io.fixed(x.expired_sum), io.fixed(x.sum_before_expiry);
  }
};

/// How far a store of format 3 has been converted.
struct ConversionState {
  std::string source;       ///< Fingerprint of the old files; empty if there were none.
  bool is_first = false;    ///< True until the first conversion has been verified.
  bool is_complete = true;  ///< True if all of `source` has been copied and verified.
  std::int64_t volume = 0;  ///< Old volume in which to continue.
  std::int64_t chunk = 0;   ///< Last chunk of that volume that has been copied.
  std::int64_t resume = 0;  ///< StoredChunk::resume for the chunks that follow.

  static void pack(auto& io, auto& x) {
    io.text(200, x.source), io(x.is_first, x.is_complete, x.volume, x.chunk, x.resume);
  }
};

struct StoreState {
  std::int64_t last_chunk = 0;
  std::int64_t last_expired_chunk = 0;  ///< No chunk with a higher number has expired.
  std::int64_t withdrawn = 0;           ///< The newest withdrawal that is complete.
  PerClass<Horizon> horizons;
  RetentionClock clock;
  bool is_upgraded = false;  ///< See Store::finish_upgrade().
  ConversionState conversion;
  std::int64_t scanned_volume = 0;  ///< Position of the search for corrupt chunks.
  std::int64_t scanned_chunk = 0;

  static void pack(auto& io, auto& x) {
    io(x.last_chunk, x.last_expired_chunk, x.withdrawn, x.horizons, x.clock, x.is_upgraded);
    io(x.conversion, x.scanned_volume, x.scanned_chunk);
  }
};

/// A sensor and the totals of its chunks. Readings that are only in the journal are not counted.
struct SensorRow {
  SensorInfo info;
  std::int64_t readings = 0;
  std::uint64_t bad = 0;
  std::uint64_t duplicates = 0;
  std::int64_t max_time_error_ns = 0;
  std::optional<Reading> newest = {};  ///< The reading with the latest timestamp.
};

/// A range whose readings were lost to corruption. Sensor zero stands for the runs of all stations.
struct Damage {
  std::int64_t id = 0;
  SensorRange range;
};

/// A row of the journal: readings in their order of arrival, or a range of copied chunks.
struct JournalRow {
  std::int64_t id = 0;
  ReadingBatch readings = {};
  std::int64_t first_chunk = 0;  ///< Zero for a row of readings.
  std::int64_t last_chunk = 0;
};

/// Journal rows that went into chunks together.
struct Sealing {
  std::int64_t batch = 0;  ///< The last of these rows.
  std::int64_t after_chunk = 0;
  std::int64_t last_chunk = 0;
};

/// Errors of all functions: kIo, kCorrupt.
class Catalogue {
 public:
  /// Number of journal rows that are kept after they are sealed, for forwarders.
  static constexpr std::int64_t kBatchesKept = 256;

  /// Opens the file in `folder`, or creates it. Errors: also kVersion.
  static Result<Catalogue> open(const std::filesystem::path& folder);
  static Result<Catalogue> open_to_read(const std::filesystem::path& folder);

  /// Runs `steps` atomically. Outside a transaction, each change is committed by itself.
  Result<void> transaction(const std::function<Result<void>()>& steps) const {
    return in_transaction(database_, steps);
  }
  /// Runs `steps` on a snapshot, whatever is written meanwhile.
  Result<void> snapshot(const std::function<Result<void>()>& steps) const;
  /// Counts a sync point, and returns its number and the previous one's time.
  Result<std::pair<std::int64_t, WallTime>> add_sync_point(WallTime now);
  /// Makes all committed changes survive a power failure.
  Result<void> sync() const { return sync_log(database_); }

  /// Returns a random positive number that identifies this store.
  Result<std::int64_t> store_id() const { return database_.integer("SELECT store FROM state"); }
  Result<StoreState> state() const;
  Result<void> save(const StoreState& state) const;
  /// Returns the slices of the readings in chunks, whether sealed or copied from another store.
  Result<SliceSums> slices() const;
  Result<void> add_slices(SliceRing added) const;
  Result<void> clear_slices() const { return database_.run("DELETE FROM slices"); }

  /// Returns the sensors, sorted by their IDs, which start at 1.
  Result<std::vector<SensorRow>> sensors() const;
  Result<void> save(const std::map<SensorId, const SensorRow*>& sensors) const;

  Result<VolumeList> volumes() const;
  /// Adds an open volume, and returns its ID.
  Result<std::int64_t> add_volume(const Period& period) const;
  Result<void> mark_open(const VolumeInfo& volume) const;
  Result<void> save(const VolumeInfo& volume, const VolumeContents& contents) const;
  Result<void> remove_volume(std::int64_t id) const;
  Result<HourDigests> hours_of(std::int64_t volume) const;
  Result<ReadingCounts> sensors_of(std::int64_t volume) const;

  Result<void> append(const JournalRow& row);
  /// Visits the rows after `batch` in ascending order, until the visitor returns false.
  Result<void> visit_journal(std::int64_t batch,
                             const std::function<bool(const JournalRow&)>& visitor) const;
  /// Records that all rows up to `batch` are in the chunks up to `last_chunk`, and deletes all but
  /// the last `kept` rows.
  Result<void> seal(std::int64_t batch, std::int64_t last_chunk, const SliceSums& slices,
                    std::int64_t kept) const;
  Result<std::int64_t> sealed_batch() const;
  Result<std::optional<Sealing>> sealing_after(std::int64_t batch) const;

  Result<std::vector<std::int64_t>> changed_hours() const;
  Result<void> set_changed(std::int64_t hour, bool is_changed) const;

  Result<std::vector<Damage>> damage() const;
  Result<void> add_damage(const SensorRange& range) const;
  Result<void> remove_damage(std::int64_t last) const;

 private:
  explicit Catalogue(Database database) : database_(std::move(database)) {}
  Result<Bytes> blob(const std::string& sql) const;

  Database database_;
  std::optional<Statement> append_;  ///< Prepared on first use.
};

}  // namespace cohort::sensors
