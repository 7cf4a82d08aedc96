#include "services/plant_book/rules/wafer_results.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "services/catalog/causes.h"
#include "services/plant_book/rules/derived_rules.h"
#include "services/plant_book/rules/holds.h"
#include "services/plant_book/rules/lot_flow.h"
#include "services/plant_book/rules/lots.h"
#include "services/plant_book/rules/records.h"
#include "services/plant_book/rules/rework.h"
#include "services/plant_book/rules/wafers.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::dispatch {
namespace {

std::string describe_unresolved(const std::vector<WaferRecord>& wafers) {
  stations::LotOutcomes outcomes;
  outcomes.wafers.reserve(wafers.size());
  for (const WaferRecord& each : wafers) outcomes.wafers.push_back({each.wafer.slot, each.outcome});
  return stations::describe_bad_wafers(outcomes);
}

/// The reason does not name the lot, because a split copies it.
void hold_unresolved(const Book& book, Lot& lot, const std::string& wafers) {
  UnresolvedWafers& unresolved = lot.unresolved;
  const bool is_shared = lot.holds.size() == limits::kHoldsPerLot;
  const std::uint32_t number = add_hold(
      book, lot, HoldCause{HoldKind::kWaferResults, unresolved.station},
      fmt::format("wafers not processed at step {} by {}: {}; check them, then use cohort lots "
                  "resolve or cohort lots scrap, with --slots for single wafers",
                  unresolved.step, unresolved.station, wafers));
  unresolved.hold = is_shared ? 0 : number;
}

/// Ends the wafers' hold, unless it has been combined with other reasons.
void end_unresolved_hold(const Book& book, Lot& lot, const std::string& why) {
  const auto hold = std::ranges::find(lot.holds, lot.unresolved.hold, &Hold::number);
  if (hold == lot.holds.end()) return;
  add_note(book, lot, NoteKind::kRelease,
           {hold->reason, why, hold->number, lot.unresolved.station});
  lot.holds.erase(hold);
}

/// Removes the wafers that `is_settled` selects, and replaces the hold with one for the others.
void settle_wafers(const Book& book, Lot& lot, const auto& is_settled, const std::string& why) {
  if (std::erase_if(lot.unresolved.wafers, is_settled) == 0) return;
  end_unresolved_hold(book, lot, why);
  if (!lot.unresolved.wafers.empty())
    return hold_unresolved(book, lot, describe_unresolved(lot.unresolved.wafers));
  lot.unresolved = {};
}

/// Returns the unresolved wafers in the command's slots, or all of them if it names none.
Result<std::vector<WaferRecord>> select_unresolved(const Lot& lot, const ResolveLot& resolve) {
  std::vector<WaferRecord> chosen = lot.unresolved.wafers;
  if (resolve.from_slots.empty()) return chosen;
  std::erase_if(chosen, [&resolve](const WaferRecord& each) {
    return std::ranges::count(resolve.from_slots, each.wafer.slot) == 0;
  });
  if (chosen.size() == resolve.from_slots.size()) return chosen;
  return invalid(cause::kSlotsInvalid,
                 "cannot resolve these slots of lot {}: name only unresolved slots, each once ({})",
                 lot.id, describe_unresolved(lot.unresolved.wafers));
}

Result<void> accept_wafers(Change& change, Lot& lot, const std::vector<WaferRecord>& chosen,
                           const std::string& reason) {
  const Book& book = change.book;
  const UnresolvedWafers& unresolved = lot.unresolved;
  const Hold hold{unresolved.hold, {}, 0, HoldCause{HoldKind::kWaferResults}};
  if (auto allowed = check_release(change, lot, hold, reason); !allowed) return allowed;
  add_note(book, lot, NoteKind::kWaiver,
           {fmt::format("step {} is resolved as done ({})", unresolved.step,
                        describe_unresolved(chosen)),
            reason, unresolved.hold, unresolved.station});
  const auto is_chosen = [&chosen](const WaferRecord& each) {
    return std::ranges::count(chosen, each) > 0;
  };
  settle_wafers(book, lot, is_chosen, reason);
  return {};
}

/// Sends all wafers of the lot back to the step, on a new pass. Requires: all are unresolved.
void repeat_unresolved_step(Change& change, Lot& lot, const std::string& reason) {
  const Book& book = change.book;
  const UnresolvedWafers unresolved = lot.unresolved;
  add_note(book, lot, NoteKind::kCorrection,
           {fmt::format("step {} is resolved as not done ({})", unresolved.step,
                        describe_unresolved(unresolved.wafers)),
            reason, unresolved.hold, unresolved.station});
  settle_wafers(book, lot, [](const WaferRecord&) { return true; }, reason);
  for (Hold& hold : lot.holds) {
    if (hold.at_step <= lot.step) hold.at_step = 0;  // A hold that is in effect stays in effect.
  }
  apply_rework(book, lot, {lot.step, unresolved.step, {}, 0});
  ++lot.pass;
  lot.step = unresolved.step;
  update_rules(book, lot);
  queue_for_next_step(book, lot);
  apply_pending_holds(change, lot);
}

Result<void> repeat_wafers(Change& change, Lot& lot, const std::vector<WaferRecord>& chosen,
                           const std::string& reason) {
  Book& book = change.book;
  const std::uint16_t step = lot.unresolved.step;
  if (lot.pass != lot.unresolved.pass) {
    return refused(cause::kStepInvalid,
                   "lot {} has been reworked or rerouted since step {}; use cohort lots split and "
                   "cohort lots rework, then resolve the wafers with --done",
                   lot.id, step);
  }
  if (!has_room_for_pass(book, lot)) {
    return limit_exceeded<texts::kReworkLimit>(cause::kReworkLimit, book, lot.id, lot.pass);
  }
  if (auto allowed = check_end_of_holds(change, lot, reason, HoldKind::kWaferResults); !allowed)
    return allowed;
  if (chosen.size() == lot.wafers.size()) {
    repeat_unresolved_step(change, lot, reason);
    return {};
  }
  SplitLot split{lot.id, 0, {}, reason};
  split.from_slots.reserve(chosen.size());
  for (const WaferRecord& each : chosen) split.from_slots.push_back(each.wafer.slot);
  if (auto done = carry_out(change, split); !done) return done;
  Lot& child = book.active.at(change.applied.released.back());
  repeat_unresolved_step(change, child, reason);
  if (child.state != LotState::kHeld) std::erase(change.applied.held, child.id);
  change.applied.notice =
      fmt::format("the wafers are now lot {}, in carrier {}, and repeat step {}", child.id,
                  carrier_name(child), step);
  return {};
}

}  // namespace

