#include "services/plant_book/rules/late_entries.h"

#include <algorithm>

#include "platform/base/instrument.h"
#include "platform/base/text.h"
#include "services/plant_book/rules/holds.h"
#include "services/plant_book/types/hold_facts.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::dispatch {
namespace {

/// Returns the period of a hold up to now. It is empty if the hold has not begun, or if a late
/// entry is checked for the hold's cause anyway.
PastRestriction period_of(const Book& book, const Lot& lot, const Hold& hold) {
  if (hold.at_step > lot.step || hold_cause(hold).kind == HoldKind::kQueueTime) return {};
  const auto note = std::ranges::find_if(lot.notes, [&hold](const LotNote& each) {
    return each.kind == NoteKind::kHold && each.hold == hold.number;
  });
  // If the note is archived, the hold is older than all that the book has of the lot.
  PlantTime from_ms = note == lot.notes.end() ? 0 : note->at_ms;
  if (hold.at_step != 0) from_ms = std::max(from_ms, last_completed_ms(lot));
  return {from_ms, book.now_ms,
          cut_text("the lot was on hold: " + hold.reason, limits::kReasonBytes)};
}

}  // namespace

bool keeps_past_restrictions(const Book& book, const BookStation& tool) {
  return (tool.is_manual || book.model.has_manual_transport) &&
         book.rules().has(feature::kPastRestrictions) && !COHORT_MUTANT("past_restrictions_lost");
}

void remember_hold(const Book& book, Lot& lot, const Hold& hold) {
  if (!book.rules().has(feature::kPastRestrictions) || COHORT_MUTANT("past_holds_lost")) return;
  std::erase_if(lot.past_holds,
                [&lot](const PastRestriction& old) { return old.until_ms < last_started_ms(lot); });
  remember(lot.past_holds, period_of(book, lot, hold));
}

void remember_restriction(Book& book, std::size_t family, const PastRestriction& restriction) {
  for (const std::size_t index : book.stations.of_family(family)) {
    if (!keeps_past_restrictions(book, book.stations[index])) continue;
    remember(book.stations.edit(index).past_restrictions, restriction);
  }
}

bool was_edited_since(const Book& book, const BookStation& tool, const Lot& lot, PlantTime at_ms) {
  return std::ranges::any_of(tool.past_restrictions, [&](const PastRestriction& each) {
    return each.is_edit && at_ms < each.until_ms &&
           (each.subject.empty() || each.subject == book.recipe_of(lot).name);
  });
}

Result<void> check_past_restrictions(const Book& book, const BookStation& tool, const Lot& lot,
                                     PlantTime at_ms) {
  std::vector<PastRestriction> all = lot.past_holds;
  for (const Hold& hold : lot.holds) {
    all.push_back(period_of(book, lot, hold));
    if (all.back().until_ms != 0) ++all.back().until_ms;  // It still applies.
  }
  all.insert(all.end(), tool.past_restrictions.begin(), tool.past_restrictions.end());
  const std::string& mask = book.route_of(lot).spec_at(lot.step).mask;
  for (const auto& [from_ms, until_ms, text, subject, is_edit] : all) {
    const bool is_relevant =
        subject.empty() || subject == book.recipe_of(lot).name || subject == mask;
    if (!is_relevant || at_ms < from_ms || at_ms >= until_ms) continue;
    return refused(cause::kLotNotReady, "{}",
                   text.empty() ? "the state of the lot or tool at that time is unknown" : text);
  }
  return {};
}

void hold_for_review(const Book& book, Lot& lot, const std::string& station, std::string reason) {
  const auto earlier = std::ranges::find_if(
      lot.holds, [](const Hold& hold) { return hold_cause(hold).kind == HoldKind::kLateEntry; });
  const bool is_shared = earlier != lot.holds.end() && earlier->number == lot.question.hold;
  if (earlier != lot.holds.end() && !is_shared && book.rules().has(feature::kPastRestrictions)) {
    // The hold gets a new number, so that a release that was meant for the old one does not end it.
    reason += "; " + earlier->reason;
    lot.holds.erase(earlier);
  }
  add_hold(book, lot, HoldCause{HoldKind::kLateEntry, station}, reason);
}

}  // namespace cohort::services::dispatch
