#include "platform/core/multicast.h"

#include <bit>
#include <utility>

#include "platform/base/assert.h"
#include "platform/base/instrument.h"

namespace cohort::core {

using wire::EntryKind;
using wire::StreamFrame;

namespace {

/// After so many bytes the skips are sent, so that the window of a process that sends many replies
/// does not wait for them.
constexpr std::size_t kWaitingSkipBytes = 64 * 1024;

}  // namespace

void Multicast::install(std::uint64_t view, const std::vector<SiteLife>& members,
                        std::size_t rank) {
  view_ = view;
  members_ = members;
  rank_ = rank;
  streams_.clear();
  for (std::size_t origin = 0; origin < members.size(); ++origin) streams_.emplace_back(origin);
  gathered_.assign(members.size(), Gathered());
  waiting_ = Waiting();
}

std::uint64_t Multicast::number(wire::MessageHead& head, Bytes& payload, std::uint64_t epoch,
                                std::uint64_t order_prefix, FragmentSender::Tail tail) {
  set_past(head, order_prefix);
  if (COHORT_MUTANT("send_without_vector")) head.vector.assign(members_.size(), 0);
  const std::uint64_t number = send_to_others({EntryKind::kMessage, epoch, head, payload}, tail);
  streams_[rank_].append_message(epoch, head, payload);
  return number;
}

void Multicast::number_marker(std::uint64_t epoch, std::uint64_t order_prefix) {
  StreamFrame marker;
  marker.kind = EntryKind::kMarker;
  marker.epoch = epoch;
  set_past(marker.head, order_prefix);
  marker.first = marker.number = send_to_others({marker.kind, epoch, marker.head, {}}, {});
  streams_[rank_].append(std::move(marker));
}

void Multicast::set_past(wire::MessageHead& head, std::uint64_t order_prefix) const {
  head.vector.clear();
  for (const Stream& stream : streams_) head.vector.push_back(stream.named());
  head.vector[rank_] = streams_[rank_].received();
  head.order_prefix = order_prefix;
}

std::uint64_t Multicast::send_to_others(const StreamEntry& entry, FragmentSender::Tail tail) {
  const std::uint64_t number = streams_[rank_].received() + 1;
  note_skips(entry);
  const bool marker = entry.kind == EntryKind::kMarker;
  const bool total = entry.head.order == wire::Order::kTotal && !marker;
  for (std::size_t peer = 0; peer < members_.size(); ++peer) {
    if (peer == rank_) continue;
    EntryKind kind = entry.kind;
    if (!marker && !wire::contains(entry.head.destination_sites, peer)) {
      if (!total || peer != 0) {
        add_skip(peer, number, entry);
        continue;
      }
      kind = EntryKind::kHeader;
    }
    add_pending_skip(peer);
    wire::StreamBatchEncoder::Number next{number, number, entry.epoch, kind, 0, 0, {}};
    if (kind == EntryKind::kMessage) {
      next.transfer = tail.transfer;
      next.before = tail.before;
      next.payload = entry.payload.subspan(tail.before);
    }
    add(peer, next, entry.head);
  }
  return number;
}

/// A number that went to one site alone is known there and here, and that site does not name it.
/// Any other site that gets a later number names both, so all sites must get their skips by then.
void Multicast::note_skips(const StreamEntry& entry) {
  const wire::SiteSet sites = entry.head.destination_sites;
  const bool alone = std::has_single_bit(sites) &&
                     entry.concerns_only(static_cast<std::size_t>(std::countr_zero(sites)));
  if (!alone || (waiting_.sites != 0 && waiting_.sites != sites)) waiting_.due = true;
  waiting_.sites |= sites;
  waiting_.bytes += entry.cost();
  if (waiting_.bytes > kWaitingSkipBytes) waiting_.due = true;
}

void Multicast::add_skip(std::size_t peer, std::uint64_t number, const StreamEntry& entry) {
  PendingSkip& skip = gathered_[peer].skip;
  COHORT_ASSERT(skip.first == 0 || skip.epoch == entry.epoch,
                "an epoch marker must flush the pending skips");
  if (skip.first != 0 && !may_extend(skip, entry)) {
    COHORT_PROBE("stream.skips_apart");
    add_pending_skip(peer);
  }
  if (skip.first == 0) skip.first = number;
  skip.last = number;
  skip.epoch = entry.epoch;
  skip.head.vector = entry.head.vector;
  skip.head.order_prefix = entry.head.order_prefix;
}

/// The numbers of a run wait for the causes of its last one. A site that gets the numbers apart may
/// pass and name the first before the last. A message that the last one waits for may then itself
/// wait for the first: an ABCAST that was passed as a skip has its place after the message that
/// named the first.
bool Multicast::may_extend(const PendingSkip& skip, const StreamEntry& entry) const {
  const bool nobody_names_one_alone = !waiting_.due;
  if (nobody_names_one_alone || COHORT_MUTANT("skips_of_any_causes")) return true;
  if (skip.head.order_prefix != entry.head.order_prefix) return false;
  for (std::size_t i = 0; i < members_.size(); ++i) {
    if (i != rank_ && skip.head.vector[i] != entry.head.vector[i]) return false;
  }
  return true;
}

void Multicast::add_pending_skip(std::size_t peer) {
  PendingSkip& skip = gathered_[peer].skip;
  if (skip.first == 0) return;
  add(peer, {skip.first, skip.last, skip.epoch, EntryKind::kSkip, 0, 0, {}}, skip.head);
  skip = PendingSkip();
}

void Multicast::add(std::size_t peer, const wire::StreamBatchEncoder::Number& number,
                    const wire::MessageHead& head) {
  wire::StreamBatchEncoder& batch = gathered_[peer].batch;
  if (!batch.empty() && !batch.fits(number.payload.size())) send_batch(peer);
  batch.add(view_, rank_, number, head);
}

void Multicast::send_batch(std::size_t peer) {
  wire::StreamBatchEncoder& batch = gathered_[peer].batch;
  if (!batch.empty()) sessions_.send(members_[peer].site, Channel::kData, batch.take());
}

void Multicast::flush() {
  if (waiting_.due) return flush_all();
  if (waiting_.sites != 0) COHORT_PROBE("stream.skips_wait");
  for (std::size_t peer = 0; peer < gathered_.size(); ++peer) send_batch(peer);
}

void Multicast::flush_all() {
  for (std::size_t peer = 0; peer < gathered_.size(); ++peer) {
    add_pending_skip(peer);
    send_batch(peer);
  }
  waiting_ = Waiting();
}

bool Multicast::receive(std::size_t origin, StreamFrame&& frame) {
  if (frame.first != streams_[origin].received() + 1) return false;
  streams_[origin].append(std::move(frame));
  return true;
}

wire::SiteVector Multicast::received() const {
  wire::SiteVector vector;
  for (const Stream& stream : streams_) vector.push_back(stream.received());
  return vector;
}

wire::SiteVector Multicast::done() const {
  wire::SiteVector vector;
  for (const Stream& stream : streams_) vector.push_back(stream.done());
  return vector;
}

wire::SiteVector Multicast::named() const {
  wire::SiteVector vector;
  for (const Stream& stream : streams_) vector.push_back(stream.named());
  return vector;
}

void Multicast::free_to(std::size_t origin, std::uint64_t number) {
  streams_[origin].free_to(number);
}

std::optional<StreamFrame> Multicast::frame_of(std::size_t origin, std::uint64_t number,
                                               std::size_t for_rank) const {
  const StreamEntry* entry = streams_[origin].find(number);
  // A site that has only a skip or a header must not pass it on, because other sites are
  // destinations and need the payload.
  if (entry == nullptr || entry->kind == EntryKind::kSkip || entry->kind == EntryKind::kHeader) {
    return std::nullopt;
  }
  EntryKind kind = entry->kind;
  if (kind == EntryKind::kMessage && !wire::contains(entry->head.destination_sites, for_rank)) {
    COHORT_PROBE("view.entry_of_others");
    kind = EntryKind::kSkip;
  }
  StreamFrame frame;
  frame.view = view_;
  frame.epoch = entry->epoch;
  frame.first = frame.number = number;
  frame.kind = kind;
  frame.head = entry->head;
  frame.head.vector = streams_[origin].vector_of(number);
  if (kind == EntryKind::kMessage)
    frame.payload.assign(entry->payload.begin(), entry->payload.end());
  return frame;
}

}  // namespace cohort::core
