#include "services/plant_book/rules/wafers.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <utility>

#include "platform/base/assert.h"
#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "services/plant_book/rules/attributes.h"
#include "services/plant_book/rules/closed_lots.h"
#include "services/plant_book/rules/derived_rules.h"
#include "services/plant_book/rules/holds.h"
#include "services/plant_book/rules/level4_copied_rules.h"
#include "services/plant_book/rules/load_ports.h"
#include "services/plant_book/rules/lot_ids.h"
#include "services/plant_book/rules/lots.h"
#include "services/plant_book/rules/records.h"
#include "services/plant_book/rules/route_change.h"
#include "services/plant_book/rules/routes.h"
#include "services/plant_book/rules/track_out.h"
#include "services/plant_book/rules/wafer_results.h"
#include "services/plant_book/state/stockers.h"
#include "services/plant_book/state/wafer_groups.h"
#include "services/plant_book/types/hold_facts.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::dispatch {
namespace {

/// Takes `count` wafers from the last slot on; with 0 those in `slots`, or all. Errors:
/// kInvalidArgument: the lot has not so many, or a slot is empty or named twice.
Result<std::vector<Wafer>> take_wafers(const Book& book, Lot& lot, std::uint32_t count,
                                       const std::vector<std::uint8_t>& from_slots) {
  std::set<std::uint8_t> slots(from_slots.begin(), from_slots.end());
  const std::size_t named = from_slots.empty() ? lot.wafers.size() : from_slots.size();
  const std::size_t wanted = count > 0 ? count : named;
  if (wanted > lot.wafers.size()) {
    return invalid(cause::kWaferCountInvalid, "lot {} has only {} wafers", lot.id,
                   lot.wafers.size());
  }
  if (from_slots.empty()) {
    for (std::size_t i = lot.wafers.size() - wanted; i < lot.wafers.size(); ++i) {
      slots.insert(lot.wafers[i].slot);
    }
  }
  std::vector<Wafer> taken;
  std::vector<Wafer> left;
  for (const Wafer& wafer : lot.wafers) {
    (slots.contains(wafer.slot) ? taken : left).push_back(wafer);
  }
  if (taken.size() != wanted) {
    return invalid<texts::kBadSlots>(cause::kSlotsInvalid, book, carrier_name(lot));
  }
  lot.wafers = std::move(left);
  return taken;
}

/// Puts each wafer into its own slot if that is free, else into the lowest free one. Requires:
/// there is room.
void put_wafers(const Book& book, Lot& lot, std::vector<Wafer> wafers) {
  std::set<std::uint8_t> full;
  for (const Wafer& wafer : lot.wafers) full.insert(wafer.slot);
  if (book.rules().has(feature::kGenealogy) && !COHORT_MUTANT("merge_moves_slots")) {
    for (const Wafer& wafer : std::exchange(wafers, {})) {
      (full.insert(wafer.slot).second ? lot.wafers : wafers).push_back(wafer);
    }
  }
  for (Wafer& wafer : wafers) {
    for (wafer.slot = 1; full.contains(wafer.slot);) ++wafer.slot;
    COHORT_ASSERT(wafer.slot <= limits::kWafersPerLot, "the carrier must have a free slot");
    full.insert(wafer.slot);
    lot.wafers.push_back(wafer);
  }
  std::ranges::sort(lot.wafers, {}, &Wafer::slot);
}

/// Formats the slots of wafers for a note, such as "slot 3" or "slots 3, 7".
std::string format_wafer_slots(const std::vector<Wafer>& wafers) {
  std::vector<int> numbers;
  numbers.reserve(wafers.size());
  for (const Wafer& wafer : wafers) numbers.push_back(wafer.slot);
  return fmt::format("{} {}", numbers.size() == 1 ? "slot" : "slots", fmt::join(numbers, ", "));
}

/// The first free name of "LOT-1", "LOT-2" ...
std::string child_name(const Book& book, const std::string& parent) {
  for (std::uint32_t number = 1;; ++number) {
    std::string name = generated_name(book, parent, fmt::format("-{}", number));
    if (!is_name_used(book, name) && !is_own_id(book, name)) return name;
  }
}

Result<void> check_dedications_agree(const Lot& into, const Lot& from) {
  for (const auto& [step, tool] : from.flow.dedications) {
    const auto own = into.flow.dedications.find(step);
    if (step < into.step || own == into.flow.dedications.end() || own->second == tool) continue;
    return refused(
        cause::kMergeMismatch,
        "cannot merge lots {0} and {1}: their step {2} is dedicated to {3} and {4}; to override, "
        "run: cohort lots dedicate {0} --step {2} --clear --reason TEXT",
        from.id, into.id, step, tool, own->second);
  }
  return {};
}

bool has_equal_hold(const Book& book, const Lot& lot, const Hold& hold) {
  const bool ignores_step =
      !book.rules().has(feature::kGenealogy) || COHORT_MUTANT("merge_drops_hold");
  return std::ranges::any_of(lot.holds, [&](const Hold& own) {
    return own.reason == hold.reason && hold_cause(own).kind == hold_cause(hold).kind &&
           (ignores_step || own.at_step == hold.at_step);
  });
}

Result<void> check_merge_limits(const Book& book, const Lot& into, const Lot& from) {
  std::size_t holds = into.holds.size();
  for (const Hold& hold : from.holds) {
    if (!has_equal_hold(book, into, hold)) ++holds;
  }
  if (holds > limits::kHoldsPerLot) {
    return limit_exceeded(
        cause::kHoldLimit,
        "cannot merge lot {} into {}: it would have {} holds, more than {}; release some first",
        from.id, into.id, holds, limits::kHoldsPerLot);
  }
  const std::size_t wafers = into.wafers.size() + from.wafers.size() + into.genealogy.scraps.size();
  if (wafers <= limits::kMaxTrackedWafers) return {};
  return limit_exceeded(
      cause::kWaferCountInvalid,
      "cannot merge lot {0} into {1}: with its scrapped wafers it would have {2}, more than {3}; "
      "merge {1} into {0} instead",
      from.id, into.id, wafers, limits::kMaxTrackedWafers);
}

/// Returns copies of the two lots. If a private route is involved, they are moved to a common
/// route.
Result<std::pair<Lot, Lot>> lots_to_merge(const Book& book, const Lot& from, const Lot& into) {
  const bool has_private_route = is_private(book.route_of(from)) || is_private(book.route_of(into));
  if (from.route == into.route || from.product != into.product || !has_private_route) {
    return std::pair(from, into);
  }
  return align_for_merge(book, from, into);
}

Result<void> check_merge(const Book& book, const Lot& gone, const Lot& whole) {
  const bool alike = gone.id != whole.id && gone.product == whole.product &&
                     gone.step == whole.step &&
                     (gone.area == whole.area || book.model.has_manual_transport);
  if (!alike) {
    return refused<texts::kLotsNotMergeable>(cause::kMergeMismatch, book, gone.id, whole.id);
  }
  if (gone.route != whole.route) {
    return refused(cause::kMergeMismatch,
                   "lots {} and {} cannot be merged: one is on {}, the other on {}", gone.id,
                   whole.id, route_text(book, gone), route_text(book, whole));
  }
  for (const Lot* const lot : {&gone, &whole}) {
    if (lot->unresolved.wafers.empty()) continue;
    return refused(cause::kResolveRequired,
                   "lot {0} has failed or skipped wafers; first run: cohort lots resolve {0}",
                   lot->id);
  }
  if (gone.state == LotState::kHeld && whole.state != LotState::kHeld) {
    return refused(
        cause::kMergeMismatch,
        "lot {} is on hold and lot {} is not: hold {} too, or release the hold of {} first",
        gone.id, whole.id, whole.id, gone.id);
  }
  const std::size_t wafers = gone.wafers.size() + whole.wafers.size();
  if (wafers > limits::kWafersPerLot) {
    return limit_exceeded<texts::kTooManyWafers>(cause::kWaferCountInvalid, book,
                                                 limits::kWafersPerLot, wafers);
  }
  if (!book.rules().has(feature::kGenealogy)) return {};
  if (auto fits = check_merge_limits(book, whole, gone); !fits) return fits;
  return check_dedications_agree(whole, gone);
}

/// Carries the urgency and the past of `from` over. Requires: its wafers have not been moved yet.
void record_merge(Book& book, Lot& into, const Lot& from) {
  ++book.counters.genealogy.lots_merged;
  if (!COHORT_MUTANT("merge_drops_priority")) {
    into.priority = std::max(into.priority, from.priority);
    into.due_ms = std::min(into.due_ms, from.due_ms);
  }
  if (book.product_of(into).is_test_wafers) {
    into.earlier.stations.insert(from.earlier.stations.begin(), from.earlier.stations.end());
    for (const StepRecord& done : from.history) into.earlier.stations.insert(done.station);
  }
  if (COHORT_MUTANT("merge_forgets_history")) return;
  for (const Wafer& wafer : from.wafers) {
    into.genealogy.merges.push_back({wafer, from.id, from.serial, history_size(into)});
  }
}

void record_split(Book& book, Lot& parent, Lot& child) {
  ++book.counters.genealogy.lots_split;
  child.genealogy = {};
  for (WaferMerge& merge : std::exchange(parent.genealogy.merges, {})) {
    const bool leaves = std::ranges::any_of(
        child.wafers, [&merge](const Wafer& wafer) { return wafer.is_same(merge.wafer); });
    (leaves ? child : parent).genealogy.merges.push_back(std::move(merge));
  }
}

/// Moves the IDs of the child's wafers to the child, which needs a box of its own.
void split_ids(Lot& parent, Lot& child) {
  child.ids = {};
  for (WaferId& id : std::exchange(parent.ids.wafers, {})) {
    const bool leaves = std::ranges::any_of(
        child.wafers, [&id](const Wafer& wafer) { return wafer.is_same({id.lot, id.number}); });
    (leaves ? child : parent).ids.wafers.push_back(std::move(id));
  }
}

/// Leaves the new carrier of a split outside a full stocker. Requires: `child` is not in the book.
void wait_for_stocker_place(Change& change, Lot& child) {
  change.queues.update(change.book);
  const Places* const places = change.queues.places().stocker(child.area);
  if (places == nullptr || places->free() > 0 || COHORT_MUTANT("split_overfills_stocker")) return;
  (child.state == LotState::kHeld ? child.held_in : child.state) = LotState::kAwaitingMove;
}

void record_scrap(Book& book, Lot& lot, const std::vector<Wafer>& wafers, const std::string& reason,
                  const std::string& station) {
  book.counters.genealogy.wafers_scrapped += wafers.size();
  if (lot.wafers.empty()) ++book.counters.genealogy.lots_scrapped;
  if (COHORT_MUTANT("scrap_not_recorded")) return;
  for (const Wafer& wafer : wafers) {
    lot.genealogy.scraps.push_back(
        {wafer, lot.step, history_size(lot), book.now_ms, reason, station});
  }
}

/// `station` is that of the step during which the wafers broke, if any. Traces need it.
Result<void> scrap_wafers(Change& change, Lot& lot, const ScrapWafers& scrap,
                          const std::string& station = {}) {
  Book& book = change.book;
  const auto broken = take_wafers(book, lot, scrap.wafers, scrap.from_slots);
  if (!broken) return std::unexpected(broken.error());
  if (book.rules().has(feature::kGenealogy))
    record_scrap(book, lot, *broken, scrap.reason, station);
  if (book.rules().has(feature::kLotRecords)) change.applied.scrapped_wafers = std::ssize(*broken);
  add_note(
      book, lot, NoteKind::kScrap,
      {fmt::format("{} of lot {}", format_wafer_slots(*broken), lot.id), scrap.reason, 0, station});
  return {};
}

/// The lot stays finished, because it has been counted as an out.
Result<void> scrap_finished_wafers(Change& change, const ScrapWafers& scrap) {
  if (auto valid = check_reason(change.book, scrap.reason); !valid) return valid;
  return amend_finished_lot(change, scrap.lot, [&](Lot& lot) -> Result<void> {
    if (auto done = scrap_wafers(change, lot, scrap); !done || !lot.wafers.empty()) return done;
    for (const Hold& hold : std::exchange(lot.holds, {}))
      add_note(change.book, lot, NoteKind::kRelease, {hold.reason, scrap.reason, hold.number});
    lot.facts.awaits_shipment = false;
    return {};
  });
}

/// Finds an idle lot, or one in a step that people track out. If that step would lose its last
/// wafer, ends it as unfinished.
Result<Lot*> find_scrappable(Change& change, const ScrapWafers& scrap) {
  Book& book = change.book;
  const Lot* const known = book.lot(scrap.lot);
  if (!book.rules().has(feature::kLotRecords) || known == nullptr || known->order == 0 ||
      !book.manual.open_steps.contains(scrap.lot)) {
    return find_idle(book, scrap.lot, scrap.reason);
  }
  if (auto valid = check_reason(book, scrap.reason); !valid) return std::unexpected(valid.error());
  Lot rest = *known;
  const auto broken = take_wafers(book, rest, scrap.wafers, scrap.from_slots);
  if (!broken) return std::unexpected(broken.error());
  Lot& lot = book.active.at(scrap.lot);
  if (!rest.wafers.empty()) {
    const auto is_broken = [&broken](const auto& each) {
      return std::ranges::count(*broken, each.slot, &Wafer::slot) > 0;
    };
    stations::JobResults& reported = book.manual.open_steps.at(lot.id).tool_results;
    for (auto& entry : reported.entries) std::erase_if(entry.wafers, is_broken);
    for (auto& outcomes : reported.outcomes) std::erase_if(outcomes.wafers, is_broken);
    return &lot;
  }
  const AbortStep abort{.lot = lot.id, .step = lot.step, .reason = scrap.reason};
  if (auto aborted = carry_out(change, abort); !aborted) return std::unexpected(aborted.error());
  const std::string station = lot.question.station;
  const std::uint32_t hold = lot.question.hold;
  close_question(book, lot);
  record_unfinished_job(book, lot, station, scrap.reason);
  lot.notes.back().hold = hold;
  std::erase(change.applied.held, lot.id);
  return &lot;
}

}  // namespace

