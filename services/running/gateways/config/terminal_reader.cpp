// [gateways.terminal]
#include <fmt/format.h>

#include <cctype>

#include "platform/config/plant_checks.h"
#include "services/running/gateways/config/readers.h"

namespace cohort::services::gateways {

namespace {

constexpr const char* kHostNamesRule = "a list of the host names or IP addresses that browsers use";

std::vector<std::string> read_host_names(config::TableReader& reader) {
  if (!reader.has("host_names")) return {};
  auto names = reader.texts("host_names", kHostNamesRule).value_or(std::vector<std::string>());
  for (std::string& name : names) {
    for (char& letter : name)
      letter = static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
    const bool is_name =
        !name.empty() &&
        name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789.-") == std::string::npos;
    if (!is_name && !config::is_address(name))
      reader.fault("host_names", fmt::format("'{}' is not a host name", name), kHostNamesRule);
  }
  return names;
}

}  // namespace

TerminalSettings read_terminal(config::TableReader& reader, const config::PlantFile& plant) {
  constexpr const char* kAddressRule = "an IPv4 or IPv6 address; 0.0.0.0 for all interfaces";
  TerminalSettings settings;
  if (reader.has("address"))
    settings.address = reader.text("address", kAddressRule).value_or(settings.address);
  if (reader.has("port"))
    settings.port = static_cast<std::uint16_t>(reader.integer("port", 1, UINT16_MAX).value_or(1));
  if (reader.has("idle_minutes"))
    settings.idle_minutes = reader.integer("idle_minutes", 1, 1440).value_or(1);
  settings.host_names = read_host_names(reader);
  settings.certificate = file_of(reader, "certificate", plant);
  settings.key = file_of(reader, "key", plant);
  check_pair(reader, settings.certificate, settings.key);
  if (!config::is_address(settings.address)) {
    reader.fault("address", fmt::format("'{}' is not a valid address", settings.address),
                 kAddressRule);
  } else if (!config::is_loopback(settings.address)) {
    if (settings.host_names.empty())
      reader.fault("host_names", "is required because other hosts can reach the terminal",
                   kHostNamesRule);
    if (settings.certificate.empty()) {
      reader.fault("certificate",
                   "is required because the terminal receives passwords over the network",
                   "a certificate and key; see cohort plant terminal --help");
    }
  }
  reader.finish();
  return settings;
}

std::filesystem::path terminal_address_path(const config::PlantFile& plant, SiteId site) {
  return config::site_directory(plant, site) / "terminal.address";
}

}  // namespace cohort::services::gateways
