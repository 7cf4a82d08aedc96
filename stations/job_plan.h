/// How long a job takes at a simulated station, phase by phase, and whether the station can do it.
/// Pure functions of the plant's model.
#pragma once

#include <string>
#include <vector>

#include "platform/base/result.h"
#include "stations/equipment.h"
#include "stations/model/station_model.h"

namespace cohort::stations {

/// What the last job left behind: a machine's set-up, a transporter's place.
struct Tooling {
  std::string recipe;  ///< empty: none yet, the first set-up is free
  std::string product;
  std::string position;                    ///< an area; empty: the family's own
  std::vector<std::string> carriers = {};  ///< in a stocker, by name
  std::string setup = {};                  ///< The last Recipe::setup that was not empty.
  bool operator==(const Tooling&) const = default;
};

/// The phases of one job, in their order. A transporter's: empty travel and pick-up (load), travel
/// with the carrier (process), drop (unload).
struct JobPlan {
  PlantTime load = 0;
  PlantTime setup = 0;
  PlantTime process = 0;
  PlantTime unload = 0;
  PlantTime total() const { return load + setup + process + unload; }
  bool operator==(const JobPlan&) const = default;
};

/// Errors: kInvalidArgument (another station's name, a recipe or a move that it cannot do, no lots,
/// too many, a lot twice, mixed products if one is needed).
Result<JobPlan> plan_job(const StationModel& station, const Tooling& tooling, const Job& job);

/// From one piece of work to the next at a station of the family.
PlantTime setup_time(const SetupTimes& times, const Tooling& from, std::string_view recipe,
                     std::string_view product);

/// Returns the setup time before a recipe, from the family's setup table if the recipe names a
/// setup.
PlantTime setup_time(const Family& family, const Tooling& from, const Recipe& recipe,
                     std::string_view product);

/// An area that a vehicle comes to, and when, counted from the begin of its job.
struct Waypoint {
  std::string area;
  PlantTime after_ms = 0;
  bool operator==(const Waypoint&) const = default;
};
/// Of the whole way, to the carriers and with them. Requires: plan_job() accepted the move.
std::vector<Waypoint> waypoints_of(const StationModel& station, const Tooling& tooling,
                                   const Job& job);

/// The place of a vehicle: an area of its layout.
const std::string& position_of(const StationModel& station, const Tooling& tooling);

/// Requires: plan_job() accepted the job.
Tooling tooling_after(const StationModel& station, const Tooling& tooling, const Job& job);

}  // namespace cohort::stations
