#include "services/dispatch/book/stockers.h"

namespace cohort::services::dispatch {

bool waits_inside(const Lot& lot) {
  return lot.state == LotState::kWaiting || lot.state == LotState::kReserved ||
         (lot.state == LotState::kHeld && lot.held_in == LotState::kWaiting);
}

const BookStation* stocker_at(const Book& book, std::string_view area) {
  std::size_t first = book.stations.size();
  for (std::size_t index = 0; index < book.model.families.size(); ++index) {
    const stations::Family& family = book.model.families[index];
    if (family.kind != stations::EquipmentKind::kStocker) continue;
    if (book.model.layout.areas[family.area] != area) continue;
    const auto entries = book.stations.of_family(index);
    if (!entries.empty()) first = std::min(first, entries.front());
  }
  return first == book.stations.size() ? nullptr : &book.stations[first];
}

std::vector<std::string> lots_in(const Book& book, const BookStation& stocker) {
  const std::string& area = book.model.layout.areas[book.family_of(stocker).area];
  std::vector<std::string> lots;
  for (const auto& [id, lot] : book.active) {
    if (lot.area == area && waits_inside(lot)) lots.push_back(id);
  }
  return lots;
}

Places places_of(const Book& book, const BookStation& stocker) {
  const stations::Family& family = book.family_of(stocker);
  const std::string& area = book.model.layout.areas[family.area];
  Places places;
  places.all = family.places;
  places.taken = lots_in(book, stocker).size();
  for (const auto& [id, lot] : book.active) {
    if (lot.state == LotState::kMoving && book.orders.at(lot.order).to == area) ++places.coming;
  }
  return places;
}

std::optional<std::size_t> room_at(const Book& book, std::string_view area) {
  const BookStation* const stocker = stocker_at(book, area);
  if (stocker == nullptr) return std::nullopt;
  return places_of(book, *stocker).free();
}

}  // namespace cohort::services::dispatch
