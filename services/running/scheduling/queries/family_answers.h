/// Answers the query for the figures and queues of the tool families.
#pragma once

#include <optional>

#include "services/clients/scheduling/families/api.h"
#include "services/plant_book/plant_book.h"

namespace cohort::services::scheduling {

/// Requires: the question's area is empty or known.
Families describe_families(const dispatch::PlantBook& plant, const Families::Question& question);

/// Returns no value unless the lot is queued for a tool.
std::optional<QueueStatus> describe_queue_status(const dispatch::PlantBook& plant,
                                                 const dispatch::Lot& lot);

}  // namespace cohort::services::scheduling
