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

/// The columns that describe runs, by heading. All but `run_column` are optional.
struct RunOptions {
  std::string run_column = {};  ///< Empty if the file has no runs.
  std::string step_column = {};
  std::string recipe_column = {};
  std::string lot_column = {};
  std::string wafer_column = {};
  std::string label_column = {};
  std::string recipe = {};  ///< Recipe of all runs, if there is no `recipe_column`.
  /// Start of the first run. If set, the time column counts from the start of each run.
  std::optional<WallTime> start = {};
};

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
  std::vector<std::string> ignored_columns = {};
  RunOptions runs = {};
};

}  // namespace cohort::sensors
