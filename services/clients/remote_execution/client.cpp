#include <fmt/format.h>

#include "platform/tools/group_rpc.h"
#include "services/clients/remote_execution/api.h"
#include "services/clients/remote_execution/placement.h"

namespace cohort::services::remote_execution {

namespace {

/// A person's command: through operators, or directly to the entry in a plant without it.
task::Task<Result<Started>> order(client::Process& process, std::uint8_t entry, Command command,
                                  operators::Person person) {
  const client::Message change = wire::to_message(command);
  std::optional<Result<client::Message>> through =
      co_await operators::command(process, kGroup, change, std::move(person));
  const SiteId site{command.site};
  if (!through) co_return co_await restart::ask_at<Started>(process, site, entry, change);
  if (!*through) co_return std::unexpected(through->error());
  co_return wire::from_message<Started>(**through);
}

}  // namespace

task::Task<Result<Started>> start(client::Process& process, SiteId site, std::string service,
                                  operators::Person person) {
  return order(process, kStartEntry, {"start", site.value, std::move(service)}, std::move(person));
}

task::Task<Result<Started>> stop(client::Process& process, SiteId site, std::string service,
                                 operators::Person person) {
  return order(process, kStopEntry, {"stop", site.value, std::move(service)}, std::move(person));
}

task::Task<Result<Started>> stop(client::Process& process, SiteId site, std::string service,
                                 operators::Person person, Absence absence) {
  Command command{"stop", site.value, std::move(service)};
  command.drains = true;
  command.absence = std::move(absence);
  return order(process, kStopEntry, std::move(command), std::move(person));
}

task::Task<Result<Started>> signal(client::Process& process, SiteId site, std::string service,
                                   std::string signal_name, operators::Person person) {
  return order(process, kSignalEntry,
               {"signal", site.value, std::move(service), std::move(signal_name)},
               std::move(person));
}

task::Task<Result<Programs>> list(client::Process& process, SiteId site) {
  return restart::ask_at<Programs>(process, site, kListEntry, client::Message{});
}

task::Task<Result<Output>> output(client::Process& process, SiteId site, std::string service,
                                  std::int64_t bytes) {
  client::Message question;
  question.set("service", service).set("bytes", bytes);
  return restart::ask_at<Output>(process, site, kOutputEntry, std::move(question));
}

task::Task<Result<Bytes>> compute(client::Process& process, SiteId site, std::string program,
                                  Bytes question) {
  const Computation computation{std::move(program), std::move(question)};
  auto answer = co_await restart::ask_at<Computed>(process, site, kComputeEntry,
                                                   wire::to_message(computation), Duration(0));
  if (!answer) co_return std::unexpected(answer.error());
  co_return std::move(answer->answer);
}

task::Task<Result<std::vector<Programs>>> list_all(client::Process& process) {
  const Result<client::GroupView> view = co_await operators::find_service(process, kGroup);
  if (!view) co_return std::unexpected(view.error());
  client::Destinations to;
  to.groups.push_back(view->group);
  tools::CallOptions options;
  options.want = tools::kAll;
  options.timeout = restart::kReplyTimeout;
  client::Message question;
  const auto replies =
      co_await tools::call(process, std::move(to), kListEntry, std::move(question), options);
  if (!replies) co_return std::unexpected(replies.error());
  std::vector<Programs> sites;
  for (const tools::Reply& reply : *replies) {
    Result<Programs> programs = wire::from_message<Programs>(reply.message);
    if (programs) sites.push_back(std::move(*programs));
  }
  co_return sites;
}

namespace {

/// Where the program may be started; those that run it already go to `running`.
std::vector<Candidate> candidates_of(const std::vector<Programs>& sites, const std::string& service,
                                     std::vector<Place>& running) {
  std::vector<Candidate> candidates;
  for (const Programs& site : sites) {
    Candidate here;
    here.site = SiteId{site.site};
    here.load = site.load;
    const ProgramRow* known = nullptr;
    for (const ProgramRow& program : site.programs) {
      if (program.state == "running") ++here.programs;
      if (program.service == service) known = &program;
    }
    if (known == nullptr) continue;
    here.runs = known->state == "running";
    if (here.runs) running.push_back({site.site, known->unix_pid, true});
    candidates.push_back(here);
  }
  return candidates;
}

}  // namespace

task::Task<Result<Spread>> start_at_best(client::Process& process, std::string service,
                                         std::uint32_t wanted, operators::Person person) {
  const auto sites = co_await list_all(process);
  if (!sites) co_return std::unexpected(sites.error());
  Spread spread{service, wanted, {}};
  const std::vector<Candidate> candidates = candidates_of(*sites, service, spread.sites);
  if (candidates.empty()) {
    co_return make_error(Errc::kInvalidArgument,
                         fmt::format("'{}' is not registered at any running site", service));
  }
  std::string refusals;
  for (const SiteId site : best_sites(candidates)) {
    if (spread.sites.size() >= wanted) break;
    const Result<Started> started = co_await start(process, site, service, person);
    if (started) {
      spread.sites.push_back(
          {site.value, started->unix_pid.value_or(0), started->already.value_or(false)});
    } else {
      refusals += fmt::format("; site {}: {}", site.value, started.error().text);
    }
  }
  if (spread.sites.size() < wanted) {
    co_return make_error(Errc::kRefused,
                         fmt::format("'{}' is running at only {} of {} requested sites{}", service,
                                     spread.sites.size(), wanted, refusals));
  }
  co_return spread;
}

}  // namespace cohort::services::remote_execution
