/// Converts a plant model to a Fab that follows the live plant's rules (services/plant_book): batch
/// tools wait for a full batch unless a queue timer is running, and every transfer is a step of the
/// vehicle group. A route has a transfer before each of its steps, and one after the last.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "platform/base/result.h"
#include "services/plant_book/dispatching/fab.h"
#include "stations/model/plant_model.h"

namespace cohort::services::simulation {

struct PlantFab {
  Fab fab;  ///< One group per processing family, and one for the vehicles.
  /// One message per plant feature that the simulation ignores.
  std::vector<std::string> left_out;
  std::vector<std::uint16_t> groups;  ///< Group of each family, or kNoGroup.
  std::size_t vehicle_family = 0;     ///< The family whose times apply to all vehicles.
};

/// Priority of a plant's normal lots. Hot and super-hot lots have the next two values.
inline constexpr std::uint8_t kPlantPriority = 10;

/// Builds the fab to simulate, with the routes' rules. With manual transport it has no transfers.
/// Requires: a valid model. Errors: kInvalidArgument (no planned starts), kLimit.
Result<PlantFab> fab_of(const stations::PlantModel& model);

/// Builds the fab for live dispatching, including products without planned starts. Routes are in
/// product order. Of the step rules, only the sampling rates are converted. The plant book is
/// replicated, so any change to this fab needs a new level.
/// Requires: a valid model.
PlantFab live_fab_of(const stations::PlantModel& model);

/// A product of a model, and the current or an earlier version of its route.
struct ProductRoute {
  const stations::Product* product = nullptr;
  const stations::Route* route = nullptr;
};

/// Builds the fab for a forecast. It has the steps of live_fab_of(), and leaves the step rules to
/// the forecast's PlantScript. A group's PMs are its family's `maintenance`, then its `pm_plans`.
/// `left_out` does not apply.
/// Requires: a valid model.
PlantFab forecast_fab_of(const stations::PlantModel& model, std::span<const ProductRoute> routes);

}  // namespace cohort::services::simulation
