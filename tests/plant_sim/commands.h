/// Generates the commands that operators and an MES send to the scheduling service.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "services/dispatch/types/command.h"
#include "tests/plant_sim/context.h"

namespace cohort::plant_sim {

/// Lists every alternative of dispatch::Command that users can send. The generator fails to compile
/// unless it handles them all.
std::vector<std::string> command_names();

struct GeneratedCommand {
  dispatch::Command command;
  std::string edit = {};  ///< Name of the model edit. Empty for other commands.
};

/// Generates a command for the plant's current state. Most generated commands are valid, and some
/// use boundary values.
/// Requires: `name` is in command_names().
GeneratedCommand generate_command(const Scenario& scenario, std::string_view name,
                                  const dispatch::Book& book, Random random);

}  // namespace cohort::plant_sim
