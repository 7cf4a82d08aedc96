/// Finds a lot by its name, its carrier or one of its wafers.
#pragma once

#include <string>

#include "services/dispatch/book/book.h"
#include "services/scheduling/storage/lot_archive.h"
#include "services/scheduling/trace/api.h"

namespace cohort::services::scheduling {

/// Searches the book, and the archive unless it is null. Blocks on disk I/O.
/// Errors: kInvalidArgument if nothing has this name, and those of the archive.
Result<LotLocation> locate_lot(const dispatch::Book& book, const LotArchive* archive,
                               const std::string& name);

}  // namespace cohort::services::scheduling
