#include "platform/tools/pending_requests.h"

#include <algorithm>

#include "platform/base/assert.h"
#include "platform/base/instrument.h"
#include "platform/base/limits.h"
#include "platform/wire/codec.h"

namespace cohort::tools {

namespace {

/// A holder is overloaded if it has this many requests, and a quarter, more than another member.
/// The margin keeps resources from moving with random fluctuations.
constexpr std::size_t kLoadMargin = 16;

bool is_member(const std::vector<ProcessId>& members, ProcessId process) {
  return std::find(members.begin(), members.end(), process) != members.end();
}

void write(wire::Encoder& out, const std::vector<ProcessId>& processes) {
  out.varint(processes.size());
  for (const ProcessId process : processes) out.process(process);
}

std::vector<ProcessId> read_processes(wire::Decoder& in) {
  std::vector<ProcessId> processes;
  const std::size_t count = in.count(limits::kMembersPerGroup);
  for (std::size_t i = 0; i < count; ++i) processes.push_back(in.process());
  return processes;
}

void write(wire::Encoder& out, const PendingRequest& pending) {
  const client::Delivery& request = pending.request;
  out.site_life(request.id.origin);
  out.varint(request.id.view);
  out.varint(request.id.number);
  out.process(request.sender);
  out.u8(static_cast<std::uint8_t>(request.order));
  out.group(request.group);
  out.text(request.view.name);
  out.varint(request.view.number);
  write(out, request.view.members);
  out.u8(request.entry);
  out.varint(request.call);
  out.bytes(request.message.encode());
  write(out, pending.participants);
  out.process(pending.coordinator);
  out.varint(pending.takeovers);
  out.process(pending.failed);
}

PendingRequest read_pending(wire::Decoder& in) {
  PendingRequest pending;
  client::Delivery& request = pending.request;
  request.id.origin = in.site_life();
  request.id.view = in.varint();
  request.id.number = in.varint();
  request.sender = in.process();
  request.order = static_cast<client::Order>(in.u8());
  request.group = in.group();
  request.view.group = request.group;
  request.view.name = in.text(limits::kNameBytes);
  request.view.number = in.varint();
  request.view.members = read_processes(in);
  request.entry = in.u8();
  request.call = in.varint();
  auto message = wire::Message::decode(in.bytes(limits::kPayloadBytes));
  if (message) {
    request.message = std::move(*message);
  } else {
    in.fail(message.error().text);
  }
  request.destinations.groups.push_back(request.group);
  pending.participants = read_processes(in);
  pending.coordinator = in.process();
  pending.takeovers = static_cast<std::uint32_t>(in.varint());
  pending.failed = in.process();
  return pending;
}

}  // namespace

ProcessId pick_coordinator(ProcessId caller, const std::vector<ProcessId>& candidates) {
  COHORT_ASSERT(!candidates.empty(), "there must be at least one candidate for coordinator");
  for (const ProcessId candidate : candidates) {
    if (candidate.site() == caller.site()) return candidate;
  }
  return candidates[caller.site().value % candidates.size()];
}

std::string PendingRequests::resource_of(const PendingRequest& pending) const {
  return affinity_.resource_of ? affinity_.resource_of(pending.request) : std::string();
}

ProcessId PendingRequests::select(const std::string& resource, ProcessId holder,
                                  const std::vector<ProcessId>& candidates) const {
  const auto busy = resources_.find(resource);
  if (busy != resources_.end()) return busy->second.coordinator;
  const auto load = [this](ProcessId member) {
    return loads_.contains(member) ? loads_.at(member) : 0;
  };
  const ProcessId least = *std::ranges::min_element(candidates, {}, load);
  return load(holder) >= load(least) + (load(least) / 4) + kLoadMargin ? least : holder;
}

void PendingRequests::index(const PendingRequest& pending) {
  const std::string name = resource_of(pending);
  if (name.empty()) return;
  Resource& resource = resources_[name];
  resource.coordinator = pending.coordinator;
  ++resource.requests;
  ++loads_[pending.coordinator];
}

void PendingRequests::unindex(const PendingRequest& pending) {
  const std::string name = resource_of(pending);
  if (name.empty()) return;
  if (--resources_.at(name).requests == 0) resources_.erase(name);
  if (--loads_.at(pending.coordinator) == 0) loads_.erase(pending.coordinator);
}

void PendingRequests::clear() {
  requests_.clear();
  resources_.clear();
  loads_.clear();
}

const PendingRequest& PendingRequests::add(client::Delivery request) {
  const client::MessageId id = request.id;
  PendingRequest pending;
  pending.participants = request.view.members;
  pending.request = std::move(request);
  const std::vector<ProcessId>& members = pending.participants;
  const std::string resource = resource_of(pending);
  pending.coordinator = resource.empty()
                            ? pick_coordinator(pending.request.sender, members)
                            : select(resource, affinity_.holder_of(resource, members), members);
  index(pending);
  const auto [place, is_new] = requests_.emplace(id, std::move(pending));
  COHORT_ASSERT(is_new, "a request was delivered twice");
  return place->second;
}

const PendingRequest* PendingRequests::find(const client::MessageId& request) const {
  const auto found = requests_.find(request);
  return found == requests_.end() ? nullptr : &found->second;
}

std::optional<PendingRequest> PendingRequests::finish(const client::MessageId& request) {
  auto found = requests_.extract(request);
  if (found.empty()) return std::nullopt;
  unindex(found.mapped());
  return std::move(found.mapped());
}

std::vector<Takeover> PendingRequests::on_view(const std::vector<ProcessId>& members) {
  // The members that take part in all requests for a resource: those of its oldest request.
  std::map<std::string, std::vector<ProcessId>> common;
  for (auto& [id, pending] : requests_) {
    // A participant that has left is not one again when it returns, because its caller no longer
    // waits for it.
    std::erase_if(pending.participants, [&](ProcessId each) { return !is_member(members, each); });
    if (is_member(members, pending.coordinator)) continue;
    unindex(pending);
    std::vector<ProcessId>& shared = common[resource_of(pending)];
    const std::size_t count = pending.participants.size();
    if (shared.empty() || (count > 0 && count < shared.size())) shared = pending.participants;
  }
  std::vector<Takeover> takeovers;
  for (auto& [id, pending] : requests_) {
    if (is_member(members, pending.coordinator)) continue;
    const std::string resource = resource_of(pending);
    std::vector<ProcessId> candidates = resource.empty() ? pending.participants : common[resource];
    if (candidates.empty()) COHORT_PROBE("cc.all_participants_gone");
    if (candidates.empty()) candidates = members;
    pending.failed = pending.coordinator;
    pending.coordinator = resource.empty() ? pick_coordinator(pending.request.sender, candidates)
                                           : select(resource, candidates.front(), candidates);
    index(pending);
    ++pending.takeovers;
    takeovers.push_back({id, pending.failed, pending.coordinator});
  }
  return takeovers;
}

Bytes PendingRequests::encode() const {
  wire::Encoder out;
  out.varint(requests_.size());
  for (const auto& [id, pending] : requests_) write(out, pending);
  return out.take();
}

Result<void> PendingRequests::decode(ByteView bytes) {
  wire::Decoder in(bytes);
  std::map<client::MessageId, PendingRequest> requests;
  const std::size_t count = in.count(in.left());
  for (std::size_t i = 0; i < count && !in.failed(); ++i) {
    PendingRequest pending = read_pending(in);
    const client::MessageId id = pending.request.id;
    requests.emplace(id, std::move(pending));
  }
  if (auto done = in.finish(); !done) return done;
  clear();
  requests_ = std::move(requests);
  for (const auto& [id, pending] : requests_) index(pending);
  return {};
}

}  // namespace cohort::tools
