#include "platform/core/stream.h"

#include <algorithm>
#include <utility>

#include "platform/core/state_digest.h"
#include "platform/wire/stream_batch.h"

namespace cohort::core {

namespace {
/// Size at which the buffers of this site's own runs stop growing. A run is freed only as a whole.
constexpr std::size_t kMaxRunBytes = std::size_t{16} * 1024;
static_assert(kMaxPackedPayloadBytes <= kMaxRunBytes);
}  // namespace

void Stream::append(wire::StreamFrame&& frame) {
  const wire::StreamFrame& run = runs_.emplace_back(std::move(frame));
  add_entry(run, run.payload);
  for (ByteView rest = run.following; !rest.empty();) add_entry(run, wire::take_payload(rest));
  // Every skip may wait for the causes of the last one, because the origin makes only such runs
  // (Multicast::may_extend).
  while (received() < run.number) add_entry(run, {});
  COHORT_ASSERT(received() == run.number, "a frame must continue its stream");
}

void Stream::append_message(std::uint64_t epoch, const wire::MessageHead& head, Bytes& payload) {
  wire::StreamFrame* run = runs_.empty() ? nullptr : &runs_.back();
  if (run == nullptr || payload.size() > kMaxPackedPayloadBytes ||
      run->kind != wire::EntryKind::kMessage || run->epoch != epoch ||
      !wire::is_same_run(run->head, head, origin_)) {
    run = &add_run(epoch, head);
    run->payload = std::move(payload);
    return add_entry(*run, run->payload);
  }
  // Entries point into the buffer, so it must not be reallocated. Start a larger one instead.
  // Small messages must not keep the buffer of a large one alive either.
  const std::size_t room = run->payload.capacity() - run->payload.size();
  if (room < payload.size() || run->payload.capacity() > kMaxRunBytes) {
    const std::size_t capacity = std::min(2 * (run->payload.size() + payload.size()), kMaxRunBytes);
    run = &add_run(epoch, head);
    run->payload.reserve(capacity);
  }
  run->number = received() + 1;
  run->payload.insert(run->payload.end(), payload.begin(), payload.end());
  add_entry(*run, ByteView(run->payload).last(payload.size()));
}

wire::StreamFrame& Stream::add_run(std::uint64_t epoch, const wire::MessageHead& head) {
  wire::StreamFrame& run = runs_.emplace_back();
  run.first = run.number = received() + 1;
  run.epoch = epoch;
  run.head = head;
  return run;
}

void Stream::add_entry(const wire::StreamFrame& run, ByteView payload) {
  bytes_ += entries_.emplace_back(run.kind, run.epoch, run.head, payload).cost();
  ++received_;
}

wire::SiteVector Stream::vector_of(std::uint64_t number) const {
  wire::SiteVector vector = find(number)->head.vector;
  if (origin_ < vector.size()) vector[origin_] = number - 1;
  return vector;
}

void Stream::free_to(std::uint64_t number) {
  for (const std::uint64_t last = std::min(number, done_); floor_ < last; ++floor_) {
    bytes_ -= entries_.front().cost();
    entries_.pop_front();
  }
  while (!runs_.empty() && runs_.front().number <= floor_) runs_.pop_front();
}

void Stream::truncate(std::uint64_t last) {
  COHORT_ASSERT(done_ <= last, "delivered messages must be inside the cut");
  for (; received_ > last; --received_) {
    bytes_ -= entries_.back().cost();
    entries_.pop_back();
  }
  while (!runs_.empty() && runs_.back().first > last) runs_.pop_back();
  if (!runs_.empty()) runs_.back().number = received();
}

/// The division into runs does not affect behaviour, so it is left out.
void Stream::add_to(StateDigest& digest) const {
  digest.add(floor_, done_, named_, received());
  std::uint64_t number = floor_;
  for (const StreamEntry& entry : entries_) {
    wire::MessageHead head = entry.head;
    head.vector = vector_of(++number);
    digest.add(entry.kind, entry.epoch, head, entry.payload);
  }
}

}  // namespace cohort::core
