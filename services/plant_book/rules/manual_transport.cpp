#include "services/plant_book/rules/manual_transport.h"

#include <set>
#include <string>
#include <utility>

#include "services/plant_book/rules/holds.h"
#include "services/plant_book/rules/load_ports.h"
#include "services/plant_book/rules/routes.h"
#include "services/plant_book/rules/station_states.h"

namespace cohort::services::dispatch {

void skip_transfers(Change& change) {
  Book& book = change.book;
  if (!book.model.has_manual_transport) return;
  change.queues.update(book);
  std::set<std::string> names;  // The queues' order can differ between members.
  for (const auto& [family, lots] : change.queues.awaiting_move()) {
    for (const WaitingLot& waiting : *lots) names.insert(waiting.lot->id);
  }
  for (const std::string& name : names) {
    Lot& lot = book.active.at(name);
    if (!book.is_done(lot)) {
      lot.state = LotState::kWaiting;
    } else if (!is_kept_at_exit(book, lot) && lot.flow.wait_until_ms == 0) {
      lot.area = book.next_area(lot);
      finish_at_exit(change, lot);
    }
  }
}

Result<void> check_tool_modes(const Book& book, const stations::PlantModel& model) {
  for (const stations::Station& station : model.stations) {
    const BookStation* const tool = book.station(station.name);
    if (tool == nullptr || tool->order == 0 || tool->is_manual == station.is_manual) continue;
    return refused(
        cause::kModelInUse,
        "{} cannot become a {} tool while it is processing {}; apply the change when the "
        "tool is empty",
        tool->name, station.is_manual ? "manual" : "connected",
        lots_text(book.orders.at(tool->order).lots));
  }
  return {};
}

void update_manual_modes(Book& book, bool had_manual_transport) {
  for (std::size_t index = 0; index < book.stations.size(); ++index) {
    if (!book.stations[index].is_manual) continue;
    BookStation& tool = book.stations.edit(index);
    // Nothing will ever revise what the tool reported while it was connected.
    if (tool.ports.taken.empty()) tool.ports = {};
    book.obstacles.erase(tool.name);
    if (std::exchange(tool.condition, Condition::kUp) == Condition::kUp) continue;
    update_equipment_state(book, tool, book.now_ms, tool.order != 0);
  }
  if (book.model.has_manual_transport == had_manual_transport) return;
  for (auto& [id, lot] : book.active) {
    if (lot.order != 0 || book.is_done(lot)) continue;
    leave_ports(book, lot);
    LotState& state = lot.state == LotState::kHeld ? lot.held_in : lot.state;
    state = is_in_place(book, lot) ? LotState::kWaiting : LotState::kAwaitingMove;
  }
}

}  // namespace cohort::services::dispatch
