/// The index of the lots that follow one route version as one product. Queues keeps it up to date.
#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "services/plant_book/state/book.h"

namespace cohort::services::dispatch {

/// The lots of one product on one route version, excluding held lots. Unless stated otherwise, the
/// vectors are indexed by step.
struct Stream {
  struct Member {
    const Lot* lot = nullptr;
    std::uint64_t serial = 0;
    bool is_en_route = false;  ///< True if the lot is in transit or waiting for a transfer.
    bool has_begun = false;    ///< True if the lot is dispatched to a tool.
    /// True if a timed wait, a hold or a dedication may keep the lot from a batch further on.
    bool is_restricted = false;
  };

  const stations::Product* product = nullptr;
  const stations::Route* route = nullptr;
  std::uint32_t lots = 0;
  std::vector<std::vector<Member>> at;  ///< The lots of each step, in no particular order.
  std::vector<std::uint32_t> begun;     ///< Number of lots dispatched to a tool.
  std::vector<PlantTime> work_left;     ///< Planned process time to the end of the route.
  std::vector<PlantTime> timetable;     ///< Result of timetable_of(), if the rule needs it.
  /// Step and family of each batch step that some lots skip.
  std::vector<std::pair<std::uint16_t, std::size_t>> optional_batches;
  bool has_long_waits = false;  ///< True if a timed wait can outlast a wait for batch partners.

  Stream(const Book& book, const stations::Product& of_product, const stations::Route& on_route);

  /// Adds a lot. `state` replaces Lot::state, so that a timed wait can count as a transfer.
  void add(const Book& book, const Lot& lot, LotState state);
  /// Removes a lot that was added at `step`. The lot may have been destroyed, and its address
  /// reused by another lot.
  void remove(const Lot* lot, std::uint64_t serial, std::uint16_t step);
  /// Returns true if a lot before `step` is certain to count as a partner for the batches that lots
  /// at `step` can join, except at `optional_batches`.
  bool has_partner_before(std::uint16_t step) const;
};

}  // namespace cohort::services::dispatch
