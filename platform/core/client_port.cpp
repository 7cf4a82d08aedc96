#include "platform/core/client_port.h"

#include <algorithm>
#include <utility>

#include "platform/base/instrument.h"
#include "platform/base/limits.h"
#include "platform/core/data_plane.h"
#include "platform/core/durable_log.h"
#include "platform/core/state_digest.h"
#include "platform/wire/client_limits.h"
#include "platform/wire/record_stream.h"
#include "platform/wire/workstation_protocol.h"

namespace cohort::core {

using wire::ClientRequest;

namespace {

bool is_for_one_group(const wire::Destinations& destinations) {
  return destinations.groups.size() == 1 && destinations.processes.empty();
}

/// The rule of the client protocol that a multicast breaks. Empty: it breaks none.
std::string fault_in(const wire::Multicast& request) {
  const bool global = request.order == wire::Order::kGlobal;
  const bool durable = request.safety == wire::Safety::kDurable;
  const bool to_one_group = is_for_one_group(request.destinations);
  if (durable && (request.order != wire::Order::kTotal || !to_one_group)) {
    return "a durable multicast must be an ABCAST to exactly one group";
  }
  if (global && !to_one_group) return "a GBCAST must be sent to exactly one group";
  if (request.quiet && (global || request.rest > 0)) {
    return "a GBCAST or a large multicast cannot be quiet";
  }
  if (global && request.rest > 0) return "the GBCAST exceeds the size limit";
  if (request.payload.size() + request.rest > limits::kPayloadBytes) {
    return "the payload exceeds the size limit";
  }
  return {};
}

/// The rule of the client protocol that a request breaks. Empty: it breaks none.
std::string fault_in(const ClientRequest& request) {
  if (const auto* multicast = std::get_if<wire::Multicast>(&request)) return fault_in(*multicast);
  const auto* create = std::get_if<wire::CreateGroup>(&request);
  const auto* join = std::get_if<wire::JoinGroup>(&request);
  if (join != nullptr && join->credentials.size() > limits::kCredentialBytes) {
    return "credentials are too long";
  }
  const bool has_no_name =
      (create != nullptr && create->name.empty()) || (join != nullptr && join->name.empty());
  return has_no_name ? "the group name must not be empty" : "";
}

/// What a client of a witness may ask.
bool is_for_witness(const ClientRequest& request) {
  return std::holds_alternative<wire::Inspect>(request) ||
         std::holds_alternative<wire::Lookup>(request) ||
         std::holds_alternative<wire::Monitor>(request) ||
         std::holds_alternative<wire::ChangePlant>(request) ||
         std::holds_alternative<wire::Consumed>(request);
}

}  // namespace

ClientPort::ClientPort(Context& context, DataPlane& plane, Sessions& sites, DurableLog& durable,
                       std::vector<std::uint32_t> operators, ProcessNumbers numbers,
                       Services services)
    : context_(context),
      plane_(plane),
      durable_(durable),
      inspect_(std::move(services.inspect)),
      clients_(context, std::move(operators), numbers),
      backlog_(context, clients_, plane),
      changes_(clients_, plane, traffic_),
      logs_(clients_, changes_, plane, durable),
      multicasts_(context, clients_, changes_, logs_, plane, traffic_),
      requests_(clients_, changes_, logs_, multicasts_, plane),
      deliveries_(context, clients_, backlog_, plane),
      transfers_(context, clients_, backlog_, sites, traffic_, std::move(services.to_daemon)),
      operators_(clients_, std::move(services.plant)) {}

void ClientPort::on_opened(const ClientOpened& opened) {
  backlog_.note_progress(clients_.open(opened));
}

void ClientPort::on_frame(const ClientFrame& frame) {
  Client* const client = clients_.find(frame.client);
  if (client == nullptr) return;
  ByteView records = frame.records;
  Bytes spare;
  while (!client->closing && !records.empty()) {
    const auto record = wire::take_record(records);
    if (!record) return clients_.close(*client, Errc::kMalformed, "incomplete record");
    if (record->size() > limits::kFrameBytes) {
      return clients_.close(*client, Errc::kLimit,
                            "the record exceeds " + std::to_string(limits::kFrameBytes) + " bytes");
    }
    auto request = wire::decode_client_request(*record, spare);
    if (!request) {
      COHORT_PROBE("client.garbage");
      return clients_.close(*client, Errc::kMalformed, "malformed record: " + request.error().text);
    }
    take(*client, *request, record->size());
    if (auto* multicast = std::get_if<wire::Multicast>(&*request)) spare.swap(multicast->payload);
  }
}

void ClientPort::take(Client& client, ClientRequest& request, std::size_t bytes) {
  if (const auto* hello = std::get_if<wire::Hello>(&request)) return take_hello(client, *hello);
  if (client.hello && take_before_welcome(client, request)) return;
  if (!client.process.valid()) {
    return clients_.close(client, Errc::kMalformed,
                          "request received before the handshake completed");
  }
  if (!is_legal(client, request)) return;
  const bool joins = std::holds_alternative<wire::JoinGroup>(request) ||
                     std::holds_alternative<wire::CreateGroup>(request);
  if (joins && !clients_.release_operator_slot(client)) return;
  if (!take_at_once(client, request)) requests_.add(client, request, bytes);
}

void ClientPort::take_hello(Client& client, const wire::Hello& hello) {
  if (client.hello) return clients_.close(client, Errc::kMalformed, "duplicate hello");
  if (hello.version != wire::kClientProtocolVersion) {
    return clients_.close(client, Errc::kVersion,
                          "the client uses protocol version " + std::to_string(hello.version) +
                              ", but the daemon uses " +
                              std::to_string(wire::kClientProtocolVersion));
  }
  client.hello = true;
  client.program = hello.program;
  if (hello.program.starts_with(wire::kWorkstationProgram)) {
    constexpr std::uint32_t kNoUser = 0xffffffff;
    client.user = kNoUser;
    if (!clients_.release_operator_slot(client)) return;
  }
  if (serving_) welcome(client);
}

/// A site that cannot serve has to be able to say why, and an operator may have to force a view.
bool ClientPort::take_before_welcome(Client& client, const ClientRequest& request) {
  if (const auto* question = std::get_if<wire::Inspect>(&request)) {
    wire::Message answer = question->what == wire::kRestOfAnswer
                               ? long_answers_.next_part(client.handle, question->argument)
                               : long_answers_.begin(client.handle, *question, inspect_(*question));
    clients_.send(client, wire::Inspection{question->token, std::move(answer)});
    return true;
  }
  if (const auto* force = std::get_if<wire::ForceForm>(&request)) {
    operators_.force_view(client, *force);
    return true;
  }
  return false;
}

bool ClientPort::take_at_once(Client& client, const ClientRequest& request) {
  if (const auto* lookup = std::get_if<wire::Lookup>(&request)) {
    look_up(client, *lookup);
  } else if (const auto* monitor = std::get_if<wire::Monitor>(&request)) {
    deliveries_.monitor(client, *monitor);
  } else if (const auto* change = std::get_if<wire::ChangePlant>(&request)) {
    operators_.change_plant(client, *change);
  } else if (const auto* consumed = std::get_if<wire::Consumed>(&request)) {
    backlog_.on_consumed(client, consumed->bytes);
  } else if (const auto* direct = std::get_if<wire::Direct>(&request)) {
    transfers_.send(client, *direct);
  } else if (const auto* part = std::get_if<wire::MulticastPart>(&request)) {
    multicasts_.on_part(client, *part);
  } else {
    return false;
  }
  return true;
}

bool ClientPort::is_legal(Client& client, const ClientRequest& request) {
  if (witness_ && !is_for_witness(request)) {
    clients_.close(
        client, Errc::kRefused,
        "this site is a witness and cannot host groups or send messages; use another site");
    return false;
  }
  std::string fault = fault_in(request);
  if (fault.empty()) return true;
  clients_.close(client, Errc::kMalformed, std::move(fault));
  return false;
}

void ClientPort::look_up(Client& client, const wire::Lookup& request) {
  const auto id = plane_.table().find(request.name);
  wire::LookupDone done{request.token, id ? Errc::kOk : Errc::kUnknownGroup, {}};
  if (id) done.view = plane_.table().view(*id);
  clients_.send(client, done);
}

void ClientPort::welcome(Client& client) {
  // If a group still lists a process, or its end has not been announced, other sites take it for
  // alive.
  clients_.name(client, [this](ProcessId process) {
    const auto& owed = plane_.epochs().owed();
    return !plane_.table().groups_of(process).empty() ||
           std::any_of(owed.begin(), owed.end(),
                       [process](const wire::Change& change) { return change.process == process; });
  });
  deliveries_.welcome(client);
}

void ClientPort::on_gone(ClientHandle handle) {
  Client* const client = clients_.find(handle);
  if (client == nullptr) return;
  if (client->process.valid()) {
    client->closing = true;
    // What the client sent before it ended is numbered, if that needs no wait.
    if (serving_) requests_.pump(*client);
    changes_.submit_failure(*client, wire::Departure::kProcessFailed);
    backlog_.forget(*client);
    durable_.on_member_gone(client->process);
  }
  requests_.clear(*client);
  long_answers_.on_gone(handle);
  clients_.remove(handle);
}

void ClientPort::on_agreed(const wire::MessageId& id, const StreamEntry& entry,
                           const GroupTable& table) {
  durable_.on_agreed(id, entry, table);
}

void ClientPort::on_messages(const wire::MessageId& first, std::uint64_t count,
                             const Stream& stream, const GroupTable& table) {
  const StreamEntry& entry = *stream.find(first.number);
  if (entry.head.safety == wire::Safety::kDurable) durable_.on_delivered(first, entry, table);
  deliveries_.on_messages(first, count, stream, table);
}

void ClientPort::on_switch(const wire::Opening& opening) {
  for (const wire::Change& change : opening.changes) {
    changes_.on_epoch_open(change.id);
    if (change.kind != wire::ChangeKind::kProcessFailed) continue;
    if (Client* client = clients_.find(change.process)) {
      COHORT_PROBE("client.silenced");
      requests_.clear(*client);  // a process that has been removed sends no more messages
    }
  }
}

void ClientPort::on_change(const wire::Change& change, const ChangeOutcome& outcome,
                           std::uint64_t view, const GroupTable& table) {
  if (outcome.gone) clients_.send_all(wire::ProcessGone{*outcome.gone, change.reason});
  deliveries_.on_group_views(outcome.views);
  if (change.kind == wire::ChangeKind::kGlobal && outcome.code == Errc::kOk) {
    // The number of a GBCAST has its top bit set, so it differs from all numbers of streams.
    const wire::MessageId id{change.id.origin, view, (std::uint64_t{1} << 63) | change.id.number};
    const Group& group = *table.find(change.group);
    changes_.on_gbcast(change.id, id, group.members);
    deliveries_.on_gbcast(id, change, group);
  }
  for (ProcessId process : outcome.killed) {
    if (Client* client = clients_.find(process)) {
      clients_.close(*client, Errc::kClosed, "its group was killed");
    }
  }
  changes_.on_delivered(change, outcome);
}

void ClientPort::on_epoch(std::uint64_t epoch, const GroupTable& table) {
  durable_.on_epoch(epoch, table);
}

void ClientPort::on_table(std::uint64_t epoch, const GroupTable& table) {
  durable_.on_table(epoch, table);
}

void ClientPort::on_site_view(const SiteViewChange& change) {
  backlog_.on_site_view(change.view.members.size(), change.joined.size());
  deliveries_.on_site_view(change);
}

void ClientPort::set_serving(bool serving) {
  if (serving_ == serving) return;
  serving_ = serving;
  COHORT_PROBE(serving ? "client.serving_again" : "client.not_serving");
  clients_.send_all(wire::Serving{serving});
  if (!serving) return;
  for (auto& [handle, client] : clients_.all()) {
    backlog_.note_progress(client);  // while the site did not serve, the client could not read
    if (client.hello && !client.process.valid() && !client.closing) welcome(client);
  }
}

void ClientPort::pump() {
  allow_for_own_pause();
  for (auto& [handle, client] : clients_.all()) {
    if (client.closing) continue;
    if (serving_) {
      requests_.pump(client);
      requests_.complete_flushes(client);
      if (client.closing) continue;
      if (auto reason = backlog_.exclusion_reason(client)) exclude(client, std::move(*reason));
    }
    if (client.closing || !multicasts_.has_stalled(client)) continue;
    COHORT_PROBE("client.parts_stopped");
    exclude(client, "the client stalled during a large multicast");
  }
}

/// While this site itself stood still, its clients' reports waited. That time is not theirs.
void ClientPort::allow_for_own_pause() {
  constexpr Duration kPause = 3 * limits::kHeartbeatPeriod;
  const MonotonicTime before = std::exchange(pumped_, context_.now);
  if (before == MonotonicTime{} || context_.now - before < kPause) return;
  COHORT_PROBE("client.own_pause_credited");
  for (auto& [handle, client] : clients_.all()) {
    ClientBacklog::allow_for_pause(client, context_.now - before);
    ClientMulticasts::allow_for_pause(client, context_.now - before);
  }
}

/// The client's failure is announced at once, because a process that is stopped may never close its
/// link.
void ClientPort::exclude(Client& client, std::string reason) {
  changes_.submit_failure(client, wire::Departure::kSlow);
  backlog_.forget(client);
  requests_.clear(client);
  clients_.close(client, Errc::kLimit, std::move(reason));
}

void ClientPort::close_all(const std::string& reason) {
  for (auto& [handle, client] : clients_.all()) clients_.close(client, Errc::kClosed, reason);
}

Result<void> ClientPort::check_operator(ProcessId process) {
  const Client* client = clients_.find(process);
  if (client == nullptr)
    return make_error(Errc::kRefused, "the requesting process has disconnected");
  return clients_.check_operator(*client);
}

ClientPort::Held ClientPort::held() const {
  Held most;
  for (const auto& [handle, client] : clients_.all()) {
    if (client.closing) continue;
    if (client.unread.bytes >= most.unread) {
      most.unread = client.unread.bytes;
      most.cap = backlog_.cap_of(client);
    }
    most.queued = std::max(most.queued, client.requests.bytes);
  }
  return most;
}

void ClientPort::add_to(StateDigest& digest) const {
  digest.add(clients_, backlog_, changes_, deliveries_, operators_, serving_, pumped_);
}

}  // namespace cohort::core
