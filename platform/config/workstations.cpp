#include "platform/config/workstations.h"

#include <fmt/format.h>

#include "platform/config/plant_checks.h"
#include "platform/config/reader.h"

namespace cohort::config {

namespace {

void parse_gateway_addresses(TableReader& workstations, const PlantFile& plant,
                             std::map<SiteId, GatewayEndpoint>& endpoints) {
  constexpr const char* kRule = "an IP address of the host that workstations can reach";
  if (!workstations.has("addresses")) return;
  const toml::table* table = workstations.table("addresses", "a table of addresses by site name");
  if (table == nullptr) return;
  TableReader reader = workstations.reader_of(*table, "workstations.addresses");
  for (auto& [site, endpoint] : endpoints) {
    const std::string& name = plant.site(site)->name;
    const auto address = reader.has(name) ? reader.text(name, kRule) : std::nullopt;
    if (!address) continue;
    if (!is_address(*address) || *address == "0.0.0.0" || *address == "::") {
      reader.fault(name, fmt::format("'{}' is not a valid host address", *address), kRule);
    }
    endpoint.address = *address;
  }
  reader.finish();
}

}  // namespace

std::map<SiteId, GatewayEndpoint> parse_workstations(TableReader& root, const PlantFile& plant,
                                                     PortCheck& ports) {
  const Service* const service = plant.service(kWorkstationGateway);
  if (!root.has("workstations") && service == nullptr) return {};
  const toml::table* table =
      root.table("workstations", "a [workstations] table with the port of workstation-gateway");
  if (table == nullptr) return {};
  if (service == nullptr) {
    root.fault("workstations", "has no effect without the service workstation-gateway",
               "a [[services]] table with that name");
    return {};
  }
  TableReader reader = root.reader_of(*table, "workstations");
  const auto port = static_cast<std::uint16_t>(reader.integer("port", 1, 65535).value_or(0));
  std::map<SiteId, GatewayEndpoint> endpoints;
  for (const SiteId number : service->sites) {
    if (const Site* site = plant.site(number)) endpoints[number] = {site->address, port};
  }
  parse_gateway_addresses(reader, plant, endpoints);
  for (const auto& [site, endpoint] : endpoints) {
    if (port != 0) ports.use(endpoint.address, port, reader);
  }
  reader.finish();
  return endpoints;
}

Result<GatewayEndpoint> read_gateway_endpoint(const PlantFile& plant, SiteId site) {
  std::map<SiteId, GatewayEndpoint> endpoints;
  const auto read = read_plant_file(plant.path, [&](TableReader& root, const PlantFile& file) {
    PortCheck ports;
    endpoints = parse_workstations(root, file, ports);
  });
  if (!read) return std::unexpected(read.error());
  if (endpoints.contains(site)) return endpoints.at(site);
  return make_error(Errc::kInvalidArgument,
                    fmt::format("site {} does not accept workstations: {} lists no {} there",
                                site.value, plant.path.native(), kWorkstationGateway));
}

bool is_workstation_bundle(const PlantFile& plant) {
  const std::filesystem::path& folder = plant.plant.tls_directory;
  std::error_code ignored;
  if (std::filesystem::exists(plant.path.parent_path() / "workstation-bundle", ignored))
    return true;
  // Bundles of release 0.3 have no marker.
  return !folder.empty() && (std::filesystem::exists(folder / "workstation.pem", ignored) ||
                             std::filesystem::exists(folder / "workstation.key", ignored));
}

}  // namespace cohort::config
