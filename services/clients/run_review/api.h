/// Finds, compares and exports runs for the command line and the console (docs/guide/runs.md).
/// Unless stated otherwise, the functions return the errors of sensors::Client.
#pragma once

#include <functional>
#include <optional>
#include <ostream>
#include <set>

#include "sensors/export/table_writer.h"
#include "sensors/run_client.h"
#include "sensors/runs/comparison.h"

namespace cohort::services::run_review {

// ---- finding runs

/// The other lots that a lot's wafers have been in, and the orders that processed these wafers.
struct Lineage {
  std::vector<std::string> lots;
  std::set<std::int64_t> orders;
  std::set<std::string> job_keys;  ///< The keys of these orders, which name their runs.
  std::string station;             ///< The station that has the lot now, if any.
  bool is_unknown = false;         ///< True if scheduling replied that it has no such lot.
  bool is_complete = true;         ///< False if scheduling did not reply.
};
task::Task<Lineage> find_lineage(client::Process& process, std::string lot);

/// Returns the number of the order that a run executed, or zero for an imported run.
std::int64_t order_number(const sensors::Run& run);

/// Executes the query, and adds the runs that its lot's wafers had before a split or merge.
/// Requires: `query.newest` is set.
task::Task<Result<sensors::RunsAnswer>> find_runs(sensors::Client store, sensors::RunsQuery query,
                                                  Lineage lineage);

/// Evidence that a lot's name was used before.
struct NameReuse {
  WallTime until;  ///< Track-out of the last run that may belong to an earlier lot.
  /// True if scheduling knows the lot, and the runs up to `until` are not in its history. Otherwise
  /// the route merely starts again after them.
  bool is_confirmed = false;

  std::string describe(const std::string& lot) const;
};
/// Examines the result of find_runs() for a lot. Ignores imported and void runs.
std::optional<NameReuse> find_name_reuse(const std::vector<sensors::Run>& runs,
                                         const Lineage& lineage);

// ---- statistics

/// Returns the sensors of the runs' stations, or only those in `names` if that is not empty.
/// Errors: kRefused if a name is not a sensor of these stations.
task::Task<Result<std::vector<sensors::SensorInfo>>> find_sensors(sensors::Client store,
                                                                  std::vector<sensors::Run> runs,
                                                                  std::vector<std::string> names);

inline constexpr std::size_t kMaxStatisticsRows = 1'000'000;

struct StatisticsRow {
  std::size_t run = 0;     ///< Index into the list of runs.
  std::size_t sensor = 0;  ///< Index into the list of sensors.
  std::string step;        ///< Recipe step; empty for the whole run.
  sensors::RunStatistics statistics;
  /// False if the step has a gap, or if the run has bad or pending readings.
  bool is_complete = true;
  bool is_trace_expired = false;

  /// Returns true if the readings have expired without complete statistics.
  bool is_expired() const { return is_trace_expired && statistics.has_gap; }
};
/// Returns a row for each run, sensor of its station, and recipe step, sorted in that order.
/// Errors: kLimit above kMaxStatisticsRows.
task::Task<Result<std::vector<StatisticsRow>>> read_statistics(
    sensors::Client store, std::vector<sensors::Run> runs, std::vector<sensors::SensorInfo> infos);

/// Returns the horizon if a row is_expired(), and otherwise zero.
task::Task<Result<WallTime>> find_horizon(sensors::Client store,
                                          const std::vector<StatisticsRow>* rows,
                                          std::vector<sensors::SensorInfo> infos);

// ---- comparison

struct CompareOptions {
  /// Filter for the baseline: names, label and period. Without one, the baseline comes from the
  /// recipe's reference set, or is automatic. It always has the run's recipe and station.
  sensors::RunsQuery baseline = {};
  bool ignores_reference = false;
  std::size_t baseline_runs = sensors::kDefaultBaselineRuns;
  double min_limit = sensors::kDefaultMinLimit;  ///< In sigmas.
  /// As for find_sensors(). If sensors are named, durations are not compared.
  std::vector<std::string> sensor_names = {};
  std::size_t trace_points = 0;
  /// Number of sensors, by rank, whose traces are read. Scores need only the stored statistics.
  std::size_t max_traces = sensors::limits::kSensors;
};
/// Maximum product of the numbers of candidates, sensors and recipe steps in one comparison.
inline constexpr std::size_t kMaxComparedStatistics = 8'000'000;
/// Errors: kLimit above kMaxComparedStatistics.
task::Task<Result<sensors::Comparison>> compare(sensors::Client store, sensors::Run run,
                                                CompareOptions options);

// ---- export

enum class ExportLayout : std::uint8_t {
  kLong,  ///< One row per reading.
  kWide,  ///< One row per timestamp, and one column per sensor.
  kStatistics,
};

struct ExportOptions {
  std::vector<sensors::Run> runs;
  std::vector<std::string> sensor_names;  ///< As for find_sensors().
  ExportLayout layout = ExportLayout::kLong;
  table::Format format = table::Format::kCsv;
  table::CsvOptions csv;
  /// Optional callback that receives the number of runs written. An error ends the export.
  std::function<Result<void>(std::size_t)> on_progress;
  /// Optional output, set to the horizon if the file lacks data because it has expired.
  WallTime* expired_before = nullptr;
};
/// Writes the runs to `out` and returns the number of rows.
/// Errors: kLimit if a run has too many readings for the wide layout.
task::Task<Result<std::int64_t>> export_runs(sensors::Client store, ExportOptions options,
                                             std::ostream* out);

}  // namespace cohort::services::run_review
