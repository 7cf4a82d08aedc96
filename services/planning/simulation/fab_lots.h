/// Pool of the lots in a run. Reuses lot IDs, counts arrivals and departures, and verifies the
/// counts at the end.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "platform/base/result.h"
#include "platform/base/rng.h"
#include "services/planning/simulation/lot_ledger.h"

namespace cohort::services::simulation {

class FabLots {
 public:
  enum class Place : std::uint8_t {
    kNone,
    kAwaitingAdmission,  ///< Held outside the fab by admission control.
    kInTransit,
    kQueue,
    kTool,
    kRework,    ///< The lot will be sent to rework at its next event.
    kScrapped,  ///< The lot will be removed at its next event.
    kLost,      ///< Like kScrapped, but the lot has already been removed from its tool.
  };

  /// State of a lot. Fits in one cache line.
  struct Lot {
    Rng rng{0};
    Ms entered = 0;
    Ms due = 0;
    Ms completes = 0;  ///< Completion time, expressed in accumulated tool uptime.
    Ms deadline = 0;   ///< Time by which step `until` must start.
    std::uint32_t step = 0;
    std::uint32_t tool = 0;
    std::uint32_t next = kNoStep;   ///< Next lot in the batch or the free list.
    std::uint32_t until = kNoStep;  ///< Step that must start by the deadline.
    std::uint16_t type = 0;
    std::uint16_t wafers = 0;
    std::uint8_t priority = 0;
    Place place = Place::kNone;
    bool is_unloaded = false;  ///< True once an operator has been reserved for unloading.
    bool is_in_zone = false;   ///< True if the deadline affects dispatching.
  };

  /// Creates an empty pool with `slots` tool dedications per lot.
  explicit FabLots(std::uint32_t slots) : slots_(slots) {}

  /// Adds a lot with no dedicated tools and returns its ID.
  std::uint32_t add(const Lot& lot, Ms now);
  void remove(std::uint32_t id, Ms now);

  Lot& operator[](std::uint32_t id) { return lots_[id]; }
  /// Returns the lot's dedicated tool, as an index within its group, or kAnyTool.
  std::uint16_t& dedicated_tool(std::uint32_t id, std::uint8_t slot) {
    return dedicated_tools_[std::size_t{id} * slots_ + slot];
  }
  /// Returns the step whose completion started the lot's queue timer.
  std::uint32_t& limit_from(std::uint32_t id) { return limits_from_[id]; }

  std::uint64_t count() const { return ledger_.lots(); }
  LotFlow flow(Ms now) { return ledger_.flow(now); }
  /// Returns all entries, including unused ones (Place::kNone).
  std::span<const Lot> all() const { return lots_; }

  /// Verifies the counts. `queued` is the number of lots in the dispatcher's queues.
  /// Errors: kCorrupt if the lot or wafer counts are inconsistent or Little's law is violated.
  Result<void> audit(std::uint64_t queued, std::uint64_t seed, Ms now);

 private:
  std::uint32_t slots_;
  std::vector<Lot> lots_;
  std::vector<std::uint16_t> dedicated_tools_;  ///< Dedicated tools, with `slots_` entries per lot.
  std::vector<std::uint32_t> limits_from_;
  std::uint32_t free_ = kNoStep;
  LotLedger ledger_;
};

}  // namespace cohort::services::simulation
