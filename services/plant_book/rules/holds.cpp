#include "services/plant_book/rules/holds.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "platform/base/text.h"
#include "services/plant_book/rules/chart_checks.h"
#include "services/plant_book/rules/closed_lots.h"
#include "services/plant_book/rules/derived_rules.h"
#include "services/plant_book/rules/late_entries.h"
#include "services/plant_book/rules/load_ports.h"
#include "services/plant_book/rules/lot_flow.h"
#include "services/plant_book/rules/lots.h"
#include "services/plant_book/rules/obstacles.h"
#include "services/plant_book/rules/owed_results.h"
#include "services/plant_book/rules/permits.h"
#include "services/plant_book/rules/records.h"
#include "services/plant_book/rules/recovery.h"
#include "services/plant_book/rules/strict_rules.h"
#include "services/plant_book/rules/wafer_results.h"
#include "services/plant_book/types/hold_facts.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::dispatch {
namespace {

/// Their reasons whole only as the first release says them: nobody reads that much in a refusal.
std::string list_of_holds(const Book& book, const Lot& lot) {
  constexpr std::size_t kReadable = 40;
  const std::size_t most =
      book.rules().has(feature::kUnicodeReasons) ? kReadable : limits::kMaxEncodedReasonBytes;
  std::string text;
  for (const Hold& hold : lot.holds) {
    text += fmt::format("{}{} ({})", text.empty() ? "" : ", ", hold.number,
                        cut_text(hold.reason, most));
  }
  return text;
}

/// The hold that a person means who names none: the only one, or since level 2 the only one that
/// has begun. 0: nobody knows.
std::uint32_t meant_hold(const Book& book, const Lot& lot) {
  if (lot.holds.size() == 1) return lot.holds.front().number;
  std::uint32_t begun = 0;
  for (const Hold& hold : lot.holds) {
    if (hold.at_step > lot.step) continue;
    if (begun != 0) return 0;
    begun = hold.number;
  }
  return book.rules().has(feature::kDefaultHold) ? begun : 0;
}

void remember_undone(Lot& lot, std::uint64_t order) {
  if (lot.undone.size() == limits::kUndonePerLot) lot.undone.erase(lot.undone.begin());
  lot.undone.push_back(order);
}

/// The lot stays held, and goes on from the place to which the order would have brought it.
void count_as_done(Book& book, Lot& lot, const OpenQuestion& question,
                   const QuestionDetails& details) {
  if (!question.to.empty()) {
    lot.area = question.to;
    lot.held_in = is_in_place(book, lot) ? LotState::kWaiting : LotState::kAwaitingMove;
    return;
  }
  if (details.is_from_recovery && lot.area != book.next_area(lot)) {  // the move was lost too
    leave_ports(book, lot);
    lot.area = book.next_area(lot);
  }
  const std::string tool = details.is_from_recovery ? recorded_tool(book, lot) : question.station;
  const auto open = book.manual.open_steps.find(lot.id);
  const bool is_start_known = open != book.manual.open_steps.end();
  lot.history.push_back(
      {lot.step, question.order, tool, details.earliest_ms, book.now_ms, false, lot.pass});
  complete_job_record(book, lot);
  count_move(book, tool);
  record_charted_run(book, lot, /*has_run=*/false);
  if (book.rules().has(feature::kDerivedRules) &&
      stations::is_measuring_step(book.model, book.route_of(lot), lot.step)) {
    add_hold(book, lot, HoldCause{HoldKind::kMissingValues, tool},
             fmt::format("measurements missing at step {}: the job was resolved without values; "
                         "measure again with cohort lots rework",
                         lot.step));
  }
  // Where the job's times are unknown, queue times assume the latest start and the earliest end.
  const PlantTime end_ms =
      is_start_known ? open->second.ended_ms.value_or(details.earliest_ms) : details.earliest_ms;
  finish_step(book, lot, is_start_known ? open->second.started_ms : book.now_ms,
              COHORT_MUTANT("resolve_restarts_queue_time") ? book.now_ms : end_ms);
  lot.held_in = LotState::kAwaitingMove;
}

/// A tool refuses a step that it has started on the same pass, even if that job was aborted.
void allow_repeated_step(Book& book, Lot& lot, const QuestionDetails& details) {
  if (!book.rules().has(feature::kPermits)) return;
  const bool tool_may_know = !details.is_from_recovery || has_lost_steps(book, lot.id);
  if (details.is_from_recovery) mark_verified(book, lot.id);
  if (COHORT_MUTANT("aborted_step_not_repeatable")) return;
  if (tool_may_know && lot.pass < limits::kPassesPerLot) ++lot.pass;
}

void record_resolution(const Book& book, Lot& lot, const OpenQuestion& question, bool was_done,
                       const std::string& reason) {
  if (question.to.empty() && !was_done) {
    record_unfinished_job(book, lot, question.station, reason);
    if (book.rules().has(feature::kCompleteHistory)) lot.notes.back().hold = question.hold;
    return;
  }
  const std::string job =
      question.to.empty() ? fmt::format("step {}", lot.step) : "the transfer to " + question.to;
  add_note(book, lot, NoteKind::kCorrection,
           {fmt::format("{} is resolved as {}", job, was_done ? "done" : "not done"), reason,
            question.hold, question.station});
}

/// The release of a quality hold waives the result that caused it, and no later one.
void record_release(const Book& book, Lot& lot, const Hold& hold, const std::string& reason) {
  if (!book.rules().has(feature::kCompleteHistory)) return;
  const HoldCause cause = hold_cause(hold);
  add_note(book, lot, catalog::is_quality_hold(cause.kind) ? NoteKind::kWaiver : NoteKind::kRelease,
           {hold.reason, reason, hold.number, cause.station});
  if (cause.kind == HoldKind::kResultOwed) waive_results_left_behind(book, lot);
}

/// Checks that the release of a quality hold has an engineer and a reason.
Result<void> check_review(const Book& book, const Lot& lot, const Hold& hold,
                          const std::string& reason) {
  const HoldKind kind = hold_cause(hold).kind;
  if (!catalog::is_quality_hold(kind)) return {};
  if (!book.origin.may_waive) {
    return refused(cause::kRoleRequired,
                   "hold {} of lot {} is a quality hold ({}); only an engineer can release it",
                   hold.number, lot.id, name_of(kind));
  }
  // The MES gateway can select a hold by its reason, which does not justify the release.
  if (reason.find_first_not_of(" \t\r\n") == std::string::npos || reason == hold.reason) {
    return invalid(cause::kReasonInvalid,
                   "hold {} of lot {} is a quality hold ({}); release it with a reason that says "
                   "why the wafers may continue",
                   hold.number, lot.id, name_of(kind));
  }
  return {};
}

}  // namespace

