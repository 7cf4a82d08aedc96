// A tool of another maker: the etcher of tests/peers, which forgets each job as soon as it is over.
#include <signal.h>

#include "services/processing/protocol.h"
#include "services/scheduling/api.h"
#include "services/transport/protocol.h"
#include "tests/drills/drill.h"
#include "tests/drills/wafer_books.h"

namespace cohort::drills {
namespace {

constexpr const char* kTool = "ETCH1";
constexpr const char* kLot = "A-001";
constexpr const char* kHeld = "lot.A-001.held";
constexpr const char* kRecipe = "etch-oxide";
constexpr double kMinuteIsASecond = 60;

task::Task<Result<void>> until_wafers_are_done(Bench* bench, std::size_t wafers) {
  Result<void> done;
  while (done && wafers_in(bench->runner().station_directory(kTool)).size() < wafers) {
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

/// The tool does not know the job any more: people say what became of the lot.
task::Task<Result<void>> person_looks(Bench* bench) {
  const auto lots = co_await bench->until_an_outcome_is_unknown();
  if (!lots) co_return std::unexpected(lots.error());
  std::vector<std::string> words{"lots",   "resolve",  kLot,
                                 "--done", "--reason", "drill: the tool's book says so"};
  co_return co_await bench->run_command(std::move(words));
}

/// The job is over, and the tool has said so to the coordinator alone. No person is needed.
task::Task<Result<void>> tool_forgets(Bench* bench) {
  return coordinator_dies(bench, services::processing::kGroup, "after-completion");
}
/// The carrier is at the port, and waits for the host's word.
task::Task<Result<void>> carrier_waits(Bench* bench) {
  return coordinator_dies(bench, services::processing::kGroup, "after-start");
}
/// The vehicle has begun with its way to the tool's load port.
task::Task<Result<void>> carrier_comes(Bench* bench) {
  return coordinator_dies(bench, services::transport::kGroup, "after-start");
}

/// The vehicle takes twelve seconds. All who know what the tool is to expect go meanwhile, and the
/// member of scheduling that has told them.
task::Task<Result<void>> carrier_is_announced(Bench* bench) {
  Result<void> done = co_await bench->observer.release_now("A", 1);
  if (done) done = co_await bench->disturbances.kill_service(services::processing::kGroup);
  if (!done) co_return done;
  const auto oldest = co_await bench->observer.oldest_member(services::scheduling::kGroup);
  if (!oldest) co_return std::unexpected(oldest.error());
  co_return co_await bench->disturbances.kill_member(*oldest, services::scheduling::kGroup);
}

/// A wafer is scrap, the ones behind it are as they were: people decide what becomes of the lot.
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

/// A member that has just been given the station's link may not answer yet.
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
  if (done && !wafers_in(bench->runner().station_directory(kTool)).empty()) {
    co_return make_error(Errc::kRefused, "the tool has worked by a recipe that is not approved");
  }
  if (done) done = co_await approve_recipe(bench);
  std::vector<std::string> on{"lots", "release-hold", kLot, "--hold", "1"};
  if (done) done = co_await bench->run_command(std::move(on));
  co_return done;
}

task::Task<Result<void>> hosts_go(Bench* bench) {
  Result<void> done = co_await bench->observer.release_now("A", 1);
  if (done) done = co_await until_wafers_are_done(bench, 3);
  co_return done;
}

Drill with_tool(std::string_view name, std::string_view about, std::vector<Act> acts,
                std::string_view seconds_a_wafer) {
  Drill drill{name, about, kMinuteIsASecond, std::move(acts)};
  drill.plant = "tests/peers/plant.toml";
  drill.tool = kTool;
  drill.seconds_a_wafer = seconds_a_wafer;
  return drill;
}

}  // namespace

void add_tool_drills(std::vector<Drill>& all) {
  all.push_back(with_tool("tool-forgets-job",
                          "a tool has forgotten the finished job when its coordinator dies",
                          {tool_forgets}, "0.02"));
  all.push_back(with_tool("tool-waits-for-host",
                          "a carrier waits for the host's word when the job's coordinator dies",
                          {carrier_waits}, "0.02"));
  all.push_back(with_tool("tool-carrier-comes",
                          "a carrier is on its way to a tool's load port when the move's "
                          "coordinator dies",
                          {carrier_comes}, "0.02"));
  Drill strict = with_tool("tool-refuses-strangers",
                           "a tool refuses carriers that were not announced before they came, and "
                           "those who announce one die",
                           {carrier_is_announced}, "0.02");
  strict.clock_factor = kMinuteIsASecond / 6;
  strict.notice_seconds = "0.5";
  all.push_back(std::move(strict));
  all.push_back(with_tool("tool-aborted-at-panel",
                          "an operator aborts the job at the tool's panel: the lot is held",
                          {operator_aborts}, "0.1"));
  all.push_back(with_tool("tool-recipe-changed",
                          "a recipe was changed at the tool: no wafer is processed by it until an "
                          "engineer has approved it",
                          {recipe_is_changed}, "0.02"));
  Drill gone =
      with_tool("tool-without-host", "all hosts are gone for ten minutes while the tool works",
                {hosts_go, person_looks}, "0.1");
  gone.hosts_gone = seconds(10);
  all.push_back(std::move(gone));
}

}  // namespace cohort::drills
