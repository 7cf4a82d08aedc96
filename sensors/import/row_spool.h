/// Temporary storage for the readings of an import, which may be too many for memory.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "platform/base/result.h"
#include "sensors/store/reading.h"

namespace cohort::sensors {

/// Append-only bytes. The first are held in memory, and the rest in an unlinked file in $TMPDIR.
class Spool {
 public:
  explicit Spool(std::size_t max_memory_bytes = std::size_t{16} << 20)
      : max_memory_bytes_(max_memory_bytes) {}
  Spool(Spool&&) = delete;
  ~Spool();

  /// Returns the offset of the bytes. A failure is reported by status() and read().
  std::size_t append(const std::string& bytes);
  /// Reads the bytes of one call to append(). Errors: kIo.
  Result<std::string> read(std::size_t offset, std::size_t size) const;
  const Result<void>& status() const { return status_; }

 private:
  std::size_t max_memory_bytes_;
  std::string memory_;
  int file_ = -1;
  std::size_t size_ = 0;
  Result<void> status_;
};

struct SpooledRow {
  Reading reading;
  std::int64_t line = 0;
  std::int64_t unit_ns = 1;  ///< Resolution of the timestamp.
  bool operator==(const SpooledRow&) const = default;
};

/// A sequence of rows in a Spool, stored in blocks. A regularly sampled reading takes 9 bytes.
class RowSpool {
 public:
  static constexpr std::size_t kRowsPerBlock = 1'024;
  struct Block {
    WallTime first;  ///< Time of the first row.
    WallTime min;
    WallTime max;
    std::size_t rows = 0;
    std::size_t offset = 0;
    std::size_t size = 0;  ///< Zero until the block is written to the spool.
  };

  explicit RowSpool(std::shared_ptr<Spool> spool) : spool_(std::move(spool)) {}

  void add(const SpooledRow& row);
  /// Writes the last block to the spool, even if it is not full.
  void flush();
  const std::vector<Block>& blocks() const { return blocks_; }
  /// Errors: kIo.
  Result<std::vector<SpooledRow>> read(std::size_t block) const;

 private:
  using Words = std::array<std::uint64_t, 8>;
  /// Predicts each field from the previous rows. Only mispredicted fields are stored.
  struct Predictor {
    Words previous{};
    Words expected{};

    void update(const Words& words);
  };

  std::shared_ptr<Spool> spool_;
  std::vector<Block> blocks_;
  std::string pending_;  ///< Bytes of the last block, unless it is in the spool.
  Predictor predictor_;
};

}  // namespace cohort::sensors
