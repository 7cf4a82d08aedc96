/// The problems that check() finds, in structured form, so that parsers can add source locations.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "services/plant_book/dispatching/fab.h"

namespace cohort::services::simulation {

struct FabFault {
  enum class Part : std::uint8_t { kFab, kGroup, kStep, kRoute, kLots };
  Part part = Part::kFab;
  std::size_t at = 0;  ///< Index of the part in its Fab array.
  /// Plant-file key that has the invalid value (docs/formats/simulation.md).
  std::string_view key;
  std::string what;
  std::string allowed;
};

/// Returns all problems except exceeded size limits. Safe to call on any fab.
std::vector<FabFault> find_fab_faults(const Fab& fab);

}  // namespace cohort::services::simulation
