#include "services/plant_book/rules/orders.h"

#include <algorithm>

#include "platform/base/assert.h"
#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "services/catalog/causes.h"
#include "services/plant_book/queues/planned_clock.h"
#include "services/plant_book/rules/admission.h"
#include "services/plant_book/rules/chart_checks.h"
#include "services/plant_book/rules/derived_rules.h"
#include "services/plant_book/rules/engineering.h"
#include "services/plant_book/rules/holds.h"
#include "services/plant_book/rules/load_ports.h"
#include "services/plant_book/rules/lot_flow.h"
#include "services/plant_book/rules/lots.h"
#include "services/plant_book/rules/materials.h"
#include "services/plant_book/rules/measurements.h"
#include "services/plant_book/rules/moves.h"
#include "services/plant_book/rules/obstacles.h"
#include "services/plant_book/rules/records.h"
#include "services/plant_book/rules/recovery.h"
#include "services/plant_book/rules/rules.h"
#include "services/plant_book/rules/station_states.h"
#include "services/plant_book/rules/tool_usage.h"
#include "services/plant_book/rules/track_in_checks.h"
#include "services/plant_book/rules/track_out.h"
#include "services/plant_book/rules/wafer_results.h"
#include "services/plant_book/rules/working_time.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::dispatch {
namespace {

/// Finds the order that a station's report refers to. Returns null if the report is a duplicate,
/// because the order is closed or the station has finished its part.
Result<Order*> find_order(Change& change, std::uint64_t id) {
  const auto found = change.book.orders.find(id);
  if (found != change.book.orders.end() && !found->second.track_in.awaits_track_out) {
    return &found->second;
  }
  if (id == 0 || id > change.book.counters.orders_created) {
    return invalid<texts::kUnknownJob>(cause::kJobUnknown, change.book, id);
  }
  change.applied.repeated = true;
  ++change.book.counters.results_repeated;
  return nullptr;
}

BookStation& station_of(Change& change, std::uint64_t order) {
  return change.book.stations.edit(change.queues.candidates().station_with(order));
}

/// Returns the latest time at which a completed job could have started. This time is used to check
/// time limits.
PlantTime latest_start(const Book& book, const Order& order, const OrderDone& done) {
  if (order.start.state != StartState::kPermitted) return done.started_ms;
  const PlantTime by_result = book.now_ms - (done.completed_ms - done.started_ms);
  return std::max(done.started_ms, std::min(order.start.latest_ms, by_result));
}

void hold_if_resist_expired(const Book& book, Lot& lot, const Order& order, PlantTime started_ms) {
  if (!book.rules().has(feature::kPermits)) return;
  const auto bottle = book.bottles.find(order.supplies.bottle);
  if (bottle == book.bottles.end()) return;
  if (bottle->second.expires_ms == 0 || started_ms < bottle->second.expires_ms) return;
  add_hold(
      book, lot, HoldCause{HoldKind::kResistExpired, order.station},
      fmt::format("bottle {} may have expired before step {} started", bottle->first, order.step));
}

/// Without feature::kValidation, a long product name could produce a lot name that is
/// too long for the stations.
void hold_if_name_too_long(const Book& book, Lot& lot) {
  if (!book.rules().has(feature::kValidation) || lot.id.size() <= limits::kNameBytes) return;
  add_hold(book, lot, HoldCause{HoldKind::kLotName},
           fmt::format("stations refuse names of more than {} bytes; start a new lot and run: "
                       "cohort lots cancel {}",
                       limits::kNameBytes, lot.id));
}

/// Returns true if a rejected order indicates a station fault. A failed transfer does not
/// necessarily indicate one, because transfers can fail during normal operation.
bool is_station_fault(const Book& book, const Order& order, const OrderFailed& failed) {
  if (order.kind == OrderKind::kStep) return true;
  return book.rules().has(feature::kBoundedWaits) && order.move.withdrawal.empty() &&
         failed.position.empty();
}

void complete_move(Change& change, Lot& lot, const Order& order, PlantTime at_ms) {
  lot.area = order.to;
  arrive(change.book, lot);
  const bool out = change.book.is_done(lot);
  if (out && is_kept_at_exit(change.book, lot) && !COHORT_MUTANT("hold_lost_on_last_move")) {
    lot.state = LotState::kAwaitingMove;  // The caller puts the lot on hold.
    return;
  }
  enter(change.book, lot, out ? LotEvent::kMovedOut : LotEvent::kMoved, at_ms);
  request_move_if_needed(change.book, lot);
  if (!out) return;
  COHORT_ASSERT(check_history(lot).has_value(), "a finished lot must have completed every step");
  lot.finished_ms = at_ms;
  change.applied.finished.push_back(lot.id);
}

/// Counts a job against its tool if it may have run although no start was reported.
void record_unreported_start(Change& change, const Order& order) {
  if (!order.started) record_track_in(change.book, station_of(change, order.id), order);
}

}  // namespace

