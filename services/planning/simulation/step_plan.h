/// Precomputed step data for the engine, one cache line per step.
#pragma once

#include <cstdint>
#include <vector>

#include "services/planning/simulation/draws.h"
#include "services/plant_book/dispatching/fab.h"

namespace cohort::services::simulation {

inline constexpr std::uint8_t kNoSlot = 0xff;

struct StepPlan {
  std::uint32_t shortest = 0;  ///< Minimum time in the tool, including load and unload.
  std::uint32_t span = 1;      ///< Width of the uniform distribution.
  /// If positive, the mean of an exponentially distributed time that is added to `shortest`.
  std::uint32_t mean = 0;
  std::uint32_t interval = 0;
  std::uint32_t share = 0;
  std::uint32_t rework = 0;
  std::uint32_t rework_to = 0;
  std::uint32_t load = 0;
  std::uint16_t group = 0;
  /// Dedication slot in which this step's tool is saved for a later step.
  std::uint8_t keeps = kNoSlot;
  std::uint8_t needs = kNoSlot;  ///< Dedication slot that identifies the tool this step must use.
  bool last = false;
  bool is_wait = false;
  bool transport = false;
  bool leads_to_next = false;  ///< See leads_to_next_step().
  bool has_queue_time = false;
  QueueTimes queue_over = QueueTimes::kCount;
  bool needs_operator = false;  ///< True if loading, unloading and setup require an operator.
  /// True if the times depend on the number of wafers. If so, the engine takes them from the Step.
  bool is_per_wafer = false;
  std::uint16_t slots_per_lot = 0;
  std::uint32_t yield = kWhole;
};

struct StepPlans {
  std::vector<StepPlan> of;      ///< Precomputed data for each step.
  std::uint32_t slot_count = 0;  ///< Maximum simultaneous tool dedications per lot.

  const StepPlan& operator[](std::size_t step) const { return of[step]; }
};

/// Precomputes the data for all steps. Any `queue_over` value other than kCount overrides the
/// per-step setting. Requires: a valid fab.
StepPlans plan_steps(const Fab& fab, QueueTimes queue_over);

/// Samples the time that a lot or batch spends in the tool, including loading and unloading.
inline Ms time_in_tool(Rng& rng, const StepPlan& step) {
  if (step.mean > 0) return step.shortest + draw_exponential(rng, step.mean);
  return step.shortest + static_cast<Ms>(below(rng, step.span));
}

}  // namespace cohort::services::simulation
