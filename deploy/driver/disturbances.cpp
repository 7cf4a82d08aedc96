#include "deploy/driver/disturbances.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <array>

#include "platform/tools/news.h"
#include "services/clients/emulsion/api.h"
#include "services/clients/processing/api.h"
#include "services/clients/remote_execution/api.h"
#include "services/clients/scheduling/api.h"
#include "services/clients/transport/api.h"

namespace cohort::deploy {
namespace {

constexpr Duration kWholeLimit = seconds(60);  ///< until all services have all members
constexpr Duration kDrillLimit = seconds(60);  ///< until the armed coordinator reaches its phase
constexpr Duration kSiteDown = seconds(4);     ///< how long the killed site stays down
/// Covers the recovery of a large plant book and its first checkpoint on a busy disk.
constexpr Duration kOpenLimit = seconds(180);
constexpr Duration kStep = millis(100);

/// What kill_next() goes through; an empty name is a whole site.
constexpr std::array<std::string_view, 6> kRound{
    services::emulsion::kGroup,   services::transport::kGroup, services::scheduling::kGroup,
    services::processing::kGroup, tools::kNewsGroup,           ""};

}  // namespace

task::Task<Result<void>> pause(Tools tools, Duration duration) {
  const MonotonicTime begin = tools.host.scheduler().now();
  while (tools.since(begin) < duration) {
    if (tools.interrupted()) co_return make_error(Errc::kClosed, "interrupted");
    if (Result<void> alive = tools.runner.check(); !alive) co_return alive;
    co_await tools.host.scheduler().sleep_for(kStep);
  }
  co_return Result<void>();
}

Disturbances::Disturbances(const Options& options, Tools tools, Observer& observer)
    : options_(options), tools_(std::move(tools)), observer_(observer) {
  observer_.on_drill = [this](std::int64_t unix_pid, std::int64_t site) {
    drill_pid_ = static_cast<pid_t>(unix_pid);
    drill_site_ = site;
  };
  observer_.on_takeover = [this] {
    if (tools_.record.kills.empty()) return;
    Kill& last = tools_.record.kills.back();
    if (last.taken_over_s < 0) last.taken_over_s = to_seconds(tools_.since(killed_at_));
  };
}

double Disturbances::elapsed_s() const {
  return to_seconds(tools_.since(begun_at_));
}

void Disturbances::note(std::string what, std::int64_t pid, MonotonicTime at) {
  killed_at_ = at;
  Kill kill;
  kill.what = std::move(what);
  kill.pid = pid;
  kill.after_s = to_seconds(at - begun_at_);
  tools_.record.kills.push_back(std::move(kill));
}

task::Task<Result<void>> Disturbances::wait_until_whole(std::string doing) {
  const MonotonicTime begin = tools_.host.scheduler().now();
  std::vector<std::string> missing = co_await observer_.incomplete_services();
  while (!missing.empty()) {
    const std::string names = fmt::format("{}", fmt::join(missing, ", "));
    tools_.show(fmt::format("{}: waiting for members: {}", doing, names));
    if (tools_.since(begin) > kWholeLimit) {
      co_return make_error(Errc::kTimedOut,
                           fmt::format("after {:.0f} s these services still have too few members: "
                                       "{}; see the logs of their sites",
                                       to_seconds(kWholeLimit), names));
    }
    if (Result<void> alive = co_await pause(tools_, kStep); !alive) co_return alive;
    missing = co_await observer_.incomplete_services();
  }
  co_return Result<void>();
}

task::Task<Result<void>> Disturbances::wait_until_open() {
  const MonotonicTime begin = tools_.host.scheduler().now();
  std::optional<std::string> starting = co_await observer_.starting_service();
  while (starting) {
    tools_.show(fmt::format("starting: {} is recovering from its logs", *starting));
    if (tools_.since(begin) > kOpenLimit) {
      co_return make_error(Errc::kTimedOut, *starting + " did not become ready; see its logs");
    }
    if (Result<void> alive = co_await pause(tools_, kStep); !alive) co_return alive;
    starting = co_await observer_.starting_service();
  }
  co_return Result<void>();
}

task::Task<Result<void>> Disturbances::wait_for_replacement(std::string doing) {
  const std::size_t kill = tools_.record.kills.size() - 1;
  const double killed_s = tools_.record.kills[kill].after_s;
  if (Result<void> alive = co_await pause(tools_, seconds(1)); !alive) co_return alive;
  if (Result<void> whole = co_await wait_until_whole(std::move(doing)); !whole) co_return whole;
  tools_.record.kills[kill].whole_again_s = elapsed_s() - killed_s;
  co_return Result<void>();
}

task::Task<Result<void>> Disturbances::kill_coordinator(std::string service) {
  const std::string doing = fmt::format("killing the {} coordinator {}", service, options_.kill_at);
  drill_pid_.reset();
  if (Result<void> armed = co_await observer_.arm_drill(service, options_.kill_at); !armed) {
    co_return armed;
  }
  const MonotonicTime begin = tools_.host.scheduler().now();
  while (!drill_pid_) {
    tools_.show(doing + ": waiting for its next job");
    if (tools_.since(begin) > kDrillLimit) {
      co_return make_error(Errc::kTimedOut, fmt::format("no {} coordinator reached the phase {}",
                                                        service, options_.kill_at));
    }
    if (Result<void> alive = co_await pause(tools_, kStep); !alive) co_return alive;
  }
  const MonotonicTime at = tools_.host.scheduler().now();
  if (Result<void> killed = tools_.runner.kill_process(*drill_pid_); !killed) co_return killed;
  note(fmt::format("{} coordinator at site {}, {}", service, drill_site_, options_.kill_at),
       *drill_pid_, at);
  co_return co_await wait_for_replacement(doing);
}

task::Task<Result<void>> Disturbances::kill_and_restart_site() {
  const SiteId site = options_.kill_site;
  std::string doing = fmt::format("killing site {}", site.value);
  const pid_t daemon = tools_.runner.daemon_pid(site);
  const MonotonicTime at = tools_.host.scheduler().now();
  tools_.runner.kill_site(site);
  note(fmt::format("site {}, all processes", site.value), daemon, at);
  tools_.record.kills.back().host = tools_.runner.plant().site(site)->name;
  tools_.show(doing);
  if (Result<void> alive = co_await pause(tools_, kSiteDown); !alive) co_return alive;
  doing = fmt::format("restarting site {}", site.value);
  if (Result<void> started = tools_.runner.start_daemon(site); !started) co_return started;
  const MonotonicTime begin = tools_.host.scheduler().now();
  while (!tools_.runner.daemon_answers(site)) {
    if (tools_.since(begin) > kWholeLimit) {
      co_return make_error(Errc::kTimedOut, doing + ": the daemon is not responding");
    }
    if (Result<void> alive = co_await pause(tools_, kStep); !alive) co_return alive;
  }
  if (Result<void> started = tools_.runner.start_services(site); !started) co_return started;
  co_return co_await wait_for_replacement(doing);
}

task::Task<Result<void>> Disturbances::kill_next() {
  const std::string_view service = kRound.at(round_ % kRound.size());
  const auto& sites = tools_.runner.plant().sites;
  const SiteId site = sites[round_ / kRound.size() % sites.size()].number;
  ++round_;
  if (service.empty()) co_return co_await kill_and_restart_site();
  co_return co_await kill_member(site, std::string(service));
}

task::Task<Result<void>> Disturbances::kill_service(std::string service) {
  const MonotonicTime at = tools_.host.scheduler().now();
  for (const config::Site& site : tools_.runner.plant().sites) {
    const SiteId number = site.number;
    const auto killed =
        co_await services::remote_execution::signal(tools_.host.process(), number, service, "KILL");
    if (!killed) co_return std::unexpected(killed.error());
  }
  note("all members of " + service, 0, at);
  co_return co_await wait_for_replacement("killing " + service);
}

task::Task<Result<void>> Disturbances::kill_member(SiteId site, std::string service) {
  const std::string doing = fmt::format("killing {} at site {}", service, site.value);
  const MonotonicTime at = tools_.host.scheduler().now();
  const auto killed =
      co_await services::remote_execution::signal(tools_.host.process(), site, service, "KILL");
  if (!killed) co_return std::unexpected(killed.error());
  note(fmt::format("{} at site {}", service, site.value),
       static_cast<std::int64_t>(killed->unix_pid.value_or(0)), at);
  co_return co_await wait_for_replacement(doing);
}

}  // namespace cohort::deploy
