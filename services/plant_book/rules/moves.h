/// Moves by vehicles: which carrier a vehicle takes next, the terms of its order, and what people
/// do with moves and vehicles.
#pragma once

#include <optional>

#include "platform/base/result.h"
#include "services/plant_book/queues/queues.h"
#include "services/plant_book/state/book.h"

namespace cohort::services::dispatch {

/// The next move of a free vehicle: the lots that have to be somewhere soonest, and with them as
/// many of the same way and step as fit. Empty: there are no lots to move.
std::optional<Order> choose_move(const Book& book, const Queues& queues,
                                 const BookStation& vehicle);

/// Returns the lot's place, from 1, in the order in which vehicles take the waiting lots. Returns
/// zero if the lot is not in that queue, or if the plant has no vehicle.
std::size_t transfer_position(const Book& book, const Queues& queues, const Lot& lot);

/// By when the lot has to be where its next step is done, so that every queue time that runs can
/// still be kept; none: none runs.
std::optional<PlantTime> arrival_deadline(const Book& book, const Lot& lot);

/// The vehicle's area, or that before its present order.
const std::string& position_of(const Book& book, const BookStation& vehicle);

/// Requires: a move of lots in the plant.
MoveTerms move_terms(const Book& book, const BookStation& vehicle, const Order& order);

/// The order should be over and is not.
bool is_late(const Book& book, const Order& order);
/// Returns true if the vehicle's move was withdrawn by force and its transfer controller, if any,
/// has no other lots. Only then can a person take it out of the plant.
bool is_stranded(const Book& book, const BookStation& vehicle);

// ---- private to this library

struct Change;
struct WithdrawMove;
struct SetVehicleLevel;

/// Takes the lots out of a withdrawn move and holds them until a person reports their place.
void strand(Change& change, Order& order);

Result<void> carry_out(Change& change, const WithdrawMove& withdraw);
Result<void> carry_out(Change& change, const SetVehicleLevel& set);

}  // namespace cohort::services::dispatch
