/// Handles change requests from local clients (create, join, leave, kill and GBCAST) and client
/// failures. Each change is submitted to the data plane, and the client receives a reply when it is
/// delivered. The client's later requests are blocked until the epoch containing the change opens,
/// so that no message overtakes the change.
/// Source: platform/core/epochs.md.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "platform/core/group_table.h"
#include "platform/core/input.h"
#include "platform/core/traffic.h"
#include "platform/wire/view_records.h"

namespace cohort::core {

struct Client;
class ClientSessions;
class DataPlane;
class StateDigest;

struct ClientChangeState {
  /// Change whose epoch must open before later requests can run.
  std::optional<wire::ChangeId> waits_for;
  bool is_known = false;  ///< true if other sites may hold references to the process
  bool failure_submitted = false;
};

class ClientChanges {
 public:
  ClientChanges(ClientSessions& clients, DataPlane& plane, Traffic& traffic)
      : clients_(clients), plane_(plane), traffic_(traffic) {}

  /// Submits a change for the client. The reply will carry `token`.
  void submit(Client& client, std::uint64_t token, wire::Change change);
  /// Records that the client has sent a message, so other sites may hold references to its process.
  static void note_sender(Client& client);
  /// Announces the failure of the client's process if other sites may hold references to it.
  void submit_failure(Client& client, wire::Departure reason);

  /// Unblocks the client that submitted `change` once this site starts sending in the epoch
  /// containing it.
  void on_epoch_open(const wire::ChangeId& change);
  /// Reports the ID and recipients of an ordered GBCAST to its sender, if the sender is local.
  void on_gbcast(const wire::ChangeId& change, const wire::MessageId& id,
                 const std::vector<ProcessId>& recipients);
  void on_delivered(const wire::Change& change, const ChangeOutcome& outcome);

  /// Adds all state that affects future behaviour to the digest.
  void add_to(StateDigest& digest) const;

 private:
  struct PendingRequest {
    ClientHandle client;
    std::uint64_t token = 0;
  };

  ClientSessions& clients_;
  DataPlane& plane_;
  Traffic& traffic_;
  std::map<wire::ChangeId, PendingRequest> pending_;  ///< changes awaiting delivery
};

}  // namespace cohort::core
