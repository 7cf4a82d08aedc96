#include "platform/core/client_backlog.h"

#include <algorithm>
#include <vector>

#include "platform/base/instrument.h"
#include "platform/base/limits.h"
#include "platform/core/client_sessions.h"
#include "platform/core/data_plane.h"
#include "platform/core/state_digest.h"
#include "platform/wire/checked_reasons.h"

namespace cohort::core {

void ClientBacklog::on_site_view(std::size_t members, std::size_t joined) {
  sites_ = members;
  // A joining site may send a full flow-control window before it is notified of slow clients.
  for (auto& [handle, client] : clients_.all()) client.unread.senders += joined;
}

void ClientBacklog::on_sent(Client& client, std::size_t bytes) {
  const FlowLimits& limits = plane_.flow().limits();
  // Clients do not report reads below the reporting threshold, so treat such a small backlog as
  // progress.
  if (client.unread.bytes <= limits.report()) note_progress(client);
  client.unread.bytes += bytes;
  if (!client.unread.slow && client.unread.bytes > limits.client_high_water) set_slow(client, true);
}

void ClientBacklog::on_consumed(Client& client, std::uint64_t bytes) {
  client.unread.bytes -= std::min<std::size_t>(client.unread.bytes, bytes);
  note_progress(client);
  const std::size_t low_water = plane_.flow().limits().client_high_water / 2;
  if (client.unread.slow && client.unread.bytes <= low_water) set_slow(client, false);
}

void ClientBacklog::note_progress(Client& client) const {
  client.unread.last_read = context_.now;
}

void ClientBacklog::allow_for_pause(Client& client, Duration pause) {
  client.unread.last_read += pause;
}

void ClientBacklog::forget(Client& client) {
  if (client.unread.slow) set_slow(client, false);
}

void ClientBacklog::set_slow(Client& client, bool slow) {
  COHORT_PROBE(slow ? "client.slow" : "client.caught_up");
  client.unread.slow = slow;
  client.unread.senders = sites_;
  urgent_ = true;
  std::vector<ProcessId> all;
  for (const auto& [handle, each] : clients_.all()) {
    // A Status frame can list only a limited number of slow clients. Any other slow client is
    // excluded when its queue fills up.
    if (each.unread.slow && all.size() < limits::kClientsPerSite) all.push_back(each.process);
  }
  plane_.flow().set_own_slow(std::move(all));
}

std::size_t ClientBacklog::cap_of(const Client& client) const {
  const std::size_t senders = client.unread.slow ? client.unread.senders : sites_;
  return plane_.flow().limits().client_cap(senders);
}

std::optional<std::string> ClientBacklog::exclusion_reason(const Client& client) const {
  const Duration timeout = plane_.flow().limits().slow_member;
  if (client.unread.bytes > cap_of(client)) {
    COHORT_PROBE("client.beyond_cap");
    return wire::kQueueFullReason;
  }
  if (client.unread.slow && context_.now - client.unread.last_read > timeout) {
    COHORT_PROBE("client.excluded_slow");
    return wire::kNotReadingReason + std::to_string(to_millis(timeout) / 1000) + " s";
  }
  return std::nullopt;
}

void ClientBacklog::add_to(StateDigest& digest) const {
  digest.add(sites_, urgent_);
}

}  // namespace cohort::core
