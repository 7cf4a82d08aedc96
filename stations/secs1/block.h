/// SECS-I blocks (SEMI E4): a length byte, a header, up to 244 data bytes and a checksum. The
/// layout is described in stations/secs1/README.md.
#pragma once

#include <cstddef>
#include <cstdint>

#include "platform/base/bytes.h"
#include "platform/base/result.h"
#include "stations/hsms/frame.h"
#include "stations/secs/secs1_options.h"

namespace cohort::secs1 {

using secs::kMaxBlockData;
inline constexpr std::size_t kMaxBlocks = 0x7fff;
/// Maximum size of a message's encoded item.
inline constexpr std::size_t kMaxMessageData = kMaxBlocks * kMaxBlockData;

struct Block {
  /// Device ID, stream, function and system bytes, as in an HSMS data message.
  hsms::Header header;
  bool is_to_host = false;   ///< The R-bit.
  bool is_last = true;       ///< The E-bit.
  std::uint16_t number = 1;  ///< Position in the message. Some tools number a first block 0.
  Bytes data = {};
  bool operator==(const Block&) const = default;
};

/// Returns the encoded size of a block that starts with this byte, or zero if the length is
/// invalid.
std::size_t encoded_size(std::uint8_t length_byte);
/// Returns the ten header bytes as they are on the line, and as stream 9 quotes them.
hsms::Header wire_header(const Block& block);
/// Requires: the device ID, the number and the data are within their limits.
Bytes encode(const Block& block);
/// Parses exactly one block. Errors: kMalformed (length or checksum).
Result<Block> decode_block(ByteView bytes);
/// Returns the block of a message with the given index, which starts at zero.
Block block_of(const hsms::Frame& message, std::size_t index, bool is_to_host);

}  // namespace cohort::secs1
