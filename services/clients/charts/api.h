/// Client interface of the charts service, which checks every run against the saved control charts
/// (services/running/charts/README.md).
#pragma once

#include "sensors/charts/chart.h"
#include "services/clients/operators/api.h"
#include "services/plant_book/types/chart_checks.h"

namespace cohort::services::charts {

namespace spc = sensors::spc;

inline constexpr const char* kGroup = "charts";
/// Entry for durable updates: SaveChart or RemoveChart -> {ok, error}.
inline constexpr std::uint8_t kUpdateEntry = 16;
/// Entry for ChartsQuery.
inline constexpr std::uint8_t kReadEntry = 17;

inline constexpr std::size_t kMaxCharts = dispatch::limits::kMaxCharts;
inline constexpr std::size_t kMaxNameLength = 40;
/// Maximum length of a sensor name, recipe, step, run name or unit in a saved chart.
inline constexpr std::size_t kMaxTextBytes = dispatch::limits::kMaxChartTextBytes;

struct SavedChart {
  std::string name = {};
  spc::ChartSpec spec = {};
  spc::Baseline baseline = {};
  bool holds_lots = false;
  WallTime saved = {};  ///< Runs that end after this time are checked.

  static void fields(auto& io, auto& x) {
    io("chart", x.name), spc::ChartSpec::fields(io, x.spec), io("baseline", x.baseline);
    io("hold", x.holds_lots), io("saved_ns", x.saved);
  }
};

/// The lots that passed a chart's step between a run in control and a violation, including the lots
/// that were not measured.
struct Excursion {
  std::string run = {};            ///< The latest violating run.
  std::string last_good_run = {};  ///< Empty if no run was in control since the chart was saved.
  std::vector<std::string> lots = {};
  bool is_complete = false;  ///< False if other lots may have passed too.

  static void fields(auto& io, auto& x) {
    io("run", x.run), io.unless_default("last_good_run", x.last_good_run);
    io.each("lots", "name", x.lots), io("complete", x.is_complete);
  }
  bool operator==(const Excursion&) const = default;
};
/// Number of excursions that a chart remembers.
inline constexpr std::size_t kMaxExcursions = 5;

/// A saved chart and the results since it was saved.
struct ChartStatus {
  SavedChart chart = {};
  bool is_out_of_control = false;  ///< True if the last checked run violated a rule.
  std::uint64_t checked_runs = 0;  ///< Excludes skipped runs.
  std::uint64_t skipped_runs = 0;
  std::uint64_t violations = 0;
  std::uint64_t holds = 0;
  std::uint64_t failed_holds = 0;
  std::string last_result = {};
  std::string problem = {};  ///< Reason why checks or holds are delayed; normally empty.
  std::vector<Excursion> excursions = {};  ///< Oldest first. Set by find(), but not by list().

  static void fields(auto& io, auto& x) {
    SavedChart::fields(io, x.chart), io("out_of_control", x.is_out_of_control);
    io("checked_runs", x.checked_runs), io("skipped_runs", x.skipped_runs);
    io("violations", x.violations), io("holds", x.holds), io("failed_holds", x.failed_holds);
    io("last_result", x.last_result), io.unless_default("problem", x.problem);
    io.unless_default("excursions", x.excursions);
  }
};
/// Returns "stalled", "no runs checked", "out of control" or "in control".
std::string format_state(const ChartStatus& status);

struct Charts {
  std::vector<ChartStatus> charts = {};  ///< Sorted by name.
  static void fields(auto& io, auto& x) { io("charts", x.charts); }
};
struct ChartsQuery {
  static constexpr std::string_view kQuestion = "charts";
  using Answer = Charts;
  std::string detailed_chart = {};  ///< The chart whose excursions to include, if any.
  static void fields(auto& io, auto& x) { io.unless_default("chart", x.detailed_chart); }
};

struct SaveChart {
  static constexpr const char* kCommand = "save-chart";
  SavedChart chart = {};
  bool replace = false;
  static void fields(auto& io, auto& x) {
    SavedChart::fields(io, x.chart), io("replace", x.replace);
  }
};
struct RemoveChart {
  static constexpr const char* kCommand = "remove-chart";
  std::string name = {};
  static void fields(auto& io, auto& x) { io("chart", x.name); }
};

/// Encodes an update for kUpdateEntry.
template <typename Update>
wire::Message to_update(const Update& update) {
  return wire::to_message(update).set("command", Update::kCommand);
}

/// Returns the jobs that the chart covers, as scheduling stores them.
dispatch::ChartScope scope_of(const SavedChart& chart);

/// Saves a chart. From level 5, a chart that holds lots is confirmed only once scheduling knows it.
/// Errors: kUnknownGroup (service not running), kRefused, any error of call(); kOutcomeUnknown if
/// the chart is saved but scheduling has not confirmed it.
task::Task<Result<wire::Message>> save(client::Process& process, SaveChart command,
                                       operators::Person person = {});
task::Task<Result<wire::Message>> remove(client::Process& process, std::string name,
                                         operators::Person person = {});
task::Task<Result<Charts>> list(client::Process& process);
task::Task<Result<ChartStatus>> find(client::Process& process, std::string name);

/// Returns `spec` with the limits that the route's steps currently give the measured value, unless
/// it has limits of its own. `source` is that of the chart's runs. Steps of the same recipe with
/// different limits give none.
task::Task<spc::ChartSpec> with_planned_limits(client::Process& process, spc::ChartSpec spec,
                                               spc::ChartSource source);

}  // namespace cohort::services::charts
