#include "services/programs/cli/confirmation.h"

#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>

#include "platform/base/editions.h"
#include "platform/config/help_text.h"

namespace cohort::cli {
namespace {

constexpr StrictRule kConfirmedAtTerminal{2027};

struct IrreversibleCommand {
  std::string_view path;
  const char* consequence;
  const char* only_with = nullptr;  ///< The flag that makes the command irreversible.
  const char* unless = nullptr;     ///< The option that makes it harmless.
};

// Commands that ask in every edition set Invocation::consequence themselves.
constexpr IrreversibleCommand kIrreversibleCommands[] = {
    {"cohort lots scrap", "Scrapping cannot be undone."},
    {"cohort lots cancel", "A cancelled lot cannot return to WIP."},
    {"cohort lots merge", "The merged lot is closed for good."},
    {"cohort lots ship", "A shipment can be corrected, but not undone.", nullptr, "--correct"},
    {"cohort lots abort", "An aborted job cannot be continued.", nullptr, "--not-started"},
    {"cohort materials discard-bottle", "Discarding a bottle cannot be undone."},
    {"cohort recipes download", "This overwrites the station's copy of the recipe."},
    {"cohort charts remove", "This deletes the chart and its limits."},
    {"cohort history withdraw", "Deleted readings cannot be restored."},
    {"cohort history remove-reference", "This deletes the reference set."},
    {"cohort plant close-period", "A closed period cannot be reopened."},
    {"cohort users remove", "This deletes the user; to keep the account, use users disable."},
    {"cohort sites disk", "Data that only the old disk has will be lost.", "--new"},
    {"cohort transactions end", "The outcome of a transaction cannot be changed later."},
};

const IrreversibleCommand* find_irreversible(const CLI::App& command) {
  const auto* const found = std::ranges::find(kIrreversibleCommands, config::command_path(command),
                                              &IrreversibleCommand::path);
  return found == std::end(kIrreversibleCommands) ? nullptr : found;
}

bool is_option_set(const CLI::App& command, const char* name) {
  const CLI::Option* const option = command.get_option(name);
  return !option->empty() && (option->get_items_expected_max() > 0 || option->as<bool>());
}

}  // namespace

void add_confirmation_flags(CLI::App& app, Invocation& invocation) {
  if (find_irreversible(app) != nullptr)
    app.add_flag("--yes", invocation.yes, "do not ask for confirmation");
  for (CLI::App* command : app.get_subcommands({})) add_confirmation_flags(*command, invocation);
}

void require_confirmation(const CLI::App& command, Invocation& invocation) {
  const IrreversibleCommand* const found = find_irreversible(command);
  // A script that captures the errors would wait for the answer to a question that nobody sees.
  if (found == nullptr || isatty(STDIN_FILENO) == 0 || isatty(STDERR_FILENO) == 0) return;
  if (found->only_with != nullptr && !is_option_set(command, found->only_with)) return;
  if (found->unless != nullptr && is_option_set(command, found->unless)) return;
  invocation.prepare = [found, next = std::move(invocation.prepare)](
                           Invocation& prepared, const config::PlantFile& plant) -> Result<void> {
    if (auto ready = next ? next(prepared, plant) : Result<void>(); !ready) return ready;
    if (!kConfirmedAtTerminal.is_in(plant.plant.edition)) return {};
    prepared.consequence = found->consequence;
    if (prepared.foresees) prepared.preview = prepared.run;
    return {};
  };
}

}  // namespace cohort::cli
