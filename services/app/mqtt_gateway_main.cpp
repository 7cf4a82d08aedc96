// cohort-mqtt-gateway: publishes the plant's state to an MQTT broker; of one member a site, one
// publishes.
#include "services/app/member_main.h"
#include "services/gateways/adapters/mosquitto_broker.h"
#include "services/gateways/api.h"
#include "services/gateways/config/gateway_file.h"
#include "services/gateways/mqtt/gateway.h"
#include "services/gateways/mqtt/protocol.h"
#include "services/gateways/secrets/secret_file.h"

namespace {

using namespace cohort;
using namespace cohort::services::gateways;
using services::app::Member;

Result<MosquittoOptions> options_of(const MqttSettings& settings) {
  MosquittoOptions options;
  options.host = settings.host;
  options.port = settings.port;
  options.client_id = settings.client_id;
  options.fallback_client_id = settings.fallback_client_id;
  options.user = settings.user;
  options.authority = settings.authority;
  options.certificate = settings.certificate;
  options.key = settings.key;
  options.will_topic = settings.prefix + topics::kStatus;
  options.will = R"({"state":"offline"})";
  auto password = read_secret(settings.password_file);
  if (!password) return std::unexpected(password.error());
  options.password = std::move(*password);
  return options;
}

Result<Member<MqttGateway>> make(client::Host& host, services::MemberOptions member) {
  const auto settings = read_gateway_table(host.plant().path, &Gateways::mqtt, "mqtt");
  if (!settings) return std::unexpected(settings.error());
  auto options = options_of(*settings);
  if (!options) return std::unexpected(options.error());
  const auto broker = std::make_shared<MosquittoBroker>(host.loop().runtime(), std::move(*options));
  return Member(
      std::make_unique<MqttGateway>(host.process(), std::move(member), settings->prefix, *broker),
      broker);
}

}  // namespace

int main(int argc, char** argv) {
  return services::app::run_member<MqttGateway>(
      argc, argv, kMqttGroup,
      "Publishes the plant's lots, stations, alarms and news to an MQTT broker. One member is "
      "active; another takes over if it fails.",
      make);
}
