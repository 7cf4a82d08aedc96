/// Declares when a command's options have no effect:
///
///     OptionRules(*command, invocation)
///         .needs("--interval", "--function")
///         .ignored_if("--excel", [options] { return !options->is_csv(); }, "except on CSV files");
///
/// The rules are evaluated after parsing. Each ignored option produces a warning before the command
/// starts; with --strict, the command does not start. A command that can only tell after reading
/// its input calls Printer::warning() and Printer::check_strict() instead.
#pragma once

#include <functional>
#include <string>

#include "services/programs/cli/invocation.h"

namespace CLI {
class App;
}

namespace cohort::cli {

/// Requires: each named option or argument has already been added to the command or to a parent.
class OptionRules {
 public:
  OptionRules(const CLI::App& command, Invocation& invocation)
      : command_(&command), invocation_(&invocation) {}

  /// Warns "OPTION has no effect without OTHER".
  OptionRules& needs(const std::string& option, const std::string& other);
  /// Warns "OPTION has no effect with OTHER".
  OptionRules& ignored_with(const std::string& option, const std::string& other);
  /// Warns "OPTION has no effect REASON" if `condition` returns true.
  OptionRules& ignored_if(const std::string& option, std::function<bool()> condition,
                          const std::string& reason);
  /// Warns "OPTION has no effect on this command". Intended for global options such as --json.
  OptionRules& ignored(const std::string& option);

 private:
  const CLI::App* command_;
  Invocation* invocation_;
};

}  // namespace cohort::cli
