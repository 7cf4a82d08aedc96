/// What one call of the `cohort` command asks for, as its command line says.
#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "platform/config/plant_file.h"
#include "services/programs/cli/context.h"

namespace CLI {
class App;
}

namespace cohort::cli {

/// A condition under which an option has no effect; see option_rules.h.
struct OptionRule {
  std::string option;
  std::string reason;
  std::function<bool()> applies;
};

/// Whether a command needs scheduling's calendar to display the dates of a real-time plant.
enum class CalendarUse : std::uint8_t {
  kNone,
  kOptional,  ///< The command must also work without scheduling, and then displays plant time.
  kRequired,  ///< The command queries scheduling, and its JSON output gains UTC fields.
};

struct Invocation {
  std::string command;  ///< Full name, such as "cohort lots hold".
  /// The command's options and arguments with their values, for suggestions after a refusal.
  std::vector<std::pair<std::string, std::string>> typed_values;

  std::filesystem::path config;
  std::string site;              ///< whose daemon to ask; empty: the first that answers
  std::filesystem::path socket;  ///< of that daemon; empty: as in the plant file
  bool json = false;
  double timeout_s = 10;        ///< for the whole command, unless it follows
  bool yes = false;             ///< do not ask for confirmation
  bool dry_run = false;         ///< only say what the command would do
  bool foresees = false;        ///< the command can say that
  std::string seen;             ///< what the person saw, if the command depends on it
  bool changes = false;         ///< the command changes the plant
  bool follows = false;         ///< it goes on until it is stopped
  bool unserved = false;        ///< also asked of a site that has no quorum
  std::optional<SiteId> about;  ///< asks about this site: the others know more of it
  std::shared_ptr<const sensors::StoreView> archive;  ///< as Context's
  std::string consequence;  ///< asked on a terminal before anything is done; empty: not asked

  CalendarUse calendar_use = CalendarUse::kNone;

  /// Set for a report or export, which must warn about lost periods: the values of its options
  /// --from and --to, either of which may be empty.
  std::optional<std::pair<std::string, std::string>> reported_range;

  bool strict = false;                   ///< True if warnings are errors.
  std::vector<OptionRule> option_rules;  ///< Rules of all commands; cleared after parsing.
  /// Warnings to print before the command starts. `prepare` may add more.
  std::vector<std::string> warnings;

  /// Checks and completes the arguments by the plant file, before any site is asked. May be empty.
  std::function<Result<void>(Invocation&, const config::PlantFile&)> prepare;
  std::function<task::Task<Exit>(Context)> run;
  /// Runs as a dry run before the user is asked to confirm. It uses its own connection,
  /// so that no site waits for the user. May be empty.
  std::function<task::Task<Exit>(Context)> preview;
  /// For a command that asks no site: done at once, instead of all the above.
  std::function<Exit(const Invocation&, Printer&)> offline;
  /// Becomes `offline` in a dry run if there is no plant file. May be empty.
  std::function<Exit(const Invocation&, Printer&)> dry_run_without_plant;
};

/// A command line that is not to be run: the text to show and the exit code.
struct Answered {
  Exit exit = Exit::kOk;
  std::string text;
};

/// A function that adds a program's commands to the parser. The chosen one fills the invocation.
using AddCommands = void (*)(CLI::App& app, Invocation& invocation);
/// Adds every command of `cohort`.
void add_all_commands(CLI::App& app, Invocation& invocation);

/// `arguments` without the program's name. --help, --version and mistakes are Answered.
std::variant<Invocation, Answered> parse_command_line(std::vector<std::string> arguments,
                                                      AddCommands add_commands = add_all_commands);

/// Prints and clears the pending warnings. Returns false if --strict forbids continuing.
bool report_warnings(Invocation& invocation, Printer& printer);

/// Chooses a site, connects, and runs the command within its time limit.
/// Ensures: every failure is one line on standard error. Blocks: until the command has ended.
Exit run_on_plant(Invocation invocation, Printer& printer);
using RunOnPlant = decltype(&run_on_plant);

/// Runs the command on its files, or else through `on_plant`. If that is null, refuses a command
/// that needs a plant.
Exit run(Invocation invocation, Printer& printer, RunOnPlant on_plant = run_on_plant);

/// Parses the command line, calls run() and returns the exit code.
int run_program(int argc, char** argv, AddCommands add_commands, RunOnPlant on_plant);

}  // namespace cohort::cli
