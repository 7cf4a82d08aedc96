/// The plant file's [workstations] table, which enables remote clients
/// (docs/guide/workstations.md). Private to Cohort's own programs.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "platform/config/plant_file.h"

namespace cohort::config {

inline constexpr const char* kWorkstationGateway = "workstation-gateway";

class PortCheck;

struct GatewayEndpoint {
  std::string address;
  std::uint16_t port = 0;
};

/// Parses the table and records its faults. Returns the endpoint of every site with a gateway.
std::map<SiteId, GatewayEndpoint> parse_workstations(TableReader& root, const PlantFile& plant,
                                                     PortCheck& ports);

/// Reads the endpoint of a site's gateway from the plant file.
/// Errors: kInvalidArgument if the site has no gateway; those of read_plant_file().
Result<GatewayEndpoint> read_gateway_endpoint(const PlantFile& plant, SiteId site);

/// Returns true if the plant file is part of a workstation bundle: its folder contains the file
/// "workstation-bundle", or its TLS folder contains a workstation's certificate or key.
bool is_workstation_bundle(const PlantFile& plant);

}  // namespace cohort::config