Order& issue_order(Change& change, std::size_t index, Order order) {
  Book& book = change.book;
  BookStation& station = book.stations.edit(index);
  const bool is_step = order.kind == OrderKind::kStep;
  order.id = ++book.counters.orders_created;
  order.station = station.name;
  order.created_ms = book.now_ms;
  if (book.rules().has(feature::kPermits)) order.start.state = StartState::kNotSent;
  if (!is_step) order.move = move_terms(book, station, order);
  take_supplies(book, station, order.supplies);
  if (!is_step) reserve_ports(book, order);
  for (const std::string& id : order.lots) {
    Lot& lot = book.active.at(id);
    COHORT_ASSERT(lot.order == 0 && (lot.step == order.step || order.track_in.awaits_track_out),
                  "the lot must be idle and at the dispatched step");
    COHORT_ASSERT(!is_step || check_history(lot), "a step must be dispatched once per pass");
    if (is_step) {
      learn_wait(book, lot);
      lot.ports.lost.clear();
      begin_job_record(book, change.queues, lot, order);
      book.manual.undo_points.erase(id);
    }
    lot.order = order.id;
    enter(book, lot, is_step ? LotEvent::kStepOrdered : LotEvent::kMoveOrdered, book.now_ms);
  }
  (station.order == 0 ? station.order : station.next_order) = order.id;
  change.queues.candidates().on_order_issued(index, order.id);
  if (order.short_batch) {
    ++book.counters.short_batches;
    if (book.short_batches.size() < limits::kShortBatchesListed) {
      book.short_batches.push_back({order.id, order.station, order.step, order.lots});
    }
  }
  change.applied.orders.push_back(order);
  const std::uint64_t number = order.id;
  return book.orders.emplace(number, std::move(order)).first->second;
}

void requeue_lot(Change& change, Lot& lot, const Order& order) {
  lot.job = {};
  if (order.move.is_diverted) lot.ports.lost = lot.ports.ahead;
  cancel_port_reservation(change.book, lot);
  enter(change.book, lot, LotEvent::kNeverStarted, change.book.now_ms);
  update_rules(change.book, lot);  // A wait may have been lengthened since the order was issued.
  request_move_if_needed(change.book, lot);
  hold_if_name_too_long(change.book, lot);
  hold_if_in_doubt(change, lot);
  apply_pending_holds(change, lot);
}

void complete_step(Book& book, Lot& lot, const Order& order, const OrderDone& done,
                   std::optional<PlantTime> earliest_end_ms) {
  COHORT_ASSERT(lot.step == order.step && check_history(lot),
                "steps must complete in order, once per pass");
  lot.history.push_back({order.step, order.id, order.station, done.started_ms, done.completed_ms,
                         order.short_batch, lot.pass});
  complete_job_record(book, lot);
  record_wafer_outcomes(book, lot, done);
  record_measurements(book, lot, done);
  record_charted_run(book, lot, /*has_run=*/true);
  const PlantTime started_ms = latest_start(book, order, done);
  hold_if_resist_expired(book, lot, order, started_ms);
  finish_step(book, lot, started_ms, earliest_end_ms.value_or(done.completed_ms));
  enter(book, lot, LotEvent::kStepDone, done.completed_ms);
}

void close_unfinished_order(Change& change, std::uint64_t id) {
  BookStation& station = station_of(change, id);
  if (overlapping_job(change.book, station, id) == nullptr) {
    update_equipment_state(change.book, station, change.book.now_ms, false);
  }
  close_order(change, id);
}

