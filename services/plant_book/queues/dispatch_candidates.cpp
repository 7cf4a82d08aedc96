#include "services/plant_book/queues/dispatch_candidates.h"

#include <algorithm>

namespace cohort::services::dispatch {
namespace {

/// Returns a flag for each family that is true if any of the family's recipes uses one of
/// `materials`.
std::vector<bool> families_of(const stations::PlantModel& model, const auto& materials) {
  std::vector<bool> families(model.families.size());
  for (const auto& material : materials) {
    for (const std::size_t recipe : material.recipes) families[model.recipes[recipe].family] = true;
  }
  return families;
}

bool has_room(const BookStation& station, PlantTime now) {
  return station.order == 0 || (station.can_cascade() && station.cascade_from_ms <= now);
}

}  // namespace

DispatchCandidates::DispatchCandidates(const Book& book)
    : all_(book.stations.size()),
      idle_(book.stations.size()),
      paused_(book.stations.size()),
      queues_(book.model.families.size() + 1, IndexSet(book.stations.size())),
      batches_(book.stations.size()),
      entrances_(book.stations.size()),
      with_reticles_(book.stations.size()),
      always_(book.stations.size()),
      uses_family_setups_(book.policy == Policy::kPlannedClock) {
  const stations::PlantModel& model = book.model;
  const std::vector<bool> reticles = families_of(model, model.reticles);
  const std::vector<bool> resists = families_of(model, model.resists);
  const bool has_places = !book.families_with_ports.empty() ||
                          std::ranges::find(model.families, stations::EquipmentKind::kStocker,
                                            &stations::Family::kind) != model.families.end();
  for (std::size_t index = 0; index < book.stations.size(); ++index) {
    const BookStation& station = book.stations[index];
    const stations::Family& family = book.family_of(station);
    const bool is_vehicle = stations::moves_carriers(family.kind);
    queue_of_.push_back(is_vehicle ? model.families.size() : station.family);
    queues_[queue_of_.back()].insert(index);
    if (family.lots_most > 1 || family.setup_table.min_run_lots > 0) batches_.insert(index);
    if (reticles[station.family]) with_reticles_.insert(index);
    if ((is_vehicle && has_places) || resists[station.family]) always_.insert(index);
    all_.insert(index);
    if (station.paused_until_ms > 0) paused_.insert(index);
    if (has_room(station, book.now_ms)) idle_.insert(index);
    if (station.order != 0) with_orders_.emplace(station.order, index);
    if (station.next_order != 0) with_orders_.emplace(station.next_order, index);
  }
  open_ = all_;
  for (const stations::Route& route : model.routes) {
    for (const stations::QueueLimit& limit : route.queue_limits) {
      entrances_.insert(queues_[model.recipes[route.steps[limit.from_step - 1u]].family]);
    }
  }
}

void DispatchCandidates::mark_checked(std::size_t index) {
  if (!always_.contains(index)) open_.erase(index);
}

void DispatchCandidates::on_station_edited(std::size_t index, const BookStation& station,
                                           PlantTime now) {
  if (station.order == 0) return;
  if (uses_family_setups_ && !station.tooling.setup.empty()) mark_family_of(index);
  if (!has_room(station, now)) return idle_.erase(index);
  idle_.insert(index);
  open_.insert(index);
}

void DispatchCandidates::on_order_issued(std::size_t index, std::uint64_t order) {
  idle_.erase(index);
  with_orders_.emplace(order, index);
  on_station_changed(index);
}

void DispatchCandidates::on_order_closed(std::uint64_t order) {
  const auto found = with_orders_.find(order);
  const std::size_t index = found->second;
  with_orders_.erase(found);
  idle_.insert(index);
  open_.insert(index);
  on_station_changed(index);
}

void DispatchCandidates::on_station_changed(std::size_t index) {
  if (uses_family_setups_) on_queue_changed(queue_of_[index]);
  if (with_reticles_.contains(index)) open_.insert(with_reticles_);
}

}  // namespace cohort::services::dispatch
