/// Applies batches of changes to the files of the sensor store, and keeps them within their size.
/// Private to this folder; used by the writing thread only.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <utility>
#include <vector>

#include "sensors/adapters/catalogue.h"
#include "sensors/adapters/sqlite_store.h"

namespace cohort::sensors {

struct StoreSize {
  std::int64_t readings_kept = 0;  ///< the oldest of ten files goes when there are more
  std::size_t sealed_at = 0;       ///< a sensor's new readings become a chunk
};

/// The effect of one batch, for threads that read beside it.
struct Written {
  std::vector<SensorId> changed;  ///< Sensors whose state has changed.
};

/// The readings that are on disk but in no chunk yet. Only the writer changes them, so it can read
/// them without the lock.
struct SharedTails {
  std::mutex mutex;
  Tails readings;
};

class StoreWriter {
 public:
  /// Errors: kCorrupt, kVersion, kIo.
  static Result<StoreWriter> open(const std::filesystem::path& path, const StoreSize& size);

  /// Errors: kIo, kCorrupt; then the writer must not be used again.
  Result<Written> write(const std::vector<Change>& batch);
  /// For want of room: the oldest file goes. If there is one only, the next write begins another,
  /// so that it can go the next time. Errors: as write().
  Result<void> give_up_oldest();

  /// As SqliteOptions says.
  void watch(std::function<void(StoreWork)> on_work) { on_work_ = std::move(on_work); }

  std::int64_t withdrawn() const { return catalogue_.withdrawn(); }
  const SensorStates& states() const { return states_; }
  const std::shared_ptr<SharedTails>& tails() const { return tails_; }
  std::vector<std::int64_t> volumes() const;
  StoreDigest digest() const;

 private:
  /// A file that is full.
  struct Full {
    std::int64_t number = 0;
    Volume volume;
    std::map<SensorId, Stored> stored;
    HourDigests hours;
  };
  StoreWriter(Catalogue catalogue, Volume volume, const StoreSize& size)
      : catalogue_(std::move(catalogue)), volume_(std::move(volume)), size_(size) {}

  void begin(StoreWork work) const {
    if (on_work_) on_work_(work);
  }
  Result<void> load(const std::vector<std::int64_t>& volumes);
  Result<void> load_newest();
  Result<std::optional<Reading>> newest_until(SensorId sensor, WallTime until);
  void count(const std::map<SensorId, Stored>& stored);
  Result<bool> take(const ReadingChange& change);
  void publish_staged();
  void update_states(const Change& change, Written& written);
  Result<bool> is_in_chunks(SensorId sensor, WallTime time);
  Result<void> read_chunk(std::int64_t volume, std::int64_t chunk);
  Result<void> find_places(std::int64_t number, const Volume& volume);
  Result<void> withdraw(const Withdrawal& withdrawal);
  Result<void> recount();
  bool is_full() const;
  Result<void> seal();
  Result<void> begin_volume();
  Result<void> drop_oldest();
  Result<void> leave_gaps(std::int64_t volume);
  std::int64_t kept() const;

  std::function<void(StoreWork)> on_work_;
  Catalogue catalogue_;
  Volume volume_;  ///< that is written to
  StoreSize size_;
  std::int64_t number_ = 0;
  std::vector<Full> full_;
  SensorStates states_;
  std::shared_ptr<SharedTails> tails_ = std::make_shared<SharedTails>();
  Tails staged_;  ///< The current batch's readings, which become visible once they are on disk.
  std::size_t max_tail_size_ = 0;
  bool has_recounted_ = false;  ///< True if a deletion may have changed the state of any sensor.
  SliceRing slices_;
  HourDigests hours_;  ///< of volume_ and the tails
  std::int64_t in_tails_ = 0;
  std::int64_t in_volume_ = 0;
  bool begins_early_ = false;  ///< the next sealing begins a new file
  /// The chunks that there are, by volume.
  std::map<std::int64_t, std::map<SensorId, std::vector<ChunkPlace>>> places_;
  struct {
    std::int64_t volume = 0;
    std::int64_t chunk = 0;
    std::vector<Reading> readings;
  } read_;                                  ///< the chunk that was looked at last
  std::map<SensorId, WallTime> sealed_to_;  ///< the newest moment that is in a chunk
};

}  // namespace cohort::sensors
