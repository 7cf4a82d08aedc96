/// The periods and files of a store's volumes. Private to this folder.
#pragma once

#include <compare>
#include <cstdint>
#include <filesystem>
#include <list>
#include <memory>
#include <string>
#include <vector>

#include "sensors/adapters/volume.h"

namespace cohort::sensors {

/// The data that belongs in a volume: one class, with from <= time < to. An event belongs to the
/// time of its start.
struct Period {
  WallTime from;
  WallTime to;
  DataClass which = DataClass::kReadings;
  auto operator<=>(const Period&) const = default;

  /// Returns the UTC day, for readings.
  static Period day_of(WallTime time);
  /// Returns the UTC year, for readings that are too few for a volume of their day.
  static Period year_of(WallTime time);
  /// Returns the UTC month, for results.
  static Period month_of(WallTime time);

  bool overlaps(WallTime first, WallTime last) const { return from <= last && first < to; }
};

/// A row of the catalogue's table of volumes.
struct VolumeInfo {
  std::int64_t id = 0;
  Period period;
  std::int64_t revision = 0;  ///< Zero until the file has been created.
  /// True if the file may have changes that the catalogue lacks.
  bool is_open = false;
  std::int64_t bytes = 0;
  HourDigest total = {};
  std::int64_t first_hour = 0;  ///< Meaningless if `total` is empty.
  std::int64_t first_chunk = 0;
  std::int64_t last_chunk = 0;
  WallTime last_event_end = {};

  /// Returns a name such as "readings-2026-12-31.17.db".
  std::string file_name() const;
};

/// Volumes, sorted by period.
using VolumeList = std::vector<VolumeInfo>;

/// Keeps the most recently used volumes open. For use by one thread.
class VolumeCache {
 public:
  using Opener = Result<Volume> (*)(const std::filesystem::path&);
  VolumeCache(std::filesystem::path folder, Opener opener, std::size_t capacity)
      : folder_(std::move(folder)), opener_(opener), capacity_(capacity) {}

  std::filesystem::path path_of(const VolumeInfo& info) const { return folder_ / info.file_name(); }
  /// Errors: kCorrupt, also if the file is missing; kVersion; kIo.
  Result<std::shared_ptr<Volume>> open(const VolumeInfo& info);
  void close(std::int64_t id);
  /// Closes the volumes that are not listed, because a deleted file keeps its space while it is
  /// open.
  void close_unlisted(const VolumeList& volumes);

 private:
  std::filesystem::path folder_;
  Opener opener_;
  std::size_t capacity_;
  std::list<std::pair<std::int64_t, std::shared_ptr<Volume>>> open_;  ///< Most recent first.
};

}  // namespace cohort::sensors
