#include "services/running/scheduling/driver/stocker_sync.h"

#include <fmt/format.h>

#include <optional>
#include <set>

#include "platform/base/instrument.h"
#include "services/clients/station_service/api.h"
#include "services/clients/transport/api.h"
#include "services/plant_book/state/stockers.h"

namespace cohort::services::scheduling {
namespace {

/// Interval between stocker inventory checks while the inventory recorded in the book is unchanged.
constexpr Duration kInventoryInterval = seconds(10);

/// Returns the named stocker, or null if the plant does not use it.
const dispatch::BookStation* stocker_in_use(const dispatch::Book& book, const std::string& name) {
  const dispatch::BookStation* const station = book.station(name);
  if (station == nullptr || dispatch::is_out_of_use(book, *station)) return nullptr;
  const std::string& area = book.model.layout.areas[book.family_of(*station).area];
  return dispatch::stocker_at(book, area) == station ? station : nullptr;
}

/// Returns the next correction to the stocker's inventory. Removals come before additions, to free
/// up space.
std::optional<station_service::InventoryChange> next_correction(
    const dispatch::PlantBook& plant, const dispatch::BookStation& stocker,
    const stations::StationRecords& records) {
  const dispatch::Book& book = plant.book();
  const std::string& area = book.model.layout.areas[book.family_of(stocker).area];
  // For a lot in transit, the order's coordinator notifies the stocker.
  const auto is_in_transit = [&](const std::string& id) {
    const dispatch::Lot* const lot = book.lot(id);
    if (lot == nullptr || lot->order == 0) return false;
    if (lot->state == dispatch::LotState::kReserved) return lot->area == area;
    return book.orders.at(lot->order).to == area;
  };
  std::set<std::string> missing = plant.queues().places().stored_lots(area);
  const std::string key = fmt::format("inventory-{}", records.jobs_started + 1);
  for (const std::string& lot : records.stored_lots) {
    if (missing.erase(lot) == 0 && !is_in_transit(lot)) return {{stocker.name, key, lot, false}};
  }
  for (const std::string& lot : missing) {
    if (!is_in_transit(lot)) return {{stocker.name, key, lot, true}};
  }
  return std::nullopt;
}

}  // namespace

void StockerSync::update() {
  if (COHORT_MUTANT("stocker_not_reconciled")) return;
  const dispatch::Book& book = context_->book();
  std::erase_if(stockers_, [&book](const auto& entry) {
    return !entry.second.is_running && stocker_in_use(book, entry.first) == nullptr;
  });
  const dispatch::PlaceIndex& places = context_->state.book().queues().places();
  for (const std::string& area : book.model.layout.areas) {
    if (places.stocker(area) == nullptr) continue;
    const dispatch::BookStation& station = *dispatch::stocker_at(book, area);
    if (dispatch::is_out_of_use(book, station)) continue;
    Stocker& stocker = stockers_[station.name];
    const std::set<std::string>& lots = places.stored_lots(area);
    if (stocker.is_running || (lots == stocker.lots && context_->now() < stocker.due)) continue;
    stocker.lots = lots;
    stocker.is_running = true;
    context_->process.scheduler().spawn(run(shared_from_this(), station.name));
  }
}

std::map<std::string, std::string> StockerSync::faults() const {
  std::map<std::string, std::string> all;
  for (const auto& [name, stocker] : stockers_) {
    if (!stocker.fault.empty()) all[name] = stocker.fault;
  }
  return all;
}

task::Task<void> StockerSync::run(std::shared_ptr<StockerSync> self, std::string name) {
  const Result<void> result = co_await self->synchronize(name);
  Stocker& stocker = self->stockers_.at(name);
  stocker.is_running = false;
  stocker.fault = result ? "" : result.error().text;
  stocker.due = self->context_->now() + (result ? kInventoryInterval : Duration(0));
}

/// Synchronizes one stocker. The inventory is reread after each correction, because orders can
/// change it concurrently.
task::Task<Result<void>> StockerSync::synchronize(std::string name) {
  client::Process& process = context_->process;
  for (std::uint32_t count = 0; count <= 2 * stations::limits::kPlacesPerStocker; ++count) {
    const auto records = co_await station_service::fetch_records(process, transport::kGroup, name);
    if (!records) co_return std::unexpected(records.error());
    if (!*records || !context_->is_active()) break;
    const dispatch::BookStation* const stocker = stocker_in_use(context_->book(), name);
    if (stocker == nullptr) break;
    const auto correction = next_correction(context_->state.book(), *stocker, **records);
    if (!correction) break;
    const Result<void> changed = co_await station_service::change_inventory(process, *correction);
    if (!changed) co_return changed;
  }
  co_return Result<void>();
}

}  // namespace cohort::services::scheduling