void dispatch_jobs(Change& change) {
  change.queues.update(change.book);
  if (change.book.recovery.is_paused) return;
  DispatchCandidates& candidates = change.queues.candidates();
  // Whether any lot can be moved does not depend on the vehicle.
  bool may_have_moves = true;
  for (auto index = candidates.next(0); index; index = candidates.next(*index + 1)) {
    const BookStation& station = change.book.stations[*index];
    if (needs_track_in(change.book, station)) {
      candidates.mark_checked(*index);
      continue;
    }
    if (!station.is_free(change.book.now_ms) && !is_free_for_engineering(change.book, station)) {
      continue;
    }
    const bool is_vehicle = stations::moves_carriers(change.book.family_of(station).kind);
    if (is_vehicle && !may_have_moves) continue;
    if (auto job = choose_job(change.book, change.queues, station)) {
      issue_order(change, *index, std::move(*job));
      change.queues.update(change.book);
      may_have_moves = true;
    } else {
      if (!waits_for_blocked_zone(change.book, change.queues, station)) {
        candidates.mark_checked(*index);
      }
      if (is_vehicle) may_have_moves = false;
    }
  }
}

void close_order(Change& change, std::uint64_t id) {
  Book& book = change.book;
  const auto found = book.orders.find(id);
  const std::size_t index = change.queues.candidates().station_with(id);
  release_station(book, book.stations.edit(index), id);
  change.queues.candidates().on_order_closed(id);
  change.queues.update_station(book, index);
  for (const std::string& lot : found->second.lots) book.active.at(lot).order = 0;
  book.orders.erase(found);
}

Result<void> carry_out(Change& change, const OrderStarted& started) {
  Book& book = change.book;
  const auto found = find_order(change, started.order);
  if (!found) return std::unexpected(found.error());
  if (*found == nullptr) return {};
  Order& order = **found;
  if (order.started) {
    change.applied.repeated = true;
    return {};
  }
  start_order(change, order);
  if (order.kind == OrderKind::kMove) return {};
  if (started.remark.empty()) {
    book.remarks.erase(order.station);
  } else {
    book.remarks[order.station] = started.remark;
  }
  return {};
}

void start_order(Change& change, Order& order) {
  Book& book = change.book;
  order.started = true;
  record_track_in(book, station_of(change, order.id), order);
  if (order.start.state == StartState::kPermitted) {
    order.start.latest_ms = std::min(order.start.latest_ms, book.now_ms);
  }
  update_equipment_state(book, station_of(change, order.id), book.now_ms, true);
  change.queues.update_station(book, change.queues.candidates().station_with(order.id));
  clear_obstacle(book, order.station);
  if (order.kind == OrderKind::kMove) return;
  for (const std::string& id : order.lots) {
    enter(book, book.active.at(id), LotEvent::kStepStarted, book.now_ms);
  }
}

Result<void> carry_out(Change& change, const OrderDone& done) {
  Book& book = change.book;
  if (done.started_ms < 0 || done.completed_ms < done.started_ms) {
    return invalid<texts::kBadJobTimes>(cause::kInvalidArgument, book, done.order, done.started_ms,
                                        done.completed_ms);
  }
  const auto found = find_order(change, done.order);
  if (!found) return std::unexpected(found.error());
  if (*found == nullptr) return {};
  book.now_ms = std::max(book.now_ms, done.completed_ms);
  // Scheduling turns a completion into a failure after an abort request, unless the two cross.
  if ((*found)->abort_requests > 0) {
    for (const std::string& id : (*found)->lots) {
      add_hold(book, book.active.at(id), HoldCause(),
               fmt::format("job {} completed before it could be aborted", done.order));
    }
  }
  if (needs_typed_values(book, **found, done)) {
    const PlantTime started_ms = latest_start(book, **found, done);
    if (!(*found)->started) start_order(change, **found);
    await_track_out(book, **found, done, started_ms);
    return {};
  }
  const Order order = **found;
  record_unreported_start(change, order);
  const bool is_step = order.kind == OrderKind::kStep;
  for (const std::string& id : order.lots) {
    Lot& lot = book.active.at(id);
    if (is_step) complete_step(book, lot, order, done);
    if (!is_step) complete_move(change, lot, order, done.completed_ms);
    if (!is_over(lot.state)) hold_if_in_doubt(change, lot);
    apply_pending_holds(change, lot);
  }
  if (is_step) count_moves(book, station_of(change, order.id), order.lots.size());
  finish_order(change, order, done);
  for (const std::string& id : order.lots) retire(book, id);
  return {};
}

