/// Compares the digests of the sensor store's members, each class from its own horizon.
#pragma once

#include <cstdint>
#include <set>
#include <vector>

#include "sensors/protocol/members.h"

namespace cohort::cli {

struct StoreComparison {
  /// Start of the first hour of each class that every member has in full. Zero if nothing has
  /// expired.
  sensors::PerClass<WallTime> compared_from = {};
  std::vector<std::uint64_t> checksums = {};  ///< Each member's checksum of the compared hours.
  std::set<std::int64_t> differing_hours = {};
};

/// If a member runs release 0.3, which has no classes, all data is compared from the last horizon.
StoreComparison compare_stores(const std::vector<sensors::MemberDigest>& members);

}  // namespace cohort::cli
