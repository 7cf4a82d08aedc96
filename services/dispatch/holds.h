/// The reasons that keep a lot from going on, and how they end: holds, orders with an unknown
/// outcome, and the way back to an earlier step. Private to this folder.
#pragma once

#include <string>

#include "services/dispatch/change.h"

namespace cohort::services::dispatch {

Result<void> carry_out(Change& change, const HoldLot& hold);
Result<void> carry_out(Change& change, const ReleaseHold& release);
Result<void> carry_out(Change& change, const ResolveLot& resolve);
Result<void> carry_out(Change& change, const ReworkLot& rework);

/// Returns the hold's number.
std::uint32_t add_hold(const Book& book, Lot& lot, const std::string& reason,
                       std::uint16_t at_step = 0);
/// The lot's step has changed: it waits for the new one, or for a move there; if it is held, once
/// no hold is left that has begun. Requires: it has no order.
void rest_for_next_step(const Book& book, Lot& lot);
/// Holds a lot without an order if one of its holds has begun.
void hold_if_asked(Change& change, Lot& lot);
/// Returns true if a hold keeps a lot that has reached the exit from finishing.
bool is_kept_at_exit(const Book& book, const Lot& lot);
/// Adds the question and its hold to the lot, without changing the lot's state.
void open_question(Book& book, Lot& lot, OpenQuestion question, const std::string& reason,
                   QuestionDetails details);
/// The outcome of the lot's order is unknown: it is held until a person reports it.
void ask_for_outcome(Change& change, Lot& lot, const Order& order, const std::string& reason);

}  // namespace cohort::services::dispatch
