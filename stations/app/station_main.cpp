/// cohort-station: simulates stations of the plant file. The process belongs to no site and does
/// not die with one.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <cstdio>
#include <deque>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "platform/client/adapters/loop.h"
#include "platform/config/program_flags.h"
#include "platform/log/log_file.h"
#include "platform/net/file_limit.h"
#include "stations/adapters/simulated/station_server.h"
#include "stations/adapters/simulated/transfer_server.h"
#include "stations/config/fab_file.h"
#include "stations/config/profile_file.h"

namespace {

using cohort::LogFile;
using cohort::LogLevel;
using cohort::Result;
namespace config = cohort::config;
namespace stations = cohort::stations;

constexpr int kExitFailed = 1;
constexpr int kExitUsage = 2;

struct CommandLine {
  std::string config;
  std::vector<std::string> stations;
  bool all = false;
  std::uint64_t seed = 1;
  bool verbose = false;
  bool without_recipes = false;
};

struct RunningStation {
  std::unique_ptr<LogFile> log;
  std::unique_ptr<LogFile> messages;
  std::shared_ptr<void> server;  ///< A StationServer or a TransferServer.
};

int fail(int code, const std::string& text) {
  fmt::print(stderr, "cohort-station: {}\n", text);
  return code;
}

std::string known_stations(const config::PlantFile& plant) {
  std::string names;
  for (const config::Station& station : plant.stations) {
    names += (names.empty() ? "" : ", ") + station.name;
  }
  return names;
}

stations::ServerOptions server_options(const stations::FabFile& fab, const config::Station& station,
                                       const CommandLine& line) {
  stations::ServerOptions options;
  options.station = stations::station_model(fab.model, *fab.model.station(station.name));
  options.address = station.address;
  options.port = station.port;
  options.memory = fab.plant.plant.data_directory / "stations" / station.name / "memory.jsonl";
  options.memory_file_bytes = config::limit_of_files(fab.plant, options.memory_file_bytes);
  options.clock_factor = fab.plant.plant.clock_factor;
  options.seed = line.seed;
  options.manages_recipes = !line.without_recipes;
  return options;
}

std::uint64_t jobs_remembered(const stations::StationServer& server) {
  return server.machine().jobs_started();
}
std::uint64_t jobs_remembered(const stations::TransferServer& server) {
  std::uint64_t jobs = 0;
  for (const stations::Machine& vehicle : server.fleet().vehicles()) jobs += vehicle.jobs_started();
  return jobs;
}

template <typename Server>
int open_server(cohort::client::Loop& loop, stations::ServerOptions options,
                RunningStation& running) {
  LogFile& log = *running.log;
  const std::string who = fmt::format("station {} ({}) listens on {}", options.station.name,
                                      options.station.family.name, options.address);
  auto server = Server::open(loop.runtime(), std::move(options));
  if (!server) {
    log.write(LogLevel::kError, server.error().text);
    return kExitFailed;
  }
  log.write(LogLevel::kInfo,
            fmt::format("{} port {}; {} jobs on record; plant time {}, {} times real time", who,
                        (*server)->port(), jobs_remembered(**server),
                        (*server)->clock().plant_start(), (*server)->clock().factor()));
  running.server = std::move(*server);
  return 0;
}

/// The station plays the tool that the plant file says it is.
Result<void> play(const std::filesystem::path& profile, stations::ServerOptions& options) {
  if (profile.empty()) return {};
  const auto file = stations::read_profile_file(profile);
  if (!file) return std::unexpected(file.error());
  options.device = file->profile.link.device;
  options.model = file->profile.identity.model;
  options.ids_above = file->profile.simulation.id_offset;
  const std::uint16_t above = file->profile.link.readings_port;
  if (above != 0) options.readings_port = above;
  return {};
}

/// Starts one station. Returns the process's exit status if that fails, and otherwise zero.
int start(cohort::client::Loop& loop, const stations::FabFile& fab, const config::Station& station,
          const CommandLine& line, cohort::MonotonicTime clock_origin, RunningStation& running) {
  const auto folder = fab.plant.plant.data_directory / "stations" / station.name;
  const std::size_t log_bytes = config::limit_of_files(fab.plant, LogFile::kBytes);
  auto log =
      LogFile::open("station-" + station.name, folder / "station.log", line.verbose, log_bytes);
  if (!log) return fail(kExitFailed, log.error().text);
  auto messages = LogFile::open("secs", folder / "secs.log", false, log_bytes);
  if (!messages) return fail(kExitFailed, messages.error().text);
  running.log = std::move(*log);
  running.messages = std::move(*messages);
  stations::ServerOptions options = server_options(fab, station, line);
  options.clock_origin = clock_origin;
  if (const auto played = play(station.profile, options); !played) {
    return fail(kExitUsage, played.error().text);
  }
  options.log = [&running](const std::string& text) { running.log->write(LogLevel::kInfo, text); };
  options.log_message = [&running](const std::string& text) {
    running.messages->write(LogLevel::kInfo, text);
  };
  options.on_failure = [&running, &loop](const cohort::Error& error) {
    running.log->write(LogLevel::kError, error.text);
    loop.stop(kExitFailed);
  };
  if (options.station.family.kind == stations::EquipmentKind::kTransferController) {
    return open_server<stations::TransferServer>(loop, std::move(options), running);
  }
  return open_server<stations::StationServer>(loop, std::move(options), running);
}

/// Runs the selected stations until the process is stopped or one of them fails.
int serve(const stations::FabFile& fab, const CommandLine& line) {
  cohort::net::raise_open_file_limit();
  const std::set<std::string> names(line.stations.begin(), line.stations.end());
  cohort::client::Loop loop;
  std::deque<RunningStation> running;
  const cohort::MonotonicTime origin = cohort::net::Runtime::now();
  for (const config::Station& station : stations::connected_stations(fab.plant)) {
    if (!line.all && !names.contains(station.name)) continue;
    const int code = start(loop, fab, station, line, origin, running.emplace_back());
    if (code != 0) return code;
  }
  if (running.empty())
    return fail(kExitUsage, line.config + ": the plant has no stations with an address");
  loop.on_terminate([&running, &loop] {
    for (const RunningStation& each : running) each.log->write(LogLevel::kInfo, "stop requested");
    loop.stop(0);
  });
  return loop.run();
}

}  // namespace

