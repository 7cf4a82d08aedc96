// [gateways.mes] and [gateways.history]
#include <fmt/format.h>

#include <algorithm>

#include "platform/config/plant_checks.h"
#include "services/running/gateways/config/readers.h"

namespace cohort::services::gateways {
namespace {

using config::TableReader;

class WebReader {
 public:
  WebReader(TableReader& reader, const config::PlantFile& plant) : reader_(reader), plant_(plant) {}

  void read(WebSettings& web) {
    web.port = static_cast<std::uint16_t>(reader_.integer("port", 1, 65535).value_or(0));
    if (reader_.has("address")) read_address(web);
    web.accounts = file_of(reader_, "accounts", plant_);
    if (web.accounts.empty()) web.accounts = plant_.path.parent_path() / "mes-accounts";
    web.certificate = file_of(reader_, "certificate", plant_);
    web.key = file_of(reader_, "key", plant_);
    if (reader_.has("requests_per_second")) {
      web.requests_per_second = reader_.real("requests_per_second", 0.1, 10'000).value_or(50);
    }
    check_port(web);
    check_secrecy(web);
  }

 private:
  void read_address(WebSettings& web) {
    constexpr const char* kRule = "an IPv4 or IPv6 address; 0.0.0.0 for all interfaces";
    web.address = reader_.text("address", kRule).value_or("");
    if (!config::is_address(web.address)) {
      reader_.fault("address", fmt::format("'{}' is not a valid address", web.address), kRule);
    }
  }

  /// The address at which the members listen.
  std::vector<std::string> addresses(const WebSettings& web) const {
    if (!web.address.empty()) return {web.address};
    std::vector<std::string> all;
    for (const config::Site& site : plant_.sites) all.push_back(site.address);
    return all;
  }

  void check_port(const WebSettings& web) {
    const auto own = addresses(web);
    const auto clashes = [&](const auto& other) {
      return other.port == web.port && std::ranges::find(own, other.address) != own.end();
    };
    if (std::ranges::any_of(plant_.sites, clashes) ||
        std::ranges::any_of(plant_.stations, clashes)) {
      reader_.fault("port", fmt::format("port {} is already used by a site or a station", web.port),
                    "a port not used elsewhere in the plant");
    }
  }

  /// Tokens are passwords: no network that others can read may carry them.
  void check_secrecy(const WebSettings& web) {
    check_pair(reader_, web.certificate, web.key);
    const bool is_local = std::ranges::all_of(addresses(web), config::is_loopback);
    const bool is_closed = plant_.plant.tls == config::TlsMode::kOffClosedNetwork;
    if (!web.certificate.empty() || is_local || is_closed) return;
    reader_.fault("certificate", "is required because the gateway is reachable from other hosts",
                  "a certificate and key (optional if plant.tls is off-closed-network)");
  }

  TableReader& reader_;
  const config::PlantFile& plant_;
};

}  // namespace

MesSettings read_mes(TableReader& reader, const config::PlantFile& plant) {
  MesSettings mes;
  WebReader(reader, plant).read(mes);
  read_login(reader, plant, mes.user, mes.password_file);
  reader.finish();
  return mes;
}

WebSettings read_history(TableReader& reader, const config::PlantFile& plant) {
  WebSettings history;
  WebReader(reader, plant).read(history);
  reader.finish();
  return history;
}

}  // namespace cohort::services::gateways
