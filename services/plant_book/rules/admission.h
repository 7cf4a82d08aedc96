/// Decides whether a lot may start a step that opens a queue-time zone (docs/rules/lots.md).
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "services/plant_book/queues/queues.h"
#include "services/plant_book/state/book.h"

namespace cohort::services::dispatch {

/// False if the lot's next step would start a limit that could not be kept, with what is ahead of
/// it on the way. True for the only lot on that way, always.
bool may_enter(const Book& book, const Queues& queues, const Lot& lot);
/// The same of a lot that waits for the step.
bool may_enter(const Book& book, const Queues& queues, const WaitingLot& lot);

/// A step of a queue-time zone that a lot could not start in time.
struct ZoneObstacle {
  std::uint16_t step = 0;
  std::string reason;  ///< For example, "SCN1 is in PM lens until 0 d 10:00".
};

/// Returns the first obstacle in the enforced zones, chained ones included, that the lot's next
/// step would start. Ignores the steps that the lot will skip, and its future holds. Returns
/// nothing without feature::kBlockedZones. Requires: the lot has a step left.
std::optional<ZoneObstacle> find_zone_obstacle(const Book& book, const Queues& queues,
                                               const Lot& lot);
inline bool is_zone_blocked(const Book& book, const Queues& queues, const WaitingLot& lot) {
  return lot.starts_queue_timer && find_zone_obstacle(book, queues, *lot.lot).has_value();
}
/// Returns true if a lot in the station's queue has a zone obstacle. Almost any change, and time
/// alone, can end one, so such a station must remain a dispatch candidate.
bool waits_for_blocked_zone(const Book& book, const Queues& queues, const BookStation& station);

}  // namespace cohort::services::dispatch
