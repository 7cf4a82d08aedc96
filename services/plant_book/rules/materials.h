/// Reticles and bottles of resist: what a job takes of them, and what people do with them
/// (docs/rules/process.md).
#pragma once

#include "platform/base/result.h"
#include "services/plant_book/state/book.h"

namespace cohort::services::dispatch {

/// What a job of this recipe would take now, for so many wafers. Errors: kRefused, with the reason
/// in words: the reticle is elsewhere or not fit for use, the bottle is missing, cold, expired or
/// nearly empty.
Result<Supplies> supplies_for(const Book& book, const BookStation& station,
                              const stations::Recipe& recipe, std::size_t wafers);

// ---- private to this library

struct Change;
struct DecideReticle;
struct AddBottle;
struct PlaceBottle;

Result<void> carry_out(Change& change, const DecideReticle& decide);
Result<void> carry_out(Change& change, const AddBottle& add);
Result<void> carry_out(Change& change, const PlaceBottle& place);

/// The model's reticles and bottles, each with what is known of it already.
void take_materials(Book& book, const stations::PlantModel& model);

/// Checks the amounts, times and names of a new model's materials. Errors: kInvalidArgument,
/// kLimit.
Result<void> validate_materials(const Book& book, const stations::PlantModel& model);
/// Returns bottles to the stock, and reticles to storage, if a model edit has removed their
/// station.
void return_stranded_materials(Book& book);
/// Returns the next time at which a cold bottle at a track becomes usable.
std::optional<PlantTime> next_warm_up(const Book& book);
/// Returns true if the bottle, once warm, could coat this many wafers at the station.
bool will_be_usable(const Book& book, const BookBottle& bottle, const BookStation& station,
                    const stations::Resist& resist, std::size_t wafers);

/// An order takes its supplies, and gives them back if it never started.
void take_supplies(Book& book, BookStation& station, const Supplies& supplies);
void return_supplies(Book& book, const Supplies& supplies);
/// Counts a lot for the reticle, which is inspected after a number of them.
void use_reticle(Book& book, const Supplies& supplies);

}  // namespace cohort::services::dispatch
