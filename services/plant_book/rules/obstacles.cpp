#include "services/plant_book/rules/obstacles.h"

#include <algorithm>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/base/text.h"
#include "services/catalog/causes.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::dispatch {

namespace {

/// Returns true if the lot needs this station and has not been dispatched to another one.
bool waits_for(const Book& book, const std::string& station, const std::string& id) {
  const auto lot = book.active.find(id);
  if (lot == book.active.end()) return false;
  const bool is_vehicle = stations::moves_carriers(book.family_of(*book.station(station)).kind);
  const LotState queued = is_vehicle && book.rules().has(feature::kBoundedWaits)
                              ? LotState::kAwaitingMove
                              : LotState::kWaiting;
  if (lot->second.state == queued || lot->second.ports.ahead == station) return true;
  const auto order = book.orders.find(lot->second.order);
  return order != book.orders.end() && order->second.station == station;
}

}  // namespace

const Obstacle* obstacle_at(const Book& book, std::string_view station) {
  const auto found = book.obstacles.find(std::string(station));
  return found == book.obstacles.end() ? nullptr : &found->second;
}

bool supports_obstacles(const Book& book, const Order& order) {
  return book.rules().has(order.kind == OrderKind::kMove ? feature::kVehicleObstacles
                                                         : feature::kToolObstacles);
}

void record_obstacle(Book& book, const Order& order, const std::string& reason,
                     std::string_view cause) {
  if (!supports_obstacles(book, order) || reason.empty()) return;
  Obstacle& obstacle = book.obstacles[order.station];
  obstacle.reason = cut_text(reason, limits::kReasonBytes);
  if (book.rules().has(feature::kCauses))
    obstacle.cause = cut_text(std::string(cause), limits::kReasonBytes);
  obstacle.lots = order.lots;
  book.stations.mark_changed(order.station);
}

void clear_obstacle(Book& book, const std::string& station) {
  if (book.obstacles.erase(station) > 0) book.stations.mark_changed(station);
}

namespace {

bool is_in_retry_delay(const Book& book, const std::string& station) {
  const BookStation* const found = book.station(station);
  return book.rules().has(feature::kPauseReasons) && found != nullptr &&
         found->paused_until_ms > book.now_ms;
}

}  // namespace

/// An idle station that an operator has taken out of service does not count as blocking.
bool blocks_lots(const Book& book, const std::string& station, const Obstacle& obstacle) {
  const BookStation* const found = book.station(station);
  if (found == nullptr || (found->order == 0 && found->decided)) return false;
  return std::ranges::any_of(obstacle.lots, [&book, &station](const std::string& lot) {
    return waits_for(book, station, lot);
  });
}

void drop_obstacles(Change& change) {
  Book& book = change.book;
  if (book.obstacles.empty()) return;
  change.queues.update(book);
  ObstacleIndex& index = change.queues.obstacles();
  for (const std::string& station : index.take_marked()) {
    const Obstacle* const obstacle = obstacle_at(book, station);
    if (obstacle == nullptr) continue;
    if (blocks_lots(book, station, *obstacle)) {
      for (const std::string& lot : obstacle->lots) {
        if (book.active.contains(lot)) index.watch(station, lot);
      }
    } else if (is_in_retry_delay(book, station)) {
      index.mark(station);  // The delay ends without a change to the station.
    } else {
      clear_obstacle(book, station);
    }
  }
}

void cancel_retry_delay(Book& book, const std::string& lot) {
  if (!book.rules().has(feature::kPauseReasons)) return;
  for (auto entry = book.obstacles.begin(); entry != book.obstacles.end();) {
    const auto& [station, obstacle] = *entry;
    const auto entries = book.stations.named(station);
    const auto idle = std::ranges::find_if(
        entries, [&book](std::size_t index) { return book.stations[index].order == 0; });
    if (idle == entries.end() || std::ranges::find(obstacle.lots, lot) == obstacle.lots.end()) {
      ++entry;
      continue;
    }
    book.stations.edit(*idle).paused_until_ms = 0;
    book.stations.mark_changed(station);
    entry = book.obstacles.erase(entry);
  }
}

Result<void> carry_out(Change& change, const OrderWaits& waits) {
  Book& book = change.book;
  const auto order = book.orders.find(waits.order);
  if (order == book.orders.end()) {
    change.applied.repeated = true;
  } else if (waits.reason.empty()) {
    clear_obstacle(book, order->second.station);
  } else {
    record_obstacle(book, order->second, waits.reason, waits.cause);
  }
  return {};
}

/// Handles a report that a tool rejected carriers. The report is ignored if the carriers have since
/// been diverted.
Result<void> carry_out(Change& change, const CarriersRefused& report) {
  Book& book = change.book;
  const auto move = book.orders.find(report.move);
  const auto comes = [&book, &report](const std::string& lot) {
    return std::as_const(book.active).at(lot).ports.ahead == report.station;
  };
  const bool is_present =
      move != book.orders.end() && std::ranges::any_of(move->second.lots, comes);
  if (!is_present) {
    change.applied.repeated = true;
  } else if (report.reason.empty()) {
    clear_obstacle(book, report.station);
  } else {
    Obstacle& obstacle = book.obstacles[report.station];
    obstacle.reason = cut_text(report.reason, limits::kReasonBytes);
    if (book.rules().has(feature::kCauses)) obstacle.cause = catalog::cause::kCarriersRejected;
    obstacle.lots = move->second.lots;
    book.stations.mark_changed(report.station);
    change.queues.obstacles().mark(report.station);  // Also if there is no such station.
  }
  return {};
}

}  // namespace cohort::services::dispatch
