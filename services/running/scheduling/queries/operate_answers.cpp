#include "services/running/scheduling/queries/operate_answers.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <ranges>
#include <set>
#include <utility>
#include <vector>

#include "services/catalog/causes.h"
#include "services/catalog/scanned_id.h"
#include "services/plant_book/dispatch_list.h"
#include "services/plant_book/report.h"
#include "services/plant_book/rules/permits.h"
#include "services/plant_book/rules/rules.h"
#include "services/plant_book/rules/track_in_checks.h"
#include "services/plant_book/rules/track_out.h"
#include "services/plant_book/rules/wafers.h"
#include "services/running/scheduling/queries/lot_answers.h"
#include "services/running/scheduling/queries/lot_lookup.h"
#include "services/running/scheduling/storage/wafer_history.h"

namespace cohort::services::scheduling {
namespace {

using dispatch::Book;
using dispatch::BookStation;
using dispatch::Lot;

bool has_step_left(const Book& book, const Lot& lot) {
  return !dispatch::is_over(lot.state) && !book.is_done(lot);
}

/// Returns true if the lot is held because its last track-out was undone.
bool is_undone(const Book& book, const Lot& lot) {
  const auto open = book.manual.open_steps.find(lot.id);
  if (lot.order != 0 || open == book.manual.open_steps.end()) return false;
  for (const dispatch::StepRecord& record : lot.history | std::views::reverse) {
    if (record.step == lot.step) return open->second.ended_ms == record.completed_ms;
  }
  return lot.earlier.last_step == lot.step &&
         open->second.ended_ms == lot.earlier.last_completed_ms;
}

/// Lists the values of the record that an undo has voided. A large record is already archived.
/// Requires: is_undone(). Errors: those of the archive.
Result<std::vector<LotStep::Value>> list_void_values(const LotArchive* archive, const Lot& lot) {
  Result<dispatch::ArchivedSteps> history = dispatch::ArchivedSteps{lot.serial, lot.history};
  if (std::ranges::count(lot.history, lot.step, &dispatch::StepRecord::step) == 0)
    history = full_history(archive, lot);
  if (!history) return std::unexpected(history.error());
  const auto record = std::ranges::find(history->steps.rbegin(), history->steps.rend(), lot.step,
                                        &dispatch::StepRecord::step);
  std::vector<LotStep::Value> values;
  if (record == history->steps.rend()) return values;
  for (const dispatch::QuantityValues& quantity : record->quantities) {
    for (const dispatch::WaferValues& wafer : quantity.wafers) {
      for (const dispatch::SiteValue& site : wafer.sites) {
        values.push_back(
            {quantity.name, wafer.wafer.slot, std::max<std::int64_t>(site.site, 1), site.value});
      }
    }
  }
  return values;
}

/// Works like hold_text(), but omits the command-line advice for an unresolved job.
std::string operator_hold_text(const Book& book, const Lot& lot) {
  if (lot.question.order == 0) return dispatch::hold_text(lot);
  std::string text =
      is_undone(book, lot) ? "the track-out was undone" : "the last job was aborted or interrupted";
  for (const dispatch::Hold& hold : lot.holds) {
    if (hold.number != lot.question.hold && hold.at_step <= lot.step) text += "; " + hold.reason;
  }
  return text;
}

/// Calls `visit(material, started_ms)` for each material batch in the book. Archives are not read.
void for_each_material_batch(const Book& book, const auto& visit) {
  const auto visit_step = [&visit](const dispatch::StepDetails& step, dispatch::PlantTime at_ms) {
    for (const dispatch::Material& material : step.materials) {
      if (material.kind == dispatch::MaterialKind::kBatch) visit(material, at_ms);
    }
  };
  for (const dispatch::LotTable* const table : {&book.past, &book.active}) {
    for (const auto& [id, lot] : *table) {
      for (const dispatch::StepRecord& record : lot.history) {
        visit_step(record.details, record.started_ms);
      }
      const auto open = book.manual.open_steps.find(id);
      if (open != book.manual.open_steps.end()) visit_step(lot.job, open->second.started_ms);
    }
  }
}

std::vector<LotStep::Batch> find_last_batches(const Book& book,
                                              const std::vector<std::string>& materials) {
  if (materials.empty()) return {};
  std::map<std::string, std::pair<dispatch::PlantTime, const dispatch::Material*>> latest;
  for_each_material_batch(book, [&](const dispatch::Material& batch, dispatch::PlantTime at_ms) {
    if (std::ranges::find(materials, batch.substance) == materials.end()) return;
    auto& use = latest[batch.substance];
    if (use.second == nullptr || at_ms >= use.first) use = {at_ms, &batch};
  });
  std::vector<LotStep::Batch> batches;
  batches.reserve(latest.size());
  for (const auto& [material, use] : latest) batches.push_back({material, use.second->name});
  return batches;
}

/// `id` is normalized.
bool is_known_mask(const Book& book, const std::string& id) {
  const auto is_same = [&id](const std::string& name) { return catalog::normalize_id(name) == id; };
  const auto uses_mask = [&](const stations::Route& route) {
    return std::ranges::any_of(route.step_specs,
                               [&](const auto& step) { return is_same(step.second.mask); });
  };
  return !id.empty() &&
         (std::ranges::any_of(book.reticles, is_same, &dispatch::BookReticle::name) ||
          std::ranges::any_of(book.model.routes, uses_mask) ||
          std::ranges::any_of(book.earlier_routes, [&uses_mask](const auto& earlier) {
            return uses_mask(earlier.second.route);
          }));
}

void add_track_in_verdict(const dispatch::PlantBook& plant, const BookStation& tool, const Lot& lot,
                          QueuedLot& row) {
  const Book& book = plant.book();
  if (!dispatch::needs_track_in(book, tool)) {
    row.refusal = fmt::format("{} gets its jobs from automatic dispatch", tool.name);
    row.cause = catalog::cause::kStationUnsuitable;
    return;
  }
  if (const auto allowed = dispatch::check_track_in(book, tool, lot); !allowed) {
    row.refusal = allowed.error().text;
    row.cause = cause_of(allowed.error());
    return;
  }
  row.can_track_in = true;
  row.needs_traveler_check = dispatch::needs_traveler_check(book, lot);
  if (lot.state == dispatch::LotState::kWaiting) {
    row.warning = dispatch::admission_warning(book, plant.queues(), lot);
  }
}

QueuedLot describe_queued_lot(const dispatch::PlantBook& plant, const BookStation* tool,
                              const Lot& lot, dispatch::PlantTime now_ms) {
  const Book& book = plant.book();
  QueuedLot row;
  row.lot = lot.id;
  row.product = lot.product;
  row.priority = dispatch::to_string(lot.priority);
  row.wafers = std::ssize(lot.wafers);
  row.step = lot.step;
  row.pass = lot.pass;
  row.wait_ms = std::max<std::int64_t>(0, now_ms - dispatch::wait_start_ms(book, lot));
  if (dispatch::is_over(lot.state)) return row;
  row.hold = operator_hold_text(book, lot);
  row.is_unresolved = lot.question.order != 0;
  if (!has_step_left(book, lot)) return row;
  row.operation = book.route_of(lot).operation_at(lot.step);
  row.recipe = book.recorded_recipe(lot);
  if (const auto deadline_ms = dispatch::open_deadline(lot)) {
    row.queue_time_left_ms = *deadline_ms - now_ms;
  }
  if (tool != nullptr) add_track_in_verdict(plant, *tool, lot, row);
  return row;
}

RunningLot describe_running_lot(const Book& book, const dispatch::Order& order, const Lot& lot) {
  const auto open = book.manual.open_steps.find(lot.id);
  return {
      .lot = lot.id,
      .station = order.station,
      .step = lot.step,
      .pass = lot.pass,
      .operation = std::string(book.route_of(lot).operation_at(lot.step)),
      .recipe = book.recorded_recipe(lot),
      .user = lot.job.started_by,
      .since_ms = open == book.manual.open_steps.end() ? order.created_ms : open->second.started_ms,
      .awaits_track_out = order.track_in.awaits_track_out};
}

/// Returns the lots of StationQueue::queue, which starts with `queued`.
std::vector<const Lot*> list_station_lots(const Book& book, const BookStation& tool,
                                          const std::vector<const dispatch::WaitingLot*>& queued) {
  std::vector<const Lot*> lots;
  lots.reserve(queued.size());
  std::set<std::uint64_t> listed;
  for (const dispatch::WaitingLot* const each : queued) {
    lots.push_back(each->lot);
    listed.insert(each->serial);
  }
  for (const auto& [id, lot] : book.active) {
    if (lot.order != 0 || listed.contains(lot.serial) || book.is_done(lot)) continue;
    if (book.recipe_of(lot).family == tool.family) lots.push_back(&lot);
  }
  std::ranges::sort(lots.begin() + std::ssize(queued), lots.end(), {}, &Lot::serial);
  return lots;
}

StationQueue describe_station_queue(const dispatch::PlantBook& plant, const BookStation& tool,
                                    const Page& page, dispatch::PlantTime now_ms) {
  const Book& book = plant.book();
  StationQueue answer;
  answer.station = tool.name;
  answer.state = dispatch::to_string(tool.log.state);
  answer.state_reason = tool.log.reason;
  answer.is_manual = tool.is_manual;
  answer.needs_track_in = dispatch::needs_track_in(book, tool);
  if (answer.needs_track_in && !tool.is_manual) answer.load_ports = tool.ports.count;
  for (const std::uint64_t id : {tool.order, tool.next_order}) {
    const auto order = book.orders.find(id);
    if (order == book.orders.end() || order->second.kind != dispatch::OrderKind::kStep) continue;
    for (const std::string& lot : order->second.lots) {
      answer.running.push_back(describe_running_lot(book, order->second, book.active.at(lot)));
    }
  }
  const auto queued = dispatch::dispatch_list(book, plant.queues(), tool);
  const std::vector<const Lot*> lots = list_station_lots(book, tool, queued);
  answer.waiting = std::ssize(queued);
  answer.total = std::ssize(lots);
  const std::int64_t first = std::clamp<std::int64_t>(page.offset, 0, answer.total);
  const std::int64_t limit =
      page.limit > 0 ? std::min(page.limit, Page::kMaxLimit) : Page::kDefaultLimit;
  for (std::int64_t index = first; index < std::min(answer.total, first + limit); ++index) {
    const Lot& lot = *lots[static_cast<std::size_t>(index)];
    answer.queue.push_back(describe_queued_lot(plant, &tool, lot, now_ms));
  }
  return answer;
}

/// Adds the times of a step that awaits its track-out.
void add_open_step(const Book& book, const Lot& lot, LotStep& answer) {
  const auto open = book.manual.open_steps.find(lot.id);
  if (open == book.manual.open_steps.end()) return;
  answer.started_ms = open->second.started_ms;
  answer.ended_ms = open->second.ended_ms;
  if (dispatch::has_unusual_duration(book, lot))
    answer.missed_plan_ms = book.recipe_of(lot).process_ms;
  answer.track_out_resolves = lot.order == 0 && book.rules().has(strict::kNoSideDoors);
}

/// Adds what the lot's next step asks for. Requires: has_step_left().
void add_step_requirements(const Book& book, const Lot& lot, LotStep& answer) {
  answer.planned_ms = book.recipe_of(lot).process_ms;
  answer.next_step = describe_next_step(book, lot).value_or(NextStepRow());
  answer.max_batch_lots =
      static_cast<std::int64_t>(dispatch::max_batch_size(book, book.recipe_of(lot)));
  if (lot.order == 0) answer.last_batches = find_last_batches(book, answer.next_step.materials);
  add_open_step(book, lot, answer);
  const auto found = book.orders.find(lot.order);
  if (found == book.orders.end() || found->second.kind != dispatch::OrderKind::kStep) return;
  const dispatch::Order& order = found->second;
  answer.job = describe_running_lot(book, order, lot);
  answer.other_job_lots = order.lots;
  std::erase(answer.other_job_lots, lot.id);
  answer.can_abort = order.track_in.awaits_track_out ||
                     (order.track_in.is_tracked_in && !dispatch::may_have_begun(order));
}

LotStep describe_lot_step(const dispatch::PlantBook& plant, const BookStation* tool,
                          const std::string& id, dispatch::PlantTime now_ms) {
  const Book& book = plant.book();
  LotStep answer;
  const Lot* const lot = book.lot(id);
  if (lot == nullptr) {
    answer.lot = id;
    answer.status = fmt::format("lot {} is not in WIP", id);
    return answer;
  }
  static_cast<QueuedLot&>(answer) = describe_queued_lot(plant, tool, *lot, now_ms);
  answer.status = dispatch::why(plant, *lot);
  if (dispatch::is_over(lot->state)) return answer;
  answer.box = dispatch::carrier_name(*lot);
  for (const dispatch::Wafer& wafer : lot->wafers) {
    answer.wafer_slots.push_back({wafer.slot, dispatch::wafer_name(book, *lot, wafer)});
  }
  if (const std::uint16_t step = dispatch::undoable_step(book, *lot);
      step != 0 && lot->order == 0) {
    answer.undoable_step = step;
    answer.undoable_operation = book.route_of(*lot).operation_at(step);
  }
  if (has_step_left(book, *lot)) add_step_requirements(book, *lot, answer);
  return answer;
}

template <typename Answer>
wire::Message to_operate_reply(const Result<Answer>& answer) {
  if (answer) return wire::to_message(*answer);
  return wire::Message().set("error", answer.error().text).set("cause", cause_of(answer.error()));
}

}  // namespace

Result<OperateView> describe_operation(const dispatch::PlantBook& plant,
                                       const OperateView::Question& question,
                                       dispatch::PlantTime now_ms, const LotArchive* archive) {
  constexpr std::size_t kMaxLots = stations::limits::kLotsPerJob + 1;
  if (question.lots.size() > kMaxLots) {
    return make_error(
        Errc::kInvalidArgument,
        fmt::format("the query names {} lots; allowed: {}", question.lots.size(), kMaxLots),
        catalog::cause::kBatchInvalid);
  }
  const BookStation* const tool = plant.book().station(question.station);
  if (tool == nullptr && !question.station.empty()) {
    return make_error(Errc::kInvalidArgument,
                      fmt::format("station '{}' is unknown", question.station),
                      catalog::cause::kStationUnknown);
  }
  OperateView view;
  view.plant_time_ms = now_ms;
  if (tool != nullptr) view.station = describe_station_queue(plant, *tool, question, now_ms);
  view.lots.reserve(question.lots.size());
  for (const std::string& id : question.lots) {
    view.lots.push_back(describe_lot_step(plant, tool, id, now_ms));
    const Lot* const lot = plant.book().lot(id);
    if (lot == nullptr || !is_undone(plant.book(), *lot)) continue;
    // Without the archive, the operator can still type the values again.
    view.lots.back().void_values =
        list_void_values(archive, *lot).value_or(std::vector<LotStep::Value>());
  }
  return view;
}

Result<ScanMatch> match_scan(const Book& book, const LotArchive* archive, const std::string& text) {
  ScanMatch match;
  if (book.station(text) != nullptr) {
    match.station = text;
    return match;
  }
  const Result<LotLocation> location = locate_lot(book, archive, text);
  if (location) {
    match.lot = location->lot;
    match.is_scrapped_wafer = location->scrapped;
    return match;
  }
  if (location.error().cause != catalog::cause::kLotUnknown) {
    return std::unexpected(location.error());
  }
  if (std::string tool = respell_station(book, text); book.station(tool) != nullptr) {
    match.station = std::move(tool);
    return match;
  }
  const std::string id = catalog::normalize_id(text);
  match.is_mask = is_known_mask(book, id);
  std::set<std::string> materials;
  for_each_material_batch(book, [&](const dispatch::Material& batch, dispatch::PlantTime) {
    if (catalog::normalize_id(batch.name) == id) materials.insert(batch.substance);
  });
  match.materials.assign(materials.begin(), materials.end());
  return match;
}

std::optional<wire::Message> answer_operate_query(const dispatch::PlantBook& plant,
                                                  const LotArchive* archive,
                                                  const wire::Message& question,
                                                  dispatch::PlantTime now_ms) {
  const std::string what = question.text("question");
  if (what == ScanMatch::kQuestion) {
    return to_operate_reply(match_scan(plant.book(), archive, question.text("text")));
  }
  if (what != OperateView::kQuestion) return std::nullopt;
  const auto asked = wire::from_message<OperateView::Question>(question);
  return to_operate_reply(
      describe_operation(plant, asked.value_or(OperateView::Question()), now_ms, archive));
}

}  // namespace cohort::services::scheduling
