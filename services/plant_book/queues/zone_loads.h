/// Counts the work that lots in queue-time zones will bring to the families that have PM plans, so
/// that zone admission can foresee a PM. Queues keeps it up to date.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

#include "services/plant_book/state/book.h"

namespace cohort::services::dispatch {

class ZoneLoads {
 public:
  /// The track-ins that are still to come for one recipe.
  struct Load {
    std::int64_t lots = 0;
    std::int64_t wafers = 0;
  };
  using ByRecipe = std::map<std::size_t, Load>;
  /// One lot's share of the loads.
  struct Claim {
    std::vector<std::size_t> recipes;
    std::int64_t wafers = 0;
  };

  ZoneLoads() = default;
  /// Creates empty loads. The caller adds the lots.
  explicit ZoneLoads(const Book& book);

  /// Counts a lot that is not held. Pass the result to remove() when the lot changes.
  Claim add(const Book& book, const Lot& lot);
  void remove(const Book& book, const Claim& claim);
  const ByRecipe& of_family(std::size_t family) const { return families_[family]; }

 private:
  std::vector<ByRecipe> families_;
  bool is_needed_ = false;
};

}  // namespace cohort::services::dispatch