Result<void> check_release(Change& change, const Lot& lot, const Hold& hold,
                           const std::string& reason) {
  const Book& book = change.book;
  if (!book.rules().has(feature::kCompleteHistory)) return {};
  Result<void> review = check_review(book, lot, hold, reason);
  if (!review && book.model.reviews_quality_holds) return review;
  warn_about_edition(change, strict::kQualityHoldReview, review);
  return reason.empty() ? Result<void>() : check_reason(book, reason);
}

Result<void> check_end_of_holds(Change& change, const Lot& lot, const std::string& reason,
                                std::optional<HoldKind> kind) {
  if (!change.book.model.reviews_quality_holds) return {};
  for (const Hold& hold : lot.holds) {
    if (kind && hold_cause(hold).kind != *kind) continue;
    if (Result<void> review = check_review(change.book, lot, hold, reason); !review)
      return enforce(change, strict::kNoSideDoors, std::move(review));
  }
  return {};
}

void finish_at_exit(Change& change, Lot& lot) {
  lot.state = LotState::kFinished;
  lot.finished_ms = change.book.now_ms;
  change.applied.finished.push_back(lot.id);
  retire(change.book, change.applied.finished.back());
}

void let_go(const Book& book, Lot& lot) {
  if (lot.state != LotState::kHeld || must_hold(lot)) return;
  lot.state = lot.held_in;
  lot.since_ms = book.now_ms;
}

QuestionDetails close_question(Book& book, Lot& lot) {
  const std::uint32_t number = std::exchange(lot.question, {}).hold;
  // A question opened without feature::kPermits has no details.
  const auto node = book.recovery.questions.extract(lot.id);
  const QuestionDetails details = node.empty() ? QuestionDetails{book.now_ms} : node.mapped();
  if (!details.shares_hold) {
    std::erase_if(lot.holds, [number](const Hold& hold) { return hold.number == number; });
  }
  return details;
}

