// The command `lots import`, which loads existing WIP from a table.
#include <fmt/format.h>

#include <fstream>
#include <iostream>
#include <map>
#include <memory>

#include "platform/base/editions.h"
#include "platform/config/files.h"
#include "services/catalog/causes.h"
#include "services/programs/cli/arguments.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/lots/scheduling_calls.h"
#include "services/programs/cli/spellings.h"
#include "services/programs/cli/wip/wip_sheet.h"

namespace cohort::cli {
namespace {

namespace scheduling = services::scheduling;

/// The state that the steps of one import share: reading, preview and execution.
struct WipImport {
  std::string path;
  std::string decimal_mark;
  std::string date_order;
  WipSheetOptions sheet;
  services::dispatch::ImportLots command;
  std::string confirmed_total;  ///< Last line of the preview that the user has confirmed, if any.
};

Result<void> read_wip_file(WipImport& wip, Invocation& invocation) {
  if (!wip.decimal_mark.empty()) {
    const auto mark = table::parse_decimal_mark(wip.decimal_mark);
    if (!mark) return std::unexpected(mark.error());
    wip.sheet.format.decimal_mark = *mark;
  }
  if (!wip.date_order.empty()) {
    const auto order = table::parse_date_order(wip.date_order);
    if (!order) return std::unexpected(order.error());
    wip.sheet.format.date_order = *order;
  }
  wip.sheet.calendar = calendar();
  auto in = config::open_input_file(wip.path);
  if (!in) return std::unexpected(in.error());
  const auto file =
      table::TableFile::open(std::make_unique<std::ifstream>(std::move(*in)), wip.path);
  if (!file) return std::unexpected(file.error());
  if (!file->is_workbook() && !wip.sheet.format.sheet.empty()) {
    invocation.warnings.emplace_back("--sheet has no effect because the file is not a workbook");
  }
  table::ReadReport report;
  auto rows = read_wip_sheet(*file, wip.sheet, report);
  for (const std::string& line : report.lines) std::cerr << harmless(line) << "\n";
  if (!rows) {
    // An unused column is the likely reason why a value is missing.
    for (const std::string& warning : report.warnings) rows.error().text += "\n  " + warning;
    return std::unexpected(rows.error());
  }
  invocation.warnings.insert(invocation.warnings.end(), report.warnings.begin(),
                             report.warnings.end());
  wip.command.rows = std::move(*rows);
  invocation.consequence = "Imported lots keep their names for good, even if they are cancelled.";
  return {};
}

/// Returns the lines that describe the import's effect. The last line has the totals.
task::Task<Result<std::vector<std::string>>> preview_wip(Context context,
                                                         std::shared_ptr<WipImport> wip) {
  wip->command.origin_utc_ms = calendar().to_utc(0).value_or(WallTime()).ns / 1'000'000;
  const auto plant = co_await scheduling::ask_model(context.process());
  if (!plant) co_return std::unexpected(plant.error());
  std::map<std::string, std::string> products;
  for (services::dispatch::ImportedLot& row : wip->command.rows) {
    if (!products.contains(row.product)) {
      products[row.product] =
          resolve_name_in(plant->model, context, services::catalog::Target::kProduct, row.product);
    }
    row.product = products.at(row.product);
    row.operation = respell_label(row.operation);
  }
  scheduling::Foresight::Question question;
  question.change = scheduling::message_of(wip->command);
  const auto answer =
      co_await scheduling::ask<scheduling::Foresight>(context.process(), std::move(question));
  if (!answer) co_return std::unexpected(answer.error());
  std::vector<std::string> lines =
      services::catalog::split_list(calendar().with_dates(answer->consequence));
  if (lines.empty()) co_return make_error(Errc::kMalformed, "the import's preview is empty");
  co_return lines;
}

task::Task<Exit> show_wip_before_confirmation(Context context, std::shared_ptr<WipImport> wip) {
  const auto lines = co_await preview_wip(context, wip);
  if (!lines) co_return failed_at(context, scheduling::kGroup, lines.error(), false);
  for (const std::string& line : *lines) std::cerr << harmless(line) << "\n";
  wip->confirmed_total = lines->back();
  co_return Exit::kOk;
}

task::Task<Exit> import_wip(Context context, std::shared_ptr<WipImport> wip) {
  const auto lines = co_await preview_wip(context, wip);
  if (!lines) co_return failed_at(context, scheduling::kGroup, lines.error(), false);
  if (!wip->confirmed_total.empty() && wip->confirmed_total != lines->back()) {
    const Error outdated{Errc::kRefused,
                         "the effect has changed since the preview; nothing was imported, so run "
                         "the command again",
                         std::string(services::catalog::cause::kTargetChanged)};
    co_return failed(context, outdated, false);
  }
  Result<wire::Message> reply = wire::Message();
  if (!context.dry_run) {
    reply = co_await scheduling::command(context.process(), wip->command,
                                         context.person().named(user_name()));
    if (!reply) co_return failed_at(context, scheduling::kGroup, reply.error(), true);
  }
  if (context.json) {
    reply->set("consequence", services::catalog::join_list(*lines));
    context.line(reply->to_json());
    co_return Exit::kOk;
  }
  if (wip->confirmed_total.empty()) {
    for (const std::string& line : *lines) context.line(harmless(line));
  }
  if (!context.dry_run) {
    context.line("imported: " + count_text(std::ssize(reply->list("lots")), "lot", "lots"));
  }
  co_return Exit::kOk;
}

}  // namespace

void add_lot_import_command(CLI::App& lots, Invocation& invocation) {
  const auto wip = std::make_shared<WipImport>();
  CLI::App* const command = lots.add_subcommand(
      "import", "Load existing WIP from a CSV file or workbook: all of its lots, or none");
  command
      ->add_option(
          "FILE", wip->path,
          fmt::format("one row per lot, up to {}", services::dispatch::ImportLots::kMaxLots))
      ->required();
  command
      ->add_option("--column", wip->sheet.columns,
                   "read a column as a field, as FIELD=HEADING; repeat for each column. Fields: " +
                       wip_field_names())
      ->type_name("COLUMN")
      ->allow_extra_args(false);
  add_filter_option(*command, "--product", wip->sheet.product, "product of rows that name none");
  add_filter_option(*command, "--sheet", wip->sheet.format.sheet,
                    "workbook sheet (default: the first with a matching header)");
  command
      ->add_option("--date-order", wip->date_order,
                   "order of day, month and year: dmy, mdy or ymd (default: detected)")
      ->type_name("WORD");
  command
      ->add_option("--decimal", wip->decimal_mark,
                   "decimal mark: point or comma (default: detected)")
      ->type_name("WORD");
  command->add_flag("--yes", invocation.yes, "do not ask for confirmation");
  command->callback([&invocation, wip] {
    invocation.changes = invocation.foresees = true;
    invocation.prepare = [wip](Invocation& prepared, const config::PlantFile& file) {
      wip->sheet.is_release4_plant = file.plant.edition == kNoEdition;
      return read_wip_file(*wip, prepared);
    };
    invocation.preview = [wip](Context context) {
      return show_wip_before_confirmation(std::move(context), wip);
    };
    invocation.run = [wip](Context context) { return import_wip(std::move(context), wip); };
  });
}

}  // namespace cohort::cli
