/// Describes holds as data, for lot rows, news and alarms (docs/protocol/lot.md).
#pragma once

#include <vector>

#include "services/catalog/facts.h"
#include "services/dispatch/types/lot.h"

namespace cohort::services::dispatch {

/// Returns the stored cause, or else the one that the reason's wording implies.
HoldCause hold_cause(const Hold& hold);

/// Returns the command that ends one of the lot's holds, or none if the lot is closed.
catalog::Recommendation recommend_for(const Lot& lot, const Hold& hold);

/// Returns the holds in effect, automatic ones before those of users. The first is the leading
/// hold.
std::vector<const Hold*> holds_in_effect(const Lot& lot);

}  // namespace cohort::services::dispatch
