#include "services/programs/cli/equipment/station_queue.h"

#include <fmt/format.h>

#include "services/catalog/causes.h"
#include "services/clients/scheduling/api.h"
#include "services/programs/cli/command.h"
#include "services/programs/cli/lots/scheduling_calls.h"
#include "services/programs/cli/spellings.h"

namespace cohort::cli {
namespace {

namespace scheduling = services::scheduling;

std::string queue_time_left_cell(const std::optional<std::int64_t>& left_ms) {
  if (!left_ms) return std::string(kNothing);
  return *left_ms < 0 ? "exceeded by " + length_text(-*left_ms) : length_text(*left_ms);
}

std::string track_in_cell(const scheduling::StationQueue& station,
                          const scheduling::QueuedLot& lot) {
  if (!station.needs_track_in) return std::string(kNothing);
  // The table of running lots already says what the station is busy with.
  if (lot.cause == services::catalog::cause::kStationBusy) return "after the current job";
  const std::vector<std::string> user_texts{station.state_reason, lot.hold};
  if (!lot.can_track_in) return "no: " + calendar().with_dates(lot.refusal, user_texts);
  const std::string text = lot.needs_traveler_check ? "yes, with --traveler-checked" : "yes";
  return lot.warning.empty() ? text : text + "; warning: " + calendar().with_dates(lot.warning);
}

void print_station_queue(const Context& context, const scheduling::StationQueue& station,
                         std::int64_t offset) {
  const char* const mode = station.is_manual        ? "manual"
                           : station.needs_track_in ? "connected, loaded by hand"
                                                    : "automatic dispatch";
  const std::string reason = station.state_reason.empty() ? "" : ": " + station.state_reason;
  context.line(
      harmless(fmt::format("{} ({}): {}{}", station.station, mode, station.state, reason)));
  Table running("IN PROCESS|OP|STEP|>PASS|RECIPE|USER|>SINCE");
  for (const scheduling::RunningLot& lot : station.running) {
    running.row({lot.lot, cell(lot.operation), step_cell(lot.step), cell(lot.pass), lot.recipe,
                 cell(lot.user), plant_cell(lot.since_ms)});
  }
  Table queue(">#|LOT|OP|STEP|>PASS|RECIPE|PRIORITY|>WAIT|>QUEUE TIME LEFT|TRACK-IN");
  std::int64_t position = offset;
  for (const scheduling::QueuedLot& lot : station.queue) {
    ++position;
    queue.row({position <= station.waiting ? cell(position) : std::string(kNothing), lot.lot,
               cell(lot.operation), step_cell(lot.step), cell(lot.pass), lot.recipe, lot.priority,
               length_text(lot.wait_ms), queue_time_left_cell(lot.queue_time_left_ms),
               track_in_cell(station, lot)});
  }
  for (const Table* const table : {&running, &queue}) {
    if (table->empty()) continue;
    context.line("");
    context.printer->table(*table);
  }
}

task::Task<Exit> show_station_queue(Context context, scheduling::OperateView::Question question) {
  co_await respell(context, services::catalog::Target::kStation, &question.station);
  const auto view = co_await scheduling::ask<scheduling::OperateView>(context.process(), question);
  if (!view) co_return failed_at(context, scheduling::kGroup, view.error(), false);
  const scheduling::StationQueue station = view->station.value_or(scheduling::StationQueue());
  if (context.json) {
    context.line(wire::to_message(station).set("plant_time_ms", view->plant_time_ms).to_json());
    co_return Exit::kOk;
  }
  print_station_queue(context, station, question.offset);
  const std::int64_t others = station.total - station.waiting;
  context.line(count_text(station.waiting, "lot", "lots") + " queued, " +
               (others == 0 ? "" : cell(others) + " more at this family, ") +
               as_of_text(view->plant_time_ms));
  print_page_note(context, question.offset, std::ssize(station.queue), station.total);
  co_return Exit::kOk;
}

}  // namespace

void add_station_queue(CLI::App& stations, Invocation& invocation) {
  const auto queue =
      add_command(stations, invocation, "queue",
                  "Show a station's current job and its dispatch list", show_station_queue);
  queue->add_option("STATION", queue.options.station, "station name")
      ->required()
      ->check(require_text);
  add_page_options(*queue.app, queue.options, cell(scheduling::Page::kDefaultLimit));
}

}  // namespace cohort::cli
