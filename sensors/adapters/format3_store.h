/// Read-only access to the files of releases 0.1 to 0.3, for their conversion
/// (sensors/store/sensor-store.md#format-3). Private to this folder.
#pragma once

#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sensors/adapters/catalogue.h"

namespace cohort::sensors {

/// Errors of all functions: kIo, kCorrupt, kVersion, and those of the visitors.
class Format3Store {
 public:
  /// Returns nullopt if there is no store at `path`.
  static Result<std::optional<Format3Store>> open(const std::filesystem::path& path);
  /// Deletes the store's files, its catalogue first.
  static void remove(const std::filesystem::path& path);

  /// Returns a text that changes whenever an older release adds or withdraws data.
  const std::string& fingerprint() const { return fingerprint_; }
  std::int64_t withdrawn() const { return withdrawn_; }
  /// Returns the time before which data may have been deleted.
  WallTime kept_from() const { return kept_from_; }
  /// Returns the sensors. Their counters cover only deleted and rejected readings.
  const std::map<SensorId, SensorRow>& sensors() const { return sensors_; }
  /// Returns the numbers of the volumes, in their order of arrival.
  const std::vector<std::int64_t>& volumes() const { return volumes_; }

  Result<void> visit_events(const std::function<Result<void>(EventChange)>& visitor) const;

  struct OldChunk {
    std::int64_t id = 0;
    SensorRange range;
    std::vector<Reading> readings;  ///< Empty if the chunk is corrupt.
    /// True if all earlier chunks arrived before this one and all later ones.
    bool starts_sealing = false;
  };
  /// Visits a volume's chunks whose IDs are above `after`, in ascending order.
  Result<void> visit_chunks(std::int64_t volume, std::int64_t after,
                            const std::function<Result<void>(OldChunk)>& visitor) const;
  /// Visits a volume's batches that are in no chunk.
  Result<void> visit_journal(std::int64_t volume,
                             const std::function<Result<void>(ReadingBatch)>& visitor) const;

 private:
  Format3Store(std::filesystem::path path, Database catalogue)
      : path_(std::move(path)), catalogue_(std::move(catalogue)) {}
  Result<void> load();
  /// Returns nullopt if the volume's creation was interrupted.
  Result<std::optional<Database>> open_volume(std::int64_t number) const;

  std::filesystem::path path_;
  Database catalogue_;
  std::string fingerprint_;
  std::int64_t withdrawn_ = 0;
  WallTime kept_from_;
  std::map<SensorId, SensorRow> sensors_;
  std::vector<std::int64_t> volumes_;
};

}  // namespace cohort::sensors