void queue_for_next_step(const Book& book, Lot& lot) {
  const bool is_there = !book.is_done(lot) && is_in_place(book, lot);
  const LotState rests = is_there ? LotState::kWaiting : LotState::kAwaitingMove;
  if (lot.state == LotState::kHeld) {
    lot.held_in = rests;
    let_go(book, lot);  // a hold for a later step is not in force any more
    return;
  }
  lot.state = rests;
  lot.since_ms = book.now_ms;
}

namespace {

/// The first release may cut in the middle of a letter, and all members have to write the same.
std::string cut_reason(const Book& book, std::string reason) {
  return book.rules().has(feature::kUnicodeReasons)
             ? cut_text(std::move(reason), limits::kMaxEncodedReasonBytes)
             : reason.substr(0, limits::kReasonBytes);
}

std::uint32_t take_hold_number(const Book& book, Lot& lot) {
  if (!book.rules().has(feature::kCompleteHistory)) {
    return lot.holds.empty() ? 1 : lot.holds.back().number + 1;
  }
  return ++lot.last_hold;
}

/// Adds a new hold to the lot's history, and returns its number.
std::uint32_t record_hold(const Book& book, Lot& lot, const Hold& hold) {
  const std::string text = hold.at_step == 0
                               ? hold.reason
                               : fmt::format("before step {}: {}", hold.at_step, hold.reason);
  add_note(book, lot, NoteKind::kHold,
           {text, {}, hold.number, hold.cause ? hold.cause->station : ""});
  // A rule has no author, even if a person's command led to the hold.
  const bool is_automatic = hold.cause && !is_placed_by_user(hold.cause->kind);
  if (is_automatic && book.rules().has(feature::kCompleteHistory)) {
    lot.notes.back().details.user.clear();
  }
  return hold.number;
}

}  // namespace

std::uint32_t add_hold(const Book& book, Lot& lot, std::optional<HoldCause> cause,
                       const std::string& reason, std::uint16_t at_step) {
  if (!book.rules().has(feature::kHoldKinds)) cause.reset();
  // People do not read more of them: the last one takes the further reasons.
  if (lot.holds.size() == limits::kHoldsPerLot) {
    // The hold of an open question ends with `lots resolve`, so it takes no other reasons.
    const bool skips_last =
        book.rules().has(feature::kLastingHolds) && lot.holds.back().number == lot.question.hold;
    Hold& last = lot.holds[lot.holds.size() - (skips_last ? 2 : 1)];
    last.reason = cut_reason(book, reason + "; " + last.reason);
    last.at_step = std::min(last.at_step, at_step);
    if (!book.rules().has(feature::kCompleteHistory)) return last.number;
    // The combined hold is a new one, which a release that was meant for the old one must not end.
    last.number = take_hold_number(book, lot);
    if (cause && !catalog::is_quality_hold(hold_cause(last).kind)) last.cause = cause;
    return record_hold(book, lot,
                       {last.number, cut_reason(book, reason), at_step, std::move(cause)});
  }
  lot.holds.push_back(
      {take_hold_number(book, lot), cut_reason(book, reason), at_step, std::move(cause)});
  return record_hold(book, lot, lot.holds.back());
}

bool add_hold_once(const Book& book, Lot& lot, const HoldCause& cause, const std::string& reason) {
  const bool exists = std::ranges::any_of(lot.holds, [&](const Hold& hold) {
    return hold.at_step == 0 && hold.cause == cause && hold.reason == reason;
  });
  if (!exists) add_hold(book, lot, cause, reason);
  return !exists;
}

void apply_pending_holds(Change& change, Lot& lot) {
  if (!must_hold(lot) || is_over(lot.state) || lot.state == LotState::kHeld) return;
  lot.held_in = lot.state;
  enter(change.book, lot, LotEvent::kHold, change.book.now_ms);
  change.applied.held.push_back(lot.id);
}

bool is_kept_at_exit(const Book& book, const Lot& lot) {
  return book.rules().has(feature::kLastingHolds) &&
         (must_hold(lot) || awaited_check(lot) != nullptr);
}

