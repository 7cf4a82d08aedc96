/// Decides which tools may run a lot's step: qualification, dedication and the rule that test
/// wafers visit each tool once (docs/rules/process.md).
#pragma once

#include <string>

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

/// Requires: the tool belongs to the recipe's family.
bool is_qualified(const BookStation& tool, const stations::Recipe& recipe);
/// The same for a step of a lot, which may have lost its operation in a route edit.
bool is_qualified(const Book& book, const BookStation& tool, const Lot& lot, std::uint16_t step);
/// Returns true if the step is a variant and the tool is connected, so that it would run the recipe
/// unchanged.
bool excludes_variant(const Book& book, const BookStation& tool, const Lot& lot,
                      std::uint16_t step);

/// Returns the name of the tool that must run the step, or null if there is none.
const std::string* dedicated_tool(const Lot& lot, std::uint16_t step);

/// Returns true if the tool may run the step, whatever the tool's state.
/// Requires: the tool belongs to the step's family.
bool may_visit(const Book& book, const BookStation& tool, const Lot& lot, std::uint16_t step);
inline bool may_visit(const Book& book, const BookStation& tool, const Lot& lot) {
  return may_visit(book, tool, lot, lot.step);
}
bool may_visit(const Book& book, const BookStation& tool, const WaitingLot& lot);

// ---- private to this library

Result<void> carry_out(Change& change, const QualifyTool& qualify);
Result<void> carry_out(Change& change, const DedicateLot& dedicate);

/// Removes the decisions about recipes that the model no longer has.
void drop_stale_qualifications(Book& book);

}  // namespace cohort::services::dispatch
