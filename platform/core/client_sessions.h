/// Manages a site's client sessions: connections, slots, process addresses and outgoing records.
/// Other components of the client port produce the records. A client that violates the protocol is
/// disconnected with an error message, without affecting other clients. Records are sent in a batch
/// at the end of each step.
/// Source: platform/core/clients.md.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "platform/core/client.h"
#include "platform/core/context.h"
#include "platform/core/process_numbers.h"
#include "platform/wire/client_protocol.h"

namespace cohort::core {

class ClientSessions {
 public:
  /// `operators` lists the user IDs that may change the plant.
  ClientSessions(Context& context, std::vector<std::uint32_t> operators, ProcessNumbers numbers)
      : context_(context), operators_(std::move(operators)), numbers_(numbers) {}

  /// Adds a client, and closes it immediately if no slot is free.
  Client& open(const ClientOpened& opened);
  /// Returns the client for `handle`, or null if it no longer exists.
  Client* find(ClientHandle handle);
  Client* find(ProcessId process);
  std::map<ClientHandle, Client>& all() { return clients_; }
  const std::map<ClientHandle, Client>& all() const { return clients_; }
  /// Sends a Goodbye with the reason and closes the connection, unless it is already closing.
  void close(Client& client, Errc code, std::string reason);
  void remove(ClientHandle handle);

  /// Assigns the client an address that no local process is using. Also skips addresses for which
  /// `in_use` is true, because other sites may still refer to their previous owners.
  void name(Client& client, const std::function<bool(ProcessId)>& in_use);
  /// Errors: kRefused if the client's user is not an operator of this site.
  Result<void> check_operator(const Client& client) const;
  /// Moves a client from an operator slot to an ordinary one. A client that joins a group is a
  /// service and would occupy the slot indefinitely. If no slot is free, closes the client and
  /// returns false.
  bool release_operator_slot(Client& client);

  void send(Client& client, const wire::ClientEvent& event);
  /// Sends an event to all clients that have completed the handshake.
  void send_all(const wire::ClientEvent& event);
  /// Records that a quiet multicast has been assigned a sequence number. hand_over() sends the
  /// acknowledgement along with other records, or after a short delay.
  void count_quiet(Client& client, std::size_t bytes);
  /// Emits one output effect for each client that has queued records. Call at the end of each step.
  void hand_over();

  /// Adds all state that affects future behaviour to the digest.
  void add_to(StateDigest& digest) const;

 private:
  void hand_over(Client& client);
  std::size_t slots_in_use(bool operators) const;
  /// Returns true if a slot is free, and records whether it is an operator slot.
  bool find_slot(Client& client) const;
  std::string describe_full_site() const;

  Context& context_;
  std::vector<std::uint32_t> operators_;
  ProcessNumbers numbers_;
  std::map<ClientHandle, Client> clients_;
  std::map<ProcessId, ClientHandle> processes_;
};

}  // namespace cohort::core
