#include "sensors/charts/statistics.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <numeric>

namespace cohort::sensors::spc {
namespace {

/// The tabulated control chart constants for ranges of two values.
constexpr double kD2 = 1.128;
constexpr double kD4 = 3.267;
/// Relative differences below this value are rounding errors.
constexpr double kRoundingError = 1e-12;

/// A rule: `count` of the last `window` runs are more than `sigmas` from the centre, on one side.
struct Rule {
  int count;
  std::ptrdiff_t window;
  int sigmas;
  std::string_view text;
};
constexpr std::array<Rule, kRuleCount> kRules = {{{1, 1, 3, "beyond 3 sigma"},
                                                  {2, 3, 2, "2 of 3 beyond 2 sigma"},
                                                  {4, 5, 1, "4 of 5 beyond 1 sigma"},
                                                  {8, 8, 0, "8 in a row on one side"}}};

/// Returns the expected sample standard deviation of `size` standard normal values.
double c4(std::uint64_t size) {
  const auto n = static_cast<double>(size);
  // The gamma function overflows for large sizes, where the approximation is within 1e-6.
  if (size > 300) return 4 * (n - 1) / (4 * n - 3);
  return std::sqrt(2 / (n - 1)) * std::tgamma(n / 2) / std::tgamma((n - 1) / 2);
}

/// Returns an unbiased estimate of sigma for each moving range or subgroup.
std::vector<double> sigma_estimates(ChartType type, std::span<const Subgroup> runs) {
  std::vector<double> sigmas;
  for (std::size_t i = 0; i < runs.size(); ++i) {
    if (type == ChartType::kIndividuals && i > 0) {
      sigmas.push_back(std::abs(runs[i].mean - runs[i - 1].mean) / kD2);
    } else if (type == ChartType::kXbarS && runs[i].size > 1) {
      sigmas.push_back(runs[i].deviation / c4(runs[i].size));
    }
  }
  return sigmas;
}

/// Returns the largest sigma that rounding errors alone can cause.
double noise_level(double mean) {
  return std::max(std::abs(mean) * kRoundingError, 2 / kMaxMagnitude);
}

/// Returns zero if there are no values.
double average(const std::vector<double>& values) {
  if (values.empty()) return 0;
  return std::accumulate(values.begin(), values.end(), 0.0) / static_cast<double>(values.size());
}

double grand_mean(std::span<const Subgroup> runs) {
  double mean = 0;
  double count = 0;
  for (const Subgroup& run : runs) {
    count += static_cast<double>(run.size);
    mean += (run.mean - mean) * (static_cast<double>(run.size) / count);
  }
  return mean;
}

}  // namespace

ControlLimits ProcessEstimate::mean_limits(std::uint64_t size) const {
  const double width = 3 * sigma / std::sqrt(static_cast<double>(size));
  return {mean - width, mean, mean + width};
}

ControlLimits ProcessEstimate::moving_range_limits() const {
  return {0, kD2 * sigma, kD4 * kD2 * sigma};
}

ControlLimits ProcessEstimate::deviation_limits(std::uint64_t size) const {
  const double bias = c4(size);
  const double width = 3 * std::sqrt(1 - bias * bias);
  return {std::max(0.0, bias - width) * sigma, bias * sigma, (bias + width) * sigma};
}

Result<ProcessEstimate> estimate_process(ChartType type, std::span<const Subgroup> baseline) {
  if (baseline.size() < kMinBaselineRuns) {
    return make_error(Errc::kRefused,
                      fmt::format("the baseline needs at least {} usable runs and has {}",
                                  kMinBaselineRuns, baseline.size()));
  }
  const std::vector<double> sigmas = sigma_estimates(type, baseline);
  if (type == ChartType::kXbarS && sigmas.size() < kMinBaselineRuns) {
    return make_error(Errc::kRefused,
                      fmt::format("an X-bar and S chart needs {} baseline runs with several values "
                                  "and has {}; use an individuals chart",
                                  kMinBaselineRuns, sigmas.size()));
  }
  const double mean = grand_mean(baseline);
  const double noise = noise_level(mean);
  const auto zeros = std::ranges::count_if(sigmas, [noise](double each) { return each <= noise; });
  if (zeros == std::ssize(sigmas)) {
    return make_error(Errc::kRefused,
                      "the baseline has no variation; to monitor a constant value, use cohort "
                      "history limits");
  }
  // Such data underestimates sigma, so every change of the last digit would be a violation.
  if (2 * zeros > std::ssize(sigmas)) {
    return make_error(Errc::kRefused,
                      "most baseline values are identical, so the resolution is too coarse; chart "
                      "another statistic or use cohort history limits");
  }
  return ProcessEstimate{mean, average(sigmas)};
}

std::string format_rules(RuleSet rules) {
  std::vector<int> numbers;
  for (int rule = 1; rule <= kRuleCount; ++rule) {
    if ((rules & rule_bit(rule)) != 0) numbers.push_back(rule);
  }
  return fmt::format("{}", fmt::join(numbers, ","));
}

std::string describe_violations(RuleSet violations) {
  std::vector<std::string> parts;
  for (int number = 0; const Rule& rule : kRules) {
    if ((violations & rule_bit(++number)) == 0) continue;
    parts.push_back(fmt::format("rule {} ({})", number, rule.text));
  }
  if ((violations & kHighDeviation) != 0) parts.emplace_back("rule 1 (S above its limit)");
  return fmt::format("{}", fmt::join(parts, ", "));
}

RuleSet RuleChecker::add(const ProcessEstimate& process, const Subgroup& run, RuleSet enabled) {
  const double offset = run.mean - process.mean;
  const double sigmas = std::abs(offset) * std::sqrt(static_cast<double>(run.size)) / process.sigma;
  // A run that lies on a line, apart from rounding errors, belongs to the inner zone.
  const int zone = static_cast<int>(std::ceil(std::min(sigmas, 4.0) - 1e-9));
  const int side = offset < 0 ? -1 : 1;
  zones_.push_back(side * zone);
  if (std::ssize(zones_) > kRules.back().window) zones_.erase(zones_.begin());

  RuleSet violations = 0;
  for (int number = 0; const Rule& rule : kRules) {
    if ((enabled & rule_bit(++number)) == 0 || zone <= rule.sigmas) continue;
    const auto first = zones_.end() - std::min(rule.window, std::ssize(zones_));
    const auto is_beyond = [&](int other) { return side * other > rule.sigmas; };
    if (std::count_if(first, zones_.end(), is_beyond) >= rule.count) violations |= rule_bit(number);
  }
  if ((enabled & rule_bit(1)) != 0 && run.size > 1 &&
      run.deviation > process.deviation_limits(run.size).upper) {
    violations |= kHighDeviation;
  }
  return violations;
}

CapabilityIndices compute_indices(const ProcessEstimate& process, const SpecLimits& limits) {
  const auto& [lower, upper] = limits;
  CapabilityIndices result;
  if (process.sigma <= noise_level(process.mean)) return result;
  if (lower && upper) result.potential = (*upper - *lower) / (6 * process.sigma);
  if (lower || upper) {
    const double margin =
        std::min(upper.value_or(HUGE_VAL) - process.mean, process.mean - lower.value_or(-HUGE_VAL));
    result.actual = margin / (3 * process.sigma);
  }
  return result;
}

IndividualValues describe_individuals(std::span<const Subgroup> runs) {
  IndividualValues values{.mean = grand_mean(runs)};
  double squares = 0;
  std::size_t varying_runs = 0;
  for (const Subgroup& run : runs) {
    const auto size = static_cast<double>(run.size);
    const double offset = run.mean - values.mean;
    values.count += run.size;
    squares += (size - 1) * run.deviation * run.deviation + size * offset * offset;
    if (run.size > 1 && run.deviation > 0) ++varying_runs;
  }
  values.overall_sigma = std::sqrt(squares / static_cast<double>(values.count - 1));
  values.within_sigma = average(sigma_estimates(ChartType::kXbarS, runs));
  if (2 * varying_runs < runs.size()) {
    values.within_sigma =
        std::max(values.within_sigma, average(sigma_estimates(ChartType::kIndividuals, runs)));
  }
  return values;
}

}  // namespace cohort::sensors::spc