std::vector<Wafer> new_wafers(std::uint64_t lot) {
  std::vector<Wafer> wafers;
  for (std::uint8_t number = 1; number <= limits::kWafersPerLot; ++number) {
    wafers.push_back({lot, number, number});
  }
  return wafers;
}

std::string carrier_name(std::uint32_t carrier) {
  return fmt::format("C{:04}", carrier);
}

std::string carrier_name(const Lot& lot) {
  return lot.ids.box.empty() ? carrier_name(lot.carrier) : lot.ids.box;
}

std::string format_slots(const Lot& lot) {
  std::string text;
  for (std::size_t first = 0; first < lot.wafers.size();) {
    std::size_t last = first;
    while (last + 1 < lot.wafers.size() && lot.wafers[last + 1].slot == lot.wafers[last].slot + 1)
      ++last;
    text += fmt::format("{}{}", text.empty() ? "" : " ", lot.wafers[first].slot);
    if (last > first) text += fmt::format("-{}", lot.wafers[last].slot);
    first = last + 1;
  }
  return text;
}

std::string wafer_name(const Book& book, const Lot& lot, const Wafer& wafer) {
  const std::string_view id = lot.ids.find(wafer);
  return id.empty() ? wafer_name(book, wafer) : std::string(id);
}

std::string wafer_name(const Book& book, const Wafer& wafer) {
  for (const auto* lots : {&book.active, &book.past}) {
    const auto found = std::ranges::find_if(
        *lots, [&wafer](const auto& entry) { return entry.second.serial == wafer.lot; });
    if (found != lots->end()) return fmt::format("{}.{:02}", found->first, wafer.number);
  }
  const auto origin = book.archive.origins.find(wafer.lot);
  if (origin != book.archive.origins.end()) {
    return fmt::format("{}.{:02}", origin->second, wafer.number);
  }
  return fmt::format("lot {}.{:02}", wafer.lot, wafer.number);
}

