#include "services/planning/simulation/report/figures.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <limits>

namespace cohort::services::simulation {
namespace {

struct NumberStyle {
  double scale = 1;
  int decimals = 1;
  std::string_view unit = {};
  double min = 0;
  double max = std::numeric_limits<double>::infinity();
};

std::string format_estimate(const Estimate& estimate, const NumberStyle& style) {
  if (!estimate.mean || !std::isfinite(*estimate.mean)) return "–";
  const double rounding = std::pow(10, -style.decimals) / 2;
  const auto number = [&](double value) {
    const bool has_plus = style.min < 0 && value >= rounding;
    return fmt::format("{}{:.{}f}", has_plus ? "+" : "", std::abs(value) < rounding ? 0 : value,
                       style.decimals);
  };
  const double mean = *estimate.mean * style.scale;
  if (!estimate.ci95) return fmt::format("{}{}", number(mean), style.unit);
  const double half = *estimate.ci95 * style.scale;
  if (mean - half > style.min - rounding && mean + half < style.max + rounding) {
    return fmt::format("{} ± {:.{}f}{}", number(mean), half, style.decimals, style.unit);
  }
  return fmt::format("{}{} ({} to {})", number(mean), style.unit,
                     number(std::max(style.min, mean - half)),
                     number(std::min(style.max, mean + half)));
}

int decimals_for(double value) {
  if (value >= 1000) return 0;
  if (value >= 100) return 1;
  if (value >= 1 || value < 0.0005) return 2;
  return value >= 0.01 ? 3 : 4;
}

}  // namespace

std::string format_amount(std::optional<double> value) {
  return format_amount(Estimate{value, std::nullopt});
}

std::string format_amount(const Estimate& estimate) {
  return format_estimate(estimate, {.decimals = decimals_for(estimate.mean.value_or(0))});
}

std::string format_percent(std::optional<double> ratio) {
  return format_percent(Estimate{ratio, std::nullopt});
}

std::string format_percent(const Estimate& fraction) {
  return format_estimate(fraction, {.scale = 100, .unit = " %", .max = 100});
}

std::string format_change(const Estimate& change) {
  return format_estimate(change, {.scale = 100, .unit = " %", .min = -100});
}

}  // namespace cohort::services::simulation
