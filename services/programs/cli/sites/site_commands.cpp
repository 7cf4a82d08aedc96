/// sites, settings: the plant's hosts and timers as its sites have agreed on them, and their
/// changes.
#include <charconv>

#include "platform/base/levels.h"
#include "platform/client/adapters/host.h"
#include "services/clients/sites/api.h"
#include "services/programs/cli/arguments.h"
#include "services/programs/cli/certificate_report.h"
#include "services/programs/cli/command.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/show.h"

namespace cohort::cli {

namespace {

using wire::Message;
using wire::PlantChange;
using wire::PlantChangeKind;

// ---- showing

std::string state_text(const Message& answer) {
  if (answer.text("state") == "joining") return "waiting for a quorum to form or join a view";
  return answer.flag("serving") ? "serving" : "not serving: no quorum";
}

std::string endpoint_text(const Message& path) {
  const std::string address = path.text("address");
  const bool six = address.find(':') != std::string::npos;
  return (six ? "[" + address + "]" : address) + ":" + field_text(path, "port");
}

std::string path_text(const Message& path) {
  if (!path.has("up")) return "this site";
  if (path.flag("up")) return path.flag("carries") ? "up, in use" : "up, on standby";
  const std::string reason = path.text("reason");
  return reason.empty() ? "down" : "down: " + reason;
}

/// One row for each path: a site is whole when all its paths are up. What is said of the site
/// stands on the first one.
Message::List path_rows(const Message& answer) {
  Message::List rows;
  for (const Message& host : answer.list("hosts")) {
    Message site;
    site.set("name", host.text("name")).set("number", field_text(host, "site"));
    for (const char* field : {"incarnation", "rank", "level"}) site.set(field, kNothing);
    std::string state = "not in the view";
    for (const Message& member : answer.list("members")) {
      if (member.integer("site") != host.integer("site")) continue;
      state = "in the view";
      site.set("incarnation", field_text(member, "incarnation"));
      site.set("rank", field_text(member, "rank")).set("level", field_text(host, "level"));
    }
    site.set("state", state + (host.flag("witness") ? ", witness" : ""));
    for (const Message& path : host.list("paths")) {
      site.set("address", endpoint_text(path)).set("path", path_text(path));
      rows.push_back(std::exchange(site, {}));
    }
  }
  return rows;
}

std::string blank_if_absent(const Message& row, std::string_view field) {
  return row.text(field);
}

/// What later releases brought begins once the last host has them.
void print_level(const Context& context, const Message& answer) {
  const std::int64_t level = answer.integer("level");
  if (level == 0 || level >= std::int64_t{kNewestLevel}) return;  // 0: a site that does not say
  context.line("the plant stays at level " + std::to_string(level) + " of " +
               std::to_string(kNewestLevel) + " until every host has joined with the new release");
}

/// Without whom the site forms no view, and what an operator can do about it.
void print_awaited(const Context& context, const Message& answer) {
  const Message::List awaited = answer.list("waits_for");
  for (const Message& each : awaited) {
    const SiteId number{static_cast<std::uint16_t>(each.integer("site"))};
    context.line("waiting for site " + site_text(number, context.plant()) +
                 (each.flag("new_disk")
                      ? ": disk replaced; data stored only on the old disk is lost"
                      : ": unreachable"));
  }
  if (awaited.empty()) return;
  context.line("if these sites cannot be recovered, continue without their data: cohort --site " +
               context.host().site().name + " sites force-form --yes --reason TEXT");
}

task::Task<Exit> show_sites(Context context) {
  auto answer = co_await context.process().inspect("sites");
  const auto history = co_await context.process().inspect("why-left");
  if (answer && history) answer->set("departures", history->list("departures"));
  if (answer) {
    const Message::List certificates = co_await query_certificates(context);
    if (!certificates.empty()) answer->set("certificates", certificates);
  }
  co_return show(context, answer, [&](const Message& plant) {
    context.line("site view " + field_text(plant, "view") + ", epoch " +
                 field_text(plant, "epoch") + ", seen from " + context.host().site().name + ": " +
                 state_text(plant));
    print_table(context, path_rows(plant),
                {{"SITE", "name", blank_if_absent},
                 {"NUMBER", "number", blank_if_absent, Align::kRight},
                 {"ADDRESS", "address"},
                 {"STATE", "state", blank_if_absent},
                 {"INCARNATION", "incarnation", Align::kRight},
                 {"RANK", "rank", Align::kRight},
                 {"LEVEL", "level", Align::kRight},
                 {"NETWORK PATH", "path"}});
    print_level(context, plant);
    for (const Message& forced : plant.list("overrides")) {  // said for ever
      context.line("view " + field_text(forced, "view") +
                   " was formed by an operator: " + field_text(forced, "text"));
    }
    print_awaited(context, plant);
    print_certificates(plant.list("certificates"), *context.printer);
  });
}

task::Task<Exit> show_settings(Context context) {
  const auto answer = co_await context.process().inspect("sites");
  if (!answer) co_return failed(context, answer.error(), false);
  Result<Message> settings;
  settings->set("plant_version", answer->integer("plant_version"));
  settings->set("timers", answer->list("timers"));
  co_return show(context, settings, [&](const Message& all) {
    print_table(context, all.list("timers"),
                {{"TIMER", "name"},
                 {"VALUE", "value_ms", Align::kRight},
                 {"DEFAULT", "default_ms", Align::kRight},
                 {"MIN", "least_ms", Align::kRight},
                 {"MAX", "most_ms", Align::kRight}});
  });
}

// ---- changing

/// Ends a change that answers with nothing but that it is done.
Exit print_done(const Context& context, const char* field, const std::string& done,
                const std::string& more = {}) {
  Message answer;
  answer.set(field, std::string_view(done));
  context.line(context.json ? answer.to_json() : done + more);
  return Exit::kOk;
}

struct HostOptions {
  std::string reason;
  std::string site;  ///< its number
  std::string address = {};
  std::string second = {};
  std::string name = {};
  PlantChange change = {};

