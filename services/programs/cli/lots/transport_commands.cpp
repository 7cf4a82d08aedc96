/// transport: list, waiting.
#include "services/clients/station_service/api.h"
#include "services/clients/transport/api.h"
#include "services/programs/cli/command.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/lots/scheduling_calls.h"

namespace cohort::cli {

namespace {

namespace scheduling = services::scheduling;
using scheduling::Transport;
using wire::Message;

std::string remark_on(const Transport::Move& move) {
  if (move.state == "stranded") {
    return "forcibly withdrawn; report the lots' location with cohort lots resolve LOT --area AREA";
  }
  if (move.overdue) return "withdrawn but still running; use --force to abort";
  if (!move.withdrawal.empty()) return "withdrawn: " + move.withdrawal;
  return move.late ? "OVERDUE" : "";
}

void print_vehicles(const Context& context, const Transport& answer) {
  Table table("VEHICLE|LEVEL|LOCATION|>JOB|>TRANSFERS");
  for (const Transport::Vehicle& vehicle : answer.vehicles) {
    table.row({vehicle.station, vehicle.level, cell(vehicle.area), cell(vehicle.order),
               cell(vehicle.moves)});
  }
  context.printer->table(table);
}

/// What is under way, then what waits for a vehicle.
void print_moves(const Context& context, const Transport& answer) {
  Table table(">JOB|VEHICLE|LOTS|FROM|TO|>SINCE|>DUE|NOTE");
  for (const Transport::Move& move : answer.moves) {
    table.row({cell(move.order), move.station, cell(move.lots), move.from, move.to,
               plant_cell(move.since_ms), plant_cell(move.deadline_ms), remark_on(move)});
  }
  for (const Transport::Waiting& lot : answer.waiting) {
    table.row({std::string(kNothing), std::string(kNothing), lot.lot, lot.from, lot.to,
               plant_cell(lot.since_ms), plant_cell(lot.deadline_ms),
               lot.late ? "OVERDUE" : "waiting for a vehicle"});
  }
  if (table.empty()) return context.line("no transfers");
  context.printer->table(table);
  if (answer.waiting_omitted == 0) return;
  context.line(count_text(answer.waiting_omitted, "more waiting lot", "more waiting lots") +
               " not shown; use cohort transport waiting --offset " + cell(answer.waiting.size()));
}

void print_waiting_lots(const Context& context, const scheduling::WaitingLots& answer,
                        std::int64_t offset) {
  Table table("LOT|FROM|TO|>SINCE|>DUE|NOTE");
  for (const scheduling::WaitingLots::Row& lot : answer.waiting) {
    table.row({lot.lot, lot.from, lot.to, plant_cell(lot.since_ms), plant_cell(lot.deadline_ms),
               lot.late ? "OVERDUE" : ""});
  }
  if (!table.empty()) context.printer->table(table);
  context.line(count_text(answer.total, "lot", "lots") + " waiting for a vehicle, " +
               as_of_text(answer.plant_time_ms));
  print_page_note(context, offset, std::ssize(answer.waiting), answer.total);
}

void print_blocks(const Context& context, const Message::List& blocks) {
  Table table("BLOCK|OCCUPIED BY|>JOB|WAITING");
  for (const Message& block : blocks) {
    table.row({block.text("block"), field_text(block, "station"), field_text(block, "order"),
               field_text(block, "waiting")});
  }
  if (table.empty()) return;
  context.line("");
  context.printer->table(table);
}

task::Task<Exit> list_transport(Context context) {
  const auto answer = co_await scheduling::ask<Transport>(context.process());
  if (!answer) co_return failed_at(context, scheduling::kGroup, answer.error(), false);
  const services::station_service::BlocksQuery question;
  const char* const group = services::transport::kGroup;
  const auto blocks = co_await services::station_service::ask(context.process(), group, question);
  if (!blocks) co_return failed_at(context, group, blocks.error(), false);
  if (context.json) {
    Message all = wire::to_message(*answer);
    context.line(all.set("blocks", blocks->list("blocks")).to_json());
    co_return Exit::kOk;
  }
  print_vehicles(context, *answer);
  context.line("");
  print_moves(context, *answer);
  print_blocks(context, blocks->list("blocks"));
  context.line(as_of_text(answer->plant_time_ms));
  co_return Exit::kOk;
}

}  // namespace

void add_transport_commands(CLI::App& app, Invocation& invocation) {
  CLI::App* const transport = app.add_subcommand("transport", "Manage vehicles and transfers");
  transport->require_subcommand(0, 1);
  transport->add_subcommand("list", "List vehicles, transfers and blocks (default)")
      ->callback([&invocation] { invocation.run = list_transport; });
  const auto waiting = add_command(*transport, invocation, "waiting",
                                   "List the lots that wait for a vehicle, longest wait first",
                                   show_page<scheduling::WaitingLots, print_waiting_lots>);
  add_filter_option(*waiting.app, "--area,--from", waiting.options.from, "only lots in this area");
  add_filter_option(*waiting.app, "--destination,--to", waiting.options.to,
                    "only lots bound for this area");
  add_page_options(*waiting.app, waiting.options, cell(scheduling::Page::kDefaultLimit));
}

}  // namespace cohort::cli
