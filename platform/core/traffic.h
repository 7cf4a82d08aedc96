/// What this life of a site has sent for its clients, counted when it is numbered. For operators,
/// and for the test of what each call of the toolkit costs (platform/tools/costs.md). No decision
/// depends on it.
#pragma once

#include <cstddef>
#include <cstdint>

#include "platform/wire/parts.h"

namespace cohort::core {

struct Traffic {
  std::uint64_t cbcasts = 0;  ///< replies too, unless they ask for another order
  std::uint64_t abcasts = 0;
  std::uint64_t gbcasts = 0;          ///< changes of groups' memberships too
  std::uint64_t multicast_bytes = 0;  ///< payloads of all these, however many sites they go to
  std::uint64_t direct_bytes = 0;     ///< from process to process, beside all multicasts

  void count(wire::Order order, std::size_t bytes) {
    if (order == wire::Order::kCausal) ++cbcasts;
    if (order == wire::Order::kTotal) ++abcasts;
    if (order == wire::Order::kGlobal) ++gbcasts;
    multicast_bytes += bytes;
  }
};

}  // namespace cohort::core
