#include "services/programs/cli/plant_file/sheet_conversion.h"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "platform/base/shell_quote.h"
#include "platform/config/files.h"
#include "services/planning/plant_sheets/converter.h"
#include "services/planning/simulation/tables/folder.h"
#include "services/programs/cli/plant_file/first_commands.h"
#include "services/programs/cli/plant_file/plant_new_command.h"
#include "services/programs/cli/plant_file/retention_estimate.h"
#include "stations/model/staffing.h"

namespace cohort::cli {
namespace {

using services::sheets::ConversionLog;
using services::sheets::ConversionTarget;
using services::sheets::ConvertedPlant;

constexpr std::size_t kMaxChangesShown = 30;
constexpr std::size_t kMaxChangeBytes = 400;

bool is_missing_path(const std::filesystem::path& path) {
  std::error_code error;
  return !std::filesystem::exists(path, error) && !error;
}

Result<ConversionTarget> read_conversion_target(const SheetConversion& conversion,
                                                const std::filesystem::path& output) {
  ConversionTarget target{.path = output,
                          .plant_name = derive_plant_name(output),
                          .prunes = conversion.prunes,
                          .forgets_options = conversion.forgets_options,
                          .is_missing = is_missing_path};
  std::error_code ignored;  // Writing reports a path that cannot be used.
  if (!std::filesystem::is_regular_file(output, ignored)) return target;
  auto text = config::read_text_file(output, {.allow_empty = true});
  if (!text) return std::unexpected(text.error());
  target.old_text = std::move(*text);
  return target;
}

/// Prints each line separately, so that text from a sheet cannot control the terminal.
void print_conversion_log(const ConversionLog& log, Printer& printer) {
  for (const std::string& note : log.notes()) printer.problem(harmless(note));
  if (!log.limits().empty() && !log.has_errors()) {
    printer.problem("Limits, as understood (inclusive):");
    for (const std::string& limit : log.limits()) printer.problem("  " + harmless(limit));
  }
  for (const std::string& warning : log.warnings()) printer.warning(harmless(warning));
  for (std::string_view rest : log.errors()) {
    for (const char* prefix = "error: "; !rest.empty(); prefix = "  ") {
      const std::size_t end = std::min(rest.find('\n'), rest.size());
      printer.problem(prefix + harmless(rest.substr(0, end)));
      rest.remove_prefix(std::min(end + 1, rest.size()));
    }
  }
}

void print_model_changes(const std::vector<std::string>& changes, Printer& printer) {
  printer.line("Changes:");
  bool is_shortened = changes.size() > kMaxChangesShown;
  for (std::size_t i = 0; i < std::min(changes.size(), kMaxChangesShown); ++i) {
    std::string change = changes[i];
    if (change.size() > kMaxChangeBytes) {
      change = change.substr(0, change.rfind(' ', kMaxChangeBytes)) + " ...";
      is_shortened = true;
    }
    printer.line("  " + harmless(change));
  }
  if (is_shortened) {
    printer.line(fmt::format("  (shortened; changes in total: {})", changes.size()));
  }
}

void print_first_steps(const std::string& file, const stations::PlantModel& model,
                       const std::filesystem::path& path, Printer& printer) {
  printer.line("Next, start the plant:");
  printer.line("  cohort plant run " + file);
  const std::vector<std::string> commands = list_first_commands(model);
  if (commands.empty()) return;
  const std::string folder = shell_quote(harmless(path.parent_path().string()));
  printer.line(fmt::format("Then record the first step, in another terminal in {}:",
                           folder.empty() ? "this folder" : folder));
  for (const std::string& command : commands) printer.line("  " + command);
}

void print_converted_plant(const ConversionTarget& target, const ConvertedPlant& plant,
                           const ConversionLog& log, bool json, bool is_dry_run, Printer& printer) {
  const stations::PlantModel& model = plant.model;
  std::size_t steps = 0;
  std::size_t measurements = 0;
  std::size_t queue_limits = 0;
  for (const stations::Route& route : model.routes) {
    steps += route.steps.size();
    queue_limits += route.queue_limits.size();
    for (const auto& [step, spec] : route.step_specs) measurements += spec.measures.size();
  }
  const bool is_new = target.old_text.empty();
  if (json) {
    const nlohmann::json summary = {{"created", is_new},
                                    {"stations", model.stations.size()},
                                    {"recipes", model.recipes.size()},
                                    {"routes", model.routes.size()},
                                    {"steps", steps},
                                    {"measurements", measurements},
                                    {"queue_limits", queue_limits},
                                    {"changes", plant.changes},
                                    {"limits", log.limits()},
                                    {"notes", log.notes()},
                                    {"warnings", log.warnings()}};
    return printer.line(summary.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace));
  }
  const std::string file = shell_quote(harmless(target.path.string()));
  if (!is_new && plant.changes.empty()) return printer.line(file + " already matches the sheets.");
  const char* const verb = is_new ? "Wrote" : "Updated";
  printer.line(
      fmt::format("{} {}: tools {}, recipes {}, routes {}, operations {}, measurements {}, "
                  "queue-time limits {}",
                  is_dry_run ? "Would write" : verb, file, model.stations.size(),
                  model.recipes.size(), model.routes.size(), steps, measurements, queue_limits));
  if (!is_new) print_model_changes(plant.changes, printer);
  if (plant.is_unused) {
    std::vector<std::string> products;
    products.reserve(model.products.size());
    for (const stations::Product& product : model.products) products.push_back(product.name);
    printer.line("Products: " + services::sheets::format_some(products));
  }
  if (!log.inferences().empty()) {
    printer.line("Check these inferred columns, and correct them with --column: " +
                 harmless(services::sheets::format_some(log.inferences(), 20)));
  }
  if (!log.warnings().empty()) {
    printer.line(fmt::format("Warnings: {} (see above)", log.warnings().size()));
  }
  if (is_dry_run) return;
  if (plant.is_unused) return print_first_steps(file, model, target.path, printer);
  printer.line(fmt::format(
      "Next, apply the changes to the running plant: cohort --config {} plant apply", file));
}

}  // namespace

