/// How lots enter the plant, go from state to state and leave it. Private to this folder.
#pragma once

#include <string>

#include "services/dispatch/change.h"

namespace cohort::services::dispatch {

Result<void> carry_out(Change& change, const ReleaseLots& release);
Result<void> carry_out(Change& change, const CancelLot& cancel);
Result<void> carry_out(Change& change, const ExpediteLot& expedite);
Result<void> carry_out(Change& change, const SetPolicy& set);

/// A lot in the plant. Errors: kInvalidArgument: it is unknown; kRefused: it is planned, or over.
Result<Lot*> find_active(Book& book, const std::string& id);
/// The same without an order, for a change with a reason.
Result<Lot*> find_resting(Book& book, const std::string& id, const std::string& reason);

/// Errors: kInvalidArgument: it cannot be a lot's name; kAlreadyExists.
Result<void> check_new_lot(const Book& book, const std::string& id);
/// Errors: kLimit.
Result<void> check_room(const Book& book, std::size_t more_lots);
bool is_name_used(const Book& book, const std::string& id);
/// Joins the parts of a generated lot name, shortening `stem` if the name would be too long.
std::string generated_name(const Book& book, std::string_view stem, std::string_view suffix);
/// The product's next free one.
std::string next_name(Book& book, const std::string& product);

void release_lot(Change& change, const std::string& id, const std::string& product,
                 PlantTime at_ms);
/// Requires: the event is legal in the lot's state.
void enter(const Book& book, Lot& lot, LotEvent event, PlantTime at_ms);
/// A person takes the lot out of the plant. `lot` is no longer valid afterwards.
void end_lot(Book& book, Lot& lot, LotEvent event, const std::string& reason);
/// A lot that is over leaves the plant, and its carrier is free.
void retire(Book& book, const std::string& id);
std::uint32_t take_carrier(Book& book);

}  // namespace cohort::services::dispatch
