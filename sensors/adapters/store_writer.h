/// Applies changes to the files of the sensor store, and keeps them within their limits. Private to
/// this folder; used by the writing thread only.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <vector>

#include "sensors/adapters/shared_state.h"
#include "sensors/adapters/sqlite_store.h"
#include "sensors/adapters/volume_set.h"

namespace cohort::sensors {

class Format3Store;

/// Errors of all functions: kIo, kCorrupt. Pass them to explain(), and then open a new writer.
/// Every operation can be repeated after an error or a crash.
class StoreWriter {
 public:
  /// Recovers from any crash. Errors: also kVersion.
  static Result<std::unique_ptr<StoreWriter>> open(const SqliteOptions& options);

  const std::shared_ptr<SharedState>& shared() const { return shared_; }
  std::vector<SensorInfo> sensors() const;
  /// If a corrupt volume caused `error`, sets that volume aside and returns a kIo error.
  Error explain(Error error);

  /// Writes all changes other than tasks. Events become visible before readings.
  Result<void> write(std::span<const Change> changes);
  Result<StoreDigest> digest(HourPage page);
  Result<void> mark_summarized(std::int64_t hour, std::uint64_t change);

  // ---- store_chunks.cpp
  Result<void> add_copies(const Store::SensorChunks& chunks);
  Result<void> withdraw(const Withdrawal& withdrawal);

  // ---- store_expiry.cpp
  Result<void> apply_limits();
  /// Expires a tenth of the readings, for a disk that is short of space.
  Result<void> give_up_oldest();
  /// Accepts old data again in the classes that are well within their limits.
  Result<void> reopen_past();
  Result<void> adopt_horizon(DataClass which, WallTime horizon, std::uint64_t correction);

  // ---- store_repair.cpp
  /// Does one step of the periodic work.
  Result<void> maintain();
  Result<void> resolve_damage(std::int64_t last, bool is_repaired);

  // ---- store_conversion.cpp
  /// Copies what the store of format 3 has and this one lacks. Returns false if this store is the
  /// result of an unfinished conversion that must start again. Requires: nothing is queued.
  Result<bool> convert();
  Result<void> finish_upgrade();

 private:
  /// The timestamps of a sensor's chunks within [from, to].
  struct KnownTimes {
    WallTime from{1};
    WallTime to;
    std::vector<WallTime> times = {};
  };
  struct Sensor {
    SensorRow row;
    DigestSeed seed = {};
    DataClass which = DataClass::kReadings;
    std::uint64_t pending_bad = 0;
    KnownTimes known = {};
  };
  /// Readings to store as chunks. None of them is in a chunk yet.
  struct NewChunks {
    std::map<SensorId, const Tail*> series;          ///< None is empty.
    std::map<SensorId, std::vector<Chunk>> encoded;  ///< Each within one hour.
    std::int64_t resume = 0;                         ///< See StoredChunk::resume.
  };
  /// An amount of data.
  struct Load {
    double bytes = 0;
    double items = 0;
  };
  using Step = std::function<Result<void>()>;

  StoreWriter(SqliteOptions options, VolumeSet volumes);
  /// Makes the catalogue durable, and reports the sync point.
  Result<void> sync();
  Catalogue& catalogue() { return volumes_.catalogue(); }
  Sensor& at(SensorId sensor) { return sensors_.at(index_of(sensor)); }
  Seeds seeds() const;
  void begin(StoreWork work) const;
  void log(const std::string& text) const;
  WallTime wall_now() const;

  Result<void> load();
  Result<void> recover_volumes();
  Result<void> replay_journal();
  void declare(SensorId sensor, const SensorInfo& info);
  Result<void> write_events(std::span<const EventChange* const> events);
  Result<ReadingBatch> take(const ReadingBatch& batch);
  void add_to_tails(ReadingBatch& batch);
  void note_reading(SensorId sensor, const Reading& reading, WallTime present);
  void reject(DataClass which, WallTime time, const HourDigest& digest);
  /// Marks hours before their data changes. Call settle_changes() once the change is visible.
  Result<void> mark_changed(const std::set<std::int64_t>& hours);
  /// Numbers the marked hours again, so that statistics computed meanwhile do not count.
  void settle_changes();
  Result<std::set<std::int64_t>> hours_affected_by(std::span<const Change> changes);
  /// Adds the hours of new readings to protected_hours_, and those in which their runs start.
  void protect_hours(std::span<const Change> changes);
  Result<PerClass<HourDigests>> hours_in(HourPage page);
  Result<void> save(const VolumeSet::Delta& delta);
  /// Commits the open volumes, and `step` with them. The caller must then publish().
  Result<void> commit(const Step& step = nullptr);
  enum class Tails : bool { kKeep, kClear };
  void publish(Tails tails = Tails::kKeep);

