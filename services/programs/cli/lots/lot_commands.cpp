/// lots: what they are, and what they wait for.
#include <algorithm>

#include "platform/base/shell_quote.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/lots/lot_history.h"
#include "services/programs/cli/lots/lot_lookup.h"
#include "services/programs/cli/lots/lot_record_commands.h"
#include "services/programs/cli/lots/next_step.h"
#include "services/programs/cli/lots/scheduling_calls.h"
#include "services/programs/cli/option_rules.h"
#include "services/programs/cli/spellings.h"

namespace cohort::cli {

namespace {

namespace scheduling = services::scheduling;
using scheduling::LotRow;

struct ListOptions {
  std::string state;
  bool all = false;
  std::size_t last = 0;  ///< only these; 0: all
  scheduling::WipFilter wip;
  scheduling::Page page;
  std::vector<std::string> attributes;
  bool unshipped = false;
};

void print_lots(const Context& context, const scheduling::Lots& answer, bool is_page) {
  Table table(
      "LOT|PRODUCT|>WAFERS|CARRIER|STATE|STEP|>MOVES|PRIORITY|>DUE|STATION|AREA|>STARTED|>ENDED|"
      "HOLD REASON");
  for (const LotRow& lot : answer.lots) {
    table.row({lot.lot, lot.product, cell(lot.wafers), cell(lot.carrier),
               lot.shipment ? "shipped" : lot.state, next_step_cell(lot),
               cell(lot.moves.value_or(lot.steps_done)), lot.priority, plant_cell(lot.due_ms),
               cell(lot.station), lot.area, plant_cell(lot.released_ms),
               plant_cell(lot.finished_ms), cell(lot.hold_reason)});
  }
  if (!table.empty()) context.printer->table(table);
  context.line(count_text(is_page ? answer.total : std::ssize(answer.lots), "lot", "lots") +
               (answer.over ? " in WIP" : "") + ", " + as_of_text(answer.plant_time_ms));
  if (answer.over.value_or(0) > 0) {
    context.line(count_text(*answer.over, "completed or closed lot", "completed or closed lots") +
                 " not shown; use cohort lots --all");
  }
}

task::Task<Exit> list_lots(Context context, ListOptions options) {
  co_await respell(context, services::catalog::Target::kProduct, &options.wip.product);
  scheduling::Lots::Question question;
  question.state = options.state;
  // Programs get every lot that there was, people those that they can still do something about.
  question.in_plant = !context.json && !options.all && options.state.empty() &&
                      options.wip == scheduling::WipFilter() && !options.unshipped &&
                      options.attributes.empty();
  question.attributes = services::catalog::join_list(options.attributes);
  question.unshipped = options.unshipped;
  question.wip = options.wip;
  question.offset = options.page.offset;
  question.limit = options.page.limit;
  services::operators::prefer_local_reads(context.process());
  auto query = question.limit > 0 ? scheduling::ask<scheduling::Lots>(context.process(), question)
                                  : scheduling::ask_all_lots(context.process(), question);
  auto answer = co_await std::move(query);
  if (!answer) co_return failed_at(context, scheduling::kGroup, answer.error(), false);
  const std::int64_t fetched = std::ssize(answer->lots);
  if (question.in_plant && !answer->over) {  // a service of the first release lists every lot
    const auto is_over = [](const LotRow& lot) { return lot.finished_ms.has_value(); };
    answer->over = static_cast<std::int64_t>(std::erase_if(answer->lots, is_over));
  }
  if (options.last > 0 && answer->lots.size() > options.last) {
    answer->lots.erase(answer->lots.begin(),
                       answer->lots.end() - static_cast<std::ptrdiff_t>(options.last));
  }
  if (context.json) context.line(wire::to_message(*answer).to_json());
  if (!context.json) print_lots(context, *answer, fetched < answer->total);
  if (!context.json) print_page_note(context, question.offset, fetched, answer->total);
  co_return Exit::kOk;
}

void print_process_rules(const Context& context, const scheduling::LotDetail& lot) {
  if (lot.wait_until_ms > lot.plant_time_ms)
    context.line("timed wait until " + plant_cell(lot.wait_until_ms));
  for (const auto& [step, station] : lot.dedications) {
    context.line(harmless("dedicated tool for " + step_cell(step) + ": " + station));
  }
  for (const auto& [step, count, limit] : lot.reworks) {
    context.line("reworks after " + step_cell(step) + ": " + cell(count) +
                 (limit ? " (limit " + cell(limit) + ")" : ""));
  }
}

void print_messages_command(const Context& context, const std::string& station,
                            const std::string& lot) {
  if (station.empty()) return;
  context.line(harmless("to see the job's messages, run: cohort stations messages " +
                        shell_quote(station) + " --lot " + shell_quote(lot)));
}

void print_lot_status(const Context& context, const scheduling::LotDetail& lot) {
  // Each hold has a line of its own.
  const std::string reasons = ": " + lot.hold_reason;
  const std::size_t repeated = lot.hold_reason.empty() ? lot.why.npos : lot.why.find(reasons);
  std::string status = lot.why;
  if (!lot.holds.empty() && repeated != lot.why.npos) status.erase(repeated, reasons.size());
  context.printer->paragraph("status: " + calendar().with_dates(status, lot.user_texts));
  print_holds(context, lot);
  print_messages_command(context, lot.messages_station, lot.lot);
  if (!lot.next_step || (!lot.next_step->needs_track_in && lot.next_step->instructions.empty()))
    return;
  print_next_step(context, lot);
  print_step_instructions(context, lot);
}

void print_lot(const Context& context, const scheduling::LotDetail& lot) {
  context.line(harmless("lot " + lot.lot + ", " + count_text(lot.wafers, "wafer", "wafers") +
                        (lot.box.empty() ? "" : " in box " + lot.box) +
                        (lot.parent.empty() ? "" : " split from " + lot.parent) + ", product " +
                        lot.product + ": " + lot.state + ", step " + next_step_cell(lot) +
                        ", started at " + plant_cell(lot.released_ms)));
  if (!lot.route.empty()) {
    context.line(harmless("route: " + calendar().with_dates(lot.route) +
                          "; use cohort lots change-route to move the lot to the current version, "
                          "or cohort lots update-routes for all lots"));
  }
  for (const auto& [key, value] : lot.attributes)
    context.line(harmless("attribute " + key + ": " + value));
  print_lot_status(context, lot);
  print_process_rules(context, lot);
  for (const auto& undone : lot.undone) {
    context.line("job " + cell(undone.order) + " was reported as not done");
  }
  for (const auto& scrap : lot.scraps) {
    context.line(harmless("scrapped: wafer " + scrap.wafer + " (slot " + cell(scrap.slot) +
                          (scrap.station.empty() ? ") before step " : ") during step ") +
                          step_cell(scrap.step) + ", at " + plant_cell(scrap.at_ms) + ": " +
                          scrap.reason));
  }
  print_lot_history(context, lot);
}

void print_why(const Context& context, const scheduling::Why& answer) {
  context.printer->paragraph(calendar().with_dates(answer.why, answer.user_texts));
  print_messages_command(context, answer.messages_station, answer.lot);
}

/// A question about one lot.
template <typename Answer>
void add_question(CLI::App& lots, Invocation& invocation, const char* about,
                  void (*print)(const Context&, const Answer&), const char* name) {
  const auto question = std::make_shared<typename Answer::Question>();
  CLI::App* const command = lots.add_subcommand(name, about);
  command->add_option("LOT", question->lot, "lot, carrier or wafer name")->required();
  command->callback([&invocation, question, print] {
    invocation.run = [question, print](Context context) {
      return show_for_lot<Answer>(context, *question, print);
    };
  });
  if constexpr (requires { question->page; }) add_history_options(*command, question->page);
}

}  // namespace

void add_lot_commands(CLI::App& app, Invocation& invocation) {
  CLI::App* lots = app.add_subcommand("lots", "List, start and control lots");
  lots->require_subcommand(0, 1);
  const auto options = std::make_shared<ListOptions>();
  CLI::App* list = lots->add_subcommand("list", "List the lots (default)");
  list->add_option("--state", options->state, "only lots in this state, for example waiting");
  list->add_flag("--all", options->all,
                 "also list finished, cancelled, scrapped and merged lots (--json always does)");
  list->add_option("--last", options->last, "only the N most recently started lots")
      ->type_name("N")
      ->check(CLI::PositiveNumber);
  add_filter_option(*list, "--product", options->wip.product, "only WIP of this product");
  add_filter_option(*list, "--priority", options->wip.priority, "only WIP with this priority");
  add_filter_option(*list, "--area", options->wip.area, "only WIP in this area");
  add_filter_option(*list, "--family", options->wip.family,
                    "only WIP whose current or next step uses this tool family");
  list->add_option("--attribute", options->attributes,
                   "only lots with this attribute, closed ones included; may be repeated")
      ->allow_extra_args(false)
      ->check(require_text)
      ->type_name("KEY=VALUE");
  list->add_flag("--unshipped", options->unshipped,
                 "only finished lots that have not been shipped");
  for (const char* option : {"--product", "--priority", "--area", "--family"})
    list->get_option(option)->excludes("--unshipped");
  add_page_options(*list, options->page, "all");
  for (const char* option : {"--offset", "--limit"}) list->get_option(option)->excludes("--last");
  for (const char* filter : {"--state", "--product", "--priority", "--area", "--family"}) {
    OptionRules(*list, invocation).ignored_with("--all", filter);
  }
  list->callback([&invocation, options] {
    invocation.run = [options](Context context) { return list_lots(context, *options); };
  });
  add_question(*lots, invocation, "Show one lot with its history", print_lot, "show");
  add_question(*lots, invocation, "Explain what a lot is waiting for", print_why, "why");
  add_eta_command(*lots, invocation);
  add_trace_command(*lots, invocation);
  add_lot_import_command(*lots, invocation);
  add_lot_compare_command(*lots, invocation);
  add_lot_record_commands(*lots, invocation);
}

}  // namespace cohort::cli
