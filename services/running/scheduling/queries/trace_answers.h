/// Answers a trace, one page at a time.
///
/// A trace visits the lots in serial order and follows each of their wafers back through its
/// merges. The member keeps no state between pages, so any member can answer the next one.
#pragma once

#include <cstddef>
#include <cstdint>

#include "services/clients/scheduling/trace/api.h"
#include "services/plant_book/state/book.h"
#include "services/running/scheduling/queries/job_matcher.h"
#include "services/running/scheduling/storage/lot_archive.h"
#include "stations/model/plant_clock.h"

namespace cohort::services::scheduling {

/// Limits on the work for one page, during which the member does nothing else. They are checked
/// between lots.
struct TracePageLimits {
  std::uint64_t lots = 2'000;    ///< Lots to consider, most of them only by their summaries.
  std::size_t records = 10'000;  ///< History records to read from the archive.
  std::size_t wafers = 1'000;    ///< Wafers to list.
};

/// Returns one page. `archive` may be null. Blocks on disk I/O.
/// Errors: kInvalidArgument, and those of the archive.
Result<Trace> trace_page(const dispatch::Book& book, const LotArchive* archive,
                         const stations::PlantClock& clock, const Trace::Question& question,
                         const TracePageLimits& limits = {});

/// Adds the warnings about lost periods, purged lots and a damaged archive.
void warn_about_gaps(const dispatch::Book& book, const LotArchive* archive,
                     const TraceFilter& filter, const JobMatcher& matcher, Trace& page);
Trace::Warning incomplete_archive_warning();

}  // namespace cohort::services::scheduling
