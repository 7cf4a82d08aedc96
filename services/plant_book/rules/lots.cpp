#include "services/plant_book/rules/lots.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>

#include "platform/base/assert.h"
#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "platform/base/time_text.h"
#include "services/plant_book/rules/attributes.h"
#include "services/plant_book/rules/holds.h"
#include "services/plant_book/rules/level4_copied_rules.h"
#include "services/plant_book/rules/load_ports.h"
#include "services/plant_book/rules/lot_flow.h"
#include "services/plant_book/rules/lot_ids.h"
#include "services/plant_book/rules/queue_time.h"
#include "services/plant_book/rules/records.h"
#include "services/plant_book/rules/recovery.h"
#include "services/plant_book/rules/release_plan.h"
#include "services/plant_book/rules/rules.h"
#include "services/plant_book/rules/track_in_checks.h"
#include "services/plant_book/rules/wafers.h"
#include "services/plant_book/rules/working_time.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::dispatch {
namespace {

bool is_within_plan(const Book& book, PlantTime at_ms) {
  return at_ms >= book.now_ms - limits::kPlanAhead && at_ms <= book.now_ms + limits::kPlanAhead;
}

bool has_wafer_id(const LotIds& ids, const std::string& id) {
  return std::ranges::find(ids.wafers, id, &WaferId::id) != ids.wafers.end();
}

Result<void> check_start_options(const Book& book, const ReleaseLots& release) {
  const auto& [wafers, due_in_ms, step] = release.options;
  if (wafers > limits::kWafersPerLot) {
    return invalid(cause::kWaferCountInvalid, "cannot start a lot of {} wafers; allowed: 1 to {}",
                   wafers, limits::kWafersPerLot);
  }
  if (due_in_ms < -limits::kPlanAhead || due_in_ms > limits::kPlanAhead ||
      (release.due_ms != 0 && !is_within_plan(book, release.due_ms))) {
    return invalid(cause::kDueDateInvalid, "the due date must be within {} weeks of now",
                   limits::kPlanAhead / stations::kPlantWeek);
  }
  const stations::Route& route = book.model.route_of(*book.model.product(release.product));
  if (step > route.steps.size() || route.rework_origin(step) != 0) {
    return invalid(
        cause::kStepInvalid,
        "cannot start a lot at step {} of route {}; allowed: 1 to {}, except rework steps", step,
        route.name, route.steps.size());
  }
  return {};
}

Result<void> check_start_time(const Book& book, const ReleaseLots& release) {
  if (!release.at_ms)
    return release.reason.empty() ? Result<void>() : check_reason(book, release.reason);
  if (*release.at_ms < book.now_ms - limits::kPlanAhead) {
    return invalid(cause::kTimeInvalid, "the start must be within the last {} weeks",
                   limits::kPlanAhead / stations::kPlantWeek);
  }
  return check_late_entry(book, *release.at_ms, *release.at_ms, release.reason);
}

}  // namespace

