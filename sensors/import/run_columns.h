/// Reads the columns of a tool's log that describe runs, including times relative to a run's start.
#pragma once

#include <map>
#include <optional>
#include <set>

#include "sensors/import/reading_header.h"
#include "sensors/import/run_log.h"
#include "sensors/table/column_usage.h"

namespace cohort::sensors {

class RunColumns {
 public:
  /// `path` names the run if there is no run column. Requires: the references outlive this object.
  RunColumns(table::Table& table, const ReadingOptions& options, RunLog& log,
             const std::string& path);

  /// Finds the columns, and records them in `usage` and `reserved`. If times are relative, reads
  /// the table to place its runs. Errors: kInvalidArgument.
  Result<void> prepare(table::ColumnUsage& usage, std::set<std::size_t>& reserved,
                       Remarks& remarks);
  /// Returns a number that orders the rows, or nullopt for an invalid row. Requires: is_relative().
  std::optional<std::int64_t> sort_key(const table::Row& row) const;
  bool is_relative() const { return options_.runs.start.has_value(); }

  // The errors of these functions include the location.
  /// Returns the time of a row of `series`. Requires: is_relative().
  Result<table::ParsedTime> parse_time(const table::Row& row, const std::string& series,
                                       Remarks& remarks);
  /// Adds the row to its run. A row without a run name belongs to no run.
  Result<void> add(const table::Row& row, const table::ParsedTime& time, Remarks& remarks);

 private:
  struct Placement {
    WallTime start;
    std::int64_t origin_ns = 0;  ///< Value of the time column at `start`.
    std::int64_t rows = 0;       ///< Number of rows parsed, if there is no time column.
  };

  Result<void> check_timestamps(const std::vector<TimeHeading>& kinds) const;
  Result<void> choose_time(const std::vector<TimeHeading>& kinds, table::ColumnUsage& usage,
                           Remarks& remarks);
  void detect_run_column(const std::vector<TimeHeading>& kinds, Remarks& remarks);
  Result<void> place_runs(Remarks& remarks);
  Result<std::size_t> find_run_column();
  Result<void> scan_lots();
  /// Returns an empty string if the row belongs to no run.
  std::string run_name(const table::Row& row) const;
  /// Returns the row's RunLog::Row::key.
  std::string run_key(const table::Row& row) const;
  Result<std::int64_t> parse_elapsed(const table::Row& row, const Placement& placement) const;

  table::Table& table_;
  const ReadingOptions& options_;
  RunLog& log_;
  std::string file_run_;
  std::optional<std::size_t> run_;
  std::optional<std::size_t> run_prefix_;  ///< First column of "--run-column Lot,Slot".
  std::optional<std::size_t> lot_;
  /// The lot of each run name that has one; empty if the name occurs in several lots.
  std::map<std::string, std::string> lots_;
  bool has_repeated_names_ = false;
  std::optional<std::size_t> time_;  ///< Column of elapsed times.
  std::vector<std::pair<std::size_t, std::string RunLog::Row::*>> fields_;
  std::map<std::string, Placement, std::less<>> placements_;
  /// Time of the previous row, by run and series.
  std::map<std::pair<std::string, std::string>, std::int64_t> previous_ns_;
};

}  // namespace cohort::sensors
