/// Gives a lot its own version of its route, for an experiment or an unplanned rework
/// (docs/rules/changes.md). Private to this library.
#pragma once

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

Result<void> carry_out(Change& change, const EditRoute& edit);

}  // namespace cohort::services::dispatch