void open_question(Book& book, Lot& lot, OpenQuestion question, const std::string& reason,
                   QuestionDetails details) {
  details.shares_hold = lot.holds.size() == limits::kHoldsPerLot;
  const HoldKind kind =
      details.is_from_recovery ? HoldKind::kRecordsLost : HoldKind::kOutcomeUnknown;
  question.hold = add_hold(book, lot, HoldCause{kind, question.station}, reason);
  lot.question = std::move(question);
  if (!book.rules().has(feature::kPermits)) return;
  auto& questions = book.recovery.questions;
  questions[lot.id] = details;
  if (questions.size() <= limits::kLotsActive) return;
  std::erase_if(questions, [&book](const auto& each) { return !book.active.contains(each.first); });
}

void hold_for_resolve(Change& change, Lot& lot, const Order& order, const std::string& reason) {
  lot.held_in = lot.state == LotState::kMoving ? LotState::kAwaitingMove : LotState::kWaiting;
  const auto open = change.book.manual.open_steps.find(lot.id);
  const PlantTime earliest_ms = open == change.book.manual.open_steps.end()
                                    ? std::max(order.created_ms, order.start.earliest_ms)
                                    : open->second.started_ms;
  open_question(
      change.book, lot, {order.id, order.station, order.to}, reason,
      {.earliest_ms = earliest_ms, .may_still_start = may_have_begun(order) && !order.started});
  enter(change.book, lot, LotEvent::kOutcomeUnknown, change.book.now_ms);
  change.applied.held.push_back(lot.id);
}

namespace {

/// Calls `apply` with an active lot, or with a finished one that awaits its shipment.
Result<void> with_holdable_lot(Change& change, const std::string& name,
                               const std::function<Result<void>(Lot&)>& apply) {
  if (may_await_shipment(change.book, name)) return amend_finished_lot(change, name, apply);
  const auto found = find_active(change.book, name);
  return found ? apply(**found) : std::unexpected(found.error());
}

Result<void> place_hold(Change& change, Lot& lot, const HoldLot& hold) {
  const Book& book = change.book;
  const std::uint16_t last = is_over(lot.state) ? lot.step : stations::step_out(book.route_of(lot));
  if (hold.at_step != 0 && (hold.at_step <= lot.step || hold.at_step > last)) {
    return invalid<texts::kBadHoldStep>(cause::kStepInvalid, book, lot.id, lot.step, last);
  }
  if (std::ranges::find(lot.holds, hold.reason, &Hold::reason) != lot.holds.end()) {
    return refused(cause::kHoldExists, "lot {} already has a hold for this reason: {}", lot.id,
                   hold.reason);
  }
  if (lot.holds.size() == limits::kHoldsPerLot) {
    return limit_exceeded<texts::kTooManyHolds>(cause::kHoldLimit, book, lot.id,
                                                limits::kHoldsPerLot);
  }
  add_hold(change.book, lot, hold.cause, hold.reason, hold.at_step);
  if (!is_ordered(lot.state)) apply_pending_holds(change, lot);
  return {};
}

Result<void> release_hold(Change& change, Lot& lot, const ReleaseHold& release) {
  const Book& book = change.book;
  if (lot.holds.empty()) {
    return refused(cause::kLotNotHeld, "lot {} is not on hold; it is {}", lot.id,
                   to_string(lot.state));
  }
  const std::uint32_t number = release.hold == 0 ? meant_hold(book, lot) : release.hold;
  if (number == 0) {
    return refused<texts::kAmbiguousHold>(cause::kHoldAmbiguous, book, lot.id, lot.holds.size(),
                                          list_of_holds(book, lot));
  }
  if (lot.question.order != 0 && number == lot.question.hold) {
    return refused<texts::kResolveFirst>(cause::kResolveRequired, book, lot.question.order, lot.id,
                                         lot.question.station);
  }
  const auto hold = std::ranges::find(lot.holds, number, &Hold::number);
  if (hold == lot.holds.end()) {
    return invalid<texts::kUnknownHold>(cause::kHoldUnknown, book, lot.id, number,
                                        list_of_holds(book, lot));
  }
  if (auto allowed = check_release(change, lot, *hold, release.reason); !allowed) return allowed;
  if (number == lot.unresolved.hold) {
    auto allowed = check_needs_no_approval(change, lot, "use cohort lots resolve --done");
    if (!allowed) return allowed;
  }
  if (!is_over(lot.state)) remember_hold(book, lot, *hold);
  record_release(book, lot, *hold, release.reason);
  lot.holds.erase(hold);
  if (is_over(lot.state)) return {};
  on_hold_released(book, lot, number);
  let_go(change.book, lot);
  if (lot.state != LotState::kHeld) cancel_retry_delay(change.book, lot.id);
  const bool is_at_exit = lot.state == LotState::kAwaitingMove && book.is_done(lot) &&
                          lot.area == book.next_area(lot) && lot.ports.at.empty();
  if (is_at_exit && book.rules().has(feature::kLastingHolds) && awaited_check(lot) == nullptr) {
    finish_at_exit(change, lot);
  }
  return {};
}

}  // namespace

