/// Log markers, which list the sites that keep a log for a group. Each site view includes the
/// newest markers, so that its members can determine which logs to wait for even if all sites that
/// wrote a marker are down (platform/core/durable.md).
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "platform/base/ids.h"
#include "platform/wire/codec.h"

namespace cohort::wire {

/// A position in the plant's sequence of changes: an epoch within a site view.
struct EpochPlace {
  std::uint64_t view = 0;
  std::uint64_t epoch = 0;
  auto operator<=>(const EpochPlace&) const = default;
};

/// The sites that keep a log for a group, starting at a given epoch.
struct GroupLogMarker {
  EpochPlace place;
  std::vector<SiteId> sites;         ///< one entry for each logging member
  std::uint64_t updates_before = 0;  ///< Number of updates that precede the marker in this log.
  bool operator==(const GroupLogMarker&) const = default;
};

/// Maximum number of markers kept per group. Several are needed because the newest marker may never
/// have taken effect.
inline constexpr std::size_t kMaxCarriedMarkers = 8;
/// Maximum number of groups for which markers are kept: twice the plant's group limit. The least
/// recently logged group is evicted first.
inline constexpr std::size_t kMaxCarriedNames = 8192;

/// Markers by group name, oldest first. Lists are never empty.
using NewestMarkers = std::map<std::string, std::vector<GroupLogMarker>>;

/// Adds the marker if it is among the group's newest. A marker without sites is ignored.
/// Ensures: the result is independent of the call order as long as there are fewer than
/// kMaxCarriedNames groups.
void add_marker(NewestMarkers& markers, const std::string& group, const GroupLogMarker& marker);
void add_markers(NewestMarkers& markers, const NewestMarkers& more);

void encode_marker(Encoder& out, EpochPlace place, const std::vector<SiteId>& sites);
void decode_marker(Decoder& in, EpochPlace& place, std::vector<SiteId>& sites);
void encode(Encoder& out, const NewestMarkers& markers);
/// Decodes markers. Rejects an empty set, because the encoder never writes one.
NewestMarkers decode_newest_markers(Decoder& in);

}  // namespace cohort::wire
