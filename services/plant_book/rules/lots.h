/// The lot life cycle: starts, state transitions and closing. Private to this library.
#pragma once

#include <string>

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

Result<void> carry_out(Change& change, const ReleaseLots& release);
Result<void> carry_out(Change& change, const CancelLot& cancel);
Result<void> carry_out(Change& change, const ExpediteLot& expedite);
Result<void> carry_out(Change& change, const SetPolicy& set);

/// Finds an active lot. Errors: kInvalidArgument (unknown lot), kRefused (planned or closed lot).
Result<Lot*> find_active(Book& book, const std::string& id);
/// Finds an active lot that has no order, and validates the reason for changing it.
Result<Lot*> find_idle(Book& book, const std::string& id, const std::string& reason);

/// Validates the name of a new lot. Errors: kInvalidArgument, kAlreadyExists.
Result<void> check_new_lot(const Book& book, const std::string& id);
/// Checks that the book has capacity for `more_lots` lots. Errors: kLimit.
Result<void> check_capacity(const Book& book, std::size_t more_lots);
bool is_name_used(const Book& book, const std::string& id);
/// Joins the parts of a generated lot name, shortening `stem` if the name would be too long.
std::string generated_name(const Book& book, std::string_view stem, std::string_view suffix);
/// Generates the next unused lot name for the product.
std::string next_name(Book& book, const std::string& product);

/// Returns the number of wafers in a new lot.
std::size_t start_size(const stations::Product& product, const ReleaseLots::Options& options);

void release_lot(Change& change, const std::string& id, const std::string& product, PlantTime at_ms,
                 const ReleaseLots::Options& options = {});
/// Summarizes the past of the lots that started before the book had feature::kDerivedRules.
void add_missing_pasts(Book& book);
/// Applies a state transition. Requires: the event is legal in the lot's state.
void enter(const Book& book, Lot& lot, LotEvent event, PlantTime at_ms);
/// Closes a lot in response to an operator command. Invalidates `lot`.
void end_lot(Book& book, Lot& lot, LotEvent event, const std::string& reason);
/// Removes a closed lot from the active lots and frees its carrier.
void retire(Book& book, const std::string& id);
std::uint32_t take_carrier(Book& book);

}  // namespace cohort::services::dispatch
