#include "services/programs/cli/invocation.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <memory>
#include <set>
#include <utility>

#include "platform/config/help_text.h"
#include "platform/config/program_flags.h"
#include "services/programs/cli/confirmation.h"
#include "services/programs/cli/help.h"
#include "services/programs/cli/local_plant.h"
#include "services/programs/cli/shared_option_rules.h"

namespace cohort::cli {

namespace {

constexpr const char* kDescription =
    "Monitors and controls a Cohort plant from the command line.\n"
    "For help on a command: cohort help COMMAND";

constexpr const char* kFooter =
    "Exit codes:\n"
    "  0  success\n"
    "  1  refused or failed; see the error message\n"
    "  2  invalid options or plant file; nothing was sent\n"
    "  3  the plant or a required service is unreachable\n"
    "  4  a change was sent but not confirmed; check the result before retrying";

/// Allows the global options to follow a command at any depth.
void allow_trailing_options(CLI::App& parent) {
  for (CLI::App* command : parent.get_subcommands({})) {
    if (command->get_name().empty()) continue;  // Skip option groups.
    command->fallthrough();
    allow_trailing_options(*command);
  }
}

std::unique_ptr<CLI::App> make_app(Invocation& invocation, AddCommands add_commands) {
  auto app = std::make_unique<CLI::App>(kDescription, "cohort");
  app->require_subcommand(1);
  config::add_program_flags(*app, "cohort");
  app->add_option("--config", invocation.config,
                  "the plant file (default: the one-machine plant in this folder, or else the "
                  "installed one)")
      ->envname("COHORT_CONFIG")
      ->type_name("FILE");
  app->add_option("--site", invocation.site,
                  "connect to this site (default: the first that responds)")
      ->type_name("SITE");
  app->add_option(
         "--socket", invocation.socket,
         "connect through this socket (default: the site's socket in the plant's data directory)")
      ->type_name("FILE");
  app->add_option("--timeout", invocation.timeout_s, "timeout in seconds (default 10)")
      ->type_name("SECONDS")
      ->check(CLI::Range(0.1, 3600.0));
  app->add_flag("--json", invocation.json, "print JSON, one object per line");
  app->add_flag("--strict", invocation.strict,
                "treat warnings, such as an ignored option or column, as errors");
  app->add_flag("--dry-run", invocation.dry_run, "preview a change without making it");
  app->add_option("--expect,--seen", invocation.seen,
                  "make the change only if the state still matches this value from --dry-run")
      ->type_name("TEXT");
  add_commands(*app, invocation);
  add_confirmation_flags(*app, invocation);
  allow_trailing_options(*app);
  add_examples(*app);
  app->footer(kFooter);  // Set last, so that the commands do not inherit it.
  return app;
}

/// Adds one warning for each option that has no effect. Discards the rules, which refer to the
/// parser.
void apply_option_rules(Invocation& invocation) {
  std::set<std::string> reported;
  for (const OptionRule& rule : std::exchange(invocation.option_rules, {})) {
    if (rule.applies() && reported.insert(rule.option).second) {
      invocation.warnings.push_back(rule.option + " has no effect " + rule.reason);
    }
  }
}

/// Returns advice on running the command without a plant, or nothing if it needs one.
std::string no_plant_hint(const CLI::App& command, const Invocation& invocation) {
  if (invocation.dry_run_without_plant)
    return ". To check the files without a plant, add --dry-run";
  const bool reads_logs = command.get_option_no_throw("--run-column") != nullptr;
  return reads_logs ? ". To read a log without a plant, use --file FILE" : "";
}

CalendarUse calendar_use_of(const CLI::App& app) {
  const std::string command = app.get_subcommands().front()->get_name();
  for (const char* name : {"lots", "materials", "recipes", "report", "stations", "transport"}) {
    if (command == name) return CalendarUse::kRequired;
  }
  for (const char* name : {"approve", "audit", "news", "plant", "record", "simulate"}) {
    if (command == name) return CalendarUse::kOptional;
  }
  return CalendarUse::kNone;
}

/// Returns the time range of a command that reports the plant's records. Traces, travelers and
/// the other reports get their lost periods with the data.
std::optional<std::pair<std::string, std::string>> reported_range_of(const CLI::App& command) {
  constexpr auto kReports = std::to_array<std::string_view>(
      {"cohort audit export", "cohort audit verify", "cohort record at", "cohort charts plot",
       "cohort history compare", "cohort history export", "cohort history runs",
       "cohort lots compare", "cohort record export", "cohort record list"});
  if (std::ranges::count(kReports, config::command_path(command)) == 0) return std::nullopt;
  const auto value_of = [&command](const char* name) {
    const CLI::Option* const option = command.get_option_no_throw(name);
    return option == nullptr || option->empty() ? std::string() : option->results().back();
  };
  if (const std::string time = value_of("TIME"); !time.empty()) return std::pair(time, time);
  return std::pair(value_of("--from"), value_of("--to"));
}

}  // namespace

std::variant<Invocation, Answered> parse_command_line(std::vector<std::string> arguments,
                                                      AddCommands add_commands) {
  Invocation invocation;
  const std::unique_ptr<CLI::App> app = make_app(invocation, add_commands);
  normalize_arguments(*app, arguments);
  if (std::string error = check_command_name(*app, arguments); !error.empty())
    return Answered{Exit::kUsage, std::move(error)};
  std::ranges::reverse(arguments);  // CLI11 takes them last first
  try {
    app->parse(arguments);
  } catch (const CLI::CallForVersion& version) {
    return Answered{Exit::kOk, std::string(version.what()) + "\n"};
  } catch (const CLI::CallForHelp&) {
    return Answered{Exit::kOk, format_command_help(config::chosen_command(*app))};
  } catch (const CLI::ParseError& error) {
    return Answered{Exit::kUsage, describe_usage_error(*app, error)};
  }
  const CLI::App& command = config::chosen_command(*app);
  if (invocation.config.empty() && !invocation.offline) {
    auto local = find_local_plant(".");
    if (local) {
      invocation.config = std::move(*local);
    } else if (invocation.dry_run && invocation.dry_run_without_plant) {
      invocation.offline = invocation.dry_run_without_plant;
    } else {
      return Answered{Exit::kUsage, local.error().text + no_plant_hint(command, invocation) + "\n"};
    }
  }
  if (invocation.dry_run && !invocation.foresees) {
    return Answered{Exit::kUsage, "this command does not support --dry-run\n"};
  }
  invocation.command = config::command_path(command);
  for (const CLI::Option* option : config::list_options(command)) {
    for (const std::string& value : option->results())
      invocation.typed_values.emplace_back(option->get_name(), value);
  }
  add_shared_option_rules(command, invocation.command, invocation);
  require_confirmation(command, invocation);
  apply_option_rules(invocation);
  invocation.calendar_use = calendar_use_of(*app);
  invocation.reported_range = reported_range_of(command);
  return invocation;
}

bool report_warnings(Invocation& invocation, Printer& printer) {
  for (const std::string& text : std::exchange(invocation.warnings, {})) printer.warning(text);
  const Result<void> allowed = printer.check_strict();
  if (!allowed) printer.problem(allowed.error().text);
  return allowed.has_value();
}

Exit run(Invocation invocation, Printer& printer, RunOnPlant on_plant) {
  if (invocation.strict) printer.set_strict(true);
  if (!report_warnings(invocation, printer)) return Exit::kUsage;
  if (invocation.offline) return invocation.offline(invocation, printer);
  if (on_plant != nullptr) return on_plant(std::move(invocation), printer);
  printer.problem("this program works only on files; to reach a plant, use the program cohort");
  return Exit::kUsage;
}

int run_program(int argc, char** argv, AddCommands add_commands, RunOnPlant on_plant) {
  const auto parsed =
      parse_command_line(std::vector<std::string>(argv + 1, argv + argc), add_commands);
  if (const auto* answered = std::get_if<Answered>(&parsed)) {
    std::FILE* const to = answered->exit == Exit::kOk ? stdout : stderr;
    if (answered->exit != Exit::kOk) std::fputs("cohort: ", to);
    std::fputs(answered->text.c_str(), to);
    return static_cast<int>(answered->exit);
  }
  Printer printer(stdout, stderr);
  return static_cast<int>(run(std::get<Invocation>(parsed), printer, on_plant));
}

}  // namespace cohort::cli
