#include "services/plant_book/dispatching/transfer_times.h"

#include <utility>

namespace cohort::services::simulation {

std::size_t area_of(const stations::PlantModel& model, const stations::Route& route,
                    std::uint16_t step) {
  if (step == 0) return 0;
  if (step == stations::step_out(route)) return model.layout.areas.size() - 1;
  return model.families[model.recipe_at(route, step).family].area;
}

TransferTimes::TransferTimes(const stations::Layout& layout, std::vector<std::int64_t> deliveries)
    : layout_(layout),
      deliveries_(std::move(deliveries)),
      distances_(deliveries_.size() * deliveries_.size(), kUnknown),
      empty_travel_(deliveries_.size(), kUnknown) {}

TransferTimes::TransferTimes(const stations::PlantModel& model)
    : TransferTimes(model.layout, std::vector<std::int64_t>(model.layout.areas.size())) {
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
