/// Start permits: each order is revalidated just before its job starts, and is recalled if it is no
/// longer allowed (docs/rules/jobs.md).
#pragma once

#include "platform/base/feature_table.h"
#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

inline bool may_have_begun(const Order& order) {
  return order.started || order.start.state != StartState::kNotSent;
}

// ---- private to this library

Result<void> carry_out(Change& change, const PermitStart& permit);
Result<void> carry_out(Change& change, const ReturnPermit& returned);

/// Revalidates outstanding orders after a command or a clock advance, and fills in
/// Applied::may_start. Checks the orders in the command's scope, and those whose queue-time limit
/// has expired.
void review_orders(Change& change, const Command& command);
/// Revalidates the orders of these families.
void recall_blocked_orders(Change& change, const std::set<std::size_t>& families);

}  // namespace cohort::services::dispatch
