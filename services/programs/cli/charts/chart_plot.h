/// `cohort charts plot`, and the parts that the commands for saved charts share with it.
#pragma once

#include <string>
#include <vector>

#include "sensors/charts/reader.h"
#include "services/programs/cli/command.h"

namespace cohort::cli {

/// Adds a plant's specification limits to a chart. The program for log files has no such function.
using FindSpecLimits = task::Task<sensors::spc::ChartSpec> (*)(client::Process&,
                                                               sensors::spc::ChartSpec,
                                                               sensors::spc::ChartSource);

struct ControlChartOptions {
  std::string name;
  sensors::spc::ChartSpec spec;
  sensors::spc::BaselineChoice baseline;
  sensors::spc::RunRange range;
  std::vector<int> rules;
  std::string from;
  std::string to;
  std::size_t rows = 30;
  bool holds_lots = false;
  bool replace = false;
  bool has_definition = false;  ///< True for the commands that take a sensor.
  bool needs_service = true;
  FindSpecLimits find_limits = nullptr;

  Result<void> complete(Invocation&, const config::PlantFile& plant);
};
using ChartCommand = Command<ControlChartOptions>;

/// Adds SENSOR and the options that define a chart.
void add_definition_options(const ChartCommand& command);
/// Adds --from, --to and --last.
void add_range_options(const ChartCommand& command);
/// Adds --limit.
void add_rows_option(const ChartCommand& command, Invocation& invocation);

/// Reads the chart's runs and computes its limits. Prints its warnings.
task::Task<Result<sensors::spc::Chart>> compute_chart(Context context, ControlChartOptions options);

/// Adds the subcommand `plot` to the command `charts`.
void add_chart_plot_command(CLI::App& charts, Invocation& invocation,
                            FindSpecLimits find_limits = nullptr);

}  // namespace cohort::cli
