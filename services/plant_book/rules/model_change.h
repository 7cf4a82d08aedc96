/// What a changed model does to the book. Private to this library.
#pragma once

#include <vector>

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

/// The stations of a model, each with what the book has of it already. A transfer controller
/// whose number of vehicles was lowered keeps its surplus entries while they have orders.
std::vector<BookStation> stations_for(const stations::PlantModel& model, const StationTable& known);

/// Returns true if a station has more entries than its family has vehicles.
bool has_surplus_entries(const Book& book);
/// Removes the surplus entries whose orders have ended.
void drop_surplus_entries(Book& book);
/// Repairs what model edits of release 0.2 left in a stored book: moves without a station entry,
/// and load ports of stations that no longer process lots. Safe on a book that is not yet
/// validated.
void repair_stations(Book& book);

/// Errors: kInvalidArgument (the model is not sound), kRefused: a lot in the plant or a planned one
/// would lose its product, its place or a step that it has done, or an order its station; or the
/// change would lift a restriction without saying so.
Result<void> carry_out(Change& change, const ChangeModel& to);

}  // namespace cohort::services::dispatch
