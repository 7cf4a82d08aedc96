/// Queues each client's requests and executes them in order. A multicast is blocked until it can be
/// assigned a sequence number. Requests that follow a change are blocked until the change's epoch
/// opens. Also handles flush requests.
/// Source: platform/core/clients.md.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <vector>

#include "platform/core/fragments.h"
#include "platform/wire/client_protocol.h"
#include "platform/wire/peer_protocol.h"

namespace cohort::core {

struct Client;
class ClientChanges;
class ClientLogs;
class ClientMulticasts;
class ClientSessions;
class DataPlane;

struct RequestQueue {
  struct Request {
    wire::ClientRequest request;
    std::size_t bytes = 0;
    std::shared_ptr<LargeSend> large;  ///< large multicast moved out of `request`, if any
    /// Small multicasts that follow `request` and differ from it only in token and payload. Each is
    /// encoded as its token, the length of its record, and its payload.
    Bytes repeats = {};
    std::size_t repeats_read = 0;  ///< bytes of `repeats` that have been moved into `request`
  };
  /// A pending flush, and the position that all destinations must reach to complete it.
  struct Flush {
    std::uint64_t token = 0;
    std::uint64_t view = 0;
    wire::SiteVector vector;
    std::uint64_t place = 0;  ///< position in the total order
  };

  std::deque<Request> waiting;
  std::size_t bytes = 0;
  std::vector<Flush> flushes;
};

class ClientRequests {
 public:
  ClientRequests(ClientSessions& clients, ClientChanges& changes, ClientLogs& logs,
                 ClientMulticasts& multicasts, DataPlane& plane)
      : clients_(clients), changes_(changes), logs_(logs), multicasts_(multicasts), plane_(plane) {}

  /// Queues a request. Disconnects the client if the request exceeds its flow-control window.
  /// `request` may be moved from.
  void add(Client& client, wire::ClientRequest& request, std::size_t bytes);
  /// Executes queued requests until one has to wait.
  void pump(Client& client);
  void complete_flushes(Client& client);
  void clear(Client& client);

 private:
  /// Returns false if the request has to wait.
  bool start(Client& client, RequestQueue::Request& next);
  void start_change(Client& client, const wire::ClientRequest& request);
  void start_flush(Client& client, std::uint64_t token);

  ClientSessions& clients_;
  ClientChanges& changes_;
  ClientLogs& logs_;
  ClientMulticasts& multicasts_;
  DataPlane& plane_;
};

}  // namespace cohort::core
