/// The two HSMS ports of simulated equipment. Private to this folder.
#pragma once

#include <memory>

#include "platform/net/runtime.h"
#include "stations/adapters/simulated/server_options.h"
#include "stations/gem/adapters/equipment_link.h"

namespace cohort::stations {

/// Empty until they are open.
struct StationPorts {
  std::unique_ptr<gem::EquipmentLink> host;  ///< for the host that gives it work
  std::unique_ptr<gem::EquipmentLink> data;  ///< for the collector of its readings
};

/// Each port has its own equipment's side, which outlives it. Errors: kIo (address in use, file).
Result<StationPorts> open_ports(net::Runtime& runtime, const ServerOptions& options,
                                gem::Equipment& host_side, gem::Equipment& data_side,
                                const std::shared_ptr<gem::CommitQueue>& commits,
                                std::function<void()> after_host_message = nullptr);

}  // namespace cohort::stations
