/// Tracks lot positions in a live plant's fab, so that no lot enters a queue-time zone if it would
/// exceed the limit. Applies the same rule as the live plant: may_enter_zone() in value.h.
#pragma once

#include <cstdint>
#include <vector>

#include "services/plant_book/dispatching/fab.h"

namespace cohort::services::simulation {

class RouteOccupancy {
 public:
  /// Creates a tracker for an initially empty fab.
  /// Requires: the fab is valid and outlives this object.
  explicit RouteOccupancy(const Fab& fab);

  /// Records that the lot is queued for the step, or for the transfer to it.
  void waits(std::uint32_t lot, std::uint32_t step) { move(lot, {.step = step, .begun = false}); }
  void begins(std::uint32_t lot, std::uint32_t step) { move(lot, {.step = step, .begun = true}); }
  void leaves(std::uint32_t lot) { move(lot, Place()); }

  /// Returns true if a lot queued for the step may start now.
  bool may_begin(std::uint32_t step) const;

  // ---- for may_enter_zone()
  std::int64_t begun(std::uint32_t step) const { return begun_[step]; }
  std::int64_t at(std::uint32_t step) const { return at_[step]; }
  Ms work(std::uint32_t step) const { return work_[step]; }

 private:
  struct Place {
    std::uint32_t step = kNoStep;
    bool begun = false;
  };
  void move(std::uint32_t lot, Place to);

  const Fab* fab_;
  /// Maps each step to the corresponding step of the first product with the same route.
  std::vector<std::uint32_t> same_as_;
  std::vector<std::int32_t> at_;     ///< Number of lots at each step, indexed by `same_as_[step]`.
  std::vector<std::int32_t> begun_;  ///< Number of lots in process, indexed by `same_as_[step]`.
  std::vector<Ms> work_;             ///< Work per lot, divided by the tool count.
  std::vector<Place> places_;        ///< Current position of each lot.
};

}  // namespace cohort::services::simulation
