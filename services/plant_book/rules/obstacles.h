/// Obstacles: the reasons why a station cannot start or continue its job. The book records them for
/// tools from level 2 on, and for vehicles from level 3 on.
#pragma once

#include <string>
#include <string_view>

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

/// Returns the station's obstacle, or null if it has none.
const Obstacle* obstacle_at(const Book& book, std::string_view station);

/// Returns true if a lot blocked by the obstacle is still waiting for the station.
bool blocks_lots(const Book& book, const std::string& station, const Obstacle& obstacle);
/// Returns true if the book's level supports obstacles for this kind of order.
bool supports_obstacles(const Book& book, const Order& order);

// ---- private to this library

/// Records why the station cannot start the order.
void record_obstacle(Book& book, const Order& order, const std::string& reason,
                     std::string_view cause);
/// Removes the station's obstacle. Called when the job starts or the blocking condition clears.
void clear_obstacle(Book& book, const std::string& station);
/// Removes obstacles that no longer block a lot. An obstacle is kept during the station's retry
/// delay, even if the rejected lots are on hold, because it explains why other lots are waiting.
void drop_obstacles(Change& change);
/// Cancels the retry delay of the stations that rejected this lot. Called when the lot's hold is
/// released.
void cancel_retry_delay(Book& book, const std::string& lot);

Result<void> carry_out(Change& change, const OrderWaits& waits);
Result<void> carry_out(Change& change, const CarriersRefused& refused);

}  // namespace cohort::services::dispatch
