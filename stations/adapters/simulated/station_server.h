/// A simulated station as equipment on two HSMS ports: the machine, its memory on disk, its
/// sensors.
///
/// The host on the first port gives it process jobs; one on the second collects its readings.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "platform/base/result.h"
#include "platform/net/runtime.h"
#include "stations/adapters/simulated/memory_file.h"
#include "stations/adapters/simulated/server_options.h"
#include "stations/adapters/simulated/station_ports.h"
#include "stations/gem/gem300/gem300.h"
#include "stations/model/plant_clock.h"
#include "stations/simulated/job_controller.h"
#include "stations/simulated/machine.h"

namespace cohort::stations {

/// Single-threaded, on the runtime's loop.
class StationServer {
 public:
  /// Restores the memory and listens. Errors: kIo (address in use, file), kCorrupt (memory).
  static Result<std::unique_ptr<StationServer>> open(net::Runtime& runtime, ServerOptions options);
  StationServer(const StationServer&) = delete;
  StationServer& operator=(const StationServer&) = delete;

  std::uint16_t port() const { return ports_.host->port(); }
  std::uint16_t data_port() const { return ports_.data->port(); }
  const Machine& machine() const { return *machine_; }
  const PlantClock& clock() const { return clock_; }

 private:
  StationServer(net::Runtime& runtime, ServerOptions options, std::unique_ptr<Machine> machine,
                std::shared_ptr<gem::CommitQueue> commits, MemoryFile memory);
  void start_clock();
  void add_variables(gem::Equipment& equipment);
  /// The commands FAIL and REPAIR, and the alarm that goes with them; DRIFT and CALIBRATE if it
  /// measures or bakes.
  void add_failure(gem::Equipment& equipment);
  gem::CommandResult set_down(bool is_down);
  bool has_failed() const;
  void keep_outage(const std::optional<Outage>& outage, PlantTime at);
  void follow_outage(const std::optional<Outage>& outage);
  void tell_failure(bool is_down);
  /// Of a vehicle: its position and its way, and the command WITHDRAW.
  void add_vehicle(gem::Equipment& equipment);
  void follow_vehicle(PlantTime at);
  secs::Item carriers() const;
  gem::CommandResult withdraw(const gem::Parameters& parameters);
  std::uint8_t condition() const;
  gem::CommandResult set_drift(bool drifts);
  JobController::Hooks hooks();
  /// The machine and its jobs at a moment that is not later than now.
  void look(PlantTime at);
  void tell_process_state();
  void keep_memory_short(PlantTime at);
  /// Reports all events up to the current time, and returns that time.
  PlantTime advance();
  void set_timer(PlantTime at);
  std::vector<Reading> readings() const;
  WallTime clock_wall() const;
  PlantTime now() const;
  void log(std::string text) const;

  ServerOptions options_;
  std::unique_ptr<Machine> machine_;
  std::shared_ptr<gem::CommitQueue> commits_;
  MemoryFile memory_;
  PlantClock clock_;
  WallTime memory_since_{};
  MonotonicTime clock_started_{};  ///< the moment of clock_'s wall start
  bool is_failure_told_ = false;
  std::size_t areas_told_ = 0;  ///< of a vehicle's last job
  net::Alarm completion_;
  gem::Equipment host_side_;
  gem::Equipment data_side_;
  gem::Gem300 gem300_;  ///< of the host's side
  JobController desk_;
  PlantTime looked_ = 0;  ///< up to which moment
  ProcessState process_state_ = ProcessState::kIdle;
  ProcessState previous_state_ = ProcessState::kIdle;
  StationPorts ports_;
};

}  // namespace cohort::stations
