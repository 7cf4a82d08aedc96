// The commands `lots traveler` and `stations labels`, which write printable pages.
#include "platform/config/files.h"
#include "services/clients/traveler/printed_page.h"
#include "services/clients/traveler/tool_labels.h"
#include "services/clients/traveler/traveler_page.h"
#include "services/programs/cli/command.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/lots/lot_lookup.h"
#include "services/programs/cli/output_path.h"
#include "services/programs/cli/spellings.h"

namespace cohort::cli {
namespace {

namespace scheduling = services::scheduling;
namespace printing = services::traveler;

struct PrintOptions {
  std::string html;
  std::string lot;
  std::vector<std::string> stations;

  Result<void> complete(Invocation& /*invocation*/, const config::PlantFile& plant) const {
    return check_output_path(html, plant);
  }
};

Exit save_printed_page(const Context& context, const std::string& title,
                       const Result<std::string>& sheet, const std::string& path) {
  if (!sheet) return failed(context, sheet.error(), false);
  if (const Result<void> saved = config::write_file(path, printing::printed_page(title, *sheet));
      !saved) {
    // A local I/O error must not be mistaken for an unreachable plant.
    return failed(context, {Errc::kRefused, saved.error().text}, false);
  }
  context.line(context.json ? wire::Message().set("file", path).to_json()
                            : harmless("saved to " + path));
  return Exit::kOk;
}

/// Fetches a lot by its name, or else by its box or one of its wafers.
task::Task<Result<scheduling::LotDetail>> fetch_traveler_lot(Context context, std::string name) {
  scheduling::LotDetail::Question question;
  question.lot = name;
  auto lot = co_await scheduling::ask<scheduling::LotDetail>(context.process(), question);
  if (lot || lot.error().cause != services::catalog::cause::kLotUnknown) co_return lot;
  const auto found = co_await look_up_lot(context, name, lot.error());
  if (!found) co_return std::unexpected(found.error());
  question.lot = *found;
  co_return co_await scheduling::ask<scheduling::LotDetail>(context.process(), question);
}

task::Task<Exit> save_traveler(Context context, PrintOptions options) {
  const auto models = co_await scheduling::ask_model(context.process());
  if (!models) co_return failed_at(context, scheduling::kGroup, models.error(), false);
  const auto lot = co_await fetch_traveler_lot(context, options.lot);
  if (!lot) co_return failed_at(context, scheduling::kGroup, lot.error(), false);
  // The lot refers to its route by a version number, which a change in between would invalidate.
  const auto later = co_await scheduling::ask_model(context.process(), models->digest);
  if (!later) co_return failed_at(context, scheduling::kGroup, later.error(), false);
  if (!later->is_unchanged) {
    const Error changed{Errc::kRefused, "the plant's routes have just changed; try again",
                        std::string(services::catalog::cause::kTargetChanged)};
    co_return failed(context, changed, false);
  }
  if (auto allowed = warn_about(context, lot->lost_periods); !allowed)
    co_return failed(context, allowed.error(), false);
  co_return save_printed_page(context, "Traveler for lot " + lot->lot,
                              printing::traveler_sheet(*lot, *models, calendar()), options.html);
}

task::Task<Exit> save_tool_labels(Context context, PrintOptions options) {
  for (std::string& name : options.stations) {
    co_await respell(context, services::catalog::Target::kStation, &name);
  }
  const auto models = co_await scheduling::ask_model(context.process());
  if (!models) co_return failed_at(context, scheduling::kGroup, models.error(), false);
  co_return save_printed_page(context, "Tool labels",
                              printing::tool_labels_sheet(models->model, options.stations),
                              options.html);
}

}  // namespace

void add_traveler_commands(CLI::App& app, Invocation& invocation) {
  const auto traveler = add_command(
      *app.get_subcommand("lots"), invocation, "traveler",
      "Save a lot's printable traveler, with barcodes, history and remaining steps", save_traveler);
  traveler->add_option("LOT", traveler.options.lot, "lot, box or wafer name")->required();
  const auto labels = add_command(*app.get_subcommand("stations"), invocation, "labels",
                                  "Save printable barcode labels for the tools", save_tool_labels);
  labels->add_option("STATION", labels.options.stations,
                     "only these stations (default: all tools)");
  for (const auto& command : {traveler, labels}) {
    command->add_option("--html", command.options.html, "the page to write")
        ->type_name("FILE")
        ->required();
  }
}

}  // namespace cohort::cli
