/// logs: the groups whose updates are kept on disks; and those that wait for disks that are lost.
#include <utility>
#include <vector>

#include "platform/tools/lost_logs.h"
#include "services/cli/arguments.h"
#include "services/cli/command.h"
#include "services/cli/commands.h"
#include "services/cli/show.h"

namespace cohort::cli {

namespace {

using tools::LostLogs;
using wire::Message;

struct GoOnOptions {
  std::string group;
  bool known = false;
};

std::string names_of(const std::vector<SiteId>& sites, const config::PlantFile& plant) {
  std::vector<std::string> names;
  names.reserve(sites.size());
  for (const SiteId site : sites) names.push_back(site_text(site, plant));
  return text_of(names);
}

/// What becomes of a group that waits, if an operator says so.
std::string loss_of(const std::string& group, const LostLogs& lost,
                    const config::PlantFile& plant) {
  const std::string without = "what only site " + names_of(lost.missing, plant) + " knew is lost";
  if (!lost.from) return group + " begins anew: " + without;
  return group + " begins again from the log of site " + site_text(*lost.from, plant) + ", with " +
         count_text(static_cast<std::int64_t>(lost.updates), "update", "updates") + "; " + without;
}

std::string go_on_text(const std::string& group, const LostLogs& lost,
                       const config::PlantFile& plant) {
  const std::string site = lost.from ? " --site " + site_text(*lost.from, plant) : "";
  return "cohort" + site + " logs go-on " + group + " --i-know";
}

// ---- showing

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
  return names_of(sites, plant);
}

/// Services without members that wait for logs.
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

/// Groups whose durable updates are on disks, and on how many of them an update has to be.
task::Task<Exit> show_logs(Context context) {
  Result<Message> answer = co_await context.process().inspect("groups");
  if (!answer) co_return failed(context, answer.error(), false);
  const auto waiting = co_await find_waiting(context);
  Result<Message> all;
  all->set("logs", logs_in(*answer)).set("waiting", rows_of(waiting));
  const config::PlantFile& plant = context.plant();
  co_return show(context, all, [&](const Message& shown) {
    const Message::List logs = shown.list("logs");
    if (logs.empty()) context.line("no group keeps a log");
    if (!logs.empty()) {
      print_table(
          context, logs,
          {{"GROUP", "name"},
           {"DURABLE AT", "durable_at", Align::kRight},
           {"LOGGED AT SITES", [&](const Message& log) { return logging_sites_of(log, plant); }}});
    }
    for (const auto& [group, lost] : waiting) {
      context.line(group + " waits for what site " + names_of(lost.missing, plant) +
                   " has on disk: it is away, or has a new disk. To go on without that: " +
                   go_on_text(group, lost, plant));
    }
  });
}

// ---- deciding

task::Task<Exit> go_on(Context context, GoOnOptions options) {
  auto lost = co_await tools::find_lost_logs(context.process(), options.group);
  if (!lost) co_return failed(context, lost.error(), true);
  const config::PlantFile& plant = context.plant();
  if (!lost->waits) {
    context.printer->problem(harmless(options.group) +
                             " waits for no log; cohort logs lists those that do");
    co_return Exit::kRefused;
  }
  const std::string consequence = loss_of(options.group, *lost, plant);
  if (context.dry_run) co_return foreseen(context, consequence, {});
  if (lost->from && *lost->from != context.host->site().number) {
    context.printer->problem("that is decided where the log is: " +
                             go_on_text(options.group, *lost, plant));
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
      "logs", "List the groups that log their updates on disk, and at which sites");
  logs->callback([&invocation, logs] {
    if (logs->get_subcommands().empty()) invocation.run = show_logs;
  });
  const auto go = add_command(*logs, invocation, "go-on",
                              "Let a group begin again without logs that will never come back",
                              go_on, {.changes = true, .foresees = true});
  go->add_option("GROUP", go.options.group, "its name; cohort logs lists those that wait")
      ->required();
  go->add_flag("--i-know", go.options.known, "what only the missing logs hold is lost for good")
      ->required();
}

}  // namespace cohort::cli
