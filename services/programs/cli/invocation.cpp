#include "services/programs/cli/invocation.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <memory>
#include <set>
#include <utility>

#include "platform/config/program_flags.h"
#include "services/programs/cli/local_plant.h"
#include "services/programs/cli/shared_option_rules.h"

namespace cohort::cli {

namespace {

constexpr const char* kDescription =
    "Monitors and controls a Cohort plant from the command line.\n"
    "For help on a command: cohort COMMAND --help";

constexpr const char* kFooter =
    "Exit codes:\n"
    "  0  success\n"
    "  1  refused or failed; see the error message\n"
    "  2  invalid options or plant file; nothing was sent\n"
    "  3  the plant or a required service is unreachable\n"
    "  4  a change was sent but not confirmed; check the result before retrying";

constexpr std::size_t kHelpColumn = 34;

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
  app->get_formatter()->column_width(kHelpColumn);
  app->footer(kFooter);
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
  allow_trailing_options(*app);
  return app;
}

/// Returns the innermost command on the command line.
const CLI::App& chosen(const CLI::App& app) {
  const std::vector<CLI::App*> inner = app.get_subcommands();
  // Option groups have no name.
  const auto command =
      std::ranges::find_if(inner, [](const CLI::App* each) { return !each->get_name().empty(); });
  return command == inner.end() ? app : chosen(**command);
}

/// The place of the first word that is neither an option of the program nor the value of one.
std::size_t first_command(const CLI::App& app, const std::vector<std::string>& arguments) {
  std::size_t at = 0;
  while (at < arguments.size() && arguments[at].starts_with('-')) {
    const CLI::Option* const option = app.get_option_no_throw(arguments[at]);
    at += option != nullptr && option->get_items_expected_min() > 0 ? 2 : 1;
  }
  return at;
}

/// A command that has a list and is given no word lists: "audit --last 4" is "audit list --last 4".
void name_the_list(const CLI::App& app, std::vector<std::string>& arguments) {
  const std::size_t at = first_command(app, arguments);
  if (at >= arguments.size()) return;
  const auto named =
      app.get_subcommands([&](const CLI::App* known) { return known->check_name(arguments[at]); });
  if (named.empty()) return;
  const auto after = arguments.begin() + static_cast<std::ptrdiff_t>(at) + 1;
  bool has_list = false;
  for (const CLI::App* word :
       named.front()->get_subcommands([](const CLI::App*) { return true; })) {
    const auto matches = [word](const std::string& argument) { return word->check_name(argument); };
    if (std::any_of(after, arguments.end(), matches)) return;
    has_list = has_list || word->get_name() == "list";
  }
  const bool asks_for_help = std::any_of(after, arguments.end(), [](const std::string& word) {
    return word == "--help" || word == "-h";
  });
  if (has_list && !asks_for_help) arguments.insert(after, "list");
}

std::string path_of(const CLI::App& command) {
  const CLI::App* parent = command.get_parent();
  return parent == nullptr ? command.get_name() : path_of(*parent) + " " + command.get_name();
}

/// Appends a Markdown section for `command` and for each of its subcommands.
void append_reference(std::string& page, const CLI::App& command) {
  const std::string path = path_of(command);
  const CLI::App* const parent = command.get_parent();
  std::string help = command.help(parent == nullptr ? "" : path_of(*parent));
  // Subcommands inherit the footer with the exit codes. The page lists them only once.
  if (parent != nullptr && command.get_footer() == parent->get_footer()) {
    help = help.substr(0, help.rfind(command.get_footer()));
  }
  help.erase(help.find_last_not_of(" \n") + 1);
  const bool is_nested = parent != nullptr && parent->get_parent() != nullptr;
  page += (is_nested ? "\n### " : "\n## ") + path + "\n\n";
  for (const std::string& alias : command.get_aliases()) page += "Alias: `" + alias + "`\n\n";
  page += "```text\n" + help + "\n```\n";
  // CLI11 represents option groups as unnamed subcommands.
  const auto is_named = [](const CLI::App* inner) { return !inner->get_name().empty(); };
  for (const CLI::App* inner : command.get_subcommands(is_named)) append_reference(page, *inner);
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
std::string no_plant_hint(const CLI::App& app, const Invocation& invocation) {
  if (invocation.dry_run_without_plant)
    return ". To check the files without a plant, add --dry-run";
  const bool reads_logs = chosen(app).get_option_no_throw("--run-column") != nullptr;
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
  if (std::ranges::count(kReports, path_of(command)) == 0) return std::nullopt;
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
  name_the_list(*app, arguments);
  std::ranges::reverse(arguments);  // CLI11 takes them last first
  const auto usage_error = [&app](const std::string& text) {
    return Answered{Exit::kUsage, text + "; see: " + path_of(chosen(*app)) + " --help\n"};
  };
  try {
    app->parse(arguments);
  } catch (const CLI::CallForVersion& version) {
    return Answered{Exit::kOk, std::string(version.what()) + "\n"};
  } catch (const CLI::CallForHelp&) {
    const CLI::App& command = chosen(*app);
    const std::string path = path_of(command);
    const std::size_t cut = path.find_last_of(' ');
    return Answered{Exit::kOk, command.help(cut == std::string::npos ? "" : path.substr(0, cut))};
  } catch (const CLI::ExtrasError&) {  // its text has them last first
    std::string extras;
    for (const std::string& each : app->remaining(true)) extras += " " + each;
    return usage_error("unexpected arguments:" + extras);
  } catch (const CLI::ArgumentMismatch& error) {
    // The value of an unknown option is taken for an argument, which causes a misleading error.
    for (const std::string& each : app->remaining(true)) {
      if (each.starts_with("--") && each != "--") return usage_error("unknown option " + each);
    }
    return usage_error(error.what());
  } catch (const CLI::ParseError& error) {
    return usage_error(error.what());
  }
  if (invocation.config.empty() && !invocation.offline) {
    auto local = find_local_plant(".");
    if (local) {
      invocation.config = std::move(*local);
    } else if (invocation.dry_run && invocation.dry_run_without_plant) {
      invocation.offline = invocation.dry_run_without_plant;
    } else {
      return Answered{Exit::kUsage, local.error().text + no_plant_hint(*app, invocation) + "\n"};
    }
  }
  if (invocation.dry_run && !invocation.foresees) {
    return Answered{Exit::kUsage, "this command does not support --dry-run\n"};
  }
  add_shared_option_rules(chosen(*app), path_of(chosen(*app)), invocation);
  apply_option_rules(invocation);
  invocation.calendar_use = calendar_use_of(*app);
  invocation.reported_range = reported_range_of(chosen(*app));
  return invocation;
}

std::string command_reference(AddCommands add_commands) {
  Invocation invocation;
  const std::unique_ptr<CLI::App> app = make_app(invocation, add_commands);
  std::string page;
  append_reference(page, *app);
  return page;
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
