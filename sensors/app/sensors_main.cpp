/// cohort-sensors: the member of the group "sensors" at one site.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>
#include <iterator>
#include <memory>
#include <system_error>

#include "platform/client/adapters/service_main.h"
#include "platform/net/file_limit.h"
#include "platform/store/space_page.h"
#include "sensors/adapters/sqlite_store.h"
#include "sensors/api.h"
#include "sensors/app/collector.h"
#include "sensors/app/sensor_service.h"
#include "sensors/config/modbus_file.h"
#include "sensors/config/store_file.h"
#include "services/app/member_options.h"
#include "stations/config/fab_file.h"
#include "stations/config/profile_file.h"

namespace {

using namespace cohort;
using sensors::Collector;
using sensors::SensorService;
using sensors::SqliteStore;

/// What the service works with; outlives it.
struct Program {
  std::int64_t readings_kept = 0;  ///< 0: as many as the disk has room for
  bool drills = false;
  std::unique_ptr<SqliteStore> store;
  std::unique_ptr<Collector> collector;
};

/// What the site's watch over its disk asks for (platform/store/space_watch.h).
sensors::RoomDemand demand_of(store::SpaceReader& space) {
  using store::CleanupStage;
  if (space.should_free(CleanupStage::kReadings)) return sensors::RoomDemand::kGiveUpOldest;
  const auto outlook = space.read();
  const bool waits = outlook && outlook->spare == CleanupStage::kNewReadings;
  return waits ? sensors::RoomDemand::kWait : sensors::RoomDemand::kNothing;
}

/// A store that may have a quarter of a small disk; else as many readings as is usual.
std::int64_t readings_for(const client::Host& host, const std::filesystem::path& folder) {
  constexpr std::uintmax_t kReadingBytes = 10;  // with the journal; most take half of it
  const auto most = static_cast<std::int64_t>(
      config::limit_of_files(host.plant(), std::size_t{sensors::limits::kReadingsKept}));
  std::error_code error;
  const std::filesystem::space_info disk = std::filesystem::space(folder, error);
  if (error) return most;
  return std::min(most, static_cast<std::int64_t>(disk.capacity / 4 / kReadingBytes));
}

Result<std::unique_ptr<SqliteStore>> open_store(const client::Host& host,
                                                std::int64_t& readings_kept) {
  const auto file = sensors::store_file(host.plant(), host.site().number);
  const auto folder = file.parent_path();
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  if (error) {
    return make_error(Errc::kIo, folder.string() + " cannot be created: " + error.message());
  }
  sensors::SqliteOptions options;
  options.path = file;
  if (readings_kept == 0) readings_kept = readings_for(host, folder);
  options.readings_kept = readings_kept;
  const auto space =
      std::make_shared<store::SpaceReader>(config::space_path(host.plant(), host.site().number));
  options.demand = [space] { return demand_of(*space); };
  return SqliteStore::open(options);
}

/// What the store's files take on their disk; `catalogue` is one of them. Blocks: for a look at the
/// folder.
sensors::StoreUsage room_of(const std::filesystem::path& catalogue, std::int64_t readings_kept) {
  sensors::StoreUsage room;
  room.readings_kept = readings_kept;
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(catalogue.parent_path(), error)) {
    if (!entry.path().filename().string().starts_with(catalogue.stem().string())) continue;
    const std::uintmax_t bytes = entry.file_size(error);  // a file that has just gone takes no room
    if (!error) room.bytes += static_cast<std::int64_t>(bytes);
  }
  const std::filesystem::space_info disk = std::filesystem::space(catalogue.parent_path(), error);
  if (!error) room.free_bytes = static_cast<std::int64_t>(disk.available);
  return room;
}

Result<Collector::Sources> sources_of(const client::Host& host) {
  // A plant without stations may have Modbus devices, or readings that are imported.
  const auto fab = stations::read_fab_file(host.plant().path);
  if (!fab) return std::unexpected(fab.error());
  auto devices = sensors::modbus::read_device_file(host.plant().path);
  if (!devices) return std::unexpected(devices.error());
  Collector::Sources sources;
  sources.stations = stations::connected_stations(fab->plant);
  for (config::Station& station : sources.stations) {
    const auto port = stations::readings_port_of(station);
    if (!port) return std::unexpected(port.error());
    station.port = *port;
    if (station.profile.empty()) continue;
    const auto file = stations::read_profile_file(station.profile);
    if (!file) return std::unexpected(file.error());
    const bool has_port = file->profile.link.readings_port != 0;
    if (!has_port) sources.heard_by_services.insert(station.name);
  }
  sources.devices = std::move(*devices);
  return sources;
}

client::Made<SensorService> make(client::Host& host, Program& program) {
  auto store = open_store(host, program.readings_kept);
  if (!store) return std::unexpected(store.error());
  program.store = std::move(*store);
  auto sources = sources_of(host);
  if (!sources) return std::unexpected(sources.error());
  SensorService::Options options;
  options.member = services::app::member_options(host, sensors::protocol::kGroup);
  options.stations = sources->names();
  for (const auto& device : sources->devices) options.devices.push_back(device.name);
  options.on_failure = [&host](const Error& error) {
    host.fail(error);
    host.request_stop();
  };
  options.trouble = [&program] {
    const auto trouble = program.store->trouble();
    return trouble ? trouble->text : std::string();
  };
  options.room = [file = sensors::store_file(host.plant(), host.site().number),
                  kept = program.readings_kept] { return room_of(file, kept); };
  options.on_stations = [&program](const std::set<std::string>& names) {
    program.collector->collect(names);
  };
  options.on_heard = [&program](const sensors::ForwardedReadings& heard) {
    program.collector->hear(heard);
  };
  auto service =
      std::make_unique<SensorService>(host.process(), std::move(options), *program.store);
  program.collector = std::make_unique<Collector>(host, std::move(*sources), service->outbox());
  return service;
}

}  // namespace

int main(int argc, char** argv) {
  net::raise_open_file_limit();
  Program program;
  client::Application application;
  application.program = "sensors";
  application.description =
      "Runs the sensor store at one site: collects readings from its share of the stations, stores "
      "the readings of all stations and answers queries.";
  application.add_options = [&program](CLI::App& options) {
    services::app::accept_drills(options, program.drills);
    options.add_option("--keep", program.readings_kept, "maximum number of readings to keep")
        ->type_name("N")
        ->check(CLI::Range(std::int64_t{1'000}, std::int64_t{1'000'000'000}));
  };
  return client::run_service<SensorService>(
      argc, argv, application, [&program](client::Host& host) { return make(host, program); });
}
