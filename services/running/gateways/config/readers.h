/// The readers of the tables of [gateways], one file each. Internal to this library.
#pragma once

#include <filesystem>

#include "platform/config/plant_file.h"
#include "platform/config/reader.h"
#include "services/running/gateways/config/gateway_file.h"

namespace cohort::services::gateways {

// Each reads its whole table and notes its faults.
MesSettings read_mes(config::TableReader& reader, const config::PlantFile& plant);
WebSettings read_history(config::TableReader& reader, const config::PlantFile& plant);
TerminalSettings read_terminal(config::TableReader& reader, const config::PlantFile& plant);
MqttSettings read_mqtt(config::TableReader& reader, const config::PlantFile& plant);
std::vector<sensors::SinkSettings> read_forwarding(config::TableReader& reader,
                                                   const config::PlantFile& plant);
std::vector<NotificationRule> read_notification(config::TableReader& reader,
                                                const config::PlantFile& plant);

/// The path that a key names, from the plant file's folder; empty if the key is absent.
std::filesystem::path file_of(config::TableReader& reader, const char* key,
                              const config::PlantFile& plant);

/// Whom the gateway is for the other side, and the file with the password: never that alone.
void read_login(config::TableReader& reader, const config::PlantFile& plant, std::string& user,
                std::filesystem::path& password_file);

/// A certificate has a key, and a key a certificate.
void check_pair(config::TableReader& reader, const std::filesystem::path& certificate,
                const std::filesystem::path& key);

}  // namespace cohort::services::gateways
