/// Subcommands that are generated from the catalog (services/catalog/command.h).
#pragma once

#include <string>

#include "services/catalog/arguments.h"
#include "services/cli/context.h"

namespace cohort::cli {

using services::catalog::Arguments;

/// Hand-written additions to a generated subcommand. Either function may be null.
struct Refinement {
  std::string_view command;  ///< Name in the catalog.
  /// Validates the parsed arguments. Throws CLI::ParseError.
  void (*check)(const Arguments&) = nullptr;
  /// Runs the command in place of run_command().
  task::Task<Exit> (*run)(Context, const services::catalog::Command*, Arguments) = nullptr;
};

/// Returns the refinement of a command, or null if it has none.
const Refinement* find_refinement(std::string_view command);

/// Sends a command and prints the outcome, or with --dry-run, prints a preview. On success, prints
/// `done`, or if that is empty, the confirmation from the catalog.
task::Task<Exit> run_command(Context context, const services::catalog::Command* command,
                             Arguments arguments, std::string done = {});

}  // namespace cohort::cli
