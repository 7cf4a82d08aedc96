/// Sends messages, group views, site views and failures to local clients, in the order set by the
/// data plane.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "platform/core/context.h"
#include "platform/core/group_table.h"
#include "platform/core/stream.h"
#include "platform/wire/client_protocol.h"

namespace cohort::core {

struct Client;
class ClientBacklog;
class ClientSessions;
class DataPlane;
class StateDigest;

/// A new site view and its effects on clients.
struct SiteViewChange {
  wire::SiteView view;
  std::vector<SiteLife> joined;
  std::vector<std::pair<SiteLife, std::string>> departed;
  std::vector<GroupChange> groups;
  std::vector<ProcessId> gone;
  MonotonicTime settled_at{};  ///< time until which processes on removed sites may remain active
};

class ClientDeliveries {
 public:
  ClientDeliveries(const Context& context, ClientSessions& clients, ClientBacklog& backlog,
                   DataPlane& plane)
      : context_(context), clients_(clients), backlog_(backlog), plane_(plane) {}

  /// Sends the Welcome record that starts a session, once the client has been assigned an address.
  void welcome(Client& client);
  /// Subscribes the client to a group's views, or unsubscribes it.
  void monitor(Client& client, const wire::Monitor& request);

  void on_messages(const wire::MessageId& first, std::uint64_t count, const Stream& stream,
                   const GroupTable& table);
  void on_gbcast(const wire::MessageId& id, const wire::Change& change, const Group& group);
  void on_group_views(const std::vector<GroupChange>& changes);
  void on_site_view(const SiteViewChange& change);

  /// Adds all state that affects future behaviour to the digest.
  void add_to(StateDigest& digest) const;

 private:
  void send(Client& client, const wire::Deliver& deliver, ByteView payload);
  std::uint64_t settles_ms() const;

  const Context& context_;
  ClientSessions& clients_;
  ClientBacklog& backlog_;
  DataPlane& plane_;
  wire::SiteView site_view_;
  MonotonicTime settled_at_{};
};

}  // namespace cohort::core
