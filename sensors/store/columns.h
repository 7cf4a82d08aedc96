/// Columns of numbers in few bits, exact to the last one: what a sensor's readings are stored as
/// (sensors/store/reading-chunk.md). Decoders take any bytes: what is damaged is refused.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "platform/base/bytes.h"

namespace cohort::codec {

class BitWriter {
 public:
  /// The lowest `width` bits of the value. Requires: width <= 64.
  void put(std::uint64_t value, unsigned width);
  /// The rest of the last byte is zeros.
  Bytes take();
  std::size_t bits() const { return bytes_.size() * 8 + pending_bits_; }

 private:
  Bytes bytes_;
  std::uint64_t pending_ = 0;  ///< The lowest `pending_bits_` bits are not yet in `bytes_`.
  unsigned pending_bits_ = 0;
};

/// Beyond the end it gives zeros and says so.
class BitReader {
 public:
  explicit BitReader(ByteView bytes) : bytes_(bytes) {}
  /// Requires: width <= 64.
  std::uint64_t get(unsigned width);
  /// Fills `values` as by repeated calls of get(), but faster.
  void get(unsigned width, std::span<std::uint64_t> values);
  bool failed() const { return failed_; }

 private:
  ByteView bytes_;
  std::size_t at_ = 0;  ///< bits
  bool failed_ = false;
};

/// How many bits the value needs; 0 for 0.
unsigned width_of(std::uint64_t value);
/// Small numbers of both signs become small ones without.
inline std::uint64_t folded(std::int64_t value) {
  return (static_cast<std::uint64_t>(value) << 1) ^ static_cast<std::uint64_t>(value >> 63);
}
inline std::int64_t unfolded(std::uint64_t value) {
  return static_cast<std::int64_t>(value >> 1) ^ -static_cast<std::int64_t>(value & 1);
}

/// Blocks of so many numbers share a width.
inline constexpr std::size_t kBlock = 128;

/// Whole numbers: each block by its distance from the block's least one, or by the difference from
/// the number before, whichever is shorter.
void put_integers(BitWriter& out, std::span<const std::int64_t> values);
/// None: damaged.
std::optional<std::vector<std::int64_t>> get_integers(BitReader& in, std::size_t count);

/// Moments in ns that come about as often: in their greatest common unit, by their distance from
/// an even pace.
void put_times(BitWriter& out, std::span<const std::int64_t> times);
std::optional<std::vector<std::int64_t>> get_times(BitReader& in, std::size_t count);

/// Numbers with a point: as whole numbers where all have few decimals, else by the bits in which
/// each differs from the one before. Every bit comes back, of zeros with a sign and of what is no
/// number too.
void put_reals(BitWriter& out, std::span<const double> values);
std::optional<std::vector<double>> get_reals(BitReader& in, std::size_t count);

/// Numbers that seldom change.
void put_runs(BitWriter& out, std::span<const std::uint64_t> values);
std::optional<std::vector<std::uint64_t>> get_runs(BitReader& in, std::size_t count);

}  // namespace cohort::codec
