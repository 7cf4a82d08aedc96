// The checks and output that some generated subcommands need in addition to their description.
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>

#include "services/clients/station_service/api.h"
#include "services/programs/cli/arguments.h"
#include "services/programs/cli/derived/derived_commands.h"
#include "services/programs/cli/derived/side_query.h"
#include "services/programs/cli/derived/tracking.h"
#include "services/programs/cli/derived/values_option.h"
#include "services/programs/cli/lots/lot_record_commands.h"
#include "services/programs/cli/lots/scheduling_calls.h"
#include "services/programs/cli/simulate/what_if.h"
#include "stations/manual_request.h"
#include "stations/secs/sml.h"

namespace cohort::cli {
namespace {

namespace catalog = services::catalog;
namespace dispatch = services::dispatch;
namespace scheduling = services::scheduling;

/// Plans one week of lot starts. On a terminal, requires --yes if a plan already exists.
task::Task<Exit> plan_week(Context context, const catalog::Command* command, Arguments arguments) {
  const auto report = co_await scheduling::ask<scheduling::Report>(context.process());
  if (!report) co_return failed_at(context, scheduling::kGroup, report.error(), false);
  const bool is_confirmed = context.yes || context.dry_run || isatty(STDIN_FILENO) == 0;
  if (!is_confirmed && report->planned > 0) {
    context.printer->problem(
        count_text(static_cast<std::int64_t>(report->planned), "lot is", "lots are") +
        " already planned; use --yes to plan another week");
    co_return Exit::kUsage;
  }
  co_return co_await run_command(context, command, std::move(arguments));
}

/// Changes a lot's route. Without --expect, only previews the change.
task::Task<Exit> change_route(Context context, const catalog::Command* command,
                              Arguments arguments) {
  const bool previewed = context.dry_run || !context.seen.empty();
  if (!previewed) context.dry_run = true;
  const Exit exit = co_await run_command(context, command, std::move(arguments));
  if (previewed || exit != Exit::kOk) co_return exit;
  context.printer->problem(
      "no change was made; repeat the command with the --expect option shown above");
  co_return Exit::kUsage;
}

/// Prints the confirmation, and the notice that describes the command's effects.
task::Task<Exit> run_with_notice(Context context, const catalog::Command* command,
                                 Arguments arguments) {
  const std::string done = catalog::fill_in(command->done, arguments);
  const auto outcome = co_await send_command(context, command, std::move(arguments));
  const auto* const reply = std::get_if<client::Message>(&outcome);
  if (reply == nullptr) co_return std::get<Exit>(outcome);
  context.line(harmless(done));
  if (reply->has("corrected"))
    context.line(harmless(calendar().with_dates(reply->text("corrected"))));
  if (reply->has("notice")) context.line(harmless(calendar().with_dates(reply->text("notice"))));
  co_return Exit::kOk;
}

task::Task<Exit> ship_lot(Context context, const catalog::Command* command, Arguments arguments) {
  const Exit exit = co_await run_command(context, command, arguments);
  if (exit != Exit::kOk || context.json || context.dry_run) co_return exit;
  context.line("");
  // The shipment is recorded even if its certificate cannot be read now.
  if (co_await print_certificate(context, catalog::text_of(arguments, "lot")) != Exit::kOk)
    context.printer->problem(
        "the lot is shipped; for its certificate, run cohort lots certificate");
  co_return exit;
}

task::Task<Exit> correct_step(Context context, const catalog::Command* command,
                              Arguments arguments) {
  if (const auto read = co_await read_values_option(context, command, &arguments); !read)
    co_return failed_at(context, scheduling::kGroup, read.error(), false);
  co_return co_await run_with_notice(context, command, std::move(arguments));
}

/// Merges the lots and reports the wafers that changed slots.
task::Task<Exit> merge_lots(Context context, const catalog::Command* command, Arguments arguments) {
  if (context.json || context.dry_run) co_return co_await run_command(context, command, arguments);
  scheduling::LotDetail::Question question;
  question.lot = catalog::text_of(arguments, "lot");
  const auto before = co_await scheduling::ask<scheduling::LotDetail>(context.process(), question);
  const Exit exit = co_await run_command(context, command, arguments);
  if (exit != Exit::kOk) co_return exit;
  question.lot = catalog::text_of(arguments, "into");
  const auto after = co_await scheduling::ask<scheduling::LotDetail>(context.process(), question);
  if (!before || !after) {
    context.printer->problem("cannot read the new slots; see cohort --json lots show " +
                             question.lot);
    co_return exit;
  }
  for (const auto& [slot, wafer] : after->wafer_slots) {
    const auto old =
        std::ranges::find(before->wafer_slots, wafer, &scheduling::LotDetail::Slot::wafer);
    if (old == before->wafer_slots.end() || old->slot == slot) continue;
    context.line(
        harmless("wafer " + wafer + ": slot " + cell(slot) + " (was " + cell(old->slot) + ")"));
  }
  co_return exit;
}

/// Sets a station's state, and says whether it applies already.
task::Task<Exit> set_station_state(Context context, const catalog::Command* command,
                                   Arguments arguments) {
  const auto outcome = co_await send_command(context, command, arguments);
  const auto* const reply = std::get_if<client::Message>(&outcome);
  if (reply == nullptr) co_return std::get<Exit>(outcome);
  scheduling::StationDetail::Question question;
  question.station = catalog::text_of(arguments, "station");
  const auto station = co_await ask_on_the_side<scheduling::StationDetail>(context, question);
  const bool is_set = station && station->state == catalog::text_of(arguments, "state");
  print_confirmation(
      context, *reply,
      catalog::fill_in(is_set ? "{station} is now {state}" : command->done, arguments));
  co_return Exit::kOk;
}

/// Sends a message to a tool, and prints the tool's reply.
task::Task<Exit> send_tool_message(Context context, const catalog::Command* command,
                                   Arguments arguments) {
  namespace station_service = services::station_service;
  const auto outcome = co_await send_command(context, command, arguments);
  const auto* const answer = std::get_if<client::Message>(&outcome);
  if (answer == nullptr) co_return std::get<Exit>(outcome);
  auto reply = station_service::parse_message<station_service::ToolMessageReply>(*answer);
  if (reply.sml.ends_with('\n')) reply.sml.pop_back();
  if (reply.sml.empty()) {
    reply.sml =
        catalog::fill_in(command->done, arguments) + "; to request a reply, add W, as in 'S1F1 W.'";
  }
  context.printer->paragraph(reply.sml, "");
  if (reply.is_truncated) context.printer->problem("the reply is truncated at 256 KiB");
  if (!reply.rejection.empty()) {
    context.printer->problem(harmless("the tool rejected the message: " + reply.rejection));
  }
  co_return Exit::kOk;
}

/// Reports malformed SML as a usage error.
void check_tool_message(const Arguments& arguments) {
  const std::string sml = catalog::text_of(arguments, "sml");
  if (secs::parse_message(sml)) return;
  throw CLI::ValidationError("MESSAGE",
                             harmless(stations::parse_manual_request(sml, true).error().text));
}

/// Rejects a command that would change nothing, because a due time of zero means "unchanged".
void check_expedite(const Arguments& arguments) {
  if (arguments.contains("priority") || arguments.contains("due") ||
      catalog::integer_of(arguments, "due_in_ms") != 0)
    return;
  throw CLI::RequiredError("--priority, --due or --due-in");
}

/// Explains the rules that only simulations have.
void check_dispatch_rule(const Arguments& arguments) {
  const std::string error = validate_live_rule(catalog::text_of(arguments, "policy"));
  if (!error.empty()) throw CLI::ValidationError("RULE", error);
}

/// Accepts "productive" too, so that the service can explain why it cannot be set.
void check_station_state(const Arguments& arguments) {
  const std::string state = catalog::text_of(arguments, "state");
  if (dispatch::parse<dispatch::EquipmentState>(state)) return;
  const catalog::Field& field = *catalog::find_command("stations set")->field("state");
  throw CLI::ValidationError("STATE", catalog::check_value(field, state).error().text);
}

void accept_shelving_length(CLI::App& command, const std::shared_ptr<Arguments>&) {
  CLI::Option* const option = command.get_option("--for");
  option->description(option->get_description() + ", or with units such as 2h");
  option->type_name("LENGTH")->transform(to_whole_minutes);
}

constexpr Refinement kRefinements[] = {
    {.command = "alarms shelve", .add_options = accept_shelving_length},
    {.command = "lots start-week", .run = plan_week},
    {.command = "lots change-route", .run = change_route},
    {.command = "lots edit-route", .run = run_with_notice},
    {.command = "lots merge", .run = merge_lots},
    {.command = "lots track-in", .run = run_track_in},
    {.command = "lots track-out", .run = run_step_report, .add_options = add_values_options},
    {.command = "lots correct", .run = correct_step, .add_options = add_values_options},
    {.command = "lots ship", .run = ship_lot},
    {.command = "lots abort", .run = run_step_report},
    {.command = "lots undo-track-out", .run = run_step_report},
    {.command = "lots expedite", .check = check_expedite},
    {.command = "lots dispatch-rule", .check = check_dispatch_rule},
    {.command = "stations send", .check = check_tool_message, .run = send_tool_message},
    {.command = "stations set", .check = check_station_state, .run = set_station_state},
};

}  // namespace

const Refinement* find_refinement(std::string_view command) {
  const Refinement* const found = std::ranges::find(kRefinements, command, &Refinement::command);
  return found == std::end(kRefinements) ? nullptr : found;
}

}  // namespace cohort::cli
