/// `cohort logs`: lists the groups that log to disk, and recovers groups whose logs are lost.
#include <utility>
#include <vector>

#include "platform/client/adapters/host.h"
#include "platform/config/workstations.h"
#include "platform/tools/lost_logs.h"
#include "services/programs/cli/arguments.h"
#include "services/programs/cli/command.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/show.h"

namespace cohort::cli {

namespace {

using tools::LostLogs;
using wire::Message;

struct ForceRecoverOptions {
  std::string group;
  bool confirmed = false;
};

std::string join_site_names(const std::vector<SiteId>& sites, const config::PlantFile& plant) {
  std::vector<std::string> names;
  names.reserve(sites.size());
  for (const SiteId site : sites) names.push_back(site_text(site, plant));
  return text_of(names);
}

/// Describes the effect of forcing the recovery of a group that is waiting for missing logs.
std::string describe_data_loss(const std::string& group, const LostLogs& lost,
                               const config::PlantFile& plant) {
  const std::string without =
      "updates stored only at site " + join_site_names(lost.missing, plant) + " are lost";
  if (!lost.from) return group + " restarts with an empty state: " + without;
  return group + " restarts from the log of site " + site_text(*lost.from, plant) + ", with " +
         count_text(static_cast<std::int64_t>(lost.updates), "update", "updates") + "; " + without;
}

std::string format_recover_command(const std::string& group, const LostLogs& lost,
                                   const config::PlantFile& plant) {
  const std::string site = lost.from ? " --site " + site_text(*lost.from, plant) : "";
  return "cohort" + site + " logs force-recover " + group + " --yes";
}

// ---- Listing

Message::List logs_in(const Message& answer) {
  Message::List logs;
  for (const Message& group : answer.list("groups")) {
    const std::size_t loggers = group.list("loggers").size();
    if (loggers == 0) continue;
    Message& log = logs.emplace_back();
    log.set("name", group.text("name")).set("id", group.group("id"));
    log.set("loggers", group.list("loggers"));
    log.set("durable_at", static_cast<std::uint64_t>(loggers / 2 + 1));
  }
  return logs;
}

std::string logging_sites_of(const Message& log, const config::PlantFile& plant) {
  std::vector<SiteId> sites;
  for (const Message& logger : log.list("loggers")) {
    sites.push_back(logger.process("process").site());
  }
  return join_site_names(sites, plant);
}

/// Finds the services that have no members and are waiting for missing logs.
task::Task<std::vector<std::pair<std::string, LostLogs>>> find_waiting(Context context) {
  std::vector<std::pair<std::string, LostLogs>> waiting;
  for (const config::Service& service : context.plant().services) {
    auto lost = co_await tools::find_lost_logs(context.process(), service.name);
    if (!lost) context.printer->problem(service.name + ": " + harmless(lost.error().text));
    if (lost && lost->waits) waiting.emplace_back(service.name, std::move(*lost));
  }
  co_return waiting;
}

Message::List rows_of(const std::vector<std::pair<std::string, LostLogs>>& waiting) {
  Message::List rows;
  for (const auto& [group, lost] : waiting) {
    Message::List missing;
    for (const SiteId site : lost.missing) missing.emplace_back().set("site", int{site.value});
    rows.emplace_back().set("name", group).set("missing", std::move(missing));
  }
  return rows;
}

/// Lists the groups that log to disk, with the number of copies required for an update to be
/// durable.
task::Task<Exit> show_logs(Context context) {
  if (config::is_workstation_bundle(context.plant())) {
    context.printer->problem("a workstation cannot access group logs; run this command on a host");
    co_return Exit::kRefused;
  }
  Result<Message> answer = co_await context.process().inspect("groups");
  if (!answer) co_return failed(context, answer.error(), false);
  const auto waiting = co_await find_waiting(context);
  Result<Message> all;
  all->set("logs", logs_in(*answer)).set("waiting", rows_of(waiting));
  const config::PlantFile& plant = context.plant();
  co_return show(context, all, [&](const Message& shown) {
    const Message::List logs = shown.list("logs");
    if (logs.empty()) context.line("no groups have logging enabled");
    if (!logs.empty()) {
      print_table(
          context, logs,
          {{"GROUP", "name"},
           {"WRITE QUORUM", "durable_at", Align::kRight},
           {"LOGGED AT SITES", [&](const Message& log) { return logging_sites_of(log, plant); }}});
    }
    for (const auto& [group, lost] : waiting) {
      context.line(group + " is waiting for the log of site " +
                   join_site_names(lost.missing, plant) +
                   ", which is down or has a new disk. To continue without that log: " +
                   format_recover_command(group, lost, plant));
    }
  });
}

// ---- Forced recovery

task::Task<Exit> force_recover(Context context, ForceRecoverOptions options) {
  auto lost = co_await tools::find_lost_logs(context.process(), options.group);
  if (!lost) co_return failed(context, lost.error(), true);
  const config::PlantFile& plant = context.plant();
  if (!lost->waits) {
    context.printer->problem(
        harmless(options.group) +
        " is not waiting for a log; run cohort logs to list the waiting groups");
    co_return Exit::kRefused;
  }
  const std::string consequence = describe_data_loss(options.group, *lost, plant);
  if (context.dry_run) co_return foreseen(context, consequence, {});
  if (lost->from && *lost->from != context.host().site().number) {
    context.printer->problem("run this command at the site that has the log: " +
                             format_recover_command(options.group, *lost, plant));
    co_return Exit::kRefused;
  }
  const auto done = co_await tools::go_on_without(context.process(), options.group, *lost);
  if (!done) co_return failed(context, done.error(), true);
  Result<Message> result;
  result->set("result", std::string_view(consequence));
  co_return changed(context, result, consequence);
}

}  // namespace

void add_log_commands(CLI::App& app, Invocation& invocation) {
  CLI::App* logs = app.add_subcommand(
      "logs", "List the groups that log their updates to disk, and the sites that store the logs");
  logs->callback([&invocation, logs] {
    if (logs->get_subcommands().empty()) invocation.run = show_logs;
  });
  const auto recover = add_command(*logs, invocation, "force-recover",
                                   "Restart a group that is waiting for permanently lost logs",
                                   force_recover, {.changes = true, .foresees = true});
  recover->alias("go-on");
  recover->add_option("GROUP", recover.options.group, "group name (see cohort logs)")->required();
  recover
      ->add_flag("--yes,--confirm,--i-know", recover.options.confirmed,
                 "confirm that updates stored only in the missing logs will be lost")
      ->required();
}

}  // namespace cohort::cli
