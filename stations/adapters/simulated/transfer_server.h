/// A simulated transfer controller as equipment: its host gives it transfers, its own vehicles
/// carry them out, and their memories are on disk. On the second port it reports its condition, and
/// takes failures, while the first one's host is there.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "platform/net/runtime.h"
#include "stations/adapters/simulated/memory_file.h"
#include "stations/adapters/simulated/server_options.h"
#include "stations/adapters/simulated/station_ports.h"
#include "stations/model/plant_clock.h"
#include "stations/simulated/transfer_words.h"

namespace cohort::stations {

/// Single-threaded, on the runtime's loop.
class TransferServer {
 public:
  /// Restores the vehicles' memories (`options.memory` with their numbers) and listens on the port
  /// for its host; readings it has none. Errors: those of StationServer::open().
  static Result<std::unique_ptr<TransferServer>> open(net::Runtime& runtime, ServerOptions options);
  TransferServer(const TransferServer&) = delete;
  TransferServer& operator=(const TransferServer&) = delete;

  std::uint16_t port() const { return ports_.host->port(); }
  const Fleet& fleet() const { return fleet_; }
  const PlantClock& clock() const { return clock_; }

 private:
  TransferServer(net::Runtime& runtime, ServerOptions options);
  Result<void> restore();
  void add_variables(gem::Equipment& side);
  std::vector<Reading> readings() const;
  void tell_alarms();
  void change_alarm(std::uint64_t alarm, bool is_set);
  void keep_outage(std::size_t vehicle);
  void keep(const std::string& key, std::optional<PlantTime> withdrawn_ms);
  void keep_memories_short(PlantTime at);
  PlantTime advance();
  PlantTime now() const;
  void log(const std::string& text) const;

  ServerOptions options_;
  Fleet fleet_;
  std::shared_ptr<gem::CommitQueue> commits_;
  std::vector<MemoryFile> memories_;  ///< of the vehicles, in their order
  PlantClock clock_;
  WallTime memory_since_{};
  MonotonicTime clock_started_{};
  net::Alarm completion_;
  gem::Equipment host_side_;
  gem::Equipment data_side_;
  std::unique_ptr<TransferDesk> desk_;
  StationPorts ports_;
};

}  // namespace cohort::stations
