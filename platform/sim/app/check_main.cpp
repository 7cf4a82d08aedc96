/// cohort-check: checks the histories recorded by a plant's processes. It is equivalent to
/// `cohort-sim check` and is intended for hosts without the simulator.
#include <CLI/CLI.hpp>

#include <string>
#include <vector>

#include "platform/config/program_flags.h"
#include "platform/sim/app/check_histories.h"

int main(int argc, char** argv) {
  CLI::App app{
      "Checks the recorded histories of a plant's processes (site-N/history).\n"
      "Exit codes: 0 no violations; 1 a guarantee was violated; 2 an option is invalid,\n"
      "a file is unreadable or incomplete, or there are no records.",
      "cohort-check"};
  cohort::config::add_program_flags(app, "cohort-check");
  std::vector<std::string> files;
  bool as_json = false;
  app.add_option("FILE", files, "history files, checked together as one run")
      ->type_name("FILE")
      ->required();
  app.add_flag("--json", as_json, "print the result as JSON");
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? 0 : 2;
  }
  return cohort::sim::app::check_histories(files, as_json);
}
