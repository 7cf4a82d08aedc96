/// Finds a lot by its name, its carrier or one of its wafers, including the fab's own IDs.
#pragma once

#include <string>

#include "services/clients/scheduling/trace/api.h"
#include "services/plant_book/state/book.h"
#include "services/running/scheduling/storage/lot_archive.h"

namespace cohort::services::scheduling {

/// Searches the book, and the archive unless it is null. Blocks on disk I/O.
/// Errors: kInvalidArgument if nothing has this name, and those of the archive.
Result<LotLocation> locate_lot(const dispatch::Book& book, const LotArchive* archive,
                               const std::string& name);

/// Returns the fab's own ID of a wafer that is or was in `lot`, or an empty string if it has none.
/// The ID is kept by the lot that has the wafer now, which may be archived. Blocks on disk I/O.
std::string find_wafer_id(const dispatch::Book& book, const LotArchive* archive,
                          const dispatch::Lot& lot, const dispatch::Wafer& wafer);

}  // namespace cohort::services::scheduling
