#include "services/programs/cli/shared_option_rules.h"

#include <CLI/CLI.hpp>
#include <utility>

#include "platform/base/editions.h"
#include "services/clients/authorization/session_file.h"

namespace cohort::cli {

namespace {

bool is_option_given(const CLI::App& command, const std::string& name) {
  const CLI::Option* const option = command.get_option_no_throw(name);
  return option != nullptr && !option->empty();
}

bool is_global_option_given(const CLI::App& command, const std::string& name) {
  const CLI::App* const parent = command.get_parent();
  return parent == nullptr ? is_option_given(command, name) : is_global_option_given(*parent, name);
}

/// Adds a warning whose condition can only be evaluated once the plant file has been read.
void warn_for_plant(Invocation& invocation, bool (*condition)(const config::PlantFile&),
                    const char* warning) {
  invocation.prepare = [condition, warning, next = std::move(invocation.prepare)](
                           Invocation& prepared, const config::PlantFile& plant) {
    if (condition(plant)) prepared.warnings.emplace_back(warning);
    return next ? next(prepared, plant) : Result<void>();
  };
}

bool lacks_operators_service(const config::PlantFile& plant) {
  return plant.service(services::operators::kGroup) == nullptr;
}

bool has_login_session(const config::PlantFile& plant) {
  return !lacks_operators_service(plant) &&
         services::operators::read_session(services::operators::session_path(plant.plant.name));
}

/// Without the edition, the warning would make an existing script with --strict fail.
bool reports_empty_expectation(const config::PlantFile& plant) {
  constexpr StrictRule kEmptyExpectation{2027};
  return kEmptyExpectation.is_in(plant.plant.edition);
}

/// Only changes to one lot, alarm or service member compare the current state with --expect.
void add_expect_rules(const CLI::App& command, Invocation& invocation) {
  OptionRules rules(command, invocation);
  const bool names_member = is_option_given(command, "NAME@SITE");
  const bool has_state =
      names_member || is_option_given(command, "LOT") || is_option_given(command, "ALARM");
  if (!invocation.changes || !has_state) {
    rules.ignored("--expect");
  } else if (invocation.dry_run) {
    rules.ignored_with("--expect", "--dry-run");
  } else if (names_member) {
    warn_for_plant(
        invocation, lacks_operators_service,
        "--expect has no effect on services unless the plant runs the operators service");
  }
}

}  // namespace

void add_shared_option_rules(const CLI::App& command, const std::string& path,
                             Invocation& invocation) {
  // `simulate` has its own rules, because some of its modes connect to the plant.
  if (invocation.offline && path != "cohort simulate") {
    OptionRules rules(command, invocation);
    rules.ignored("--site").ignored("--socket");
    if (!path.starts_with("cohort tool ")) rules.ignored("--timeout");
  }
  if (!invocation.seen.empty()) {
    add_expect_rules(command, invocation);
  } else if (invocation.changes && is_global_option_given(command, "--expect")) {
    warn_for_plant(invocation, reports_empty_expectation, "--expect has no effect if it is empty");
  }
  if (invocation.changes && is_option_given(command, "--by")) {
    warn_for_plant(invocation, has_login_session,
                   "--by has no effect while you are logged in; your user name is recorded");
  }
}

}  // namespace cohort::cli
