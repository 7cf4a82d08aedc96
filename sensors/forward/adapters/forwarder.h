/// Hands one sink what the store has taken, in a thread of its own: neither the store nor this
/// process's loop ever waits for another system.
#pragma once

#include <filesystem>
#include <functional>
#include <memory>
#include <optional>

#include "platform/net/runtime.h"
#include "sensors/forward/sink.h"

namespace cohort::sensors {

struct ForwarderOptions {
  std::filesystem::path store;     ///< the catalogue's file; may come into being later
  std::optional<ReadingKey> from;  ///< everything before it has arrived; empty, or unknown: all
};

class Forwarder {
 public:
  static constexpr std::size_t kPageReadings = 5'000;  ///< about so many at once
  static constexpr Duration kReport = seconds(1);      ///< between two reports without a change
  static constexpr Duration kPatience = seconds(60);   ///< for one delivery; then it has failed

  /// `on_report` is called in the runtime's loop: at each change of state, and each second in which
  /// something was delivered. Requires: the runtime outlives the forwarder.
  Forwarder(net::Runtime& runtime, ForwarderOptions options, std::unique_ptr<Sink> sink,
            std::function<void(const SinkReport&)> on_report);
  /// No report comes any more. Blocks: until the sink has noticed.
  ~Forwarder();
  Forwarder(const Forwarder&) = delete;
  Forwarder& operator=(const Forwarder&) = delete;

  /// Passes the stations to Sink::set_connected_stations() in the forwarder's thread.
  void set_connected_stations(std::set<std::string> stations);

 private:
  struct State;
  std::shared_ptr<State> state_;
};

}  // namespace cohort::sensors
