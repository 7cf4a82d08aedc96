#include "services/running/gateways/config/certificate_uses.h"

#include <algorithm>
#include <utility>

#include "platform/config/workstations.h"
#include "services/clients/gateways/api.h"
#include "services/clients/gateways/forwarding/api.h"

namespace cohort::services::gateways {

std::vector<CertificateUse> list_certificate_uses(const config::PlantFile& plant,
                                                  const Gateways& gateways, SiteId site) {
  const auto runs = [&plant, site](const char* name) {
    const config::Service* const service = plant.service(name);
    return service != nullptr && std::ranges::count(service->sites, site) > 0;
  };
  std::vector<CertificateUse> uses;
  const auto add = [&uses](std::string name, net::CertificateFiles files) {
    if (files.authority.empty() && files.certificate.empty()) return;
    uses.push_back({std::move(name), std::move(files)});
  };
  if (plant.plant.tls == config::TlsMode::kOn || runs(config::kWorkstationGateway)) {
    add("site", net::plant_certificate_files(plant.plant.tls_directory, plant.plant.name, site));
  }
  if (const auto& mes = gateways.mes; mes && runs("mes-gateway")) {
    add("mes", {.certificate = mes->certificate, .key = mes->key});
  }
  if (const auto& history = gateways.history; history && runs("history-gateway")) {
    add("history", {.certificate = history->certificate, .key = history->key});
  }
  if (runs(kTerminalService)) {
    add("terminal", {.certificate = gateways.terminal.certificate, .key = gateways.terminal.key});
  }
  if (const auto& mqtt = gateways.mqtt; mqtt && runs("mqtt-gateway")) {
    add("mqtt", {mqtt->authority, mqtt->certificate, mqtt->key});
  }
  if (gateways.forwarding && runs(kForwardingGroup)) {
    for (const sensors::SinkSettings& sink : *gateways.forwarding) {
      add("forwarding-" + sink.name, {sink.authority, sink.certificate, sink.key});
    }
  }
  if (gateways.notification && runs(kNotificationGroup)) {
    for (const NotificationRule& rule : *gateways.notification) {
      add("notification-" + rule.name, {.authority = rule.authority});
    }
  }
  return uses;
}

}  // namespace cohort::services::gateways