Result<void> carry_out(Change& change, const ReleaseLots& given) {
  Book& book = change.book;
  const ReleaseLots release = allow_for_clock_lag(book, given);
  if (book.model.product(release.product) == nullptr) {
    const auto names = book.model.products | std::views::transform(&stations::Product::name);
    return invalid<texts::kUnknownProduct>(cause::kProductUnknown, book, release.product,
                                           fmt::join(names.begin(), names.end(), ", "));
  }
  const std::uint32_t max_count = change.book.rules().has(feature::kLargeStarts)
                                      ? limits::kLotsPerRelease
                                      : limits::kLotsPerReleaseAtFirst;
  if (release.count < 1 || release.count > max_count) {
    return invalid<texts::kBadLotCount>(cause::kLotCountInvalid, book, release.count, max_count);
  }
  if (!release.lot.empty()) {
    if (release.count != 1)
      return invalid<texts::kNameNeedsSingleLot>(cause::kLotCountInvalid, book);
    if (auto fresh = check_new_lot(book, release.lot); !fresh) return fresh;
  }
  if (auto valid = check_start_options(book, release); !valid) return valid;
  if (auto valid = check_start_time(book, release); !valid) return valid;
  const auto attributes = with_attributes({}, release.attributes);
  if (!attributes) return std::unexpected(attributes.error());
  const auto ids = check_start_ids(book, release);
  if (!ids) return std::unexpected(ids.error());
  if (auto room = check_capacity(book, release.count); !room) return room;
  for (std::uint32_t i = 0; i < release.count; ++i) {
    std::string name = release.lot;
    while (name.empty() || has_wafer_id(*ids, name)) name = next_name(book, release.product);
    release_lot(change, name, release.product, release.at_ms.value_or(book.now_ms),
                release.options);
    Lot& lot = book.active.at(name);
    lot.priority = release.priority;
    lot.facts.attributes = *attributes;
    set_ids(book, lot, *ids);
    if (release.due_ms != 0) lot.due_ms = release.due_ms;
    if (release.at_ms) {
      add_note(book, lot, NoteKind::kCorrection,
               {"late entry: the lot was started at " + format_plant_time(*release.at_ms, true),
                release.reason});
    } else if (!release.reason.empty()) {
      add_note(book, lot, NoteKind::kComment, {release.reason});
    }
    start_open_zones(change, lot);
  }
  return {};
}

Result<void> carry_out(Change& change, const CancelLot& cancel) {
  Book& book = change.book;
  if (auto reason = check_reason(book, cancel.reason); !reason) return reason;
  const auto planned = std::ranges::find(book.plan, cancel.lot, &PlannedLot::lot);
  if (planned != book.plan.end()) {
    change.queues.on_plan_changed(book, planned->product, false);
    book.plan.erase(planned);
    return {};
  }
  const auto lot = find_active(book, cancel.lot);
  if (!lot) return std::unexpected(lot.error());
  if (!next_state((*lot)->state, LotEvent::kCancel)) {
    return refused(cause::kLotBusy,
                   "lot {} is {} and cannot be cancelled now; hold it, then cancel", cancel.lot,
                   to_string((*lot)->state));
  }
  const OpenQuestion& question = (*lot)->question;
  const bool history_is_open = question.order != 0 && question.to.empty();
  if (history_is_open && book.rules().has(feature::kGenealogy) &&
      !COHORT_MUTANT("cancel_drops_step")) {
    return refused(cause::kResolveRequired,
                   "the outcome of step {} of lot {} is unknown; first run: cohort lots resolve {}",
                   (*lot)->step, cancel.lot, cancel.lot);
  }
  if (auto verified = check_verified(book, **lot); !verified) return verified;
  if (auto allowed = check_end_of_holds(change, **lot, cancel.reason); !allowed) return allowed;
  end_lot(book, **lot, LotEvent::kCancel, cancel.reason);
  return {};
}

Result<void> carry_out(Change& change, const ExpediteLot& expedite) {
  const auto lot = find_active(change.book, expedite.lot);
  if (!lot) return std::unexpected(lot.error());
  const bool is_date_valid = expedite.due_ms == 0 || (expedite.due_ms >= change.book.now_ms &&
                                                      is_within_plan(change.book, expedite.due_ms));
  if (!is_date_valid || expedite.due_in_ms < 0 || expedite.due_in_ms > limits::kPlanAhead) {
    return invalid<texts::kBadDueDate>(cause::kDueDateInvalid, change.book);
  }
  if (expedite.priority) (*lot)->priority = *expedite.priority;
  if (expedite.due_in_ms > 0) (*lot)->due_ms = change.book.now_ms + expedite.due_in_ms;
  if (expedite.due_ms != 0) (*lot)->due_ms = expedite.due_ms;
  return {};
}

Result<void> carry_out(Change& change, const SetPolicy& set) {
  // Members on older releases do not support the newer dispatch rules. Reject those rules with the
  // same error message that the older members produce.
  Policy last = last_of(Policy());
  if (!change.book.rules().has(feature::kMoreDispatchRules)) last = Policy::kPlannedClock;
  if (!change.book.rules().has(feature::kPlannedClock)) last = Policy::kShortestRemaining;
  const auto policy = parse<Policy>(set.policy);
  if (!policy || *policy > last) {
    std::string known = all_words<Policy>();
    known.resize(known.find(to_string(last)) + to_string(last).size());
    return invalid<texts::kUnknownRule>(cause::kRuleUnknown, change.book, set.policy, known);
  }
  change.book.policy = *policy;
  return {};
}

