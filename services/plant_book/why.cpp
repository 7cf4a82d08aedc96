/// Explains in words why a lot is at its place (report.h).
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "services/plant_book/dispatch_list.h"
#include "services/plant_book/report.h"
#include "services/plant_book/rules/admission.h"
#include "services/plant_book/rules/chart_checks.h"
#include "services/plant_book/rules/engineering.h"
#include "services/plant_book/rules/load_ports.h"
#include "services/plant_book/rules/materials.h"
#include "services/plant_book/rules/moves.h"
#include "services/plant_book/rules/obstacles.h"
#include "services/plant_book/rules/queue_time.h"
#include "services/plant_book/rules/recipe_states.h"
#include "services/plant_book/rules/recovery.h"
#include "services/plant_book/rules/routes.h"
#include "services/plant_book/rules/rules.h"
#include "services/plant_book/rules/track_in_checks.h"
#include "services/plant_book/rules/track_out.h"
#include "services/plant_book/state/book_time.h"
#include "services/plant_book/state/stockers.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::dispatch {
namespace {

std::string queue_time_text(const Book& book, const Lot& lot) {
  const auto deadline = open_deadline(lot);
  if (!deadline) return {};
  std::string text =
      fmt::format("; queue-time limit expires at {}", format_book_time(book, *deadline));
  for (const QueueTimer& timer : lot.timers) {
    if (!is_running_out(lot, timer, book.now_ms)) continue;
    text += fmt::format("; over {} % of the allowed queue time from step S{} to S{} has elapsed",
                        limits::kQueueTimeWarnedPercent, timer.from_step, timer.to_step);
  }
  return text;
}

std::string why_tracked_in(const Book& book, const Lot& lot, const Order& order) {
  const auto open = book.manual.open_steps.find(lot.id);
  const OpenStep* const step = open == book.manual.open_steps.end() ? nullptr : &open->second;
  std::string text = fmt::format("was tracked in at {} for {}", order.station,
                                 step_name(book.route_of(lot), lot.step));
  if (!lot.job.started_by.empty()) text += " by " + lot.job.started_by;
  const bool is_manual_job = step != nullptr && !step->ended_ms;
  text += fmt::format(" at {} (job {}",
                      format_book_time(book, is_manual_job ? step->started_ms : order.created_ms),
                      order.id);
  if (order.lots.size() > 1) text += fmt::format(", batch of {}", order.lots.size());
  if (const unsigned port = confirmed_port(book, lot)) text += fmt::format(", load port {}", port);
  if (is_manual_job) return text + ") and is waiting for track-out";
  if (step == nullptr) {
    return text + (order.started ? ") and is running" : ") and is waiting for the tool to start");
  }
  std::vector<std::string> names;
  for (const auto& planned : values_to_enter(book, lot)) names.push_back(planned.quantity.name);
  text += "); the tool has finished, and the lot is waiting for track-out";
  return names.empty() ? text : fmt::format("{} with values for {}", text, fmt::join(names, ", "));
}

std::string why_ordered(const Book& book, const Lot& lot) {
  const Order& order = book.orders.at(lot.order);
  const std::string since = format_book_time(book, order.created_ms);
  std::string pending = queue_time_text(book, lot);
  if (must_hold(lot)) {
    pending += fmt::format("; hold pending after this job: {}", hold_text(lot));
  }
  const Obstacle* const obstacle = obstacle_at(book, order.station);
  if (obstacle != nullptr) {
    pending += fmt::format("; {} cannot {}: {}", order.station,
                           order.started ? "continue" : "start", obstacle->reason);
  }
  if (order.kind == OrderKind::kMove) {
    return fmt::format("is in transit from {} to {} on {} (job {}, since {}){}{}", order.from,
                       order.to, order.station, order.id, since, destination_text(book, lot),
                       pending);
  }
  const auto remark = book.remarks.find(order.station);
  if (remark != book.remarks.end())
    pending += fmt::format("; {}: {}", order.station, remark->second);
  if (order.track_in.is_tracked_in) return why_tracked_in(book, lot, order) + pending;
  const std::string partners =
      order.lots.size() > 1 ? fmt::format(" in a batch of {}", order.lots.size()) : std::string();
  return fmt::format("{} step S{} at {}{} (job {}, since {}){}",
                     order.started ? "is running" : "is reserved for", order.step, order.station,
                     partners, order.id, since, pending);
}

std::string why_one_station(const Book& book, const Queues& queues, const BookStation& station,
                            const Lot& lot) {
  const std::string& name = station.name;
  if (needs_track_in(book, station)) {
    const Result<void> allowed = check_track_in(book, station, lot);
    return allowed ? "waiting for track-in at " + name : allowed.error().text;
  }
  if (!is_qualified(station, book.recipe_of(lot))) {
    return fmt::format("{} is not qualified for {}", name, book.recipe_of(lot).name);
  }
  if (excludes_variant(book, station, lot, lot.step)) {
    return fmt::format("{} is connected, and only a manual tool can run {}", name,
                       book.recorded_recipe(lot));
  }
  if (!may_visit(book, station, lot)) {
    return fmt::format("{} is excluded (a test wafer lot visits each tool once)", name);
  }
  if (station.order != 0) {
    const Order& order = book.orders.at(station.order);
    const bool is_down = station.log.state == EquipmentState::kUnscheduledDown;
    return fmt::format("{} is {} with job {} ({})", name, is_down ? "down" : "busy", order.id,
                       fmt::join(order.lots, ", "));
  }
  if (station.log.state != EquipmentState::kStandby &&
      !is_engineering_run(book, station, lot, lot.step)) {
    return fmt::format("{} has been {} since {}: {}", name, to_string(station.log.state),
                       format_book_time(book, station.log.since_ms), station.log.reason);
  }
  if (station.paused_until_ms > book.now_ms) {
    const Obstacle* const obstacle = obstacle_at(book, name);
    return fmt::format("{} could not start a job (retry at {}){}{}", name,
                       format_book_time(book, station.paused_until_ms), obstacle ? ": " : "",
                       obstacle ? obstacle->reason : "");
  }
  if (!may_enter(book, queues, lot)) {
    return fmt::format(
        "{} is idle, but the lot would exceed its next queue-time limit: too many lots are ahead{}",
        name, book.policy == Policy::kPlannedClock ? ", or downstream tools are down" : "");
  }
  const auto supplies = supplies_for(book, station, book.recipe_of(lot), lot.wafers.size());
  if (!supplies) return fmt::format("{} cannot begin: {}", name, supplies.error().text);
  if (is_held_by_min_run(book, station, lot)) {
    return fmt::format("{} is completing its minimum run of setup {} (lots left: {})", name,
                       station.tooling.setup, station.lots_to_run);
  }
  const std::size_t size = min_batch_size(book, book.recipe_of(lot));
  if (size > 1) {
    const BatchOutlook outlook = batch_outlook(book, queues, station, lot);
    return fmt::format("{} is waiting for a batch of {}: {} waiting, {} more expected", name, size,
                       outlook.waiting, outlook.expected);
  }
  return fmt::format("{} is idle", name);
}

std::string why_in_timed_wait(const Book& book, const Lot& lot) {
  return fmt::format("is in a timed wait at {} before step S{}, until {}{}", lot.area, lot.step,
                     format_book_time(book, lot.flow.wait_until_ms), queue_time_text(book, lot));
}

/// Returns what keeps a waiting lot from its step at every tool, or an empty string.
std::string step_obstacle(const Book& book, const Queues& queues, const Lot& lot) {
  if (std::string recipe = recipe_obstacle(book, lot); !recipe.empty()) return recipe;
  if (queues.places().is_cut_off(book.recipe_of(lot).family)) {
    return stocker_outage_text(*stocker_at(book, book.next_area(lot)));
  }
  const std::optional<ZoneObstacle> zone = find_zone_obstacle(book, queues, lot);
  if (!zone) return {};
  return fmt::format("step S{} must follow within a queue-time limit, but {}", zone->step,
                     zone->reason);
}

std::string position_text(std::size_t position) {
  return position == 0 ? "" : fmt::format("; queue position {}", position);
}

/// Explains the wait in a family that is too large to describe every tool.
std::string why_in_large_family(const Book& book, const Queues& queues, const WaitingLot& lot) {
  const std::vector<const BookStation*> tools = eligible_tools(book, lot);
  const stations::Recipe& recipe = book.model.recipes[lot.recipe];
  if (tools.empty()) return "no tool is qualified for " + recipe.name;
  if (tools.size() <= kMaxDescribedTools) {
    std::string text = fmt::format("{} of {} tools can run {}", tools.size(),
                                   book.stations_of(recipe.family), recipe.name);
    for (const BookStation* const tool : tools) {
      text += "; " + why_one_station(book, queues, *tool, *lot.lot);
    }
    return text;
  }
  // Busy and stopped tools need no explanation, but an idle one does.
  const auto idle = std::ranges::find_if(
      tools, [](const BookStation* tool) { return tool->order == 0 && tool->is_in_service(); });
  const std::string status = queue_status_with_names(book, queues, lot);
  return idle == tools.end() ? status
                             : status + "; " + why_one_station(book, queues, **idle, *lot.lot);
}

/// Names the tools at which the lot can be tracked in now, or else the obstacle at each tool.
std::string why_awaiting_track_in(const Book& book, const Queues& queues, const Lot& lot) {
  std::vector<std::string> ready;
  std::vector<std::string> obstacles;
  const std::string* const dedicated = dedicated_tool(lot, lot.step);
  for (const std::size_t index : book.stations.of_family(book.recipe_of(lot).family)) {
    const BookStation& tool = book.stations[index];
    if (dedicated != nullptr && *dedicated != tool.name) continue;
    const Result<void> allowed = check_track_in(book, tool, lot);
    if (allowed) {
      ready.push_back(tool.name);
    } else if (std::ranges::count(obstacles, allowed.error().text) == 0) {
      obstacles.push_back(allowed.error().text);
    }
  }
  const std::string step = step_name(book.route_of(lot), lot.step);
  const std::string since = format_book_time(book, wait_start_ms(book, lot));
  const WaitingLot* const queued = find_queued(book, queues, lot);
  const std::string suffix =
      position_text(queued == nullptr ? 0 : queue_position(book, queues, *queued)) +
      queue_time_text(book, lot);
  if (ready.empty()) {
    if (obstacles.empty()) obstacles.emplace_back("no tool can run this step");
    if (queued != nullptr && obstacles.size() > kMaxDescribedTools) {
      obstacles = {why_in_large_family(book, queues, *queued)};
    }
    return fmt::format("has been waiting for {} since {}: {}{}", step, since,
                       fmt::join(obstacles, "; "), suffix);
  }
  std::string text = fmt::format("is waiting for track-in at {} ({}, since {}){}",
                                 format_tools(std::move(ready)), step, since, suffix);
  if (const std::string warning = admission_warning(book, queues, lot); !warning.empty()) {
    text += "; warning: " + warning;
  }
  if (needs_traveler_check(book, lot))
    text += "; check its traveler first, because the plant has restarted";
  return text;
}

std::string why_waiting(const Book& book, const Queues& queues, const Lot& lot) {
  if (lot.flow.wait_until_ms != 0) return why_in_timed_wait(book, lot);
  if (needs_track_in(book, lot)) return why_awaiting_track_in(book, queues, lot);
  const std::string since = format_book_time(book, wait_start_ms(book, lot));
  if (const std::string obstacle = step_obstacle(book, queues, lot); !obstacle.empty()) {
    return fmt::format("has been waiting at {} for step S{} since {}: {}{}", lot.area, lot.step,
                       since, obstacle, queue_time_text(book, lot));
  }
  const std::size_t family = book.recipe_of(lot).family;
  std::vector<std::string> reasons;
  if (!lot.ports.at.empty()) reasons.push_back(port_text(book, lot));
  const std::string* const dedicated = dedicated_tool(lot, lot.step);
  if (dedicated != nullptr) reasons.push_back("dedicated to " + *dedicated);
  const std::string& only_tool = dedicated != nullptr ? *dedicated : lot.ports.at;
  const WaitingLot* const queued = find_queued(book, queues, lot);
  if (queued != nullptr && only_tool.empty() && book.stations_of(family) > kMaxDescribedTools) {
    reasons.push_back(why_in_large_family(book, queues, *queued));
  } else {
    for (const std::size_t index : book.stations.of_family(family)) {
      const BookStation& station = book.stations[index];
      if (!only_tool.empty() && only_tool != station.name) continue;
      reasons.push_back(why_one_station(book, queues, station, lot));
    }
  }
  if (reasons.empty()) reasons.push_back("no tool can run this step");
  return fmt::format("has been waiting at {} for step S{} since {}: {}{}{}", lot.area, lot.step,
                     since, fmt::join(reasons, "; "),
                     position_text(queued == nullptr ? 0 : queue_position(book, queues, *queued)),
                     queue_time_text(book, lot));
}

std::string why_awaiting_move(const Book& book, const Queues& queues, const Lot& lot) {
  if (book.model.has_manual_transport && lot.flow.wait_until_ms != 0) {
    return fmt::format("has completed its route, and is in a timed wait until {}",
                       format_book_time(book, lot.flow.wait_until_ms));
  }
  if (is_in_long_wait(book, lot) && choose_destination(book, queues, lot).room == 0) {
    return why_in_timed_wait(book, lot);
  }
  const Places* const places = queues.places().stocker(book.next_area(lot));
  if (places != nullptr && places->is_down) {
    return fmt::format("has been waiting at {} for a transfer to {} since {}: {}{}", lot.area,
                       book.next_area(lot), format_book_time(book, lot.since_ms),
                       stocker_outage_text(*stocker_at(book, book.next_area(lot))),
                       queue_time_text(book, lot));
  }
  if (places != nullptr && places->free() == 0) {
    const BookStation& stocker = *stocker_at(book, book.next_area(lot));
    return fmt::format("is waiting at {} for stocker space: {} at {} is full (capacity {}){}",
                       lot.area, stocker.name, book.next_area(lot), places->all,
                       queue_time_text(book, lot));
  }
  if (const std::string ports = ports_obstacle(book, lot); !ports.empty()) {
    return fmt::format("has been waiting at {} for a load port since {}: {}{}", lot.area,
                       format_book_time(book, lot.since_ms), ports, queue_time_text(book, lot));
  }
  const std::size_t position = transfer_position(book, queues, lot);
  const std::string port = port_text(book, lot);
  return fmt::format("has been waiting at {} for a transfer to {} since {}{}{}{}{}", lot.area,
                     book.next_area(lot), format_book_time(book, lot.since_ms),
                     position == 0 ? "" : fmt::format(": queue position {}", position),
                     port.empty() ? "" : "; ", port, queue_time_text(book, lot));
}

std::string why_held(const Book& book, const Lot& lot) {
  const std::string reason = hold_text(lot);
  std::string text =
      fmt::format("has been on hold since {}: {}{}", format_book_time(book, lot.since_ms), reason,
                  queue_time_text(book, lot));
  if (book.manual.open_steps.contains(lot.id)) {
    text +=
        fmt::format("; if the step was not done, run: cohort lots resolve {} --not-done", lot.id);
  } else if (lot.question.order != 0 && !reason.contains("cohort lots resolve")) {
    text += "; check the lot, then run: cohort lots resolve " + lot.id;
  }
  return text;
}

/// Continues the status of a finished lot.
std::string shipment_text(const Book& book, const Lot& lot) {
  if (const std::optional<Shipment>& shipment = lot.facts.shipment) {
    return fmt::format(", and was shipped at {} to {}", format_book_time(book, shipment->at_ms),
                       shipment->recipient);
  }
  if (is_held_after_finish(lot)) return ", and is on hold: " + hold_text(lot);
  if (lot.wafers.empty()) return ", and was then scrapped";
  return lot.facts.awaits_shipment ? ", and has not been shipped" : "";
}

}  // namespace

