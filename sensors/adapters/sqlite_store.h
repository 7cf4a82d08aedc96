/// The store in SQLite files (sensors/store/sensor-store.md), written by a thread of its own so
/// that a slow disk never delays the receiver of readings.
#pragma once

#include <filesystem>
#include <memory>
#include <string_view>

#include "sensors/store/store.h"

namespace cohort::sensors {

/// What the writing thread is at.
enum class StoreWork : std::uint8_t {
  kNothing = 0,
  kAppending = 1,   ///< Writing events, or readings to the journal.
  kSealing = 2,     ///< Writing chunks to volumes.
  kCommitting = 3,  ///< Recording changed volumes in the catalogue.
  kExpiring = 4,
  kWithdrawing = 5,
  kConverting = 6,  ///< Copying a part of a store of format 3.
};

/// What a disk that is short of room asks of the store.
enum class RoomDemand : std::uint8_t {
  kNothing = 0,
  kGiveUpOldest = 1,  ///< The oldest tenth of the readings expires.
  kWait = 2,          ///< nothing is written, as if the disk was full
};

/// A point at which a store had everything on disk.
struct SyncPoint {
  std::int64_t store = 0;   ///< The store's ID.
  std::int64_t number = 0;  ///< Counts the store's sync points from 1.
  WallTime at;
  WallTime previous_at;  ///< Zero for the first one.
};

struct SqliteOptions {
  /// Name of the store, such as `sensors.db`. Its files are in store_folder(path). A store of
  /// format 3 at this path is converted.
  std::filesystem::path path;
  PerClass<RetentionLimits> limits = {};
  /// Number of pending readings at which they are sealed into chunks. Zero for the default.
  std::size_t sealed_at = 0;
  /// Called by the writing thread as each work begins; may be empty.
  std::function<void(StoreWork)> on_work = nullptr;
  /// Asked by the writing thread before each batch; may be empty.
  std::function<RoomDemand()> demand = nullptr;
  /// Receives messages about conversion, expiry and corruption, from any thread; may be empty.
  std::function<void(std::string_view)> log = nullptr;
  /// Replacements for the host's clocks, called from any thread; may be empty.
  std::function<WallTime()> wall_now = nullptr;
  std::function<MonotonicTime()> monotonic_now = nullptr;
  /// Interval between the steps of the search for corrupt chunks, and between age checks.
  Duration maintenance_interval = seconds(1);
  /// Called by the writing thread before it answers digest(); may be empty.
  std::function<void(const SyncPoint&)> on_sync = nullptr;
};

/// Returns the folder that holds all files of the store at `path`.
std::filesystem::path store_folder(const std::filesystem::path& path);

/// To be called from one thread. What append() was given is readable after a tenth of a second, or
/// after flush(). If the disk is full, or fails, it is tried again each second, and readings wait
/// in memory: of more than limits::kQueuedReadings the oldest go, and are a gap. Corrupt volumes
/// are set aside (see needs()). If the catalogue is corrupt, every call returns kCorrupt: stop.
class SqliteStore final : public Store {
 public:
  /// Opens or creates the store. Errors: kIo, kCorrupt (no sensor store), kVersion.
  /// Blocks: for the journal, and for a conversion if one is needed.
  static Result<std::unique_ptr<SqliteStore>> open(const SqliteOptions& options);
  /// Writes what is queued and closes the files.
  ~SqliteStore() override;

  Result<SensorId> declare(const SensorInfo& info) override;
  Result<void> append(SensorId sensor, const Reading& reading) override;
  Result<void> append_chunks(SensorChunks chunks) override;
  Result<void> append_event(const Event& event) override;
  Result<void> append_progress(const std::map<SensorId, Progress>& progress) override;
  Result<void> withdraw(const Withdrawal& withdrawal) override;
  std::int64_t withdrawn() const override;
  bool is_withdrawing() const override;
  /// Also applies the retention limits.
  Result<void> flush() override;
  std::future<Result<StoreDigest>> digest(HourPage page = {}) override;
  void adopt_horizon(DataClass which, WallTime horizon, std::uint64_t correction) override;
  StoreNeeds needs() const override;
  void resolve_damage(std::int64_t last_damage, bool is_repaired) override;
  void mark_summarized(std::int64_t hour, std::uint64_t change) override;
  void finish_upgrade() override;
  /// Why the store cannot be written now; empty: it can.
  std::optional<Error> trouble() const;

  SensorIds sensors_from(const std::string& first, std::size_t limit) const override;
  SensorState state(SensorId sensor) const override;
  WallTime complete_from(DataClass which) const override;
  ChangedHours changed_hours(std::int64_t first, std::int64_t last) const override;
  Result<void> visit_runs(SensorId sensor, WallTime from, WallTime to, const Offer& offer,
                          const Visitor& visitor) const override;
  Result<std::vector<Chunk>> read_chunks(SensorId sensor, WallTime from,
                                         WallTime to) const override;
  Result<std::vector<Event>> events(WallTime from, WallTime to, const EventFilter& filter,
                                    std::size_t limit) const override;

 private:
  struct Parts;
  explicit SqliteStore(std::unique_ptr<Parts> parts);
  std::unique_ptr<Parts> parts_;
};

}  // namespace cohort::sensors
