#include "services/programs/cli/derived/tracking.h"

#include <fmt/format.h>

#include <string>
#include <vector>

#include "services/catalog/scanned_id.h"
#include "services/clients/scheduling/trace/api.h"
#include "services/programs/cli/derived/side_query.h"
#include "services/programs/cli/derived/values_option.h"
#include "services/programs/cli/lots/next_step.h"
#include "services/programs/cli/lots/scheduling_calls.h"

namespace cohort::cli {
namespace {

namespace catalog = services::catalog;
namespace scheduling = services::scheduling;

/// Replaces box IDs with the names of their lots, and returns all lots of the command. Any other
/// name stays as it is, for the service to accept or refuse.
task::Task<std::vector<std::string>> resolve_boxes(Context context, Arguments* arguments) {
  std::vector<std::string> lots = catalog::split_list(catalog::text_of(*arguments, "more_lots"));
  lots.insert(lots.begin(), catalog::text_of(*arguments, "lot"));
  for (std::string& name : lots) {
    const scheduling::LotLocation::Question question{name};
    const auto found = co_await ask_on_the_side<scheduling::LotLocation>(context, question);
    if (found && found->kind != "wafer") name = found->lot;
  }
  (*arguments)["lot"] = lots.front();
  if (lots.size() > 1) {
    (*arguments)["more_lots"] = catalog::join_list({lots.begin() + 1, lots.end()});
  }
  co_return lots;
}

task::Task<std::optional<scheduling::LotDetail>> read_tracked_lot(Context context,
                                                                  std::string name) {
  const scheduling::LotDetail::Question question{name};
  auto lot = co_await ask_on_the_side<scheduling::LotDetail>(context, question);
  if (!lot) context.printer->problem("cannot read the lot's state; run: cohort lots show " + name);
  co_return lot;
}

void print_tracking_notice(const Context& context, const client::Message& reply) {
  if (!reply.has("notice")) return;
  context.printer->paragraph("warning: " + calendar().with_dates(reply.text("notice")));
}

/// Says where the lot goes after a track-out, an abort or an undo.
void print_lot_outlook(const Context& context, const scheduling::LotDetail& lot) {
  if (lot.state == "finished") return context.line(harmless("lot " + lot.lot + " is finished"));
  if (lot.state == "held") {
    context.line(harmless("lot " + lot.lot + " is on hold; do not process it"));
    print_holds(context, lot);
  } else if (lot.next_step) {
    print_next_step(context, lot);
  } else {
    context.printer->paragraph(calendar().with_dates(lot.why, lot.user_texts));
  }
  if (lot.wait_until_ms > lot.plant_time_ms) {
    context.line("timed wait until " + plant_cell(lot.wait_until_ms));
  }
  if (lot.deadline_ms) context.line("queue-time limit expires at " + plant_cell(lot.deadline_ms));
}

}  // namespace

task::Task<Exit> run_track_in(Context context, const catalog::Command* command,
                              Arguments arguments) {
  const std::vector<std::string> lots = co_await resolve_boxes(context, &arguments);
  const auto outcome = co_await send_command(context, command, arguments);
  const auto* const reply = std::get_if<client::Message>(&outcome);
  if (reply == nullptr) co_return std::get<Exit>(outcome);
  const std::string station = catalog::text_of(arguments, "station");
  context.line(harmless(fmt::format("tracked in: {} at {}", cell(lots), station)));
  print_tracking_notice(context, *reply);
  std::optional<scheduling::LotDetail> shown;
  for (const std::string& name : lots) {
    auto lot = co_await read_tracked_lot(context, name);
    if (!lot || !lot->next_step ||
        catalog::normalize_id(lot->station) != catalog::normalize_id(station))
      continue;
    if (shown && shown->next_step == lot->next_step) continue;
    std::string action =
        lot->next_step->awaits_track_out ? "start processing" : "the tool starts the job itself";
    if (arguments.contains("at")) action = "late entry recorded";
    context.line(harmless(fmt::format("{}: {}{}, recipe {}", action, shown ? name + ", " : "",
                                      operation_text(*lot), lot->next_step->recipe)));
    print_step_instructions(context, *lot);
    shown = std::move(lot);
  }
  co_return Exit::kOk;
}

task::Task<Exit> run_step_report(Context context, const catalog::Command* command,
                                 Arguments arguments) {
  const std::vector<std::string> lots = co_await resolve_boxes(context, &arguments);
  if (const auto read = co_await read_values_option(context, command, &arguments); !read)
    co_return failed_at(context, scheduling::kGroup, read.error(), false);
  const auto outcome = co_await send_command(context, command, arguments);
  const auto* const reply = std::get_if<client::Message>(&outcome);
  if (reply == nullptr) co_return std::get<Exit>(outcome);
  const auto lot = co_await read_tracked_lot(context, lots.front());
  // A connected tool has not yet received the abort.
  if (command->name == "lots abort" && lot && lot->state == "processing") {
    print_confirmation(context, *reply, "abort requested: " + lot->lot);
    co_return Exit::kOk;
  }
  context.line(harmless(catalog::fill_in(command->done, arguments)));
  print_tracking_notice(context, *reply);
  if (lot) print_lot_outlook(context, *lot);
  co_return Exit::kOk;
}

}  // namespace cohort::cli
