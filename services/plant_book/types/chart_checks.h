/// What the plant book knows about the saved control charts, and the commands that keep it current
/// (services/running/charts/README.md).
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <string>
#include <vector>

#include "platform/base/feature_table.h"
#include "platform/wire/byte_fields.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::dispatch {

namespace limits {
inline constexpr std::size_t kMaxCharts = 200;
/// Maximum length of a chart's name, station, recipe or quantity.
inline constexpr std::size_t kMaxChartTextBytes = 256;
/// Number of lots that the book remembers for each chart.
inline constexpr std::size_t kMaxChartPassages = 250;
/// Maximum number of one chart's outstanding runs in a query or command.
inline constexpr std::size_t kMaxChartResults = 100;
/// Number of waived checks that wafers remember, in case a violation is reported later.
inline constexpr std::size_t kMaxWaivedChecks = 16;
}  // namespace limits

/// The jobs that a chart covers: those of one recipe at one station.
struct ChartScope {
  std::string chart = {};
  std::string station = {};
  std::string recipe = {};
  bool holds_lots = false;
  std::string quantity = {};  ///< Empty unless the chart plots wafer values.
  bool operator==(const ChartScope&) const = default;

  static void fields(auto& io, auto& x) {
    io("chart", x.chart), io("station", x.station), io("recipe", x.recipe);
    io("hold", x.holds_lots), io.unless_default("quantity", x.quantity);
  }
};
void fields(auto& io, wire::Of<ChartScope> auto& x) {
  for (auto* const text : {&x.chart, &x.station, &x.recipe, &x.quantity}) {
    io(wire::at_most(limits::kMaxChartTextBytes, *text));
  }
  io(x.holds_lots);
}

/// A lot that ran a job covered by a chart, or skipped a step with the chart's recipe.
struct ChartPassage {
  std::string lot;
  std::uint64_t order = 0;             ///< Zero if the step was skipped.
  stations::PlantTime reached_ms = 0;  ///< Time at which the lot left the previous step.
  bool operator==(const ChartPassage&) const = default;
};
void fields(auto& io, wire::Of<ChartPassage> auto& x) {
  io(x.lot, x.order, x.reached_ms);
}

struct BookChart {
  ChartScope scope;
  std::deque<ChartPassage> passages = {};  ///< The most recent passages, oldest first.
  bool operator==(const BookChart&) const = default;
};
void fields(auto& io, wire::Of<BookChart> auto& x) {
  io(x.scope, wire::at_most(limits::kMaxChartPassages, x.passages));
}

// ---- commands of the charts service

/// The complete list of saved charts. Lots stop waiting for any chart that no longer holds them.
struct SetCharts {
  std::vector<ChartScope> charts;  ///< Sorted by name.

  static constexpr Feature kFeature = feature::kChartChecks;
  static void fields(auto& io, auto& x) {
    auto list = wire::at_most(limits::kMaxCharts, x.charts);
    io.own(list);
  }
};

struct ChartResult {
  std::uint64_t order = 0;
  std::string hold_reason = {};  ///< Empty if the run is in control.
  bool is_violation = false;     ///< False if the run is in control or could not be checked.
};
void fields(auto& io, wire::Of<ChartResult> auto& x) {
  io(x.order, wire::at_most(limits::kMaxEncodedReasonBytes, x.hold_reason), x.is_violation);
}

/// A chart's results. They affect only the wafers that owe them, so a repeat has no effect.
struct ReportChartResults {
  std::string chart;
  std::vector<ChartResult> results;

  static constexpr Feature kFeature = feature::kChartChecks;
  static void fields(auto& io, auto& x) {
    auto list = wire::at_most(limits::kMaxChartResults, x.results);
    io("chart", x.chart), io.own(list);
  }
};

/// A hold for one lot of a violating run. It holds every lot that has wafers of that lot and owes
/// the result, or the named lot if there is none.
struct HoldForChart {
  std::string chart;
  std::uint64_t order = 0;
  std::string lot;  ///< The lot's name at the time of the run.
  std::string station;
  std::string reason;

  static constexpr Feature kFeature = feature::kChartChecks;
  static void fields(auto& io, auto& x) {
    io("chart", x.chart), io.own(x.order), io("lot", x.lot), io("station", x.station);
    io("reason", x.reason);
  }
};

// ---- user command

/// A decision that a lot continues without the chart results that it waits for.
struct WaiveChartCheck {
  std::string lot;
  std::string reason;

  static constexpr const char* kCommand = "waive-check";
  static void fields(auto& io, auto& x) { io("lot", x.lot), io("reason", x.reason); }
};

}  // namespace cohort::services::dispatch
