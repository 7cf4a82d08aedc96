#include "platform/core/client_requests.h"

#include <utility>

#include "platform/base/instrument.h"
#include "platform/base/limits.h"
#include "platform/core/client_logs.h"
#include "platform/core/client_sessions.h"
#include "platform/core/data_plane.h"
#include "platform/wire/codec.h"

namespace cohort::core {

namespace {

/// Appends the multicast to the repeats of the last request. Returns false if it is no repeat.
bool append_repeat(RequestQueue::Request& last, const wire::Multicast& next, std::size_t bytes) {
  const auto* first = std::get_if<wire::Multicast>(&last.request);
  // Repeats are freed together, so a request that is never finished must not keep growing.
  if (first == nullptr || last.large || last.repeats.size() >= limits::kFrameBytes ||
      // NOLINTNEXTLINE(clang-analyzer-cplusplus.Move): only a large multicast is moved from.
      next.payload.size() > kMaxPackedPayloadBytes) {
    return false;
  }
  if (next.order != first->order || next.safety != first->safety || next.entry != first->entry ||
      next.quiet != first->quiet || next.reply != first->reply ||
      next.destinations != first->destinations) {
    return false;
  }
  wire::Encoder out(std::move(last.repeats));
  out.varint(next.token);
  out.varint(bytes);
  out.bytes(next.payload);
  last.repeats = out.take();
  return true;
}

/// Replaces a finished request by its next repeat. Returns false if there is none.
bool load_repeat(RequestQueue::Request& request) {
  if (request.repeats_read == request.repeats.size()) return false;
  auto& multicast = std::get<wire::Multicast>(request.request);
  wire::Decoder in(ByteView(request.repeats).subspan(request.repeats_read));
  multicast.token = in.varint();
  request.bytes = in.varint();
  const ByteView payload = in.bytes(kMaxPackedPayloadBytes);
  // The memory of a large payload must not end up in a stream with a small one.
  if (multicast.payload.capacity() > kMaxPackedPayloadBytes) multicast.payload = Bytes();
  multicast.payload.assign(payload.begin(), payload.end());
  request.repeats_read = request.repeats.size() - in.left();
  return true;
}

}  // namespace

void ClientRequests::add(Client& client, wire::ClientRequest& request, std::size_t bytes) {
  if (client.incoming.large) {
    return clients_.close(client, Errc::kMalformed,
                          "request received between the parts of a multicast");
  }
  client.requests.bytes += bytes;
  if (client.requests.bytes > 2 * limits::kUnnumberedBytesPerClient) {
    return clients_.close(client, Errc::kLimit, "the client exceeded its send window");
  }
  std::deque<RequestQueue::Request>& waiting = client.requests.waiting;
  std::shared_ptr<LargeSend> large;
  if (auto* multicast = std::get_if<wire::Multicast>(&request)) {
    large = multicasts_.receive_large(client, *multicast);
    if (!large && !waiting.empty() && append_repeat(waiting.back(), *multicast, bytes)) return;
  }
  waiting.emplace_back(std::move(request), bytes, std::move(large));
}

void ClientRequests::pump(Client& client) {
  if (COHORT_BUGGIFY("client.number_later")) return;
  RequestQueue& queue = client.requests;
  while (!queue.waiting.empty() && !client.changes.waits_for) {
    if (!start(client, queue.waiting.front())) return;
    queue.bytes -= queue.waiting.front().bytes;
    if (!load_repeat(queue.waiting.front())) queue.waiting.pop_front();
  }
}

void ClientRequests::clear(Client& client) {
  for (const RequestQueue::Request& request : client.requests.waiting) {
    if (request.large) multicasts_.drop(client, request.large);
  }
  client.requests.waiting.clear();
  client.requests.bytes = 0;
}

bool ClientRequests::start(Client& client, RequestQueue::Request& next) {
  if (next.large) return multicasts_.start(client, next.large);
  if (auto* multicast = std::get_if<wire::Multicast>(&next.request)) {
    return multicasts_.start(client, *multicast);
  }
  if (const auto* log = std::get_if<wire::BeginLog>(&next.request)) {
    logs_.begin(client, *log);
  } else if (auto* checkpoint = std::get_if<wire::Checkpoint>(&next.request)) {
    logs_.add_checkpoint(client, *checkpoint);
  } else if (const auto* flush = std::get_if<wire::Flush>(&next.request)) {
    start_flush(client, flush->token);
  } else {
    start_change(client, next.request);
  }
  return true;
}

void ClientRequests::start_change(Client& client, const wire::ClientRequest& request) {
  wire::Change change;
  change.process = client.process;
  if (const auto* create = std::get_if<wire::CreateGroup>(&request)) {
    change.kind = wire::ChangeKind::kCreate;
    change.name = create->name;
    changes_.submit(client, create->token, std::move(change));
  } else if (const auto* join = std::get_if<wire::JoinGroup>(&request)) {
    change.kind = wire::ChangeKind::kJoin;
    change.name = join->name;
    change.create = join->create;
    change.payload = join->credentials;
    changes_.submit(client, join->token, std::move(change));
  } else if (const auto* leave = std::get_if<wire::LeaveGroup>(&request)) {
    logs_.on_leaving(client, leave->group);
    change.kind = wire::ChangeKind::kLeave;
    change.group = leave->group;
    changes_.submit(client, leave->token, std::move(change));
  } else if (const auto* kill = std::get_if<wire::KillGroup>(&request)) {
    change.kind = wire::ChangeKind::kKillGroup;
    change.group = kill->group;
    change.reason = wire::Departure::kKilled;
    changes_.submit(client, kill->token, std::move(change));
  }
}

void ClientRequests::start_flush(Client& client, std::uint64_t token) {
  COHORT_PROBE("client.flush_begun");
  plane_.flush_all();
  const Multicast& multicast = plane_.multicast();
  RequestQueue::Flush flush{token, plane_.view(), multicast.named(), plane_.order().passed()};
  flush.vector[multicast.rank()] = multicast.stream(multicast.rank()).received();
  client.requests.flushes.push_back(std::move(flush));
}

void ClientRequests::complete_flushes(Client& client) {
  std::erase_if(client.requests.flushes, [&](const RequestQueue::Flush& flush) {
    const bool view_closed = flush.view != plane_.view();
    if (view_closed) COHORT_PROBE("client.flushed_by_view");
    if (!view_closed && !COHORT_MUTANT("flush_returns_early") &&
        !plane_.stability().all_hold(flush.vector, flush.place)) {
      return false;
    }
    COHORT_PROBE("client.flushed");
    clients_.send(client, wire::FlushDone{flush.token});
    return true;
  });
}

}  // namespace cohort::core