Result<Lot*> find_active(Book& book, const std::string& id) {
  if (const auto found = book.active.find(id); found != book.active.end()) return &found->second;
  if (const auto found = book.past.find(id); found != book.past.end()) {
    return refused(cause::kLotClosed, "lot {} is {}", id, to_string(found->second.state));
  }
  if (is_retired_lot_name(book, id))
    return refused<texts::kLotArchived>(cause::kLotClosed, book, id);
  if (is_name_used(book, id))
    return refused<texts::kLotNotStarted>(cause::kLotNotStarted, book, id);
  return invalid(cause::kLotUnknown, "lot '{}' is unknown", id);
}

Result<Lot*> find_idle(Book& book, const std::string& id, const std::string& reason) {
  if (auto valid = check_reason(book, reason); !valid) return std::unexpected(valid.error());
  const auto lot = find_active(book, id);
  if (!lot) return lot;
  if (auto verified = check_verified(book, **lot); !verified) {
    return std::unexpected(verified.error());
  }
  const bool is_working = is_ordered((*lot)->state);
  if (!is_working && (*lot)->question.order == 0) return lot;
  return refused<texts::kLotBusy>(
      cause::kLotBusy, book, id,
      is_working ? to_string((*lot)->state) : format_text<texts::kAwaitingResolve>(book.level));
}

bool is_name_used(const Book& book, const std::string& id) {
  return book.lot(id) != nullptr || is_retired_lot_name(book, id) ||
         std::ranges::find(book.plan, id, &PlannedLot::lot) != book.plan.end();
}

Result<void> check_new_lot(const Book& book, const std::string& id) {
  const bool has_first_rule = !book.rules().has(feature::kLotNames);
  if (has_first_rule && !is_plain_name(id)) {
    return invalid(cause::kNameInvalid, "a lot's name is 1 to {} letters, digits, '-' or '_'",
                   limits::kNameBytes);
  }
  if (!is_lot_name(id)) {
    return invalid<texts::kBadLotName>(cause::kNameInvalid, book, limits::kNameBytes);
  }
  if (!is_name_used(book, id)) return check_not_an_id(book, id);
  return make_error(Errc::kAlreadyExists, format_text<texts::kLotExists>(book.level, id),
                    cause::kNameInUse);
}

Result<void> check_capacity(const Book& book, std::size_t more_lots) {
  const std::size_t ahead = book.plan.size() + book.active.size() + more_lots;
  if (ahead > limits::max_active_lots(book.level)) {
    return limit_exceeded<texts::kWipLimit>(cause::kWipLimit, book,
                                            limits::max_active_lots(book.level));
  }
  const bool has_archives = book.archive.rules.lots > 0;
  if (!has_archives && ahead + book.past.size() > limits::kLotsInBook) {
    return limit_exceeded<texts::kBookFull>(cause::kWipLimit, book, limits::kLotsInBook);
  }
  return {};
}

std::string generated_name(const Book& book, std::string_view stem, std::string_view suffix) {
  if (book.rules().has(feature::kValidation) && !COHORT_MUTANT("long_automatic_name")) {
    stem = stem.substr(0, limits::kNameBytes - suffix.size());
  }
  return fmt::format("{}{}", stem, suffix);
}

std::string next_name(Book& book, const std::string& product) {
  std::uint32_t& number = book.counters.last_number[product];
  while (true) {
    std::string name = generated_name(book, product, lot_name("", ++number));
    if (!is_name_used(book, name) && !has_lost_steps(book, name) && !is_own_id(book, name))
      return name;
  }
}

std::size_t start_size(const stations::Product& product, const ReleaseLots::Options& options) {
  if (options.wafers != 0) return options.wafers;
  return product.wafers != 0 ? product.wafers : limits::kWafersPerLot;
}

