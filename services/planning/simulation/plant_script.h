/// Lets the engine continue a running plant. The engine operates the tools and queues, while a
/// script routes the plant's named lots and supplies the random draws that the plant itself will
/// make. Times are relative to the start of the run.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "services/planning/simulation/dispatcher/plant_constraints.h"
#include "services/plant_book/dispatching/learned_wait.h"
#include "services/plant_book/dispatching/lot_queue.h"

namespace cohort::services::simulation {

/// The queue that a lot joins next.
struct NextStep {
  std::uint32_t step = kNoStep;  ///< kNoStep if the lot is finished or blocked.
  Ms arrival = 0;                ///< Negative for a lot that was queued before the run.
};

/// The state from which a run starts.
struct StartingState {
  struct Lot {
    Ms released = 0;
    Ms due = 0;
    std::uint16_t wafers = kWafersPerLot;
    std::uint8_t priority = 0;
    NextStep next = {};  ///< Unset for a lot in a job.
  };
  struct Job {
    std::uint32_t step = 0;
    std::vector<std::uint32_t> lots;
    Ms time_left = 0;
  };
  struct Tool {
    bool takes_jobs = true;  ///< False if the tool is out of service for the whole run.
    std::uint16_t setup = 0;
    std::uint16_t lots_to_run = 0;
    Ms down_for = 0;
    std::optional<Ms> next_entry;  ///< Time from which a lot may follow the jobs into the tool.
    /// Time or wafer count until each of the group's PMs; zero or less if it is due.
    std::vector<std::int64_t> pm_due_in;
    std::vector<Job> jobs;
  };

  std::vector<Lot> lots;  ///< The WIP and all future starts. A lot's index is its ID.
  std::vector<Tool> tools;
  std::vector<LearnedWait> waits;  ///< Learned queue time of each group; may be empty.
};

class PlantScript : public PlantConstraints {
 public:
  /// Records that a lot joins a queue, and sets its dedicated tool and its deadline.
  virtual void on_arrival(Arrival& arrival, Ms now) = 0;
  /// Records the start of a job. Returns its time in the tool, without the setup.
  virtual Ms on_track_in(std::span<const std::uint32_t> lots, std::uint32_t tool, Ms now) = 0;
  virtual NextStep on_track_out(std::uint32_t lot, Ms now) = 0;

  struct Breakdown {
    Ms down = 0;
    Ms up = 0;
  };
  /// Returns the tool's first breakdown at or after `from`, or nullopt to let the engine draw it.
  /// Requires: `from` never decreases for a tool.
  virtual std::optional<Breakdown> next_breakdown(std::uint32_t tool, Ms from) = 0;
};

}  // namespace cohort::services::simulation