void finish_order(Change& change, const Order& order, const OrderDone& done) {
  Book& book = change.book;
  BookStation& station = station_of(change, order.id);
  ++station.jobs;
  if (const Order* const other = overlapping_job(book, station, order.id)) {
    // The overlap is counted when the other job completes.
    const PlantTime overlap_from_ms = std::max(other->created_ms, other->start.earliest_ms);
    add_busy_time(
        book, station, done.started_ms,
        std::clamp(overlap_from_ms, done.started_ms, done.completed_ms) - done.started_ms);
  } else {
    add_busy_time(book, station, done.started_ms, done.completed_ms - done.started_ms);
    record_work(book, station, done.started_ms, done.completed_ms);
  }
  const Obstacle* const obstacle = obstacle_at(book, order.station);
  if (obstacle != nullptr && (station.next_order == 0 || obstacle->lots == order.lots)) {
    clear_obstacle(book, order.station);
  }
  if (order.kind == OrderKind::kStep) {
    station.tooling.recipe = order.recipe;
    station.tooling.product = order.product;
  } else {
    station.tooling.position = order.to;
  }
  use_reticle(book, order.supplies);
  ++book.counters.orders_done;
  book.counters.duplicates_refused += done.duplicates_refused;
  close_order(change, order.id);
}

Result<void> carry_out(Change& change, const OrderFailed& failed) {
  Book& book = change.book;
  const auto found = find_order(change, failed.order);
  if (!found) return std::unexpected(found.error());
  if (*found == nullptr) return {};
  const Order& order = **found;
  // If the station has reported a start, the wafers may have been processed, so an operator must
  // resolve the outcome.
  const bool never_started = failed.never_started && !order.started;
  if (!never_started) record_unreported_start(change, order);
  record_aborted_job(change, order);
  for (const std::string& id : order.lots) {
    Lot& lot = book.active.at(id);
    if (never_started) {
      requeue_lot(change, lot, order);
    } else {
      hold_for_resolve(
          change, lot, order,
          format_text<texts::kJobFailed>(book.level, order.id, order.station, failed.reason));
    }
  }
  if (never_started) {
    return_supplies(book, order.supplies);
    if (is_station_fault(book, order, failed))
      record_obstacle(book, order, failed.reason, catalog::cause::kJobFailed);
  } else if (order.kind == OrderKind::kStep && book.rules().has(feature::kResolvedDelays)) {
    record_obstacle(book, order, fmt::format("job {} is unresolved: {}", order.id, failed.reason),
                    catalog::cause::kJobUnresolved);
  }
  ++book.counters.orders_failed;
  BookStation& station = station_of(change, order.id);
  if (!order.move.is_diverted) {
    station.paused_until_ms = book.now_ms + limits::kRetryPause;
    change.queues.candidates().on_paused(change.queues.candidates().station_with(order.id));
  }
  if (!failed.position.empty()) station.tooling.position = failed.position;
  close_unfinished_order(change, order.id);
  return {};
}

Result<void> carry_out(Change& change, const OrderRejected& rejected) {
  Book& book = change.book;
  if (const auto order = book.orders.find(rejected.order); order != book.orders.end()) {
    for (const std::string& id : order->second.lots) {
      add_hold(book, book.active.at(id),
               HoldCause{HoldKind::kRecipeMismatch, order->second.station}, rejected.reason);
    }
  }
  return carry_out(change, OrderFailed{rejected.order, true, rejected.reason});
}

void recall_order(Change& change, const Order& order) {
  for (const std::string& id : order.lots) requeue_lot(change, change.book.active.at(id), order);
  return_supplies(change.book, order.supplies);
  close_unfinished_order(change, order.id);
}

void abandon_order(Change& change, const Order& order, std::string_view cause) {
  record_unreported_start(change, order);
  record_aborted_job(change, order);
  for (const std::string& id : order.lots) {
    hold_for_resolve(
        change, change.book.active.at(id), order,
        fmt::format("job {} at {}: {}; check the wafers, then run: cohort lots resolve {}",
                    order.id, order.station, cause, id));
  }
  ++change.book.counters.orders_failed;
  close_unfinished_order(change, order.id);
}

}  // namespace cohort::services::dispatch
