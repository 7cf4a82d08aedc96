/// Reads and writes sensor stores of format 3 (releases 0.1 to 0.3), independently of the product's
/// conversion.
#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "sensors/store/store.h"

namespace cohort::sensors {

/// Contents of a store, whatever its format.
struct StoreContents {
  std::map<std::string, std::map<WallTime, Reading>> readings;  ///< Omits sensors without readings.
  HourDigests events;
  bool operator==(const StoreContents&) const = default;

  HourDigests hours() const;
};

StoreContents read_contents(const StoreView& store);
/// Reads a store of format 3. May checkpoint its files.
StoreContents read_legacy_contents(const std::filesystem::path& path);

struct NamedReading {
  std::string sensor;  ///< STATION.QUANTITY
  Reading reading;
};

/// Creates a store of format 3. No file stays open between calls.
class LegacyWriter {
 public:
  explicit LegacyWriter(std::filesystem::path path);

  /// Adds a batch to the journal of the newest volume.
  void append(const std::vector<NamedReading>& batch);
  /// Turns the pending batches into chunks, and empties the journal.
  void seal();
  /// Seals, and starts another volume.
  void add_volume();
  /// Requires: the event's sensor, if any, has readings.
  void add_event(const Event& event);
  void set_kept_from(WallTime time);
  void set_withdrawn(std::int64_t number);
  std::filesystem::path volume_path(int number) const;

 private:
  std::int64_t sensor_id(const std::string& name);

  std::filesystem::path path_;
  std::map<std::string, std::int64_t> sensors_;
  std::map<std::int64_t, std::map<WallTime, Reading>> pending_;
  int volume_ = 0;
  std::int64_t batch_ = 0;
};

}  // namespace cohort::sensors
