#include "services/programs/cli/plant_file/plant_run_command.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cstdio>
#include <cstdlib>
#include <set>
#include <string>
#include <system_error>
#include <vector>

#include "platform/base/editions.h"
#include "platform/base/shell_quote.h"
#include "platform/client/adapters/host.h"
#include "platform/config/version.h"
#include "services/clients/operators/api.h"
#include "services/clients/remote_execution/api.h"
#include "services/clients/scheduling/api.h"
#include "services/plant_book/rules/recovery.h"
#include "services/programs/cli/invocation.h"
#include "services/programs/cli/local_plant.h"
#include "services/programs/cli/plant_file/data_commands.h"
#include "services/programs/cli/plant_file/first_commands.h"
#include "services/programs/cli/plant_file/site_supervisor.h"
#include "services/programs/cli/plant_file/terminal_command.h"
#include "services/running/gateways/config/gateway_file.h"
#include "stations/config/fab_file.h"

namespace cohort::cli {

namespace {

constexpr Duration kReadinessPollInterval = millis(50);
constexpr Duration kSlowStartupNoticeDelay = seconds(15);
constexpr Duration kFileChangeTimeout = seconds(3);
/// Time for the browser terminal to start after all other services. The plant can run without it.
constexpr Duration kTerminalTimeout = seconds(5);
using services::gateways::kTerminalService;

/// Returns the reason why this command cannot run the plant, or an empty string.
std::string find_run_obstacle(const config::PlantFile& plant) {
  if (plant.sites.size() > 1) {
    return fmt::format(
        "the plant has {} sites, but this command runs only one; deploy it with cohort-hosts "
        "(deploy/hosts in a source checkout)",
        plant.sites.size());
  }
  if (plant.plant.clock_factor != 1) {
    return fmt::format(
        "plant.clock_factor is {}, but this command runs a real plant in real time; set it to 1, "
        "or simulate the tools with cohort-demo --plant (deploy/demo in a source checkout)",
        plant.plant.clock_factor);
  }
  for (const char* const name :
       {services::remote_execution::kGroup, services::scheduling::kGroup}) {
    if (plant.service(name) != nullptr) continue;
    return fmt::format(
        "service '{0}' is missing; add a service with name = \"{0}\" and sites = [{1}]", name,
        plant.sites.front().number.value);
  }
  return {};
}

/// Returns whether a member of the group keeps a log, which durable updates require.
task::Task<bool> keeps_log(Context context, std::string name) {
  const Result<wire::Message> reply = co_await context.process().inspect("groups");
  if (!reply) co_return false;
  for (const wire::Message& group : reply->list("groups")) {
    if (group.text("name") == name) co_return !group.list("loggers").empty();
  }
  co_return false;
}

/// Also copies scheduling's last reply to `scheduling`.
task::Task<std::vector<std::string>> list_starting_services(
    Context context, services::scheduling::State* scheduling) {
  std::vector<std::string> names;
  for (const config::Service& service : context.plant().services) {
    const Result<client::GroupView> view = co_await context.process().look_up(service.name);
    bool is_ready = view.has_value();
    if (is_ready && service.name == services::scheduling::kGroup) {
      const auto state =
          co_await services::scheduling::ask<services::scheduling::State>(context.process());
      if (state) *scheduling = *state;
      is_ready = state && state->open;
    }
    // The group exists before its first checkpoint is written, and refuses commands until then.
    if (is_ready && service.name == services::operators::kGroup)
      is_ready = co_await keeps_log(context, service.name);
    if (!is_ready) names.push_back(service.name);
  }
  co_return names;
}

/// Waits until scheduling has applied a changed plant file, and warns if it does not.
task::Task<void> await_plant_file(Context context, Printer* printer) {
  const auto file_model = stations::read_plant_model(context.plant().path);
  task::Scheduler& scheduler = context.host().scheduler();
  const MonotonicTime deadline = scheduler.now() + kFileChangeTimeout;
  while (scheduler.now() < deadline) {
    const auto running = co_await services::scheduling::ask_model(context.process());
    if (!file_model || !running || running->model == *file_model) co_return;
    co_await scheduler.sleep_for(kReadinessPollInterval);
  }
  printer->problem(fmt::format(
      "warning: the changes in {} are not in effect; see `cohort alarms` for the reason, and apply "
      "them with `cohort plant apply`",
      harmless(context.plant().path.string())));
}

/// Prints why each of these services has failed to start, unless it is in `reported`.
task::Task<void> report_failed_services(Context context, Printer* printer,
                                        std::vector<std::string> names,
                                        std::set<std::string>* reported) {
  namespace remote_execution = services::remote_execution;
  const SiteId site = context.host().site().number;
  const auto listed = co_await remote_execution::list(context.process(), site);
  if (!listed) co_return;
  for (const remote_execution::ProgramRow& row : listed->programs) {
    if (row.starts < 2 || std::ranges::count(names, row.service) == 0 ||
        !reported->insert(row.service).second)
      continue;
    const auto output = co_await remote_execution::output(context.process(), site, row.service);
    std::string text = output ? output->output : output.error().text;
    if (text.ends_with('\n')) text.pop_back();
    printer->problem(
        fmt::format("the service {} cannot start: {}\nIf its data is damaged, stop the plant and "
                    "run: cohort plant restore",
                    row.service, harmless(text.substr(text.rfind('\n') + 1))));
  }
}

task::Task<Exit> await_all_services(Context context, Printer* printer) {
  task::Scheduler& scheduler = context.host().scheduler();
  const MonotonicTime notice_at = scheduler.now() + kSlowStartupNoticeDelay;
  bool has_reported = false;
  std::set<std::string> failed_services;
  MonotonicTime terminal_deadline = scheduler.now() + kTerminalTimeout;
  while (!context.host().stopping()) {
    services::scheduling::State scheduling;
    const std::vector<std::string> names = co_await list_starting_services(context, &scheduling);
    const bool lacks_only_terminal = names.size() == 1 && names.front() == kTerminalService;
    if (!lacks_only_terminal) terminal_deadline = scheduler.now() + kTerminalTimeout;
    if (names.empty() || scheduler.now() > terminal_deadline) {
      if (!names.empty())
        printer->problem(
            "warning: the browser terminal has not started; see: cohort logs terminal-gateway");
      co_await await_plant_file(context, printer);
      for (const auto& period : scheduling.lost_periods) {
        if (period.is_open()) printer->problem("warning: " + period.describe());
      }
      if (scheduling.is_paused) printer->problem(services::dispatch::kPausedText);
      co_return Exit::kOk;
    }
    co_await report_failed_services(context, printer, names, &failed_services);
    if (scheduling.waits_for_clock) {
      if (!std::exchange(has_reported, true)) printer->problem(scheduling.starting);
      co_await scheduler.sleep_for(seconds(1));
    } else if (!has_reported && scheduler.now() >= notice_at) {
      has_reported = true;
      const auto logs = config::log_directory(context.plant(), context.host().site().number);
      printer->problem(fmt::format("still waiting for {}; see the logs in {}",
                                   fmt::join(names, ", "), logs.string()));
    }
    co_await scheduler.sleep_for(kReadinessPollInterval);
  }
  co_return Exit::kUnreachable;
}

/// Connects to the site and waits. Connection errors are not shown, because the caller retries.
bool probe_readiness(const config::PlantFile& plant, Printer& printer) {
  std::FILE* const discarded = std::fopen("/dev/null", "w");
  if (discarded == nullptr) return false;
  Printer quiet(discarded, discarded);
  Invocation probe;
  probe.config = plant.path;
  probe.follows = true;
  probe.run = [&printer](Context context) {
    return await_all_services(std::move(context), &printer);
  };
  const Exit exit = run(std::move(probe), quiet);
  std::fclose(discarded);
  return exit == Exit::kOk;
}

bool is_in_search_path(const std::filesystem::path& folder) {
  const char* const search_path = std::getenv("PATH");
  return search_path != nullptr &&
         fmt::format(":{}:", search_path).contains(fmt::format(":{}:", folder.string()));
}

void announce_ready(const config::PlantFile& plant, const std::filesystem::path& programs,
                    bool is_new, bool json, Printer& printer) {
  const std::string data = plant.plant.data_directory.string();
  const bool serves_terminal = plant.service(kTerminalService) != nullptr;
  const Result<std::string> terminal = read_terminal_address(plant, plant.sites.front().number);
  if (serves_terminal && !terminal)
    printer.warning(
        "the browser terminal is not available yet; `cohort plant terminal` prints its address "
        "once it is");
  if (json) {
    wire::Message ready;
    if (terminal) ready.set("terminal", *terminal);
    ready.set("ready", true).set("plant", plant.plant.name).set("config", plant.path.string());
    return printer.line(ready.set("data_directory", data).to_json());
  }
  printer.line(fmt::format("Plant {} is ready. Its data is in {}. Stop it with Ctrl-C.",
                           plant.plant.name, harmless(data)));
  if (terminal) printer.line("To operate it in a browser: " + harmless(*terminal));
  printer.line(fmt::format("To use it, run in another terminal in {}:",
                           harmless(plant.path.parent_path().string())));
  if (!is_in_search_path(programs)) {
    printer.line(fmt::format("  export PATH={}:$PATH", shell_quote(harmless(programs.string()))));
  }
  const auto model = stations::read_plant_model(plant.path);
  std::vector<std::string> commands;
  if (is_new && model) commands = list_first_commands(*model);
  if (commands.empty()) commands = {"cohort lots start PRODUCT", "cohort lots"};
  for (const std::string& command : commands) printer.line("  " + command);
  const std::string file = shell_quote(harmless(plant.path.string()));
  printer.line("To open the console: cohort-console --config " + file);
  printer.line("To work in any other folder: export COHORT_CONFIG=" + file);
}

}  // namespace

Exit run_plant_on_this_host(const std::filesystem::path& path, bool json, Printer& printer) {
  const Result<config::PlantFile> plant = config::read_plant_file(path);
  if (!plant) {
    printer.problem(plant.error().text);
    return Exit::kUsage;
  }
  if (const std::string obstacle = find_run_obstacle(*plant); !obstacle.empty()) {
    printer.problem(fmt::format("cannot run {}: {}", path.string(), obstacle));
    return Exit::kUsage;
  }
  if (const std::string moved = describe_move_to_service(*plant); !moved.empty())
    printer.warning(moved);
  if (const auto warning = config::quick_build_warning(plant->stations.size()))
    printer.problem(*warning);
  if (plant->backup) {
    warn_about_shared_disk(*plant, plant->backup->directory, printer);
  } else if (plant->plant.edition != kNoEdition) {
    printer.warning("the plant makes no backups; add the table [backup] to its file");
  }
  std::error_code ignored;  // Without the folder, starting the daemon fails with a message.
  const auto programs = std::filesystem::read_symlink("/proc/self/exe", ignored).parent_path();
  const bool is_new =
      !std::filesystem::exists(config::database_path(*plant, plant->sites.front().number), ignored);
  const SupervisorHandlers handlers{
      .wait_until_ready = [&] { return probe_readiness(*plant, printer); },
      .on_ready = [&] { announce_ready(*plant, programs, is_new, json, printer); },
      .on_notice = [&](const std::string& text) { printer.problem(text); }};
  if (const Result<void> stopped = supervise_site(*plant, programs, handlers); !stopped) {
    printer.problem(stopped.error().text);
    return Exit::kRefused;
  }
  if (!json)
    printer.line(fmt::format("Plant {} has stopped. Its data is kept.", plant->plant.name));
  return Exit::kOk;
}

}  // namespace cohort::cli