void record_wafer_outcomes(const Book& book, Lot& lot, const OrderDone& done) {
  const std::vector<stations::LotOutcomes>& lots = done.results.outcomes;
  const auto own = std::ranges::find(lots, lot.id, &stations::LotOutcomes::lot);
  if (own == lots.end()) return;
  StepRecord& record = lot.history.back();
  UnresolvedWafers unresolved{{}, lot.step, lot.pass, record.station};
  for (const Wafer& wafer : lot.wafers) {
    const auto reported = std::ranges::find(own->wafers, wafer.slot, &stations::SlotOutcome::slot);
    if (reported == own->wafers.end()) continue;
    record.outcomes.push_back({wafer, reported->outcome});
    if (needs_decision(reported->outcome)) unresolved.wafers.push_back(record.outcomes.back());
  }
  if (unresolved.wafers.empty()) return;
  // Only a track-out that was undone can have left a hold.
  end_unresolved_hold(book, lot, "the step was tracked out again");
  lot.unresolved = std::move(unresolved);
  std::string wafers = stations::describe_bad_wafers(*own);
  const auto skipped =
      std::ranges::count(record.outcomes, stations::WaferOutcome::kSkipped, &WaferRecord::outcome);
  if (skipped == std::ssize(lot.wafers))
    wafers += " (if the tool never reports wafers, set job.count_wafers = false in its profile)";
  hold_unresolved(book, lot, wafers);
}

void drop_absent_unresolved(Change& change, Lot& lot) {
  const Book& book = change.book;
  const auto is_absent = [&lot](const WaferRecord& each) {
    return std::ranges::count(lot.wafers, each.wafer) == 0;
  };
  if (std::ranges::none_of(lot.unresolved.wafers, is_absent)) return;
  settle_wafers(book, lot, is_absent, "wafers have left the lot");
  let_go(book, lot);
  if (lot.wafers.empty() || !book.active.contains(lot.id)) return;
  (lot.state == LotState::kHeld ? change.applied.held : change.applied.resumed).push_back(lot.id);
}

void on_hold_released(const Book& book, Lot& lot, std::uint32_t number) {
  if (number == lot.unresolved.hold) lot.unresolved = {};
  if (lot.unresolved.wafers.empty()) return;
  if (std::ranges::count(lot.holds, lot.unresolved.hold, &Hold::number) == 0)
    hold_unresolved(book, lot, describe_unresolved(lot.unresolved.wafers));
}

Result<void> resolve_wafers(Change& change, const ResolveLot& resolve) {
  Book& book = change.book;
  const auto found = find_idle(book, resolve.lot, resolve.reason);
  if (!found) return std::unexpected(found.error());
  Lot& lot = **found;
  if (!resolve.at.empty()) {
    return invalid(cause::kAreaInvalid,
                   "lot {} is held for its wafers, not for a transfer; use --done or --not-done",
                   lot.id);
  }
  const auto chosen = select_unresolved(lot, resolve);
  if (!chosen) return std::unexpected(chosen.error());
  Result<void> done = resolve.done ? accept_wafers(change, lot, *chosen, resolve.reason)
                                   : repeat_wafers(change, lot, *chosen, resolve.reason);
  if (!done) return done;
  book.manual.undo_points.erase(lot.id);
  let_go(book, lot);
  change.applied.resumed.clear();  // The command itself implies that news.
  std::erase(change.applied.held, lot.id);
  if (lot.state == LotState::kHeld) change.applied.held.push_back(lot.id);
  return {};
}

}  // namespace cohort::services::dispatch
