/// The replicated state of the charts service: a deterministic state machine that checks runs and
/// records which holds and alarms are outstanding (services/running/charts/README.md).
#pragma once

#include <map>

#include "services/clients/charts/api.h"
#include "services/clients/news/api.h"
#include "services/clients/scheduling/charts/api.h"

namespace cohort::services::charts {

/// Number of checked runs that a chart remembers, so that runs may arrive out of order.
inline constexpr std::size_t kRememberedRuns = 32;
/// Number of results that a chart keeps, so that it can repeat them to scheduling.
inline constexpr std::size_t kRememberedResults = 200;
/// Number of points that a chart keeps, so that the rules' history can be rebuilt without a void
/// run.
inline constexpr std::size_t kRememberedPoints = 16;

struct PendingHold {
  std::int64_t request_id = 0;  ///< Derived from the chart, run and lot.
  std::string lot = {};
  std::string reason = {};
  std::string run = {};
  static void fields(auto& io, auto& x) {
    io("request_id", x.request_id), io("lot", x.lot), io("reason", x.reason), io("run", x.run);
  }
};

struct ChartState {
  struct CheckedRun {
    WallTime end = {};
    std::string run = {};
    static void fields(auto& io, auto& x) { io("end_ns", x.end), io("run", x.run); }
  };
  struct Point {
    std::string run = {};
    spc::Subgroup value = {};
    bool is_violation = false;
    bool is_imported = false;
    static void fields(auto& io, auto& x) {
      io("run", x.run), io("mean", x.value.mean), io("deviation", x.value.deviation);
      io("size", x.value.size), io("violation", x.is_violation), io("imported", x.is_imported);
    }
  };
  /// An alarm that stays active at least until the alarm service has listed it.
  struct Alarm {
    std::string text = {};
    bool is_pending = false;
    std::vector<std::string> lots = {};
    static void fields(auto& io, auto& x) {
      io("text", x.text), io("pending", x.is_pending), io.each("lots", "name", x.lots);
    }
  };

  ChartStatus status = {};
  std::uint64_t revision = 0;  ///< Unique for each saved version of a chart.
  spc::RuleChecker checker = {};
  WallTime checked_until = {};               ///< Runs that ended by this time are ignored.
  std::vector<CheckedRun> recent_runs = {};  ///< Later runs that were checked, by end time.
  std::vector<PendingHold> pending_holds = {};
  Alarm violation_alarm = {};
  Alarm hold_alarm = {};
  // The following fields are set only with feature::kChartChecks.
  std::vector<scheduling::RunResult> results = {};  ///< Oldest first.
  std::string last_good_run = {};
  std::vector<Point> points = {};  ///< The points that were checked last, oldest first.

  bool needs_check(const std::string& run, WallTime end) const;
  /// Returns null if the run's result is unknown.
  const scheduling::RunResult* find_result(const std::string& run) const;
  /// Returns true if checking these runs would find a violation.
  bool would_violate(const std::vector<spc::RunSample>& runs) const;
  /// Returns the chart's alarms, including the inactive ones, always in the same order.
  std::vector<news::PlantAlarm> alarms() const;

  static void fields(auto& io, auto& x) {
    io("status", x.status), io("revision", x.revision), io("checker", x.checker);
    io("checked_until_ns", x.checked_until), io("recent_runs", x.recent_runs);
    io("pending_holds", x.pending_holds), io("violation_alarm", x.violation_alarm);
    io("hold_alarm", x.hold_alarm), io("results", x.results);
    io.unless_default("last_good_run", x.last_good_run);
    io("points", x.points);
  }
};

/// The update in which the oldest member reports its work on a chart. Repeating it has no effect.
struct ChartProgress {
  static constexpr const char* kCommand = "progress";
  struct HoldResult {
    std::int64_t request_id = 0;
    std::string refusal = {};  ///< Empty if the lot was put on hold.
    static void fields(auto& io, auto& x) {
      io("request_id", x.request_id), io("refusal", x.refusal);
    }
  };

  std::string name = {};
  std::uint64_t revision = 0;
  std::vector<spc::RunSample> runs = {};
  std::vector<HoldResult> holds = {};
  std::vector<std::string> listed_alarms = {};  ///< Texts that the alarm service shows as active.
  std::optional<std::string> problem = {};
  /// True if the plant has feature::kChartChecks, which the following fields require.
  bool keeps_results = false;
  /// Runs whose result lots await, but which are outside the range that the chart reads.
  std::vector<spc::RunSample> overdue_runs = {};
  /// Runs whose result lots await, but which the sensor history does not have.
  std::vector<std::string> missing_runs = {};
  /// Set if one of the runs violates a rule, unless scheduling did not answer.
  std::optional<scheduling::ChartPassages> passages = {};
  std::vector<std::string> void_runs = {};  ///< Checked runs whose track-out was undone.

  bool is_empty() const {
    return runs.empty() && holds.empty() && listed_alarms.empty() && !problem &&
           overdue_runs.empty() && missing_runs.empty() && void_runs.empty();
  }
  static void fields(auto& io, auto& x) {
    io("chart", x.name), io("revision", x.revision), io("runs", x.runs), io("holds", x.holds);
    io.each("listed_alarms", "text", x.listed_alarms), io("problem", x.problem);
    io.unless_default("keeps_results", x.keeps_results), io("overdue_runs", x.overdue_runs);
    io.each("missing_runs", "name", x.missing_runs), io("passages", x.passages);
    io.each("void_runs", "name", x.void_runs);
  }
};

class ChartTable {
 public:
  /// Applies a SaveChart, RemoveChart or ChartProgress. Returns {ok, changes} or {ok, error}.
  wire::Message apply(const wire::Message& update);

  const std::map<std::string, ChartState>& charts() const { return charts_; }
  /// Returns null if there is no such chart. The next update invalidates the pointer.
  const ChartState* find(const std::string& name) const;

  wire::Message snapshot() const;
  /// Errors: kMalformed or kInvalidArgument, in which case the table is unchanged.
  Result<void> restore(const wire::Message& snapshot);

 private:
  Result<void> dispatch(const wire::Message& update);
  Result<void> execute(const SaveChart& command);
  Result<void> execute(const RemoveChart& command);
  Result<void> execute(const ChartProgress& progress);

  std::map<std::string, ChartState> charts_;
  std::uint64_t last_revision_ = 0;
};

}  // namespace cohort::services::charts
