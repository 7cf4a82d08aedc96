/// The messages between the charts service and scheduling (services/running/charts/README.md). All
/// of them need feature::kChartChecks. Runs are named by their job keys.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "services/clients/scheduling/api.h"

namespace cohort::services::scheduling {

// ---- queries

/// The charts that scheduling knows, and the results that wafers owe.
struct ChartChecks {
  static constexpr const char* kQuestion = "chart-checks";
  using Question = NoParameters;
  struct Check {
    std::string chart = {};
    std::string run = {};
    bool has_run = true;  ///< False if a person reported the job's outcome.
    static void fields(auto& io, auto& x) {
      io("chart", x.chart), io("run", x.run), io("has_run", x.has_run);
    }
  };
  std::vector<dispatch::ChartScope> charts = {};  ///< Sorted by name.
  /// The oldest dispatch::limits::kMaxChartResults checks of each chart, including waived ones.
  std::vector<Check> checks = {};

  static void fields(auto& io, auto& x) { io("charts", x.charts), io("checks", x.checks); }
};

/// The lots that have recently run or skipped a chart's step.
struct ChartPassages {
  static constexpr const char* kQuestion = "chart-passages";
  struct Question {
    std::string chart = {};
    static void fields(auto& io, auto& x) { io("chart", x.chart); }
  };
  struct Passage {
    std::string lot = {};
    std::string run = {};         ///< Empty if the lot skipped the step.
    std::int64_t reached_ms = 0;  ///< Time at which the lot left the previous step.
    static void fields(auto& io, auto& x) {
      io("lot", x.lot), io.unless_default("run", x.run), io("reached_ms", x.reached_ms);
    }
  };
  std::vector<Passage> passages = {};  ///< Oldest first.
  bool is_truncated = false;           ///< True if earlier passages may have been dropped.

  static void fields(auto& io, auto& x) {
    io("passages", x.passages), io("truncated", x.is_truncated);
  }
};

// ---- updates

/// Becomes a dispatch::SetCharts.
struct ChartList {
  static constexpr const char* kCommand = "set-charts";
  std::vector<dispatch::ChartScope> charts = {};
  static void fields(auto& io, auto& x) { io("charts", x.charts); }
};

/// A chart's result for one run.
struct RunResult {
  std::string run = {};
  std::string hold_reason = {};  ///< Empty if the run is in control.
  bool is_violation = false;
  static void fields(auto& io, auto& x) {
    io("run", x.run), io.unless_default("hold_reason", x.hold_reason);
    io.unless_default("violation", x.is_violation);
  }
};
/// Becomes a dispatch::ReportChartResults.
struct RunResults {
  static constexpr const char* kCommand = "chart-results";
  std::string chart = {};
  std::vector<RunResult> results = {};
  static void fields(auto& io, auto& x) { io("chart", x.chart), io("results", x.results); }
};

/// The value of dispatch::HoldLot::kChartField. Level 4 reads only the station.
struct ChartHoldSource {
  std::string station = {};
  std::string chart = {};
  std::string run = {};
  static void fields(auto& io, auto& x) {
    io("station", x.station), io("chart", x.chart), io("run", x.run);
  }
};

}  // namespace cohort::services::scheduling
