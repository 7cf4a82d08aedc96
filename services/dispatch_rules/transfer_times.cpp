#include "services/dispatch_rules/transfer_times.h"

namespace cohort::services::simulation {

TransferTimes::TransferTimes(const stations::PlantModel& model)
    : layout_(model.layout),
      deliveries_(layout_.areas.size()),
      distances_(deliveries_.size() * deliveries_.size(), kUnknown),
      empty_travel_(deliveries_.size(), kUnknown) {
  for (const stations::Station& station : model.stations) {
    const stations::Family& family = model.family_of(station);
    if (stations::moves_carriers(family.kind)) handling_ms_ = family.load_ms + family.unload_ms;
  }
  for (const stations::Product& product : model.products) {
    for (const std::size_t recipe : model.route_of(product).steps) {
      deliveries_[model.families[model.recipes[recipe].family].area] += product.weekly_lots;
    }
    deliveries_.back() += product.weekly_lots;
  }
}

Ms TransferTimes::travel_ms(std::size_t from, std::size_t to) {
  if (empty_travel_[from] == kUnknown) empty_travel_[from] = empty_travel_ms(from);
  return empty_travel_[from] + distance_ms(from, to);
}

Ms TransferTimes::distance_ms(std::size_t from, std::size_t to) {
  Ms& distance = distances_[from * deliveries_.size() + to];
  if (distance == kUnknown) distance = layout_.travel_time(layout_.areas[from], layout_.areas[to]);
  return distance;
}

/// Weights each area by its deliveries, because a vehicle starts from its previous drop-off.
Ms TransferTimes::empty_travel_ms(std::size_t to) {
  Ms sum = 0;
  std::int64_t count = 0;
  for (std::size_t from = 0; from < deliveries_.size(); ++from) {
    if (deliveries_[from] == 0) continue;
    sum += deliveries_[from] * distance_ms(from, to);
    count += deliveries_[from];
  }
  return count == 0 ? 0 : sum / count;
}

}  // namespace cohort::services::simulation
