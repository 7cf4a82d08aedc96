/// Describes holds as data, for lot rows, news and alarms (docs/rules/lots.md).
#pragma once

#include <vector>

#include "services/catalog/facts.h"
#include "services/plant_book/types/lot.h"

namespace cohort::services::dispatch {

/// Returns the stored cause, or else the one that the reason's wording implies. The latter searches
/// the text, so keep the result instead of asking again.
HoldCause hold_cause(const Hold& hold);

/// Returns the command that ends one of the lot's holds, or none if the lot is closed.
catalog::Recommendation recommend_for(const Lot& lot, const Hold& hold);

struct HoldInEffect {
  const Hold* hold = nullptr;  ///< Points into the lot.
  HoldCause cause;
};

/// Returns the holds in effect, automatic ones before those of users. The first is the leading
/// hold.
std::vector<HoldInEffect> holds_in_effect(const Lot& lot);

}  // namespace cohort::services::dispatch
