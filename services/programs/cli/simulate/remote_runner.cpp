#include "services/programs/cli/simulate/remote_runner.h"

#include <fmt/format.h>

#include <utility>

#include "platform/client/adapters/host.h"
#include "platform/config/plant_file.h"
#include "platform/task/timeout.h"
#include "services/programs/cli/simulate/run_request.h"
#include "services/programs/cli/words.h"

namespace cohort::cli {

namespace remote_execution = services::remote_execution;

namespace {

constexpr Duration kRemoteConnectTimeout = seconds(5);
constexpr Duration kRemotePollInterval = millis(50);

}  // namespace

RemoteRunner::RemoteRunner(std::filesystem::path plant, RemoteRunQueue& queue)
    : plant_(std::move(plant)), queue_(queue), thread_([this] { run(); }) {}

RemoteRunner::~RemoteRunner() {
  finish();
}

std::vector<std::string> RemoteRunner::finish() {
  stopping_ = true;
  if (thread_.joinable()) thread_.join();
  std::vector<std::string> lines(problems_.begin(), problems_.end());
  problems_.clear();
  for (const auto& [site, runs] : std::exchange(runs_, {})) {
    lines.push_back(
        fmt::format("{} completed on {}", count_text(runs, "run", "runs"), names_[site]));
  }
  return lines;
}

void RemoteRunner::run() {
  const auto plant = config::read_plant_file(plant_);
  if (!plant) {
    problems_.insert("cannot distribute runs: " + plant.error().text);
    return;
  }
  for (const config::Site& site : plant->sites) names_[site.number] = site.name;
  for (const config::Site& site : plant->sites) {
    if (stopping_ || run_via(*plant, site.number)) return;
  }
  problems_.insert("cannot distribute runs: no site of plant " + plant->plant.name +
                   " can be reached");
}

bool RemoteRunner::run_via(const config::PlantFile& plant, SiteId site) {
  client::HostOptions options;
  options.program = "cohort";
  options.plant = plant;
  options.site = site;
  options.record_history = false;
  options.log_to_file = false;
  options.handle_signals = false;
  auto host = client::Host::open(std::move(options));
  if (!host) return false;
  return (*host)->run(start_workers(host->get())) == 0;
}

task::Task<int> RemoteRunner::start_workers(client::Host* host) {
  client::Process& process = host->process();
  task::Task<std::optional<Result<void>>> connecting =
      task::within(host->scheduler(), process.connect(), kRemoteConnectTimeout);
  const std::optional<Result<void>> connected = co_await connecting;
  if (!connected || !*connected) co_return 1;
  const auto hosts = co_await remote_execution::list_all(process);
  if (!hosts) problems_.insert("cannot distribute runs: " + hosts.error().text);
  if (!hosts) co_return 0;
  for (const remote_execution::Programs& each : *hosts) {
    const SiteId site{each.site};
    // Skip this host, because the local threads already run simulations on it.
    if (site == host->site().number) continue;
    for (std::uint32_t at = 0; at < each.processors; ++at) {
      process.scheduler().spawn(run_worker(&process, site));
    }
  }
  while (!stopping_ && !process.closed())
    co_await process.scheduler().sleep_for(kRemotePollInterval);
  co_return 0;
}

task::Task<void> RemoteRunner::run_worker(client::Process* process, SiteId site) {
  while (!stopping_) {
    const std::optional<RemoteRun> run = queue_.take();
    if (!run) {
      co_await process->scheduler().sleep_for(kRemotePollInterval);
      continue;
    }
    Bytes request = encode_run_request(*run->fab, run->options);
    const Result<Bytes> answer =
        co_await remote_execution::compute(*process, site, "simulation", std::move(request));
    auto result = answer ? decode_run_result(*answer) : std::unexpected(answer.error());
    if (!result) {
      problems_.insert(fmt::format("cannot run on {}: {}", names_[site], result.error().text));
      co_return;
    }
    ++runs_[site];
    queue_.submit(*run, std::move(*result));
  }
}

FinishRemoteRuns start_remote_runs(std::filesystem::path plant, RemoteRunQueue& queue) {
  return [runner = std::make_shared<RemoteRunner>(std::move(plant), queue)] {
    return runner->finish();
  };
}

}  // namespace cohort::cli
