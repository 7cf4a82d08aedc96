/// A broker reached by libmosquitto, in a thread of its own: the network, the look-up of the
/// broker's name included, never holds up the loop.
#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>
#include <string>

#include "platform/net/runtime.h"
#include "services/running/gateways/mqtt/broker.h"

namespace cohort::services::gateways {

struct MosquittoOptions {
  std::string host;
  std::uint16_t port = 1883;
  /// The same for all members: each new connection ends the one before.
  std::string client_id;
  /// The ID to try whenever the broker refuses `client_id`. Empty if there is none.
  std::string fallback_client_id = {};
  std::string user = {};  ///< empty: none
  std::string password = {};
  std::filesystem::path authority = {};    ///< PEM; empty: no TLS
  std::filesystem::path certificate = {};  ///< this client's own, if the broker requires one
  std::filesystem::path key = {};
  std::string will_topic;  ///< retained by the broker when the connection ends, however it does
  std::string will;
};

class MosquittoBroker : public Broker {
 public:
  static constexpr Duration kRetry = seconds(1);

  /// Requires: the runtime outlives the broker.
  MosquittoBroker(net::Runtime& runtime, MosquittoOptions options);
  /// Blocks: for a tenth of a second, or while the broker's name is looked up.
  ~MosquittoBroker() override;

  void open(Handlers handlers) override;
  void close() override;
  Result<void> publish(const std::string& topic, const std::string& payload, bool retain) override;
  void subscribe(const std::string& pattern) override;
  void unsubscribe(const std::string& pattern) override;

 private:
  struct Session;
  net::Runtime& runtime_;
  MosquittoOptions options_;
  std::shared_ptr<Session> session_;  ///< from open() to close()
};

}  // namespace cohort::services::gateways
