#include "services/plant_book/state/stockers.h"

#include <fmt/format.h>

#include "platform/base/feature_table.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::dispatch {

bool waits_inside(const Lot& lot) {
  return lot.state == LotState::kWaiting || lot.state == LotState::kReserved ||
         (lot.state == LotState::kHeld && lot.held_in == LotState::kWaiting);
}

bool is_out_of_use(const Book& book, const BookStation& stocker) {
  if (book.rules().has(feature::kUsefulWaits)) return stocker.decided.has_value();
  return book.rules().has(feature::kPermits) && stocker.decided == EquipmentState::kUnscheduledDown;
}

bool is_stocker_down(const Book& book, const BookStation& stocker) {
  return book.rules().has(feature::kUsefulWaits) && !stocker.is_up() &&
         stocker.decided != EquipmentState::kUnscheduledDown;
}

std::string stocker_outage_text(const BookStation& stocker) {
  return fmt::format("stocker {} is {}", stocker.name, to_string(stocker.log.state));
}

bool is_in_long_wait(const Book& book, const Lot& lot) {
  return lot.flow.wait_until_ms > book.now_ms + limits::kTransferLead &&
         book.rules().has(feature::kUsefulWaits) && !book.is_done(lot);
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
