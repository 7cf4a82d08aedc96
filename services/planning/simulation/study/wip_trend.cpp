#include "services/planning/simulation/study/wip_trend.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <numeric>

namespace cohort::services::simulation {
namespace {

/// Daily WIP is strongly autocorrelated, so the line is fitted to the means of a few long blocks.
constexpr std::size_t kBlocks = 6;
/// Student's t for kBlocks - 2 degrees of freedom, one-sided at 1 % and at 0.05 %.
constexpr double kSignificantT = 3.75;
constexpr double kCertainT = 8.61;
/// Smallest changes in WIP that count as a trend.
constexpr double kMinChangeLots = 2;
constexpr double kMinRelativeChange = 0.05;
/// Largest tolerated error in the outs due to the fab filling up or draining.
constexpr double kMaxOutputBias = 0.01;

struct LineFit {
  double mean = 0;
  double slope = 0;  ///< Change per block.
  double slope_error = 0;
  double scatter = 0;  ///< Standard deviation of the daily values around their block means.
};

LineFit fit_blocks(std::span<const double> values) {
  const std::size_t length = values.size() / kBlocks;
  const auto x = [](std::size_t at) { return static_cast<double>(at) - (kBlocks - 1) / 2.0; };
  std::array<double, kBlocks> means{};
  LineFit fit;
  double x_squares = 0;
  double daily_squares = 0;
  for (std::size_t at = 0; at < kBlocks; ++at) {
    const auto block = values.subspan(at * length, length);
    means[at] = std::accumulate(block.begin(), block.end(), 0.0) / static_cast<double>(length);
    for (const double value : block) daily_squares += std::pow(value - means[at], 2);
    fit.mean += means[at] / kBlocks;
    fit.slope += x(at) * means[at];
    x_squares += x(at) * x(at);
  }
  fit.slope /= x_squares;
  fit.scatter = std::sqrt(daily_squares / static_cast<double>(values.size()));
  double residuals = 0;
  for (std::size_t at = 0; at < kBlocks; ++at) {
    residuals += std::pow(means[at] - fit.mean - fit.slope * x(at), 2);
  }
  fit.slope_error = std::sqrt(residuals / (kBlocks - 2) / x_squares);
  return fit;
}

/// Suggests twice the time that WIP took to come within 10 % of `level`.
std::optional<std::uint32_t> suggest_warm_up(std::span<const double> wip, std::size_t warm_up,
                                             double level, double outs) {
  const double gap = level - wip[warm_up];
  if (std::abs(gap) < std::max(kMinChangeLots, kMaxOutputBias * outs)) return std::nullopt;
  const auto reached = std::ranges::find_if(wip, [&](double lots) {
    return wip.front() < level ? lots >= 0.9 * level : lots <= 1.1 * level;
  });
  const auto day = static_cast<std::uint32_t>(reached - wip.begin());
  if (day <= warm_up) return std::nullopt;
  return 2 * (day + 1);
}

}  // namespace

std::string_view to_string(WipTrend::State state) {
  constexpr std::array kNames = {"steady", "growing", "falling", "unknown"};
  return kNames[static_cast<std::size_t>(state)];
}

std::vector<double> mean_daily_wip(std::span<const RunResult> runs) {
  std::vector<double> wip(runs.front().days.size());
  for (const RunResult& run : runs) {
    for (std::size_t day = 0; day < wip.size(); ++day) wip[day] += run.days[day].lots_in_fab;
  }
  for (double& lots : wip) lots /= static_cast<double>(runs.size());
  return wip;
}

WipTrend find_wip_trend(std::span<const RunResult> runs, bool is_overloaded) {
  const std::vector<double> wip = mean_daily_wip(runs);
  const auto warm_up = static_cast<std::size_t>(runs.front().warm_up / kDay);
  std::size_t block_days = (wip.size() - std::max(warm_up, wip.size() / 4)) / kBlocks;
  if (block_days == 0) return {};
  // Blocks of whole weeks keep weekends from looking like a trend.
  if (block_days > 7) block_days -= block_days % 7;
  const LineFit fit = fit_blocks(std::span(wip).last(block_days * kBlocks));
  const double change = std::abs(fit.slope) * kBlocks;
  // A change that is small, or within the daily fluctuation, needs stronger evidence.
  const bool is_large = change > std::max(kMinRelativeChange * fit.mean, 2 * fit.scatter);
  const double min_t = is_large ? kSignificantT : kCertainT;
  const bool is_significant = std::abs(fit.slope) > min_t * fit.slope_error;
  WipTrend trend;
  trend.lots_per_day = fit.slope / static_cast<double>(block_days);
  if (change > kMinChangeLots && (is_significant || (is_overloaded && fit.slope > 0))) {
    trend.state = fit.slope > 0 ? WipTrend::State::kGrowing : WipTrend::State::kFalling;
  } else {
    trend.state = WipTrend::State::kSteady;
    trend.suggested_warm_up =
        suggest_warm_up(wip, warm_up, fit.mean, static_cast<double>(runs.front().outs));
  }
  return trend;
}

}  // namespace cohort::services::simulation
