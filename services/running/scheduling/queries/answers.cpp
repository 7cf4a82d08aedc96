#include "services/running/scheduling/queries/answers.h"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>

#include "platform/base/instrument.h"
#include "platform/base/limits.h"
#include "platform/base/rng.h"
#include "platform/base/text.h"
#include "services/catalog/causes.h"
#include "services/clients/scheduling/shifts/api.h"
#include "services/clients/station_service/api.h"
#include "services/plant_book/consequence.h"
#include "services/plant_book/report.h"
#include "services/plant_book/rules/moves.h"
#include "services/plant_book/rules/queue_time.h"
#include "services/plant_book/rules/recipe_states.h"
#include "services/plant_book/rules/routes.h"
#include "services/plant_book/rules/wafers.h"
#include "services/plant_book/rules/working_time.h"
#include "services/plant_book/state/book_codec.h"
#include "services/plant_book/state/pm_schedule.h"
#include "services/plant_book/state/stockers.h"
#include "services/plant_book/types/limits.h"
#include "services/plant_book/types/replicated_texts.h"
#include "services/running/scheduling/driver/requests.h"
#include "services/running/scheduling/queries/command_basis.h"
#include "services/running/scheduling/queries/family_answers.h"
#include "services/running/scheduling/queries/list_answers.h"
#include "services/running/scheduling/queries/lot_answers.h"
#include "services/running/scheduling/queries/lot_lookup.h"
#include "services/running/scheduling/queries/operation_labels.h"
#include "services/running/scheduling/queries/record_answers.h"
#include "services/running/scheduling/queries/trace_answers.h"
#include "stations/model/recipe_text.h"

