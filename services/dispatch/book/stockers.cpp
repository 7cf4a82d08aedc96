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

}  // namespace cohort::services::dispatch
