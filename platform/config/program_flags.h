/// The --version and --help-json options, which every program has.
#pragma once

#include <string>
#include <string_view>

namespace CLI {
class App;
}

namespace cohort::config {

/// Adds --version (version_text) and --help-json (options_as_json) to a program's options, and
/// makes it print help and errors as in help_text.h.
/// Requires: `app` has no subcommands yet, and stays alive until parsing is complete.
void add_program_flags(CLI::App& app, std::string_view program);

/// Describes the program's commands and options as JSON, from which man pages and shell completions
/// are generated. The result has "name", "about", "footer", "options" and "commands" (nested
/// objects of the same form). An option has "names" (absent if positional), "value" (absent for a
/// flag), "choices", "about", "required", "default", "environment" and "repeats". Empty and false
/// values are omitted, as are hidden options.
///
/// An option with a value also has "type", CLI11's type name with its limits. Give every path the
/// type name FILE or FOLDER, so that the test file_arguments covers it.
///
/// Each alias of a command has its own entry, so that programs still find a renamed command under
/// its released name. The entry's "alias_of" is the current name.
std::string options_as_json(const CLI::App& app);

}  // namespace cohort::config
