/// Selects and ranks the candidates for one additional tool or crew member.
#pragma once

#include <vector>

#include "services/planning/simulation/study/outcome.h"

namespace cohort::services::simulation {

/// Returns up to `count` scenarios that each add one tool or person. Starts with the bottleneck,
/// then alternates between the highest loads and the longest queues per tool. Omits unused
/// resources. Errors: kInvalidArgument if the fab cannot have another tool.
Result<std::vector<Scenario>> next_tool_scenarios(const Outcome& baseline, std::size_t count);

/// Returns true if the baseline cannot keep up with its starts and the candidate has more outs.
/// Requires: `candidate` was evaluated against `baseline`.
bool raises_output(const Outcome& baseline, const Outcome& candidate);

/// Sorts the outcomes after the baseline, best first: by gain in outs if raises_output(), and
/// otherwise by cycle time. Requires: at least the baseline.
void rank_candidates(std::vector<Outcome>& outcomes);

}  // namespace cohort::services::simulation
