/// Tracks each client's unread deliveries. A client with too large a backlog is marked as slow, and
/// senders throughout the plant wait until it catches up or is excluded.
/// Source: platform/core/flow.md, "Slow members".
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <utility>

#include "platform/core/context.h"

namespace cohort::core {

struct Client;
class ClientSessions;
class DataPlane;
class StateDigest;

struct UnreadDeliveries {
  std::size_t bytes = 0;
  MonotonicTime last_read{};  ///< when the client last made progress
  bool slow = false;  ///< true if the backlog exceeded the high-water mark and senders are blocked
  /// Number of sites that may have a window of data in flight while the client is slow.
  std::size_t senders = 0;
};

class ClientBacklog {
 public:
  ClientBacklog(const Context& context, ClientSessions& clients, DataPlane& plane)
      : context_(context), clients_(clients), plane_(plane) {}

  void on_site_view(std::size_t members, std::size_t joined);
  void on_sent(Client& client, std::size_t bytes);
  void on_consumed(Client& client, std::uint64_t bytes);
  /// Records that the client is reading, or is busy with a long task such as a state transfer.
  void note_progress(Client& client) const;
  /// Extends the client's deadline by the length of this site's pause.
  static void allow_for_pause(Client& client, Duration pause);
  /// Releases the backpressure caused by a client that has disconnected or is being excluded.
  void forget(Client& client);

  /// Returns the reason the client must be excluded, or nullopt if there is none.
  std::optional<std::string> exclusion_reason(const Client& client) const;
  /// Returns the maximum size of the client's backlog, in bytes.
  std::size_t cap_of(const Client& client) const;
  /// Returns true if the set of slow clients has changed since the last call, in which case other
  /// sites are notified immediately.
  bool take_urgent() { return std::exchange(urgent_, false); }

  /// Adds all state that affects future behaviour to the digest.
  void add_to(StateDigest& digest) const;

 private:
  void set_slow(Client& client, bool slow);

  const Context& context_;
  ClientSessions& clients_;
  DataPlane& plane_;
  std::size_t sites_ = 0;  ///< number of sites in the current view
  bool urgent_ = false;
};

}  // namespace cohort::core
