/// services drain, services resume: all of a site's services at once, in order.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "platform/client/adapters/loop.h"
#include "services/clients/remote_execution/api.h"
#include "services/programs/cli/arguments.h"
#include "services/programs/cli/command.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/show.h"

namespace cohort::cli {

namespace {

namespace remote_execution = services::remote_execution;
using remote_execution::Deployed;
using remote_execution::Started;

struct DrainOptions : SiteOption {
  std::string reason;
  std::string length;  ///< as typed
  remote_execution::Absence absence;
  Result<void> complete(Invocation& invocation, const config::PlantFile& plant) {
    invocation.timeout_s = std::max(invocation.timeout_s, 120.0);
    if (invocation.json && !invocation.dry_run) {
      invocation.warnings.emplace_back("--json has no effect on this command without --dry-run");
    }
    absence = {reason, {}, user_name()};
    if (!length.empty()) {
      const Result<Duration> away = parse_length(length);
      if (!away) return std::unexpected(away.error());
      absence.until = WallTime{wall_now().ns + away->count()};
    }
    return SiteOption::complete(invocation, plant);
  }
};

/// The site's services, but for remote execution, which is asked to stop them.
std::vector<Deployed> services_of(const config::PlantFile& plant, SiteId site) {
  std::vector<Deployed> found;
  for (const config::Service& service : plant.services) {
    const bool runs_there = std::ranges::find(service.sites, site) != service.sites.end();
    if (service.name == remote_execution::kGroup || !runs_there) continue;
    found.push_back({service.name, static_cast<std::uint32_t>(service.minimum)});
  }
  return found;
}

task::Task<Exit> drain(Context context, DrainOptions options) {
  const SiteId site = options.site;
  const std::string name = site_text(site, context.plant());
  const std::vector<Deployed> all = services_of(context.plant(), site);
  const std::vector<std::string> reasons =
      co_await remote_execution::drain_blockers(context.process(), site, all);
  if (!reasons.empty()) {
    context.printer->problem(
        fmt::format("site {} cannot be drained: {}", name, fmt::join(reasons, "; ")));
    co_return Exit::kRefused;
  }
  if (context.dry_run) {
    co_return foreseen(
        context,
        fmt::format(
            "{} services would stop at site {}; all would keep their minimum number of members",
            all.size(), name),
        "");
  }
  const remote_execution::StepCallback told = [&](const std::string& service,
                                                  const Result<Started>& stopped) {
    context.line(stopped ? fmt::format("{} stopped at site {}", service, name)
                         : fmt::format("{}: {}", service, stopped.error().text));
  };
  const Result<void> left = co_await remote_execution::drain(
      context.process(), site, all, options.absence, context.person(), told);
  if (!left) co_return failed(context, left.error(), true);
  context.line(fmt::format(
      "site {} is drained; to start its services again: cohort services resume {}", name, name));
  co_return Exit::kOk;
}

task::Task<Exit> resume(Context context, DrainOptions options) {
  const std::string name = site_text(options.site, context.plant());
  const std::vector<Deployed> all = services_of(context.plant(), options.site);
  if (context.dry_run) {
    co_return foreseen(context, fmt::format("{} services would run at site {}", all.size(), name),
                       "");
  }
  const remote_execution::StepCallback told = [&](const std::string& service,
                                                  const Result<Started>&) {
    context.line(fmt::format("{} is running at site {}", service, name));
  };
  const Result<void> back = co_await remote_execution::resume(context.process(), options.site, all,
                                                              context.person(), told);
  if (!back) co_return failed(context, back.error(), true);
  co_return Exit::kOk;
}

}  // namespace

void add_drain_commands(CLI::App& services, Invocation& invocation) {
  const CommandTraits kind{.changes = true, .foresees = true};
  const auto drained = add_command(services, invocation, "drain",
                                   "Gracefully stop all services at a site; refused if any would "
                                   "fall below its minimum member count",
                                   drain, kind);
  add_site(*drained.app, drained.options);
  drained
      ->add_option("--reason", drained.options.reason, "reason, recorded and shown to other users")
      ->type_name("TEXT");
  drained->add_option("--for", drained.options.length, "expected downtime, for example 2h")
      ->type_name("LENGTH");
  const auto resumed = add_command(services, invocation, "resume",
                                   "Start a drained site's services again", resume, kind);
  add_site(*resumed.app, resumed.options);
}

}  // namespace cohort::cli