  // ---- store_chunks.cpp
  std::size_t max_pending() const;
  Result<void> seal(std::int64_t batches_kept = Catalogue::kBatchesKept);
  Result<void> write_chunks(NewChunks chunks, const Step& step);
  void count_chunk(const StoredChunk& stored, const std::optional<Reading>& newest);
  Result<void> write_copies(NewChunks chunks, SeriesBySensor series);
  Result<bool> is_vacant(const SensorRange& range);
  Result<void> look_up(SensorId sensor, WallTime time);
  Result<std::vector<Reading>> read_chunk(const VolumeInfo& info, std::int64_t chunk);
  Result<std::optional<Reading>> find_newest(SensorId sensor, WallTime until);
  Result<void> reset_newest(SensorId sensor);
  Result<void> remove_readings(const std::vector<SensorRange>& ranges);
  Result<std::int64_t> remove_from(const std::set<Period>& periods,
                                   const std::function<Result<Removal>(Volume&)>& action);

  // ---- store_expiry.cpp
  ClassUsage usage(DataClass which) const;
  Load sealed_load(DataClass which) const;
  WallTime complete_from(DataClass which) const;
  WallTime accepts_from(DataClass which) const;
  WallTime age_cutoff(DataClass which) const;
  WallTime latest_now() const;
  void advance_clock();
  Result<void> apply_limits(DataClass which);
  Result<WallTime> find_cut(DataClass which, Load excess);
  Result<WallTime> find_cut_within(std::int64_t hour, double share);
  Result<void> expire(DataClass which, WallTime time);
  Result<void> finish_expiry(DataClass which);

  // ---- store_repair.cpp
  Result<void> check_suspects();
  Result<void> scan();
  Result<void> discard_if_corrupt(Result<void> outcome);
  Result<void> discard_volume(std::int64_t id, const Error& why);
  Result<void> discard_chunk(std::int64_t volume, std::int64_t chunk);
  Result<void> forget_lost_data();
  Result<void> publish_damage();

  // ---- store_conversion.cpp
  Result<void> copy_catalogue(const Format3Store& old, std::map<SensorId, SensorId>& ids);
  Result<void> copy_volume(const Format3Store& old, std::int64_t number,
                           const std::map<SensorId, SensorId>& ids);
  Result<void> verify_conversion(const Format3Store& old);
  Result<void> complete_conversion(const Format3Store& old,
                                   const std::map<SensorId, SensorId>& ids);

  const SqliteOptions options_;
  VolumeSet volumes_;
  StoreState state_;
  bool is_state_saved_ = true;
  bool is_recovered_ = false;
  std::vector<Sensor> sensors_;  ///< Indexed by index_of().
  std::set<SensorId> unsaved_sensors_;
  std::shared_ptr<SharedState> shared_ = std::make_shared<SharedState>();

  std::int64_t last_batch_ = 0;
  std::int64_t sealed_batch_ = 0;
  std::int64_t first_batch_ = 0;  ///< The last batch before this process opened the store.
  PerClass<HourDigests> pending_hours_;
  std::size_t pending_readings_ = 0;
  std::size_t pending_sensors_ = 0;
  std::size_t known_times_ = 0;  ///< Number of timestamps in all KnownTimes.
  SliceRing reading_slices_;
  SliceRing event_slices_;
  std::uint64_t last_change_ = 0;  ///< For ChangedHours.
  std::set<std::int64_t> unsettled_hours_;
  /// The changed hours that no limit may expire, each with the first change that has not been
  /// summarized. Copies protect no hour, because their source summarizes its own readings.
  ChangedHours protected_hours_;

  std::optional<MonotonicTime> clock_time_;  ///< When the retention clock was last advanced.
  std::int64_t maintenance_steps_ = 0;
  std::int64_t next_scan_step_ = 0;
  bool has_whole_scan_ = false;  ///< True if the current scan began in this process.
};

}  // namespace cohort::sensors
