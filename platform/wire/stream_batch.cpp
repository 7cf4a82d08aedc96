#include "platform/wire/stream_batch.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "platform/base/assert.h"
#include "platform/base/limits.h"
#include "platform/wire/peer_frames.h"

namespace cohort::wire {

namespace {

// The flags of a number. The two lowest bits are its kind - 1.
constexpr std::uint8_t kKindMask = 3;
constexpr std::uint8_t kPlaceGiven = 4;
constexpr std::uint8_t kVectorGiven = 8;
constexpr std::uint8_t kHeadGiven = 16;
constexpr std::uint8_t kTransferGiven = 32;
constexpr std::uint8_t kAllFlags = 63;
/// The flags of a message that differs from the previous one only in its payload.
constexpr std::uint8_t kRunFlags = 0;

/// The greatest length of a number in a frame, without its payload but with the envelope.
constexpr std::size_t kNumberBytes = 64 + 10 * limits::kSitesPerPlant + 16 * limits::kDestinations;

bool same_head(const MessageHead& a, const MessageHead& b) {
  return a.order == b.order && a.safety == b.safety && a.sender == b.sender && a.entry == b.entry &&
         a.destination_sites == b.destination_sites && a.destinations == b.destinations;
}

bool same_past(const MessageHead& a, const MessageHead& b, std::size_t rank) {
  if (a.order_prefix != b.order_prefix || a.vector.size() != b.vector.size()) return false;
  for (std::size_t i = 0; i < a.vector.size(); ++i) {
    if (i != rank && a.vector[i] != b.vector[i]) return false;
  }
  return true;
}

void copy_head(MessageHead& to, const MessageHead& from) {
  to.order = from.order;
  to.safety = from.safety;
  to.sender = from.sender;
  to.destinations = from.destinations;
  to.destination_sites = from.destination_sites;
  to.entry = from.entry;
}

/// Reads the next number of the batch. `headed` is the last one before it that has a head.
void get_number(Decoder& in, StreamBatch& batch, std::optional<std::size_t>& headed) {
  const std::size_t index = batch.frames.size() - 1;
  StreamFrame& frame = batch.frames[index];
  const StreamFrame* const before = index == 0 ? nullptr : &batch.frames[index - 1];
  const std::uint8_t flags = in.u8();
  if (flags > kAllFlags) in.fail("unknown flags in a batch entry");
  frame.kind = static_cast<EntryKind>((flags & kKindMask) + 1);
  if (before == nullptr && (flags & (kPlaceGiven | kVectorGiven)) != (kPlaceGiven | kVectorGiven)) {
    return in.fail("the batch has no start position");
  }
  frame.first = (flags & kPlaceGiven) != 0 ? in.varint() : before->number + 1;
  frame.epoch = (flags & kPlaceGiven) != 0 ? in.varint() : before->epoch;
  frame.number = frame.first + (frame.kind == EntryKind::kSkip ? in.varint() : 0);
  if (frame.first == 0 || frame.number < frame.first) in.fail("sequence number out of range");
  if (before != nullptr && frame.first != before->number + 1) {
    in.fail("the numbers in the batch are not consecutive");
  }
  if ((flags & kVectorGiven) != 0) {
    frame.head.vector = decode_site_vector(in);
    frame.head.order_prefix = in.varint();
  } else {
    frame.head.vector = before->head.vector;
    frame.head.order_prefix = before->head.order_prefix;
  }
  if (batch.rank >= frame.head.vector.size()) return in.fail("the batch is from an unknown site");
  frame.head.vector[batch.rank] = frame.number - 1;
  if (has_head(frame.kind)) {
    if ((flags & kHeadGiven) != 0) {
      get_head(in, frame.head);
    } else if (!headed) {
      return in.fail("the message has no header");
    } else {
      copy_head(frame.head, batch.frames[*headed].head);
    }
    headed = index;
  }
  if ((flags & kTransferGiven) != 0) {
    frame.transfer = in.varint();
    frame.before = in.varint();
    const bool legal = frame.kind == EntryKind::kMessage && frame.transfer != 0;
    if (!legal || frame.before > limits::kPayloadBytes)
      in.fail("fragments do not belong to a valid message");
  }
  if (frame.kind == EntryKind::kMessage) {
    const ByteView payload = in.bytes(limits::kPartBytes);
    frame.payload.assign(payload.begin(), payload.end());
  }
}

/// Extends `frame` by the messages that continue its run, at most `max_count`, and returns their
/// count. The payloads are validated one by one, but copied in one piece.
std::size_t get_run(Decoder& in, StreamFrame& frame, std::size_t rank, std::size_t max_count) {
  if (frame.kind != EntryKind::kMessage || frame.transfer != 0) return 0;
  const ByteView start = in.rest();
  std::size_t count = 0;
  for (; count < max_count && in.left() > 0 && in.rest().front() == kRunFlags; ++count) {
    in.u8();
    in.bytes(limits::kPartBytes);
  }
  frame.number += count;
  if (frame.number < frame.first) in.fail("sequence number out of range");
  if (in.failed()) return count;
  const ByteView run = start.first(start.size() - in.left());
  frame.following.assign(run.begin(), run.end());
  frame.head.vector[rank] = frame.number - 1;
  return count;
}

}  // namespace

bool is_same_run(const MessageHead& a, const MessageHead& b, std::size_t rank) {
  return same_head(a, b) && same_past(a, b, rank);
}

ByteView take_payload(ByteView& following) {
  Decoder in(following.subspan(sizeof kRunFlags));
  const ByteView payload = in.bytes(limits::kPartBytes);
  COHORT_ASSERT(!in.failed(), "the payloads of a run must have been validated");
  following = in.rest();
  return payload;
}

void put_head(Encoder& out, const MessageHead& head) {
  out.u8(static_cast<std::uint8_t>(head.order));
  out.u8(static_cast<std::uint8_t>(head.safety));
  out.process(head.sender);
  encode(out, head.destinations);
  out.varint(head.destination_sites);
  out.u8(head.entry);
}

void get_head(Decoder& in, MessageHead& head) {
  const std::uint8_t order = in.u8();
  const std::uint8_t safety = in.u8();
  if (order < 1 || order > 2) in.fail("unknown message ordering");
  if (safety > 2) in.fail("unknown message safety level");
  head.order = static_cast<Order>(order);
  head.safety = static_cast<Safety>(safety);
  head.sender = in.process();
  head.destinations = decode_destinations(in);
  head.destination_sites = in.varint();
  head.entry = in.u8();
}

bool StreamBatchEncoder::fits(std::size_t payload_bytes) const {
  return count_ < limits::kNumbersPerBatch &&
         out_.size() + payload_bytes + kNumberBytes <= limits::kFrameBytes;
}

void StreamBatchEncoder::add(std::uint64_t view, std::size_t rank, const Number& number,
                             const MessageHead& head) {
  const bool begins = count_ == 0;
  if (begins) {
    out_.u8(static_cast<std::uint8_t>(PeerFrame(StreamBatch{}).index()));
    out_.varint(view);
    out_.varint(rank);
    head_given_ = false;
  }
  const bool place = begins || number.epoch != epoch_;
  const bool past = begins || !same_past(head, head_, rank);
  const bool headed = has_head(number.kind) && (!head_given_ || !same_head(head, head_));
  out_.u8(static_cast<std::uint8_t>((static_cast<unsigned>(number.kind) - 1) |
                                    (place ? kPlaceGiven : 0) | (past ? kVectorGiven : 0) |
                                    (headed ? kHeadGiven : 0) |
                                    (number.transfer != 0 ? kTransferGiven : 0)));
  if (place) {
    out_.varint(number.first);
    out_.varint(number.epoch);
  }
  if (number.kind == EntryKind::kSkip) out_.varint(number.number - number.first);
  if (past) {
    encode(out_, head.vector);
    out_.varint(head.order_prefix);
    head_.vector = head.vector;
    head_.order_prefix = head.order_prefix;
  }
  if (headed) {
    put_head(out_, head);
    copy_head(head_, head);
    head_given_ = true;
  }
  if (number.transfer != 0) {
    out_.varint(number.transfer);
    out_.varint(number.before);
  }
  if (number.kind == EntryKind::kMessage) out_.bytes(number.payload);
  epoch_ = number.epoch;
  ++count_;
}

Bytes StreamBatchEncoder::take() {
  count_ = 0;
  return std::exchange(out_, Encoder()).take();
}

void put(Encoder& out, const StreamBatch& batch) {
  COHORT_ASSERT(!batch.frames.empty(), "the batch must not be empty");
  StreamBatchEncoder encoder;
  for (const StreamFrame& frame : batch.frames) {
    encoder.add(batch.view, batch.rank,
                {frame.first, frame.number, frame.epoch, frame.kind, frame.transfer, frame.before,
                 frame.payload},
                frame.head);
    std::uint64_t number = frame.first;
    for (ByteView rest = frame.following; !rest.empty();) {
      ++number;
      encoder.add(batch.view, batch.rank,
                  {number, number, frame.epoch, frame.kind, 0, 0, take_payload(rest)}, frame.head);
    }
  }
  out.raw(ByteView(encoder.take()).subspan(1));  // the type has been written already
}

void get(Decoder& in, StreamBatch& batch) {
  batch.view = in.varint();
  batch.rank = static_cast<std::uint32_t>(std::min<std::uint64_t>(in.varint(), UINT32_MAX));
  if (in.left() == 0) in.fail("empty batch");
  std::optional<std::size_t> headed;
  std::size_t room = limits::kNumbersPerBatch;
  while (!in.failed() && in.left() > 0) {
    if (room == 0) return in.fail("too many entries in the batch");
    batch.frames.emplace_back().view = batch.view;
    get_number(in, batch, headed);
    --room;
    room -= get_run(in, batch.frames.back(), batch.rank, room);
  }
}

}  // namespace cohort::wire
