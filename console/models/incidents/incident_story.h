/// Finds the facts for the story of a host's or a member's failure in the console's state.
#pragma once

#include <optional>

#include "console/models/incidents/incident.h"
#include "services/catalog/failure_story.h"

namespace cohort::console {

/// Returns nullopt unless the incident is a root cause that began with such a failure.
std::optional<services::catalog::FailureStory> storyOf(const PlantState& state,
                                                       const Incident& incident);

}  // namespace cohort::console
