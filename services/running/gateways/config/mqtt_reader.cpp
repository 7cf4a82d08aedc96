// [gateways.mqtt]
#include <fmt/format.h>

#include "platform/wire/history.h"
#include "services/running/gateways/config/readers.h"

namespace cohort::services::gateways {
namespace {

constexpr std::size_t kPrefixBytes = 128;
constexpr std::size_t kMaxClientIdBytes = 128;

/// Topics begin with it: it has no pattern in it, and no empty level at its ends.
bool is_prefix(const std::string& text) {
  return !text.empty() && text.size() <= kPrefixBytes &&
         text.find_first_of("+#$") == std::string::npos && text.front() != '/' &&
         text.back() != '/';
}

/// Returns the configured client ID, or derives one that differs between plants of the same name.
/// A broker disconnects a client when another one connects with the same ID.
std::string read_client_id(config::TableReader& reader, const config::PlantFile& plant,
                           const std::string& prefix) {
  if (reader.has("client_id")) {
    constexpr const char* kRule = "1 to 128 bytes without control characters";
    const auto id = reader.text("client_id", kRule);
    if (id &&
        (id->empty() || id->size() > kMaxClientIdBytes || sensors::has_control_characters(*id))) {
      reader.fault("client_id", "is not a valid client ID", kRule);
    }
    return id.value_or("");
  }
  const std::string& name = plant.plant.name;
  if (plant.plant.id.empty() && prefix == "cohort/" + name) return "cohort-" + name;
  const std::string identity = plant.plant.id + '#' + prefix;
  const std::uint64_t digest = wire::history_digest(Bytes(identity.begin(), identity.end()));
  return fmt::format("cohort-{}-{:08x}", name, static_cast<std::uint32_t>(digest));
}

}  // namespace

MqttSettings read_mqtt(config::TableReader& reader, const config::PlantFile& plant) {
  constexpr const char* kHostRule = "the broker's name or address";
  constexpr const char* kPrefixRule = "topic levels separated by '/', without '+', '#' or '$'";
  MqttSettings mqtt;
  mqtt.host = reader.text("host", kHostRule).value_or("");
  if (mqtt.host.empty() && reader.has("host") && !reader.has_fault("host")) {
    reader.fault("host", "is empty", kHostRule);
  }
  mqtt.prefix = reader.has("prefix") ? reader.text("prefix", kPrefixRule).value_or("cohort")
                                     : "cohort/" + plant.plant.name;
  if (!is_prefix(mqtt.prefix)) {
    reader.fault("prefix", fmt::format("'{}' is not a valid topic prefix", mqtt.prefix),
                 kPrefixRule);
  }
  mqtt.client_id = read_client_id(reader, plant, mqtt.prefix);
  const std::string legacy_id = "cohort-" + plant.plant.name;
  if (!reader.has("client_id") && mqtt.client_id != legacy_id) mqtt.fallback_client_id = legacy_id;
  read_login(reader, plant, mqtt.user, mqtt.password_file);
  mqtt.authority = file_of(reader, "authority", plant);
  mqtt.certificate = file_of(reader, "certificate", plant);
  mqtt.key = file_of(reader, "key", plant);
  check_pair(reader, mqtt.certificate, mqtt.key);
  if (mqtt.authority.empty() && !mqtt.certificate.empty()) {
    reader.fault("authority", "is required when a certificate is set",
                 "the CA file that verifies the broker's certificate");
  }
  mqtt.port = mqtt.authority.empty() ? 1883 : 8883;
  if (reader.has("port")) {
    mqtt.port = static_cast<std::uint16_t>(reader.integer("port", 1, 65535).value_or(mqtt.port));
  }
  reader.finish();
  return mqtt;
}

}  // namespace cohort::services::gateways
