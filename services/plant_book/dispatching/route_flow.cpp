#include "services/plant_book/dispatching/route_flow.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "services/plant_book/dispatching/lot_starts.h"

namespace cohort::services::simulation {
namespace {

/// Enough passes for a rework rate of 99.8 % to converge.
constexpr int kMaxReworkPasses = 10'000;
constexpr double kNegligibleFlow = 1e-9;

double from_millionths(std::uint32_t value) {
  return static_cast<double>(value) / kWhole;
}

}  // namespace

std::vector<double> expected_visits(const Fab& fab) {
  std::vector<double> visits(fab.steps.size());
  std::vector<double> returning(fab.steps.size());
  for (const Route& route : fab.routes) {
    // The first pass follows a new lot. Each later pass follows the previous pass's rework.
    double reworked = 1;
    for (int pass = 0; pass < kMaxReworkPasses && reworked > kNegligibleFlow; ++pass) {
      double flow = pass == 0 ? 1 : 0;
      double survivors = 0;  // Lots that ran the previous step and go on.
      reworked = 0;
      for (std::uint32_t at = route.first; at < route.first + route.steps; ++at) {
        const Step& step = fab.steps[at];
        const bool is_brought = at > route.first && leads_to_next_step(fab, at - 1);
        const double sampled = is_brought ? survivors : flow * from_millionths(step.share);
        const double processed = sampled + std::exchange(returning[at], 0);
        const double rework = processed * from_millionths(step.rework);
        visits[at] += processed;
        if (step.rework > 0) returning[step.rework_to] += rework;
        reworked += rework;
        survivors = (processed - rework) * from_millionths(step.yield);
        flow += survivors - sampled;
      }
    }
  }
  return visits;
}

double raw_process_ms(const Fab& fab, const LotType& type) {
  const Route& route = fab.routes[type.route];
  const double wafers = mean_wafers(type);
  double total = 0;
  for (std::uint32_t at = route.first; at < route.first + route.steps; ++at) {
    const Step& step = fab.steps[at];
    const bool is_delay = fab.groups[step.group].kind == GroupKind::kWait;
    const Ms fixed = expected_ms(fab, step, 0) + (is_delay ? 0 : expected_transport_ms(fab, at));
    total += from_millionths(step.share) *
             (static_cast<double>(fixed) + wafers * static_cast<double>(step.per_wafer.mean));
  }
  return total;
}

double starts_per_day(const LotType& type, Ms horizon) {
  const double days = static_cast<double>(horizon) / kDay;
  if (!type.listed.empty()) {
    const auto end = std::ranges::lower_bound(type.listed, horizon, {}, &ListedLot::start);
    return static_cast<double>(end - type.listed.begin()) / days;
  }
  if (type.first_release >= horizon) return 0;
  const auto max_lots = static_cast<double>(type.max_lots);
  if (type.between.mean <= 0) return std::min(1.0, max_lots) / days;
  // A delay of up to one interval only shifts the stream's phase.
  const Ms active = horizon - std::max<Ms>(0, type.first_release - type.between.mean);
  return std::min(max_lots, static_cast<double>(active) / static_cast<double>(type.between.mean)) /
         days;
}

}  // namespace cohort::services::simulation
