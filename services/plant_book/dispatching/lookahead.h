/// State for look-ahead rules: the work queued at each group, and where and when the lots in
/// process will arrive next.
#pragma once

#include <cstdint>
#include <vector>

#include "services/plant_book/dispatching/lot_queue.h"

namespace cohort::services::simulation {

class Lookahead {
 public:
  /// Creates the look-ahead state for an initially empty fab. If `reserves` is set, top-priority
  /// lots reserve their next tool.
  /// Requires: the fab is valid and outlives this object.
  Lookahead(const Fab& fab, bool reserves);

  /// waits() records that a lot was queued, and gone() that it was removed. Both return the group
  /// at which the lot is no longer expected, or kNoGroup.
  std::uint16_t waits(const Waiting& lot);
  std::uint16_t gone(std::uint32_t lot);

  void begins(const Waiting& lot, Ms now);
  /// Records that a lot left its queue without starting the step.
  void withdrawn(const Waiting& lot) { queued_[fab_->steps[lot.step].group] -= work_[lot.step]; }

  /// Returns the queued work per tool at the next step's group, or 0 for the last step.
  Ms next_queue(std::uint32_t step) const;

  /// Returns true if all the group's free tools are reserved for lots with a priority higher than
  /// `priority`.
  bool are_reserved(std::uint16_t group, std::size_t free_tools, std::uint8_t priority) const {
    return priority < reserving_priority_ && free_tools <= reserved_[group];
  }

  /// Returns true if the total wait time is reduced by delaying a batch of size `lots` until up to
  /// `more` additional lots arrive (Glassey and Weng; for one arrival, Fowler, Hogg and Phillips).
  /// `step` is the first of the steps that can be batched together.
  bool is_worth_waiting(std::uint32_t step, std::size_t lots, std::size_t more, Ms now) const;

 private:
  /// The next process step that most lots do not skip, and the time from the start of the current
  /// step until a lot arrives there.
  struct Next {
    std::uint32_t step = kNoStep;
    Ms after = 0;
  };
  struct Expected {
    std::uint32_t step = kNoStep;
    Ms at = 0;
    bool reserves = false;
  };

  std::uint32_t batch_step(std::uint32_t step) const;

  const Fab* fab_;
  /// Priority at which lots reserve tools. Zero disables reservations.
  unsigned reserving_priority_ = 0;
  std::vector<Next> next_;                          ///< Next process step, indexed by current step.
  std::vector<Ms> work_;                            ///< Tool time per lot, by step.
  std::vector<Ms> queued_;                          ///< Queued work, by group.
  std::vector<std::uint32_t> reserved_;             ///< Reserved tools, by group.
  std::vector<Expected> expected_;                  ///< Expected next arrival of each lot.
  std::vector<std::vector<std::uint32_t>> coming_;  ///< Expected lots, by batch step.
};

}  // namespace cohort::services::simulation
