#include "sensors/runs/comparison.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <map>

#include "sensors/runs/baseline.h"

namespace cohort::sensors {

namespace {

Score score_series(const RunFeatures& features, const FeatureSeries& series,
                   const RunIndexes& baseline) {
  const FeatureFit fit = features.fit(series, baseline);
  const double value = series.values.front();
  Score score{.verdict = Verdict::kTooFewRuns, .feature = series.feature, .step = series.step};
  score.baseline_runs = fit.runs;
  if (fit.runs > 0) score.baseline_value = fit.mean;
  if (std::isnan(value)) return score;
  score.value = value;
  if (fit.runs < kMinBaselineRuns) return score;
  score.severity = fit.severity(value);
  if (fit.sigma > 0) {
    score.verdict = Verdict::kNormal;
    score.distance = (value - fit.mean) / fit.sigma;
    score.limit = fit.limit / fit.sigma;
  } else {
    score.verdict = fit.equals_mean(value) ? Verdict::kConstant : Verdict::kChanged;
  }
  if (score.severity > 1) score.verdict = Verdict::kDeviates;
  return score;
}

Score score_step(const RunFeatures& features, const StepFeatures& step,
                 const RunIndexes& baseline) {
  Score score = score_series(features, step.series.front(), baseline);
  const std::optional<double> baseline_mean = score.baseline_value;
  score.verdict = step.problem.value_or(score.verdict);
  score.value = step.mean;
  for (const FeatureSeries& series : std::span(step.series).subspan(1)) {
    Score other = score_series(features, series, baseline);
    // On a tie, apart from rounding errors, the mean describes the change best.
    if (other.severity > std::max(1.0, score.severity * (1 + 1e-9))) score = std::move(other);
  }
  score.mean = step.mean;
  score.baseline_mean = baseline_mean;
  return score;
}

std::pair<Verdict, double> rank(const Score& score) {
  return {score.verdict, -score.severity};
}

bool is_unscored(const Score& score) {
  return score.verdict > Verdict::kConstant;
}

/// Returns a run's trace. If the buckets are narrower than the sampling interval, fills the buckets
/// between consecutive readings by linear interpolation.
std::vector<std::optional<double>> interpolate(const RunSummary& summary) {
  constexpr double kMaxIntervals = 2.5;
  std::vector<std::optional<double>> trace = summary.trace;
  std::vector<std::size_t> filled;
  std::vector<double> intervals;
  for (std::size_t i = 0; i < trace.size(); ++i) {
    if (!trace[i]) continue;
    if (!filled.empty()) intervals.push_back(static_cast<double>(i - filled.back()));
    filled.push_back(i);
  }
  if (intervals.empty()) return trace;
  const double max_width = kMaxIntervals * quantile(intervals, 0.5);
  for (std::size_t i = 1; i < filled.size(); ++i) {
    const std::size_t left = filled[i - 1];
    const auto width = static_cast<double>(filled[i] - left);
    for (std::size_t j = left + 1; j < filled[i] && width <= max_width; ++j) {
      trace[j] = std::lerp(*trace[left], *trace[filled[i]], static_cast<double>(j - left) / width);
    }
  }
  return trace;
}

std::vector<TracePoint> build_trace(std::span<const RunSummary> summaries) {
  std::vector<TracePoint> points;
  for (const auto& value : interpolate(summaries.front())) points.push_back({value, {}});
  std::vector<std::vector<double>> buckets(points.size());
  for (const RunSummary& summary : summaries.subspan(1)) {
    const auto trace = interpolate(summary);
    for (std::size_t i = 0; i < std::min(trace.size(), buckets.size()); ++i) {
      if (trace[i]) buckets[i].push_back(*trace[i]);
    }
  }
  for (std::size_t i = 0; i < points.size(); ++i) {
    if (buckets[i].empty()) continue;
    points[i].band = TracePoint::Band{quantile(buckets[i], 0.05), quantile(buckets[i], 0.5),
                                      quantile(buckets[i], 0.95)};
  }
  return points;
}

SensorComparison compare_sensor(const RunFeatures& features, const SensorFeatures& sensor,
                                const RunIndexes& baseline) {
  std::vector<Score> scores;
  scores.reserve(sensor.steps.size());
  for (const StepFeatures& step : sensor.steps) {
    scores.push_back(score_step(features, step, baseline));
  }
  SensorComparison result{sensor.sensor, std::ranges::min(scores, {}, rank), 0, {}, {}};
  if (!is_unscored(result.score)) {
    result.unscored_steps = static_cast<std::size_t>(std::ranges::count_if(scores, is_unscored));
  }
  result.is_trace_expired = sensor.is_expired.front();
  result.statistics.push_back(sensor.statistics.front());
  for (const std::size_t run : baseline) {
    result.statistics.push_back(sensor.statistics[run]);
    if (sensor.is_expired[run]) ++result.expired_baseline_traces;
  }
  return result;
}

/// Records which candidates are not among the `normal` ones.
void add_left_out(Comparison& comparison, const std::vector<Run>& runs, const RunIndexes& normal,
                  bool is_full) {
  const auto distance = [&runs](const Run& run) {
    return std::abs(run.to.ns - runs.front().to.ns);
  };
  const std::int64_t reach = distance(std::ranges::max(comparison.runs, {}, distance));
  std::size_t earlier = 0;
  for (std::size_t run = 1; run < runs.size(); ++run) {
    if (std::ranges::binary_search(normal, run)) continue;
    if (!is_full || distance(runs[run]) <= reach) comparison.left_out.push_back(runs[run]);
    if (runs[run].to < runs.front().to) ++earlier;
  }
  if (earlier >= kNormalGroupRuns) comparison.differing_earlier_runs = earlier;
}

bool has_deviating_duration(const Comparison& comparison) {
  return comparison.duration && comparison.duration->verdict == Verdict::kDeviates;
}

/// Names the features that flag the run: that of the first sensor, and the duration.
std::string describe_deviations(const Comparison& comparison) {
  const auto in_step = [](const Score& score, const char* preposition) {
    return score.step.empty() ? std::string() : fmt::format(" {} step {}", preposition, score.step);
  };
  std::vector<std::string> parts;
  const SensorComparison& top = comparison.sensors.front();
  if (top.score.verdict == Verdict::kDeviates) {
    parts.push_back(fmt::format("{} of {}{}", to_string(top.score.feature), top.sensor.name,
                                in_step(top.score, "in")));
  }
  if (comparison.duration && has_deviating_duration(comparison)) {
    parts.push_back("duration" + in_step(*comparison.duration, "of"));
  }
  return fmt::format("{}", fmt::join(parts, ", "));
}

/// Returns a text such as "2 deviating, 17 normal".
std::string count_verdicts(const std::vector<SensorComparison>& sensors) {
  std::map<Verdict, int> counts;
  for (const SensorComparison& each : sensors)
    ++counts[std::min(each.score.verdict, Verdict::kTooFewRuns)];
  std::vector<std::string> parts;
  parts.reserve(counts.size());
  for (const auto& [verdict, count] : counts) {
    parts.push_back(fmt::format(
        "{} {}", count, verdict == Verdict::kTooFewRuns ? "not scored" : to_string(verdict)));
  }
  const auto partial = std::ranges::count_if(
      sensors, [](const SensorComparison& each) { return each.unscored_steps > 0; });
  if (partial > 0) parts.back() += fmt::format("; {} with unscored recipe steps", partial);
  return fmt::format("{}", fmt::join(parts, ", "));
}

}  // namespace

void SensorComparison::set_trace(std::span<const RunSummary> summaries) {
  trace = build_trace(summaries);
}

bool SensorComparison::has_trace() const {
  return std::ranges::any_of(trace, [](const TracePoint& each) { return each.value || each.band; });
}

std::string SensorComparison::result_text() const {
  if (unscored_steps == 0) return std::string(to_string(score.verdict));
  return fmt::format("{} ({} step{} not scored)", to_string(score.verdict), unscored_steps,
                     unscored_steps == 1 ? "" : "s");
}

bool Comparison::is_flagged() const {
  return !sensors.empty() &&
         (sensors.front().score.verdict == Verdict::kDeviates || has_deviating_duration(*this));
}

std::string Comparison::result_text() const {
  if (sensors.empty()) return "Not scored: the station has no sensors";
  const char* const warning = loss ? "; baseline runs may be lost" : "";
  if (is_flagged()) {
    return fmt::format("Flagged (sensors: {}): {}{}", count_verdicts(sensors),
                       describe_deviations(*this), warning);
  }
  const Score& top = sensors.front().score;
  if (top.verdict == Verdict::kTooFewRuns) {
    return fmt::format("Not scored: too few baseline runs ({} usable, {} required){}",
                       top.baseline_runs, kMinBaselineRuns, warning);
  }
  if (is_unscored(top)) return fmt::format("Not scored: {}{}", to_string(top.verdict), warning);
  const std::string shift =
      differing_earlier_runs == 0
          ? ""
          : fmt::format("; {} earlier runs differ from its baseline", differing_earlier_runs);
  return fmt::format("Not flagged (sensors: {}){}{}", count_verdicts(sensors), shift, warning);
}

std::string Comparison::baseline_text() const {
  std::string text = fmt::format("{} run{}", runs.size() - 1, runs.size() == 2 ? "" : "s");
  if (reference) {
    text +=
        fmt::format(" of the reference set {} to {}", reference->first_run, reference->last_run);
  }
  if (!left_out.empty()) text += fmt::format(" ({} left out as different)", left_out.size());
  return text;
}

std::int64_t Comparison::baseline_duration_ns() const {
  std::vector<double> durations;
  for (const Run& run : std::span(runs).subspan(1))
    durations.push_back(static_cast<double>(run.to.ns - run.from.ns));
  return std::llround(quantile(std::move(durations), 0.5));
}

Comparison compare_features(const RunFeatures& features, std::size_t baseline_runs,
                            BaselineKind kind) {
  const std::vector<Run>& runs = features.runs();
  const RunIndexes normal = kind == BaselineKind::kChosen
                                ? all_candidates(runs)
                                : find_normal_runs(features, baseline_runs);
  const RunIndexes baseline = nearest_runs(runs, normal, baseline_runs);
  Comparison comparison;
  comparison.runs.push_back(runs.front());
  for (const std::size_t run : baseline) comparison.runs.push_back(runs[run]);
  add_left_out(comparison, runs, normal, baseline.size() == baseline_runs);
  for (const SensorFeatures& sensor : features.sensors()) {
    SensorComparison result = compare_sensor(features, sensor, baseline);
    const auto position =
        std::ranges::upper_bound(comparison.sensors, rank(result.score), {},
                                 [](const SensorComparison& each) { return rank(each.score); });
    comparison.sensors.insert(position, std::move(result));
  }
  for (const FeatureSeries& series : features.durations()) {
    Score score = score_series(features, series, baseline);
    if (comparison.duration && rank(*comparison.duration) <= rank(score)) continue;
    comparison.duration = std::move(score);
  }
  return comparison;
}

std::vector<Run> with_candidates(const Run& run, std::vector<Run> others, std::size_t count) {
  std::erase_if(others, [&run](const Run& each) {
    return each.name == run.name && each.station == run.station;
  });
  std::ranges::sort(others, {}, [](const Run& each) { return std::tie(each.to, each.name); });
  others.insert(others.begin(), run);
  const RunIndexes nearest = nearest_runs(others, all_candidates(others), count);
  std::vector<Run> runs{run};
  runs.reserve(nearest.size() + 1);
  for (const std::size_t index : nearest) runs.push_back(std::move(others[index]));
  return runs;
}

}  // namespace cohort::sensors
