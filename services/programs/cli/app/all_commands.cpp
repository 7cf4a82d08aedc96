/// The complete set of `cohort` commands.
#include <CLI/CLI.hpp>

#include "platform/config/version.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/plant_file/data_commands.h"
#include "services/programs/cli/simulate/remote_runner.h"
#include "services/programs/cli/simulate/simulate_command.h"
#include "services/programs/cli/simulate/what_if.h"

namespace cohort::cli {
namespace {

void add_program_commands(CLI::App& app, Invocation& invocation) {
  // normalize_arguments() implements this command.
  app.add_subcommand("help", "Show a command's options and examples")
      ->add_option("COMMAND", "the command, such as lots or lots hold");
  app.add_subcommand("version", "Print the version")->callback([] {
    throw CLI::CallForVersion(config::version_text("cohort"), 0);
  });
  CLI::App* const completion =
      app.add_subcommand("completion", "Print a script for tab completion");
  completion->add_option("SHELL", "bash, which is the default")->check(CLI::IsMember({"bash"}));
  completion->footer("To use it, add this line to ~/.bashrc: source <(cohort completion)");
  completion->callback([&invocation] {
    invocation.offline = [](const Invocation&, Printer& printer) {
      return run_deploy_script("packaging/completion.py", {own_program().string()}, printer);
    };
  });
}

}  // namespace

void add_all_commands(CLI::App& app, Invocation& invocation) {
  add_site_commands(app, invocation);
  add_plant_commands(app, invocation);
  add_plant_file_commands(app, invocation);
  add_tool_commands(app, invocation);
  add_tool_integration(app, invocation);
  add_transaction_commands(app, invocation);
  add_news_command(app, invocation);
  add_record_commands(app, invocation);
  add_shift_commands(app, invocation);
  add_alarm_commands(app, invocation);
  add_chart_commands(app, invocation);
  add_lot_commands(app, invocation);
  add_material_commands(app, invocation);
  add_people_commands(app, invocation);
  add_audit_commands(app, invocation);
  add_service_commands(app, invocation);
  add_station_commands(app, invocation);
  add_recipe_commands(app, invocation);
  add_transport_commands(app, invocation);
  add_history_commands(app, invocation);
  add_clock_command(app, invocation);
  add_simulate_command(app, invocation, {set_up_live_simulation, start_remote_runs});
  add_traveler_commands(app, invocation);
  add_derived_commands(app, invocation);
  add_program_commands(app, invocation);
}

}  // namespace cohort::cli
