/// Registration of commands. A command is a struct of options and a function that takes it:
///
///     struct GroupOptions {
///       std::string group;
///     };
///     task::Task<Exit> show_members(Context context, GroupOptions options);
///
///     const auto members = add_command(app, invocation, "members", "List a group's members",
///                                      show_members);
///     members->add_option("GROUP", members.options.group, "the group's name")->required();
///
/// If the struct has a method `Result<void> complete(Invocation&, const config::PlantFile&)`, that
/// method validates and completes the options before any site is contacted.
#pragma once

#include <CLI/CLI.hpp>
#include <memory>
#include <string>
#include <utility>

#include "services/programs/cli/invocation.h"

namespace cohort::cli {

/// Properties that determine how a command is run.
struct CommandTraits {
  /// True if the command modifies the plant, so that its outcome is unknown after a timeout.
  bool changes = false;
  bool foresees = false;  ///< True if the command supports --dry-run.
  bool unserved = false;  ///< True if the command also works on a site without a quorum.
};

template <typename Options>
struct Command {
  CLI::App* app;
  /// The parsed options. The reference is valid as long as the parser or the invocation exists.
  Options& options;
  CLI::App* operator->() const { return app; }
};

template <typename Options>
Command<Options> add_command(CLI::App& parent, Invocation& invocation, std::string name,
                             std::string description, task::Task<Exit> (*run)(Context, Options),
                             CommandTraits kind = {}) {
  const auto options = std::make_shared<Options>();
  CLI::App* const command = parent.add_subcommand(std::move(name), std::move(description));
  command->callback([&invocation, options, run, kind] {
    invocation.changes = kind.changes;
    invocation.foresees = kind.foresees;
    invocation.unserved = kind.unserved;
    if constexpr (requires(const config::PlantFile& plant) {
                    options->complete(invocation, plant);
                  }) {
      invocation.prepare = [options](Invocation& prepared, const config::PlantFile& plant) {
        return options->complete(prepared, plant);
      };
    }
    invocation.run = [options, run](Context context) { return run(std::move(context), *options); };
  });
  return {command, *options};
}

/// Adds a command that has no options.
inline CLI::App* add_command(CLI::App& parent, Invocation& invocation, std::string name,
                             std::string description, task::Task<Exit> (*run)(Context)) {
  CLI::App* const command = parent.add_subcommand(std::move(name), std::move(description));
  command->callback([&invocation, run] { invocation.run = run; });
  return command;
}

/// The SITE argument: a site name or number. The command queries the other sites first, because
/// they have more accurate information if the specified site has failed.
struct SiteOption {
  std::string text;
  SiteId site;
  Result<void> complete(Invocation& invocation, const config::PlantFile& plant);
};
CLI::Option* add_site(CLI::App& command, SiteOption& site);

}  // namespace cohort::cli
