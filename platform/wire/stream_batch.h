/// Encodes many numbers of one origin's stream in one frame: all that a site numbers in one step
/// travels to a peer together, and fields that equal those of the number before are left out
/// (platform/wire/frame.md).
#pragma once

#include <cstdint>

#include "platform/wire/peer_protocol.h"

namespace cohort::wire {

/// Encodes one StreamBatch as a PeerFrame, number by number.
class StreamBatchEncoder {
 public:
  struct Number {
    std::uint64_t first = 0;  ///< less than `number` only if a skip stands for several
    std::uint64_t number = 0;
    std::uint64_t epoch = 0;
    EntryKind kind = EntryKind::kMessage;
    std::uint64_t transfer = 0;  ///< as in StreamFrame
    std::uint64_t before = 0;
    ByteView payload;  ///< payload of a message
  };

  bool empty() const { return count_ == 0; }
  /// True if one more number with such a payload keeps the frame within limits::kFrameBytes and
  /// limits::kNumbersPerBatch.
  bool fits(std::size_t payload_bytes) const;
  /// Requires: `number` follows the last one added; `view` and `rank` are the same as before.
  /// Ensures: the receiver decodes head.vector[rank] as number - 1, whatever its value is here.
  void add(std::uint64_t view, std::size_t rank, const Number& number, const MessageHead& head);
  /// Returns the frame and empties the encoder.
  Bytes take();

 private:
  Encoder out_;
  std::size_t count_ = 0;
  std::uint64_t epoch_ = 0;  ///< epoch of the number before, as head_ is its head
  bool head_given_ = false;
  MessageHead head_;
};

/// Returns true if two messages from the site with this rank can be in one run: their heads are
/// equal, except for that site's own element of the vector.
bool is_same_run(const MessageHead& a, const MessageHead& b, std::size_t rank);
/// Removes the next payload from the front of `following`, and returns a view of it.
/// Requires: `following` is a non-empty remainder of a decoded StreamFrame::following.
ByteView take_payload(ByteView& following);

void put_head(Encoder& out, const MessageHead& head);
void get_head(Decoder& in, MessageHead& head);
void put(Encoder& out, const StreamBatch& batch);
void get(Decoder& in, StreamBatch& batch);

}  // namespace cohort::wire