Result<void> carry_out(Change& change, const SplitLot& split) {
  Book& book = change.book;
  const auto found = find_idle(book, split.lot, split.reason);
  if (!found) return std::unexpected(found.error());
  Lot& lot = **found;
  const std::string name = split.child.empty() ? child_name(book, lot.id) : split.child;
  if (auto fresh = check_new_lot(book, name); !fresh) return fresh;
  if (auto room = check_capacity(book, 1); !room) return room;
  auto gone = take_wafers(change.book, lot, split.wafers, split.from_slots);
  if (!gone) return std::unexpected(gone.error());
  if (lot.wafers.empty()) {
    lot.wafers = std::move(*gone);
    return invalid(cause::kWaferCountInvalid, "lot {} has {} wafers; 1 to {} can be split off",
                   lot.id, lot.wafers.size(), lot.wafers.size() - 1);
  }
  book.manual.undo_points.erase(lot.id);
  outdate_bases(book);
  add_note(book, lot, NoteKind::kSplit,
           {fmt::format("{} of lot {} to lot {}", format_wafer_slots(*gone), lot.id, name),
            split.reason});
  Lot child = lot;
  child.id = name;
  child.serial = ++book.counters.lots_released;
  child.parent = lot.id;
  child.wafers = std::move(*gone);
  child.carrier = take_carrier(book);
  child.ports = {};
  split_ids(lot, child);
  for (Lot* const part : {&lot, &child}) {
    drop_absent_wafers(*part);
    update_rules(book, *part);
    drop_absent_unresolved(change, *part);
  }
  request_move_if_needed(book, child);
  if (book.rules().has(feature::kGenealogy)) {
    record_split(book, lot, child);
    wait_for_stocker_place(change, child);
  }
  if (child.state == LotState::kHeld) change.applied.held.push_back(name);
  inherit_steps(change, child, lot);
  book.active.emplace(name, std::move(child));
  change.applied.released.push_back(name);
  return {};
}

