/// Catching up below feature::kLongHistory: pages of decoded readings, one hour at a time.
#pragma once

#include <vector>

#include "sensors/app/copy_pages.h"

namespace cohort::sensors {

/// Like plan_copies(), but for a member of any release. Requires: `own` has MemberDigest::classes.
std::vector<PageQuery> plan_pages(const MemberDigest& own, const MemberDigest& other,
                                  std::int64_t last, FetchedHours& fetched);

/// What a store holds of one hour, for a member that lacks it. Requires: an hour of 1970 to 2100.
/// Errors: those of the store. Blocks: for the store's disk.
Result<PageAnswer> read_page(const Store& store, const PageQuery& question);
/// Stores a page, and returns the number of its readings and events. Errors: kIo, kCorrupt.
Result<std::uint64_t> add_page(Store& store, const Batch& page);

}  // namespace cohort::sensors
