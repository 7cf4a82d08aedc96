/// Examines the content of columns for signs of what they mean.
#pragma once

#include <cstdint>
#include <functional>
#include <limits>
#include <map>
#include <optional>
#include <string_view>
#include <vector>

#include "sensors/table/table.h"

namespace cohort::sensors {

/// Returns a number that orders rows by time, or nullopt if the row has no valid time.
using RowTime = std::function<std::optional<std::int64_t>(const table::Row& row)>;

/// How a column's cells change from row to row. Empty cells are skipped.
struct ColumnPattern {
  std::int64_t rows = 0;
  std::int64_t distinct = 0;
  std::int64_t changes = 0;
  /// Changes after which a value has another successor than the last time.
  std::int64_t irregular_changes = 0;
  std::int64_t changes_at_same_time = 0;
  std::int64_t changes_back_in_time = 0;

  bool has_repeats() const { return distinct > 1 && rows >= 2 * distinct; }
  /// Returns true if the rows go through the same values again and again.
  bool is_cycle() const {
    return has_repeats() && 10 * changes >= 9 * (rows - 1) && 10 * irregular_changes <= changes;
  }
  /// Returns true if several values cover the same times, row by row or in blocks.
  bool shares_times() const {
    return has_repeats() &&
           (3 * changes_at_same_time >= rows || 2 * changes_back_in_time > changes);
  }
};

struct TablePatterns {
  /// By column. Omits columns with long cells or more than 10,000 values.
  std::map<std::size_t, ColumnPattern> columns;
  std::int64_t restarts = 0;  ///< Number of rows whose time is earlier than the previous row's.
};

/// Examines the first 32 of `columns` in up to `max_rows` rows, and rewinds the table.
TablePatterns scan_patterns(table::Table& table, const std::vector<std::size_t>& columns,
                            const RowTime& time_of,
                            std::int64_t max_rows = std::numeric_limits<std::int64_t>::max());

/// Parses TRUE, FALSE, ON or OFF, ignoring case.
std::optional<bool> parse_boolean(std::string_view text);
bool is_boolean(const table::InputColumn& column);

/// Looks for a number such as -9999 that stands for a missing value.
class PlaceholderFinder {
 public:
  struct Extreme {
    double value = std::numeric_limits<double>::infinity();
    double runner_up = std::numeric_limits<double>::infinity();
    std::int64_t count = 0;

    void add(double number);
  };

  void add(double value) {
    min_.add(value);
    negated_max_.add(-value);
  }
  /// Returns the lowest or highest value if it is a typical placeholder, far from all others.
  std::optional<Extreme> find() const;

 private:
  Extreme min_;
  Extreme negated_max_;
};

}  // namespace cohort::sensors
