/// Counts the lots that will arrive in time to join a partial batch (docs/rules/lots.md).
#pragma once

#include <cstddef>
#include <cstdint>

#include "services/plant_book/queues/stream.h"

namespace cohort::services::dispatch {

/// A partial batch that waits for partners.
struct OpenBatch {
  const BookStation& tool;
  std::uint16_t step = 0;
  PlantTime until_ms = 0;     ///< Time at which the batch starts without partners.
  PlantTime max_wait_ms = 0;  ///< Maximum wait of its most urgent lot.
};

/// Counts the stream's lots that will come to the batch's tool without operator action, up to
/// `max_count`. Requires: the stream's route has the batch's step.
std::size_t count_partners(const Stream& stream, const OpenBatch& batch, std::size_t max_count);

/// Returns true if the planned lots on this route can join the batch.
bool expects_planned_lots(const Book& book, const stations::Route& route, const OpenBatch& batch);

}  // namespace cohort::services::dispatch
