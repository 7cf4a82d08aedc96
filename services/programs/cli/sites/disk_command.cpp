/// `cohort sites disk`: checks whether a site has recovered its data after a disk replacement, and
/// lets an operator accept the loss of data that existed only on the old disk.
#include <algorithm>
#include <vector>

#include "platform/client/adapters/host.h"
#include "services/programs/cli/arguments.h"
#include "services/programs/cli/command.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/option_rules.h"
#include "services/programs/cli/show.h"

namespace cohort::cli {

namespace {

using wire::Message;

struct DiskOptions : SiteOption {
  bool is_new = false;
  std::string reason;
  Result<void> complete(Invocation& invocation, const config::PlantFile& plant) {
    invocation.changes = is_new;
    return SiteOption::complete(invocation, plant);
  }
};

std::vector<ProcessId> processes_at(SiteId site, const Message& group, std::string_view field) {
  std::vector<ProcessId> here;
  for (const Message& each : group.list(field)) {
    const ProcessId process = each.process("process");
    if (process.site() == site) here.push_back(process);
  }
  return here;
}

/// Describes the group's log if it is incomplete at `site`; otherwise returns an empty string.
std::string describe_incomplete_log(const Message& group, SiteId site) {
  if (group.list("loggers").empty()) return {};
  const auto logging = processes_at(site, group, "loggers");
  for (const ProcessId member : processes_at(site, group, "members")) {
    if (std::ranges::find(logging, member) == logging.end()) {
      return harmless(group.text("name")) + " has an incomplete log";
    }
  }
  return {};
}

/// Lists the missing service members and incomplete group logs at `site`.
std::vector<std::string> find_disk_problems(const config::PlantFile& plant, const Message& answer,
                                            SiteId site) {
  std::vector<std::string> problems;
  const Message::List groups = answer.list("groups");
  for (const config::Service& service : plant.services) {
    if (std::ranges::find(service.sites, site) == service.sites.end()) continue;
    const bool runs = std::ranges::any_of(groups, [&](const Message& group) {
      return group.text("name") == service.name && !processes_at(site, group, "members").empty();
    });
    if (!runs) problems.push_back(service.name + " has no member");
  }
  for (const Message& group : groups) {
    if (std::string problem = describe_incomplete_log(group, site); !problem.empty())
      problems.push_back(std::move(problem));
  }
  return problems;
}

bool in_view(const Message& sites, SiteId site) {
  return std::ranges::any_of(sites.list("members"), [site](const Message& member) {
    return member.integer("site") == std::int64_t{site.value};
  });
}

struct DiskStatus {
  std::string site;
  bool synchronized = true;
  std::vector<std::string> problems;
  static void fields(auto& io, auto& x) {
    io("site", x.site), io("whole", x.synchronized), io.each("lacks", "lack", x.problems);
  }
};

Exit print_disk_status(const Context& context, const std::string& name,
                       const std::vector<std::string>& problems) {
  const Result<DiskStatus> answer = DiskStatus{name, problems.empty(), problems};
  show(context, answer, [&](const DiskStatus&) {
    if (problems.empty()) {
      return context.line("site " + name +
                          " is fully synchronized; it is safe to replace another site's disk");
    }
    for (const std::string& problem : problems) context.line("site " + name + ": " + problem);
    context.line("do not replace another site's disk yet");
  });
  return problems.empty() ? Exit::kOk : Exit::kRefused;
}

/// Handles the case in which the plant has not formed a view. Forming one is allowed only if all
/// the awaited sites are running and have new disks.
task::Task<Exit> resolve_lost_disk(Context context, DiskOptions options, Message sites) {
  const std::string name = site_text(options.site, context.plant());
  bool waits = false;
  for (const Message& awaited : sites.list("waits_for")) {
    const SiteId site{static_cast<std::uint16_t>(awaited.integer("site"))};
    waits = waits || (site == options.site && awaited.flag("new_disk"));
    if (awaited.flag("new_disk")) continue;
    context.printer->problem("site " + site_text(site, context.plant()) +
                             " is unreachable and may have newer data; start it, or run cohort "
                             "sites force-form if it is also lost");
    co_return Exit::kRefused;
  }
  if (!waits) {
    context.printer->problem("site " + context.host().site().name + " is not waiting for site " +
                             name + "; run cohort sites to see which sites are missing");
    co_return Exit::kRefused;
  }
  if (!options.is_new) {
    context.line("site " + name +
                 " has a new disk. Any work done while it was the only running site is lost. To "
                 "accept the loss and continue: cohort --site " +
                 context.host().site().name + " sites disk " + options.text +
                 " --new --reason TEXT");
    co_return Exit::kRefused;
  }
  const std::string reason = "site " + name + " has a new disk: " + options.reason;
  const auto done = co_await context.process().force_form(reason);
  if (!done) co_return failed(context, done.error(), true);
  context.line(*done + "; data stored only on the old disk of site " + name + " is lost");
  co_return Exit::kOk;
}

task::Task<Exit> check_disk(Context context, DiskOptions options) {
  const auto sites = co_await context.process().inspect("sites");
  if (!sites) co_return failed(context, sites.error(), options.is_new);
  if (sites->text("state") == "joining") {
    const Exit decided = co_await resolve_lost_disk(context, options, *sites);
    co_return decided;
  }
  if (options.is_new) {
    context.printer->warning("--new has no effect, because the plant is not waiting for a disk");
  }
  if (const auto allowed = context.printer->check_strict(); !allowed) {
    context.printer->problem(allowed.error().text);
    co_return Exit::kUsage;
  }
  const std::string name = site_text(options.site, context.plant());
  if (!in_view(*sites, options.site)) {
    const std::vector<std::string> absent{"not in the view"};
    co_return print_disk_status(context, name, absent);
  }
  const auto groups = co_await context.process().inspect("groups");
  if (!groups) co_return failed(context, groups.error(), false);
  co_return print_disk_status(context, name,
                              find_disk_problems(context.plant(), *groups, options.site));
}

}  // namespace

void add_disk_command(CLI::App& sites, Invocation& invocation) {
  const auto disk =
      add_command(sites, invocation, "disk",
                  "Check that a site is fully synchronized before you replace the next disk",
                  check_disk, {.unserved = true});
  add_site(*disk.app, disk.options);
  CLI::Option* reason =
      disk->add_option("--reason", disk.options.reason,
                       "who made the decision and why; permanently recorded and displayed");
  disk->add_flag("--new", disk.options.is_new,
                 "if the plant is waiting for the old disk, accept its loss and continue")
      ->needs(reason);
  OptionRules(*disk.app, invocation).needs("--reason", "--new");
}

}  // namespace cohort::cli