Result<void> carry_out(Change& change, const HoldLot& hold) {
  if (auto reason = check_reason(change.book, hold.reason); !reason) return reason;
  return with_holdable_lot(change, hold.lot,
                           [&](Lot& lot) { return place_hold(change, lot, hold); });
}

Result<void> carry_out(Change& change, const ReleaseHold& release) {
  return with_holdable_lot(change, release.lot,
                           [&](Lot& lot) { return release_hold(change, lot, release); });
}

Result<void> carry_out(Change& change, const ResolveLot& resolve) {
  Book& book = change.book;
  if (auto reason = check_reason(book, resolve.reason); !reason) return reason;
  const auto found = find_active(book, resolve.lot);
  if (!found) return std::unexpected(found.error());
  Lot& lot = **found;
  if (lot.question.order == 0 && !lot.unresolved.wafers.empty())
    return resolve_wafers(change, resolve);
  if (lot.question.order == 0) {
    return refused<texts::kNothingToResolve>(cause::kNothingToResolve, book, resolve.lot,
                                             to_string(lot.state));
  }
  if (!resolve.from_slots.empty()) {
    return invalid(
        cause::kSlotsInvalid,
        "the outcome of the last job of lot {} is unknown as a whole; resolve it without "
        "--slots, then split off and rework the wafers that need the step again",
        lot.id);
  }
  const bool was_found = !resolve.at.empty();
  if (was_found && (lot.question.to.empty() || !book.model.layout.has(resolve.at))) {
    return invalid<texts::kBadLotLocation>(cause::kAreaInvalid, book, lot.id, resolve.at,
                                           fmt::join(book.model.layout.areas, ", "));
  }
  if (needs_records_to_resolve(book, lot)) {
    if (auto verified = check_verified(book, lot); !verified) return verified;
  }
  OpenQuestion question = lot.question;
  const QuestionDetails details = close_question(book, lot);
  const bool was_done = was_found ? resolve.at == question.to : resolve.done;
  if (!was_done) remember_undone(lot, question.order);
  record_resolution(book, lot, question, was_done, resolve.reason);
  const bool was_moved = !question.to.empty();
  if (!was_moved && book.rules().has(feature::kResolvedDelays)) cancel_retry_delay(book, lot.id);
  if (was_moved && was_done) arrive(book, lot);
  if (was_moved && !was_done) cancel_port_reservation(book, lot);
  if (was_found && !was_done && resolve.at != lot.area) leave_ports(book, lot);
  if (was_found) question.to = resolve.at;
  const bool done = resolve.done || was_found;
  if (done) count_as_done(book, lot, question, details);
  if (!done && !was_moved) allow_repeated_step(book, lot, details);
  if (!done) update_rules(book, lot);  // A wait may have been lengthened during the job.
  book.manual.open_steps.erase(lot.id);
  if (done && lot.held_in == LotState::kWaiting && book.is_done(lot)) {
    if (!is_kept_at_exit(book, lot) || COHORT_MUTANT("hold_lost_on_resolve")) {
      finish_at_exit(change, lot);
      return {};
    }
    lot.held_in = LotState::kAwaitingMove;
  }
  hold_if_in_doubt(change, lot);
  let_go(book, lot);
  return {};
}

}  // namespace cohort::services::dispatch
