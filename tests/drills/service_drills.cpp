// Members of services die.
#include "platform/tools/news.h"
#include "services/clients/alarms/api.h"
#include "services/clients/emulsion/api.h"
#include "services/clients/scheduling/api.h"
#include "tests/drills/drill.h"

namespace cohort::drills {
namespace {

constexpr std::int64_t kManyLots = 10;

task::Task<Result<void>> coordinator_dies(Bench* bench, std::string phase) {
  if (Result<void> released = co_await bench->observer.release_now("A", kManyLots); !released) {
    co_return released;
  }
  bench->kill_at(std::move(phase));
  co_return co_await bench->disturbances.kill_coordinator(services::emulsion::kGroup);
}

task::Task<Result<void>> before_act(Bench* bench) {
  return coordinator_dies(bench, "before-act");
}
task::Task<Result<void>> after_start(Bench* bench) {
  return coordinator_dies(bench, "after-start");
}
task::Task<Result<void>> after_completion(Bench* bench) {
  return coordinator_dies(bench, "after-completion");
}
task::Task<Result<void>> after_reply(Bench* bench) {
  return coordinator_dies(bench, "after-reply");
}

/// A hundred lots wait, and the member that decides dies.
task::Task<Result<void>> dispatcher_dies(Bench* bench) {
  if (Result<void> released = co_await bench->observer.release_now("A", 100); !released) {
    co_return released;
  }
  const auto oldest = co_await bench->observer.oldest_member(services::scheduling::kGroup);
  if (!oldest) co_return std::unexpected(oldest.error());
  co_return co_await bench->disturbances.kill_member(*oldest, services::scheduling::kGroup);
}

/// The observer's subscription counts: a gap or a double is a problem of the record.
task::Task<Result<void>> news_members_die(Bench* bench) {
  if (Result<void> released = co_await bench->observer.release_now("A", kManyLots); !released) {
    co_return released;
  }
  for (const config::Site& site : bench->runner().plant().sites) {
    const SiteId number = site.number;
    if (Result<void> killed = co_await bench->disturbances.kill_member(number, tools::kNewsGroup);
        !killed) {
      co_return killed;
    }
  }
  co_return Result<void>();
}

/// A station is down, an operator has acknowledged its alarm, and then all members that know of it
/// die.
task::Task<Result<void>> alarm_service_dies(Bench* bench) {
  if (Result<void> released = co_await bench->observer.release_now("A", kManyLots); !released) {
    co_return released;
  }
  const Result<RunningJob> job = co_await bench->until_a_job_runs();
  if (!job) co_return std::unexpected(job.error());
  const std::string alarm = "station." + job->station + ".1";
  Result<void> done = co_await bench->tell_station(job->station, "FAIL");
  if (done) done = co_await bench->until_alarm(alarm, "unacknowledged");
  std::vector<std::string> seen{"alarms", "acknowledge", alarm, "--by", "drill"};
  if (done) done = co_await bench->run_command(std::move(seen));
  if (done) done = co_await bench->disturbances.kill_service(services::alarms::kGroup);
  if (done) done = co_await bench->until_alarm(alarm, "acknowledged");
  if (done) done = co_await bench->tell_station(job->station, "REPAIR");
  if (done) done = co_await bench->until_alarm(alarm, "");
  co_return done;
}

}  // namespace

void add_service_drills(std::vector<Drill>& all) {
  all.push_back({"coordinator-before-act",
                 "a coat job's coordinator dies before it sends the start command",
                 6'000,
                 {before_act}});
  all.push_back({"coordinator-after-start",
                 "... after the start command, before the track reports completion",
                 6'000,
                 {after_start}});
  all.push_back({"coordinator-after-completion",
                 "... after the job completes, before the other members are notified",
                 6'000,
                 {after_completion}});
  all.push_back({"coordinator-after-reply",
                 "... after the other members are notified",
                 6'000,
                 {after_reply}});
  all.push_back({"dispatcher",
                 "scheduling's oldest member dies while 100 lots wait",
                 6'000,
                 {dispatcher_dies}});
  all.push_back({"news",
                 "all news members die in turn; no item is lost or duplicated",
                 6'000,
                 {news_members_die}});
  all.push_back({"alarms",
                 "a station is down and its alarm acknowledged; then all members of alarms die",
                 1'200,
                 {alarm_service_dies}});
}

}  // namespace cohort::drills
