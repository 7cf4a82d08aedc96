// Drills with a third-party tool: the etcher in tests/peers, which deletes each job on completion.
#include <signal.h>

#include "services/clients/processing/api.h"
#include "services/clients/scheduling/api.h"
#include "services/clients/transport/api.h"
#include "tests/drills/drill.h"
#include "tests/drills/wafer_logs.h"

namespace cohort::drills {
namespace {

constexpr const char* kTool = "ETCH1";
constexpr const char* kLot = "A-001";
constexpr const char* kHeld = "lot.A-001.held";
constexpr const char* kRecipe = "etch-oxide";
constexpr double kMinutePerSecond = 60;

task::Task<Result<void>> until_wafers_are_done(Bench* bench, std::size_t wafers) {
  Result<void> done;
  while (done && read_wafer_log(bench->runner().station_directory(kTool)).size() < wafers) {
    done = co_await bench->pause(millis(20));
  }
  co_return done;
}

task::Task<Result<void>> coordinator_dies(Bench* bench, std::string service, std::string phase) {
  Result<void> done = co_await bench->observer.release_now("A", 1);
  bench->kill_at(std::move(phase));
  if (done) done = co_await bench->disturbances.kill_coordinator(std::move(service));
  co_return done;
}

/// Resolves the lot manually, because the tool no longer has a record of the job.
task::Task<Result<void>> operator_resolves(Bench* bench) {
  const auto lots = co_await bench->until_an_outcome_is_unknown();
  if (!lots) co_return std::unexpected(lots.error());
  std::vector<std::string> words{"lots",   "resolve",  kLot,
                                 "--done", "--reason", "drill: the tool's book says so"};
  co_return co_await bench->run_command(std::move(words));
}

/// Kills the coordinator, the only member that saw the job complete. Recovery must be automatic.
task::Task<Result<void>> tool_forgets(Bench* bench) {
  return coordinator_dies(bench, services::processing::kGroup, "after-completion");
}
/// Kills the coordinator while the carrier is at the load port, waiting for host verification.
task::Task<Result<void>> carrier_waits(Bench* bench) {
  return coordinator_dies(bench, services::processing::kGroup, "after-start");
}
/// Kills the transport coordinator while the vehicle is on its way to the load port.
task::Task<Result<void>> carrier_in_transit(Bench* bench) {
  return coordinator_dies(bench, services::transport::kGroup, "after-start");
}

/// Kills all processing members and the oldest scheduling member during the 12-second transfer, so
/// that no surviving process has a record of the carrier announcement.
task::Task<Result<void>> carrier_is_announced(Bench* bench) {
  Result<void> done = co_await bench->observer.release_now("A", 1);
  if (done) done = co_await bench->disturbances.kill_service(services::processing::kGroup);
  if (!done) co_return done;
  const auto oldest = co_await bench->observer.oldest_member(services::scheduling::kGroup);
  if (!oldest) co_return std::unexpected(oldest.error());
  co_return co_await bench->disturbances.kill_member(*oldest, services::scheduling::kGroup);
}

/// Aborts the job at the tool, which ruins one wafer and leaves the rest unprocessed. An operator
/// then cancels the lot.
task::Task<Result<void>> operator_aborts(Bench* bench) {
  Result<void> done = co_await bench->observer.release_now("A", 1);
  if (done) done = co_await until_wafers_are_done(bench, 3);
  kill(bench->runner().station_pid(kTool), SIGUSR1);
  if (done) done = co_await bench->until_alarm(kHeld, "unacknowledged");
  for (std::vector<std::string> words : {std::vector<std::string>{"lots", "hold", kLot},
                                         {"lots", "resolve", kLot, "--not-done"},
                                         {"lots", "cancel", kLot}}) {
    words.insert(words.end(), {"--reason", "drill: a part of it is etched"});
    if (done) done = co_await bench->run_command(std::move(words));
  }
  co_return done;
}

/// Approves the recipe. Retries on failure, because a member that has just taken over the link may
/// not respond yet.
task::Task<Result<void>> approve_recipe(Bench* bench) {
  constexpr int kTries = 20;
  const std::vector<std::string> words{"recipes", "approve", kTool, kRecipe, "--reason", "drill"};
  Result<void> done = co_await bench->run_command(words);
  for (int tries = 1; !done && tries < kTries; ++tries) {
    if (Result<void> alive = co_await bench->pause(seconds(1)); !alive) co_return alive;
    done = co_await bench->run_command(words);
  }
  co_return done;
}

task::Task<Result<void>> recipe_is_changed(Bench* bench) {
  Result<void> done = co_await approve_recipe(bench);
  kill(bench->runner().station_pid(kTool), SIGUSR2);
  if (done) done = co_await bench->observer.release_now("A", 1);
  if (done) done = co_await bench->until_alarm(kHeld, "unacknowledged");
  if (done && !read_wafer_log(bench->runner().station_directory(kTool)).empty()) {
    co_return make_error(Errc::kRefused, "the tool ran an unapproved recipe");
  }
  if (done) done = co_await approve_recipe(bench);
  std::vector<std::string> on{"lots", "release-hold", kLot, "--hold", "1"};
  if (done) done = co_await bench->run_command(std::move(on));
  co_return done;
}

task::Task<Result<void>> begin_processing(Bench* bench) {
  Result<void> done = co_await bench->observer.release_now("A", 1);
  if (done) done = co_await until_wafers_are_done(bench, 3);
  co_return done;
}

Drill with_tool(std::string_view name, std::string_view about, std::vector<Act> acts,
                std::string_view seconds_per_wafer) {
  Drill drill{name, about, kMinutePerSecond, std::move(acts)};
  drill.plant = "tests/peers/plant.toml";
  drill.tool = kTool;
  drill.seconds_per_wafer = seconds_per_wafer;
  return drill;
}

}  // namespace

void add_tool_drills(std::vector<Drill>& all) {
  all.push_back(with_tool("tool-forgets-job",
                          "a tool has forgotten the finished job when its coordinator dies",
                          {tool_forgets}, "0.02"));
  all.push_back(with_tool("tool-waits-for-host",
                          "the job's coordinator dies while a carrier is waiting for the host",
                          {carrier_waits}, "0.02"));
  all.push_back(
      with_tool("tool-carrier-comes",
                "the transfer's coordinator dies while a carrier is on its way to a load port",
                {carrier_in_transit}, "0.02"));
  Drill strict =
      with_tool("tool-refuses-strangers",
                "a tool rejects unannounced carriers, and the members that announce them die",
                {carrier_is_announced}, "0.02");
  strict.clock_factor = kMinutePerSecond / 6;
  strict.notice_seconds = "0.5";
  all.push_back(std::move(strict));
  all.push_back(with_tool("tool-aborted-at-panel",
                          "an operator aborts the job at the tool's panel: the lot is held",
                          {operator_aborts}, "0.1"));
  all.push_back(
      with_tool("tool-recipe-changed",
                "a recipe is edited on the tool; no wafer runs until an engineer approves it",
                {recipe_is_changed}, "0.02"));
  Drill gone = with_tool("tool-without-host",
                         "all hosts are down for ten minutes while the tool is processing",
                         {begin_processing, operator_resolves}, "0.1");
  gone.hosts_gone = seconds(10);
  all.push_back(std::move(gone));
}

}  // namespace cohort::drills
