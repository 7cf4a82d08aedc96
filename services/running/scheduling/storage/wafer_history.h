/// Traces wafer history back through lot merges, using both the book and the archive. `archive` may
/// be null. Errors: any error from the archive.
#pragma once

#include <string>
#include <vector>

#include "platform/base/result.h"
#include "services/plant_book/state/book.h"
#include "services/running/scheduling/storage/lot_archive.h"

namespace cohort::services::scheduling {

/// Maximum number of merges to trace for one wafer.
inline constexpr std::size_t kMaxTracedMerges = 1'000;
/// Maximum total number of steps in a lot's wafer histories.
inline constexpr std::size_t kMaxTracedSteps = 50'000;

/// A group of wafers with the same history.
struct WaferHistory {
  std::vector<dispatch::Wafer> wafers;
  std::vector<std::string> lots;  ///< Lots that these wafers previously belonged to, oldest first.
  std::vector<dispatch::StepRecord> steps;
  std::vector<dispatch::LotNote> notes;  ///< LotNote::history_size is a position in `steps`.
  /// True if a previous lot was purged from the archive or a tracing limit was reached.
  bool incomplete = false;
};

/// Returns the lot's corrected steps and its notes, including those that are archived or inherited
/// from its parent lot.
Result<dispatch::ArchivedSteps> full_history(const LotArchive* archive, const dispatch::Lot& lot);

/// Drops all but the newest `count` steps and the notes before them, and marks the history as
/// incomplete if any step was dropped.
void keep_newest_steps(WaferHistory& history, std::size_t count);

/// Returns the histories of the wafers merged into the lot, including wafers that were later
/// scrapped.
Result<std::vector<WaferHistory>> merged_wafer_histories(const dispatch::Book& book,
                                                         const LotArchive* archive,
                                                         const dispatch::Lot& lot);

}  // namespace cohort::services::scheduling
