#include "stations/adapters/simulated/transfer_server.h"

#include <fmt/format.h>

#include <algorithm>

#include "stations/adapters/simulated/reading_variables.h"
#include "stations/adapters/simulated/station_settings.h"
#include "stations/model/equipment_tables.h"
#include "stations/simulated/sensor_model.h"
#include "stations/station_words.h"

namespace cohort::stations {

Result<std::unique_ptr<TransferServer>> TransferServer::open(net::Runtime& runtime,
                                                             ServerOptions options) {
  std::unique_ptr<TransferServer> server(new TransferServer(runtime, std::move(options)));
  if (auto restored = server->restore(); !restored) return std::unexpected(restored.error());
  auto ports = open_ports(runtime, server->options_, server->host_side_, server->data_side_,
                          server->commits_);
  if (!ports) return std::unexpected(ports.error());
  server->ports_ = std::move(*ports);
  server->tell_alarms();
  server->advance();
  return server;
}

TransferServer::TransferServer(net::Runtime& runtime, ServerOptions options)
    : options_(std::move(options)),
      fleet_(options_.station),
      commits_(std::make_shared<gem::CommitQueue>(runtime, options_.on_failure)),
      clock_(WallTime{}, 0, 1),
      completion_(runtime, [this] { advance(); }),
      host_side_(station_settings(options_)),
      data_side_(station_settings(options_)) {
  TransferDesk::Hooks hooks;
  hooks.now = [this] { return advance(); };
  hooks.keep = [this](const std::string& key, std::optional<PlantTime> withdrawn_ms) {
    keep(key, withdrawn_ms);
  };
  hooks.carry_out = [this](gem::Effects effects) {
    if (ports_.host) ports_.host->carry_out(std::move(effects));
  };
  hooks.keep_outage = [this](std::size_t vehicle) { keep_outage(vehicle); };
  hooks.change_alarm = [this](std::uint64_t alarm, bool is_set) { change_alarm(alarm, is_set); };
  desk_ = std::make_unique<TransferDesk>(host_side_, fleet_, std::move(hooks));
  for (gem::Equipment* const side : {&host_side_, &data_side_}) {
    add_variables(*side);
    desk_->add_vehicles(*side);
  }
}

void TransferServer::add_variables(gem::Equipment& side) {
  StationReader reader;
  reader.now = [this] { return now(); };
  reader.memory_since_ns = [this] { return memory_since_.ns; };
  reader.condition = [this] { return desk_->has_failed() ? kConditionFailed : kConditionUp; };
  reader.sensors = [this] { return readings(); };
  add_reading_variables(side, options_.station, reader);
}

/// Of one of the vehicles that are under way, if any is.
std::vector<Reading> TransferServer::readings() const {
  const PlantTime at = now();
  const auto busy = std::ranges::find_if(
      fleet_.vehicles(), [](const Machine& vehicle) { return vehicle.running() != nullptr; });
  const MachineMoment moment = busy == fleet_.vehicles().end() ? MachineMoment() : busy->moment(at);
  return sense(options_.station, moment, at, options_.seed);
}

/// The clock goes on as if it had run all the time, as a station's does.
Result<void> TransferServer::restore() {
  const WallTime wall = net::Runtime::wall_now();
  PlantTime plant = 0;
  for (std::size_t number = 0; number < fleet_.vehicles().size(); ++number) {
    std::filesystem::path path = options_.memory;
    path.replace_filename(fmt::format("vehicle-{}.jsonl", number + 1));
    Machine& vehicle = fleet_.vehicles()[number];
    auto memory = MemoryFile::open(path, vehicle, commits_);
    if (!memory) return std::unexpected(memory.error());
    const memory_log::Restored& restored = memory->restored();
    if (restored.clock) plant = std::max(plant, restored.clock->at(wall));
    if (vehicle.last_started() != nullptr) {
      plant = std::max(plant, vehicle.last_started()->started_ms);
    }
    // One memory that is lost is a lost one of the whole.
    const WallTime since = restored.since.ns == 0 ? wall : restored.since;
    memory_since_ = WallTime{std::max(memory_since_.ns, since.ns)};
    memories_.push_back(std::move(*memory));
  }
  clock_ = PlantClock(wall, plant, options_.clock_factor);
  clock_started_ = net::Runtime::now();
  for (MemoryFile& memory : memories_) memory.append(memory_log::clock_line(clock_));
  return {};
}

/// As its memory says, to hosts that were not there yet.
void TransferServer::tell_alarms() {
  for (std::size_t vehicle = 0; vehicle < fleet_.vehicles().size(); ++vehicle) {
    change_alarm(kVehicleAlarm + 1 + vehicle, fleet_.vehicles()[vehicle].outage().has_value());
  }
  change_alarm(kFailureAlarm, desk_->has_failed());
}

void TransferServer::change_alarm(std::uint64_t alarm, bool is_set) {
  ports_.host->carry_out(host_side_.change_alarm(alarm, is_set));
  ports_.data->carry_out(data_side_.change_alarm(alarm, is_set));
}

/// Down or up again: on the disk before any host gets to know it.
void TransferServer::keep_outage(std::size_t vehicle) {
  const std::optional<Outage>& outage = fleet_.vehicles()[vehicle].outage();
  memories_[vehicle].append(outage ? memory_log::down_line(*outage)
                                   : memory_log::repaired_line(now()));
  log(fmt::format("vehicle {} {}", vehicle + 1, outage ? "is down" : "is back up"));
  advance();  // what is on it ends at another time
}

void TransferServer::keep(const std::string& key, std::optional<PlantTime> withdrawn_ms) {
  const Machine* const vehicle = fleet_.vehicle_of(key);
  const auto number = static_cast<std::size_t>(vehicle - fleet_.vehicles().data());
  memories_[number].append(withdrawn_ms ? memory_log::withdrawn_line(key, *withdrawn_ms)
                                        : memory_log::started_line(*vehicle->last_started()));
  log(fmt::format("transfer {}: {} by vehicle {}", key, withdrawn_ms ? "cancelled" : "started",
                  number + 1));
  advance();
}

/// As a station's.
void TransferServer::keep_memories_short(PlantTime at) {
  for (std::size_t number = 0; number < memories_.size(); ++number) {
    const Machine& vehicle = fleet_.vehicles()[number];
    const bool is_at_rest = vehicle.running() == nullptr && !vehicle.outage();
    const bool is_long = memories_[number].is_longer_than(options_.memory_file_bytes);
    if (!is_long || !is_at_rest) continue;
    memories_[number].start_anew(memory_log::beginning(vehicle, memory_since_, clock_, at));
  }
}

PlantTime TransferServer::advance() {
  const PlantTime at = now();
  for (const EquipmentEvent& event : fleet_.advance(at)) {
    if (event.kind != EquipmentEvent::Kind::kCompleted) continue;
    log(fmt::format("transfer {}: {}", event.job.key, to_string(event.status.state)));
    desk_->ended(event);
  }
  keep_memories_short(at);
  if (const auto next = fleet_.next_event()) {
    const WallTime wall{clock_.wall_start().ns + (net::Runtime::now() - clock_started_).count()};
    completion_.set_in(std::max(Duration(clock_.when(*next).ns - wall.ns), Duration(0)));
  } else {
    completion_.cancel();
  }
  return at;
}

PlantTime TransferServer::now() const {
  return clock_.at(
      WallTime{clock_.wall_start().ns + (net::Runtime::now() - clock_started_).count()});
}

void TransferServer::log(const std::string& text) const {
  if (options_.log) commits_->after_commit([this, text] { options_.log(text); });
}

}  // namespace cohort::stations
