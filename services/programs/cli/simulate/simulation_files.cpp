#include "services/programs/cli/simulate/simulation_files.h"

#include <fmt/format.h>

#include <cmath>

#include "platform/config/files.h"
#include "platform/config/output_file.h"
#include "sensors/export/table_writer.h"
#include "services/planning/simulation/config/fab_writer.h"
#include "services/planning/simulation/report/page.h"

namespace cohort::cli {
namespace {

using services::simulation::Capacity;
using services::simulation::Changes;
using services::simulation::Estimate;
using services::simulation::GroupSummary;
using services::simulation::Outcome;
using services::simulation::ResourceLoad;
using services::simulation::TypeSummary;

constexpr const char* kLotsFile = "lots.csv";
constexpr const char* kGroupsFile = "groups.csv";
constexpr const char* kSummaryFile = "summary.csv";
constexpr const char* kCapacityFile = "capacity.csv";

/// A row together with its column definitions, so that the two cannot get out of step.
struct CsvRow {
  std::vector<table::Column> columns;
  std::vector<table::Cell> cells;

  void text(std::string name, std::string value) {
    columns.push_back({std::move(name), table::Type::kText});
    cells.emplace_back(std::move(value));
  }
  void number(std::string name, std::optional<double> value) {
    columns.push_back({std::move(name), table::Type::kReal});
    cells.push_back(value && std::isfinite(*value) ? table::Cell(*value) : table::Cell());
  }
  void estimate(const std::string& name, const Estimate& value) {
    number(name, value.mean);
    number(name + "_ci95", value.ci95);
  }
};

void add_lot_cells(CsvRow& row, const TypeSummary& lots) {
  row.estimate("cycle_time_days", lots.cycle_time_days);
  row.estimate("finished_a_day", lots.finished_a_day);
  row.estimate("on_time", lots.on_time);
  row.estimate("wafer_outs_per_week", lots.wafer_outs_per_week);
  row.estimate("x_factor", lots.x_factor);
  row.number("raw_process_days", lots.raw_process_days);
  for (const int percent : services::simulation::kPercentiles) {
    row.number(fmt::format("p{}_days", percent), lots.percentile_days(percent));
  }
}

CsvRow lot_row(const Outcome& outcome, const TypeSummary& type) {
  CsvRow row;
  row.text("rule", outcome.scenario.rule.text);
  row.text("lot_type", type.lot_type);
  add_lot_cells(row, type);
  row.text("case", outcome.scenario.name);
  row.text("wip_trend", std::string(to_string(outcome.trend.state)));
  return row;
}

CsvRow group_row(const Outcome& outcome, const GroupSummary& group) {
  CsvRow row;
  row.text("rule", outcome.scenario.rule.text);
  row.text("group", group.group);
  row.text("tools", std::to_string(group.tools));
  row.estimate("busy", group.busy);
  row.estimate("set_up", group.set_up);
  row.estimate("down", group.down);
  row.estimate("queue_hours", group.queue_hours);
  row.text("case", outcome.scenario.name);
  return row;
}

CsvRow summary_row(const Outcome& outcome) {
  const Capacity& capacity = outcome.capacity;
  const Changes changes = outcome.changes.value_or(Changes());
  CsvRow row;
  row.text("case", outcome.scenario.name);
  row.text("rule", outcome.scenario.rule.text);
  row.text("wip_trend", std::string(to_string(outcome.trend.state)));
  row.text("bottleneck", outcome.bottleneck ? outcome.bottleneck->name : "");
  row.number("planned_lots_per_week", capacity.lots_per_week);
  row.number("planned_wafers_per_week", capacity.wafers_per_week);
  row.number("max_wafers_per_week",
             capacity.max_factor().value_or(ResourceLoad::kUnlimited) * capacity.wafers_per_week);
  add_lot_cells(row, outcome.summary.total);
  row.estimate("wip_lots", outcome.summary.lots_in_fab);
  row.estimate("wip_wafers", outcome.summary.wafers_in_fab);
  row.estimate("cycle_time_change", changes.cycle_time);
  row.estimate("wafer_outs_change", changes.wafer_outs);
  return row;
}

CsvRow capacity_row(const Capacity& capacity, const ResourceLoad& load) {
  CsvRow row;
  row.text("name", load.name);
  row.text("kind", load.is_crew ? "crew" : "tools");
  row.number("count", load.count);
  row.number("load", load.load);
  row.number("lots_per_day", load.lots_per_day);
  row.number("productive", load.productive);
  row.number("setup", load.setup);
  row.number("avoidable_setup", load.avoidable_setup);
  row.number("unavailable", load.unavailable);
  row.number("max_wafers_per_week", load.max_factor * capacity.wafers_per_week);
  return row;
}

/// Writes a table. The headings come from `sample`, because there may be no rows.
Result<void> write_csv(const SimulationFiles& files, const char* name, const CsvRow& sample,
                       const std::vector<CsvRow>& rows, std::int64_t& guarded_cells) {
  auto file = config::OutputFile::create(files.tables / name);
  if (!file) return std::unexpected(file.error());
  const auto writer = table::open_writer(table::Format::kCsv, file->stream(), sample.columns,
                                         {.raw = files.raw, .guarded_cells = &guarded_cells});
  for (const CsvRow& row : rows) writer->row(row.cells);
  writer->finish();
  return file->commit();
}

std::vector<std::filesystem::path> output_paths(const SimulationFiles& files, bool is_capacity) {
  if (!files.plant.empty()) return {files.plant};
  std::vector<std::filesystem::path> paths;
  if (!files.tables.empty() && is_capacity) {
    paths = {files.tables / kCapacityFile};
  } else if (!files.tables.empty()) {
    paths = {files.tables / kLotsFile, files.tables / kGroupsFile, files.tables / kSummaryFile};
  }
  if (!files.page.empty()) paths.push_back(files.page);
  return paths;
}

}  // namespace

Result<void> prepare_outputs(const SimulationFiles& files, bool is_capacity,
                             const std::vector<std::filesystem::path>& inputs) {
  // If the folder cannot be created, opening its first file reports the error.
  std::error_code ignored;
  if (!files.tables.empty() && files.plant.empty()) {
    std::filesystem::create_directories(files.tables, ignored);
  }
  for (const std::filesystem::path& path : output_paths(files, is_capacity)) {
    if (auto distinct = config::check_not_an_input(path, inputs); !distinct) return distinct;
    // Opening and closing a named pipe would end its reader's input.
    if (std::filesystem::is_fifo(path, ignored)) continue;
    if (auto file = config::OutputFile::create(path); !file) return std::unexpected(file.error());
  }
  return {};
}

Result<void> write_study(const ReportHeader& header, const services::simulation::Study& study,
                         const SimulationFiles& files, std::int64_t& guarded_cells) {
  Result<void> written;
  if (!files.page.empty()) {
    written = config::write_file(files.page, report_page(header.title, header.warnings, study));
  }
  if (!written || files.tables.empty()) return written;
  std::vector<CsvRow> lots;
  std::vector<CsvRow> groups;
  std::vector<CsvRow> summary;
  for (const Outcome& outcome : study.outcomes) {
    for (const TypeSummary& type : outcome.summary.lots) lots.push_back(lot_row(outcome, type));
    for (const GroupSummary& group : outcome.summary.groups)
      groups.push_back(group_row(outcome, group));
    summary.push_back(summary_row(outcome));
  }
  written = write_csv(files, kLotsFile, lot_row({}, {}), lots, guarded_cells);
  if (written) written = write_csv(files, kGroupsFile, group_row({}, {}), groups, guarded_cells);
  if (written) written = write_csv(files, kSummaryFile, summary_row({}), summary, guarded_cells);
  return written;
}

Result<void> write_capacity(const ReportHeader& header,
                            const services::simulation::Scenario& scenario,
                            const SimulationFiles& files, std::int64_t& guarded_cells) {
  Result<void> written;
  if (!files.page.empty()) {
    written =
        config::write_file(files.page, capacity_page(header.title, header.warnings, scenario));
  }
  if (!written || files.tables.empty()) return written;
  const Capacity capacity = scenario.capacity();
  std::vector<CsvRow> rows;
  rows.reserve(capacity.resources.size());
  for (const ResourceLoad& load : capacity.resources) rows.push_back(capacity_row(capacity, load));
  return write_csv(files, kCapacityFile, capacity_row({}, {}), rows, guarded_cells);
}

Result<void> write_plant(const SimulatedFab& simulated, const std::filesystem::path& path) {
  const bool has_policy = simulated.given_rule != services::simulation::Rule::kAsGiven;
  const std::string_view policy = has_policy ? to_string(simulated.given_rule) : "";
  return config::write_file(path, write_fab(simulated.fab, simulated.name, policy));
}

}  // namespace cohort::cli
