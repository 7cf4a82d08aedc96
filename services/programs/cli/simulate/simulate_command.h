/// The command line of `cohort simulate`.
#pragma once

#include <memory>

#include "services/programs/cli/invocation.h"
#include "services/programs/cli/simulate/simulate_options.h"

namespace cohort::cli {

/// The modes that need a running plant. Null in a program that works only on files.
struct PlantSimulation {
  /// Fills the invocation for --live.
  void (*set_up_live)(Invocation&, const std::shared_ptr<SimulateOptions>&) = nullptr;
  StartRemoteRuns start_remote_runs = nullptr;
};

void add_simulate_command(CLI::App& app, Invocation& invocation, PlantSimulation plant);

}  // namespace cohort::cli
