#include "sensors/forward/adapters/mqtt_link.h"

#include "platform/net/runtime.h"
#include "sensors/forward/adapters/mqtt_connect.h"

namespace cohort::sensors {

namespace {

constexpr int kTurn_ms = 50;
constexpr int kSubscriptionDenied = 0x80;

const char* or_null(const std::string& text) {
  return text.empty() ? nullptr : text.c_str();
}

std::unexpected<Error> failed(int code) {
  return make_error(Errc::kIo, mosquitto_strerror(code));
}

}  // namespace

Result<std::unique_ptr<MqttLink>> MqttLink::open(const SinkSettings& settings,
                                                 const std::string& password,
                                                 const MqttMessage& will,
                                                 const std::atomic<bool>& interrupted) {
  auto link = std::unique_ptr<MqttLink>(new MqttLink(interrupted));
  if (auto ok = link->connect(settings, password, will); !ok) return std::unexpected(ok.error());
  return link;
}

Result<void> MqttLink::connect(const SinkSettings& settings, const std::string& password,
                               const MqttMessage& will) {
  // The same for all members: each new connection ends the one before.
  const std::string id = settings.group + "." + settings.node;
  client_.reset(mosquitto_new(id.c_str(), true, this));
  if (!client_) return make_error(Errc::kIo, "cannot initialize libmosquitto");
  int code = prepare(settings, password, will);
  if (code == MOSQ_ERR_SUCCESS) {
    code = connect_to_broker(client_.get(), settings.host, settings.port, kKeepAlive_s,
                             [this] { return interrupted_.load(); });
  }
  if (code != MOSQ_ERR_SUCCESS) return failed(code);
  Result<void> answered = wait([this] { return connected_.has_value(); });
  if (connected_.value_or(0) == 0) return answered;
  return make_error(Errc::kIo, mosquitto_connack_string(*connected_));
}

int MqttLink::prepare(const SinkSettings& settings, const std::string& password,
                      const MqttMessage& will) {
  mosquitto* const client = client_.get();
  mosquitto_connect_callback_set(client, [](mosquitto*, void* self, int code) {
    static_cast<MqttLink*>(self)->connected_ = code;
  });
  mosquitto_subscribe_callback_set(
      client, [](mosquitto*, void* self, int number, int count, const int* granted) {
        static_cast<MqttLink*>(self)->is_granted_ = count == 1 && *granted != kSubscriptionDenied;
        static_cast<MqttLink*>(self)->subscribed_ = number;
      });
  mosquitto_message_callback_set(
      client, [](mosquitto*, void* self, const mosquitto_message* message) {
        auto& messages = static_cast<MqttLink*>(self)->messages_;
        const char* const data = static_cast<const char*>(message->payload);
        messages.push_back(
            {message->topic, {data, data + static_cast<std::size_t>(message->payloadlen)}});
        if (messages.size() > kMessages) messages.pop_front();
      });
  int code = mosquitto_will_set(client, will.topic.c_str(), static_cast<int>(will.payload.size()),
                                will.payload.data(), 1, false);
  if (code == MOSQ_ERR_SUCCESS && !settings.user.empty()) {
    code = mosquitto_username_pw_set(client, settings.user.c_str(), or_null(password));
  }
  if (code == MOSQ_ERR_SUCCESS && !settings.authority.empty()) {
    code = mosquitto_tls_set(client, settings.authority.c_str(), nullptr,
                             or_null(settings.certificate.native()), or_null(settings.key.native()),
                             nullptr);
  }
  return code;
}

MqttLink::~MqttLink() {
  if (connected_ != 0) return;
  mosquitto_disconnect(client_.get());
  while (mosquitto_want_write(client_.get())) {
    if (mosquitto_loop(client_.get(), kTurn_ms, 1) != MOSQ_ERR_SUCCESS) break;
  }
}

template <typename Condition>
Result<void> MqttLink::wait(Condition is_so) {
  const MonotonicTime limit = net::Runtime::now() + kPatience;
  while (!is_so()) {
    if (interrupted_) return make_error(Errc::kIo, "interrupted");
    if (net::Runtime::now() > limit) return make_error(Errc::kIo, "no response from the broker");
    if (auto ok = turn(kTurn_ms); !ok) return ok;
  }
  return {};
}

Result<void> MqttLink::turn(int milliseconds) {
  const int code = mosquitto_loop(client_.get(), milliseconds, 1);
  if (code != MOSQ_ERR_SUCCESS) return failed(code);
  return {};
}

Result<void> MqttLink::publish(const MqttMessage& message) {
  const int code =
      mosquitto_publish(client_.get(), nullptr, message.topic.c_str(),
                        static_cast<int>(message.payload.size()), message.payload.data(), 0, false);
  if (code != MOSQ_ERR_SUCCESS) return failed(code);
  return {};
}

Result<bool> MqttLink::subscribe(const std::string& topic) {
  int number = 0;
  const int code = mosquitto_subscribe(client_.get(), &number, topic.c_str(), 1);
  if (code != MOSQ_ERR_SUCCESS) return failed(code);
  if (auto ok = wait([this, number] { return subscribed_ == number; }); !ok) {
    return std::unexpected(ok.error());
  }
  return is_granted_;
}

std::optional<MqttMessage> MqttLink::next_message() {
  if (messages_.empty()) return std::nullopt;
  MqttMessage message = std::move(messages_.front());
  messages_.pop_front();
  return message;
}

}  // namespace cohort::sensors
