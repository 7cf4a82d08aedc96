/// The `cohort` commands that simulate or convert a model, for deploy/cohort. They build without
/// the plant.
#include <CLI/CLI.hpp>

#include "services/programs/cli/plant_file/plant_convert_command.h"
#include "services/programs/cli/simulate/simulate_command.h"

namespace cohort::cli {
namespace {

void add_model_commands(CLI::App& app, Invocation& invocation) {
  add_simulate_command(app, invocation, {});
  add_plant_convert_command(*app.add_subcommand("plant")->require_subcommand(1), invocation);
}

}  // namespace
}  // namespace cohort::cli

int main(int argc, char** argv) {
  return cohort::cli::run_program(argc, argv, cohort::cli::add_model_commands, nullptr);
}
