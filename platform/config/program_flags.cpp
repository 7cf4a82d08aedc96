#include "platform/config/program_flags.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <vector>

#include "platform/config/help_text.h"
#include "platform/config/version.h"

namespace cohort::config {

namespace {

std::string json_text(std::string_view text) {
  constexpr unsigned char kFirstPrintable = 0x20;
  std::string result = "\"";
  for (const char letter : text) {
    if (letter == '"' || letter == '\\') {
      result += {'\\', letter};
    } else if (static_cast<unsigned char>(letter) < kFirstPrintable) {
      result += fmt::format("\\u{:04x}", letter);
    } else {
      result += letter;
    }
  }
  return result + '"';
}

/// Joins already encoded values into a JSON array.
std::string array_of(const std::vector<std::string>& values) {
  return fmt::format("[{}]", fmt::join(values, ","));
}

/// Builder for a JSON object that omits empty values.
class Object {
 public:
  void add(std::string_view name, std::string_view text) {
    if (!text.empty()) members_.push_back(json_text(name) + ":" + json_text(text));
  }
  void add(std::string_view name, bool value) {
    if (value) members_.push_back(json_text(name) + ":true");
  }
  void add(std::string_view name, const std::vector<std::string>& values) {
    if (!values.empty()) members_.push_back(json_text(name) + ":" + array_of(values));
  }
  std::string text() const { return fmt::format("{{{}}}", fmt::join(members_, ",")); }

 private:
  std::vector<std::string> members_;
};

std::vector<std::string> choices_of(const CLI::Option& option) {
  std::vector<std::string> choices = list_choices(option);
  for (std::string& choice : choices) choice = json_text(choice);
  return choices;
}

std::vector<std::string> names_of(const CLI::Option& option) {
  std::vector<std::string> names;
  for (const std::string& name : option.get_snames()) names.push_back(json_text("-" + name));
  for (const std::string& name : option.get_lnames()) names.push_back(json_text("--" + name));
  return names;
}

std::string as_json(const CLI::Option& option) {
  const std::string type = option.get_type_name();
  const std::vector<std::string> names = names_of(option);
  const bool is_flag = !names.empty() && option.get_items_expected_max() == 0;
  Object json;
  json.add("names", names);
  if (!is_flag) json.add("value", names.empty() ? option.get_name(true) : type);
  if (!is_flag) json.add("type", type);
  json.add("choices", choices_of(option));
  json.add("about", option.get_description());
  json.add("required", option.get_required());
  json.add("default", option.get_default_str());
  json.add("environment", option.get_envname());
  json.add("repeats", option.get_items_expected_max() > 1);
  return json.text();
}

/// Describes `app` under `name`, which is its own name or one of its aliases.
std::string as_json(const CLI::App& app, const std::string& name) {
  std::vector<std::string> options;
  if (app.get_parent() != nullptr) options.push_back(as_json(*app.get_help_ptr()));
  for (const CLI::Option* option : list_options(app)) options.push_back(as_json(*option));
  std::vector<std::string> commands;
  for (const CLI::App* command : list_commands(app)) {
    commands.push_back(as_json(*command, command->get_name()));
    for (const std::string& alias : command->get_aliases()) {
      commands.push_back(as_json(*command, alias));
    }
  }
  Object json;
  json.add("name", name);
  if (name != app.get_name()) json.add("alias_of", app.get_name());
  json.add("about", app.get_description());
  json.add("footer", app.get_footer());
  json.add("options", options);
  json.add("commands", commands);
  return json.text();
}

}  // namespace

void add_program_flags(CLI::App& app, std::string_view program) {
  app.formatter_fn([](const CLI::App* command, const std::string&, CLI::AppFormatMode) {
    return format_help(*command);
  });
  app.failure_message([](const CLI::App* failed, const CLI::Error& error) {
    return fmt::format("{}: {}; see: {} --help\n", failed->get_name(),
                       describe_parse_error(*failed, error), command_path(chosen_command(*failed)));
  });
  app.set_version_flag("--version", version_text(program));
  // CLI11 prints this exception's text and exits with 0, even if required options are missing.
  app.add_flag_callback(
         "--help-json", [&app] { throw CLI::CallForVersion(options_as_json(app), 0); },
         "Print all commands and options as JSON")
      ->configurable(false);
}

std::string options_as_json(const CLI::App& app) {
  return as_json(app, app.get_name());
}

}  // namespace cohort::config
