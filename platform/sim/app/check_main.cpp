/// cohort-check: checks the histories that the processes of a plant have recorded. The same as
/// `cohort-sim check`, for hosts without the simulator.
#include <CLI/CLI.hpp>

#include <string>
#include <vector>

#include "platform/config/program_flags.h"
#include "platform/sim/app/judging.h"

int main(int argc, char** argv) {
  CLI::App app{
      "Judges the histories of a plant's processes (site-N/history).\n"
      "Exit codes: 0 no promise was broken, 1 one was, 2 a file cannot be read or is not whole, "
      "or there are no records.",
      "cohort-check"};
  cohort::config::add_program_flags(app, "cohort-check");
  std::vector<std::string> files;
  bool as_json = false;
  app.add_option("files", files, "all files are one history")->type_name("FILE")->required();
  app.add_flag("--json", as_json, "one JSON object");
  CLI11_PARSE(app, argc, argv);
  return cohort::sim::app::judge(files, as_json);
}
