#include "platform/config/help_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdlib>
#include <optional>
#include <utility>

namespace cohort::config {

namespace {

constexpr std::size_t kHelpWidth = 80;
constexpr std::size_t kMaxLabelWidth = 22;

struct HelpRow {
  std::string label;
  std::string text;
};

struct HelpSection {
  std::string title;
  std::vector<HelpRow> rows = {};
};

/// Returns the text between `before` and the last `after`. An empty `after` matches the end.
std::optional<std::string> text_between(std::string_view text, std::string_view before,
                                        std::string_view after) {
  const std::size_t start = text.find(before);
  const std::size_t end = text.rfind(after);
  if (start == text.npos || end == text.npos || end < start + before.size()) return std::nullopt;
  return std::string(text.substr(start + before.size(), end - start - before.size()));
}

std::vector<const CLI::App*> list_option_groups(const CLI::App& command) {
  return command.get_subcommands([](const CLI::App* each) { return each->get_name().empty(); });
}

/// Returns the visible options of a command or option group. Only a program lists --help.
std::vector<const CLI::Option*> own_options(const CLI::App& owner) {
  return owner.get_options([&owner](const CLI::Option* option) {
    const bool is_inherited = owner.get_parent() != nullptr && option == owner.get_help_ptr();
    return !option->get_group().empty() && !is_inherited;
  });
}

std::string join_option_names(const auto& options) {
  std::vector<std::string> names;
  names.reserve(options.size());
  for (const CLI::Option* option : options) names.push_back(option->get_name());
  std::ranges::sort(names);
  return fmt::format("{}", fmt::join(names, ", "));
}

/// Describes the limits in a CLI11 type name such as "N:INT in [1 - 25]", if it has any.
std::string describe_range(const CLI::Option& option) {
  const std::string type = option.get_type_name();
  if (type.ends_with(":POSITIVE")) return "more than 0";
  if (type.ends_with(":NONNEGATIVE")) return "0 or more";
  const auto low = text_between(type, " in [", " - ");
  const auto high = text_between(type, " - ", "]");
  if (!low || !high) return {};
  return fmt::format("{} to {}", std::strtod(low->c_str(), nullptr),
                     std::strtod(high->c_str(), nullptr));
}

/// Formats an option as it is typed: "--count N", "--decimal point|comma" or "SENSOR...".
std::string format_option_label(const CLI::Option& option) {
  const bool repeats = option.get_items_expected_max() > 1;
  if (!option.nonpositional()) return option.get_name() + (repeats ? "..." : "");
  std::string label = option.get_name();
  if (!option.get_snames().empty() && !option.get_lnames().empty())
    label.insert(0, "-" + option.get_snames().front() + ", ");
  if (option.get_items_expected_max() == 0) return label;
  const std::string type = option.get_type_name();
  std::string value = type.substr(0, type.find(':'));
  if (value == "INT" || value == "UINT") value = "N";
  if (value == "FLOAT") value = "NUMBER";
  if (const auto choices = list_choices(option); !choices.empty())
    value = fmt::format("{}", fmt::join(choices, "|"));
  return label + " " + value + (repeats && !value.ends_with("...") ? "..." : "");
}

HelpRow format_option_row(const CLI::Option& option) {
  std::string text = option.get_description();
  if (!option.get_default_str().empty()) text += " (default: " + option.get_default_str() + ")";
  const auto add_note = [&text](std::string_view introduction, const std::string& note) {
    if (!note.empty()) text += fmt::format("; {}{}", introduction, note);
  };
  add_note("", describe_range(option));
  add_note("", option.get_required() && option.nonpositional() ? "required" : "");
  add_note("needs ", join_option_names(option.get_needs()));
  add_note("not with ", join_option_names(option.get_excludes()));
  add_note("also set by $", option.get_envname());
  return {format_option_label(option), text};
}

/// Returns "exactly one of" or "at least one of" for an option group that requires a choice.
std::string describe_choice(const CLI::App& group) {
  if (group.get_require_option_min() == 0) return {};
  return group.get_require_option_max() == 1 ? "exactly one of" : "at least one of";
}

void add_help_row(std::vector<HelpSection>& sections, const std::string& title, HelpRow row) {
  auto section = std::ranges::find(sections, title, &HelpSection::title);
  if (section == sections.end()) section = sections.insert(section, HelpSection{title});
  section->rows.push_back(std::move(row));
}

std::vector<HelpSection> collect_command_rows(const CLI::App& command,
                                              std::span<const CommandGroup> groups) {
  std::vector<HelpSection> sections;
  std::vector<const CLI::App*> unlisted = list_commands(command);
  for (const CommandGroup& group : groups) {
    for (const std::string_view name : group.commands) {
      const auto found = std::ranges::find(unlisted, name, &CLI::App::get_name);
      if (found == unlisted.end()) continue;
      add_help_row(sections, std::string(group.title),
                   {std::string(name), (*found)->get_description()});
      unlisted.erase(found);
    }
  }
  for (const CLI::App* each : unlisted)
    add_help_row(sections, "Commands", {each->get_name(), each->get_description()});
  return sections;
}

std::vector<HelpSection> collect_option_rows(const CLI::App& command) {
  std::vector<HelpSection> sections = {{"Arguments"}};
  for (const CLI::App* group : list_option_groups(command)) {
    if (describe_choice(*group).empty()) continue;
    for (const CLI::Option* option : own_options(*group))
      add_help_row(sections, "Give " + describe_choice(*group), format_option_row(*option));
  }
  for (const CLI::Option* option : own_options(command)) {
    add_help_row(sections, option->nonpositional() ? option->get_group() : "Arguments",
                 format_option_row(*option));
  }
  for (const CLI::App* group : list_option_groups(command)) {
    if (!describe_choice(*group).empty()) continue;
    const std::string about = group->get_description();
    const std::string title = group->get_group() + (about.empty() ? "" : ", " + about);
    for (const CLI::Option* option : own_options(*group))
      add_help_row(sections, title, format_option_row(*option));
  }
  return sections;
}

/// Formats the sections as two columns, and wraps the second one.
std::string format_sections(const std::vector<HelpSection>& sections) {
  std::size_t label_width = 0;
  for (const HelpSection& section : sections) {
    for (const HelpRow& row : section.rows)
      label_width = std::max(label_width, std::min(row.label.size(), kMaxLabelWidth));
  }
  const std::size_t indent = label_width + 3;
  std::string text;
  for (const HelpSection& section : sections) {
    if (!section.rows.empty()) text += "\n" + section.title + ":\n";
    for (const HelpRow& row : section.rows) {
      std::string line = fmt::format("  {:{}} ", row.label, label_width);
      bool is_full = row.label.size() > label_width;
      for (const std::string& word : CLI::detail::split(row.text, ' ')) {
        if (std::exchange(is_full, false) || line.size() + 1 + word.size() > kHelpWidth) {
          text += CLI::detail::rtrim(line) + "\n";
          line.assign(indent, ' ');
        }
        line += " " + word;
      }
      text += CLI::detail::rtrim(line) + "\n";
    }
  }
  return text;
}

std::string format_usage(const CLI::App& command) {
  std::string arguments;
  std::string required;
  for (const CLI::Option* option : own_options(command)) {
    const std::string label = format_option_label(*option);
    if (!option->nonpositional()) {
      arguments += option->get_required() ? " " + label : " [" + label + "]";
    } else if (option->get_required()) {
      required += " " + label;
    }
  }
  if (!list_commands(command).empty())
    arguments += command.get_require_subcommand_min() > 0 ? " COMMAND" : " [COMMAND]";
  return "Usage: " + command_path(command) + arguments + required + " [OPTIONS]\n";
}

/// Rewords CLI11's message about the values of `option`. Returns nothing for other messages.
std::optional<std::string> describe_value_error(const CLI::Option& option,
                                                const CLI::Error& error) {
  const std::string_view text = error.what();
  const std::string name = option.get_name();
  if (const auto value = text_between(text, "Could not convert: " + name + " = ", ""))
    return fmt::format("{}: invalid value '{}'", name, *value);
  if (!text.starts_with(name + ": ")) return std::nullopt;
  if (dynamic_cast<const CLI::ArgumentMismatch*>(&error) != nullptr) {
    const int min = option.get_items_expected_min();
    if (std::cmp_greater(option.count(), option.get_items_expected_max()))
      return name + " was given too many times";
    return name + (min > 1 ? fmt::format(" needs at least {} values", min) : " needs a value");
  }
  std::string allowed = describe_range(option);
  auto value = text_between(text, ": Value ", " not in range ");
  if (allowed.empty()) {
    allowed = fmt::format("{}", fmt::join(list_choices(option), ", "));
    value = text_between(text, ": ", " not in {");
  }
  if (!value) return std::nullopt;
  return fmt::format("{}: invalid value '{}'; allowed: {}", name, *value, allowed);
}

}  // namespace

std::string format_help(const CLI::App& command, std::span<const CommandGroup> groups) {
  const std::string footer = CLI::detail::trim_copy(command.get_footer());
  return command.get_description() + "\n\n" + format_usage(command) +
         format_sections(collect_command_rows(command, groups)) +
         format_sections(collect_option_rows(command)) +
         (footer.empty() ? "" : "\n" + footer + "\n");
}

std::string describe_parse_error(const CLI::App& app, const CLI::Error& error) {
  // An unknown option causes misleading errors, because its value is taken for an argument.
  if (const std::string unknown = find_unknown_option(app); !unknown.empty())
    return "unknown option " + unknown;
  if (dynamic_cast<const CLI::ExtrasError*>(&error) != nullptr)
    return fmt::format("unexpected arguments: {}", fmt::join(app.remaining(true), " "));
  const CLI::App& command = chosen_command(app);
  for (const CLI::App* owner = &command; owner != nullptr; owner = owner->get_parent()) {
    for (const CLI::Option* option : list_options(*owner)) {
      if (auto text = describe_value_error(*option, error)) return *text;
    }
  }
  std::string text = error.what();
  for (const CLI::App* group : list_option_groups(command)) {
    if (!describe_choice(*group).empty() && text.contains(" option from ["))
      return "give " + describe_choice(*group) + " " + join_option_names(own_options(*group));
  }
  if (dynamic_cast<const CLI::ExcludesError*>(&error) == nullptr) return text;
  return CLI::detail::find_and_replace(text, " excludes ", " cannot be used with ");
}

std::string find_unknown_option(const CLI::App& app) {
  for (const std::string& word : app.remaining(true)) {
    if (word == "--") break;
    const std::size_t letter = word.find_first_not_of('-');
    if (letter != 0 && letter != word.npos && (word[letter] < '0' || word[letter] > '9'))
      return word.substr(0, word.find('='));
  }
  return {};
}

const CLI::App& chosen_command(const CLI::App& app) {
  for (const CLI::App* inner : app.get_subcommands()) {
    if (!inner->get_name().empty()) return chosen_command(*inner);
  }
  return app;  // NOLINT(bugprone-return-const-ref-from-parameter): an App is never a temporary
}

std::string command_path(const CLI::App& command) {
  const CLI::App* const parent = command.get_parent();
  return parent == nullptr ? command.get_name() : command_path(*parent) + " " + command.get_name();
}

std::vector<const CLI::App*> list_commands(const CLI::App& command) {
  return command.get_subcommands([](const CLI::App* each) { return !each->get_name().empty(); });
}

std::vector<const CLI::Option*> list_options(const CLI::App& command) {
  std::vector<const CLI::Option*> options = own_options(command);
  for (const CLI::App* group : list_option_groups(command))
    std::ranges::copy(own_options(*group), std::back_inserter(options));
  return options;
}

std::vector<std::string> list_choices(const CLI::Option& option) {
  const auto choices = text_between(option.get_type_name(), "{", "}");
  return choices ? CLI::detail::split(*choices, ',') : std::vector<std::string>();
}

}  // namespace cohort::config
