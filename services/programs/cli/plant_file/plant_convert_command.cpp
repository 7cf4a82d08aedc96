#include "services/programs/cli/plant_file/plant_convert_command.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <memory>
#include <nlohmann/json.hpp>

#include "platform/config/files.h"
#include "platform/config/output_file.h"
#include "sensors/export/table_writer.h"
#include "services/planning/simulation/config/live_lots.h"
#include "services/planning/simulation/config/live_plant_writer.h"
#include "services/planning/simulation/config/only_simulated.h"
#include "services/plant_book/types/words.h"
#include "services/programs/cli/option_rules.h"
#include "services/programs/cli/plant_file/retention_estimate.h"
#include "services/programs/cli/plant_file/sheet_conversion.h"
#include "services/programs/cli/simulate/simulated_fab.h"
#include "stations/config/fab_file.h"

namespace cohort::cli {
namespace {

namespace simulation = services::simulation;

struct ConvertOptions {
  FabSource source;
  std::filesystem::path output;
  std::filesystem::path lots;
  std::uint32_t days = 30;
  SheetConversion sheets;
};

struct Conversion {
  simulation::LiveModel live;
  std::string plant_text;
  std::vector<simulation::LiveLot> lots;
  std::vector<std::string> left_out;
};

/// Returns the model's dispatch rule, or else the rule of most of its groups.
std::string_view choose_policy(const SimulatedFab& source, simulation::LiveModel& live) {
  if (source.given_rule != simulation::Rule::kAsGiven) return to_string(source.given_rule);
  const auto& groups = source.fab.groups;
  const auto count = std::ranges::count_if(groups, &simulation::ToolGroup::critical_ratio);
  const std::string_view policy = 2 * count > std::ssize(groups) ? "critical-ratio" : "fifo";
  if (count > 0) live.approximations.add(fmt::format("all families dispatch by {}", policy));
  return policy;
}

Result<SimulatedFab> read_source(const ConvertOptions& options) {
  if (options.source.empty()) {
    return make_error(Errc::kInvalidArgument,
                      "no model specified; give --sheets PATH, MODEL or --smt2020 FOLDER");
  }
  auto source = read_simulated_fab(options.source);
  if (!source) return source;
  if (!options.source.plant.empty() && stations::read_fab_file(options.source.plant)) {
    return make_error(Errc::kInvalidArgument,
                      options.source.plant.string() +
                          ": this is already a live plant; run it with cohort-demo --plant");
  }
  for (const std::filesystem::path& output : {options.output, options.lots}) {
    const auto distinct = config::check_not_an_input(output, source->inputs);
    if (!distinct) return std::unexpected(distinct.error());
  }
  std::error_code error;
  const auto resolve = [&error](const std::filesystem::path& path) {
    return std::filesystem::weakly_canonical(std::filesystem::absolute(path, error), error);
  };
  if (!options.lots.empty() && resolve(options.lots) == resolve(options.output) && !error) {
    return make_error(Errc::kInvalidArgument, "--output and --lots must be different files");
  }
  return source;
}

Result<Conversion> convert_model(const ConvertOptions& options, Printer& printer) {
  const auto source = read_source(options);
  if (!source) return std::unexpected(source.error());
  auto live = simulation::to_live_model(source->fab);
  if (!live) return std::unexpected(live.error());
  Conversion result{std::move(*live), {}, {}, simulation::only_simulated(source->fab)};
  const std::string_view policy = choose_policy(*source, result.live);
  auto text = with_retention_tables(
      write_live_plant(result.live, simulation::to_live_name(source->name), policy),
      options.output);
  // The plant file has a few limits that the model does not have.
  if (!text) {
    return make_error(Errc::kInvalidArgument,
                      "the converted plant would be invalid:\n" + text.error().text);
  }
  result.plant_text = std::move(*text);
  if (options.lots.empty()) {
    result.left_out.emplace_back("initial WIP, lot sizes and priorities (write them with --lots)");
  } else {
    auto lots = list_live_lots(source->fab, result.live, options.days * simulation::kDay);
    if (!lots) return std::unexpected(lots.error());
    result.lots = std::move(*lots);
  }
  for (const std::string& warning : source->warnings) printer.warning(warning);
  for (const std::string& part : result.left_out) printer.warning("left out: " + harmless(part));
  if (auto accepted = printer.check_strict(); !accepted) return std::unexpected(accepted.error());
  return result;
}

void write_lot_table(std::ostream& out, const std::vector<simulation::LiveLot>& lots) {
  using table::Cell;
  using enum table::Type;
  const auto hours = [](simulation::Ms time) {
    return static_cast<double>(time) / simulation::kHour;
  };
  const auto writer = table::open_writer(table::Format::kCsv, out,
                                         {{"lot", kText},
                                          {"product", kText},
                                          {"start_hours", kReal},
                                          {"step", kInteger},
                                          {"wafers", kInteger},
                                          {"priority", kText},
                                          {"due_hours", kReal}});
  for (const simulation::LiveLot& lot : lots) {
    const Cell cells[] = {lot.name,
                          lot.product,
                          hours(lot.start),
                          lot.step == 0 ? Cell() : Cell(std::int64_t{lot.step}),
                          std::int64_t{lot.wafers},
                          std::string(to_string(lot.priority)),
                          lot.due ? Cell(hours(*lot.due)) : Cell()};
    writer->row(cells);
  }
  writer->finish();
}

Result<void> write_conversion(const ConvertOptions& options, const Conversion& result) {
  // A new file describes a new plant, so the mark of a deleted file of the same name must go.
  std::error_code ignored;
  if (!std::filesystem::exists(options.output, ignored)) {
    std::filesystem::remove(config::outer_mark_path(options.output), ignored);
  }
  if (options.lots.empty()) return config::write_file(options.output, result.plant_text);
  // Open the table first, so that neither file changes if one of the paths is wrong.
  auto lots = config::OutputFile::create(options.lots);
  if (!lots) return std::unexpected(lots.error());
  write_lot_table(lots->stream(), result.lots);
  const auto written = config::write_file(options.output, result.plant_text);
  return written ? lots->commit() : written;
}

void print_conversion(const ConvertOptions& options, const Conversion& result, bool json,
                      Printer& printer) {
  const stations::PlantModel& model = result.live.model;
  const auto starts = std::ranges::count(result.lots, 0, &simulation::LiveLot::step);
  const auto initial = std::ssize(result.lots) - starts;
  const std::vector<std::string> approximated = result.live.approximations.lines();
  if (json) {
    const nlohmann::json summary = {{"stations", model.stations.size()},
                                    {"recipes", model.recipes.size()},
                                    {"routes", model.routes.size()},
                                    {"initial_lots", initial},
                                    {"starts", starts},
                                    {"approximated", approximated},
                                    {"left_out", result.left_out}};
    return printer.line(summary.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace));
  }
  printer.line(fmt::format("Wrote {}: stations {}, recipes {}, routes {}", options.output.string(),
                           model.stations.size(), model.recipes.size(), model.routes.size()));
  if (!options.lots.empty()) {
    printer.line(
        fmt::format("Wrote {}: initial WIP {}, starts {}", options.lots.string(), initial, starts));
  }
  printer.line("Approximations:");
  for (const std::string& line : approximated) printer.line("  " + harmless(line));
}

Exit run_conversion(const ConvertOptions& options, bool json, Printer& printer) {
  const auto result = convert_model(options, printer);
  if (!result) {
    printer.problem(result.error().text);
    return Exit::kUsage;
  }
  if (const auto written = write_conversion(options, *result); !written) {
    printer.problem(written.error().text);
    return Exit::kRefused;
  }
  print_conversion(options, *result, json, printer);
  return Exit::kOk;
}

void add_sheet_options(CLI::App& command, SheetConversion& sheets, Invocation& invocation) {
  command
      .add_option(
          "--sheets", sheets.path,
          "convert the spreadsheets of a hand-operated line: a folder, workbook or CSV file")
      ->type_name("PATH")
      ->excludes("MODEL", "--smt2020");
  OptionRules rules(command, invocation);
  const auto add_list = [&](const char* name, std::vector<std::string>& values, const char* help) {
    command.add_option(name, values, help)->type_name("SETTING")->allow_extra_args(false);
    rules.needs(name, "--sheets");
  };
  add_list("--sheet", sheets.options.sheets,
           "KIND=NAME: read this file or worksheet as routes, tools, measurements or products, or "
           "leave it unused");
  add_list("--column", sheets.options.columns,
           "KIND.COLUMN=HEADING: the headings of columns, as in routes.Tool=Machine,Time=Dauer");
  add_list("--unit", sheets.options.units,
           "KIND.COLUMN=UNIT: the unit of a column of times, as in routes.Time=min");
  add_list("--default", sheets.options.defaults,
           "KIND.COLUMN=VALUE: the value of empty cells, or of a missing column");
  add_list("--fill-down", sheets.options.fill_down,
           "KIND.COLUMN: empty cells repeat the cell above, as in merged cells");
  add_list(
      "--unclear", sheets.options.unclear,
      "how to read unclear cells: routes.Tool=alternatives, routes.Tool=one or KIND.Spec=warn");
  command
      .add_option("--decimal", sheets.decimal_mark, "decimal mark in --sheets (default: detected)")
      ->check(CLI::IsMember({"point", "comma"}));
  command.add_flag(
      "--prune", sheets.prunes,
      "remove the tools, recipes, routes and products that are no longer in the sheets");
  command.add_flag("--forget-options", sheets.forgets_options,
                   "do not reuse the options of the last conversion to this file");
  rules.needs("--forget-options", "--sheets");
  rules.needs("--decimal", "--sheets").needs("--prune", "--sheets");
  rules.ignored_with("--lots", "--sheets");
}

}  // namespace