int main(int argc, char** argv) {
  CLI::App app(
      "Simulates stations (tools or vehicles) in plant time.\n"
      "Keeps their job history across restarts and never starts a job twice.\n"
      "Exit codes: 0 stopped, 1 failed (port in use, file error), 2 invalid option or plant file.",
      "cohort-station");
  config::add_program_flags(app, "cohort-station");
  CommandLine line;
  app.add_option("--config", line.config, "the plant file")->type_name("FILE")->required();
  app.add_option("--station", line.stations, "names of the stations in the plant file");
  app.add_flag("--all", line.all, "simulate every station in the plant file")
      ->excludes("--station");
  app.add_option("--seed", line.seed, "random seed for sensor noise and breakdowns");
  app.add_flag("--without-recipes", line.without_recipes,
               "disable recipe management (stream 7), as on many older tools");
  app.add_flag("--verbose", line.verbose, "also log to the terminal");
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? 0 : kExitUsage;
  }
  if (!line.all && line.stations.empty()) return fail(kExitUsage, "--station or --all is required");
  const auto fab = stations::read_fab_file(line.config);
  if (!fab) return fail(kExitUsage, fab.error().text);
  for (const std::string& name : line.stations) {
    const config::Station* const station = fab->plant.station(name);
    if (station != nullptr && stations::is_manual(*station)) {
      return fail(kExitUsage, fmt::format("{}: {} is a manual tool, so it cannot be simulated",
                                          line.config, name));
    }
    if (station != nullptr) continue;
    return fail(kExitUsage, fmt::format("{}: unknown station '{}'; available stations: {}",
                                        line.config, name, known_stations(fab->plant)));
  }
  return serve(*fab, line);
}
