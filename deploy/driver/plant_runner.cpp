#include "deploy/driver/plant_runner.h"

#include <fmt/format.h>
#include <signal.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <fstream>
#include <system_error>

#include "deploy/driver/interrupt.h"
#include "deploy/driver/ports.h"
#include "platform/base/assert.h"
#include "platform/client/adapters/host.h"

namespace cohort::deploy {
namespace {

const std::string kStation = "station ";  // before its name
/// In a small plant each station has its own process, so that stations fail independently.
constexpr std::size_t kMaxSeparateStations = 64;
constexpr std::size_t kStationsPerProcess = 256;
/// Stations and services run at a lower priority than the daemons. At equal priority, a daemon on a
/// busy machine can wait for a processor until the other sites remove it as silent.
constexpr int kNiceIncrement = 10;

std::string services_name(SiteId site) {
  return fmt::format("remote execution of site {}", site.value);
}

std::filesystem::path daemon_output_path(const config::PlantFile& plant, SiteId site) {
  return config::log_directory(plant, site) / "cohortd.out";
}

/// Quotes the last line of the daemon's output, which explains why the daemon restarted.
std::string describe_daemon_output(const std::filesystem::path& path) {
  std::ifstream file(path);
  std::string last_line;
  for (std::string line; std::getline(file, line);) last_line = line;
  return last_line.empty() ? "" : fmt::format(" (the daemon's last message: {})", last_line);
}

}  // namespace

std::vector<std::string> PlantRunner::site_arguments(SiteId site) const {
  return {"--config", plant_.path.string(), "--site", std::to_string(site.value)};
}

Result<pid_t> PlantRunner::start(const std::string& name, SiteId site, Command command) {
  const std::filesystem::path log = command.log;
  Result<pid_t> pid = children_.start(command);
  if (pid) members_.push_back({name, site, *pid, log});
  return pid;
}

std::vector<std::string> PlantRunner::stations_in_process_of(const std::string& station) const {
  const std::vector<config::Station>& all = plant_.stations;
  if (all.size() <= kMaxSeparateStations || options_.tools.contains(station)) return {station};
  const auto index = static_cast<std::size_t>(plant_.station(station) - all.data());
  const std::size_t first = index - (index % kStationsPerProcess);
  std::vector<std::string> names;
  for (std::size_t at = first; at < std::min(all.size(), first + kStationsPerProcess); ++at) {
    if (!options_.tools.contains(all[at].name)) names.push_back(all[at].name);
  }
  return names;
}

std::string PlantRunner::process_name(const std::string& station) const {
  return kStation + stations_in_process_of(station).front();
}

Result<void> PlantRunner::start_stations() {
  for (const config::Station& station : plant_.stations) {
    const auto running = std::ranges::find(members_, process_name(station.name), &Member::name);
    if (running != members_.end()) continue;
    if (Result<void> started = start_station(station.name); !started) return started;
  }
  return {};
}

Result<void> PlantRunner::start_station(const std::string& name) {
  const Result<pid_t> pid = start(process_name(name), SiteId{}, command_of(name));
  if (!pid) return std::unexpected(pid.error());
  return {};
}

Command PlantRunner::command_of(const std::string& station) const {
  Command command;
  command.log = plant_.plant.data_directory / "log" / ("station-" + station + ".out");
  command.nice_increment = kNiceIncrement;
  const auto tool = options_.tools.find(station);
  if (tool == options_.tools.end()) {
    command.program = options_.programs / "cohort-station";
    command.arguments = {"--config", plant_.path.string(), "--station"};
    std::ranges::move(stations_in_process_of(station), std::back_inserter(command.arguments));
    return command;
  }
  std::error_code ignored;  // without its folder the tool ends, and says so
  std::filesystem::create_directories(station_directory(station), ignored);
  command.program = tool->second.front();
  command.arguments = {tool->second.begin() + 1, tool->second.end()};
  command.arguments.insert(command.arguments.end(),
                           {"--port", std::to_string(plant_.station(station)->port), "--book",
                            (station_directory(station) / "wafers.jsonl").string()});
  return command;
}

pid_t PlantRunner::station_pid(const std::string& name) const {
  const auto found = std::ranges::find(members_, process_name(name), &Member::name);
  COHORT_ASSERT(found != members_.end(), "the station must be running");
  return found->pid;
}

void PlantRunner::kill_station(const std::string& name) {
  const pid_t pid = station_pid(name);
  std::erase_if(members_, [pid](const Member& member) { return member.pid == pid; });
  children_.signal_group(pid, SIGKILL);
  while (children_.runs(pid)) {
    sleep_ms(1);
    children_.reap();
  }
}

std::filesystem::path PlantRunner::station_directory(const std::string& name) const {
  return plant_.plant.data_directory / "stations" / name;
}

void PlantRunner::cut_power() {
  members_.clear();
  children_.stop_all(0);
}

bool PlantRunner::stations_answer() const {
  return std::ranges::all_of(plant_.stations, [](const config::Station& station) {
    return answers(station.address, station.port);
  });
}

Result<void> PlantRunner::start_daemon(SiteId site) {
  Command command;
  command.program = options_.programs / "cohortd";
  command.arguments = site_arguments(site);
  command.log = daemon_output_path(plant_, site);
  const Result<pid_t> pid =
      start(fmt::format("daemon of site {}", site.value), site, std::move(command));
  if (!pid) return std::unexpected(pid.error());
  groups_[site] = *pid;
  return {};
}

bool PlantRunner::daemon_answers(SiteId site) const {
  return answers(config::socket_path(plant_, site).string());
}

Result<void> PlantRunner::start_services(SiteId site) {
  Command command;
  command.program = options_.programs / "cohort-remote-execution";
  command.arguments = site_arguments(site);
  if (options_.kills) command.arguments.push_back("--drills");
  command.log = config::log_directory(plant_, site) / "remote-execution.out";
  command.group = groups_[site];
  command.nice_increment = kNiceIncrement;  // inherited by the services that it starts
  const Result<pid_t> pid = start(services_name(site), site, std::move(command));
  if (!pid) return std::unexpected(pid.error());
  return {};
}

pid_t PlantRunner::let_services_end(SiteId site) {
  const auto found = std::ranges::find(members_, services_name(site), &Member::name);
  COHORT_ASSERT(found != members_.end(),
                "the remote execution service must be running at the site");
  const pid_t pid = found->pid;
  members_.erase(found);
  return pid;
}

void PlantRunner::kill_site(SiteId site) {
  std::erase_if(members_, [site](const Member& member) { return member.site == site; });
  children_.signal_group(groups_[site], SIGKILL);
}

Result<void> PlantRunner::kill_process(pid_t process) {
  const pid_t group = getpgid(process);
  const bool ours = std::ranges::any_of(
      groups_, [group](const auto& entry) { return group > 0 && entry.second == group; });
  if (!ours) {
    return make_error(Errc::kRefused,
                      fmt::format("process {} does not belong to this plant", process));
  }
  if (kill(process, SIGKILL) == 0) return {};
  return make_error(Errc::kIo,
                    fmt::format("cannot kill process {}: {}", process, std::strerror(errno)));
}

pid_t PlantRunner::daemon_pid(SiteId site) const {
  const auto found = groups_.find(site);
  return found == groups_.end() ? 0 : found->second;
}

Result<pid_t> PlantRunner::start_console(SiteId site) {
  Command command;
  command.program = options_.programs / "cohort-console";
  command.arguments = site_arguments(site);
  command.log = plant_.plant.data_directory / "log" / "console.out";
  return children_.start(command);
}

Result<pid_t> PlantRunner::start_tour(SiteId site, const std::filesystem::path& directory) {
  Command command;
  command.program = options_.programs / "cohort-console";
  command.arguments = site_arguments(site);
  command.arguments.insert(command.arguments.end(), {"--tour", directory.string()});
  command.environment = {"QT_QPA_PLATFORM=offscreen"};
  command.log = plant_.plant.data_directory / "log" / "console-tour.out";
  return children_.start(command);
}

Result<void> PlantRunner::check() {
  constexpr int kMostTimes = 5;
  children_.reap();
  const std::vector<Member> members = members_;  // mending changes them
  for (const Member& member : members) {
    const std::optional<Ending> ending = children_.ending(member.pid);
    if (!ending || std::ranges::find(members_, member.pid, &Member::pid) == members_.end())
      continue;
    std::string what = fmt::format("{} (process {}) exited unexpectedly, {}", member.name,
                                   member.pid, to_string(*ending));
    if (member.name == services_name(member.site) && ending->exit_code == client::kExitDaemonGone) {
      what += describe_daemon_output(daemon_output_path(plant_, member.site));
    }
    if (!on_mended || ++mended_[member.name] > kMostTimes) {
      return make_error(Errc::kIo, what + ": see " + member.log.string());
    }
    on_mended(what + "; restarting it");
    if (Result<void> started = mend(member); !started) return started;
  }
  return start_awaited_services();
}

Result<void> PlantRunner::mend(const Member& ended) {
  std::erase_if(members_, [&ended](const Member& member) { return member.pid == ended.pid; });
  if (ended.name.starts_with(kStation)) return start_station(ended.name.substr(kStation.size()));
  if (ended.pid == groups_[ended.site]) {
    kill_site(ended.site);  // its services are clients of a daemon that is no more
    if (Result<void> started = start_daemon(ended.site); !started) return started;
  }
  awaited_.insert(ended.site);
  return {};
}

Result<void> PlantRunner::start_awaited_services() {
  const std::set<SiteId> sites = awaited_;
  for (const SiteId site : sites) {
    if (!daemon_answers(site)) continue;
    awaited_.erase(site);
    if (Result<void> started = start_services(site); !started) return started;
  }
  return {};
}

}  // namespace cohort::deploy
