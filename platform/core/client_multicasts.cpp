#include "platform/core/client_multicasts.h"

#include <utility>

#include "platform/base/instrument.h"
#include "platform/base/limits.h"
#include "platform/core/client_logs.h"
#include "platform/core/client_sessions.h"
#include "platform/core/data_plane.h"

namespace cohort::core {

std::shared_ptr<LargeSend> ClientMulticasts::receive_large(Client& client,
                                                           wire::Multicast& request) const {
  const std::size_t total = request.payload.size() + request.rest;
  const bool global = request.order == wire::Order::kGlobal;
  if (global || (request.rest == 0 && total <= plane_.flow().limits().part)) return nullptr;
  auto large = std::make_shared<LargeSend>();
  large->sender = client.process;
  large->total = total;
  request.rest = 0;
  large->request = std::move(request);
  if (!large->complete()) client.incoming.large = large;
  client.incoming.part_at = context_.now;
  return large;
}

void ClientMulticasts::on_part(Client& client, const wire::MulticastPart& part) {
  const std::shared_ptr<LargeSend> large = client.incoming.large;
  if (!large || large->request.token != part.token || part.data.empty() ||
      part.data.size() > large->missing()) {
    return clients_.close(client, Errc::kMalformed,
                          "received a part that does not match a multicast in progress");
  }
  Bytes& payload = large->request.payload;
  payload.insert(payload.end(), part.data.begin(), part.data.end());
  client.incoming.part_at = context_.now;
  if (large->complete()) client.incoming.large.reset();
  if (large->begun) {
    clients_.send(client, wire::PartsTaken{part.token, part.data.size()});
  } else if (payload.size() > limits::kUntakenPartsBytes + limits::kPartBytes) {
    clients_.close(client, Errc::kLimit, "the client exceeded its window for multicast parts");
  }
}

bool ClientMulticasts::start(Client& client, wire::Multicast& request) {
  if (!plane_.may_send(request, request.payload.size())) return false;
  ClientChanges::note_sender(client);
  if (request.order == wire::Order::kGlobal) {
    wire::Change change;
    change.kind = wire::ChangeKind::kGlobal;
    change.process = client.process;
    change.group = request.destinations.groups.front();
    change.entry = request.entry;
    change.payload = std::move(request.payload);
    changes_.submit(client, request.token, std::move(change));
    return true;
  }
  const bool durable = request.safety == wire::Safety::kDurable;
  if (durable && !logs_.has_room()) return false;
  if (durable && !logs_.may_be_durable(client, request)) return true;
  if (request.quiet) clients_.count_quiet(client, request.payload.size());
  traffic_.count(request.order, request.payload.size());
  NumberedMulticast numbered = plane_.send(client.process, request);
  if (durable) logs_.await_outcome(client, numbered.id, request.destinations.groups.front());
  if (!request.quiet)
    report_number(client, request.token, numbered.id, std::move(numbered.recipients));
  return true;
}

bool ClientMulticasts::start(Client& client, const std::shared_ptr<LargeSend>& large) {
  FragmentSender& fragments = plane_.fragments();
  if (!large->begun) {
    // Do not reserve buffer space for a message that is blocked by a slow member or site.
    if (!plane_.may_send(large->request, 0)) return false;
    if (!fragments.room_for(large->total)) {
      COHORT_PROBE("client.large_waits_for_room");
      return false;
    }
    const std::size_t came = large->request.payload.size();
    fragments.begin(large);
    if (!client.closing && !large->complete()) {
      clients_.send(client, wire::PartsTaken{large->request.token, came});
    }
  }
  if (!plane_.ready(*large) || !plane_.may_send(large->request, large->total)) return false;
  const bool durable = large->request.safety == wire::Safety::kDurable;
  if (durable && !logs_.has_room()) return false;
  if (durable && !logs_.may_be_durable(client, large->request)) {
    fragments.drop(*large);
    return true;
  }
  ClientChanges::note_sender(client);
  const std::uint64_t token = large->request.token;
  const GroupId group = durable ? large->request.destinations.groups.front() : GroupId{};
  traffic_.count(large->request.order, large->total);
  NumberedMulticast numbered = plane_.send(*large);
  if (durable) logs_.await_outcome(client, numbered.id, group);
  report_number(client, token, numbered.id, std::move(numbered.recipients));
  return true;
}

void ClientMulticasts::report_number(Client& client, std::uint64_t token, const wire::MessageId& id,
                                     std::vector<ProcessId> recipients) {
  if (client.closing) return;
  clients_.send(client, wire::Sent{token, Errc::kOk, {}, id, std::move(recipients)});
}

void ClientMulticasts::drop(Client& client, const std::shared_ptr<LargeSend>& large) {
  if (large->begun) plane_.fragments().drop(*large);
  if (client.incoming.large == large) client.incoming.large.reset();
}

bool ClientMulticasts::has_stalled(const Client& client) const {
  const IncomingMulticast& incoming = client.incoming;
  if (!incoming.large || !incoming.large->begun) return false;
  return context_.now - incoming.part_at > plane_.flow().limits().slow_member;
}

void ClientMulticasts::allow_for_pause(Client& client, Duration pause) {
  client.incoming.part_at += pause;
}

}  // namespace cohort::core
