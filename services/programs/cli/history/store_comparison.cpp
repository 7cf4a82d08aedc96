#include "services/programs/cli/history/store_comparison.h"

#include <algorithm>

namespace cohort::cli {

namespace {

/// Adds one class, given as each member's hours, to the comparison.
void compare_hours(std::vector<sensors::HourDigests> members, WallTime from,
                   StoreComparison& comparison) {
  for (std::size_t index = 0; index < members.size(); ++index) {
    sensors::HourDigests& hours = members[index];
    hours.erase(hours.begin(), hours.lower_bound(sensors::hour_of(from)));
    comparison.checksums[index] += sensors::total(hours).sum;
    const auto add_unmatched = [&comparison](const auto& some, const auto& others) {
      for (const auto& [hour, digest] : some) {
        const auto other = others.find(hour);
        if (other == others.end() || other->second != digest)
          comparison.differing_hours.insert(hour);
      }
    };
    add_unmatched(hours, members.front());
    add_unmatched(members.front(), hours);
  }
}

}  // namespace

StoreComparison compare_stores(const std::vector<sensors::MemberDigest>& members) {
  using sensors::kHourNs;
  using sensors::MemberDigest;
  StoreComparison comparison;
  comparison.checksums.resize(members.size());
  const bool has_classes = std::ranges::all_of(
      members, [](const MemberDigest& member) { return member.classes.has_value(); });
  for (const sensors::DataClass which : sensors::kDataClasses) {
    WallTime horizon;
    std::vector<sensors::HourDigests> hours;
    hours.reserve(members.size());
    for (const MemberDigest& member : members) {
      horizon = std::max(horizon, has_classes ? member.complete_from(which) : member.kept_from);
      hours.push_back(has_classes ? member.hours_of(which) : member.hours);
    }
    // Release 0.3 may also have deleted readings with exactly the horizon's time.
    if (!has_classes && horizon.ns != 0) ++horizon.ns;
    const WallTime from{(horizon.ns + kHourNs - 1) / kHourNs * kHourNs};
    comparison.compared_from[which] = from;
    if (has_classes || which == sensors::DataClass::kReadings) {
      compare_hours(std::move(hours), from, comparison);
    }
  }
  return comparison;
}

}  // namespace cohort::cli
