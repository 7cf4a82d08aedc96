/// cohort-sensors: the member of the group "sensors" at one site.
#include <CLI/CLI.hpp>
#include <filesystem>
#include <memory>
#include <mutex>
#include <system_error>
#include <utility>

#include "platform/client/adapters/service_main.h"
#include "platform/config/restore_marker.h"
#include "platform/net/file_limit.h"
#include "platform/store/space_page.h"
#include "platform/store/sqlite/commit_mark.h"
#include "sensors/adapters/sqlite_store.h"
#include "sensors/api.h"
#include "sensors/app/collector.h"
#include "sensors/app/sensor_service.h"
#include "sensors/config/modbus_file.h"
#include "sensors/config/store_file.h"
#include "sensors/config/store_limits.h"
#include "services/catalog/lost_period.h"
#include "services/programs/app/member_main.h"
#include "stations/config/fab_file.h"
#include "stations/config/profile_file.h"

namespace {

using namespace cohort;
using sensors::Collector;
using sensors::SensorService;
using sensors::SqliteStore;

/// Passes the store's messages from any thread to the host's log, which is not thread-safe.
class StoreLog {
 public:
  void write(std::string_view text) {
    const std::scoped_lock lock(mutex_);
    if (blocked_host_ != nullptr) return blocked_host_->log(client::LogLevel::kInfo, text);
    if (pending_.size() == kMaxPending) pending_.back() = "some store messages were dropped";
    if (pending_.size() < kMaxPending) pending_.emplace_back(text);
  }
  /// Logs directly while the host's thread waits for the store, as during a conversion.
  void set_blocked_host(client::Host* host) {
    const std::scoped_lock lock(mutex_);
    blocked_host_ = host;
  }
  task::Task<void> forward(client::Host* host) {
    while (!host->stopping()) {
      for (const std::string& text : take()) host->log(client::LogLevel::kInfo, text);
      co_await host->scheduler().sleep_for(seconds(1));
    }
  }

 private:
  static constexpr std::size_t kMaxPending = 1'000;

  std::vector<std::string> take() {
    const std::scoped_lock lock(mutex_);
    return std::exchange(pending_, {});
  }

  std::mutex mutex_;
  client::Host* blocked_host_ = nullptr;
  std::vector<std::string> pending_;
};

using Member = services::app::Member<SensorService>;

/// What the service works with; outlives it.
struct Program {
  std::int64_t max_readings = 0;  ///< Zero if only the plant file limits the store.
  bool drills = false;
  StoreLog log;
  std::unique_ptr<SqliteStore> store;
  Collector* collector = nullptr;  ///< Owned by the member, so that it ends before the event loop.
};

/// What the site's watch over its disk asks for (platform/store/space_watch.h).
sensors::RoomDemand demand_of(store::SpaceReader& space) {
  using store::CleanupStage;
  if (space.should_free(CleanupStage::kReadings)) return sensors::RoomDemand::kGiveUpOldest;
  const auto outlook = space.read();
  const bool waits = outlook && outlook->spare == CleanupStage::kNewReadings;
  return waits ? sensors::RoomDemand::kWait : sensors::RoomDemand::kNothing;
}

/// Compares a sync point with the last one, which is kept outside the store's folder. The only site
/// of a plant has no other member that would notice a loss.
Result<void> mark_sync_point(const config::PlantFile& plant, SiteId site,
                             const sensors::SyncPoint& point) {
  const std::filesystem::path path = config::site_directory(plant, site) / "sensors.mark";
  const auto last = store::read_commit_mark(path).value_or(std::nullopt);
  if (last && (last->history != point.store || last->commits >= point.number)) {
    const config::LocalLoss loss{std::string(services::catalog::loss::kReadings),
                                 std::min(point.previous_at, point.at), point.at};
    if (auto noted = config::note_local_loss(plant, site, loss); !noted) return noted;
  }
  const auto file = store::MarkFile::create(path, {point.store, point.number, {}, point.at});
  return file ? Result<void>() : std::unexpected(file.error());
}

Result<std::unique_ptr<SqliteStore>> open_store(client::Host& host, Program& program) {
  const auto file = sensors::store_file(host.plant(), host.site().number);
  const auto folder = file.parent_path();
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  if (error) {
    return make_error(Errc::kIo, folder.string() + " cannot be created: " + error.message());
  }
  const std::filesystem::space_info disk = std::filesystem::space(folder, error);
  const std::int64_t disk_bytes = error ? 0 : static_cast<std::int64_t>(disk.capacity);
  sensors::SqliteOptions options;
  options.path = file;
  options.limits = sensors::store_limits(host.plant().retention, program.max_readings, disk_bytes);
  options.log = [&program](std::string_view text) { program.log.write(text); };
  const auto space =
      std::make_shared<store::SpaceReader>(config::space_path(host.plant(), host.site().number));
  options.demand = [space] { return demand_of(*space); };
  if (host.plant().sites.size() == 1) {
    options.on_sync = [&program, plant = host.plant(),
                       site = host.site().number](const sensors::SyncPoint& point) {
      if (auto marked = mark_sync_point(plant, site, point); !marked)
        program.log.write(marked.error().text);
    };
  }
  program.log.set_blocked_host(&host);
  auto store = SqliteStore::open(options);
  program.log.set_blocked_host(nullptr);
  host.scheduler().spawn(program.log.forward(&host));
  return store;
}

/// Returns the free space and the catalogue's size. The service fills in the rest.
sensors::StoreUsage disk_usage_of(const std::filesystem::path& file) {
  std::error_code error;
  const std::filesystem::space_info disk = std::filesystem::space(file.parent_path(), error);
  sensors::StoreUsage room{.free_bytes = error ? 0 : static_cast<std::int64_t>(disk.available)};
  // The service adds the size of the volumes, which the store knows without listing them.
  for (const char* const name : {"catalogue.db", "catalogue.db-wal"}) {
    const auto bytes = std::filesystem::file_size(sensors::store_folder(file) / name, error);
    if (!error) room.bytes += static_cast<std::int64_t>(bytes);
  }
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

client::Made<Member> make(client::Host& host, Program& program) {
  auto store = open_store(host, program);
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
  options.room = [file = sensors::store_file(host.plant(), host.site().number)] {
    return disk_usage_of(file);
  };
  options.on_stations = [&program](const std::set<std::string>& names) {
    program.collector->collect(names);
  };
  options.on_heard = [&program](const sensors::ForwardedReadings& heard) {
    program.collector->hear(heard);
  };
  auto service =
      std::make_unique<SensorService>(host.process(), std::move(options), *program.store);
  const auto collector = std::make_shared<Collector>(host, std::move(*sources), service->outbox());
  program.collector = collector.get();
  return std::make_unique<Member>(std::move(service), collector);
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
    options
        .add_option("--keep", program.max_readings,
                    "maximum number of readings to keep, in addition to the plant file's limits")
        ->type_name("N")
        ->check(CLI::Range(std::int64_t{1'000}, sensors::kMaxKeptReadings));
  };
  return client::run_service<Member>(
      argc, argv, application, [&program](client::Host& host) { return make(host, program); });
}
