#include "services/programs/cli/option_rules.h"

#include <CLI/CLI.hpp>
#include <utility>

#include "platform/base/assert.h"

namespace cohort::cli {

namespace {

const CLI::Option* find_option(const CLI::App* command, const std::string& name) {
  COHORT_ASSERT(command != nullptr, "an option rule refers to an unknown option");
  const CLI::Option* const option = command->get_option_no_throw(name);
  return option != nullptr ? option : find_option(command->get_parent(), name);
}

}  // namespace

OptionRules& OptionRules::needs(const std::string& option, const std::string& other) {
  const CLI::Option* const needed = find_option(command_, other);
  return ignored_if(option, [needed] { return needed->empty(); }, "without " + other);
}

OptionRules& OptionRules::ignored_with(const std::string& option, const std::string& other) {
  const CLI::Option* const overriding = find_option(command_, other);
  return ignored_if(option, [overriding] { return !overriding->empty(); }, "with " + other);
}

OptionRules& OptionRules::ignored(const std::string& option) {
  return ignored_if(option, [] { return true; }, "on this command");
}

OptionRules& OptionRules::ignored_if(const std::string& option, std::function<bool()> condition,
                                     const std::string& reason) {
  auto applies = [command = command_, given = find_option(command_, option),
                  condition = std::move(condition)] {
    return command->parsed() && !given->empty() && condition();
  };
  invocation_->option_rules.push_back({option, reason, std::move(applies)});
  return *this;
}

}  // namespace cohort::cli
