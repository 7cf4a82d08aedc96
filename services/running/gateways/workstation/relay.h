/// Relays one workstation session to the site's daemon. Forwards only permitted requests, at a
/// limited rate. Does no I/O.
///
/// The daemon never waits for the workstation: the relay acknowledges deliveries itself, and
/// forwards a large message only after all of it has arrived.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>

#include "services/running/gateways/workstation/rate_limiter.h"
#include "services/running/gateways/workstation/rights.h"

namespace cohort::services::workstation {

class Relay {
 public:
  /// Handlers must not call or destroy the relay.
  struct Handlers {
    std::function<void(ByteView record)> send_to_client;
    std::function<void(Bytes record)> send_to_daemon;
    std::function<void(const std::string& reason)> on_refused;
    /// Called at most once, when the session must end. No handler is called afterwards.
    std::function<void(const Error&)> on_failed;
  };

  /// Requires: `rate` outlives the relay.
  Relay(const std::string& workstation, RateLimiter& rate, Handlers handlers);

  /// Queues a request until the next poll().
  void on_client_record(Bytes record);
  void on_daemon_record(ByteView record, MonotonicTime now);
  /// Handles as many queued requests as the limits allow. Call after each record, and at the
  /// returned time.
  MonotonicTime poll(MonotonicTime now);

 private:
  /// A large message that is being sent to the daemon.
  struct Upload {
    std::uint64_t token = 0;
    Bytes payload;
    std::size_t sent_bytes = 0;
    std::size_t acknowledged_bytes = 0;
  };

  void handle(wire::Hello& hello);
  void handle(wire::Lookup& lookup);
  void handle(wire::Inspect& inspect);
  void handle(wire::Monitor& monitor);
  void handle(wire::Consumed&) {}
  void handle(wire::Multicast& multicast);
  void handle(wire::MulticastPart& part);
  void handle(wire::Direct& direct);
  void handle(wire::Flush& flush);
  /// Refuses every other type of request.
  template <typename Request>
  void handle(Request& request);

  void submit(wire::Multicast multicast);
  void continue_upload();
  void acknowledge_delivery(std::size_t bytes);
  void complete_call(const wire::Deliver& deliver);
  void forward(const wire::ClientRequest& request) const;
  void reply(const wire::ClientEvent& event) const;
  void fail(const Error& error);

  std::string workstation_;
  RateLimiter& rate_;
  Handlers handlers_;
  Rights rights_;
  MonotonicTime now_{};
  bool failed_ = false;
  std::deque<Bytes> queue_;
  std::size_t queued_bytes_ = 0;
  std::optional<wire::Multicast> incomplete_;  ///< A large message whose parts are still arriving.
  std::optional<Upload> upload_;
  /// Expiry times by call number. A client can reuse a number.
  std::multimap<std::uint64_t, MonotonicTime> pending_calls_;
  std::size_t unacknowledged_bytes_ = 0;
};

}  // namespace cohort::services::workstation
