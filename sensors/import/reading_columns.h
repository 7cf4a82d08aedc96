/// Decides what each column of a table of readings means, apart from the time columns.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sensors/import/column_content.h"
#include "sensors/import/quality_columns.h"
#include "sensors/import/time_columns.h"

namespace cohort::sensors {

/// The columns that `history export` writes, apart from the times.
enum class Column : std::uint8_t {
  kSensor,
  kValue,
  kTimeError,
  kValueError,
  kQuality,
  kPlantMs,
  kUnit,
  kStation,
  kQuantity
};
inline constexpr std::size_t kColumns = 9;

/// Replaces each letter followed by a combining accent with the composed character, such as "é".
std::string compose_accents(std::string text);

struct ValueColumn {
  std::size_t index = 0;
  /// Last part of the sensor's name, in a table with one column per sensor. Empty for
  /// --value-column.
  std::string name;
  std::string unit;
  bool has_cell_units = false;  ///< True if most of the values are followed by a unit.
  bool is_boolean = false;
};

struct ReadingColumns {
  /// True if the table has one column per sensor instead of the columns "sensor" and "value".
  bool is_wide = false;
  std::array<std::optional<std::size_t>, kColumns> known;
  std::vector<ValueColumn> values;  ///< Never empty.
  /// Columns that say which sensor, probe or tool a row belongs to.
  std::vector<std::size_t> keys;
  QualityColumns qualities;

  std::optional<std::size_t> find(Column column) const {
    return known[static_cast<std::size_t>(column)];
  }
};

/// Maps the columns that are not in `reserved`, and records every decision in `usage`.
/// Errors: kInvalidArgument if there are no values, if a heading is duplicated or looks misspelled,
/// or if a selected column does not exist. May read the table, and rewinds it.
Result<ReadingColumns> map_reading_columns(table::Table& table,
                                           const std::set<std::size_t>& reserved,
                                           const ReadingOptions& options, const RowTime& time_of,
                                           table::ColumnUsage& usage, Remarks& remarks);

}  // namespace cohort::sensors
