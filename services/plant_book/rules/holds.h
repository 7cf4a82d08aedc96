/// Handles lot holds, and orders whose outcome is unknown. Private to this library.
#pragma once

#include <optional>
#include <string>

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

Result<void> carry_out(Change& change, const HoldLot& hold);
Result<void> carry_out(Change& change, const ReleaseHold& release);
Result<void> carry_out(Change& change, const ResolveLot& resolve);

/// Adds a hold to the lot and returns the hold's number. Stores the cause only with
/// feature::kHoldKinds.
std::uint32_t add_hold(const Book& book, Lot& lot, std::optional<HoldCause> cause,
                       const std::string& reason, std::uint16_t at_step = 0);
/// Adds a hold unless one with this reason is in effect. Returns true if it added the hold.
bool add_hold_once(const Book& book, Lot& lot, const HoldCause& cause, const std::string& reason);
/// Checks the reason for a release, and enforces PlantModel::reviews_quality_holds.
Result<void> check_release(Change& change, const Lot& lot, const Hold& hold,
                           const std::string& reason);
/// Checks that the user may end the lot's quality holds, of one kind or of all, by another command.
Result<void> check_end_of_holds(Change& change, const Lot& lot, const std::string& reason,
                                std::optional<HoldKind> kind = {});
/// Queues a lot for its new step, or for the transfer to that step. A held lot stays held while any
/// of its holds is in effect. Requires: the lot has no order.
void queue_for_next_step(const Book& book, Lot& lot);
/// Puts the lot on hold if one of its holds is in effect. Requires: the lot has no order.
void apply_pending_holds(Change& change, Lot& lot);
/// Returns true if the lot has reached the exit but cannot be completed because of a hold or an
/// outstanding chart result.
bool is_kept_at_exit(const Book& book, const Lot& lot);
/// Finishes an idle lot that has completed its route. Invalidates `lot`.
void finish_at_exit(Change& change, Lot& lot);
/// Attaches an OpenQuestion (an unknown job outcome) and the corresponding hold to the lot, without
/// changing the lot's state.
void open_question(Book& book, Lot& lot, OpenQuestion question, const std::string& reason,
                   QuestionDetails details);
/// Removes the lot's OpenQuestion and its hold, without changing the lot's state.
QuestionDetails close_question(Book& book, Lot& lot);
/// Resumes a held lot if none of its holds is in effect.
void let_go(const Book& book, Lot& lot);
/// Holds the lot until an operator reports the outcome of its order.
void hold_for_resolve(Change& change, Lot& lot, const Order& order, const std::string& reason);

}  // namespace cohort::services::dispatch
