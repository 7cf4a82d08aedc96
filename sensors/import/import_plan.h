/// Plans an import: maps lines to sensors, finds the readings that are already stored, and records
/// what is skipped. Does no I/O.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "sensors/import/reading_table.h"
#include "sensors/protocol/members.h"
#include "sensors/store/withdrawal.h"

namespace cohort::sensors {

/// The readings of one sensor.
class SensorImport {
 public:
  SensorImport(SensorInfo info, bool is_new, std::int64_t line)
      : info_(std::move(info)), is_new_(is_new), line_(line) {}

  const SensorInfo& info() const { return info_; }
  bool is_new() const { return is_new_; }      ///< true if the sensor is not in the store
  std::int64_t line() const { return line_; }  ///< first line that names the sensor
  void set_unit(std::string unit) { info_.unit = std::move(unit); }
  void add(const ImportedReading& imported, const std::string& file = {});
  /// Returns the first file that names the sensor. Requires: add() was called, but not reconcile().
  const std::string& file() const { return files_.front().name; }
  /// Returns the time range of stored readings that reconcile() needs. Requires: add() was called.
  std::pair<WallTime, WallTime> span() const;

  /// Compares the file's readings with `stored`, the store's readings in span() sorted by time.
  /// Readings that share a low-resolution timestamp keep their order and are spaced 1 ns apart.
  /// If a value differs from that in the store or in an earlier file, the earlier value is kept.
  /// Errors: kInvalidArgument if two lines of a file have different values for the same exact time.
  Result<void> reconcile(const std::vector<Reading>& stored, Remarks& remarks);

  // ---- results of reconcile()
  // Returns the readings to add, sorted by time.
  const std::vector<Reading>& readings() const { return added_; }
  /// Returns time ranges that cover the new readings and contain no stored ones.
  const std::vector<ReadingRange>& stretches() const { return stretches_; }
  std::size_t known() const { return known_; }  ///< number of duplicate readings

 private:
  struct Row {
    Reading reading;
    std::int64_t line = 0;
    std::int64_t unit_ns = 1;
  };
  using Rows = std::vector<Row>;
  struct FileRows {
    std::string name;
    Rows rows;  ///< The sensor's rows, in file order.
  };
  class TimeIndex;

  Result<void> reconcile_file(const Rows& rows, TimeIndex& times, Remarks& remarks);
  bool overlaps(const Rows& rows, const TimeIndex& times) const;
  void report_conflict(const Row& row, const Reading& kept, Remarks& remarks) const;
  Result<void> reconcile_exact(const Row& row, TimeIndex& times, Remarks& remarks);
  void reconcile_coarse(Rows::const_iterator first, Rows::const_iterator last, bool is_overlap,
                        TimeIndex& times, Remarks& remarks);
  void find_ranges(const std::vector<Reading>& stored);

  SensorInfo info_;
  bool is_new_;
  std::int64_t line_;
  std::vector<FileRows> files_;
  std::vector<Reading> added_;
  std::vector<ReadingRange> stretches_;
  std::size_t known_ = 0;
};

class ImportPlan {
 public:
  /// Creates an empty plan. `known` contains the store's sensors, keyed by display name.
  /// `default_station` is assigned to new sensors that have no station.
  explicit ImportPlan(const std::map<std::string, SensorInfo>& known,
                      std::string default_station = {});

  /// Sets the name of the file that the following readings come from.
  void begin_file(std::string name) { file_ = std::move(name); }

  /// Adds a reading from the file.
  /// Errors: kInvalidArgument if the sensor is unknown and not fully described, or if its unit
  /// differs from the unit in the store or on an earlier line; kLimit if the store has no room
  /// for the reading or its sensor.
  Result<void> add(const ImportedReading& imported);

  std::vector<SensorImport>& sensors() { return sensors_; }
  const std::vector<SensorImport>& sensors() const { return sensors_; }
  std::int64_t readings() const { return readings_; }  ///< number of readings in the files
  WallTime first() const { return first_; }
  WallTime last() const { return last_; }
  bool uses_default_station() const { return uses_default_station_; }

 private:
  Result<std::size_t> find(const SensorInfo& imported, std::int64_t line);
  Result<void> merge(SensorImport& sensor, const SensorInfo& info) const;
  Result<void> add_sensor(SensorInfo info, bool is_new, std::int64_t line);

  /// The store's sensors, keyed by name as normalized by compose_accents().
  std::map<std::string, SensorInfo> known_;
  std::size_t stored_sensors_;
  std::size_t new_sensors_ = 0;
  std::string default_station_;
  bool uses_default_station_ = false;
  std::string file_;
  std::vector<SensorImport> sensors_;
  /// Maps the sensor name, station and unit given in the file to an index into `sensors_`.
  std::map<std::tuple<std::string, std::string, std::string>, std::size_t, std::less<>> places_;
  std::int64_t readings_ = 0;
  WallTime first_{limits::kTimeNs};
  WallTime last_;
};

}  // namespace cohort::sensors
