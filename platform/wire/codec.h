/// The byte encoding of all frames, messages and records.
///
/// Integers are unsigned LEB128 varints unless fixed; signed ones are zig-zag; text and byte
/// strings start with their length. Grammar: platform/wire/codec.md.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>

#include "platform/base/bytes.h"
#include "platform/base/ids.h"
#include "platform/base/result.h"

namespace cohort::wire {

/// Appends values to a byte string. Never fails.
class Encoder {
 public:
  Encoder() { out_.reserve(kFirstBytes); }
  /// Continues at the end of `out`.
  explicit Encoder(Bytes&& out) : out_(std::move(out)) {}

  void u8(std::uint8_t value) { out_.push_back(value); }
  void fixed32(std::uint32_t value);  ///< little-endian
  void fixed64(std::uint64_t value);  ///< little-endian
  void varint(std::uint64_t value) {
    if (value < 0x80) return u8(static_cast<std::uint8_t>(value));  // nearly all values
    long_varint(value);
  }
  void zigzag(std::int64_t value);
  void real(double value);  ///< IEEE 754 bits, little-endian
  void boolean(bool value) { u8(value ? 1 : 0); }
  void bytes(ByteView value);
  void raw(ByteView value) { out_.insert(out_.end(), value.begin(), value.end()); }
  void text(std::string_view value);
  void site_life(SiteLife life);
  void process(ProcessId id) { fixed64(id.value); }
  void group(GroupId id) { fixed64(id.value); }

  /// Overwrites four bytes that fixed32() wrote. Requires: they begin at `at`.
  void patch32(std::size_t at, std::uint32_t value);

  /// Reserves room for this many more bytes: one allocation instead of several.
  void expect(std::size_t bytes) {
    const std::size_t needed = out_.size() + bytes;
    if (needed > out_.capacity()) out_.reserve(std::max(needed, 2 * out_.capacity()));
  }

  std::size_t size() const { return out_.size(); }
  const Bytes& view() const { return out_; }
  Bytes take() { return std::move(out_); }

 private:
  static constexpr std::size_t kFirstBytes = 64;  ///< one allocation for short encodings

  void long_varint(std::uint64_t value);

  Bytes out_;
};

/// Reads what an Encoder wrote. After the first malformed field, every read returns a zero value,
/// so that the caller checks only once, at the end, with finish().
class Decoder {
 public:
  explicit Decoder(ByteView in) : in_(in) {}

  std::uint8_t u8() {
    if (in_.empty()) return at_end();
    const std::uint8_t value = in_.front();
    in_ = in_.subspan(1);
    return value;
  }
  std::uint32_t fixed32();
  std::uint64_t fixed64();
  std::uint64_t varint() {
    if (in_.empty() || in_.front() >= 0x80) return long_varint();
    return u8();  // nearly all values
  }
  std::int64_t zigzag();
  double real();
  bool boolean();
  ByteView bytes(std::size_t limit);  ///< points into the input
  std::string text(std::size_t limit);
  SiteLife site_life();
  ProcessId process() { return ProcessId{fixed64()}; }
  GroupId group() { return GroupId{fixed64()}; }

  /// The number of elements that follow. Fails above `limit`, and if fewer than `count` bytes are
  /// left, so that a hostile count cannot cause a large allocation.
  std::size_t count(std::size_t limit);

  void fail(std::string_view why);
  bool failed() const { return failed_; }
  std::size_t left() const { return in_.size(); }
  ByteView rest() const { return in_; }

  /// kMalformed if a read failed or bytes are left over.
  Result<void> finish() const;

 private:
  std::uint8_t at_end();
  std::uint64_t long_varint();

  ByteView in_;
  bool failed_ = false;
  std::string why_;
};

}  // namespace cohort::wire