namespace cohort::services::scheduling {

namespace {

/// Separates a lot's place from its wafers in the value for --expect.
constexpr std::string_view kBeforeWafers = " with ";
/// Separates the source of a merge from its destination in the value for --expect.
constexpr std::string_view kBeforeDestination = ", into ";

/// Returns a text such as " with 2 wafers (#3fa1)". The checksum covers their identities and slots.
std::string describe_wafers(const dispatch::Lot& lot) {
  std::uint64_t checksum = 0;
  for (const dispatch::Wafer& wafer : lot.wafers)
    checksum = mix64(mix64(mix64(checksum + wafer.lot) + wafer.number) + wafer.slot);
  return fmt::format("{}{} {} (#{:04x})", kBeforeWafers, lot.wafers.size(),
                     lot.wafers.size() == 1 ? "wafer" : "wafers", checksum & 0xffff);
}

/// Returns the value for --expect: the state of `lot` and, for a merge, of the destination. Below
/// level 6 it is only the lot's place, because older members would treat the rest as part of that.
std::string describe_expectation(const dispatch::Book& book, const dispatch::Lot& lot,
                                 const wire::Message& change) {
  if (!book.rules().has(feature::kWaferIdentity)) return dispatch::place_of(lot);
  std::string text = dispatch::place_of(lot) + describe_wafers(lot);
  const dispatch::Lot* const destination = book.lot(change.text("into"));
  if (destination == nullptr || COHORT_MUTANT("merge_destination_unchecked")) return text;
  return fmt::format("{}{}{} {}{}", text, kBeforeDestination, destination->id,
                     dispatch::place_of(*destination), describe_wafers(*destination));
}

/// Returns a message if `lot` differs from `seen`. A value without wafers is compared by its place.
std::optional<std::string> compare_lot(const dispatch::Book& book, const dispatch::Lot& lot,
                                       const std::string& seen) {
  const std::size_t cut =
      book.rules().has(feature::kWaferIdentity) ? seen.find(kBeforeWafers) : std::string::npos;
  const std::string wafers = cut == std::string::npos ? "" : describe_wafers(lot);
  if (!dispatch::has_moved_on(lot, seen.substr(0, cut)) && seen.ends_with(wafers)) return {};
  return dispatch::format_text<dispatch::texts::kLotChanged>(book.level, lot.id, seen,
                                                             dispatch::place_of(lot) + wafers);
}

constexpr std::size_t kRecipesPerAnswer = 50;

using dispatch::Book;
using dispatch::Lot;
using wire::Message;

Message failure(const Error& error, const std::string& prefix = {}) {
  return Message().set("error", prefix + error.text).set("cause", cause_of(error));
}

std::string text_of(auto word) {
  return std::string(dispatch::to_string(word));
}

Materials materials(const Book& book) {
  Materials answer;
  for (const dispatch::BookReticle& reticle : book.reticles) {
    answer.reticles.push_back(
        {reticle.name, text_of(reticle.state), reticle.station, reticle.lots, reticle.reason});
  }
  for (const auto& [name, bottle] : book.bottles) {
    Materials::Bottle& row = answer.bottles.emplace_back();
    row.bottle = name;
    row.resist = bottle.resist;
    row.station = bottle.station;
    row.left_ml = static_cast<double>(bottle.left_microlitres) / 1000;
    if (bottle.warm_ms > book.now_ms) row.warm_ms = bottle.warm_ms;
    if (bottle.expires_ms > 0) row.expires_ms = bottle.expires_ms;
  }
  for (const auto& [key, rule] : book.records.materials) {
    answer.restrictions.push_back({rule.id, rule.reason, std::nullopt, rule.expires_ms});
    if (!rule.reason.empty()) answer.restrictions.back().blocked_ms = rule.blocked_ms;
  }
  return answer;
}

/// Of all stations, or of those that one station can do.
Result<Recipes> recipe_list(const Book& book, const Recipes::Question& question) {
  Recipes answer;
  const dispatch::BookStation* const station = book.station(question.station);
  if (station == nullptr && !question.station.empty()) {
    return make_error(Errc::kInvalidArgument,
                      fmt::format("station '{}' is unknown", question.station),
                      catalog::cause::kStationUnknown);
  }
  if (station != nullptr) answer.service = station_service::owner_of(book.family_of(*station).kind);
  for (const stations::Recipe& recipe : book.model.recipes) {
    if (station != nullptr && recipe.family != station->family) continue;
    const bool is_before = answer.total++ < question.offset;
    if (is_before || answer.recipes.size() >= kRecipesPerAnswer) continue;
    Recipes::Row& row = answer.recipes.emplace_back();
    row.recipe = recipe.name;
    row.family = book.model.families[recipe.family].name;
    row.text = approved_text(book, recipe.name);
    row.version = stations::recipe_version(row.text);
    row.time_ms = recipe.process_ms;
    row.state = text_of(dispatch::RecipeState::kReleased);
    if (const auto* decision = dispatch::decision_on(book, recipe)) {
      row.state = text_of(decision->state);
      row.reason = decision->reason;
      row.since_ms = decision->since_ms;
    }
    for (const auto& [tool, body, who, since_ms, reason] : dispatch::bodies_of(book, recipe.name)) {
      row.bodies.push_back(
          {tool, text_of(body.format), body.size, body.sha256, who, since_ms, reason});
    }
  }
  return answer;
}

Transport::Move describe_move(const Book& book, const dispatch::Order& order) {
  const dispatch::MoveTerms& terms = order.move;
  const bool is_stranded = order.lots.empty();
  const bool is_withdrawn = !terms.withdrawal.empty();
  Transport::Move row;
  row.order = static_cast<std::int64_t>(order.id);
  row.station = order.station;
  row.state = is_stranded ? "stranded" : is_withdrawn ? "withdrawn" : "ordered";
  row.lots = is_stranded ? terms.stranded : order.lots;
  row.from = order.from;
  row.to = order.to;
  row.since_ms = order.created_ms;
  row.deadline_ms = terms.deadline_ms;
  row.late = dispatch::is_late(book, order);
  row.withdrawal = terms.withdrawal;
  row.overdue = is_withdrawn && !is_stranded &&
                book.now_ms > terms.withdrawn_ms + dispatch::limits::kWithdrawalPatience;
  return row;
}

void describe_vehicle(const Book& book, const dispatch::BookStation& station, Transport& answer) {
  Transport::Vehicle& row = answer.vehicles.emplace_back();
  row.station = station.name;
  row.level = text_of(station.level);
  const bool is_shown = station.level != dispatch::VehicleLevel::kIgnored;
  if (is_shown) row.area = dispatch::position_of(book, station);
  if (station.order != 0) row.order = static_cast<std::int64_t>(station.order);
  row.moves = static_cast<std::int64_t>(station.jobs);
}

Transport::Stocker describe_stocker(const dispatch::PlantBook& plant,
                                    const dispatch::BookStation& station) {
  const stations::Family& family = plant.book().family_of(station);
  const std::string& area = plant.book().model.layout.areas[family.area];
  const dispatch::PlaceIndex& places = plant.queues().places();
  const std::set<std::string>& lots = places.stored_lots(area);
  return {station.name,
          static_cast<std::int64_t>(family.places),
          static_cast<std::int64_t>(places.stocker(area)->coming),
          {lots.begin(), lots.end()}};
}

Transport transport(const dispatch::PlantBook& plant) {
  const Book& book = plant.book();
  Transport answer;
  for (const dispatch::BookStation& station : book.stations) {
    const stations::EquipmentKind kind = book.family_of(station).kind;
    if (stations::moves_carriers(kind)) describe_vehicle(book, station, answer);
    if (kind == stations::EquipmentKind::kStocker) {
      answer.stockers.push_back(describe_stocker(plant, station));
    }
  }
  for (const auto& [number, order] : book.orders) {
    if (order.kind == dispatch::OrderKind::kMove)
      answer.moves.push_back(describe_move(book, order));
  }
  WaitingLots page = *list_waiting(plant, {});
  answer.waiting_omitted = page.total - std::ssize(page.waiting);
  answer.waiting = std::move(page.waiting);
  return answer;
}

Result<Families> list_families(const dispatch::PlantBook& plant,
                               const Families::Question& question) {
  WipFilter filter;
  filter.area = question.area;
  if (auto valid = check_filter(plant.book(), filter); !valid)
    return std::unexpected(valid.error());
  return describe_families(plant, question);
}

NextPm find_next_pm(const dispatch::PmState& pm) {
  NextPm next;
  for (const dispatch::PmCounter& counter : pm.counters) {
    if (counter.plan == pm.due_plan) continue;
    const std::int64_t value = counter.by_wafers ? counter.due - pm.wafers : counter.due;
    std::optional<std::int64_t>& first = counter.by_wafers ? next.wafers_left : next.due_ms;
    if (first && *first <= value) continue;
    first = value;
    (counter.by_wafers ? next.wafer_plan : next.timed_plan) = counter.plan;
  }
  return next;
}

void add_disqualifications(const dispatch::BookStation& station, StationRow& row) {
  constexpr std::size_t kMaxReasonBytes = 256;  // The row must fit in one news item.
  std::vector<Disqualification>& list = row.disqualified;
  for (const auto& [recipe, decision] : station.qualifications) {
    if (decision.is_qualified) continue;
    list.push_back({recipe, decision.since_ms, cut_text(decision.reason, kMaxReasonBytes)});
  }
  std::ranges::sort(list, [](const Disqualification& left, const Disqualification& right) {
    return std::tie(right.since_ms, left.recipe) < std::tie(left.since_ms, right.recipe);
  });
  const std::size_t listed = std::min(list.size(), StationRow::kMaxDisqualifications);
  row.disqualified_omitted = static_cast<std::int64_t>(list.size() - listed);
  list.resize(listed);
}

Result<Cut> cut_for_reply(const Book& book) {
  constexpr std::size_t kMaxBytes = cohort::limits::kPayloadBytes - 1024;
  Cut cut = cut_of(book);
  if (cut.book.size() <= kMaxBytes) return cut;
  return make_error(
      Errc::kLimit,
      fmt::format("the plant's model and WIP have {} bytes, but a forecast can fetch at most {}",
                  cut.book.size(), kMaxBytes),
      catalog::cause::kLimitExceeded);
}

ShiftWindow find_shifts(const SchedulingState& state, const ShiftWindow::Question& question) {
  const Book& book = state.book().book();
  const stations::WorkCalendar calendar = calendar_of(book, main_hours(book.model));
  const std::optional<RestartInfo>& info = state.restart_info();
  if (calendar.is_continuous() || !info) return {};
  const double elapsed_ms =
      (static_cast<double>(question.at.ns) - static_cast<double>(info->wall.ns)) / 1e6;
  const auto at_ms = static_cast<dispatch::PlantTime>(std::clamp(
      static_cast<double>(info->plant_ms) + (elapsed_ms * info->clock_factor), -1e13, 1e13));
  ShiftWindow window;
  dispatch::PlantTime start_ms = calendar.next_shift_start(at_ms - (4 * stations::kPlantWeek));
  // Right after a handover, the shift of interest is still the previous one.
  for (; start_ms <= at_ms - stations::kPlantHour; start_ms = calendar.next_shift_start(start_ms)) {
    window.from = info->wall_at(start_ms);
  }
  window.outlook_ms = calendar.shift_from(start_ms).end_ms - at_ms;
  return window;
}

/// A question that asks for less than it could leaves the rest out.
template <typename Answer>
typename Answer::Question question_of(const Message& message) {
  return wire::from_message<typename Answer::Question>(message).value_or(
      typename Answer::Question{});
}

template <typename Answer>
Message said(const Result<Answer>& answer) {
  return answer ? wire::to_message(*answer) : failure(answer.error());
}

}  // namespace

Cut cut_of(const Book& book) {
  Book present;
  present.level = book.level;
  present.model = book.model;
  present.earlier_routes = book.earlier_routes;
  present.now_ms = book.now_ms;
  present.utc_origin_ms = book.utc_origin_ms;
  present.policy = book.policy;
  present.stations = book.stations;
  present.plan = book.plan;
  present.active = book.active;
  // A forecast has no charts service, and assumes that every run is in control.
  for (auto& [name, lot] : present.active) {
    for (dispatch::WaferGroup& group : lot.groups) group.past.pending_checks.clear();
  }
  present.orders = book.orders;
  present.manual.open_steps = book.manual.open_steps;
  present.empty_carriers = book.empty_carriers;
  present.reticles = book.reticles;
  present.bottles = book.bottles;
  present.recipes = book.recipes;
  present.warnings = book.warnings;
  present.waits = book.waits;
  present.counters = book.counters;
  return {.book = dispatch::encode_book(present)};
}

Message answer_from(const SchedulingState& state, const Message& question,
                    const LotArchive* archive) {
  const LotSources lots{state, archive};
  const Book& book = state.book().book();
  const std::string what = question.text("question");
  if (what == Lots::kQuestion) return said(list_lots(lots, question_of<Lots>(question)));
  if (what == LotDetail::kQuestion) {
    return said(show_lot(lots, question.text("lot"), question_of<LotDetail>(question).page));
  }
  if (what == Why::kQuestion) return said(why_lot(lots, question.text("lot")));
  if (what == LotLocation::kQuestion) return said(locate_lot(book, archive, question.text("name")));
  if (what == Trace::kQuestion)
    return said(trace_page(book, archive, state.clock(), question_of<Trace>(question)));
  if (what == RecordPage::kQuestion)
    return said(read_record_page(book, archive, state.clock(), question_of<RecordPage>(question)));
  if (what == CommandBasis::kQuestion)
    return said(read_basis(book, archive, question.message("change")));
  if (what == Report::kQuestion) {
    dispatch::PlantReport report = question_of<Report>(question).totals_only
                                       ? dispatch::totals_of(state.book())
                                       : dispatch::report_of(state.book());
    report.lost_periods = catalog::select_lot_periods(book.recovery.lost_periods);
    return wire::to_message(report);
  }
  if (what == Stations::kQuestion)
    return said(list_stations(state.book(), question_of<Stations>(question)));
  if (what == StationDetail::kQuestion)
    return said(show_station(state.book(), question.text("station")));
  if (what == Families::kQuestion)
    return said(list_families(state.book(), question_of<Families>(question)));
  if (what == WaitingLots::kQuestion)
    return said(list_waiting(state.book(), question_of<WaitingLots>(question)));
  if (what == Orders::kQuestion) return said(list_orders(state, question_of<Orders>(question)));
  if (what == Transport::kQuestion) return wire::to_message(transport(state.book()));
  if (what == Materials::kQuestion) return wire::to_message(materials(book));
  if (what == Recipes::kQuestion) return said(recipe_list(book, question_of<Recipes>(question)));
  if (what == ShiftWindow::kQuestion)
    return wire::to_message(find_shifts(state, question_of<ShiftWindow>(question)));
  if (what == Cut::kQuestion) return said(cut_for_reply(book));
  return Message().set("error",
                       fmt::format("unknown query '{}'; allowed: lots, lot, why, report, stations, "
                                   "station, families, orders, waiting, rows, materials, recipes, "
                                   "transport, consequence, cut, model, state, trace, locate, "
                                   "operate, scan, records, basis, shifts",
                                   what));
}

Message foresee(const dispatch::PlantBook& book, const Message& question, dispatch::PlantTime at_ms,
                const LotArchive* archive) {
  Message asked = question.message("change");
  const Result<CommandBasis> basis = read_basis(book.book(), archive, asked);
  if (!basis) return failure(basis.error(), "the command would be refused: ");
  if (!basis->lot.empty()) asked.set("lot", basis->lot);
  const Result<Message> resolved = resolve_names(book.book(), std::move(asked));
  if (!resolved) return failure(resolved.error(), "the command would be refused: ");
  const Message& change = *resolved;
  const Result<dispatch::Command> command = command_of(change, book.book().level);
  const Result<std::string> line =
      command ? dispatch::consequence_of(book, *command, at_ms, basis->basis)
              : Result<std::string>(std::unexpected(command.error()));
  if (!line) return failure(line.error(), "the command would be refused: ");
  Foresight answer;
  answer.consequence = *line;
  if (change.has(kOperationField)) answer.step = change.integer("step");
  const Lot* const lot = book.book().lot(change.text("lot"));
  if (lot != nullptr) answer.seen = describe_expectation(book.book(), *lot, change);
  answer.changed = changed_since(book.book(), change).value_or("");
  return wire::to_message(answer);
}

std::optional<std::string> changed_since(const Book& book, const Message& change) {
  const std::string seen = change.text("seen");
  const Lot* const lot = book.lot(change.text("lot"));
  if (seen.empty() || lot == nullptr) return {};
  const std::size_t cut =
      book.rules().has(feature::kWaferIdentity) ? seen.find(kBeforeDestination) : std::string::npos;
  if (auto message = compare_lot(book, *lot, seen.substr(0, cut))) return message;
  // A merge into an unknown lot is refused with its own cause.
  const Lot* const destination = book.lot(change.text("into"));
  if (cut == std::string::npos || destination == nullptr) return {};
  const std::string rest = seen.substr(cut + kBeforeDestination.size());
  if (!rest.starts_with(destination->id + " "))
    return fmt::format("the preview was not for a merge into lot {}", destination->id);
  return compare_lot(book, *destination, rest.substr(destination->id.size() + 1));
}

LeadingHold leading_hold(const dispatch::Lot& lot, std::span<const dispatch::HoldInEffect> holds) {
  if (holds.empty()) return {};
  const auto& [hold, cause] = holds.front();
  return {std::string(name_of(cause.kind)), std::string(origin_of(cause.kind)), cause.station,
          dispatch::recommend_for(lot, *hold)};
}

LotRow row_of(const Book& book, const Lot& lot) {
  const bool is_over = dispatch::is_over(lot.state);
  LotRow row;
  row.lot = lot.id;
  row.product = lot.product;
  row.state = text_of(lot.state);
  row.step = lot.step;
  row.steps_skipped = lot.flow.skipped_steps;
  row.steps_done = std::max<std::int64_t>(0, row.step - 1 - row.steps_skipped);
  row.wait_until_ms = lot.flow.wait_until_ms;
  row.pass = lot.pass;
  row.priority = text_of(lot.priority);
  row.due_ms = lot.due_ms;
  row.wafers = static_cast<std::int64_t>(lot.wafers.size());
  if (!is_over) row.carrier = dispatch::carrier_name(lot);
  row.box = lot.ids.box;
  row.parent = lot.parent;
  row.into = lot.into;
  row.area = dispatch::reported_area(book, lot);
  row.released_ms = lot.released_ms;
  row.since_ms = lot.since_ms;
  if (lot.state == dispatch::LotState::kFinished) {  // whatever the route is now
    row.steps = lot.step - 1;
    row.out = true;
  } else if (book.model.product(lot.product) != nullptr) {
    row.steps = static_cast<std::int64_t>(book.route_of(lot).steps.size());
    row.out = book.is_done(lot);
  }
  if (lot.route != 0) row.route = dispatch::route_text(book, lot);
  row.route_version = lot.route;
  if (!is_over) row.operation = book.route_of(lot).operation_at(lot.step);
  row.deadline_ms = dispatch::deadline_of(lot);
  const auto order = book.orders.find(lot.order);
  if (order != book.orders.end()) row.station = order->second.station;
  if (is_over) row.finished_ms = dispatch::out_time(lot);
  row.hold_reason = is_over ? lot.end_reason : dispatch::hold_text(lot);
  if (!is_over) row.hold = leading_hold(lot, dispatch::holds_in_effect(lot));
  row.outcome_unknown = lot.question.order != 0;
  row.awaits_shipment = lot.facts.awaits_shipment;
  row.is_imported = lot.facts.is_imported;
  return row;
}

StationRow row_of(const Book& book, const dispatch::BookStation& station) {
  const stations::Family& family = book.family_of(station);
  const std::string& position = station.tooling.position;
  StationRow row;
  row.station = station.name;
  row.family = family.name;
  row.kind = stations::to_string(family.kind);
  row.area = position.empty() ? book.model.layout.areas[family.area] : position;
  row.state = text_of(station.log.state);
  row.state_since_ms = station.log.since_ms;
  row.state_reason = station.log.reason;
  const auto remark = book.remarks.find(station.name);
  if (remark != book.remarks.end()) row.remark = remark->second;
  const auto obstacle = book.obstacles.find(station.name);
  if (obstacle != book.obstacles.end())
    row.remark = "keeps lots waiting: " + obstacle->second.reason;
  row.setup = station.tooling.setup;
  row.pm_due = station.pm.due_plan;
  row.is_manual = station.is_manual;
  const stations::PmPlan* const pm = dispatch::running_pm(book, station);
  row.awaits_sign_off = pm != nullptr && pm->needs_sign_off;
  row.next_pm = find_next_pm(station.pm);
  add_disqualifications(station, row);
  if (station.order != 0 && station.decided && *station.decided != station.log.state) {
    row.next_state = text_of(*station.decided);
    row.next_state_reason = station.decided_reason;
  }
  if (const auto next = book.orders.find(station.next_order); next != book.orders.end()) {
    const dispatch::Order& job = next->second;
    row.next_job = {static_cast<std::int64_t>(job.id), job.step, job.lots, job.product,
                    job.created_ms};
  }
  const auto found = book.orders.find(station.order);
  if (found == book.orders.end()) return row;
  const dispatch::Order& order = found->second;
  row.order = static_cast<std::int64_t>(order.id);
  row.step = order.step;
  row.lots = order.lots;
  row.product = order.product;
  row.since_ms = order.created_ms;
  row.out = dispatch::leads_out(book, order);
  return row;
}

Message accepted(const dispatch::Applied& applied) {
  Message answer;
  answer.set("ok", true);
  if (applied.planned > 0) {
    answer.set("lots", applied.planned);
  } else if (!applied.released.empty()) {
    wire::FieldWriter(answer).each("lots", "name", applied.released);
  }
  if (!applied.notice.empty()) answer.set("notice", applied.notice);
  if (!applied.corrected.empty()) answer.set("corrected", applied.corrected);
  if (!applied.warning.empty()) answer.set("warning", applied.warning);
  Message::List may_start;
  for (const dispatch::Order& order : applied.may_start) {
    Message& row = may_start.emplace_back();
    row.set("order", order.id).set("station", order.station);
    wire::FieldWriter(row).each("lots", "name",
                                order.lots.empty() ? order.move.stranded : order.lots);
  }
  if (!may_start.empty()) answer.set("may_start", std::move(may_start));
  return answer;
}

}  // namespace cohort::services::scheduling
