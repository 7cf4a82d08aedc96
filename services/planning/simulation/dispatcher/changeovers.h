/// Setup times, and the demand for each setup.
#pragma once

#include <cstdint>
#include <vector>

#include "services/plant_book/dispatching/choice.h"
#include "services/plant_book/dispatching/fab.h"

namespace cohort::services::simulation {

class Changeovers {
 public:
  /// Initially, no tool has a setup and no lots are queued.
  /// Requires: the fab outlives this object.
  explicit Changeovers(const Fab& fab);

  /// Returns the setup time for `step` on a tool whose current setup is `from`, or 0 if no setup
  /// change is needed.
  Distribution time(std::uint16_t from, std::uint32_t step) const;
  /// Returns the mean of time().
  Ms length(std::uint16_t from, std::uint32_t step) const { return time(from, step).mean; }

  void on_lot_queued(std::uint16_t setup) { ++demand_[setup].lots; }
  void on_lot_dequeued(std::uint16_t setup) { --demand_[setup].lots; }

  /// Increments the number of tools that have this setup. Tools that are down are not counted.
  void add_tool(std::uint16_t setup) { ++demand_[setup].tools; }
  void remove_tool(std::uint16_t setup) { --demand_[setup].tools; }

  SetupDemand demand(std::uint16_t setup) const { return demand_[setup]; }

 private:
  const Fab* fab_;
  std::vector<std::vector<Changeover>> known_;  ///< Setup times, indexed by target setup.
  std::vector<SetupDemand> demand_;             ///< Demand for each setup.
};

}  // namespace cohort::services::simulation
