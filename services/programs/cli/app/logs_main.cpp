/// The `cohort` commands that read a log file, for deploy/cohort. They build without the plant.
#include <CLI/CLI.hpp>

#include "services/programs/cli/charts/chart_plot.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/history/run_selection.h"

namespace cohort::cli {
namespace {

void add_log_file_commands(CLI::App& app, Invocation& invocation) {
  CLI::App& history = *app.add_subcommand("history")->require_subcommand(1);
  add_history_course(history, invocation);
  add_compare_command(history, invocation);
  add_chart_plot_command(*app.add_subcommand("charts")->require_subcommand(1), invocation);
}

}  // namespace
}  // namespace cohort::cli

int main(int argc, char** argv) {
  return cohort::cli::run_program(argc, argv, cohort::cli::add_log_file_commands, nullptr);
}
