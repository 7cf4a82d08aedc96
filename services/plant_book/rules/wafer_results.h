/// Records what a job did to each wafer, and keeps failed and skipped wafers from continuing
/// without a decision (docs/rules/process.md#wafer-outcomes). Private to this library.
#pragma once

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

/// Adds the outcomes to the lot's last step record, and holds the lot if any needs a decision.
void record_wafer_outcomes(const Book& book, Lot& lot, const OrderDone& done);

/// Forgets the unresolved wafers that a split or a scrap has removed, and updates or ends their
/// hold. Reports that change if the lot is in the book and has wafers left.
void drop_absent_unresolved(Change& change, Lot& lot);

/// Waives all unresolved wafers if the hold that has just been released was their own.
void on_hold_released(const Book& book, Lot& lot, std::uint32_t number);

/// Accepts unresolved wafers, or sends them back to their step. Requires: the lot has some.
Result<void> resolve_wafers(Change& change, const ResolveLot& resolve);

}  // namespace cohort::services::dispatch
