/// Queries for runs and their statistics. sensors/run_client.h sends them and handles paging.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "sensors/runs/run.h"
#include "sensors/store/reading.h"
#include "sensors/store/retention.h"

namespace cohort::sensors {

class StoreView;
struct SensorId;

inline constexpr std::size_t kMaxRunsPerQuery = 10'000;
/// Number of stored runs after which a query that has reached its limit stops counting.
inline constexpr std::size_t kMaxRunsCounted = 100'000;
/// Maximum number of stored runs that a query examines to reach its limit.
inline constexpr std::size_t kMaxRunsExamined = 1'000'000;
inline constexpr std::size_t kMaxTracePoints = 500;

// ---- runs

/// A period whose runs may be missing because a file of the store is corrupt.
struct RunLoss {
  WallTime from;
  WallTime to;
  bool is_repairing = false;  ///< True while another member may still supply some of the runs.
  bool operator==(const RunLoss&) const = default;

  /// Returns a text such as "runs from A to B may be missing: part of the sensor store is corrupt".
  std::string describe() const;

  static void fields(auto& io, auto& x) {
    io("from_ns", x.from), io("to_ns", x.to), io("repairing", x.is_repairing);
  }
};

/// Returns a loss that covers both, or nullopt if there is neither.
std::optional<RunLoss> combine(const std::optional<RunLoss>& first,
                               const std::optional<RunLoss>& second);

struct RunsAnswer {
  std::vector<Run> runs;    ///< Sorted by track-out, then by station and name.
  std::uint64_t total = 0;  ///< Number of matching runs, including those beyond the limit.
  /// True if more runs may match, because counting stopped early or runs beyond the limit are lost.
  bool is_total_partial = false;
  /// The horizon of results if the query's period starts before it, and otherwise zero.
  WallTime expired_before = {};
  std::optional<RunLoss> loss = {};  ///< Set if `runs` may lack some that were lost.

  template <typename Self>
  static void fields(auto& io, Self& x) {
    io.packed("rows", [&x](auto& row) { row.list(kMaxRunsPerQuery, x.runs), row(x.total); });
    io.unless_default("partial_total", x.is_total_partial);
    io.unless_default("expired_before", x.expired_before), io("loss", x.loss);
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

/// Statistics of the usable readings in a time range (sensors/runs/README.md#weighting). All values
/// are finite.
struct RunStatistics {
  std::uint64_t count = 0;  ///< If zero, the other fields are zero too.
  double mean = 0;
  double min = 0;
  double max = 0;
  double deviation = 0;          ///< Sample standard deviation (n - 1). Zero for a single reading.
  std::int64_t duration_ns = 0;  ///< Time from the first usable reading to the last.
  bool has_gap = false;          ///< True if readings may be missing, even if the count is zero.
  bool operator==(const RunStatistics&) const = default;

  /// Packs the fields of release 0.3.
  static void pack(auto& io, auto& x) { io(x.count, x.mean, x.min, x.max, x.deviation); }
};

/// One sensor's readings during one run.
struct RunSummary {
  RunStatistics overall;
  std::vector<RunStatistics> steps;  ///< One entry for each of Run::recipe_steps.
  /// Number of readings without a usable value. This includes magnitudes above 1e100.
  std::uint64_t bad = 0;
  /// True if a gap overlaps the run, or if readings expired before the run was summarized.
  bool has_gap = false;
  bool is_pending = false;  ///< True if the station's readings have not reached track-out yet.
  /// Mean of each time bucket after track-in, if requested. Empty for buckets without readings.
  std::vector<std::optional<double>> trace;
  /// True if the run starts before the horizon, so that its trace may have expired. The statistics
  /// are still complete unless `has_gap` is set.
  bool is_expired = false;
  bool operator==(const RunSummary&) const = default;

  /// Returns the statistics of one of `run`'s recipe steps, or `overall` if `step` is empty. The
  /// count is zero if the run has no such step.
  RunStatistics find(const Run& run, std::string_view step) const;

  static void pack(auto& io, auto& x) {
    io(x.overall, x.bad, x.has_gap, x.is_pending);
    io.list(kMaxRecipeSteps, x.steps), io.list(kMaxTracePoints, x.trace);
  }
  /// Packs the fields that release 0.3 lacks. Requires: `steps` has its final size.
  static void pack_details(auto& io, auto& x) {
    io(x.is_expired, x.overall.duration_ns, x.overall.has_gap);
    for (auto& step : x.steps) io(step.duration_ns, step.has_gap);
  }
};

struct RunSummaryAnswer {
  SensorInfo sensor;
  /// Summaries in the order of the query's runs. If the runs have too many readings for one reply,
  /// only the first runs are covered, but always at least one.
  std::vector<RunSummary> summaries;
  bool has_details = true;  ///< False in replies from release 0.3; see RunSummary::pack_details().

  template <typename Self>
  static void fields(auto& io, Self& x) {
    io.packed("rows", [&x](auto& row) { row(x.sensor), row.list(kMaxRunsPerQuery, x.summaries); });
    if constexpr (!std::is_const_v<Self>) x.has_details = false;
    io.unless_default("has_details", x.has_details);
    if (!x.has_details) return;
    io.packed("details", [&x](auto& row) {
      for (auto& summary : x.summaries) RunSummary::pack_details(row, summary);
    });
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

/// Returns the closed time range of the sensor's readings that belong to the run.
std::pair<WallTime, WallTime> reading_range(const Run& run, const SensorInfo& sensor);

/// Executes a query. Blocks on disk I/O.
/// Errors: kInvalidArgument for an unknown sensor or an invalid run or limit; kLimit if a single
/// run has too many readings or the runs do not fit in a reply; any error of the store.
Result<RunsAnswer> execute(const StoreView& store, const RunsQuery& query);
Result<RunSummaryAnswer> execute(const StoreView& store, const RunSummaryQuery& query);

/// Summarizes the query's runs from their readings alone, ignoring stored statistics and
/// RunSummaryQuery::sensor. The result and the errors are as for execute().
Result<RunSummaryAnswer> summarize_readings(const StoreView& store, SensorId sensor,
                                            const RunSummaryQuery& query);

}  // namespace cohort::sensors
