/// What `cohort` adds to its commands' descriptions: groups, examples and suggestions.
#pragma once

#include <string>
#include <vector>

namespace CLI {
class App;
class Error;
}  // namespace CLI

namespace cohort::cli {

/// Adds the examples to the footers of `command` and all its subcommands.
void add_examples(CLI::App& command);

/// Formats a command's help, with its subcommands grouped by job.
std::string format_command_help(const CLI::App& command);

/// Rewrites `help COMMAND` as `COMMAND --help`, and adds or drops the optional word `list`.
void normalize_arguments(const CLI::App& app, std::vector<std::string>& arguments);

/// Returns an error if the arguments name a command that does not exist, or else an empty string.
std::string check_command_name(const CLI::App& app, const std::vector<std::string>& arguments);

/// Describes why `app` rejected its command line, with a suggestion if there is one.
std::string describe_usage_error(const CLI::App& app, const CLI::Error& error);

}  // namespace cohort::cli
