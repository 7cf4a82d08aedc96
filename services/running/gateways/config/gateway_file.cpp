#include "services/running/gateways/config/gateway_file.h"

#include <fmt/format.h>

#include "services/running/gateways/config/readers.h"

namespace cohort::services::gateways {
namespace {

using config::TableReader;

/// A service without its settings.
void note_missing_table(TableReader& root, const config::PlantFile& plant,
                        const std::string& service, const std::string& table) {
  if (plant.service(service) == nullptr) return;
  const auto tables = root.tables("services", "one [[services]] table for each service");
  for (std::size_t i = 0; i < plant.services.size() && i < tables.size(); ++i) {
    if (plant.services[i].name != service) continue;
    root.reader_of(*tables[i], fmt::format("services[{}]", i + 1))
        .fault("name", fmt::format("service {} requires the table {}", service, table),
               "a gateway service whose settings table is defined");
  }
}

}  // namespace

/// The path that a key names, from the plant file's folder; empty if the key is absent.
std::filesystem::path file_of(TableReader& reader, const char* key,
                              const config::PlantFile& plant) {
  constexpr const char* kRule = "a path, absolute or relative to the plant file";
  if (!reader.has(key)) return {};
  const auto file = reader.text(key, kRule);
  if (file && file->empty()) reader.fault(key, "is empty", kRule);
  return file ? (plant.path.parent_path() / *file).lexically_normal() : std::filesystem::path();
}

void read_login(TableReader& reader, const config::PlantFile& plant, std::string& user,
                std::filesystem::path& password_file) {
  if (reader.has("user")) user = reader.text("user", "a name").value_or("");
  password_file = file_of(reader, "password_file", plant);
  if (user.empty() && !password_file.empty()) {
    reader.fault("password_file", "requires 'user' to be set", "password_file together with user");
  }
}

void check_pair(TableReader& reader, const std::filesystem::path& certificate,
                const std::filesystem::path& key) {
  if (certificate.empty() == key.empty()) return;
  reader.fault(key.empty() ? "certificate" : "key",
               "is set, but the certificate/key pair is incomplete",
               "certificate and key, or neither");
}

Gateways read_gateways(TableReader& root, const config::PlantFile& plant) {
  const toml::table none;
  const toml::table* const table =
      root.has("gateways") ? root.table("gateways", "the tables [gateways.*]") : &none;
  Gateways gateways;
  if (table == nullptr) return gateways;
  TableReader reader = root.reader_of(*table, "gateways");
  const auto read = [&](const std::string& name, const char* service, const auto& with) {
    const std::string words = fmt::format("[gateways.{}]", name);
    if (!reader.has(name)) return note_missing_table(root, plant, service, words);
    const toml::table* const own = reader.table(name, "the table " + words);
    if (own == nullptr) return;
    TableReader its = reader.reader_of(*own, reader.full_key(name));
    with(its);
  };
  read("mes", "mes-gateway", [&](TableReader& own) { gateways.mes = read_mes(own, plant); });
  read("history", "history-gateway",
       [&](TableReader& own) { gateways.history = read_history(own, plant); });
  if (gateways.mes && gateways.history && gateways.mes->port == gateways.history->port) {
    reader.fault("history",
                 fmt::format("uses the same port ({}) as gateways.mes", gateways.mes->port),
                 "a different port");
  }
  read("mqtt", "mqtt-gateway", [&](TableReader& own) { gateways.mqtt = read_mqtt(own, plant); });
  read("notification", "alarm-notification",
       [&](TableReader& own) { gateways.notification = read_notification(own, plant); });
  read("forwarding", "history-forwarding",
       [&](TableReader& own) { gateways.forwarding = read_forwarding(own, plant); });
  if (reader.has("terminal")) {
    read("terminal", kTerminalService,
         [&](TableReader& own) { gateways.terminal = read_terminal(own, plant); });
  }
  reader.finish();
  return gateways;
}

Result<Gateways> read_gateway_file(const std::filesystem::path& path) {
  Gateways gateways;
  const auto plant =
      config::read_plant_file(path, [&gateways](TableReader& root, const config::PlantFile& file) {
        gateways = read_gateways(root, file);
      });
  if (!plant) return std::unexpected(plant.error());
  return gateways;
}

}  // namespace cohort::services::gateways
