/// Logs that a total failure can leave behind, as starting points for exploring a cold start
/// (platform/core/view-change.md).
#pragma once

#include <array>
#include <cstdint>
#include <string_view>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/ids.h"

namespace cohort::sim {

/// In all of them, view 1 has all three sites, and view 2 has the first two.
enum class ColdStart : std::uint8_t {
  kNone,           ///< no total failure: a working plant
  kFirst,          ///< no site has ever run
  kOneView,        ///< all sites know that view 1 was decided, and no later one
  kDecidedAtOne,   ///< site 1 knows that view 2 was decided, site 2 has accepted it
  kDecidedAtTwo,   ///< the same with sites 1 and 2 exchanged
  kAcceptedByTwo,  ///< both sites have accepted view 2, and neither knows that it was decided
  kAcceptedByOne,  ///< only site 1 has accepted view 2, so it may not have been decided
};

inline constexpr std::array<std::string_view, 7> kColdStartNames{
    "none",           "first",           "one-view",       "decided-at-one",
    "decided-at-two", "accepted-by-two", "accepted-by-one"};

/// The site's view log, the oldest record first. Each site has had one life. Requires: three sites.
std::vector<Bytes> log_after(ColdStart start, SiteId site);

}  // namespace cohort::sim
