#include "sensors/charts/chart.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <set>

namespace cohort::sensors::spc {
namespace {

constexpr std::size_t kReliableBaselineRuns = 20;

/// Returns false for NaN, too.
bool is_in_range(double value) {
  return std::abs(value) <= kMaxMagnitude;
}

Chart make_chart(const ChartSpec& spec, RunSeries series) {
  Chart chart{.spec = spec, .unit = std::move(series.unit), .notes = std::move(series.notes)};
  chart.spec.source = std::move(series.source);
  chart.expired_before = series.expired_before;
  chart.has_wafer_values = series.has_wafer_values;
  chart.points.reserve(series.runs.size());
  for (RunSample& run : series.runs) chart.points.push_back({std::move(run)});
  return chart;
}

/// Returns the chosen runs without the excluded and the expired ones.
Result<std::vector<ChartPoint*>> select_baseline(Chart& chart, const BaselineChoice& choice) {
  std::set<std::string> unknown(choice.excluded_runs.begin(), choice.excluded_runs.end());
  std::vector<ChartPoint*> chosen;
  bool has_started = choice.first_run.empty();
  std::size_t remaining = choice.run_count;
  for (ChartPoint& point : chart.points) {
    has_started = has_started || point.sample.run == choice.first_run;
    if (!has_started || remaining == 0) continue;
    const bool is_excluded = unknown.erase(point.sample.run) > 0;
    if (point.sample.is_expired) continue;
    --remaining;
    if (!is_excluded) chosen.push_back(&point);
  }
  if (!has_started) {
    return make_error(Errc::kInvalidArgument,
                      fmt::format("cannot start the baseline at run '{}': it is not on the chart; "
                                  "check its name, its recipe and the range of runs",
                                  choice.first_run));
  }
  if (unknown.empty()) return chosen;
  return make_error(
      Errc::kInvalidArgument,
      fmt::format("cannot exclude run '{}': it is not in the baseline", *unknown.begin()));
}

std::uint64_t median_reading_count(const std::vector<ChartPoint*>& points) {
  std::vector<std::uint64_t> counts;
  for (const ChartPoint* const point : points) {
    if (point->sample.count > 0) counts.push_back(point->sample.count);
  }
  std::ranges::sort(counts);
  return counts.empty() ? 1 : counts[counts.size() / 2];
}

void evaluate_points(Chart& chart, std::uint64_t median_readings, std::optional<WallTime> restart) {
  const bool is_individuals = chart.spec.type == ChartType::kIndividuals;
  RuleChecker checker;
  const ChartPoint* previous = nullptr;
  for (ChartPoint& point : chart.points) {
    if (restart && point.sample.end > *restart) {
      checker = {};
      restart.reset();
    }
    const Result<Subgroup> run = to_subgroup(chart.spec, point.sample, median_readings);
    if (!run) {
      point.skip_reason = run.error().text;
      continue;
    }
    point.value = run->mean;
    if (is_individuals && previous) point.spread = std::abs(run->mean - *previous->value);
    if (run->size > 1) point.spread = run->deviation;
    previous = &point;
    if (!chart.baseline) continue;
    const ProcessEstimate& process = chart.baseline->process;
    point.limits = process.mean_limits(run->size);
    if (is_individuals) point.spread_limits = process.moving_range_limits();
    if (run->size > 1) point.spread_limits = process.deviation_limits(run->size);
    point.violations = checker.add(process, *run, chart.spec.rules);
  }
}

void add_baseline_warnings(Chart& chart) {
  const std::uint64_t runs = chart.baseline->run_count;
  if (runs < kReliableBaselineRuns) {
    chart.warnings.push_back(fmt::format("limits from {} runs are provisional; use at least {}",
                                         runs, kReliableBaselineRuns));
  }
  const auto outliers = std::ranges::count_if(chart.points, [](const ChartPoint& point) {
    return point.is_baseline &&
           (*point.value < point.limits->lower || *point.value > point.limits->upper);
  });
  // A long, stable baseline has about three outliers per thousand runs.
  if (static_cast<std::uint64_t>(outliers) * 100 <= runs) return;
  chart.warnings.push_back(fmt::format(
      "the baseline is not in control ({} of {} runs beyond the limits); {}", outliers, runs,
      chart.spec.type == ChartType::kXbarS
          ? "if runs normally differ more than the wafers within a run, use an individuals chart"
          : "choose other runs, or exclude those with a known cause"));
}

/// Adds a run's values that are out of specification, as far as its statistics show them.
void add_out_of_spec(Capability& capability, const RunSample& run, const SpecLimits& limits) {
  if (run.max < limits.lower.value_or(-HUGE_VAL) || run.min > limits.upper.value_or(HUGE_VAL)) {
    capability.out_of_spec += run.count;
    return;
  }
  const std::uint64_t extremes = extremes_out_of_spec(run, limits);
  capability.out_of_spec += extremes;
  if (extremes > 0 && run.count > 2) capability.uncounted.push_back(run);
}

/// Computes the indices from the given runs' individual values, and counts the values out of
/// specification in all of the chart's runs. On a chart of another statistic than the mean, the
/// specification is for that statistic, so each run has a single value.
std::optional<Capability> compute_capability(const Chart& chart,
                                             const std::vector<ChartPoint*>& points,
                                             std::uint64_t median_readings) {
  ChartSpec spec = chart.spec;
  const SpecLimits limits = spec.spec_limits;
  if (!limits.lower && !limits.upper) return std::nullopt;
  const bool uses_readings = spec.statistic == Statistic::kMean;
  spec.type = uses_readings ? ChartType::kXbarS : ChartType::kIndividuals;
  Capability capability;
  std::vector<Subgroup> runs;
  for (const ChartPoint* const point : points) {
    const Result<Subgroup> run = to_subgroup(spec, point->sample, median_readings);
    if (run) runs.push_back(*run);
  }
  if (runs.size() < kMinBaselineRuns) return std::nullopt;
  for (const ChartPoint& point : chart.points) {
    // The readings of a skipped run count too, since they may be the bad ones.
    if (uses_readings && point.sample.count > 0) add_out_of_spec(capability, point.sample, limits);
    if (!uses_readings && point.value && limits.excludes(*point.value)) ++capability.out_of_spec;
  }
  capability.run_count = runs.size();
  IndividualValues& values = capability.values = describe_individuals(runs);
  capability.overall = compute_indices({values.mean, values.overall_sigma}, limits);
  // The readings of a trace are not independent, so their noise says nothing about the next run.
  // An X-bar and S chart declares a run's values to be a sample.
  const bool is_trace = !chart.has_wafer_values && chart.spec.type == ChartType::kIndividuals;
  if (is_trace) {
    for (Subgroup& run : runs) run = {.mean = run.mean, .size = 1};
  }
  const IndividualValues observed = describe_individuals(runs);
  values.within_sigma = observed.within_sigma;
  capability.within = compute_indices({observed.mean, observed.within_sigma}, limits);
  return capability;
}

std::string format_indices(char letter, const CapabilityIndices& indices) {
  if (!indices.actual) return fmt::format("no {}pk (no variation)", letter);
  const std::string actual = fmt::format("{}pk {:.2f}", letter, *indices.actual);
  if (!indices.potential) return actual;
  return fmt::format("{}p {:.2f}, {}", letter, *indices.potential, actual);
}

void add_capability_rows(const Chart& chart,
                         std::vector<std::pair<std::string, std::string>>& rows) {
  const SpecLimits& limits = chart.spec.spec_limits;
  if (!limits.lower && !limits.upper) return;
  if (!chart.capability) {
    rows.emplace_back("Capability", fmt::format("needs {} usable runs", kMinBaselineRuns));
    return;
  }
  const Capability& capability = *chart.capability;
  const std::string within = format_indices('C', capability.within);
  const std::string overall = format_indices('P', capability.overall);
  rows.emplace_back(
      "Capability",
      fmt::format("{}{} in {} {} runs",
                  capability.is_overstated()
                      ? fmt::format("Ppk is far below Cpk: {}, but {}", overall, within)
                      : fmt::format("{}, {}", within, overall),
                  limits.lower && limits.upper ? "" : " (one-sided)", capability.run_count,
                  capability.is_of_baseline ? "baseline" : "plotted"));
  std::uint64_t values = 0;
  for (const ChartPoint& point : chart.points) {
    values += chart.spec.statistic == Statistic::kMean ? point.sample.count : point.value ? 1U : 0U;
  }
  const double share = static_cast<double>(capability.out_of_spec) / static_cast<double>(values);
  rows.emplace_back("Out of spec",
                    fmt::format("{}{} of {} values ({:.3g} %) in all {} runs",
                                capability.uncounted.empty() ? "" : "at least ",
                                capability.out_of_spec, values, 100 * share, chart.points.size()));
}

/// Shows about a hundredth of `sigma`.
std::string format_limits(const ControlLimits& limits, double sigma) {
  const double place = sigma > 0 ? std::pow(10, std::floor(std::log10(sigma)) - 2) : 0;
  const auto format = [&](double value) {
    return format_value(place > 0 ? std::round(value / place) * place + 0.0 : value, sigma);
  };
  return fmt::format("LCL {}, centre {}, UCL {}", format(limits.lower), format(limits.centre),
                     format(limits.upper));
}

}  // namespace

Result<void> validate(const ChartSpec& spec) {
  const auto invalid = [](const char* text) { return make_error(Errc::kInvalidArgument, text); };
  const auto& [lower, upper] = spec.spec_limits;
  if (spec.source.sensor.empty()) return invalid("a chart needs a sensor");
  if (spec.rules == 0 || spec.rules > kAllRules) return invalid("choose rules from 1 to 4");
  if (spec.type == ChartType::kXbarS && spec.statistic != Statistic::kMean) {
    return invalid(
        "an X-bar and S chart plots the mean; other statistics need an individuals chart");
  }
  if (!is_in_range(lower.value_or(0)) || !is_in_range(upper.value_or(0))) {
    return invalid("specification limits must be numbers between -1e100 and 1e100");
  }
  if (lower && upper && *lower >= *upper) {
    return invalid("the lower specification limit must be below the upper one");
  }
  return {};
}

std::string describe(const ChartSpec& spec) {
  const std::string_view statistic = kStatisticNames[static_cast<std::size_t>(spec.statistic)];
  std::string text = fmt::format(
      "{} of {}", spec.type == ChartType::kXbarS ? "X-bar and S" : statistic, spec.source.sensor);
  if (!spec.source.recipe.empty()) text += ", recipe " + spec.source.recipe;
  if (!spec.source.step.empty()) text += ", step " + spec.source.step;
  return text;
}

Result<Subgroup> to_subgroup(const ChartSpec& spec, const RunSample& run,
                             std::uint64_t median_readings) {
  const auto skip = [](std::string reason) {
    return make_error(Errc::kRefused, std::move(reason));
  };
  if (run.is_pending) return skip("readings not yet complete");
  if (run.is_expired) return skip("readings expired");
  if (run.count == 0) return skip("no readings");
  if (run.has_gap) return skip("gap in the readings");
  // Rounding errors must not make a constant run appear to vary.
  const double deviation = run.min == run.max ? 0 : run.deviation;
  const std::array<double, kStatisticNames.size()> values{run.mean, run.min, run.max, deviation};
  if (!std::ranges::all_of(values, is_in_range)) return skip("readings beyond ±1e100");
  if (spec.type == ChartType::kXbarS) return Subgroup{run.mean, deviation, run.count};
  // The statistics of a much shorter run vary more than the limits allow for.
  if (2 * run.count < median_readings) {
    return skip(fmt::format("too few readings ({}, usually {})", run.count, median_readings));
  }
  if (spec.statistic == Statistic::kDeviation && run.count == 1) return skip("only one reading");
  return Subgroup{values[static_cast<std::size_t>(spec.statistic)]};
}

std::uint64_t extremes_out_of_spec(const RunSample& run, const SpecLimits& limits) {
  return (limits.excludes(run.min) ? 1U : 0U) +
         (run.count > 1 && limits.excludes(run.max) ? 1U : 0U);
}

Result<Chart> build_chart(const ChartSpec& spec, RunSeries series, const BaselineChoice& choice) {
  if (const Result<void> valid = validate(spec); !valid) return std::unexpected(valid.error());
  Chart chart = make_chart(spec, std::move(series));
  const auto chosen = select_baseline(chart, choice);
  if (!chosen) return std::unexpected(chosen.error());
  Baseline baseline{.median_readings = median_reading_count(*chosen), .unit = chart.unit};
  std::vector<Subgroup> subgroups;
  for (ChartPoint* const point : *chosen) {
    const Result<Subgroup> run = to_subgroup(spec, point->sample, baseline.median_readings);
    if (!run) continue;
    if (subgroups.empty()) baseline.first_run = point->sample.run;
    baseline.last_run = point->sample.run;
    point->is_baseline = true;
    subgroups.push_back(*run);
  }
  baseline.run_count = subgroups.size();
  if (const auto process = estimate_process(spec.type, subgroups)) {
    baseline.process = *process;
    chart.baseline = baseline;
  } else {
    chart.baseline = std::unexpected(process.error());
  }
  evaluate_points(chart, baseline.median_readings, std::nullopt);
  if (chart.baseline) add_baseline_warnings(chart);
  chart.capability = compute_capability(chart, *chosen, baseline.median_readings);
  return chart;
}

bool Capability::is_overstated() const {
  constexpr double kMinPpkShare = 2.0 / 3;
  return within.actual && overall.actual && *within.actual > 0 &&
         *overall.actual < kMinPpkShare * *within.actual;
}

Result<void> check_unit(const Baseline& baseline, const std::string& unit) {
  if (unit == baseline.unit) return {};
  return make_error(Errc::kRefused,
                    fmt::format("the sensor's unit has changed from '{}' to '{}'; save the chart "
                                "again",
                                baseline.unit, unit));
}

Chart build_chart(const ChartSpec& spec, RunSeries series, const Baseline& baseline,
                  WallTime saved) {
  Chart chart = make_chart(spec, std::move(series));
  chart.baseline = baseline;
  if (const Result<void> same = check_unit(baseline, chart.unit); !same) {
    chart.baseline = std::unexpected(same.error());
  }
  evaluate_points(chart, baseline.median_readings, saved);
  // The specification limits are in the baseline's unit too.
  if (!chart.baseline) return chart;
  std::vector<ChartPoint*> plotted;
  plotted.reserve(chart.points.size());
  for (ChartPoint& point : chart.points) plotted.push_back(&point);
  chart.capability = compute_capability(chart, plotted, baseline.median_readings);
  if (chart.capability) chart.capability->is_of_baseline = false;
  return chart;
}

std::string format_value(double value, double sigma) {
  const double ratio = sigma > 0 ? std::clamp(std::abs(value) / sigma, 1.0, 1e12) : 1;
  return fmt::format("{:.{}g}", value, std::max(6, static_cast<int>(std::log10(ratio)) + 4));
}

std::vector<std::pair<std::string, std::string>> summarize(const Chart& chart) {
  const auto skipped =
      std::ranges::count(chart.points, std::optional<double>(), &ChartPoint::value);
  const auto violating = std::ranges::count_if(
      chart.points, [](const ChartPoint& point) { return point.violations != 0; });
  if (!chart.baseline) {
    std::vector<std::pair<std::string, std::string>> rows{
        {"Runs", fmt::format("{}, {} skipped", chart.points.size(), skipped)},
        {"No limits", chart.baseline.error().text}};
    if (chart.capability) add_capability_rows(chart, rows);
    return rows;
  }
  const Baseline& baseline = *chart.baseline;
  const ProcessEstimate& process = baseline.process;
  std::vector<std::pair<std::string, std::string>> rows{
      {"Runs",
       fmt::format("{}, {} out of control, {} skipped", chart.points.size(), violating, skipped)},
      {"Rules", format_rules(chart.spec.rules)},
      {"Baseline", fmt::format("{} runs, {} to {}, sigma {:.4g}", baseline.run_count,
                               baseline.first_run, baseline.last_run, process.sigma)}};
  if (chart.spec.type == ChartType::kIndividuals) {
    rows.emplace_back("Individuals", format_limits(process.mean_limits(1), process.sigma));
    rows.emplace_back("Moving range", format_limits(process.moving_range_limits(), process.sigma));
  } else {
    const std::uint64_t size = std::max<std::uint64_t>(baseline.median_readings, 2);
    rows.emplace_back(fmt::format("X-bar (n = {})", size),
                      format_limits(process.mean_limits(size), process.sigma));
    rows.emplace_back(fmt::format("S (n = {})", size),
                      format_limits(process.deviation_limits(size), process.sigma));
  }
  add_capability_rows(chart, rows);
  return rows;
}

std::string describe(const ChartPoint& point) {
  return point.value ? describe_violations(point.violations) : "skipped: " + point.skip_reason;
}

}  // namespace cohort::sensors::spc
