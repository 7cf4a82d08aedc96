// Links that carry nothing for a while: between sites, and between a service and a station.
#include "services/clients/emulsion/api.h"
#include "services/clients/scheduling/api.h"
#include "tests/drills/drill.h"
#include "tests/drills/own_network.h"

namespace cohort::drills {
namespace {

constexpr double kSlower = 600;  ///< ... three: it must not end before its site is cut off
/// Longer than a station is given to answer, and than its link lives without an answer.
constexpr Duration kCut = seconds(8);

constexpr SecsMessage kCreateJob{16, 11};
constexpr SecsMessage kJobCreated{16, 12};
constexpr SecsMessage kJobAlert{16, 7};  ///< the job is complete

// ---- between sites

/// In a small plant, the oldest emulsion member coordinates the first jobs. Makes sure that it is
/// not at the site that the drill is connected to.
task::Task<Result<void>> move_the_coordinator_away(Bench* bench) {
  const SiteId here = bench->runner().plant().sites.front().number;
  // Moving the scheduling driver too lets the partition hit both roles.
  for (const char* service : {services::scheduling::kGroup, services::emulsion::kGroup}) {
    const auto oldest = co_await bench->observer.oldest_member(service);
    if (!oldest) co_return std::unexpected(oldest.error());
    if (*oldest != here) continue;
    const Result<void> killed = co_await bench->disturbances.kill_member(here, service);
    if (!killed) co_return killed;
  }
  co_return Result<void>();
}

struct Minority {
  SiteId site;
  pid_t services = 0;
  std::string station;
};

/// Under a running job, its coordinator's site is cut off from the others.
task::Task<Result<Minority>> cut_off_a_coordinator(Bench* bench, bool with_its_station) {
  if (Result<void> moved = co_await move_the_coordinator_away(bench); !moved) {
    co_return std::unexpected(moved.error());
  }
  if (Result<void> released = co_await bench->observer.release_now("A", kLots); !released) {
    co_return std::unexpected(released.error());
  }
  Result<RunningJob> job = co_await bench->until_a_job_runs();
  if (!job) co_return std::unexpected(job.error());
  Result<SiteId> site = co_await bench->coordinator_at(job->station);
  for (int again = 0; !site && again < 5; ++again) {  // that one has ended
    job = co_await bench->until_a_job_runs();
    if (!job) co_return std::unexpected(job.error());
    site = co_await bench->coordinator_at(job->station);
  }
  if (!site) co_return std::unexpected(site.error());
  const config::PlantFile& plant = bench->runner().plant();
  Result<void> cut;
  if (with_its_station) cut = close_to_newcomers(*plant.station(job->station));
  if (cut) cut = cut_off(plant, *site);
  if (!cut) co_return std::unexpected(cut.error());
  co_return Minority{*site, bench->runner().let_services_end(*site), job->station};
}

/// By the time that others act in its place it has stopped, and says so (guarantee V10).
task::Task<Result<void>> others_act_and_it_does_not(Bench* bench, SiteId site) {
  if (Result<void> taken = co_await bench->until_taken_over_from(site); !taken) co_return taken;
  const Result<bool> serves = co_await bench->serves(site);
  if (!serves) co_return std::unexpected(serves.error());
  if (*serves) co_return make_error(Errc::kRefused, "an isolated site reports that it is serving");
  co_return Result<void>();
}

task::Task<Result<void>> coordinator_is_cut_off(Bench* bench) {
  const Result<Minority> minority = co_await cut_off_a_coordinator(bench, false);
  if (!minority) co_return std::unexpected(minority.error());
  Result<void> done = co_await others_act_and_it_does_not(bench, minority->site);
  if (done) done = co_await bench->until_finished(kLots / 2);
  if (done) done = heal();
  if (done) done = co_await bench->until_back(minority->site, minority->services);
  co_return done;
}

/// The job's station talks to the cut-off site only: its lot waits, and the others go on.
task::Task<Result<void>> station_is_cut_off_too(Bench* bench) {
  const Result<Minority> minority = co_await cut_off_a_coordinator(bench, true);
  if (!minority) co_return std::unexpected(minority.error());
  Result<void> done = co_await others_act_and_it_does_not(bench, minority->site);
  if (done) done = co_await bench->until_finished(kLots / 2);
  if (!done) co_return done;
  const Result<SiteId> waits = co_await bench->coordinator_at(minority->station);
  if (!waits) co_return std::unexpected(waits.error());
  if (*waits == minority->site) {
    co_return make_error(Errc::kRefused, "the lot is waiting for an unavailable site");
  }
  done = heal();
  if (done) done = co_await bench->until_back(minority->site, minority->services);
  co_return done;
}

// ---- between a service and a station

/// From `first_lost` on nothing passes for longer than an answer may take; the station works on.
task::Task<Result<void>> link_is_cut(Bench* bench, SecsMessage first_lost) {
  // Both tracks: whichever is given a job first.
  const config::PlantFile& plant = bench->runner().plant();
  for (const config::Station& station : plant.stations) {
    if (station.family != "track") continue;
    if (Result<void> set = cut_from(station, first_lost); !set) co_return set;
  }
  if (Result<void> released = co_await bench->observer.release_now("A", kLots); !released) {
    co_return released;
  }
  if (Result<void> cut = co_await bench->until_a_link_is_cut(); !cut) co_return cut;
  if (Result<void> waited = co_await bench->pause(kCut); !waited) co_return waited;
  co_return heal();
}

task::Task<Result<void>> start_is_lost(Bench* bench) {
  return link_is_cut(bench, kCreateJob);
}
task::Task<Result<void>> answer_is_lost(Bench* bench) {
  return link_is_cut(bench, kJobCreated);
}
task::Task<Result<void>> completion_is_lost(Bench* bench) {
  return link_is_cut(bench, kJobAlert);
}

}  // namespace

void add_network_drills(std::vector<Drill>& all) {
  all.push_back({"partition",
                 "the site coordinating a coat job is isolated; it stops and the others take over",
                 kSlower,
                 {coordinator_is_cut_off},
                 true});
  all.push_back({"partition-station",
                 "... and it is the only site that can reach the station; the lot waits",
                 kSlower,
                 {station_is_cut_off_too},
                 true});
  all.push_back({"link-start",
                 "a station's link is cut for longer than T3, at the start command",
                 kSlow,
                 {start_is_lost},
                 true});
  all.push_back(
      {"link-answer", "... at the reply to the start command", kSlow, {answer_is_lost}, true});
  all.push_back(
      {"link-completion", "... at the job-complete event", kSlow, {completion_is_lost}, true});
}

}  // namespace cohort::drills
