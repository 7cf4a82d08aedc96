#include "platform/client/payload.h"

#include "platform/wire/codec.h"
#include "platform/wire/encoded_size.h"

namespace cohort::client {

namespace {

constexpr std::size_t kHeaderRoom = 64;  ///< more than any header takes

/// `Out` is an Encoder, or an EncodedSize that only counts the bytes.
template <typename Out>
void write_header(Out& out, const PayloadHeader& header) {
  out.u8(static_cast<std::uint8_t>(header.kind));
  if (header.kind != PayloadKind::kPlain) out.varint(header.number);
  if (!header.is_reply()) return;
  out.process(header.caller);
  out.site_life(header.request.origin);
  out.varint(header.request.view);
  out.varint(header.request.number);
}

}  // namespace

std::size_t payload_size(const PayloadHeader& header, const wire::Message& message) {
  wire::EncodedSize size;
  write_header(size, header);
  return size.total() + message.encoded_size();
}

Bytes encode_payload(const PayloadHeader& header, const wire::Message& message) {
  wire::Encoder out{Bytes()};
  // A message may be very long, so it is written only once, into its final place.
  out.expect(kHeaderRoom + message.encoded_size());
  write_header(out, header);
  message.encode_to(out);
  return out.take();
}

Result<Payload> decode_payload(ByteView bytes) {
  wire::Decoder in(bytes);
  Payload payload;
  const std::uint8_t kind = in.u8();
  if (kind > static_cast<std::uint8_t>(PayloadKind::kTagged)) {
    return make_error(Errc::kMalformed, "unknown payload type");
  }
  payload.header.kind = static_cast<PayloadKind>(kind);
  if (payload.header.kind != PayloadKind::kPlain) payload.header.number = in.varint();
  if (payload.header.is_reply()) {
    payload.header.caller = in.process();
    payload.header.request.origin = in.site_life();
    payload.header.request.view = in.varint();
    payload.header.request.number = in.varint();
  }
  if (in.failed()) return make_error(Errc::kMalformed, "truncated payload header");
  auto message = wire::Message::decode(in.rest());
  if (!message) return std::unexpected(message.error());
  payload.message = std::move(*message);
  return payload;
}

}  // namespace cohort::client
