/// Expected remaining cycle time from each step: processing, transfers and learned queue times.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "services/plant_book/dispatching/fab.h"
#include "services/plant_book/dispatching/learned_wait.h"

namespace cohort::services::simulation {

/// The timetable uses only integer arithmetic, so that all hosts compute identical estimates.
class Timetable {
 public:
  /// Requires: the fab outlives the timetable.
  explicit Timetable(const Fab& fab);

  /// Returns the step's zero-based position in its route.
  std::uint32_t steps_before(std::uint32_t step) const { return step - first_[step]; }

  /// Returns the expected process and transfer time from this step on, without queueing.
  Ms work_left(std::uint32_t step) const { return work_left_[step]; }

  Ms route_work(std::uint32_t step) const { return work_left_[first_[step]]; }
  /// step_work() returns the step's time in the tool, and work_after() the work remaining after the
  /// step. For a transfer step, both return the values of the next step.
  Ms step_work(std::uint32_t step) const { return step_work_[step]; }
  Ms work_after(std::uint32_t step) const { return work_after_[step]; }

  /// Returns the remaining cycle time of a lot arriving at the step, based on the current queue
  /// time estimates.
  Ms usual_left(std::uint32_t step) const { return usual_[step]; }

  /// Returns the time at which a lot started at `released` is expected to arrive at the step.
  Ms planned_arrival(std::uint32_t step, Ms released) const {
    return released + usual_[first_[step]] - usual_[step];
  }

  /// Records the queue time of a normal-priority lot at the group.
  void learn(std::uint16_t group, Ms waited) { waits_[group].learn(waited); }

  /// Replaces the learned queue times with those of a running plant, unless there are none.
  void restore(std::span<const LearnedWait> waits);

  /// Decays older samples and rebuilds the timetable. Call once per day.
  void new_day();

  Ms usual_wait(std::uint16_t group) const;

 private:
  void add_up();

  const Fab* fab_;
  std::vector<LearnedWait> waits_;     ///< Learned queue time of each tool group.
  std::vector<std::uint16_t> wafers_;  ///< Assumed lot size at each step.
  std::vector<std::uint32_t> first_;   ///< Step -> first step of its route.
  std::vector<Ms> work_left_;
  std::vector<Ms> step_work_;
  std::vector<Ms> work_after_;
  std::vector<Ms> usual_;  ///< Remaining cycle time by step, including queueing.
};

}  // namespace cohort::services::simulation
