#include "services/plant_book/queues/place_index.h"

#include <utility>

namespace cohort::services::dispatch {

PlaceIndex::PlaceIndex(const Book& book) : is_open_(book.stations.size()) {
  for (const std::string& area : book.model.layout.areas) {
    const BookStation* const station = stocker_at(book, area);
    if (station == nullptr) continue;
    stocker_by_area_.emplace(area, stockers_.size());
    stockers_.push_back(
        {.all = book.family_of(*station).places, .is_down = is_stocker_down(book, *station)});
    stored_lots_.emplace_back();
    timed_lots_.emplace_back();
  }
  has_places_ = !stockers_.empty() || !book.families_with_ports.empty();
  for (const stations::Family& family : book.model.families) {
    families_.push_back({.stocker = find_stocker(book.model.layout.areas[family.area]),
                         .has_ports = book.families_with_ports.contains(families_.size())});
  }
  for (std::size_t index = 0; index < book.stations.size(); ++index) update_tool(book, index);
}

std::size_t PlaceIndex::find_stocker(std::string_view area) const {
  const auto found = stocker_by_area_.find(area);
  return found == stocker_by_area_.end() ? kNone : found->second;
}

const Places* PlaceIndex::stocker(std::string_view area) const {
  const std::size_t index = find_stocker(area);
  return index == kNone ? nullptr : &stockers_[index];
}

std::size_t& PlaceIndex::count_of(const Claim& claim) {
  Places& places = stockers_[claim.stocker];
  return claim.is_inbound ? places.coming : places.taken;
}

PlaceIndex::Claim PlaceIndex::add(const Book& book, const Lot& lot) {
  Claim claim{.is_inbound = lot.state == LotState::kMoving};
  if (stockers_.empty()) return claim;
  if (claim.is_inbound) claim.stocker = find_stocker(book.orders.at(lot.order).to);
  if (waits_inside(lot)) claim.stocker = find_stocker(lot.area);
  if (claim.stocker == kNone) return claim;
  ++count_of(claim);
  if (claim.is_inbound) return claim;
  stored_lots_[claim.stocker].insert(lot.id);
  if (lot.order == 0 && lot.question.order == 0) claim.wait_until_ms = lot.flow.wait_until_ms;
  if (claim.wait_until_ms != 0) timed_lots_[claim.stocker].emplace(claim.wait_until_ms, lot.id);
  return claim;
}

void PlaceIndex::remove(const std::string& lot, const Claim& claim) {
  if (claim.stocker == kNone) return;
  --count_of(claim);
  if (!claim.is_inbound) stored_lots_[claim.stocker].erase(lot);
  if (claim.wait_until_ms != 0) timed_lots_[claim.stocker].erase({claim.wait_until_ms, lot});
}

std::optional<std::string> PlaceIndex::find_lot_to_take_out(PlantTime after_ms) const {
  for (std::size_t index = 0; index < stockers_.size(); ++index) {
    const Places& places = stockers_[index];
    if (timed_lots_[index].empty() || places.is_down || places.free() > 0) continue;
    const auto& [until_ms, lot] = *timed_lots_[index].rbegin();
    if (until_ms > after_ms) return lot;
  }
  return std::nullopt;
}

bool PlaceIndex::is_cut_off(std::size_t family) const {
  const std::size_t index = families_[family].stocker;
  return index != kNone && stockers_[index].is_down;
}

bool PlaceIndex::is_closed(const Claim& claim) const {
  return claim.stocker != kNone && stockers_[claim.stocker].is_closed();
}

std::size_t PlaceIndex::awaited_family(const Book& book, const Lot& lot) const {
  if (book.is_done(lot)) return kNone;
  const std::size_t family = book.recipe_of(lot).family;
  const FamilyPlaces& places = families_[family];
  // A carrier can leave its port even if the next tools are full (load_ports.h).
  const bool needs_room = places.has_ports ? lot.ports.at.empty() : places.stocker != kNone;
  return needs_room ? family : kNone;
}

bool PlaceIndex::may_have_room(std::size_t family) const {
  if (family == kNone) return true;
  const FamilyPlaces& places = families_[family];
  return places.has_ports ? places.open_tools > 0 : stockers_[places.stocker].free() > 0;
}

bool PlaceIndex::update_tool(const Book& book, std::size_t index) {
  const BookStation& tool = book.stations[index];
  FamilyPlaces& places = families_[tool.family];
  if (!places.has_ports) return false;
  if (is_open_[index]) --places.open_tools;
  const bool may_work = tool.is_in_service() || tool.decided == EquipmentState::kEngineering;
  is_open_[index] = may_work && tool.ports.next_free() != 0;
  if (is_open_[index]) ++places.open_tools;
  changed_tools_.insert(index);
  return true;
}

bool PlaceIndex::update_stocker(const Book& book, std::size_t index) {
  const BookStation& station = book.stations[index];
  if (book.family_of(station).kind != stations::EquipmentKind::kStocker) return false;
  const bool is_down = is_stocker_down(book, station);
  return std::exchange(stockers_[families_[station.family].stocker].is_down, is_down) != is_down;
}

std::set<std::size_t> PlaceIndex::take_tools_to_review(const Book& book) {
  std::set<std::size_t> tools = std::exchange(changed_tools_, {});
  std::set<std::size_t> families;
  for (const std::size_t index : tools) families.insert(book.stations[index].family);
  // The carriers at an unavailable tool depend on the other tools of its family.
  for (const std::size_t family : families) {
    for (const std::size_t index : book.stations.of_family(family)) {
      const BookStation& tool = book.stations[index];
      const bool is_paused = tool.paused_until_ms > book.now_ms;
      if (is_paused || !tool.is_in_service()) tools.insert(index);
      // A retry delay ends without a change to the station.
      if (is_paused) changed_tools_.insert(index);
    }
  }
  return tools;
}

}  // namespace cohort::services::dispatch