Result<void> carry_out(Change& change, const MergeLot& merge) {
  const auto from = find_idle(change.book, merge.lot, merge.reason);
  if (!from) return std::unexpected(from.error());
  const auto into = find_idle(change.book, merge.into, merge.reason);
  if (!into) return std::unexpected(into.error());
  auto aligned = lots_to_merge(change.book, **from, **into);
  if (!aligned) return std::unexpected(aligned.error());
  const Lot& gone = aligned->first;
  if (auto valid = check_merge(change.book, gone, aligned->second); !valid) return valid;
  Lot& whole = **into;
  const bool changes_route = whole.route != aligned->second.route;
  whole = std::move(aligned->second);
  if (changes_route) {
    add_note(change.book, whole, NoteKind::kCorrection,
             {fmt::format("the merge with lot {} returns the lot to {}", gone.id,
                          route_text(change.book, whole)),
              merge.reason});
  }
  if (change.book.rules().has(feature::kGenealogy)) record_merge(change.book, whole, gone);
  change.book.manual.undo_points.erase(whole.id);
  outdate_bases(change.book);
  merge_attributes(change, whole, gone);
  for (const Wafer& wafer : gone.wafers) {
    const std::string_view id = gone.ids.find(wafer);
    if (!id.empty()) whole.ids.wafers.push_back({wafer.lot, wafer.number, std::string(id)});
  }
  add_note(
      change.book, whole, NoteKind::kMerge,
      {fmt::format("{} of lot {} into lot {}", format_wafer_slots(gone.wafers), gone.id, whole.id),
       merge.reason});
  put_wafers(change.book, whole, gone.wafers);
  for (const PastRestriction& hold : gone.past_holds) remember(whole.past_holds, hold);
  if (change.book.rules().has(feature::kDerivedRules)) {
    merge_groups(whole, gone);
    update_rules(change.book, whole);
  } else {
    level4::merge_rules(whole, gone);
  }
  for (const Hold& hold : gone.holds) {
    const bool is_there = has_equal_hold(change.book, whole, hold);
    if (!is_there) add_hold(change.book, whole, hold.cause, hold.reason, hold.at_step);
  }
  (*from)->wafers.clear();
  (*from)->into = whole.id;
  end_lot(change.book, **from, LotEvent::kMerge, merge.reason);
  return {};
}

Result<void> carry_out(Change& change, const ScrapWafers& scrap) {
  if (may_await_shipment(change.book, scrap.lot)) return scrap_finished_wafers(change, scrap);
  const Lot* const known = change.book.lot(scrap.lot);
  const auto order = change.book.orders.find(known == nullptr ? 0 : known->order);
  const std::string station = order == change.book.orders.end() ? "" : order->second.station;
  const auto found = find_scrappable(change, scrap);
  if (!found) return std::unexpected(found.error());
  Lot& lot = **found;
  if (auto done = scrap_wafers(change, lot, scrap, station); !done) return done;
  change.book.manual.undo_points.erase(lot.id);
  drop_absent_wafers(lot);
  update_rules(change.book, lot);
  drop_absent_unresolved(change, lot);
  if (lot.wafers.empty()) end_lot(change.book, lot, LotEvent::kScrap, scrap.reason);
  return {};
}

}  // namespace cohort::services::dispatch
