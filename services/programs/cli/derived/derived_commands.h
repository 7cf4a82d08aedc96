/// Subcommands that are generated from the catalog (services/catalog/command.h).
#pragma once

#include <CLI/CLI.hpp>
#include <memory>
#include <string>
#include <variant>

#include "services/catalog/arguments.h"
#include "services/programs/cli/context.h"

namespace cohort::cli {

using services::catalog::Arguments;

/// Hand-written additions to a generated subcommand. Each function may be null.
struct Refinement {
  std::string_view command;  ///< Name in the catalog.
  /// Validates the parsed arguments. Throws CLI::ParseError.
  void (*check)(const Arguments&) = nullptr;
  /// Runs the command in place of run_command().
  task::Task<Exit> (*run)(Context, const services::catalog::Command*, Arguments) = nullptr;
  /// Adjusts the generated options, or adds some that `run` removes from the arguments again.
  void (*add_options)(CLI::App&, const std::shared_ptr<Arguments>&) = nullptr;
};

/// Returns the refinement of a command, or null if it has none.
const Refinement* find_refinement(std::string_view command);

/// Sends a command, and returns the reply if the caller must still confirm it to the user. Prints a
/// refusal, a preview (--dry-run) or a JSON reply itself, and then returns the exit status.
task::Task<std::variant<Exit, client::Message>> send_command(
    Context context, const services::catalog::Command* command, Arguments arguments);

/// Prints `done`, with the lots, notice and warnings that the reply adds.
void print_confirmation(const Context& context, const client::Message& reply, std::string done);

/// Sends a command and prints the outcome, or with --dry-run, prints a preview. On success, prints
/// `done`, or if that is empty, the confirmation from the catalog.
task::Task<Exit> run_command(Context context, const services::catalog::Command* command,
                             Arguments arguments, std::string done = {});

}  // namespace cohort::cli
