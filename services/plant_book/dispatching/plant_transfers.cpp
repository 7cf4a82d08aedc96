#include "services/plant_book/dispatching/plant_transfers.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>
#include <vector>

#include "services/plant_book/dispatching/route_flow.h"
#include "services/plant_book/dispatching/transfer_times.h"

namespace cohort::services::simulation {
namespace {

/// Weight of each area from which lots come.
using Origins = std::map<std::size_t, double>;

struct TransferFlow {
  std::uint32_t step = 0;  ///< Index into Fab::steps.
  std::size_t to = 0;
  double weekly_lots = 0;
  Origins origins = {};
};

/// Returns the flow of each of a route's transfers. `visits` comes from expected_visits().
std::vector<TransferFlow> find_flows(const stations::PlantModel& model, const ProductRoute& source,
                                     const Fab& fab, const Route& fab_route,
                                     const std::vector<double>& visits) {
  const stations::Route& route = *source.route;
  std::vector<TransferFlow> flows;
  for (std::uint32_t at = fab_route.first; at < fab_route.first + fab_route.steps; ++at) {
    if (fab.steps[at].group != fab.vehicles) continue;
    const auto number = static_cast<std::uint16_t>(flows.size() + 1);
    flows.push_back({at, area_of(model, route, number), visits[at] * source.product->weekly_lots});
  }
  // Go backwards, so that a step's reworked lots are known before its other lots are counted.
  for (auto number = static_cast<std::uint16_t>(flows.size()); number > 0; --number) {
    TransferFlow& flow = flows[number - 1U];
    const stations::ReworkLoop& loop = route.rule_at(number).rework;
    if (loop.rate_ppm > 0) {
      const std::size_t from = flows[number - 1U + loop.route_steps].to;
      flows[loop.to_step - 1U].origins[from] += flow.weekly_lots * loop.rate_ppm / kWhole;
    }
    double lots = flow.weekly_lots;
    for (const auto& [area, reworked] : flow.origins) lots -= reworked;
    // The other lots come from the last step that they have not skipped.
    const bool is_rework = number <= route.steps.size() && route.rework_origin(number) != 0;
    for (auto before = static_cast<std::uint16_t>(number - 1); lots > 0; --before) {
      const double share = before == 0 || is_rework
                               ? kWhole
                               : static_cast<double>(route.mean_per_lot(before, kWhole));
      flow.origins[area_of(model, route, before)] += lots * (share / kWhole);
      lots *= 1 - share / kWhole;
    }
  }
  return flows;
}

}  // namespace

void set_transfer_times(const stations::PlantModel& model, std::span<const ProductRoute> routes,
                        Fab& fab) {
  constexpr double kWeightPerLot = 1000;
  const std::vector<double> visits = expected_visits(fab);
  std::vector<TransferFlow> flows;
  std::vector<std::int64_t> deliveries(model.layout.areas.size());
  for (std::size_t at = 0; at < routes.size(); ++at) {
    for (TransferFlow& flow : find_flows(model, routes[at], fab, fab.routes[at], visits)) {
      deliveries[flow.to] += std::llround(flow.weekly_lots * kWeightPerLot);
      flows.push_back(std::move(flow));
    }
  }
  TransferTimes times(model.layout, std::move(deliveries));
  for (const TransferFlow& flow : flows) {
    Step& transfer = fab.steps[flow.step];
    double travel = 0;
    for (const auto& [area, lots] : flow.origins) {
      travel += lots * static_cast<double>(times.travel_ms(area, flow.to));
    }
    if (flow.weekly_lots > 0) transfer.process.mean = std::llround(travel / flow.weekly_lots);
    if (flow.step == 0) continue;
    Step& previous = fab.steps[flow.step - 1];
    if (fab.groups[previous.group].kind != GroupKind::kWait) continue;
    previous.process.mean = std::max<Ms>(0, previous.process.mean - expected_ms(fab, transfer));
  }
}

}  // namespace cohort::services::simulation
