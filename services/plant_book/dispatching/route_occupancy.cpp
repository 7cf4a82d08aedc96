#include "services/plant_book/dispatching/route_occupancy.h"

#include <algorithm>

#include "services/plant_book/dispatching/value.h"

namespace cohort::services::simulation {

RouteOccupancy::RouteOccupancy(const Fab& fab)
    : fab_(&fab),
      same_as_(fab.steps.size()),
      at_(fab.steps.size()),
      begun_(fab.steps.size()),
      work_(fab.steps.size()) {
  for (const Route& route : fab.routes) {
    const std::uint32_t first = fab.routes[route.like].first;
    for (std::uint32_t at = 0; at < route.steps; ++at) same_as_[route.first + at] = first + at;
  }
  for (std::size_t at = 0; at < fab.steps.size(); ++at) {
    const Step& step = fab.steps[at];
    // Transfers and timed waits are part of QueueTime::way.
    if (step.group == fab.vehicles || fab.groups[step.group].kind == GroupKind::kWait) continue;
    const std::int64_t lots = std::max(1, step.max_batch_wafers / kWafersPerLot);
    work_[at] = expected_ms(fab, step) / (fab.groups[step.group].tools * lots);
  }
}

void RouteOccupancy::move(std::uint32_t lot, Place to) {
  if (lot >= places_.size()) places_.resize(std::size_t{lot} + 1);
  const auto count = [this](const Place& place, int change) {
    if (place.step == kNoStep) return;
    at_[same_as_[place.step]] += change;
    if (place.begun) begun_[same_as_[place.step]] += change;
  };
  count(places_[lot], -1);
  places_[lot] = to;
  count(to, 1);
}

bool RouteOccupancy::may_begin(std::uint32_t step) const {
  const QueueTime& limit = fab_->steps[step].queue_time;
  if (!limit.has_zone()) return true;
  return may_enter_zone(*this, same_as_[step], same_as_[limit.until], limit.way, limit.limit);
}

}  // namespace cohort::services::simulation
