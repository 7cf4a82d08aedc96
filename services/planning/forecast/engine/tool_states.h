/// Converts the tools of a plant cut to the engine's starting state.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "services/planning/forecast/engine/forecast_fab.h"
#include "services/planning/forecast/forecast.h"
#include "services/planning/simulation/plant_script.h"
#include "stations/model/breakdown_calendar.h"

namespace cohort::services::planning {

/// The breakdown calendars of the tools that have one, with times relative to the cut.
class ToolCalendars {
 public:
  /// `origin_ms` is the time of the cut on the stations' clock.
  ToolCalendars(const ForecastFab& fab, std::uint64_t seed, stations::PlantTime origin_ms);

  /// Returns the tool's first breakdown that ends after `time`.
  std::optional<simulation::PlantScript::Breakdown> find(std::uint32_t tool, Ms time);

 private:
  std::vector<std::optional<stations::BreakdownCalendar>> calendars_;
  stations::PlantTime origin_ms_;
};

/// Returns each tool's setup, downtime and PM schedule, without its jobs.
std::vector<simulation::StartingState::Tool> tool_states(const PlantCut& cut,
                                                         const ForecastFab& fab,
                                                         ToolCalendars& calendars,
                                                         std::uint64_t seed);

/// Adds an order's job to the state of its tool. `job.time_left` is the job's whole time in the
/// tool, without the setup. Requires: a tool's orders are added oldest first.
void add_job(const PlantCut& cut, const ForecastFab& fab, const dispatch::Order& order,
             simulation::StartingState::Job job, simulation::StartingState::Tool& tool);

/// Adds a transfer to the state of its vehicle. `job.time_left` is the transfer's whole duration.
void add_transfer(const PlantCut& cut, const dispatch::BookStation& vehicle,
                  const dispatch::Order& order, simulation::StartingState::Job job,
                  simulation::StartingState::Tool& tool);

}  // namespace cohort::services::planning
