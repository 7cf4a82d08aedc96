#include "sensors/runs/baseline.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace cohort::sensors {

namespace {

/// Maximum number of runs that are tried as the centre of a group.
constexpr std::size_t kMaxCentres = 50;
/// Weight of a group's radius, relative to its distance from the compared run. With a smaller
/// weight, a few faulty runs could form a group with good ones.
constexpr double kRadiusWeight = 4;
/// Severity up to which a run joins a group. Above 1, so that the tails of the distribution stay.
constexpr double kMaxMemberSeverity = 1.5;
/// Severity above which a shift does not become normal before it makes up half of the earlier runs.
constexpr double kGrossSeverity = 10;
/// Weight of a feature's allowance in the scale of distances.
constexpr double kAllowanceWeight = 0.25;

/// Finds groups of similar runs. Works on whole runs, so that a run which is unusual in one feature
/// distorts none of the others.
class GroupFinder {
 public:
  explicit GroupFinder(const RunFeatures& features)
      : features_(features), series_(features.all_series()), missing_(features.runs().size()) {
    scales_.reserve(series_.size());
    for (const FeatureSeries* const series : series_) {
      const double noise = std::max(median_moving_range(*series), series->min_sigma);
      scales_.push_back(
          std::hypot(series->limit_factor() * noise, kAllowanceWeight * series->allowance));
      for (std::size_t run = 0; run < missing_.size(); ++run) {
        if (std::isnan(series->values[run])) ++missing_[run];
      }
    }
  }

  /// Returns a group with a core of `max_core` runs, or of a majority if that is smaller. The group
  /// has all candidates that are within the core's limits.
  RunIndexes find(const RunIndexes& candidates, std::size_t max_core) const {
    const RunIndexes complete = complete_runs(candidates);
    if (complete.size() <= kMinBaselineRuns) return candidates;
    const RunIndexes core =
        find_core(complete, std::clamp(complete.size() / 2 + 1, kMinBaselineRuns, max_core));
    const std::vector<double> severity = severities(core);
    RunIndexes group = candidates;
    std::erase_if(group, [&](std::size_t run) {
      return severity[run] > kMaxMemberSeverity && std::ranges::count(core, run) == 0;
    });
    return group;
  }

  /// Returns each run's highest severity relative to `baseline`.
  std::vector<double> severities(const RunIndexes& baseline) const {
    std::vector<double> worst(missing_.size());
    for (const FeatureSeries* const series : series_) {
      const FeatureFit fit = features_.fit(*series, baseline);
      for (std::size_t run = 0; run < worst.size(); ++run) {
        worst[run] = std::max(worst[run], fit.severity(series->values[run]));
      }
    }
    return worst;
  }

 private:
  /// Removes the runs that lack more values than usual, because they would resemble any run.
  RunIndexes complete_runs(RunIndexes runs) const {
    std::vector<double> counts;
    counts.reserve(runs.size());
    for (const std::size_t run : runs) counts.push_back(missing_[run]);
    const double usual_count = quantile(std::move(counts), 0.5);
    std::erase_if(runs, [&](std::size_t run) { return missing_[run] > usual_count; });
    return runs;
  }

  /// Returns each run's distance from `centre`: the largest scaled difference in any feature.
  std::vector<double> distances(std::size_t centre) const {
    std::vector<double> largest(missing_.size());
    for (std::size_t i = 0; i < series_.size(); ++i) {
      if (scales_[i] == 0) continue;
      const std::vector<double>& values = series_[i]->values;
      for (std::size_t run = 0; run < largest.size(); ++run) {
        const double distance = std::abs(values[run] - values[centre]) / scales_[i];
        if (!std::isnan(distance)) largest[run] = std::max(largest[run], distance);
      }
    }
    return largest;
  }

  /// Returns `size` runs that are close to each other and, among such groups, to the compared run.
  RunIndexes find_core(const RunIndexes& candidates, std::size_t size) const {
    const std::size_t stride = (candidates.size() + kMaxCentres - 1) / kMaxCentres;
    RunIndexes best;
    double best_cost = 0;
    for (std::size_t i = 0; i < candidates.size(); i += stride) {
      const std::vector<double> distance = distances(candidates[i]);
      RunIndexes core = candidates;
      std::ranges::sort(core, {}, [&](std::size_t run) { return std::pair(distance[run], run); });
      core.resize(size);
      const double cost = distance.front() + kRadiusWeight * distance[core.back()];
      if (!best.empty() && cost >= best_cost) continue;
      best = std::move(core);
      best_cost = cost;
    }
    return best;
  }

  const RunFeatures& features_;
  std::vector<const FeatureSeries*> series_;
  std::vector<double> missing_;  ///< Number of missing values of each run.
  std::vector<double> scales_;   ///< Usual difference between two runs, for each series.
};

}  // namespace

RunIndexes all_candidates(const std::vector<Run>& runs) {
  RunIndexes candidates(runs.size() - 1);
  std::iota(candidates.begin(), candidates.end(), std::size_t{1});
  return candidates;
}

RunIndexes find_normal_runs(const RunFeatures& features, std::size_t baseline_runs) {
  const std::vector<Run>& runs = features.runs();
  const GroupFinder finder(features);
  const RunIndexes candidates = all_candidates(runs);
  RunIndexes earlier = candidates;
  std::erase_if(earlier, [&runs](std::size_t run) { return runs[run].to >= runs.front().to; });
  if (earlier.size() >= kNormalGroupRuns) {
    RunIndexes majority = finder.find(earlier, earlier.size());
    const RunIndexes baseline = nearest_runs(runs, majority, baseline_runs);
    if (finder.severities(baseline).front() > kGrossSeverity) return majority;
  }
  return finder.find(candidates, kNormalGroupRuns);
}

RunIndexes nearest_runs(const std::vector<Run>& runs, RunIndexes candidates, std::size_t count) {
  std::ranges::sort(candidates, {}, [&runs](std::size_t run) {
    return std::pair(std::abs(runs[run].to.ns - runs.front().to.ns), run);
  });
  candidates.resize(std::min(count, candidates.size()));
  std::ranges::sort(candidates);
  return candidates;
}

}  // namespace cohort::sensors
