/// Handles client requests for logged groups: starting a log, adding checkpoints and reporting the
/// outcome of durable updates. DurableLog owns the logs.
/// Source: platform/core/durable.md.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "platform/wire/client_protocol.h"

namespace cohort::core {

struct Client;
class ClientChanges;
class ClientSessions;
class DataPlane;
class DurableLog;

class ClientLogs {
 public:
  ClientLogs(ClientSessions& clients, ClientChanges& changes, DataPlane& plane, DurableLog& log)
      : clients_(clients), changes_(changes), plane_(plane), log_(log) {}

  /// Starts logging the group for this client.
  void begin(Client& client, const wire::BeginLog& request);
  /// Appends one part of the client's initial checkpoint. The client becomes a logging member once
  /// the last part is on disk.
  void add_checkpoint(Client& client, wire::Checkpoint& request);
  void on_leaving(const Client& client, GroupId group);

  /// Returns true if there is capacity for another pending durable update.
  bool has_room() const;
  /// Returns true if the destination group has a logging member. Otherwise sends the client an
  /// error.
  bool may_be_durable(Client& client, const wire::Multicast& request);
  /// Tracks a sequenced durable update until on_outcome() is called for it.
  void await_outcome(const Client& client, const wire::MessageId& id, GroupId group);
  void on_outcome(const wire::MessageId& id, ProcessId sender, bool durable);

 private:
  void count_as_logger(Client& client, std::uint64_t token, GroupId group, const std::string& name,
                       std::optional<std::uint64_t> begun);

  ClientSessions& clients_;
  ClientChanges& changes_;
  DataPlane& plane_;
  DurableLog& log_;
};

}  // namespace cohort::core
