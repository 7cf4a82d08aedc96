/// Judges a late entry by the state of its lot and tool at the time that it states
/// (docs/rules/jobs.md#late-entry). Private to this library.
#pragma once

#include <string>

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

/// Returns true if late entries at the tool need its past restrictions.
bool keeps_past_restrictions(const Book& book, const BookStation& tool);

/// Records the period of a hold that is being released.
void remember_hold(const Book& book, Lot& lot, const Hold& hold);
/// Records a restriction at each tool of a family.
void remember_restriction(Book& book, std::size_t family, const PastRestriction& restriction);
/// Returns true if the lot's step may have had another recipe, mask or materials at `at_ms`.
bool was_edited_since(const Book& book, const BookStation& tool, const Lot& lot, PlantTime at_ms);

/// Checks that no hold of the lot, and no restriction of the tool that has ended, applied at
/// `at_ms`. Fails if that is no longer known. Requires: feature::kPastRestrictions.
Result<void> check_past_restrictions(const Book& book, const BookStation& tool, const Lot& lot,
                                     PlantTime at_ms);

/// Adds a reason to the lot's hold for late entries, or places that hold.
void hold_for_review(const Book& book, Lot& lot, const std::string& station, std::string reason);

}  // namespace cohort::services::dispatch
