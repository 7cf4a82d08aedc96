/// Formats the plant's figures for Prometheus (docs/guide/monitoring.md). Performs no I/O.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "platform/wire/message.h"
#include "services/clients/alarms/api.h"
#include "services/clients/remote_execution/api.h"
#include "services/clients/retention/api.h"
#include "services/clients/scheduling/api.h"

namespace cohort::services::gateways {

/// The services' replies. A part is empty if its service did not reply.
struct PlantMetrics {
  WallTime now;
  wire::Message report;          ///< Scheduling's report.
  wire::Message::List services;  ///< Rows {service, members, minimum}.
  std::vector<scheduling::StationRow> stations;
  std::optional<alarms::Alarms> alarms;
  std::vector<remote_execution::Programs> sites;
  std::vector<retention::ClassReport> history;
  wire::Message::List sinks;               ///< Rows of ask_forwarding().
  std::map<std::string, bool> sources;     ///< Whether each queried service replied.
  std::map<int, std::uint64_t> responses;  ///< This member's HTTP responses, by status.
};

std::string metrics_text(const PlantMetrics& plant);

}  // namespace cohort::services::gateways
