#include "services/planning/forecast/engine/vehicle_positions.h"

#include <algorithm>
#include <utility>

#include "services/plant_book/rules/moves.h"

namespace cohort::services::planning {

VehiclePositions::VehiclePositions(const ForecastFab& fab) : times_(fab.book.model) {
  if (fab.book.model.has_manual_transport) return;
  for (std::uint32_t at = 0; at < fab.vehicle_count(); ++at) {
    const dispatch::BookStation& station = *fab.tools[at];
    const stations::Family& family = fab.book.family_of(station);
    const bool is_first = at == 0 || fab.tools[at - 1]->name != station.name;
    const std::uint32_t begin = is_first ? at : vehicles_.back().fleet_begin;
    vehicles_.push_back(
        {.area = area_index(fab.book.model.layout, dispatch::position_of(fab.book, station)),
         .handling_ms = family.load_ms + family.unload_ms,
         .fleet_begin = begin,
         .fleet_end = begin + static_cast<std::uint32_t>(family.jobs_at_once())});
  }
}

Ms VehiclePositions::depart(std::uint32_t number, std::size_t from, std::size_t to) {
  Vehicle& vehicle = vehicles_[number];
  Ms empty_ms = times_.distance_ms(vehicle.area, from);
  // A transfer controller sends its nearest idle vehicle, which takes over this vehicle's number.
  for (std::uint32_t at = vehicle.fleet_begin; at < vehicle.fleet_end && empty_ms > 0; ++at) {
    Vehicle& other = vehicles_[at];
    if (other.is_busy || times_.distance_ms(other.area, from) >= empty_ms) continue;
    std::swap(vehicle.area, other.area);
    empty_ms = times_.distance_ms(vehicle.area, from);
  }
  vehicle.area = to;
  vehicle.is_busy = true;
  return empty_ms + vehicle.handling_ms + times_.distance_ms(from, to);
}

std::uint16_t area_index(const stations::Layout& layout, const std::string& name) {
  const auto found = std::ranges::find(layout.areas, name);
  return static_cast<std::uint16_t>(found == layout.areas.end() ? 0 : found - layout.areas.begin());
}

}  // namespace cohort::services::planning