  Result<void> complete(Invocation& invocation, const config::PlantFile&) {
    std::uint16_t number = 0;
    const auto [end, error] = std::from_chars(site.data(), site.data() + site.size(), number);
    if (error != std::errc{} || end != site.data() + site.size() || number == 0) {
      return make_error(Errc::kInvalidArgument,
                        "'" + harmless(site) + "' is not a site number; use 1 to 65535");
    }
    change.host.site = SiteId{number};
    if (change.kind == PlantChangeKind::kRemoveHost) {
      invocation.about = change.host.site;  // the others know best what became of it
      invocation.consequence =
          "Site " + site +
          " will be excluded from the plant, along with all programs running on it.";
    }
    if (change.kind == PlantChangeKind::kAddHost) {
      change.host.name = name.empty() ? "site-" + site : name;
    }
    for (const std::string& text : {address, second}) {
      if (text.empty()) continue;
      auto endpoint = parse_endpoint(text);
      if (!endpoint) return std::unexpected(endpoint.error());
      change.host.endpoints.push_back(std::move(*endpoint));
    }
    return {};
  }
};

task::Task<Exit> change_host(Context context, HostOptions options) {
  const auto changed = co_await services::sites::change(context.process(), options.change,
                                                        options.reason, context.person());
  if (!changed) co_return failed(context, changed.error(), true);
  std::string done = "site " + options.site + " ";
  if (options.change.kind == PlantChangeKind::kAddHost) {
    done +=
        "was added; start its daemon on the new host with: cohortd --config PLANT-FILE --site " +
        options.site + " --join";
  } else {
    const bool is_gone = options.change.kind == PlantChangeKind::kRemoveHost;
    done += is_gone ? "is no longer part of the plant" : "now listens at " + options.address;
  }
  co_return print_done(context, "done", done);
}

struct TimerOptions {
  std::string reason;
  wire::TimerSetting timer;
};

task::Task<Exit> set_timer(Context context, TimerOptions options) {
  PlantChange wanted;
  wanted.kind = PlantChangeKind::kSetTimer;
  wanted.timer = options.timer;
  const auto changed =
      co_await services::sites::change(context.process(), wanted, options.reason, context.person());
  if (!changed) co_return failed(context, changed.error(), true);
  co_return print_done(
      context, "done",
      options.timer.name + " is " + std::to_string(options.timer.value_ms) + " at all sites");
}

struct ForceOptions {
  bool known = false;
  std::string reason;
  static Result<void> complete(Invocation& invocation, const config::PlantFile&) {
    if (!invocation.site.empty()) return {};
    return make_error(Errc::kInvalidArgument,
                      "specify the surviving site: cohort --site SITE sites force-form ...");
  }
};

task::Task<Exit> force_form(Context context, ForceOptions options) {
  const auto done = co_await context.process().force_form(options.reason);
  if (!done) co_return failed(context, done.error(), true);
  co_return print_done(
      context, "result", *done,
      " at site " + context.host().site().name +
          "; any sites that kept running separately will stop and rejoin when they reconnect");
}

// ---- the command line

void want_reason(CLI::App& command, std::string& reason) {
  command.add_option("--reason", reason, "reason, for the audit trail")
      ->type_name("TEXT")
      ->required();
}

Command<HostOptions> add_change(CLI::App& sites, Invocation& invocation, PlantChangeKind kind,
                                const char* name, const char* about, const char* site) {
  const auto command = add_command(sites, invocation, name, about, change_host, {.changes = true});
  command.options.change.kind = kind;
  command->add_option("NUMBER", command.options.site, site)->required();
  return command;
}

void add_second(const Command<HostOptions>& command) {
  command->add_option("--second", command.options.second,
                      "ADDRESS:PORT on the plant's second network");
}

void add_changes(CLI::App& sites, Invocation& invocation) {
  const auto added =
      add_change(sites, invocation, PlantChangeKind::kAddHost, "add",
                 "Add a host to the running plant; then start its daemon with --join",
                 "the new site's number");
  added
      ->add_option("ADDRESS", added.options.address,
                   "the ADDRESS:PORT where its daemon will listen")
      ->required();
  add_second(added);
  added->add_option("--name", added.options.name, "a name for the site (default: site-NUMBER)");
  added->add_flag("--witness", added.options.change.host.witness,
                  "add a witness, which votes but has no clients or groups");
  want_reason(*added.app, added.options.reason);

  const auto removed =
      add_change(sites, invocation, PlantChangeKind::kRemoveHost, "remove",
                 "Remove a host from the running plant; its daemon is excluded and stops",
                 "the site's number");
  removed->add_flag("--yes", invocation.yes, "do not ask for confirmation");
  want_reason(*removed.app, removed.options.reason);

  const auto moved =
      add_change(sites, invocation, PlantChangeKind::kSetEndpoints, "address",
                 "Change a host's address; the host can keep running", "the site's number");
  moved->add_option("ADDRESS", moved.options.address, "ADDRESS:PORT")->required();
  add_second(moved);
  want_reason(*moved.app, moved.options.reason);

  const auto forced =
      add_command(sites, invocation, "force-form",
                  "Form a site view without a quorum, when the missing sites are permanently lost",
                  force_form, {.changes = true, .unserved = true});
  forced
      ->add_flag("--yes,--confirm,--i-know", forced.options.known,
                 "accept the risk of split brain: if the missing sites are still running, both "
                 "parts of the plant act independently until they reconnect")
      ->required();
  forced
      ->add_option("--reason", forced.options.reason,
                   "who authorized this and why; stays on record and is always displayed")
      ->required();
}

}  // namespace

void add_site_commands(CLI::App& app, Invocation& invocation) {
  CLI::App* sites =
      app.add_subcommand("sites", "List the sites with their membership state and network paths");
  sites->callback([&invocation, sites] {
    if (!sites->get_subcommands().empty()) return;
    invocation.unserved = true;
    invocation.run = show_sites;
  });
  add_changes(*sites, invocation);
  add_disk_command(*sites, invocation);

  CLI::App* settings = app.add_subcommand("settings", "List or change the plant's timers");
  settings->callback([&invocation, settings] {
    if (settings->get_subcommands().empty()) invocation.run = show_settings;
  });
  const auto set = add_command(*settings, invocation, "set",
                               "Change a timer at all sites; takes effect with the next view",
                               set_timer, {.changes = true});
  set->add_option("TIMER", set.options.timer.name,
                  "name of the timer, for example suspicion_floor_ms")
      ->required();
  set->add_option("VALUE", set.options.timer.value_ms, "milliseconds")->required();
  want_reason(*set.app, set.options.reason);
}

}  // namespace cohort::cli
