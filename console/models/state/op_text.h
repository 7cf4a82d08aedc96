/// Names ops: "op 30" by the label in the route, or "S3" by position if the route has no labels.
#pragma once

#include "console/models/state/fab_info.h"

namespace cohort::console {

/// `step` counts from 1. `planned` is that step of the route, and may be null.
QString opText(std::int64_t step, const RouteStep* planned);
/// For callers that do not know the route. Uses a label only if all routes agree on it.
QString opText(const FabInfo& fab, std::int64_t step);
/// Adds the recipe, if it is known: "op 30 MEASURE".
QString opTitle(std::int64_t step, const RouteStep* planned);

}  // namespace cohort::console
