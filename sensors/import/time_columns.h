/// Finds the columns that hold a row's time, and converts them to UTC.
#pragma once

#include <optional>
#include <string>

#include "sensors/import/reading_options.h"
#include "sensors/import/remarks.h"
#include "sensors/import/repeated_hours.h"
#include "sensors/table/column_usage.h"

namespace cohort::sensors {

class TimeColumns {
 public:
  /// Requires: `table` and `options` outlive this object.
  TimeColumns(const table::Table& table, const ReadingOptions& options)
      : table_(table), options_(options) {}

  /// Chooses the columns and records them in `usage`.
  /// Errors: kInvalidArgument if there is no time column, or if the choice is ambiguous.
  Result<void> choose(table::ColumnUsage& usage, Remarks& remarks);
  bool contains(std::size_t column) const {
    return column == time_ || column == date_ || column == meridiem_ || column == nanoseconds_;
  }

  /// Records a row's position in its series. With a named zone, call this for all rows before
  /// parse().
  void scan(const table::Row& row, const std::string& series);
  /// Errors: kInvalidArgument, with the cell's location.
  Result<table::ParsedTime> parse(const table::Row& row, const std::string& series,
                                  Remarks& remarks);
  /// Returns true if parse() has seen a time without a UTC offset.
  bool has_local_times() const { return has_local_times_; }

 private:
  void choose_date_and_time();
  Result<table::DateTime> parse_cell(const table::Row& row, std::size_t column) const;
  Result<table::DateTime> parse_local(const table::Row& row) const;
  Result<table::ParsedTime> parse_text(const table::Row& row, const std::string& series,
                                       Remarks& remarks);
  Result<WallTime> apply_zone(const table::Row& row, const std::string& series,
                              std::int64_t local_ns) const;
  std::unexpected<Error> error(const table::Row& row, std::size_t column,
                               std::string_view text) const;
  std::unexpected<Error> time_error(const table::Row& row, std::string_view problem) const;

  const table::Table& table_;
  const ReadingOptions& options_;
  std::optional<std::size_t> time_;
  std::optional<std::size_t> date_;      ///< Set only if `time_` has no dates.
  std::optional<std::size_t> meridiem_;  ///< Separate column for AM and PM.
  std::optional<std::size_t> nanoseconds_;
  std::optional<int> offset_minutes_;  ///< Offset from the options or the heading.
  bool is_compact_ = false;            ///< True if `time_` has dates such as 2026030208.
  bool has_local_times_ = false;
  RepeatedHours repeated_hours_;
};

}  // namespace cohort::sensors
