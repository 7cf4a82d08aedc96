/// HSMS frames (SEMI E37): four bytes of length, ten of header, and the text of a SECS-II message.
/// Shape: stations/hsms/README.md.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "platform/base/bytes.h"
#include "platform/base/result.h"
#include "stations/secs/encoded_message.h"
#include "stations/secs/message.h"

namespace cohort::hsms {

enum class SessionType : std::uint8_t {
  kData = 0,
  kSelectRequest = 1,
  kSelectResponse = 2,
  kDeselectRequest = 3,
  kDeselectResponse = 4,
  kLinktestRequest = 5,
  kLinktestResponse = 6,
  kReject = 7,
  kSeparate = 9,
};

/// The session of control messages.
inline constexpr std::uint16_t kNoDevice = 0xffff;
inline constexpr std::size_t kHeaderBytes = 10;

struct Header {
  std::uint16_t session = kNoDevice;  ///< of data: the device
  std::uint8_t byte2 = 0;             ///< of data: the stream, and whether a reply is wanted
  std::uint8_t byte3 = 0;             ///< of data: the function; of responses their status
  std::uint8_t presentation = 0;      ///< 0: SECS-II
  std::uint8_t type = 0;              ///< a SessionType, or what a peer takes for one
  std::uint32_t system = 0;           ///< names the transaction: a reply has its request's
  bool operator==(const Header&) const = default;
};

struct Frame {
  Header header;
  Bytes text;
  bool is_too_long = false;  ///< its text was announced, and is passed over
  bool operator==(const Frame&) const = default;
};

/// Returns the name of a data message, such as "S1F13".
std::string name_of(const Header& header);
/// Requires: at least kHeaderBytes bytes.
Header read_header(ByteView bytes);
Bytes encode(const Header& header);  ///< the ten bytes, as messages of stream 9 quote them
Bytes encode(const Frame& frame);
Frame control(SessionType type, std::uint32_t system, std::uint8_t status = 0);
Frame data(std::uint16_t device, std::uint32_t system, const secs::Message& message);
/// Requires: a data frame.
secs::EncodedMessage encoded_message_of(const Frame& frame);
/// Requires: a data frame. Errors: kMalformed (its text).
Result<secs::Message> message_of(const Frame& frame);

/// Cuts a stream of bytes into frames. Allocates for what has come, not for what is promised.
class FrameReader {
 public:
  /// Of longer frames, up to `skipped_most`, only the header is given, as soon as it is there.
  explicit FrameReader(std::size_t bytes_most, std::size_t skipped_most = 0)
      : bytes_most_(bytes_most), skipped_most_(skipped_most) {}

  void feed(ByteView bytes);
  /// Empty: the next frame is not whole yet. Errors: kMalformed (shorter than a header), kLimit:
  /// the stream cannot be read on.
  Result<std::optional<Frame>> next();
  /// A frame has begun and is not whole.
  bool is_within_frame() const { return taken_ < bytes_.size() || to_skip_ > 0; }

 private:
  Frame skip(std::size_t length);

  std::size_t bytes_most_;
  std::size_t skipped_most_;
  std::size_t to_skip_ = 0;  ///< of what comes next
  Bytes bytes_;
  std::size_t taken_ = 0;
};

}  // namespace cohort::hsms
