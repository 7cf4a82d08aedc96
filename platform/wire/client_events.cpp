/// Encoding of the records that a daemon sends to its clients. Those of the clients are in
/// client_protocol.cpp.
#include <algorithm>

#include "platform/base/variant_index.h"
#include "platform/wire/client_fields.h"
#include "platform/wire/client_protocol.h"

namespace cohort::wire {

std::string_view to_string(Departure departure) {
  switch (departure) {
    case Departure::kLeft:
      return "left";
    case Departure::kProcessFailed:
      return "process failed";
    case Departure::kSiteFailed:
      return "site failed";
    case Departure::kKilled:
      return "group killed";
    case Departure::kSlow:
      return "made no progress";
  }
  return "gone";
}

namespace {

/// Writes to memory that is known to be large enough, with the same calls as an Encoder. Every
/// delivery passes through here, and appending single bytes to a vector is much slower.
struct UncheckedEncoder {
  std::uint8_t* at;

  void u8(std::uint8_t value) { *at++ = value; }
  void varint(std::uint64_t value) {
    for (; value >= 0x80; value >>= 7) u8(static_cast<std::uint8_t>(value | 0x80));
    u8(static_cast<std::uint8_t>(value));
  }
  template <std::size_t Count>
  void fixed(std::uint64_t value) {
    for (std::size_t i = 0; i < Count; ++i) at[i] = static_cast<std::uint8_t>(value >> (8 * i));
    at += Count;
  }
  void site_life(SiteLife life) {
    varint(life.site.value);
    varint(life.incarnation.value);
  }
  void process(ProcessId id) { fixed<8>(id.value); }
  void group(GroupId id) { fixed<8>(id.value); }
};

}  // namespace

namespace fields {

template <typename Io>
void describe(Io& io, typename Io::template Ref<Welcome> x) {
  io.process(x.process);
  site_view(io, x.sites);
  io.number(x.report);
  io.number(x.settles_ms);
}
template <typename Io>
void describe(Io& io, typename Io::template Ref<Goodbye> x) {
  error_code(io, x.code);
  io.text(x.reason, limits::kTextBytes);
}
template <typename Io>
void describe(Io& io, typename Io::template Ref<ChangeDone> x) {
  io.number(x.token);
  error_code(io, x.code);
  io.group(x.group);
  io.text(x.text, limits::kTextBytes);
}
template <typename Io>
void describe(Io& io, typename Io::template Ref<LookupDone> x) {
  io.number(x.token);
  error_code(io, x.code);
  group_view(io, x.view);
}
template <typename Io>
void describe(Io& io, typename Io::template Ref<Sent> x) {
  io.number(x.token);
  error_code(io, x.code);
  io.text(x.text, limits::kTextBytes);
  message_id(io, x.id);
  processes(io, x.recipients, limits::kRecipientsPerMulticast);
}
template <typename Io>
void describe_head(Io& io, typename Io::template Ref<Deliver> x) {
  message_id(io, x.id);
  io.process(x.sender);
  order(io, x.order);
  io.group(x.group);
  io.number(x.view);
  destinations(io, x.destinations);
  io.byte(x.entry);
}
template <typename Io>
void describe(Io& io, typename Io::template Ref<Deliver> x) {
  describe_head<Io>(io, x);
  io.rest(x.rest);
  io.bytes(x.payload, limits::kPartBytes);
}
template <typename Io>
void describe(Io& io, typename Io::template Ref<DeliverPart> x) {
  io.bytes(x.data, limits::kPartBytes);
}
template <typename Io>
void describe(Io& io, typename Io::template Ref<PartsTaken> x) {
  io.number(x.token);
  io.number(x.bytes);
}
template <typename Io>
void describe(Io& io, typename Io::template Ref<View> x) {
  group_view(io, x.view);
  processes(io, x.joined, limits::kMembersPerGroup);
  io.list(x.departed, limits::kMembersPerGroup, [](Io& each, auto& item) {
    each.process(item.first);
    departure(each, item.second);
  });
  io.number(x.settles_ms);
}
template <typename Io>
void describe(Io& io, typename Io::template Ref<ProcessGone> x) {
  io.process(x.process);
  departure(io, x.reason);
  io.number(x.settles_ms);
}
template <typename Io>
void describe(Io& io, typename Io::template Ref<Sites> x) {
  site_view(io, x.view);
  site_lives(io, x.joined);
  io.list(x.departed, limits::kSitesPerPlant, [](Io& each, auto& item) {
    each.site_life(item.first);
    each.text(item.second, limits::kEvidenceBytes);
  });
  io.number(x.settles_ms);
}
template <typename Io>
void describe(Io& io, typename Io::template Ref<Serving> x) {
  io.flag(x.serving);
}
template <typename Io>
void describe(Io& io, typename Io::template Ref<FlushDone> x) {
  io.number(x.token);
}
template <typename Io>
void describe(Io& io, typename Io::template Ref<Inspection> x) {
  io.number(x.token);
  io.message(x.answer);
}
template <typename Io>
void describe(Io& io, typename Io::template Ref<Numbered> x) {
  io.number(x.count);
}

template <typename Io>
void describe(Io& io, typename Io::template Ref<Durable> x) {
  message_id(io, x.id);
  io.flag(x.durable);
}

}  // namespace fields

Bytes encode(const ClientEvent& event) {
  return fields::write_record(event);
}

std::size_t append_record(Bytes& out, const ClientEvent& event) {
  return fields::append_framed(out, [&](Encoder& to) { fields::write_record(to, event); });
}

std::size_t append_delivery(Bytes& out, const Deliver& deliver, ByteView payload,
                            std::size_t part_bytes) {
  ByteView part = payload.first(std::min(payload.size(), part_bytes));
  // Besides its destinations, the head has a length, nine varints, two addresses and three bytes.
  constexpr std::size_t kMaxFixedBytes = 128;
  constexpr std::size_t kMaxPartHeadBytes = 16;
  const Destinations& destinations = deliver.destinations;
  const std::size_t max_head_bytes =
      kMaxFixedBytes + (8 * (destinations.groups.size() + destinations.processes.size()));
  const std::size_t more_parts = part.size() == payload.size() ? 0 : payload.size() / part_bytes;
  const std::size_t begin = out.size();
  const std::size_t max_end =
      begin + max_head_bytes + payload.size() + (more_parts * kMaxPartHeadBytes);
  if (max_end > out.capacity()) out.reserve(std::max(max_end, 2 * out.capacity()));

  out.resize(begin + max_head_bytes);
  UncheckedEncoder head{&out[begin + kRecordLengthBytes]};
  fields::Writer<UncheckedEncoder> io{head};
  io.byte(1 + kVariantIndex<ClientEvent, Deliver>);
  fields::describe_head(io, deliver);
  io.rest(payload.size() - part.size());
  io.number(part.size());
  const auto head_end = static_cast<std::size_t>(head.at - out.data());
  COHORT_ASSERT(head_end <= out.size(), "the head of a delivery must not exceed its bound");
  out.resize(head_end);
  out.insert(out.end(), part.begin(), part.end());
  std::size_t bytes = out.size() - begin - kRecordLengthBytes;
  UncheckedEncoder{&out[begin]}.fixed<kRecordLengthBytes>(bytes);

  for (std::size_t at = part.size(); at < payload.size(); at += part.size()) {
    part = payload.subspan(at, std::min(payload.size() - at, part_bytes));
    bytes += fields::append_framed(out, [part](Encoder& to) {
      to.u8(1 + kVariantIndex<ClientEvent, DeliverPart>);
      to.bytes(part);
    });
  }
  return bytes;
}

Result<ClientEvent> decode_client_event(ByteView bytes, Bytes& spare) {
  return fields::read_record<ClientEvent>(
      bytes, spare, std::make_index_sequence<std::variant_size_v<ClientEvent>>{});
}

Result<ClientEvent> decode_client_event(ByteView bytes) {
  Bytes spare;
  return decode_client_event(bytes, spare);
}

}  // namespace cohort::wire
