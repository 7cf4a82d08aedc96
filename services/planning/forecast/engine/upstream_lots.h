/// Tracks whether more lots can come to a batch step. If none can, a partial batch starts.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "services/planning/forecast/engine/forecast_fab.h"

namespace cohort::services::planning {

class UpstreamLots {
 public:
  explicit UpstreamLots(const simulation::Fab& fab) : sharers_(fab.steps.size()) {
    for (const simulation::Route& route : fab.routes) {
      for (std::uint16_t number = 1; step_offset(number) < route.steps; ++number) {
        const std::uint32_t at = route.first + step_offset(number);
        // A step without partners has kNoStep, the largest value, in `batch_with`.
        sharers_[std::min(at, fab.steps[at].batch_with)].push_back({routes_.size(), number});
      }
      routes_.push_back({std::vector<std::uint32_t>(route.steps / 2 + 2), 1});
    }
  }

  /// Moves a lot along its route. `from` and `to` are the number of the first step whose queue the
  /// lot has not joined yet, or zero for a lot that is not counted.
  void move(std::size_t route, std::uint32_t from, std::uint32_t to) {
    Positions& positions = routes_[route];
    if (from != 0) --positions.lots[from];
    if (to == 0) return;
    ++positions.lots[to];
    positions.first = std::min(positions.first, to);
  }

  /// Requires: `fab_step` is not a transfer.
  bool any_before(std::uint32_t fab_step) const {
    return std::ranges::any_of(sharers_[fab_step], [this](const RouteStep& step) {
      const Positions& positions = routes_[step.route];
      while (positions.first <= step.number && positions.lots[positions.first] == 0)
        ++positions.first;
      return positions.first <= step.number;
    });
  }

 private:
  struct RouteStep {
    std::size_t route = 0;
    std::uint32_t number = 0;
  };
  struct Positions {
    std::vector<std::uint32_t> lots;  ///< Lot count by step number.
    mutable std::uint32_t first = 1;  ///< Lower bound of the step numbers that have lots.
  };

  std::vector<std::vector<RouteStep>> sharers_;  ///< The steps that share a fab step's batches.
  std::vector<Positions> routes_;
};

}  // namespace cohort::services::planning
