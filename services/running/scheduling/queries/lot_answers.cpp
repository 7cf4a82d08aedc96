#include "services/running/scheduling/queries/lot_answers.h"

#include <fmt/format.h>

#include <algorithm>
#include <variant>

#include "platform/base/assert.h"
#include "platform/base/feature_table.h"
#include "services/catalog/causes.h"
#include "services/clients/scheduling/trace/api.h"
#include "services/plant_book/report.h"
#include "services/plant_book/rules/attributes.h"
#include "services/plant_book/rules/eligibility.h"
#include "services/plant_book/rules/recipe_states.h"
#include "services/plant_book/rules/rules.h"
#include "services/plant_book/rules/track_in_checks.h"
#include "services/plant_book/rules/track_out.h"
#include "services/plant_book/rules/typed_values.h"
#include "services/plant_book/types/hold_facts.h"
#include "services/running/scheduling/queries/answers.h"
#include "services/running/scheduling/queries/command_basis.h"
#include "services/running/scheduling/queries/family_answers.h"
#include "services/running/scheduling/queries/history_reply.h"
#include "services/running/scheduling/queries/list_answers.h"
#include "services/running/scheduling/queries/lot_lookup.h"
#include "services/running/scheduling/storage/wafer_history.h"

namespace cohort::services::scheduling {

namespace {

using dispatch::Book;
using dispatch::Lot;

std::unexpected<Error> no_such_lot(std::string text) {
  return make_error(Errc::kInvalidArgument, std::move(text));
}

bool is_wip_only(const Lots::Question& question) {
  return question.in_plant || question.wip != WipFilter();
}

bool includes_archive(const Lots::Question& question) {
  return !is_wip_only(question) && !question.recent;
}

bool is_selected(const Lot& lot, const Lots::Question& question, LotArchive::State state) {
  const bool is_held = state == dispatch::LotState::kHeld && dispatch::is_held_after_finish(lot);
  return (!state || lot.state == *state || is_held) &&
         (!question.unshipped || lot.facts.awaits_shipment) &&
         dispatch::has_attributes(lot.facts.attributes, question.attributes);
}

/// Returns the book's lots that match the query, in start order.
std::vector<const Lot*> matching_lots(const Book& book, const Lots::Question& question,
                                      LotArchive::State state) {
  std::vector<const Lot*> matching;
  for (const auto* part : {&book.active, &book.past}) {
    if (is_wip_only(question) && part == &book.past) continue;
    for (const auto& [name, lot] : *part) {
      if (!is_selected(lot, question, state)) continue;
      if (passes_filter(book, lot, question.wip)) matching.push_back(&lot);
    }
  }
  std::ranges::sort(matching, {}, &Lot::serial);
  return matching;
}

/// A pointer to a lot in the book, or the serial number of an archived lot.
using LotRef = std::variant<const Lot*, std::uint64_t>;

/// Returns one page of the combined list of in-memory and archived lots. At least `offset -
/// lots.size()` archived lots precede the page, so they are skipped without being read.
Result<std::vector<LotRef>> page_of(const std::vector<const Lot*>& lots, const LotArchive& archive,
                                    LotArchive::State state, std::int64_t offset,
                                    std::int64_t limit) {
  const std::int64_t skipped = std::max<std::int64_t>(0, offset - std::ssize(lots));
  const auto past = archive.serials(state, skipped, offset - skipped + limit);
  if (!past) return std::unexpected(past.error());
  std::vector<LotRef> page;
  auto lot = lots.begin();
  auto serial = past->begin();
  const bool is_first = past->empty() || skipped == 0;
  const auto before = [](const Lot* each) { return each->serial; };
  if (!is_first) lot = std::ranges::lower_bound(lots, *serial, {}, before);
  std::int64_t at = skipped + (lot - lots.begin());
  if (past->empty() && skipped > 0) at = archive.count(state);
  for (; at < offset + limit && (lot != lots.end() || serial != past->end()); ++at) {
    const bool is_past = serial != past->end() && (lot == lots.end() || *serial < (*lot)->serial);
    const LotRef next = is_past ? LotRef(*serial++) : LotRef(*lot++);
    if (at >= offset) page.push_back(next);
  }
  return page;
}

bool has_tracked_tools(const Book& book) {
  return book.model.has_manual_transport ||
         std::ranges::any_of(book.model.stations, &stations::Station::is_manual);
}

/// Counts the lot's completed steps in all passes. Returns no value if the count is unknown.
std::optional<std::int64_t> count_moves(const LotSources& sources, const Lot& lot) {
  const Book& book = sources.state.book().book();
  // The archive entries of earlier levels do not say how many steps precede them.
  const bool has_step_count = !dispatch::is_over(lot.state) || lot.history.empty() ||
                              lot.history.back().details != dispatch::StepDetails();
  if (!has_step_count || !book.rules().has(feature::kCompleteHistory)) return std::nullopt;
  std::int64_t moves = std::int64_t{dispatch::history_size(lot)} - lot.flow.skipped_steps;
  // An undo starts a pass, and voids one completed step. Only its note records that.
  if (lot.pass > 0 && has_tracked_tools(book)) {
    const auto history = full_history(sources.archive, lot);
    if (!history) return std::nullopt;
    moves -=
        std::ranges::count(history->notes, dispatch::NoteKind::kVoid, &dispatch::LotNote::kind);
  }
  return std::max<std::int64_t>(0, moves);
}

LotRow row_with_moves(const LotSources& sources, const Lot& lot) {
  LotRow row = row_of(sources.state.book().book(), lot);
  row.moves = count_moves(sources, lot);
  for (const auto& [key, value] : lot.facts.attributes) row.attributes.push_back({key, value});
  if (const auto& sent = lot.facts.shipment)
    row.shipment = {sent->at_ms, sent->recipient, sent->reference};
  if (!dispatch::is_held_after_finish(lot)) return row;
  row.state = to_string(dispatch::LotState::kHeld);
  row.hold_reason = dispatch::hold_text(lot);
  row.hold = leading_hold(lot, dispatch::holds_in_effect(lot));
  return row;
}

Result<LotRow> row_at(const LotSources& sources, const LotRef& place) {
  if (const auto* const lot = std::get_if<const Lot*>(&place))
    return row_with_moves(sources, **lot);
  COHORT_ASSERT(sources.archive != nullptr, "the archive must be open to read an archived lot");
  const auto past = sources.archive->lot(std::get<std::uint64_t>(place));
  if (!past) return std::unexpected(past.error());
  if (!*past) return make_error(Errc::kCorrupt, "a lot in the archive index has no entry");
  return row_with_moves(sources, **past);
}

/// Returns the closed lots in the archive that a filter selects, in start order.
Result<std::vector<std::uint64_t>> search_archive(const Book& book, const LotArchive& archive,
                                                  const Lots::Question& question,
                                                  LotArchive::State state) {
  constexpr std::size_t kMaxCandidates = 5'000;
  std::string key(question.unshipped || state == dispatch::LotState::kHeld ? kUnshippedKey : "");
  for (const std::string& item : catalog::split_list(question.attributes)) {
    if (key.empty() && !item.ends_with('=')) key = attribute_key(item);
  }
  Result<std::vector<std::uint64_t>> candidates;
  if (state == dispatch::LotState::kHeld) {
    for (const auto& [name, holds] : book.records.finished_holds) {
      const auto serial = book.lot(name) == nullptr ? archive.find(name) : std::nullopt;
      if (!serial) return std::unexpected(serial.error());
      if (*serial) candidates->push_back(**serial);
    }
    if (question.attributes.empty()) return std::ranges::sort(*candidates), candidates;
  } else {
    candidates = key.empty() ? archive.serials(state, 0, kMaxCandidates + 1)
                             : archive.possible_lots_with(key);
  }
  if (!candidates) return candidates;
  if (candidates->size() > kMaxCandidates) {
    return make_error(
        Errc::kLimit,
        fmt::format("more than {} closed lots may match; use cohort lots export --table lots",
                    kMaxCandidates),
        catalog::cause::kLimitExceeded);
  }
  std::vector<std::uint64_t> matching;
  for (const std::uint64_t serial : *candidates) {
    const auto lot = archive.lot(serial);
    if (!lot) return std::unexpected(lot.error());
    if (*lot && is_selected(**lot, question, state)) matching.push_back(serial);
  }
  std::ranges::sort(matching);
  return matching;
}

PlannedValueRow to_planned_value_row(const stations::PlannedMeasurement& planned, const Lot& lot) {
  const stations::Measurement& quantity = planned.quantity;
  PlannedValueRow row{
      .name = quantity.name,
      .unit = quantity.unit,
      .target = planned.target,
      .wafers = static_cast<std::int64_t>(planned.required_wafers(lot.wafers.size())),
      .sites = planned.sites};
  if (quantity.is_pass_fail()) return row;
  row.low = quantity.low_limit();
  row.high = quantity.high_limit();
  return row;
}

/// Returns the users' reasons in a lot's status that a client could mistake for plant times.
std::vector<std::string> find_user_texts(const Book& book, const Lot& lot, const std::string& why) {
  std::vector<std::string> texts;
  const auto add = [&](const std::string& text) {
    const bool may_have_time = text.contains(" d ");
    if (may_have_time && why.contains(text) && std::ranges::count(texts, text) == 0) {
      texts.push_back(text);
    }
  };
  add(lot.end_reason);
  for (const dispatch::Hold& hold : lot.holds) {
    if (is_placed_by_user(dispatch::hold_cause(hold).kind)) add(hold.reason);
  }
  for (const dispatch::LotNote& note : lot.notes) add(note.reason);
  if (dispatch::is_over(lot.state) || book.is_done(lot)) return texts;
  const stations::Recipe& recipe = book.recipe_of(lot);
  if (const auto* const decision = dispatch::decision_on(book, recipe)) add(decision->reason);
  for (const std::size_t index : book.stations.of_family(recipe.family)) {
    add(book.stations[index].decided_reason);
  }
  return texts;
}

/// Implements Why::messages_station.
std::string find_messages_station(const dispatch::Book& book, const Lot& lot) {
  for (const dispatch::HoldInEffect& each : dispatch::holds_in_effect(lot)) {
    const dispatch::BookStation* const station = book.station(each.cause.station);
    if (station != nullptr && !station->is_manual) return station->name;
  }
  return {};
}

}  // namespace

std::optional<NextStepRow> describe_next_step(const Book& book, const Lot& lot) {
  if (!book.rules().has(feature::kManualJobs) || dispatch::is_over(lot.state) ||
      book.is_done(lot)) {
    return std::nullopt;
  }
  const stations::Recipe& recipe = book.recipe_of(lot);
  const stations::StepSpec& spec = book.route_of(lot).spec_at(lot.step);
  NextStepRow row{.recipe = book.recorded_recipe(lot),
                  .module = spec.module,
                  .instructions = spec.instructions,
                  .materials = spec.materials,
                  .mask = spec.mask,
                  .awaits_track_out = book.manual.open_steps.contains(lot.id)};
  for (const std::size_t index : book.stations.of_family(recipe.family)) {
    const dispatch::BookStation& tool = book.stations[index];
    if (!dispatch::may_visit(book, tool, lot)) continue;
    row.stations.push_back(tool.name);
    row.needs_track_in = row.needs_track_in || dispatch::needs_track_in(book, tool);
  }
  if (!row.needs_track_in && !row.awaits_track_out) return row;
  for (const stations::PlannedMeasurement& planned : dispatch::values_to_enter(book, lot)) {
    row.values.push_back(to_planned_value_row(planned, lot));
  }
  return row;
}

Result<Lots> list_lots(const LotSources& sources, const Lots::Question& question) {
  const Book& book = sources.state.book().book();
  const auto state = dispatch::parse<dispatch::LotState>(question.state);
  if (!question.state.empty() && !state) {
    return no_such_lot(fmt::format("unknown lot state '{}'; allowed: {}", question.state,
                                   dispatch::all_words<dispatch::LotState>()));
  }
  if (auto valid = check_filter(book, question.wip); !valid) return std::unexpected(valid.error());
  if (auto valid = dispatch::with_attributes({}, question.attributes); !valid)
    return std::unexpected(valid.error());
  if (state && dispatch::is_over(*state) && question.wip != WipFilter()) {
    return no_such_lot(fmt::format(
        "cannot filter {} lots: the product, priority, area and family filters apply only to WIP",
        question.state));
  }
  const std::vector<const Lot*> lots = matching_lots(book, question, state);
  const std::int64_t limit = std::clamp<std::int64_t>(question.limit, 1, Lots::kMaxLots);
  const std::int64_t offset = std::clamp<std::int64_t>(question.offset, 0, INT64_MAX - limit);
  const bool has_past = sources.archive != nullptr && includes_archive(question);
  Lots answer;
  const bool has_search =
      question.unshipped || !question.attributes.empty() || state == dispatch::LotState::kHeld;
  std::vector<LotRef> page;
  if (has_past && !has_search) {
    answer.total = std::ssize(lots) + sources.archive->count(state);
    auto both = page_of(lots, *sources.archive, state, offset, limit);
    if (!both) return std::unexpected(both.error());
    page = std::move(*both);
  } else {
    Result<std::vector<std::uint64_t>> archived;
    if (has_past) archived = search_archive(book, *sources.archive, question, state);
    if (!archived) return std::unexpected(archived.error());
    page.assign(archived->begin(), archived->end());
    page.insert(page.end(), lots.begin(), lots.end());
    std::ranges::sort(page, {}, [](const LotRef& each) {
      const auto* const lot = std::get_if<const Lot*>(&each);
      return lot != nullptr ? (*lot)->serial : std::get<std::uint64_t>(each);
    });
    answer.total = std::ssize(page);
    page.erase(page.begin() + std::min(answer.total, offset + limit), page.end());
    page.erase(page.begin(), page.begin() + std::min(answer.total, offset));
  }
  for (const LotRef& place : page) {
    auto row = row_at(sources, place);
    if (!row) return std::unexpected(row.error());
    answer.lots.push_back(std::move(*row));
  }
  if (question.in_plant) {
    const dispatch::ArchiveStats& gone = book.archive.past;
    answer.over = std::ssize(book.past) + static_cast<std::int64_t>(gone.finished + gone.cancelled);
  }
  return answer;
}

Result<Why> why_lot(const LotSources& sources, const std::string& name) {
  const auto lot = find_lot(sources.state.book().book(), sources.archive, name);
  if (!lot) return std::unexpected(lot.error());
  Why answer{lot->id, dispatch::why(sources.state.book(), *lot)};
  answer.user_texts = find_user_texts(sources.state.book().book(), *lot, answer.why);
  answer.messages_station = find_messages_station(sources.state.book().book(), *lot);
  answer.queue = describe_queue_status(sources.state.book(), *lot);
  return answer;
}

Result<LotDetail> show_lot(const LotSources& sources, const std::string& name,
                           const HistoryPage& page) {
  const SchedulingState& state = sources.state;
  const auto found = find_lot(sources.state.book().book(), sources.archive, name);
  if (!found) return std::unexpected(found.error());
  const Lot& lot = *found;
  LotDetail answer;
  static_cast<LotRow&>(answer) = row_with_moves(sources, lot);
  answer.why = dispatch::why(state.book(), lot);
  answer.user_texts = find_user_texts(state.book().book(), lot, answer.why);
  answer.next_step = describe_next_step(state.book().book(), lot);
  answer.messages_station = find_messages_station(state.book().book(), lot);
  answer.queue = describe_queue_status(state.book(), lot);
  std::optional<WallTime> closed;
  if (dispatch::is_over(lot.state) && !lot.facts.awaits_shipment && state.restart_info()) {
    const auto& shipment = lot.facts.shipment;
    // A lost period begins with the last entry that was kept, which may have closed this lot.
    closed = state.restart_info()->wall_at((shipment ? shipment->at_ms : lot.finished_ms) - 1);
  }
  answer.lost_periods =
      catalog::select_lot_periods(state.book().book().recovery.lost_periods, closed);
  answer.port = dispatch::confirmed_port(state.book().book(), lot);
  for (const dispatch::Hold& hold : lot.holds) {
    const auto [kind, station] = dispatch::hold_cause(hold);
    answer.holds.push_back({hold.number, hold.reason, hold.at_step, std::string(name_of(kind)),
                            std::string(origin_of(kind)), station,
                            dispatch::recommend_for(lot, hold)});
  }
  for (const auto& [step, tool] : lot.flow.dedications) answer.dedications.push_back({step, tool});
  for (const auto& [step, count] : lot.flow.reworks) {
    answer.reworks.push_back({step, count, std::nullopt});
    if (dispatch::is_over(lot.state)) continue;
    answer.reworks.back().limit =
        state.book().book().route_of(lot).rule_at(step).rework.max_reworks;
  }
  if (auto added = add_wafers_and_history(sources, lot, page, answer); !added) {
    return std::unexpected(added.error());
  }
  for (const std::uint64_t order : lot.undone) {
    answer.undone.push_back({static_cast<std::int64_t>(order), state.key_of(order)});
  }
  return answer;
}

bool needs_archive(const SchedulingState& state, const wire::Message& question) {
  const Book& book = state.book().book();
  if (book.archive.entries == 0) return false;
  const std::string what = question.text("question");
  if (what == Trace::kQuestion || what == LotLocation::kQuestion || what == RecordPage::kQuestion)
    return true;
  if (what == CommandBasis::kQuestion || what == Foresight::kQuestion)
    return basis_needs_archive(book, question.message("change"));
  if (what == Lots::kQuestion) {
    return includes_archive(
        wire::from_message<Lots::Question>(question).value_or(Lots::Question()));
  }
  if (what != LotDetail::kQuestion && what != Why::kQuestion) return false;
  const Lot* const lot = book.lot(question.text("lot"));
  if (lot == nullptr) return true;
  return what == LotDetail::kQuestion &&
         (dispatch::has_archived_history(*lot) || !lot->genealogy.empty());
}

}  // namespace cohort::services::scheduling
