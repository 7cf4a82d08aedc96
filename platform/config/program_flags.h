/// The two options by which every program tells what it is.
#pragma once

#include <string>
#include <string_view>

namespace CLI {
class App;
}

namespace cohort::config {

/// Adds --version (version_text) and --help-json (options_as_json) to a program's options.
/// Requires: `app` lives until it has parsed.
void add_program_flags(CLI::App& app, std::string_view program);

/// The program's commands and options, for programs that read them: the packages' man pages and the
/// completion of the shell are made of it. One object: "name", "about", "footer", "options",
/// "commands", which are objects of the same kind. An option has "names" (none: it is known by its
/// place), "value" (none: a flag), "choices", "about", "required", "default", "environment",
/// "repeats". What is empty or false is left out, and what --help does not show.
/// An option with a value also has "type", the type name that --help shows. Give every path the
/// type name FILE or FOLDER, so that the test file_arguments covers it.
std::string options_as_json(const CLI::App& app);

}  // namespace cohort::config
