#include "platform/core/client_deliveries.h"

#include <algorithm>

#include "platform/base/instrument.h"
#include "platform/base/small_vector.h"
#include "platform/core/client_sessions.h"
#include "platform/core/data_plane.h"
#include "platform/core/state_digest.h"
#include "platform/wire/record_stream.h"

namespace cohort::core {

namespace {

/// A local recipient of a message, and the first destination group that contains it.
struct LocalRecipient {
  ProcessId process;
  GroupId group;
  std::uint64_t view = 0;  ///< view number of `group`
};
using LocalRecipients = SmallVector<LocalRecipient, 4>;

LocalRecipients local_recipients(SiteLife self, const wire::Destinations& destinations,
                                 const GroupTable& table) {
  LocalRecipients recipients;
  const auto add = [&](ProcessId process, GroupId group, std::uint64_t view) {
    if (process.life() != self) return;
    const auto same = [process](const LocalRecipient& each) { return each.process == process; };
    if (std::any_of(recipients.begin(), recipients.end(), same)) return;
    recipients.push_back({process, group, view});
  };
  for (GroupId id : destinations.groups) {
    const Group* group = table.find(id);
    if (group == nullptr) continue;
    for (ProcessId member : group->members) add(member, id, group->view_number);
  }
  for (ProcessId process : destinations.processes) add(process, GroupId{}, 0);
  return recipients;
}

/// Returns true if the process is a member before or after the change.
bool concerns_member(const GroupChange& change, ProcessId process) {
  const auto& members = change.view.members;
  return std::find(members.begin(), members.end(), process) != members.end() ||
         std::any_of(change.departed.begin(), change.departed.end(),
                     [process](const auto& departed) { return departed.first == process; });
}

}  // namespace

void ClientDeliveries::welcome(Client& client) {
  const std::uint64_t report = plane_.flow().limits().report();
  clients_.send(client, wire::Welcome{client.process, site_view_, report, settles_ms()});
}

void ClientDeliveries::monitor(Client& client, const wire::Monitor& request) {
  if (!request.on) {
    client.monitored.erase(request.group);
    return;
  }
  if (!client.monitored.insert(request.group).second) return;
  const Group* group = plane_.table().find(request.group);
  if (group == nullptr) return;
  const std::vector<ProcessId>& members = group->members;
  if (std::find(members.begin(), members.end(), client.process) != members.end()) return;
  clients_.send(client, wire::View{plane_.table().view(request.group), {}, {}, settles_ms()});
}

void ClientDeliveries::on_messages(const wire::MessageId& first, std::uint64_t count,
                                   const Stream& stream, const GroupTable& table) {
  const wire::MessageHead& head = stream.find(first.number)->head;
  const wire::Destinations& destinations = head.destinations;
  for (const LocalRecipient& recipient : local_recipients(context_.self, destinations, table)) {
    Client* client = clients_.find(recipient.process);
    if (client == nullptr || client->closing) continue;
    wire::Deliver deliver;
    deliver.id = first;
    deliver.sender = head.sender;
    deliver.order = head.order;
    deliver.group = recipient.group;
    deliver.view = recipient.view;
    deliver.destinations = destinations;
    deliver.entry = head.entry;
    for (; deliver.id.number < first.number + count; ++deliver.id.number) {
      const ByteView payload = stream.find(deliver.id.number)->payload;
      if (destinations.groups.size() > 1 && COHORT_MUTANT("one_copy_a_group")) {
        send(*client, deliver, payload);
      }
      send(*client, deliver, payload);
    }
  }
}

void ClientDeliveries::on_gbcast(const wire::MessageId& id, const wire::Change& change,
                                 const Group& group) {
  for (ProcessId member : group.members) {
    Client* client = clients_.find(member);
    if (client == nullptr || client->closing) continue;
    wire::Deliver deliver;
    deliver.id = id;
    deliver.sender = change.process;
    deliver.order = wire::Order::kGlobal;
    deliver.group = change.group;
    deliver.view = group.view_number;
    deliver.destinations.groups = {change.group};
    deliver.entry = change.entry;
    send(*client, deliver, change.payload);
  }
}

void ClientDeliveries::send(Client& client, const wire::Deliver& deliver, ByteView payload) {
  backlog_.on_sent(client, wire::append_delivery(client.outgoing, deliver, payload,
                                                 plane_.flow().limits().part));
}

void ClientDeliveries::on_group_views(const std::vector<GroupChange>& changes) {
  for (const GroupChange& change : changes) {
    for (auto& [handle, client] : clients_.all()) {
      if (!client.process.valid() || client.closing) continue;
      if (!concerns_member(change, client.process) &&
          !client.monitored.contains(change.view.group)) {
        continue;
      }
      clients_.send(client, wire::View{change.view, change.joined, change.departed, settles_ms()});
    }
  }
}

void ClientDeliveries::on_site_view(const SiteViewChange& change) {
  site_view_ = change.view;
  settled_at_ = change.settled_at;
  for (ProcessId process : change.gone) {
    clients_.send_all(wire::ProcessGone{process, wire::Departure::kSiteFailed, settles_ms()});
  }
  on_group_views(change.groups);
  clients_.send_all(wire::Sites{change.view, change.joined, change.departed, settles_ms()});
}

std::uint64_t ClientDeliveries::settles_ms() const {
  const std::int64_t left = to_millis(settled_at_ - context_.now);
  return left > 0 ? static_cast<std::uint64_t>(left) + 1 : 0;
}

void ClientDeliveries::add_to(StateDigest& digest) const {
  // The digest treats all timestamps older than ten seconds as equal.
  digest.add_young(settled_at_, seconds(10));
  digest.add(site_view_);
}

}  // namespace cohort::core
