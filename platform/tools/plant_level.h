/// Follows the plant's level (platform/base/levels.h). Services use the messages of a new release
/// only after all hosts have been upgraded. These functions share one watcher per process, so
/// callers do not need to cache the level.
#pragma once

#include <cstdint>

#include "platform/base/levels.h"
#include "platform/client/process.h"

namespace cohort::tools {

/// Returns the plant's level, which never decreases, or kFirstLevel if the daemon reports none.
/// Costs: one round trip to the local daemon. Once it has answered, calls return without suspending
/// until the site view changes.
task::Task<std::uint32_t> plant_level(client::Process& process);

/// Returns the features of plant_level(), at the same cost.
task::Task<FeatureSet> plant_features(client::Process& process);

/// Waits until the plant has `feature`. Returns false if the session ends first.
/// Costs: as plant_level(), once for each site view.
task::Task<bool> until_plant_has(client::Process& process, Feature feature);

}  // namespace cohort::tools
