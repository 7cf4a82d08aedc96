/// The orders of stations: how they are given, and what their results change. Private to this
/// folder.
#pragma once

#include "services/dispatch/change.h"

namespace cohort::services::dispatch {

Result<void> carry_out(Change& change, const OrderStarted& started);
Result<void> carry_out(Change& change, const OrderDone& done);
Result<void> carry_out(Change& change, const OrderFailed& failed);
Result<void> carry_out(Change& change, const OrderRejected& rejected);

/// Closes an order whose start was never sent. Its lots wait again, or are held.
void recall_order(Change& change, const Order& order);
/// Closes an order that may have started, and holds its lots for `lots resolve`.
void abandon_order(Change& change, const Order& order, std::string_view cause);

/// Gives every free station its next job, as far as there is one. Nothing else in the book decides
/// what runs where; the rules are in rules.h.
void give_orders(Change& change);

/// The order is over, whatever became of it: its station and its lots are free.
void close_order(Change& change, std::uint64_t id);

}  // namespace cohort::services::dispatch
