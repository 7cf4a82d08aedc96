/// Issues orders to stations and applies their results. Private to this library.
#pragma once

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

Result<void> carry_out(Change& change, const OrderStarted& started);
Result<void> carry_out(Change& change, const OrderDone& done);
Result<void> carry_out(Change& change, const OrderFailed& failed);
Result<void> carry_out(Change& change, const OrderRejected& rejected);

/// Closes an order whose start command was never sent. Its lots are requeued or put on hold.
void recall_order(Change& change, const Order& order);
/// Closes an order that may have started, and holds its lots until an operator runs `lots resolve`.
void abandon_order(Change& change, const Order& order, std::string_view cause);

/// Dispatches the next job, if any, to every free station that does not need a track-in. The rules
/// are in rules.h.
void dispatch_jobs(Change& change);

// ---- the stages of an order

/// Gives an order its number, its supplies and its lots. `index` refers to Book::stations.
Order& issue_order(Change& change, std::size_t index, Order order);
/// Records that the order's job has started.
void start_order(Change& change, Order& order);
/// Records the step of one lot of a job, and advances the lot.
/// Queue times start at `earliest_end_ms`, if that is set.
void complete_step(Book& book, Lot& lot, const Order& order, const OrderDone& done,
                   std::optional<PlantTime> earliest_end_ms = {});
/// Counts a completed job for its station, and closes the order.
void finish_order(Change& change, const Order& order, const OrderDone& done);
/// Requeues a lot whose order never started.
void requeue_lot(Change& change, Lot& lot, const Order& order);
/// Closes an order that did not complete, and updates its station's state.
void close_unfinished_order(Change& change, std::uint64_t id);

/// Removes an order, whatever its outcome, and frees its station and lots.
void close_order(Change& change, std::uint64_t id);

}  // namespace cohort::services::dispatch