void add_plant_convert_command(CLI::App& plant, Invocation& invocation) {
  const auto options = std::make_shared<ConvertOptions>();
  CLI::App* const command =
      plant.add_subcommand("convert",
                           "Write or update a plant file from a line's spreadsheets, or write one "
                           "from a simulation model");
  CLI::Option* const model =
      command->add_option("MODEL", options->source.plant, "a file with a [simulation] table");
  model->type_name("FILE");
  command->add_option("--smt2020", options->source.smt2020, "convert SMT2020 testbed data instead")
      ->type_name("FOLDER")
      ->excludes(model);
  command->add_option("--output", options->output, "the plant file to write")
      ->type_name("FILE")
      ->required();
  command->add_option("--lots", options->lots, "also write the initial WIP and lot starts as CSV")
      ->type_name("FILE");
  command->add_option("--days", options->days, "days of lot starts to write (default: 30)")
      ->check(CLI::Range(0, 3650));
  add_sheet_options(*command, options->sheets, invocation);
  OptionRules(*command, invocation).needs("--days", "--lots");
  command->callback([&invocation, options] {
    invocation.foresees = !options->sheets.path.empty();
    invocation.offline = [options](const Invocation& parsed, Printer& printer) {
      if (!options->sheets.path.empty()) {
        options->sheets.is_dry_run = parsed.dry_run;
        return run_sheet_conversion(options->sheets, options->output, parsed.json, printer);
      }
      return run_conversion(*options, parsed.json, printer);
    };
  });
}

}  // namespace cohort::cli
