#include "services/programs/cli/simulate/simulated_fab.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cstdint>
#include <map>
#include <utility>

#include "platform/config/reader.h"
#include "sensors/table/cell.h"
#include "services/planning/plant_sheets/converter.h"
#include "services/planning/simulation/config/fab_reader.h"
#include "services/planning/simulation/sheets/planner_sheets.h"
#include "services/planning/simulation/sheets/sheet_finder.h"
#include "services/planning/simulation/tables/smt2020.h"
#include "services/plant_book/dispatching/plant_fab.h"
#include "stations/config/fab_file.h"

namespace cohort::cli {

namespace {

/// Returns the folder's name, even for paths such as "fab/" and ".".
std::string folder_name(const std::filesystem::path& folder) {
  std::error_code ignored;
  const std::filesystem::path canonical = std::filesystem::weakly_canonical(folder, ignored);
  return canonical.filename().string();
}

/// Line numbers in the plant file, by family name.
using Lines = std::map<std::string, std::uint32_t>;

Lines family_lines(config::TableReader& root) {
  Lines lines;
  if (root.has_fault_below("fab") || !root.has("fab")) return lines;
  config::TableReader fab = root.reader_of(*root.table("fab", "a table"), "fab");
  for (const toml::table* family : fab.tables("families", "tables")) {
    config::TableReader reader = fab.reader_of(*family, "families");
    lines[reader.text("name", "a name").value_or("")] = reader.line("name");
  }
  return lines;
}

/// Parses the dispatch rule named in a plant file. Returns the default for an empty name.
services::simulation::Rule parse_order_rule(const std::string& policy) {
  return services::simulation::parse_rule(policy).value_or(services::simulation::RuleSet()).order;
}

Result<SimulatedFab> simulate_plant(const stations::PlantModel& model) {
  auto made = services::simulation::fab_of(model);
  if (!made) return std::unexpected(made.error());
  SimulatedFab simulated;
  simulated.fab = std::move(made->fab);
  simulated.remarks = std::move(made->left_out);
  return simulated;
}

/// Reads the sheets that `plant convert` takes, as a new plant.
Result<SimulatedFab> read_line_sheets(const services::simulation::Files& files,
                                      std::optional<table::DecimalMark> mark) {
  services::sheets::ConversionLog log;
  const auto plant = services::sheets::convert_sheets(
      files, {.decimal_mark = mark}, {.path = "/line.toml", .plant_name = "line"}, log);
  if (!plant) {
    return make_error(Errc::kInvalidArgument,
                      fmt::format("{}\nto choose sheets or columns, use cohort plant convert, and "
                                  "simulate its plant file",
                                  fmt::join(log.errors(), "\n")));
  }
  if (plant->model.weekly_lots() == 0) {
    return make_error(Errc::kInvalidArgument,
                      "no planned starts; add a products sheet with the column 'Lots per week'");
  }
  auto simulated = simulate_plant(plant->model);
  if (!simulated) return simulated;
  simulated->notes = log.notes();
  simulated->warnings = log.warnings();
  return simulated;
}

Result<SimulatedFab> read_plant(const std::filesystem::path& path) {
  auto only_simulated = services::simulation::read_fab(path);
  if (!only_simulated) return std::unexpected(only_simulated.error());
  if (*only_simulated) {
    services::simulation::NamedFab& read = **only_simulated;
    SimulatedFab simulated;
    simulated.name = std::move(read.name);
    simulated.fab = std::move(read.fab);
    simulated.given_rule = parse_order_rule(read.policy);
    simulated.inputs = {path};
    return simulated;
  }
  Lines lines;
  const auto file =
      stations::read_fab_file(path, [&lines](config::TableReader& root, const config::PlantFile&) {
        lines = family_lines(root);
      });
  if (!file) return std::unexpected(file.error());
  auto simulated = simulate_plant(file->model);
  if (!simulated) return simulated;
  simulated->name = file->plant.plant.name;
  simulated->given_rule = parse_order_rule(file->policy);
  for (services::simulation::ToolGroup& group : simulated->fab.groups) {
    const auto line = lines.find(group.name);
    if (line != lines.end()) group.place = fmt::format("{}:{}", path.string(), line->second);
  }
  simulated->inputs = {path};
  return simulated;
}

bool has_workbook_name(const std::filesystem::path& path) {
  return table::is_one_of(table::lowercase(path.extension().string()),
                          {".xlsx", ".xlsm", ".xls", ".ods"});
}

Result<SimulatedFab> read_tables(const FabSource& source) {
  const bool is_testbed = source.sheets.empty();
  const std::filesystem::path& path = is_testbed ? source.smt2020 : source.sheets;
  std::error_code ignored;
  const bool is_folder = !std::filesystem::is_regular_file(path, ignored);
  if (!is_folder && (is_testbed || !has_workbook_name(path))) {
    const char* const advice = is_testbed
                                   ? "--smt2020 needs the folder with the data set's text tables"
                                   : "--sheets needs a folder of CSV files or an .xlsx workbook";
    return make_error(Errc::kInvalidArgument,
                      fmt::format("{}: not a folder; {}", path.string(), advice));
  }
  const auto files = services::simulation::read_folder(path);
  if (!files) return std::unexpected(files.error());
  std::optional<table::DecimalMark> mark;
  if (source.decimal_mark != 0) mark = static_cast<table::DecimalMark>(source.decimal_mark);
  const std::string name = is_folder ? folder_name(path) : path.stem().string();
  services::simulation::InputReport report;
  auto fab = is_testbed ? read_smt2020(*files, &report) : read_sheets(*files, &report, mark);
  if (!fab) {
    std::string text = fmt::format("{}: missing or invalid {}:\n{}", path.string(),
                                   is_testbed ? "SMT2020 tables" : "sheets", fab.error().text);
    // An unused column is often the cause of an error.
    for (const std::string& warning : report.warnings) text += "\nwarning: " + warning;
    services::simulation::InputLog unused;
    if (!is_testbed && !find_sheets(*files, unused).back().file) {
      auto line = read_line_sheets(*files, mark);
      if (line) {
        line->name = name;
        for (const auto& [file, bytes] : *files)
          line->inputs.push_back(is_folder ? path / file : path);
        return line;
      }
      text += "\nnor are they a line's sheets:\n" + line.error().text;
    }
    return make_error(fab.error().code, text);
  }
  SimulatedFab simulated;
  simulated.name = name;
  simulated.fab = std::move(*fab);
  simulated.notes = std::move(report.notes);
  simulated.warnings = std::move(report.warnings);
  for (const std::string& file : report.files)
    simulated.inputs.push_back(is_folder ? path / file : path);
  return simulated;
}

}  // namespace

Result<SimulatedFab> read_simulated_fab(const FabSource& source) {
  if (!source.sheets.empty() || !source.smt2020.empty()) return read_tables(source);
  auto simulated = read_plant(source.plant);
  std::error_code ignored;
  if (!simulated && (has_workbook_name(source.plant) || source.plant.extension() == ".csv" ||
                     std::filesystem::is_directory(source.plant, ignored)))
    simulated.error().text += "\nfor a workbook or a folder of CSV files, use --sheets";
  return simulated;
}

}  // namespace cohort::cli
