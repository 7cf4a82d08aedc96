/// Changes lots that have left the WIP, whether they are in the book or in the archive
/// (docs/rules/lots.md). Private to this library.
#pragma once

#include <functional>
#include <string>

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

/// Returns the basis that LoadRecords has supplied. Errors: cause::kRecordNotLoaded if there is
/// none, or if it is outdated; the client then sends the command again with a new one.
Result<RecordBasis> find_basis(const Book& book, const std::string& lot);

/// Calls `amend` with an active, closed or archived lot, and stores the changes unless it fails.
/// Errors: those of `amend`, find_active() and find_basis(); kLimit if the history is full.
Result<void> amend_lot(Change& change, const std::string& name,
                       const std::function<Result<void>(Lot&)>& amend);

/// Returns true if the name may be that of a lot that awaits its shipment.
bool may_await_shipment(const Book& book, const std::string& name);
/// Like amend_lot(), but refuses a lot that does not await its shipment.
Result<void> amend_finished_lot(Change& change, const std::string& name,
                                const std::function<Result<void>(Lot&)>& amend);

/// Outdates every RecordBasis that was read before now.
void outdate_bases(Book& book);

Result<void> carry_out(Change& change, const LoadRecords& load);
Result<void> carry_out(Change& change, const ShipLot& ship);

}  // namespace cohort::services::dispatch
