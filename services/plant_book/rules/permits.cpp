#include "services/plant_book/rules/permits.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "services/plant_book/rules/admission.h"
#include "services/plant_book/rules/command_scope.h"
#include "services/plant_book/rules/eligibility.h"
#include "services/plant_book/rules/engineering.h"
#include "services/plant_book/rules/moves.h"
#include "services/plant_book/rules/orders.h"
#include "services/plant_book/rules/queue_time.h"
#include "services/plant_book/rules/recovery.h"
#include "services/plant_book/rules/stalls.h"
#include "services/plant_book/state/stockers.h"

namespace cohort::services::dispatch {
namespace {

bool has_usable_supplies(const Book& book, const Order& order) {
  if (COHORT_MUTANT("start_ignores_materials")) return true;
  if (!order.supplies.reticle.empty()) {
    const auto reticle =
        std::ranges::find(book.reticles, order.supplies.reticle, &BookReticle::name);
    if (reticle == book.reticles.end() || reticle->state != ReticleState::kOnStation) return false;
  }
  if (order.supplies.bottle.empty()) return true;
  const auto bottle = book.bottles.find(order.supplies.bottle);
  if (bottle == book.bottles.end() || bottle->second.station != order.station) return false;
  return bottle->second.expires_ms == 0 || book.now_ms < bottle->second.expires_ms;
}

/// Returns true if the order should remain assigned to its station. An order remains assigned to a
/// station that reports being down only if no other station can run the order.
bool station_keeps_order(Change& change, const Order& order) {
  if (COHORT_MUTANT("start_ignores_station_state")) return true;
  const Book& book = change.book;
  const BookStation& station = book.stations[change.queues.candidates().station_with(order.id)];
  if (station.decided) {
    return order.kind == OrderKind::kStep && std::ranges::all_of(order.lots, [&](const auto& id) {
             return is_engineering_run(book, station, book.active.at(id), order.step);
           });
  }
  if (station.is_up()) return true;
  return std::ranges::none_of(book.stations.of_family(station.family), [&](std::size_t place) {
    return book.stations[place].is_up() && book.stations[place].level == VehicleLevel::kUtilized;
  });
}

bool lot_may_start(const Book& book, const Lot& lot) {
  if (must_hold(lot) && !COHORT_MUTANT("start_ignores_hold")) return false;
  return book.now_ms <= deadline_of(lot).value_or(book.now_ms) && !is_in_doubt(book, lot);
}

bool needs_stocker_that_is_down(const Book& book, const Order& order) {
  const BookStation* const stocker = stocker_at(
      book, order.kind == OrderKind::kMove ? order.to : book.active.at(order.lots.front()).area);
  return stocker != nullptr && is_stocker_down(book, *stocker);
}

bool enters_blocked_zone(Change& change, const Order& order) {
  const Book& book = change.book;
  if (order.kind != OrderKind::kStep || !book.rules().has(feature::kBlockedZones)) return false;
  if (order.track_in.is_tracked_in) return false;  // The operator has been warned.
  change.queues.update(change.book);
  return std::ranges::any_of(order.lots, [&](const std::string& id) {
    const Lot& lot = book.active.at(id);
    const auto obstacle = find_zone_obstacle(book, change.queues, lot);
    if (!obstacle) return false;
    // A recall returns the order's resist, which could lift the obstacle and reissue the order.
    return order.supplies.bottle.empty() ||
           resist_of(book, book.route_of(lot).steps[obstacle->step - 1U]) == nullptr;
  });
}

/// The dispatch conditions must be at least as strict as this check; otherwise a recalled order
/// would be issued again.
bool is_start_allowed(Change& change, const Order& order) {
  const Book& book = change.book;
  if (book.recovery.is_paused) return false;
  const bool is_recipe_blocked =
      order.kind == OrderKind::kStep && book.recipes.contains(order.recipe);
  if (is_recipe_blocked && !COHORT_MUTANT("start_ignores_recipe")) return false;
  if (order.kind == OrderKind::kStep &&
      !is_qualified(*book.station(order.station),
                    book.recipe_of(book.active.at(order.lots.front())))) {
    return false;
  }
  if (needs_stocker_that_is_down(book, order) || enters_blocked_zone(change, order)) return false;
  return station_keeps_order(change, order) && has_usable_supplies(book, order) &&
         std::ranges::all_of(order.lots, [&book](const std::string& id) {
           return lot_may_start(book, book.active.at(id));
         });
}

/// Recalls the order if it is no longer allowed to start. Returns true if the order was recalled.
/// Skips withdrawn transfers, which the transport service terminates.
bool recall_if_blocked(Change& change, const Order& order) {
  if (may_have_begun(order) || !order.move.withdrawal.empty()) return false;
  if (is_start_allowed(change, order)) return false;
  recall_order(change, order);
  return true;
}

/// Returns true if the operator command is intended to prevent the order from starting.
bool forbids_start(const Command& command, const Order& order) {
  if (const auto* hold = std::get_if<HoldLot>(&command)) {
    return hold->at_step == 0 && std::ranges::find(order.lots, hold->lot) != order.lots.end();
  }
  if (const auto* set = std::get_if<SetStation>(&command)) {
    return set->station == order.station && set->state != EquipmentState::kStandby;
  }
  if (const auto* set = std::get_if<SetRecipe>(&command)) {
    return set->recipe == order.recipe && set->state != RecipeState::kReleased;
  }
  if (const auto* qualify = std::get_if<QualifyTool>(&command)) {
    return qualify->station == order.station && qualify->recipe == order.recipe &&
           !qualify->is_qualified;
  }
  if (const auto* decide = std::get_if<DecideReticle>(&command)) {
    return decide->reticle == order.supplies.reticle && !decide->is_fit;
  }
  const auto* place = std::get_if<PlaceBottle>(&command);
  return place != nullptr && place->bottle == order.supplies.bottle &&
         place->station != order.station;
}

/// Adds the jobs that were given up while their start commands may still have been in transit.
void warn_of_abandoned_starts(Change& change, const Command& command) {
  if (COHORT_MUTANT("abandoned_start_not_reported")) return;
  const Book& book = change.book;
  std::map<std::uint64_t, Order> orders;
  for (const auto& [id, details] : book.recovery.questions) {
    if (!details.may_still_start || !book.active.contains(id)) continue;
    const Lot& lot = book.active.at(id);
    if (lot.question.order == 0) continue;
    Order& order = orders[lot.question.order];
    order.id = lot.question.order;
    order.station = lot.question.station;
    order.lots.push_back(id);
    if (lot.question.to.empty()) order.recipe = book.recipe_of(lot).name;
  }
  for (const auto& [id, order] : orders) {
    const auto open = book.orders.find(id);
    const bool is_listed = open != book.orders.end() && forbids_start(command, open->second);
    if (!is_listed && forbids_start(command, order)) change.applied.may_start.push_back(order);
  }
}

/// The order stays assigned to the vehicle and its track blocks stay reserved, because the vehicle
/// may still be on the track.
void reclaim_lots(Change& change, Order& order) {
  if (order.lots.empty() || COHORT_MUTANT("dead_tool_keeps_lots")) return;
  if (order.kind == OrderKind::kMove) {
    order.move.withdrawal = "the vehicle was logged down";
    order.move.withdrawn_ms = change.book.now_ms;
    strand(change, order);
  } else {
    abandon_order(change, order, "the station was logged down");
  }
}

void add_orders_of_family(const Book& book, std::size_t family, std::set<std::uint64_t>& ids) {
  const bool is_stocker = book.model.families[family].kind == stations::EquipmentKind::kStocker;
  for (const std::size_t index : book.stations.of_family(family)) {
    const BookStation& station = book.stations[index];
    if (is_stocker && is_stocker_down(book, station)) {
      for (const auto& [id, order] : book.orders) ids.insert(id);
    }
    if (station.order != 0) ids.insert(station.order);
    if (station.next_order != 0) ids.insert(station.next_order);
  }
}

/// Requires: the command was accepted.
void add_orders_in_scope(const Book& book, const CommandScope& scope,
                         std::set<std::uint64_t>& ids) {
  if (scope.kind == CommandScope::Kind::kPlant) {
    for (const auto& [id, order] : book.orders) ids.insert(id);
  } else if (scope.kind == CommandScope::Kind::kFamily) {
    add_orders_of_family(book, book.station(scope.name)->family, ids);
  } else if (const Lot* const lot = book.lot(scope.name); lot != nullptr && lot->order != 0) {
    ids.insert(lot->order);
  }
}

}  // namespace

Result<void> carry_out(Change& change, const PermitStart& permit) {
  Book& book = change.book;
  const auto found = book.orders.find(permit.order);
  if (found == book.orders.end() || found->second.start.state == StartState::kUntracked) return {};
  Order& order = found->second;
  if (order.track_in.awaits_track_out)
    return refused(cause::kLotBusy, "the job has run, and is waiting for its track-out");
  if (!order.move.withdrawal.empty())
    return refused(cause::kTransferWithdrawn, "the transfer was withdrawn");
  // The station has no record of the job, but the job may still have run if the station's records
  // were reset.
  const bool has_forgotten =
      order.started ||
      (may_have_begun(order) && order.start.memory_since_ns != permit.memory_since_ns);
  if (has_forgotten && !COHORT_MUTANT("restart_forgets_tool_memory")) {
    abandon_order(change, order, "the station has lost its job records");
    return {};
  }
  order.start.state = StartState::kNotSent;
  if (recall_if_blocked(change, order)) return {};
  const PlantTime valid_ms = std::clamp<PlantTime>(permit.valid_ms, 0, limits::kYear);
  order.start = {StartState::kPermitted, book.now_ms, book.now_ms + valid_ms,
                 permit.memory_since_ns};
  if (order.kind == OrderKind::kStep) note_permit(book, order);
  return {};
}

Result<void> carry_out(Change& change, const ReturnPermit& returned) {
  const auto found = change.book.orders.find(returned.order);
  if (found == change.book.orders.end()) return {};
  Order& order = found->second;
  if (order.started || order.start.state != StartState::kPermitted) return {};
  order.start = {.state = StartState::kNotSent};
  recall_if_blocked(change, order);
  return {};
}

void recall_blocked_orders(Change& change, const std::set<std::size_t>& families) {
  std::set<std::uint64_t> ids;
  for (const std::size_t family : families) add_orders_of_family(change.book, family, ids);
  for (const std::uint64_t id : ids) recall_if_blocked(change, change.book.orders.at(id));
}

void review_orders(Change& change, const Command& command) {
  Book& book = change.book;
  if (!book.rules().has(feature::kPermits)) return;
  const bool is_accepted = !change.applied.refused;
  const CommandScope scope = scope_of(command, book.level);
  const bool has_scope = is_accepted && scope.kind != CommandScope::Kind::kRoutine;
  if (has_scope) update_recovery(change, command);
  change.queues.update(book);
  std::set<std::uint64_t> ids;
  for (const Lot* const lot : change.queues.overdue(book.now_ms)) {
    if (lot->order != 0) ids.insert(lot->order);
  }
  if (has_scope) {
    add_orders_in_scope(book, scope, ids);
    warn_of_abandoned_starts(change, command);
  }
  const auto* const set = std::get_if<SetStation>(&command);
  for (const std::uint64_t id : ids) {
    Order& order = book.orders.at(id);
    if (recall_if_blocked(change, order)) continue;
    if (!is_accepted || !forbids_start(command, order)) continue;
    if (may_have_begun(order) && !order.started) change.applied.may_start.push_back(order);
    if (set != nullptr && set->state == EquipmentState::kUnscheduledDown) {
      reclaim_lots(change, order);
    }
  }
  // A lot may already have exceeded its queue-time limit if its order was recalled or its result
  // arrived late.
  change.queues.update(book);
  expire_timers(change);
}

}  // namespace cohort::services::dispatch
