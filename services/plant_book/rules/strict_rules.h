/// Applies the checks that only some editions enforce (docs/guide/editions.md). Private to this
/// library.
#pragma once

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

/// Records a warning if `check` has failed and the plant's edition lacks `rule`.
void warn_about_edition(Change& change, StrictRule rule, const Result<void>& check);

/// Returns the result of a check for lifted restrictions if the plant enforces it. Otherwise turns
/// a failure into a warning, and succeeds.
Result<void> enforce_lifting_check(Change& change, Result<void> check);

}  // namespace cohort::services::dispatch
