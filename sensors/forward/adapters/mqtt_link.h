/// One connection to an MQTT broker (libmosquitto) for a thread that waits for what it asks.
/// Private to this folder.
#pragma once

#include <mosquitto.h>

#include <atomic>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "platform/base/result.h"
#include "platform/base/time.h"
#include "sensors/forward/sink.h"

namespace cohort::sensors {

struct MqttMessage {
  std::string topic;
  std::string payload;
};

class MqttLink {
 public:
  static constexpr Duration kPatience = seconds(10);  ///< for each answer of the broker
  static constexpr int kKeepAlive_s = 10;

  /// Connects. `will`: the broker publishes it when this connection is lost. `interrupted`: any
  /// wait ends once it is set; outlives the link. Errors: kIo. Blocks: for kPatience at most, and
  /// in connect_to_broker().
  static Result<std::unique_ptr<MqttLink>> open(const SinkSettings& settings,
                                                const std::string& password,
                                                const MqttMessage& will,
                                                const std::atomic<bool>& interrupted);
  /// Says good-bye: the broker does not publish the will.
  ~MqttLink();
  MqttLink(const MqttLink&) = delete;
  MqttLink& operator=(const MqttLink&) = delete;

  /// Without an acknowledgement, as Sparkplug wants it. Errors: kIo. Blocks: never.
  Result<void> publish(const MqttMessage& message);

  /// Subscribes, or renews a subscription, and returns false if the broker denies it. The reply
  /// also confirms all earlier messages. Errors: kIo. Blocks: for kPatience at most.
  Result<bool> subscribe(const std::string& topic);

  /// Lets the connection live. Errors: kIo: it is lost. Blocks: for a tenth of a second at most.
  Result<void> turn(int milliseconds);

  /// What has come; the oldest first.
  std::optional<MqttMessage> next_message();

 private:
  static constexpr std::size_t kMessages = 1'000;  ///< the oldest go
  struct Destroy {
    void operator()(mosquitto* client) const { mosquitto_destroy(client); }
  };
  explicit MqttLink(const std::atomic<bool>& interrupted) : interrupted_(interrupted) {}
  Result<void> connect(const SinkSettings& settings, const std::string& password,
                       const MqttMessage& will);
  int prepare(const SinkSettings& settings, const std::string& password, const MqttMessage& will);
  template <typename Condition>
  Result<void> wait(Condition is_so);

  const std::atomic<bool>& interrupted_;
  std::unique_ptr<mosquitto, Destroy> client_;
  std::optional<int> connected_;  ///< the broker's answer
  int subscribed_ = 0;            ///< the last subscription that the broker has answered
  bool is_granted_ = false;       ///< True if the broker granted the last subscription.
  std::deque<MqttMessage> messages_;
};

}  // namespace cohort::sensors
