/// Decides when multicasts from local clients may be sequenced, and forwards large ones in
/// fragments as their parts arrive. The data plane assigns the sequence numbers and sends the
/// messages.
/// Source: platform/core/flow.md, "Large messages".
#pragma once

#include <cstdint>
#include <memory>

#include "platform/core/context.h"
#include "platform/core/fragments.h"
#include "platform/core/traffic.h"
#include "platform/wire/client_protocol.h"

namespace cohort::core {

struct Client;
class ClientChanges;
class ClientLogs;
class ClientSessions;
class DataPlane;

struct IncomingMulticast {
  std::shared_ptr<LargeSend> large;  ///< large multicast whose parts are still arriving
  MonotonicTime part_at{};           ///< arrival time of the latest part
};

class ClientMulticasts {
 public:
  ClientMulticasts(const Context& context, ClientSessions& clients, ClientChanges& changes,
                   ClientLogs& logs, DataPlane& plane, Traffic& traffic)
      : context_(context),
        clients_(clients),
        changes_(changes),
        logs_(logs),
        plane_(plane),
        traffic_(traffic) {}

  /// Moves a large multicast out of `request` and starts collecting its parts. Returns null and
  /// leaves `request` unchanged if it fits in one frame.
  std::shared_ptr<LargeSend> receive_large(Client& client, wire::Multicast& request) const;
  void on_part(Client& client, const wire::MulticastPart& part);

  /// Assigns a sequence number to the multicast or rejects it. Returns false if it must be retried
  /// later. Modifies only the payload of `request`.
  bool start(Client& client, wire::Multicast& request);
  bool start(Client& client, const std::shared_ptr<LargeSend>& large);
  /// Discards a large multicast whose client has disconnected.
  void drop(Client& client, const std::shared_ptr<LargeSend>& large);

  /// Returns true if the client has stalled during a large multicast, which would otherwise hold
  /// shared buffer space forever.
  bool has_stalled(const Client& client) const;
  /// Extends the deadline for the next message part by the length of this site's pause.
  static void allow_for_pause(Client& client, Duration pause);

 private:
  void report_number(Client& client, std::uint64_t token, const wire::MessageId& id,
                     std::vector<ProcessId> recipients);

  const Context& context_;
  ClientSessions& clients_;
  ClientChanges& changes_;
  ClientLogs& logs_;
  DataPlane& plane_;
  Traffic& traffic_;
};

}  // namespace cohort::core
