/// Builds a control chart from the statistics of a sensor's runs. All functions are pure.
#pragma once

#include "platform/base/time.h"
#include "sensors/charts/statistics.h"

namespace cohort::sensors::spc {

inline constexpr std::size_t kDefaultChartRuns = 1'000;
inline constexpr std::size_t kDefaultBaselineRuns = 25;

enum class Statistic : std::uint8_t { kMean, kMin, kMax, kDeviation };
inline constexpr std::array<std::string_view, 4> kStatisticNames = {"mean", "min", "max",
                                                                    "deviation"};

/// The readings to chart: one sensor during the runs of one recipe at the sensor's station.
struct ChartSource {
  std::string sensor = {};
  std::string recipe = {};
  std::string step = {};     ///< Recipe step; empty for the whole run.
  std::string station = {};  ///< Set by read_series().
  bool operator==(const ChartSource&) const = default;
};

struct ChartSpec {
  ChartSource source = {};
  ChartType type = ChartType::kIndividuals;
  Statistic statistic = Statistic::kMean;  ///< Always the mean for an X-bar and S chart.
  RuleSet rules = kAllRules;
  SpecLimits spec_limits = {};

  static void fields(auto& io, auto& x) {
    io("sensor", x.source.sensor), io("station", x.source.station), io("recipe", x.source.recipe);
    io.unless_default("step", x.source.step), io.word("type", x.type, kChartTypeNames);
    io.word("statistic", x.statistic, kStatisticNames), io("rule_mask", x.rules);
    io("lsl", x.spec_limits.lower), io("usl", x.spec_limits.upper);
  }
};
/// Errors: kInvalidArgument.
Result<void> validate(const ChartSpec& spec);
/// Returns a title such as "mean of Etch1.pressure, recipe poly, step 4".
std::string describe(const ChartSpec& spec);

/// One run, with the statistics of the charted sensor.
struct RunSample {
  std::string run = {};
  WallTime end = {};
  std::vector<std::string> lots = {};
  std::uint64_t count = 0;  ///< Number of usable readings.
  double mean = 0;
  double min = 0;
  double max = 0;
  double deviation = 0;
  bool has_gap = false;
  bool is_pending = false;  ///< True if more readings may still arrive.
  bool is_imported = false;
  /// True if the readings have expired without complete statistics. Not replicated.
  bool is_expired = false;
  /// Closed time range of the readings. Not replicated.
  std::pair<WallTime, WallTime> reading_range = {};

  static void fields(auto& io, auto& x) {
    io("run", x.run), io("end_ns", x.end), io.each("lots", "name", x.lots), io("count", x.count);
    io("mean", x.mean), io("min", x.min), io("max", x.max), io("deviation", x.deviation);
    io("gap", x.has_gap), io("pending", x.is_pending), io("imported", x.is_imported);
  }
};

/// The runs from which to compute the limits.
struct BaselineChoice {
  std::string first_run = {};                    ///< Empty to start with the chart's first run.
  std::size_t run_count = kDefaultBaselineRuns;  ///< Expired runs do not count.
  std::vector<std::string> excluded_runs = {};
};

struct Baseline {
  ProcessEstimate process = {};
  std::uint64_t median_readings = 1;  ///< Median number of readings per run.
  std::uint64_t run_count = 0;
  std::string first_run = {};
  std::string last_run = {};
  std::string unit = {};

  static void fields(auto& io, auto& x) {
    io("mean", x.process.mean), io("sigma", x.process.sigma), io("unit", x.unit);
    io("median_readings", x.median_readings), io("runs", x.run_count);
    io("first_run", x.first_run), io("last_run", x.last_run);
  }
};

/// Checks that the limits apply to readings in `unit`. Errors: kRefused.
Result<void> check_unit(const Baseline& baseline, const std::string& unit);

/// Returns the values to plot for a run. Errors: kRefused, with the reason for skipping the run.
Result<Subgroup> to_subgroup(const ChartSpec& spec, const RunSample& run,
                             std::uint64_t median_readings);

struct ChartPoint {
  RunSample sample;
  std::optional<double> value = {};  ///< Empty if the run is skipped.
  std::string skip_reason = {};
  std::optional<double> spread = {};  ///< Moving range or standard deviation.
  std::optional<ControlLimits> limits = {};
  std::optional<ControlLimits> spread_limits = {};
  RuleSet violations = 0;
  bool is_baseline = false;
};

struct RunSeries {
  ChartSource source = {};
  std::string unit = {};
  std::vector<RunSample> runs = {};       ///< Sorted by end time.
  std::vector<std::string> recipes = {};  ///< Recent recipes of the station, if they were read.
  std::vector<std::string> steps = {};    ///< Recipe steps that occur in `runs`.
  std::vector<std::string> notes = {};    ///< Explanations for missing runs or values.
  WallTime expired_before = {};  ///< The horizon, if runs or values are missing because of it.
  /// True if each value belongs to a wafer. Otherwise a run's values are the readings of a trace.
  bool has_wafer_values = false;
};

/// How well the individual values of some runs meet the specification.
struct Capability {
  std::size_t run_count = 0;
  bool is_of_baseline = true;  ///< False if it covers all plotted runs.
  IndividualValues values = {};
  CapabilityIndices within = {};   ///< Cp and Cpk.
  CapabilityIndices overall = {};  ///< Pp and Ppk.
  /// Number of values out of specification. A lower bound unless `uncounted` is empty.
  std::uint64_t out_of_spec = 0;
  /// Runs for which only the readings can give that number; see count_out_of_spec(). Until then,
  /// `out_of_spec` includes only their extremes.
  std::vector<RunSample> uncounted = {};

  /// Returns true if Ppk is so far below Cpk that Cpk alone would mislead.
  bool is_overstated() const;
};
/// Returns how many of the run's minimum and maximum are out of specification.
std::uint64_t extremes_out_of_spec(const RunSample& run, const SpecLimits& limits);

struct Chart {
  ChartSpec spec;
  std::string unit = {};
  Result<Baseline> baseline = {};  ///< On error, the chart has no limits and no violations.
  std::vector<ChartPoint> points = {};
  std::vector<std::string> notes = {};
  std::vector<std::string> warnings = {};  ///< Reasons to distrust the limits.
  WallTime expired_before = {};            ///< See RunSeries::expired_before.
  bool has_wafer_values = false;           ///< See RunSeries::has_wafer_values.
  /// Set if the chart has a specification limit and at least kMinBaselineRuns usable runs.
  std::optional<Capability> capability = {};
};

/// Builds a chart with limits from its own runs.
/// Errors: kInvalidArgument if `spec` is invalid or `choice` names an unknown run.
Result<Chart> build_chart(const ChartSpec& spec, RunSeries series, const BaselineChoice& choice);
/// Builds a chart with saved limits. The rules start afresh with the first run after `saved`.
/// The capability covers all plotted runs, because those of the baseline may be long gone.
Chart build_chart(const ChartSpec& spec, RunSeries series, const Baseline& baseline,
                  WallTime saved);

/// Formats a value with enough digits to show a hundredth of `sigma`, and at least six.
std::string format_value(double value, double sigma);
/// Returns labels and values that summarize the chart's baseline, limits and capability.
std::vector<std::pair<std::string, std::string>> summarize(const Chart& chart);
/// Returns the point's violations or the reason for skipping it, or an empty string.
std::string describe(const ChartPoint& point);

}  // namespace cohort::sensors::spc
