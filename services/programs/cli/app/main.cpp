#include "services/programs/cli/invocation.h"

int main(int argc, char** argv) {
  using namespace cohort::cli;
  return run_program(argc, argv, add_all_commands, run_on_plant);
}
