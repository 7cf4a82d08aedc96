#include "services/plant_book/rules/moves.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "platform/base/assert.h"
#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "platform/base/text.h"
#include "services/plant_book/rules/holds.h"
#include "services/plant_book/rules/load_ports.h"
#include "services/plant_book/rules/orders.h"
#include "services/plant_book/rules/rules.h"
#include "services/plant_book/rules/station_states.h"
#include "services/plant_book/state/book_time.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::dispatch {
namespace {

struct RankedLot {
  Rank rank;
  const WaitingLot* lot = nullptr;
};

/// Keeps the `count` best lots, in rank order.
void keep_first(std::vector<RankedLot>& lots, std::size_t count) {
  const auto end = lots.begin() + static_cast<std::ptrdiff_t>(std::min(count, lots.size()));
  std::ranges::partial_sort(lots, end, {}, &RankedLot::rank);
  lots.erase(end, lots.end());
}

/// Its place among the lots that wait for a vehicle.
Rank rank_for_move(const Book& book, const BookStation& vehicle, const WaitingLot& lot) {
  Rank rank = rank_of(book, vehicle, lot);
  if (lot.deadline_ms != WaitingLot::kNoDeadline) {
    std::get<1>(rank) = arrival_deadline(book, *lot.lot).value_or(WaitingLot::kNoDeadline);
  }
  return rank;
}

/// Where the lot goes next.
const std::string& next_area(const Book& book, const WaitingLot& lot) {
  return book.model.area_at(*lot.stream->route, lot.step);
}

/// Returns the most urgent lot that has somewhere to go, if any.
RankedLot first_to_move(const Book& book, const Queues& queues, const BookStation& vehicle) {
  RankedLot first;
  for (const auto& [family, lots] : queues.awaiting_move()) {
    if (!queues.places().may_have_room(family)) continue;
    for (const WaitingLot& lot : *lots) {
      const Rank rank = rank_for_move(book, vehicle, lot);
      if (first.lot != nullptr && first.rank < rank) continue;
      if (choose_destination(book, queues, *lot.lot).room > 0) first = {rank, &lot};
    }
  }
  return first;
}

/// Returns the other lots that wait for the same transfer as `first`.
std::vector<const WaitingLot*> companions_of(const Book& book, const Queues& queues,
                                             const WaitingLot& first, const BookStation* tool) {
  std::vector<const WaitingLot*> companions;
  for (const auto& [family, lots] : queues.awaiting_move()) {
    for (const WaitingLot& other : *lots) {
      if (&other == &first || other.step != first.step) continue;
      if (other.lot->area != first.lot->area) continue;
      if (next_area(book, other) != next_area(book, first)) continue;
      const Destination destination = choose_destination(book, queues, *other.lot);
      // A lot with nowhere to go would displace the one that has to leave its load port.
      const bool is_blocked = book.rules().has(feature::kBoundedWaits) && destination.room == 0;
      if (destination.tool == tool && !is_blocked) companions.push_back(&other);
    }
  }
  return companions;
}

}  // namespace

void strand(Change& change, Order& order) {
  for (const std::string& id : order.lots) {
    Lot& lot = change.book.active.at(id);
    hold_for_resolve(
        change, lot, order,
        format_text<texts::kStranded>(change.book.level, order.station, order.move.withdrawal));
    lot.order = 0;
  }
  order.move.stranded = std::exchange(order.lots, {});
  change.book.stations.mark_changed(order.station);
}

/// One carrier takes the lots that go the same way to the same step, as many as it holds.
std::optional<Order> choose_move(const Book& book, const Queues& queues,
                                 const BookStation& vehicle) {
  const RankedLot first = first_to_move(book, queues, vehicle);
  if (first.lot == nullptr) return std::nullopt;
  const Lot& lot = *first.lot->lot;
  Order move;
  move.kind = OrderKind::kMove;
  move.step = lot.step;
  move.product = lot.product;
  move.from = lot.area;
  move.to = next_area(book, *first.lot);
  move.recipe = fmt::format("move-{}-{}", move.from, move.to);
  // A vehicle cannot read a longer name back from its memory file.
  if (book.rules().has(feature::kValidation))
    move.recipe = cut_text(move.recipe, limits::kNameBytes);
  const Destination destination = choose_destination(book, queues, lot);
  std::vector<RankedLot> together{first};
  const std::size_t most =
      std::min<std::size_t>(book.family_of(vehicle).lots_most, destination.room);
  if (most > 1) {
    for (const WaitingLot* other : companions_of(book, queues, *first.lot, destination.tool)) {
      together.push_back({rank_for_move(book, vehicle, *other), other});
    }
    keep_first(together, most);
  }
  for (const RankedLot& each : together) {
    move.lots.push_back(each.lot->lot->id);
    if (each.lot->lot->product != lot.product) move.product = stations::kMixedProduct;
  }
  return move;
}

