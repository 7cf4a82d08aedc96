/// The tables [gateways.*] of the plant file: how the plant's gateways reach the world outside
/// (docs/formats/config.md).
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "platform/base/result.h"
#include "platform/config/plant_file.h"
#include "sensors/forward/sink.h"
#include "services/running/gateways/notification/messenger.h"

namespace cohort::services::gateways {

/// Where others ask over HTTP.
struct WebSettings {
  std::string address = {};  ///< empty: each member listens at its site's own
  std::uint16_t port = 0;
  std::filesystem::path accounts = {};     ///< absolute
  std::filesystem::path certificate = {};  ///< absolute; empty: no TLS
  std::filesystem::path key = {};
  double requests_per_second = 50;  ///< of each account
};

/// [gateways.mes]: the interface for a MES.
struct MesSettings : WebSettings {
  std::string user = {};  ///< of the plant's people, by whom the gateway commands; empty: none
  std::filesystem::path password_file = {};  ///< absolute
};

inline constexpr const char* kTerminalService = "terminal-gateway";

/// [gateways.terminal]: the shop-floor terminal for browsers. The table is optional.
struct TerminalSettings {
  std::string address = "127.0.0.1";
  std::uint16_t port = 7440;
  std::filesystem::path certificate = {};  ///< Absolute; empty without TLS.
  std::filesystem::path key = {};
  std::vector<std::string> host_names = {};  ///< The names besides `address`, in lower case.
  std::int64_t idle_minutes = 15;            ///< Time without input after which a terminal locks.
  bool operator==(const TerminalSettings&) const = default;
};

/// Returns the file in which a site's gateway publishes the address of its browser terminal.
std::filesystem::path terminal_address_path(const config::PlantFile& plant, SiteId site);

/// [gateways.mqtt]: the broker to publish to.
struct MqttSettings {
  std::string host;  ///< a name or an address
  std::uint16_t port = 1883;
  std::string prefix;  ///< of all topics
  std::string client_id = {};
  /// The ID that release 0.2 used. Empty if it equals `client_id`, or if the file sets an ID.
  std::string fallback_client_id = {};
  std::string user = {};
  std::filesystem::path password_file = {};  ///< absolute, as the others
  std::filesystem::path authority = {};      ///< empty: no TLS
  std::filesystem::path certificate = {};
  std::filesystem::path key = {};
};

struct Gateways {
  std::optional<WebSettings> history;  ///< [gateways.history]: where Grafana asks
  std::optional<std::vector<sensors::SinkSettings>> forwarding;
  std::optional<MesSettings> mes;
  std::optional<MqttSettings> mqtt;
  std::optional<std::vector<NotificationRule>> notification;
  TerminalSettings terminal = {};
};

/// Reads the tables and notes their faults, among them a gateway's service without its table; to be
/// given to config::read_plant_file, or to stations::read_fab_file.
Gateways read_gateways(config::TableReader& root, const config::PlantFile& plant);

/// Reads the whole file for them. Errors: as config::read_plant_file.
Result<Gateways> read_gateway_file(const std::filesystem::path& path);

/// Reads it for one table, for example &Gateways::mes, "mes".
/// Errors: the same; kInvalidArgument: the file does not have the table.
template <typename Settings>
Result<Settings> read_gateway_table(const std::filesystem::path& path,
                                    std::optional<Settings> Gateways::* table, const char* name) {
  Result<Gateways> gateways = read_gateway_file(path);
  if (!gateways) return std::unexpected(gateways.error());
  std::optional<Settings>& settings = *gateways.*table;
  if (settings) return std::move(*settings);
  return make_error(Errc::kInvalidArgument,
                    path.string() + " has no table [gateways." + name + "]");
}

}  // namespace cohort::services::gateways
