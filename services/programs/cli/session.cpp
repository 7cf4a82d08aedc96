#include "services/programs/cli/invocation.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <iostream>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "platform/base/shell_quote.h"
#include "platform/client/adapters/host.h"
#include "platform/config/time_zone.h"
#include "platform/config/workstations.h"
#include "platform/task/timeout.h"
#include "services/clients/authorization/session_file.h"
#include "services/clients/commands/plant_origin.h"
#include "services/clients/operators/service_call.h"
#include "services/clients/run_review/api.h"
#include "services/clients/scheduling/api.h"
#include "services/programs/cli/arguments.h"
#include "services/programs/cli/certificate_report.h"
#include "services/programs/cli/local_plant.h"
#include "services/programs/cli/spellings.h"
#include "services/programs/cli/words.h"

namespace cohort::cli {

namespace {

/// What became of the try with one site.
struct Outcome {
  bool connected = false;
  std::string why_not;
  Exit exit = Exit::kUnreachable;
};

class HostConnection final : public PlantConnection {
 public:
  explicit HostConnection(client::Host& host) : host_(host) {}

  client::Host& host() const override { return host_; }
  client::Process& process() const override { return host_.process(); }
  const config::PlantFile& plant() const override { return host_.plant(); }
  task::Task<Result<wire::Message>> change_sensors(const Context& context, std::uint8_t entry,
                                                   wire::Message change) const override {
    return services::operators::command_service(process(), sensors::protocol::kGroup, entry,
                                                std::move(change), context.person(),
                                                tools::UpdateMode::kDurable);
  }
  task::Task<services::run_review::Lineage> find_lineage(std::string lot) const override {
    return services::run_review::find_lineage(process(), std::move(lot));
  }

