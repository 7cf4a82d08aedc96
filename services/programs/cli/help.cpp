#include "services/programs/cli/help.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <map>

#include "platform/base/similar_names.h"
#include "platform/config/help_text.h"
#include "services/programs/cli/examples.h"
#include "services/programs/cli/printer.h"

namespace cohort::cli {
namespace {

using config::command_path;
using config::list_commands;

/// Returns the groups of a command that has many subcommands. The daily ones come first.
std::vector<config::CommandGroup> groups_of(const std::string& path) {
  std::map<std::string, std::vector<config::CommandGroup>> groups;
  groups["cohort"] = {
      {"Daily work", {"lots", "stations", "alarms", "shift", "report"}},
      {"Materials and transport", {"materials", "recipes", "transport"}},
      {"Analysis and planning", {"history", "charts", "news", "record", "simulate"}},
      {"Setup", {"plant", "tool"}},
      {"Users", {"login", "logout", "whoami", "approve", "users", "audit"}},
      {"Hosts", {"sites", "services", "settings", "clock", "logs", "why-left"}},
      {"Platform", {"groups", "members", "views", "toolkit", "transactions"}},
      {"This program", {"help", "version", "completion"}}};
  groups["cohort lots"] = {
      {"Daily work",
       {"list", "show", "why", "start", "track-in", "track-out", "hold", "release-hold", "comment",
        "ship"}},
      {"Exceptions",
       {"abort", "undo-track-out", "resolve", "rework", "scrap", "cancel", "skip-step",
        "waive-check"}},
      {"Experiments and routes",
       {"split", "merge", "edit-route", "compare", "dedicate", "change-route", "update-routes"}},
      {"Planning", {"eta", "expedite", "start-week", "dispatch-rule"}},
      {"Records",
       {"traveler", "label", "set-attributes", "correct", "certificate", "trace", "export",
        "import"}}};
  groups["cohort stations"] = {
      {"Daily work", {"list", "queue", "show", "set", "jobs", "families", "times"}},
      {"Engineering", {"complete-pm", "qualify", "disqualify", "labels"}},
      {"Connected tools", {"carrier", "messages", "send", "display"}}};
  groups["cohort history"] = {
      {"Readings", {"list", "plot", "tail", "at", "aggregate", "interval", "events"}},
      {"Lots and runs",
       {"lot", "carrier", "step", "runs", "compare", "references", "save-reference",
        "remove-reference"}},
      {"Import and export", {"import", "imports", "withdraw", "export", "forwarding"}},
      {"Maintenance", {"annotate", "correct", "limits", "sensors", "members"}}};
  groups["cohort plant"] = {{"The plant file", {"new", "convert", "check", "apply"}},
                            {"Running on one machine", {"run", "terminal", "install", "backup"}},
                            {"Recovery",
                             {"restore", "resume", "lost-periods", "close-period", "confirm-clock",
                              "accept-loss", "reset"}}};
  return groups[path];
}

std::string format_examples(const CLI::App& command) {
  std::string text;
  for (const std::string_view example : find_examples(command_path(command)))
    text += fmt::format("  {}\n", example);
  return text.empty() ? text : "Examples:\n" + text;
}

bool has_arguments(const CLI::App& command) {
  return std::ranges::any_of(config::list_options(command), &CLI::Option::get_positional);
}

/// Returns the index of the first word from `at` on that is not an option of the command or of its
/// parents, or the value of one.
std::size_t skip_options(const CLI::App& command, const std::vector<std::string>& words,
                         std::size_t at) {
  while (at < words.size() && words[at].starts_with('-')) {
    const std::string name = words[at].substr(0, words[at].find('='));
    const CLI::Option* option = nullptr;
    for (const CLI::App* owner = &command; owner != nullptr && option == nullptr;
         owner = owner->get_parent())
      option = owner->get_option_no_throw(name);
    if (option == nullptr) break;
    at += option->get_items_expected_min() > 0 && name == words[at] ? 2U : 1U;
  }
  return std::min(at, words.size());
}

const CLI::App* find_subcommand(const CLI::App& parent, const std::string& name) {
  for (const CLI::App* command : list_commands(parent)) {
    if (command->check_name(name)) return command;
  }
  return nullptr;
}

/// The innermost command that a command line names.
struct NamedCommand {
  const CLI::App* command;
  std::size_t after_name;  ///< Index of the first word after its name.
  std::size_t next;        ///< Index of the first word after its name and its options.
};

NamedCommand find_named_command(const CLI::App& parent, const std::vector<std::string>& words,
                                std::size_t start = 0) {
  const std::size_t at = skip_options(parent, words, start);
  const CLI::App* const inner = at < words.size() ? find_subcommand(parent, words[at]) : nullptr;
  return inner == nullptr ? NamedCommand{&parent, start, at}
                          : find_named_command(*inner, words, at + 1);
}

/// Returns the name that is closest to `typed`, or else the first one that starts with it.
std::string find_meant_name(const std::vector<std::string>& names, const std::string& typed) {
  const std::string similar = find_similar_name(names, typed);
  const auto completes = [&typed](const std::string& name) { return name.starts_with(typed); };
  const auto completed = std::ranges::find_if(names, completes);
  const bool is_abbreviation = typed.size() > 2 && completed != names.end();
  return is_abbreviation ? *completed : similar;
}

/// Suggests a subcommand of `parent`, or a command one level down, as "lots scrap" for "scrap".
/// For a word that looks like a name, suggests `show`.
std::string suggest_command(const CLI::App& parent, const std::string& typed) {
  std::vector<std::string> names;
  std::vector<std::string> nested;
  for (const CLI::App* command : list_commands(parent)) {
    names.push_back(command->get_name());
    if (const CLI::App* const inner = find_subcommand(*command, typed))
      nested.push_back(command_path(*inner));
  }
  const std::string meant = find_meant_name(names, typed);
  if (!meant.empty() && (nested.empty() || edit_distance(typed, meant) <= 1))
    return command_path(parent) + " " + meant;
  const CLI::App* const show = find_subcommand(parent, "show");
  const bool is_name = typed.find_first_not_of("abcdefghijklmnopqrstuvwxyz-") != std::string::npos;
  if (is_name && show != nullptr && has_arguments(*show))
    return command_path(*show) + " " + harmless(typed);
  return fmt::format("{}", fmt::join(nested, " or "));
}

std::string suggest_option(const CLI::App& command, const std::string& typed) {
  std::vector<std::string> names;
  for (const CLI::App* owner = &command; owner != nullptr; owner = owner->get_parent()) {
    for (const CLI::Option* option : config::list_options(*owner)) {
      if (!option->get_lnames().empty()) names.push_back(option->get_lnames().front());
    }
  }
  const std::string name = typed.substr(typed.find_first_not_of('-'));
  if (name == "tool" && std::ranges::count(names, "station") > 0) return "--station";
  const std::string meant = find_meant_name(names, name);
  return meant.empty() ? meant : "--" + meant;
}

std::string format_usage_error(const CLI::App& command, const std::string& text,
                               const std::string& suggestion) {
  return fmt::format("{}{}; see: {} --help\n", harmless(text),
                     suggestion.empty() ? "" : " (did you mean " + suggestion + "?)",
                     command_path(command));
}

}  // namespace

void add_examples(CLI::App& command) {
  command.footer([&command] { return format_examples(command); });
  for (CLI::App* inner : command.get_subcommands({})) {
    if (!inner->get_name().empty()) add_examples(*inner);
  }
}

std::string format_command_help(const CLI::App& command) {
  const std::string help = config::format_help(command, groups_of(command_path(command)));
  if (command.get_parent() == nullptr) return help;
  return help + "\nFor the options of all commands, such as --json, see: cohort --help\n";
}

void normalize_arguments(const CLI::App& app, std::vector<std::string>& arguments) {
  const auto [command, after_name, next] = find_named_command(app, arguments);
  const auto position = arguments.begin() + static_cast<std::ptrdiff_t>(next);
  const std::string word = next < arguments.size() ? arguments[next] : "";
  const bool asks_for_help =
      std::ranges::count(arguments, "--help") + std::ranges::count(arguments, "-h") > 0;
  const bool is_help_command = command->get_name() == "help" && !asks_for_help;
  if (is_help_command || (word == "help" && !list_commands(*command).empty())) {
    arguments.erase(is_help_command ? std::ranges::find(arguments, "help") : position);
    arguments.emplace_back("--help");
  } else if (find_subcommand(*command, "list") != nullptr) {
    const bool has_word = next < arguments.size() && !word.starts_with('-');
    if (!has_word && (!word.empty() || !asks_for_help))
      arguments.insert(arguments.begin() + static_cast<std::ptrdiff_t>(after_name), "list");
  } else if (word == "list" && command->get_description().starts_with("List")) {
    // With one of the command's own options, `list` may be the value of an argument.
    if (skip_options(has_arguments(*command) ? app : *command, arguments, next + 1) ==
        arguments.size())
      arguments.erase(position);
  }
}

std::string check_command_name(const CLI::App& app, const std::vector<std::string>& arguments) {
  const auto [command, after_name, next] = find_named_command(app, arguments);
  if (next == arguments.size() || list_commands(*command).empty()) return {};
  const std::string& word = arguments[next];
  if (word.starts_with('-')) return {};
  return format_usage_error(*command, "unknown command '" + word + "'",
                            suggest_command(*command, word));
}

std::string describe_usage_error(const CLI::App& app, const CLI::Error& error) {
  const CLI::App& command = config::chosen_command(app);
  const std::string unknown = config::find_unknown_option(app);
  const bool lacks_command = command.get_require_subcommand_min() > 0 &&
                             dynamic_cast<const CLI::RequiredError*>(&error) != nullptr;
  if (unknown.empty() && lacks_command) {
    return format_usage_error(command, "a command is required", {}) + "\n" +
           format_examples(command);
  }
  return format_usage_error(command, config::describe_parse_error(app, error),
                            unknown.empty() ? unknown : suggest_option(command, unknown));
}

}  // namespace cohort::cli
