/// Client records in a byte stream: a length (4 bytes, little-endian), then the record
/// (platform/wire/frame.md). They are encoded in place, without a copy of each record.
#pragma once

#include <optional>

#include "platform/base/bytes.h"
#include "platform/wire/client_protocol.h"

namespace cohort::wire {

inline constexpr std::size_t kRecordLengthBytes = 4;

/// Appends the record with its length in front; returns the length of the record.
std::size_t append_record(Bytes& out, const ClientRequest& request);
std::size_t append_record(Bytes& out, const ClientEvent& event);
/// Appends a Deliver with `payload` instead of its own, and DeliverParts for the payload beyond
/// `part_bytes` (parts.h joins them again). Returns the lengths of all these records.
/// Requires: part_bytes is 1 to limits::kPartBytes.
std::size_t append_delivery(Bytes& out, const Deliver& deliver, ByteView payload,
                            std::size_t part_bytes);

/// Decode a record, as in client_protocol.h. A Multicast or Deliver takes over the memory of
/// `spare` for its payload, so a caller that moves each payload back into `spare` avoids
/// allocations.
Result<ClientRequest> decode_client_request(ByteView bytes, Bytes& spare);
Result<ClientEvent> decode_client_event(ByteView bytes, Bytes& spare);

/// Appends an encoded record with its length in front.
inline void append_framed_record(Bytes& out, ByteView record) {
  for (std::size_t i = 0; i < kRecordLengthBytes; ++i) {
    out.push_back(static_cast<std::uint8_t>(record.size() >> (8 * i)));
  }
  out.insert(out.end(), record.begin(), record.end());
}

/// An encoded record with its length in front.
inline Bytes framed(ByteView record) {
  Bytes out;
  out.reserve(kRecordLengthBytes + record.size());
  append_framed_record(out, record);
  return out;
}

/// Removes the next record from the front of `stream`. No value if there is none, or only a part of
/// one. The result points into the stream.
inline std::optional<ByteView> take_record(ByteView& stream) {
  if (stream.size() < kRecordLengthBytes) return std::nullopt;
  std::size_t length = 0;
  for (std::size_t i = 0; i < kRecordLengthBytes; ++i) length |= std::size_t{stream[i]} << (8 * i);
  if (stream.size() - kRecordLengthBytes < length) return std::nullopt;
  const ByteView record = stream.subspan(kRecordLengthBytes, length);
  stream = stream.subspan(kRecordLengthBytes + length);
  return record;
}

}  // namespace cohort::wire
