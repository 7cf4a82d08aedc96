#include "services/planning/simulation/study/operating_curve.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <map>

namespace cohort::services::simulation {
namespace {

std::vector<std::string> default_rates(double max_factor) {
  // The points are denser near capacity, where the curve bends.
  std::array loads = {0.5, 0.6, 0.7, 0.8, 0.85, 0.9, 0.95, 0.98};
  if (const double planned = 1 / max_factor; planned > 0.4 && planned < 1) {
    *std::ranges::min_element(
        loads, {}, [planned](double load) { return std::abs(load - planned); }) = planned;
  }
  std::vector<std::string> rates;
  rates.reserve(loads.size());
  for (const double load : loads) {
    rates.push_back(fmt::format("{:.{}f}%", 100 * load * max_factor, max_factor < 0.2 ? 4 : 1));
  }
  return rates;
}

}  // namespace

Result<std::vector<Scenario>> curve_scenarios(const Scenario& base,
                                              std::vector<std::string> rates) {
  if (rates.size() > kMaxCurvePoints) {
    return make_error(Errc::kLimit, fmt::format("a curve can have at most {} start rates, not {}",
                                                kMaxCurvePoints, rates.size()));
  }
  if (rates.empty()) {
    const double max_factor = base.capacity().max_factor().value_or(0);
    if (max_factor == 0) {
      return make_error(Errc::kInvalidArgument,
                        "cannot choose start rates, because the fab's capacity is zero or "
                        "unlimited; check it with --capacity, or use --rates");
    }
    rates = default_rates(max_factor);
  }
  std::multimap<double, Scenario> by_rate;
  for (const std::string& rate : rates) {
    const auto point = apply_changes(base, std::array{"starts " + rate});
    if (!point) return std::unexpected(point.error());
    by_rate.emplace(point->capacity().wafers_per_week, *point);
  }
  std::vector<Scenario> points;
  points.reserve(by_rate.size());
  for (auto& [rate, point] : by_rate) points.push_back(std::move(point));
  return points;
}

}  // namespace cohort::services::simulation