std::size_t transfer_position(const Book& book, const Queues& queues, const Lot& lot) {
  // All vehicles rank the lots alike.
  const auto vehicle = std::ranges::find_if(book.stations, [&book](const BookStation& station) {
    return stations::moves_carriers(book.family_of(station).kind);
  });
  if (vehicle == book.stations.end()) return 0;
  std::vector<Rank> ranks;
  std::optional<Rank> own;
  for (const auto& [family, lots] : queues.awaiting_move()) {
    for (const WaitingLot& each : *lots) {
      const Rank rank = rank_for_move(book, *vehicle, each);
      if (each.serial == lot.serial) {
        own = rank;
      } else if (queues.places().may_have_room(family)) {
        ranks.push_back(rank);
      }
    }
  }
  if (!own) return 0;
  const Rank limit = *own;
  return 1 + static_cast<std::size_t>(
                 std::ranges::count_if(ranks, [&limit](const Rank& rank) { return rank < limit; }));
}

std::optional<PlantTime> arrival_deadline(const Book& book, const Lot& lot) {
  std::optional<PlantTime> first;
  for (const QueueTimer& timer : lot.timers) {
    PlantTime by = timer.until_ms;
    if (lot.step < timer.to_step) {
      const stations::Recipe& recipe = book.recipe_of(lot);
      const stations::Family& family = book.model.families[recipe.family];
      by -= family.load_ms + recipe.process_ms + family.unload_ms;
      by -= stations::shortest_way(book.model, book.route_of(lot), lot.step, timer.to_step);
    }
    first = std::min(by, first.value_or(by));
  }
  return first;
}

const std::string& position_of(const Book& book, const BookStation& vehicle) {
  const stations::Layout& layout = book.model.layout;
  const std::string& known = vehicle.tooling.position;  // the plant may have been rebuilt meanwhile
  return layout.has(known) ? known : layout.areas[book.family_of(vehicle).area];
}

MoveTerms move_terms(const Book& book, const BookStation& vehicle, const Order& order) {
  const stations::Layout& layout = book.model.layout;
  MoveTerms terms;
  if (book.family_of(vehicle).kind == stations::EquipmentKind::kTransporter) {
    terms.at = position_of(book, vehicle);
    const auto to_carrier = stations::way_between(layout, terms.at, order.from);
    const auto with_carrier = stations::way_between(layout, order.from, order.to);
    COHORT_ASSERT(to_carrier && with_carrier, "the layout must connect all areas");
    stations::add_stretches(layout, *to_carrier, terms.way);
    stations::add_stretches(layout, *with_carrier, terms.way);
  }
  for (const std::string& id : order.lots) {
    const auto deadline = arrival_deadline(book, book.active.at(id));
    if (deadline) terms.deadline_ms = std::min(*deadline, terms.deadline_ms.value_or(*deadline));
  }
  return terms;
}

bool is_late(const Book& book, const Order& order) {
  return order.move.deadline_ms && book.now_ms > *order.move.deadline_ms;
}

bool is_stranded(const Book& book, const BookStation& vehicle) {
  if (vehicle.order == 0 || !book.orders.at(vehicle.order).lots.empty()) return false;
  return COHORT_MUTANT("advice_is_refused") ||
         std::ranges::all_of(book.stations.named(vehicle.name), [&book](std::size_t index) {
           const std::uint64_t order = book.stations[index].order;
           return order == 0 || book.orders.at(order).lots.empty();
         });
}

Result<void> carry_out(Change& change, const WithdrawMove& withdraw) {
  if (auto reason = check_reason(change.book, withdraw.reason); !reason) return reason;
  const auto found = change.book.orders.find(withdraw.order);
  if (found == change.book.orders.end() || found->second.kind != OrderKind::kMove) {
    return invalid<texts::kNotATransfer>(cause::kJobUnknown, change.book, withdraw.order);
  }
  Order& order = found->second;
  if (order.lots.empty()) {
    return refused<texts::kAlreadyStranded>(cause::kTransferWithdrawn, change.book, order.id,
                                            order.station);
  }
  if (!order.move.withdrawal.empty() && !withdraw.by_force) {
    return refused<texts::kAlreadyWithdrawn>(
        cause::kTransferWithdrawn, change.book, order.id,
        format_book_time(change.book, order.move.withdrawn_ms));
  }
  order.move.withdrawal = withdraw.reason;
  order.move.withdrawn_ms = change.book.now_ms;
  if (withdraw.by_force) strand(change, order);
  return {};
}

Result<void> carry_out(Change& change, const SetVehicleLevel& set) {
  Book& book = change.book;
  const auto level = parse<VehicleLevel>(set.level);
  if (!level) {
    return invalid<texts::kUnknownVehicleLevel>(cause::kInvalidArgument, book, set.level,
                                                all_words<VehicleLevel>());
  }
  const std::vector<BookStation*> entries = find_stations(book, set.vehicle);
  if (entries.empty() || !stations::moves_carriers(book.family_of(*entries.front()).kind)) {
    return invalid<texts::kUnknownVehicle>(cause::kStationUnknown, book, set.vehicle);
  }
  const bool is_out = *level < VehicleLevel::kRespected;
  for (const BookStation* const entry : entries) {
    if (!is_out || entry->order == 0 || book.orders.at(entry->order).lots.empty()) continue;
    return refused<texts::kVehicleBusy>(cause::kStationBusy, book, entry->name, entry->order,
                                        entry->order);
  }
  for (BookStation* const entry : entries) {
    if (is_out && entry->order != 0) {
      update_equipment_state(book, *entry, book.now_ms, false);
      close_order(change, entry->order);
    }
    entry->level = *level;
  }
  return {};
}

}  // namespace cohort::services::dispatch
