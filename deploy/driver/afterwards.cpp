#include "deploy/driver/afterwards.h"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>

#include "deploy/driver/interrupt.h"
#include "deploy/driver/startup.h"
#include "platform/client/adapters/host.h"

namespace cohort::deploy {
namespace {

namespace fs = std::filesystem;

constexpr int kCheckersLimit_ms = 120'000;

task::Task<int> ask_daemon(client::Host& host, DaemonRecord& daemon) {
  const Result<client::Message> sites = co_await host.process().inspect("sites");
  if (!sites) co_return host.fail(sites.error());
  daemon.view = sites->integer("view");
  for (const client::Message& member : sites->list("members")) {
    const std::int64_t site = member.integer("site");
    const std::int64_t incarnation = member.integer("incarnation");
    if (site == daemon.site) daemon.incarnation = incarnation;
    ++daemon.member_count;
    daemon.members += fmt::format("{}{}.{}", daemon.members.empty() ? "" : " ", site, incarnation);
  }
  co_return client::kExitOk;
}

/// Connects first, as run_application does.
task::Task<int> connect_and_ask(client::Host& host, DaemonRecord& daemon) {
  const Result<void> connected = co_await host.process().connect();
  if (!connected) co_return host.fail(connected.error());
  co_return co_await ask_daemon(host, daemon);
}

/// A site without any becomes a problem: its processes' messages would seem to come from nowhere.
std::vector<std::string> history_files(const config::PlantFile& plant, RunRecord& record) {
  std::vector<std::string> files;
  std::error_code error;
  for (const config::Site& site : plant.sites) {
    const std::size_t before = files.size();
    for (const auto& entry :
         fs::directory_iterator(config::history_directory(plant, site.number), error)) {
      if (entry.path().extension() == ".history") files.push_back(entry.path().string());
    }
    if (files.size() == before && !site.witness) {
      record.problems.push_back(
          fmt::format("no history was recorded at site {}", site.number.value));
    }
  }
  std::ranges::sort(files);
  return files;
}

/// Returns at least one line. The first is a violation or an error, if any; the last is the
/// summary.
std::vector<std::string> read_checker_output(const fs::path& path) {
  std::ifstream file(path);
  std::vector<std::string> lines;
  for (std::string line; std::getline(file, line);) {
    if (!line.empty()) lines.push_back(line);
  }
  if (lines.empty()) lines.emplace_back("no output from cohort-check");
  return lines;
}

}  // namespace

void collect_daemons(const PlantRunner& runner, RunRecord& record) {
  for (const config::Site& site : runner.plant().sites) {
    DaemonRecord daemon;
    daemon.site = site.number.value;
    daemon.host = site.name;
    daemon.pid = runner.daemon_pid(site.number);
    client::HostOptions options;
    options.program = "demo";
    options.plant = runner.plant();
    options.site = site.number;
    options.record_history = false;
    options.log_to_file = false;
    options.handle_signals = false;
    const Result<std::unique_ptr<client::Host>> host = client::Host::open(std::move(options));
    const bool asked =
        host && run_interruptibly(**host, connect_and_ask(**host, daemon)) == client::kExitOk;
    if (!asked) {
      record.problems.push_back(
          fmt::format("the daemon at site {} did not report its view", site.number.value));
    }
    record.daemons.push_back(daemon);
  }
}

void check_histories(const fs::path& programs, const config::PlantFile& plant,
                     ChildProcesses& children, RunRecord& record) {
  const std::vector<std::string> files = history_files(plant, record);
  if (files.empty()) {
    record.checkers = "no histories were recorded";
    return;
  }
  Command command;
  command.program = programs / "cohort-check";
  command.arguments = files;
  command.log = plant.plant.data_directory / "log" / "checkers.out";
  const Result<pid_t> checkers = children.start(command);
  if (!checkers) {
    record.checkers = checkers.error().text;
    record.problems.push_back(record.checkers);
    return;
  }
  constexpr int kStep_ms = 20;
  for (int waited = 0; children.runs(*checkers) && waited < kCheckersLimit_ms; waited += kStep_ms) {
    if (interrupted()) break;
    sleep_ms(kStep_ms);
    children.reap();
  }
  const std::vector<std::string> output = read_checker_output(command.log);
  record.checkers = fmt::format("{} histories: {}", files.size(), output.back());
  const std::optional<Ending> ending = children.ending(*checkers);
  if (!ending || ending->exit_code != 0 || ending->signal != 0) {
    record.problems.push_back(
        fmt::format("the consistency check failed or could not run ({}); see {}", output.front(),
                    command.log.string()));
  }
}

}  // namespace cohort::deploy
