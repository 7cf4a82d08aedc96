#include "services/cli/simulate/simulated_fab.h"

#include <fmt/format.h>

#include <cstdint>
#include <map>
#include <utility>

#include "platform/config/reader.h"
#include "services/dispatch_rules/plant_fab.h"
#include "services/simulation/config/fab_reader.h"
#include "services/simulation/sheets/planner_sheets.h"
#include "services/simulation/tables/smt2020.h"
#include "stations/config/fab_file.h"

namespace cohort::cli {

namespace {

using services::simulation::Fab;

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

SimulatedFab with_remarks(std::string name, Fab fab) {
  SimulatedFab simulated;
  simulated.name = std::move(name);
  simulated.fab = std::move(fab);
  return simulated;
}

/// Parses the dispatch rule named in a plant file. Returns the default for an empty name.
services::simulation::Rule parse_order_rule(const std::string& policy) {
  return services::simulation::parse_rule(policy).value_or(services::simulation::RuleSet()).order;
}

Result<SimulatedFab> read_plant(const std::filesystem::path& path) {
  auto only_simulated = services::simulation::read_fab(path);
  if (!only_simulated) return std::unexpected(only_simulated.error());
  if (*only_simulated) {
    services::simulation::NamedFab& read = **only_simulated;
    SimulatedFab simulated = with_remarks(std::move(read.name), std::move(read.fab));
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
  auto made = services::simulation::fab_of(file->model);
  if (!made) return std::unexpected(made.error());
  SimulatedFab simulated;
  simulated.name = file->plant.plant.name;
  simulated.fab = std::move(made->fab);
  simulated.given_rule = parse_order_rule(file->policy);
  for (const std::string& line : made->left_out) simulated.remarks.push_back(line);
  for (services::simulation::ToolGroup& group : simulated.fab.groups) {
    const auto line = lines.find(group.name);
    if (line != lines.end()) group.place = fmt::format("{}:{}", path.string(), line->second);
  }
  simulated.inputs = {path};
  return simulated;
}

Result<SimulatedFab> read_testbed(const std::filesystem::path& folder) {
  const auto files = services::simulation::read_folder(folder);
  if (!files) return std::unexpected(files.error());
  auto fab = services::simulation::read_smt2020(*files);
  if (!fab) {
    return make_error(fab.error().code, fmt::format("{}: missing or invalid SMT2020 tables:\n{}",
                                                    folder.string(), fab.error().text));
  }
  return with_remarks(folder_name(folder), std::move(*fab));
}

Result<SimulatedFab> read_spreadsheets(const std::filesystem::path& folder) {
  const auto files = services::simulation::read_folder(folder);
  if (!files) return std::unexpected(files.error());
  std::string missing;
  const auto text_of = [&](std::string_view name) -> std::string_view {
    const auto file = files->find(name);
    if (file != files->end()) return file->second;
    missing += fmt::format("{}{}", missing.empty() ? "" : ", ", name);
    return {};
  };
  const services::simulation::PlannerSheets sheets{
      .tools = text_of("tools.csv"), .routes = text_of("routes.csv"), .lots = text_of("lots.csv")};
  if (!missing.empty()) {
    return make_error(Errc::kInvalidArgument,
                      fmt::format("{}: missing: {}", folder.string(), missing));
  }
  auto fab = services::simulation::read_sheets(sheets);
  if (!fab) return std::unexpected(fab.error());
  return with_remarks(folder_name(folder), std::move(*fab));
}

}  // namespace

Result<SimulatedFab> read_simulated_fab(const FabSource& source) {
  if (!source.sheets.empty()) return read_spreadsheets(source.sheets);
  return source.smt2020.empty() ? read_plant(source.plant) : read_testbed(source.smt2020);
}

}  // namespace cohort::cli