 private:
  client::Host& host_;
};

constexpr Duration kUnservedPatience = millis(1500);
constexpr Duration kOptionalCalendarTimeout = seconds(1);

Duration timeout_of(const Invocation& invocation) {
  return millis(static_cast<std::int64_t>(invocation.timeout_s * 1000));
}

/// Sets the calendar's origin if the plant runs in real time. Errors are left to the command, whose
/// own requests meet them too.
task::Task<void> load_origin(Context context, const Invocation* invocation) {
  const config::PlantFile& plant = context.plant();
  if (invocation->calendar_use == CalendarUse::kNone || plant.plant.clock_factor != 1 ||
      plant.service(services::scheduling::kGroup) == nullptr || !context.process().serving()) {
    co_return;
  }
  const Duration timeout = invocation->calendar_use == CalendarUse::kOptional
                               ? std::min(kOptionalCalendarTimeout, timeout_of(*invocation) / 4)
                               : timeout_of(*invocation);
  auto query = task::within(context.host().scheduler(),
                            services::commands::ask_origin(context.process(), wall_now()), timeout);
  const auto origin = co_await query;
  if (origin && *origin) calendar().set_origin(**origin);
}

task::Task<Result<void>> check_lost_periods(Context context, const Invocation* invocation) {
  if (!invocation->reported_range ||
      context.plant().service(services::scheduling::kGroup) == nullptr) {
    co_return Result<void>();
  }
  // The command itself reports a time that is invalid.
  const auto& [from, to] = *invocation->reported_range;
  const auto first = parse_past(from, wall_now()).value_or(std::nullopt);
  const auto last = parse_past(to, wall_now(), BareDate::kEndOfDay).value_or(std::nullopt);
  auto periods = co_await services::scheduling::ask_lost_periods(context.process());
  co_return warn_about(context, services::catalog::select_periods(std::move(periods), first, last));
}

task::Task<Exit> run_with_calendar(Context context, const Invocation* invocation) {
  co_await load_origin(context, invocation);
  const Result<void> allowed = co_await check_lost_periods(context, invocation);
  if (!allowed) co_return failed(context, allowed.error(), false);
  context.adds_utc_fields = context.json && invocation->calendar_use == CalendarUse::kRequired;
  auto command = invocation->run(context);
  co_return co_await command;
}

task::Task<Exit> run_in_time(Context context, const Invocation* invocation) {
  auto command = run_with_calendar(context, invocation);
  if (invocation->follows) {
    const Exit exit = co_await command;
    co_return exit;
  }
  task::Task<std::optional<Exit>> timed =
      task::within(context.host().scheduler(), std::move(command), timeout_of(*invocation));
  const std::optional<Exit> exit = co_await timed;
  if (exit) co_return *exit;
  const std::string after = fmt::format("no reply within {} s", invocation->timeout_s);
  context.printer->problem(
      invocation->changes
          ? after + "; the change may or may not have been made: check before retrying"
          : after + "; try again, or use another --site");
  co_return invocation->changes ? Exit::kUnknown : Exit::kUnreachable;
}

task::Task<int> main_task(Context context, const Invocation* invocation, Outcome* outcome) {
  // A daemon welcomes clients only while it serves; some questions it answers all the same.
  // On a workstation, silence means that the host is unreachable.
  const bool allows_unserved =
      invocation->unserved && !config::is_workstation_bundle(context.plant());
  const Duration patience = allows_unserved ? kUnservedPatience : timeout_of(*invocation);
  task::Task<std::optional<Result<void>>> connecting =
      task::within(context.host().scheduler(), context.process().connect(), patience);
  const std::optional<Result<void>> connected = co_await connecting;
  const bool unserved = !connected && allows_unserved;
  if (!unserved && (!connected || !*connected)) {
    outcome->why_not = connected ? connected->error().text
                                 : "the daemon is not responding (it may have no quorum)";
    co_return 0;
  }
  outcome->connected = true;
  if (unserved || !context.process().serving()) {
    context.printer->problem("site " + context.host().site().name +
                             " is not serving (no quorum); its data may be out of date");
  }
  const Exit exit = co_await run_in_time(context, invocation);
  outcome->exit = exit;
  if (exit != Exit::kRefused || context.json) co_return 0;
  auto hints = task::within(context.host().scheduler(), find_spelling_hints(context, invocation),
                            timeout_of(*invocation));
  const std::optional<std::vector<std::string>> found = co_await hints;
  if (!found) co_return 0;
  for (const std::string& hint : *found) context.printer->problem(hint);
  co_return 0;
}

Outcome try_site(const Invocation& invocation, Printer& printer, const config::PlantFile& plant,
                 SiteId site) {
  Outcome outcome;
  client::HostOptions options;
  options.program = "cohort";
  options.plant = plant;
  options.site = site;
  options.socket = invocation.socket;
  options.record_history = false;
  options.log_to_file = false;
  auto host = client::Host::open(std::move(options));
  if (!host) {
    outcome.why_not = host.error().text;
    return outcome;
  }
  const HostConnection connection(**host);
  const Context context{&connection,     &printer,           invocation.json, invocation.dry_run,
                        invocation.seen, invocation.archive, invocation.yes};
  const int code = (*host)->run(main_task(context, &invocation, &outcome));
  if (code != 0 && outcome.connected) {
    printer.problem("the connection to site " + site_text(site, plant) + " was lost");
    outcome.exit = invocation.changes ? Exit::kUnknown : Exit::kUnreachable;
  }
  return outcome;
}

/// Runs the command at the first of `sites` that accepts a connection.
Exit try_sites(const Invocation& invocation, Printer& printer, const config::PlantFile& plant,
               const std::vector<SiteId>& sites) {
  std::string tried;
  for (const SiteId site : sites) {
    const Outcome outcome = try_site(invocation, printer, plant, site);
    if (outcome.connected) return outcome.exit;
    tried += "\n  " + site_text(site, plant) + ": " + outcome.why_not;
  }
  if (config::is_one_machine_plant(plant) && invocation.socket.empty() &&
      !config::is_workstation_bundle(plant)) {
    const std::string command =
        "cohort plant run " + shell_quote(harmless(invocation.config.string()));
    std::error_code error;
    const bool has_socket =
        std::filesystem::exists(config::socket_path(plant, sites.front()), error);
    if (!has_socket && !error) tried.clear();
    const std::string moved = describe_move_to_service(plant);
    tried +=
        "\n  " + (moved.empty() ? "if the plant is stopped, start it with: " + command : moved);
  }
  printer.problem("cannot reach any site of plant " + plant.plant.name + ":" + tried);
  return Exit::kUnreachable;
}

/// Asks on the terminal; without one, only --yes confirms. Binds the command to the state that its
/// preview was based on, unless the user gave --expect.
std::optional<Exit> confirm(Invocation& invocation, Printer& printer,
                            const config::PlantFile& plant, const std::vector<SiteId>& sites) {
  if (invocation.consequence.empty() || invocation.yes || invocation.dry_run) return {};
  if (isatty(STDIN_FILENO) == 0) {
    printer.problem(invocation.consequence + " Without a terminal, confirm with --yes");
    return Exit::kUsage;
  }
  if (invocation.preview) {
    Invocation preview = invocation;
    std::string previewed_state;
    preview.run = [&invocation, &previewed_state](Context context) {
      context.dry_run = true;
      context.previewed_state = &previewed_state;
      return invocation.preview(std::move(context));
    };
    preview.changes = false;
    Printer terminal(stderr, stderr);
    terminal.set_strict(invocation.strict);
    const Exit exit = try_sites(preview, terminal, plant, sites);
    if (exit != Exit::kOk) return exit;
    if (invocation.seen.empty()) invocation.seen = previewed_state;
  }
  std::cerr << invocation.consequence << " Type yes to continue: " << std::flush;
  std::string answer;
  std::getline(std::cin, answer);
  const auto to_lower = [](unsigned char letter) { return std::tolower(letter); };
  if (std::ranges::equal(answer, std::string_view("yes"), {}, to_lower)) return {};
  if (std::cin.eof()) std::cerr << "\n";
  printer.problem("cancelled; no change was made, because the answer was not \"yes\"");
  return Exit::kRefused;
}

Result<std::vector<SiteId>> candidates(const Invocation& invocation,
                                       const config::PlantFile& plant) {
  std::vector<SiteId> sites;
  if (!invocation.site.empty()) {
    const auto site = parse_site(invocation.site, plant);
    if (!site) return std::unexpected(site.error());
    sites.push_back(*site);
  } else {
    // A site that is asked about comes last: the others know more of it.
    for (const config::Site& site : plant.sites) {
      if (site.number != invocation.about) sites.push_back(site.number);
    }
    if (invocation.about && plant.site(*invocation.about)) sites.push_back(*invocation.about);
  }
  if (!invocation.socket.empty()) sites.resize(1);  // a socket is one daemon's
  return sites;
}

/// An unknown zone is only a warning, because a display setting must not block urgent commands.
void load_time_zone(const std::string& name, Invocation& invocation) {
  const auto loaded = services::catalog::Calendar::in_zone(name);
  calendar() = loaded.value_or(services::catalog::Calendar());
  if (loaded) return;
  invocation.warnings.push_back(
      fmt::format("plant.time_zone '{}' is unknown, so dates are in UTC; allowed: {}",
                  harmless(name), loaded.error().text));
}

}  // namespace

task::Task<Result<client::GroupView>> find_group(Context context, std::string name) {
  Result<client::GroupView> view = co_await context.process().look_up(name);
  if (view || view.error().code != Errc::kUnknownGroup) co_return view;
  co_return make_error(Errc::kInvalidArgument,
                       "unknown group '" + name + "'; run cohort groups to list the groups");
}

Result<void> warn_about(const Context& context,
                        const std::vector<services::catalog::LostPeriod>& periods) {
  for (const auto& period : periods) context.printer->warning(period.describe());
  return periods.empty() ? Result<void>() : context.printer->check_strict();
}

services::operators::Person Context::person() const {
  namespace operators = services::operators;
  const auto session = operators::read_session(operators::session_path(plant().plant.name));
  if (session) return operators::Person(*session, wall_now).seeing(seen);
  if (session.error().code != Errc::kIo) printer->problem(session.error().text);
  return operators::Person().seeing(seen);
}

Exit failed_at(const Context& context, std::string_view service, const Error& error, bool changes) {
  if (error.code != Errc::kUnknownGroup) return failed(context, error, changes);
  const Error named{error.code, services::operators::not_running(service)};
  return failed(context, named, changes);
}

Exit run_on_plant(Invocation invocation, Printer& printer) {
  std::string time_zone;
  const auto plant =
      config::read_plant_file(invocation.config, config::time_zone_reader(time_zone));
  if (!plant) {
    printer.problem(plant.error().text);
    return Exit::kUsage;
  }
  load_time_zone(time_zone, invocation);
  if (!report_warnings(invocation, printer)) return Exit::kUsage;
  if (invocation.prepare) {
    if (auto ready = invocation.prepare(invocation, *plant); !ready) {
      printer.problem(ready.error().text);
      return Exit::kUsage;
    }
    if (!report_warnings(invocation, printer)) return Exit::kUsage;
  }
  const auto sites = candidates(invocation, *plant);
  if (!sites) {
    printer.problem(sites.error().text);
    return Exit::kUsage;
  }
  warn_about_workstation_certificate(*plant, printer);
  if (const auto refused = confirm(invocation, printer, *plant, *sites)) return *refused;
  return try_sites(invocation, printer, *plant, *sites);
}

}  // namespace cohort::cli
