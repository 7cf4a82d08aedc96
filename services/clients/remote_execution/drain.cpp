#include "services/clients/remote_execution/api.h"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

namespace cohort::services::remote_execution {

namespace {

constexpr std::string_view kWorkstationGateway = "workstation-gateway";
constexpr Duration kStep = millis(100);
/// Number of times to poll after a stop request is rejected, since the service may already be
/// exiting.
constexpr int kStepsAfterRefusal = 50;
constexpr int kStepsToJoin = 600;

std::size_t members_at(const client::GroupView& view, SiteId site) {
  return static_cast<std::size_t>(std::ranges::count(view.members, site, &ProcessId::site));
}

task::Task<bool> has_member_at(client::Process& process, std::string service, SiteId site) {
  const Result<client::GroupView> view = co_await process.look_up(service);
  co_return view&& members_at(*view, site) > 0;
}

/// Waits until the site's member has left its group.
task::Task<Result<void>> wait_until_left(client::Process& process, std::string service, SiteId site,
                                         Result<Started> stopped) {
  for (int step = 0; co_await has_member_at(process, service, site); ++step) {
    if (!stopped && step >= kStepsAfterRefusal) {
      co_return make_error(Errc::kRefused,
                           fmt::format("cannot stop {}: {}", service, stopped.error().text));
    }
    co_await process.scheduler().sleep_for(kStep);
  }
  if (process.closed())
    co_return make_error(Errc::kClosed, "the connection to the daemon was closed");
  co_return Result<void>{};
}

}  // namespace

task::Task<std::vector<std::string>> drain_blockers(client::Process& process, SiteId site,
                                                    std::vector<Deployed> services) {
  std::vector<std::string> reasons;
  for (const auto& [service, minimum] : services) {
    const Result<client::GroupView> view = co_await process.look_up(service);
    const std::size_t here = view ? members_at(*view, site) : 0;
    if (here == 0 || view->members.size() - here >= minimum) continue;
    reasons.push_back(fmt::format("{} would have {} members but needs {}", service,
                                  view->members.size() - here, minimum));
  }
  co_return reasons;
}

task::Task<Result<void>> drain(client::Process& process, SiteId site,
                               std::vector<Deployed> services, Absence absence,
                               operators::Person person, StepCallback report) {
  // Services stop in reverse order, so that news outlives the services that post to it. The
  // workstation gateway stops last of all, because the caller may be connected through it.
  const auto gateway = std::ranges::find(services, kWorkstationGateway, &Deployed::service);
  if (gateway != services.end()) std::rotate(services.begin(), gateway, gateway + 1);
  for (const Deployed& each : services | std::views::reverse) {
    const Result<Started> stopped = co_await stop(process, site, each.service, person, absence);
    const Result<void> left = co_await wait_until_left(process, each.service, site, stopped);
    if (!left) co_return left;
    report(each.service, stopped);
  }
  co_return Result<void>{};
}

task::Task<Result<void>> move(client::Process& process, std::string service, SiteId from, SiteId to,
                              operators::Person person) {
  const Result<Started> started = co_await start(process, to, service, person);
  if (!started) co_return std::unexpected(started.error());
  for (int step = 0; !co_await has_member_at(process, service, to); ++step) {
    if (step >= kStepsToJoin || process.closed()) {
      co_return make_error(Errc::kTimedOut,
                           fmt::format("{} was started at site {} but has not joined yet; the "
                                       "member at site {} was left running",
                                       service, to.value, from.value));
    }
    co_await process.scheduler().sleep_for(kStep);
  }
  const Result<Started> stopped = co_await stop(process, from, service, person);
  co_return co_await wait_until_left(process, service, from, stopped);
}

task::Task<Result<void>> resume(client::Process& process, SiteId site,
                                std::vector<Deployed> services, operators::Person person,
                                StepCallback report) {
  for (const Deployed& each : services) {
    const Result<Started> started = co_await start(process, site, each.service, person);
    if (!started) co_return std::unexpected(started.error());
    report(each.service, started);
  }
  co_return Result<void>{};
}

}  // namespace cohort::services::remote_execution
