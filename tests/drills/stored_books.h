/// Edits the plant book stored in the on-disk logs of the scheduling service's members.
#pragma once

#include "platform/base/result.h"
#include "platform/config/plant_file.h"
#include "services/plant_book/state/book.h"

namespace cohort::drills {

/// Applies `change` at every site, so that the logs stay identical.
/// Requires: no member is running.
/// Errors: any error from reading the logs; kCorrupt if the changed book is invalid.
Result<void> change_stored_books(const config::PlantFile& plant,
                                 void (*change)(services::dispatch::Book& book));

}  // namespace cohort::drills
