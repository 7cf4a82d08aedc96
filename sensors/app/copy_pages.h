/// Planning, reading and storing the pages with which members catch up (sensors/protocol/copies.h).
#pragma once

#include <optional>
#include <set>
#include <tuple>
#include <vector>

#include "sensors/protocol/copies.h"
#include "sensors/protocol/members.h"
#include "sensors/store/store.h"

namespace cohort::sensors {

/// The differences that have already been fetched: a class, an hour, and the difference between two
/// stores' sums. Readings that both stores receive meanwhile do not change it.
using FetchedHours = std::set<std::tuple<DataClass, std::int64_t, std::uint64_t>>;

/// The parts of an hour in which another store may have more.
struct DifferingSlices {
  SliceRange readings;
  SliceRange events;
};
/// Returns the whole hour, unless the members' recent slices account for all of its difference.
DifferingSlices locate_difference(const MemberDigest& own, const MemberDigest& other,
                                  std::int64_t hour);

/// Returns the requests for the hours up to `last` in which `other` may have data that `own` lacks
/// and would accept, and adds these hours to `fetched`. Requires: both have MemberDigest::classes.
std::vector<CopyQuery> plan_copies(const MemberDigest& own, const MemberDigest& other,
                                   std::int64_t last, FetchedHours& fetched);

/// Errors: those of the store. Blocks: for the store's disk.
Result<CopyPage> read_copy_page(const Store& store, const CopyQuery& query);
/// Stores a page, and returns the number of its readings and events. Errors: kIo, kCorrupt.
Result<std::uint64_t> add_copy_page(Store& store, CopyPage page);

/// Declares the sensors that the store lacks, as far as it has room, and returns all of its
/// sensors. Errors: kIo, kCorrupt.
Result<std::map<std::string, SensorId>> declare_missing(Store& store,
                                                        const std::vector<SensorInfo>& sensors);

}  // namespace cohort::sensors
