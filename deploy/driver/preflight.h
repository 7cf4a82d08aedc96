/// Validation of the files and folders given to cohort-demo, before it changes or starts anything.
#pragma once

#include "deploy/driver/options.h"
#include "platform/base/result.h"

namespace cohort::deploy {

/// Checks that the paths in `options` are usable and that the plant has the services needed to run
/// lots. Errors: kInvalidArgument, and those of the plant-file reader.
Result<void> validate_inputs(const Options& options);

}  // namespace cohort::deploy
