/// Applies the checks that only some editions enforce (docs/guide/editions.md). Private to this
/// library.
#pragma once

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

/// Records a warning if `check` has failed and the plant's edition lacks `rule`.
void warn_about_edition(Change& change, StrictRule rule, const Result<void>& check);

/// Returns the result of `check` if the plant's edition has `rule`. Otherwise turns a failure into
/// a warning, and succeeds.
Result<void> enforce(Change& change, StrictRule rule, Result<void> check);

/// Refuses to resolve a job without the approval that `cohort lots resolve` would need. `remedy`
/// says what to do instead.
Result<void> check_needs_no_approval(Change& change, const Lot& lot, std::string_view remedy);

/// Returns the result of a check for lifted restrictions if the plant enforces it. Otherwise turns
/// a failure into a warning, and succeeds.
Result<void> enforce_lifting_check(Change& change, Result<void> check);

}  // namespace cohort::services::dispatch
