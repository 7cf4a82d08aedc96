/// The options of `history import` that control how a file is read.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sensors/table/table.h"
#include "sensors/zone/time_zone.h"

namespace cohort::sensors {

/// A tool's log format as the user writes it: the values of each option, by its name without
/// dashes. A flag has the value "true". See layout.h.
using Layout = std::map<std::string, std::vector<std::string>, std::less<>>;

/// The value that turns off the detection of a column or of the header.
inline constexpr std::string_view kNoneValue = "none";

/// One of the two occurrences of a local time when the clocks go back.
enum class Occurrence : bool { kFirst, kSecond };

/// The columns that describe runs. All are optional.
struct RunOptions {
  std::string run_column = {};
  std::string step_column = {};
  std::string recipe_column = {};
  std::string lot_column = {};
  std::string wafer_column = {};
  std::string label_column = {};
  std::string recipe = {};  ///< Recipe of all runs, if there is no `recipe_column`.
  /// Start of the first run. If set, the time column counts from the start of each run.
  std::optional<WallTime> start = {};
  bool is_start_fallback = false;  ///< True if `start` applies only to files without timestamps.
  bool is_per_file = false;        ///< True if each file is one run, named after the file.

  bool has_runs() const { return !run_column.empty() || is_per_file || start; }
};

/// Origin of a time column: the time that its value zero stands for.
struct TimeOrigin {
  std::int64_t local_ns = 0;               ///< Time since 1970, without applying the UTC offset.
  std::optional<int> offset_minutes = {};  ///< Unset for local time.
};

/// Columns are specified by heading or by letter. Whatever is left empty is detected.
struct ReadingOptions {
  table::TableOptions format = {};  ///< Sheet and cell formats. The row tests are not used.
  /// Station of the sensors. If empty, tables with one column per sensor are rejected.
  std::string station = {};
  std::vector<std::string> columns = {};  ///< Sensor columns to import; empty for all.
  std::string time_column = {};           ///< The time column, or kNoneValue.
  /// Fixed offset or named zone for times that have no offset. At most one is set.
  std::optional<int> zone_minutes = {};
  std::shared_ptr<const TimeZone> zone = {};
  /// Occurrence to use where the order of the rows does not determine it.
  std::optional<Occurrence> repeated_hour = {};
  std::vector<std::string> missing = {};  ///< Additional missing-value markers.
  std::vector<std::string> ignored_columns = {};
  RunOptions runs = {};
  bool is_zone_fallback = false;  ///< True if a zone in the heading takes precedence.

  /// Further time columns. Each applies to the columns on its right.
  std::vector<std::string> more_time_columns = {};
  std::string date_column = {};
  std::string millisecond_column = {};
  std::string time_format = {};  ///< See parse_formatted_time().
  std::string time_unit = {};    ///< See time_unit_ns().
  std::optional<TimeOrigin> time_origin = {};

  std::vector<std::string> sensor_columns = {};  ///< Columns that form the sensor names.
  std::string value_column = {};  ///< The values of a table with one row per reading.
  std::string unit_column = {};
  std::vector<std::string> quality_columns = {};
  std::vector<std::string> good_qualities = {};  ///< Codes of good readings, or "opc".
};

}  // namespace cohort::sensors