void release_lot(Change& change, const std::string& id, const std::string& product, PlantTime at_ms,
                 const ReleaseLots::Options& options) {
  Book& book = change.book;
  Lot lot;
  lot.id = id;
  lot.serial = ++book.counters.lots_released;
  lot.product = product;
  lot.wafers = new_wafers(lot.serial);
  lot.carrier = take_carrier(book);
  lot.area = book.model.layout.entry();
  lot.released_ms = lot.since_ms = at_ms;
  lot.due_ms = default_due_ms(book, *book.model.product(product), at_ms);
  if (options.due_in_ms != 0) lot.due_ms = at_ms + options.due_in_ms;
  lot.wafers.resize(start_size(*book.model.product(product), options));
  if (book.rules().has(feature::kLotRecords)) {
    lot.facts.started_utc_ms = to_utc_ms(book, at_ms);
    lot.facts.started_wafers = static_cast<std::uint8_t>(lot.wafers.size());
  }
  enter_route(book, lot, options.step);
  const bool fresh = book.active.emplace(id, std::move(lot)).second;
  COHORT_ASSERT(fresh, "lot names must be unique");
  change.applied.released.push_back(id);
}

void add_missing_pasts(Book& book) {
  if (!book.rules().has(feature::kDerivedRules)) return;
  for (auto& [id, lot] : book.active) {
    if (lot.groups.empty()) level4::reconstruct_past(book, lot);
  }
}

void enter(const Book& book, Lot& lot, LotEvent event, PlantTime at_ms) {
  const auto next = next_state(lot.state, event);
  COHORT_ASSERT(next.has_value(), "the event must be valid in the lot's state");
  lot.state = *next;
  lot.since_ms = std::min(at_ms, book.now_ms);
}

void end_lot(Book& book, Lot& lot, LotEvent event, const std::string& reason) {
  enter(book, lot, event, book.now_ms);
  lot.end_reason = reason;
  lot.finished_ms = book.now_ms;
  retire(book, std::string(lot.id));
}

namespace {

/// Returns the end of the lot's last step. A step that a user has skipped counts as one.
PlantTime last_run_end(const Lot& lot) {
  const auto last = std::ranges::find_if(
      lot.history.rbegin(), lot.history.rend(),
      [](const StepRecord& step) { return !step.is_skipped() || !step.details.user.empty(); });
  return last == lot.history.rend() ? lot.finished_ms
                                    : std::max(last->completed_ms, lot.released_ms);
}

}  // namespace

void retire(Book& book, const std::string& id) {
  if (!is_over(book.active.at(id).state)) return;
  leave_ports(book, book.active.at(id));
  auto node = book.active.extract(id);
  book.empty_carriers.insert(node.mapped().carrier);
  // Clear the reference so that a closed lot does not prevent deletion of its route version.
  node.mapped().route = 0;
  node.mapped().groups = {};
  node.mapped().past_holds = {};
  if (book.rules().has(feature::kLotRecords)) {
    Lot& lot = node.mapped();
    const bool was_released = std::ranges::any_of(lot.notes, [&](const LotNote& note) {
      return note.at_ms == book.now_ms && note.hold != 0 && note.kind != NoteKind::kHold;
    });
    if (lot.state == LotState::kFinished && book.model.has_manual_transport && !was_released)
      lot.facts.tracked_out_ms = last_run_end(lot);
    lot.facts.closed_utc_ms = to_utc_ms(book, out_time(lot));
    lot.facts.closed_wafers = static_cast<std::uint8_t>(lot.wafers.size());
    lot.facts.awaits_shipment =
        lot.state == LotState::kFinished && book.rules().has(strict::kShipments);
  }
  book.manual.open_steps.erase(id);
  book.manual.undo_points.erase(id);
  book.past.insert(std::move(node));
}

std::uint32_t take_carrier(Book& book) {
  if (book.empty_carriers.empty()) return ++book.counters.carriers;
  return book.empty_carriers.extract(book.empty_carriers.begin()).value();
}

}  // namespace cohort::services::dispatch