Exit run_sheet_conversion(const SheetConversion& conversion, const std::filesystem::path& output,
                          bool json, Printer& printer) {
  const auto fail = [&printer](const Error& error, Exit exit) {
    printer.problem(error.text);
    return exit;
  };
  auto files = services::simulation::read_folder(conversion.path);
  if (!files) return fail(files.error(), Exit::kUsage);
  if (files->empty()) {
    printer.problem(conversion.path.string() + ": no files found; give the folder with the sheets");
    return Exit::kUsage;
  }
  if (std::error_code ignored; !std::filesystem::is_directory(conversion.path, ignored)) {
    auto file = files->extract(files->begin());
    file.key() = conversion.path.string();  // Messages name the file as the user did.
    files->insert(std::move(file));
  } else if (output.extension() == ".toml") {
    files->erase(output.filename().string());
  }
  const auto target = read_conversion_target(conversion, output);
  if (!target) return fail(target.error(), Exit::kUsage);
  services::sheets::SheetOptions options = conversion.options;
  if (const auto mark = table::parse_decimal_mark(conversion.decimal_mark)) {
    options.decimal_mark = *mark;
  }
  ConversionLog log;
  std::optional<ConvertedPlant> plant = convert_sheets(*files, options, *target, log);
  if (plant) {
    for (std::string& warning : find_calendar_warnings(plant->model)) log.warn(std::move(warning));
    if (has_calendar(plant->model) && plant->model.calendar.dates.time_zone.empty()) {
      log.note(
          "working hours are in UTC; add the column 'Time zone' to the calendar sheet, or set "
          "plant.time_zone");
    }
  }
  print_conversion_log(log, printer);
  if (!plant) return Exit::kUsage;
  if (const auto accepted = printer.check_strict(); !accepted) {
    return fail(accepted.error(), Exit::kUsage);
  }
  if (target->old_text.empty()) {
    auto text = with_retention_tables(plant->text, output);
    if (!text) return fail(text.error(), Exit::kUsage);
    plant->text = std::move(*text);
  }
  if (plant->text != target->old_text && !conversion.is_dry_run) {
    const auto written = config::write_file(output, plant->text);
    if (!written) return fail(written.error(), Exit::kRefused);
  }
  print_converted_plant(*target, *plant, log, json, conversion.is_dry_run, printer);
  return Exit::kOk;
}

}  // namespace cohort::cli
