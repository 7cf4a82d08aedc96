/// Reads the columns of a tool's log that describe runs, including times relative to a run's start.
#pragma once

#include <map>
#include <set>

#include "sensors/import/reading_options.h"
#include "sensors/import/run_log.h"
#include "sensors/table/column_usage.h"

namespace cohort::sensors {

/// Finds a column by its heading, with or without the unit.
/// Errors: kInvalidArgument, naming `option`, unless exactly one column matches.
Result<std::size_t> find_column(const table::Table& table, const std::string& heading,
                                std::string_view option);

class RunColumns {
 public:
  /// Requires: all arguments outlive this object.
  RunColumns(table::Table& table, const ReadingOptions& options, RunLog& log)
      : table_(table), options_(options), log_(log) {}

  /// Finds the columns, and records them in `usage` and `reserved`. If times are relative, reads
  /// the table once to place its runs. Errors: kInvalidArgument.
  Result<void> prepare(table::ColumnUsage& usage, std::set<std::size_t>& reserved);
  bool is_relative() const { return options_.runs.start.has_value(); }

  // The errors of these functions include the location.
  /// Returns the time of a row of `series`. Requires: is_relative().
  Result<table::ParsedTime> parse_time(const table::Row& row, const std::string& series,
                                       Remarks& remarks);
  /// Adds the row to its run. A row without a run name belongs to no run.
  Result<void> add(const table::Row& row, const table::ParsedTime& time, Remarks& remarks);

 private:
  Result<void> choose_time(table::ColumnUsage& usage, std::set<std::size_t>& reserved);
  Result<void> place_runs();
  Result<std::int64_t> parse_elapsed(const table::Row& row) const;

  table::Table& table_;
  const ReadingOptions& options_;
  RunLog& log_;
  std::size_t run_ = 0;
  std::size_t time_ = 0;
  std::vector<std::pair<std::size_t, std::string RunLog::Row::*>> fields_;
  std::map<std::string, WallTime, std::less<>> starts_;
  /// Time of the previous row, by run and series.
  std::map<std::pair<std::string, std::string>, std::int64_t> previous_ns_;
};

}  // namespace cohort::sensors
