/// The options of `history import` that control how a file is read.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sensors/table/table.h"
#include "sensors/zone/time_zone.h"

namespace cohort::sensors {

/// One of the two occurrences of a local time when the clocks go back.
enum class Occurrence : bool { kFirst, kSecond };

struct ReadingOptions {
  table::TableOptions format = {};  ///< Sheet and cell formats. The row tests are not used.
  /// Station of the sensors. If empty, tables with one column per sensor are rejected.
  std::string station = {};
  std::vector<std::string> columns = {};  ///< Sensor columns to import; empty for all.
  std::string time_column = {};           ///< Heading of the time column; empty to detect it.
  /// Fixed offset or named zone for times that have no offset. At most one is set.
  std::optional<int> zone_minutes = {};
  std::shared_ptr<const TimeZone> zone = {};
  /// Occurrence to use where the order of the rows does not determine it.
  std::optional<Occurrence> repeated_hour = {};
  std::vector<std::string> missing = {};  ///< Additional missing-value markers.
};

}  // namespace cohort::sensors
