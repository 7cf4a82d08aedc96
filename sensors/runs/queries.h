/// Queries for runs and their statistics. sensors/run_client.h sends them and handles paging.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "sensors/runs/run.h"
#include "sensors/store/reading.h"

namespace cohort::sensors {

class StoreView;

inline constexpr std::size_t kMaxRunsPerQuery = 10'000;
inline constexpr std::size_t kMaxTracePoints = 500;

// ---- runs

struct RunsAnswer {
  std::vector<Run> runs;    ///< Sorted by track-out, then by station and name.
  std::uint64_t total = 0;  ///< Number of matching runs, including those beyond the limit.

  template <typename Self>
  static void fields(auto& io, Self& x) {
    io.packed("rows", [&x](auto& row) { row.list(kMaxRunsPerQuery, x.runs), row(x.total); });
    std::vector<std::size_t> void_rows;
    for (std::size_t index = 0; index < x.runs.size(); ++index) {
      if (x.runs[index].is_void) void_rows.push_back(index);
    }
    if (!std::is_const_v<Self> || !void_rows.empty()) io.each("void", "row", void_rows);
    if constexpr (!std::is_const_v<Self>) {
      for (const std::size_t index : void_rows) {
        if (index < x.runs.size()) x.runs[index].is_void = true;
      }
    }
  }
};

/// Selects runs with after < track-out <= to. An empty text matches all runs.
struct RunsQuery {
  static constexpr std::uint8_t kEntry = 22;
  using Answer = RunsAnswer;
  std::string station = {};
  std::optional<std::string> recipe = {};  ///< An empty name selects the runs without a recipe.
  std::string lot = {};
  std::string name = {};  ///< Run name, in which `*` matches any text.
  std::string label = {};
  std::uint32_t route_step = 0;  ///< Zero matches all steps.
  WallTime after = {};
  WallTime to = {limits::kTimeNs};
  std::size_t limit = kMaxRunsPerQuery;
  bool newest = true;  ///< Whether the limit keeps the newest runs or the oldest.
  bool includes_void = false;

  static void fields(auto& io, auto& x) {
    io("station", x.station), io("recipe", x.recipe), io("lot", x.lot), io("name", x.name);
    io("label", x.label), io("route_step", x.route_step), io("after", x.after), io("to", x.to);
    io("limit", x.limit), io("newest", x.newest), io.unless_default("void", x.includes_void);
  }
};

// ---- statistics

/// Statistics of the usable readings in a time range, equally weighted. All values are finite.
struct RunStatistics {
  std::uint64_t count = 0;  ///< If zero, the other fields are zero too.
  double mean = 0;
  double min = 0;
  double max = 0;
  double deviation = 0;  ///< Sample standard deviation (n - 1). Zero for a single reading.
  bool operator==(const RunStatistics&) const = default;

  static void pack(auto& io, auto& x) { io(x.count, x.mean, x.min, x.max, x.deviation); }
};

/// One sensor's readings during one run.
struct RunSummary {
  RunStatistics overall;
  std::vector<RunStatistics> steps;  ///< One entry for each of Run::recipe_steps.
  /// Number of readings without a usable value. This includes magnitudes above 1e100.
  std::uint64_t bad = 0;
  bool has_gap = false;     ///< True if a recorded gap overlaps the run.
  bool is_pending = false;  ///< True if the station's readings have not reached track-out yet.
  /// Mean of each time bucket after track-in, if requested. Empty for buckets without readings.
  std::vector<std::optional<double>> trace;
  bool operator==(const RunSummary&) const = default;

  /// Returns the statistics of one of `run`'s recipe steps, or `overall` if `step` is empty. The
  /// count is zero if the run has no such step.
  RunStatistics find(const Run& run, std::string_view step) const;

  static void pack(auto& io, auto& x) {
    io(x.overall, x.bad, x.has_gap, x.is_pending);
    io.list(kMaxRecipeSteps, x.steps), io.list(kMaxTracePoints, x.trace);
  }
};

struct RunSummaryAnswer {
  SensorInfo sensor;
  /// Summaries in the order of the query's runs. If the runs have too many readings for one reply,
  /// only the first runs are covered, but always at least one.
  std::vector<RunSummary> summaries;

  static void fields(auto& io, auto& x) {
    io.packed("rows", [&x](auto& row) { row(x.sensor), row.list(kMaxRunsPerQuery, x.summaries); });
  }
};

/// Summarizes one sensor for each run. For a sensor of wafer values (STATION.measured_NAME), a
/// summary covers exactly the job's own values.
struct RunSummaryQuery {
  static constexpr std::uint8_t kEntry = 23;
  using Answer = RunSummaryAnswer;
  std::string sensor;
  std::vector<Run> runs;         ///< In any order, but fastest if sorted by time.
  std::int64_t bucket_ns = 0;    ///< Width of a trace bucket. Required if `trace_points` is set.
  std::size_t trace_points = 0;  ///< At most kMaxTracePoints.

  static void fields(auto& io, auto& x) {
    io("sensor", x.sensor), io("bucket", x.bucket_ns), io("points", x.trace_points);
    io.packed("rows", [&x](auto& row) { row.list(kMaxRunsPerQuery, x.runs); });
  }
};

/// Returns true for a sensor that holds wafer values rather than a trace.
bool is_measurement(const SensorInfo& sensor);
/// Returns the closed time range of the sensor's readings that belong to the run.
std::pair<WallTime, WallTime> reading_range(const Run& run, const SensorInfo& sensor);

/// Executes a query. Blocks on disk I/O.
/// Errors: kInvalidArgument for an unknown sensor or an invalid run or limit; kLimit if a single
/// run has too many readings or the runs do not fit in a reply; any error of the store.
Result<RunsAnswer> execute(const StoreView& store, const RunsQuery& query);
Result<RunSummaryAnswer> execute(const StoreView& store, const RunSummaryQuery& query);

}  // namespace cohort::sensors
