/// Admission control: holds new lots outside the fab while it is full. Each lot in WIP has a weight
/// that depends on its step, and a lot is admitted while the total is below a limit.
///
///     kLots        1 per lot (CONWIP: Spearman, Woodruff and Hopp)
///     kWorkload    the lot's remaining work at the bottleneck (Wein)
///     kStarvation  the part of that work within a new lot's lead time (Glassey and Resende)
///
/// The bottleneck is the group with the highest load (loads.h).
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <utility>
#include <vector>

#include "services/plant_book/dispatching/fab.h"
#include "services/plant_book/dispatching/rule.h"

namespace cohort::services::simulation {

class Admission {
 public:
  /// Creates the admission control for an initially empty fab.
  /// Requires: a valid fab; `rules` comes from parse_rule() and includes a ReleaseRule.
  Admission(const Fab& fab, const RuleSet& rules);

  /// Submits a new lot. Returns true if the lot must wait until next() admits it. Hot lots never
  /// wait.
  bool holds(std::uint32_t lot, std::uint8_t priority);
  /// Returns the next lot that can be admitted to the fab, if any.
  /// Requires: moves() was called for the previous lot.
  std::optional<std::uint32_t> next();
  std::size_t held() const { return held_.size(); }

  /// Updates the lot's weight for its new step.
  void moves(std::uint32_t lot, std::uint32_t step) { weigh(lot, weights_[step]); }
  void leaves(std::uint32_t lot) { weigh(lot, 0); }

 private:
  void weigh(std::uint32_t lot, std::int64_t weight) {
    if (lot >= lots_.size()) lots_.resize(std::size_t{lot} + 1);
    sum_ += weight - std::exchange(lots_[lot], weight);
  }

  std::uint8_t normal_priority_;
  std::vector<std::int64_t> weights_;  ///< Lot weight by step.
  std::vector<std::int64_t> lots_;     ///< Current weight by lot.
  std::int64_t sum_ = 0;
  std::int64_t limit_ = 0;
  /// Lots waiting for admission. The size is bounded by the run's lot limit.
  std::deque<std::uint32_t> held_;
};

}  // namespace cohort::services::simulation
