/// Corrects a recorded step in every lot that shares it, and judges the step again
/// (docs/rules/lots.md#corrections). Private to this library.
#pragma once

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

Result<void> carry_out(Change& change, const CorrectStep& correction);

}  // namespace cohort::services::dispatch
