/// Connection settings for the plant's stations. `cohort plant apply` stores them in the scheduling
/// service, and the station services read them from there (docs/rules/changes.md).
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "platform/wire/message_fields.h"

namespace cohort::services::station_service {

struct StationConnection {
  std::string name = {};
  /// The station's address; empty if the station has never appeared in an applied plant file.
  std::string address = {};
  std::uint16_t port = 0;
  /// Path of the tool profile, either absolute or relative to the plant file; empty if there is
  /// none.
  std::string profile = {};
  std::uint8_t load_ports = 0;
  // The scheduling service fills in the remaining fields.
  std::string service = {};  ///< The service that controls the station.
  bool is_stocker = false;
  bool is_controller = false;  ///< True for a transfer controller.
  WallTime applied = {};       ///< Time at which the plant file was applied.

  static void fields(auto& io, auto& x) {
    io("name", x.name), io("address", x.address), io("port", x.port);
    io.unless_default("profile", x.profile), io.unless_default("load_ports", x.load_ports);
    io.unless_default("service", x.service), io.unless_default("stocker", x.is_stocker);
    io.unless_default("controller", x.is_controller), io.unless_default("applied_ns", x.applied);
  }
};

struct StationConnections {
  /// The query name. If the query carries the current `digest`, the reply omits the stations.
  static constexpr const char* kQuestion = "connections";
  std::vector<StationConnection> stations = {};
  std::int64_t digest = 0;

  static void fields(auto& io, auto& x) { io("stations", x.stations), io("digest", x.digest); }
};

}  // namespace cohort::services::station_service
