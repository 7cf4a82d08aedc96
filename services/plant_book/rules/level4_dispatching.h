/// The dispatching rules of level 4 and below, where level 5 has replaced them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "services/plant_book/queues/stream.h"

namespace cohort::services::dispatch::level4 {

/// Counts all of the stream's lots that have not arrived at the step yet.
std::size_t count_partners(const Stream& stream, std::uint16_t step);

/// Returns all later steps of the queue-time zones that the lot's next step starts, including those
/// that the lot will skip.
std::vector<std::uint16_t> zone_steps_ahead(const stations::Route& route, const Lot& lot);

}  // namespace cohort::services::dispatch::level4