std::string why(const PlantBook& plant, const Lot& lot) {
  const Book& book = plant.book();
  std::string words;
  switch (lot.state) {
    case LotState::kAwaitingMove:
      words = why_awaiting_move(book, plant.queues(), lot);
      break;
    case LotState::kWaiting:
      words = why_waiting(book, plant.queues(), lot);
      break;
    case LotState::kMoving:
    case LotState::kReserved:
    case LotState::kProcessing:
      words = why_ordered(book, lot);
      break;
    case LotState::kHeld:
      words = why_held(book, lot);
      break;
    case LotState::kFinished:
      words = fmt::format("finished at {}", format_book_time(book, out_time(lot))) +
              shipment_text(book, lot);
      break;
    case LotState::kScrapped:
      words = fmt::format("was scrapped at {}: {}", format_book_time(book, lot.finished_ms),
                          lot.end_reason);
      break;
    case LotState::kMerged:
      words = fmt::format("was merged into lot {} at {}: {}", lot.into,
                          format_book_time(book, lot.finished_ms), lot.end_reason);
      break;
    case LotState::kCancelled:
      words = fmt::format("was cancelled at {}: {}", format_book_time(book, lot.finished_ms),
                          lot.end_reason);
      break;
  }
  if (const std::string check = describe_awaited_check(book, lot);
      !check.empty() && !is_over(lot.state)) {
    const bool is_only_reason = (lot.state == LotState::kWaiting && lot.flow.wait_until_ms == 0) ||
                                (lot.state == LotState::kAwaitingMove && book.is_done(lot));
    words = is_only_reason ? fmt::format("is waiting at {} for {}{}", lot.area, check,
                                         queue_time_text(book, lot))
                           : fmt::format("{}; also waiting for {}", words, check);
  }
  if (book.recovery.is_paused &&
      (lot.state == LotState::kWaiting || lot.state == LotState::kAwaitingMove)) {
    words =
        fmt::format("is waiting at {}{}: {}", lot.area, queue_time_text(book, lot), kPausedText);
  }
  return fmt::format("lot {} {}", lot.id, words);
}

}  // namespace cohort::services::dispatch
