/// Detects route rules that an edit has moved to another operation, which happens if steps are
/// inserted or removed and a step number in a rule is not updated.
#pragma once

#include <string>
#include <vector>

#include "stations/model/step_matching.h"

namespace cohort::stations {

/// Returns one line per moved rule, such as "route gate: the sampling rule at step 3 now applies to
/// etch (previously measure)". A rule that follows its step to a new number is not listed.
/// Requires: both models are valid.
std::vector<std::string> find_moved_rules(const PlantModel& before, const PlantModel& after,
                                          StepMatcher matcher = match_steps);

}  // namespace cohort::stations
