/// Help texts and usage errors of all programs, without CLI11's notation.
///
/// An option's first long name is its standard spelling. Further names, like the aliases of a
/// command, are released spellings: they keep working, but only --help-json lists them.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace CLI {
class App;
class Error;
class Option;
}  // namespace CLI

namespace cohort::config {

/// A heading in the list of commands.
struct CommandGroup {
  std::string_view title;
  std::vector<std::string_view> commands;
};

/// Formats a command's help. Subcommands that are in none of the groups are listed last.
std::string format_help(const CLI::App& command, std::span<const CommandGroup> groups = {});

/// Describes why `app` rejected its command line, in one line without a line end.
std::string describe_parse_error(const CLI::App& app, const CLI::Error& error);

/// Returns the first option on the parsed command line that no command has, or an empty string.
std::string find_unknown_option(const CLI::App& app);
/// Returns the innermost command on the parsed command line.
const CLI::App& chosen_command(const CLI::App& app);
/// Returns a command's full name, such as "cohort lots hold".
std::string command_path(const CLI::App& command);

/// Returns the subcommands, without the option groups that CLI11 stores among them.
std::vector<const CLI::App*> list_commands(const CLI::App& command);
/// Returns the visible options and arguments, including those in option groups.
std::vector<const CLI::Option*> list_options(const CLI::App& command);
/// Returns the values that an option accepts, or nothing if they are not enumerated.
std::vector<std::string> list_choices(const CLI::Option& option);

}  // namespace cohort::config
