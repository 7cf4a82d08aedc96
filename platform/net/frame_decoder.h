/// Cuts a stream of bytes into frames: a length (4 bytes, little-endian), then as many bytes
/// (platform/wire/frame.md). Pure. Used for sites and for clients.
#pragma once

#include <array>
#include <optional>

#include "platform/base/bytes.h"
#include "platform/base/result.h"
#include "platform/net/net_limits.h"

namespace cohort::net {

class FrameDecoder {
 public:
  explicit FrameDecoder(std::size_t frame_bytes_limit) : limit_(frame_bytes_limit) {}

  /// Applies from the next frame on.
  void set_limit(std::size_t frame_bytes_limit) { limit_ = frame_bytes_limit; }

  /// Adds received bytes, in pieces of any size.
  void feed(ByteView bytes);

  /// The next complete frame; no value if there is none yet. Errors: kLimit (longer than the
  /// limit), kMalformed (an empty frame). After an error the stream cannot be read any further.
  /// Ensures: allocates only for bytes that have arrived, not for a length that was merely
  /// announced.
  Result<std::optional<Bytes>> next();

  /// A buffer to which the stream's next bytes may be appended, instead of copying them with
  /// feed().
  Bytes& input();

  struct Whole {
    ByteView frames;             ///< with their lengths in front; valid until the next feed()
    std::optional<Error> error;  ///< of the frame after them; the stream cannot be read any further
  };
  /// All complete frames. Errors and allocations as for next().
  Whole take_whole();

 private:
  /// The length of the frame at the start of `unread`, if all of it has arrived.
  Result<std::optional<std::size_t>> whole_frame(ByteView unread) const;

  std::size_t limit_;
  Bytes buffer_;
  std::size_t begin_ = 0;  ///< earlier bytes have been returned already
};

/// The encoded length that precedes a frame. Requires: 1 to 2^32 - 1 bytes.
std::array<std::uint8_t, kFrameHeaderBytes> frame_header(std::size_t frame_bytes);

/// Appends the frame with its length in front. Requires: 1 to 2^32 - 1 bytes.
void append_frame(Bytes& out, ByteView frame);

}  // namespace cohort::net
