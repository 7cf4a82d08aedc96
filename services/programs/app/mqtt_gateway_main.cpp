// cohort-mqtt-gateway: publishes the plant's state to an MQTT broker; of one member a site, one
// publishes.
#include "services/clients/gateways/api.h"
#include "services/programs/app/member_main.h"
#include "services/running/gateways/adapters/mosquitto_broker.h"
#include "services/running/gateways/config/gateway_file.h"
#include "services/running/gateways/mqtt/gateway.h"
#include "services/running/gateways/mqtt/protocol.h"
#include "services/running/gateways/secrets/secret_file.h"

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

/// A broker connection that rereads its password file after each failure.
class PasswordReloadingBroker final : public Broker {
 public:
  PasswordReloadingBroker(net::Runtime& runtime, MosquittoOptions options,
                          std::filesystem::path password_file)
      : runtime_(runtime),
        options_(std::move(options)),
        password_file_(std::move(password_file)),
        broker_(std::make_unique<MosquittoBroker>(runtime_, options_)) {}

  void open(Handlers handlers) override {
    handlers_ = handlers;
    handlers.on_down = [this](const std::string& why) { handle_failure(why); };
    broker_->open(std::move(handlers));
  }
  void close() override { broker_->close(); }
  Result<void> publish(const std::string& topic, const std::string& payload, bool retain) override {
    return broker_->publish(topic, payload, retain);
  }
  void subscribe(const std::string& pattern) override { broker_->subscribe(pattern); }
  void unsubscribe(const std::string& pattern) override { broker_->unsubscribe(pattern); }

 private:
  /// Keeps the previous password if the file is unusable.
  void handle_failure(const std::string& why) {
    const Result<std::string> password = read_secret(password_file_);
    if (password && *password != options_.password) {
      options_.password = *password;
      broker_ = std::make_unique<MosquittoBroker>(runtime_, options_);
      open(handlers_);
    }
    handlers_.on_down(password ? why : why + "; " + password.error().text);
  }

  net::Runtime& runtime_;
  MosquittoOptions options_;
  const std::filesystem::path password_file_;
  Handlers handlers_;
  std::unique_ptr<MosquittoBroker> broker_;
};

Result<Member<MqttGateway>> make(client::Host& host, services::MemberOptions member) {
  const auto settings = read_gateway_table(host.plant().path, &Gateways::mqtt, "mqtt");
  if (!settings) return std::unexpected(settings.error());
  auto options = options_of(*settings);
  if (!options) return std::unexpected(options.error());
  const auto broker = std::make_shared<PasswordReloadingBroker>(
      host.loop().runtime(), std::move(*options), settings->password_file);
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
