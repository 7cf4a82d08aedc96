/// The questions that the dispatcher asks about a running plant, beyond what a Fab describes.
#pragma once

#include <cstdint>

#include "services/plant_book/dispatching/fab.h"

namespace cohort::services::simulation {

class PlantConstraints {
 public:
  virtual ~PlantConstraints() = default;

  virtual bool is_qualified(std::uint32_t tool, std::uint32_t step) const = 0;
  /// Returns the time from which a queued lot no longer waits for a full batch or a minimum run.
  virtual Ms wait_limit(std::uint32_t lot) const = 0;
  /// Returns true if a lot starts its batch at once, ahead of full batches.
  virtual bool skips_batch_wait(std::uint32_t lot) const = 0;
  /// Returns true if lots are still upstream of a batch step, or of one that shares its batches.
  virtual bool expects_partners(std::uint32_t step) const = 0;
};

}  // namespace cohort::services::simulation
