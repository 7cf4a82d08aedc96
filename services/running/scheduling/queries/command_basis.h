/// Reads the archived data that a command needs (services/plant_book/README.md#the-basis).
#pragma once

#include "services/clients/scheduling/records/api.h"
#include "services/plant_book/state/book.h"
#include "services/running/scheduling/storage/lot_archive.h"

namespace cohort::services::scheduling {

/// `archive` may be null. Blocks on disk I/O. Errors: kInvalidArgument if a correction names no
/// recorded step, kLimit, and those of the archive.
Result<CommandBasis> read_basis(const dispatch::Book& book, const LotArchive* archive,
                                const wire::Message& change);

/// Returns true if read_basis() may read the archive.
bool basis_needs_archive(const dispatch::Book& book, const wire::Message& change);

}  // namespace cohort::services::scheduling
