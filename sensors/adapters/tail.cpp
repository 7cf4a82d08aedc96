#include "sensors/adapters/tail.h"

#include <algorithm>
#include <iterator>
#include <limits>

#include "platform/base/assert.h"
#include "sensors/store/chunk_codec.h"

namespace cohort::sensors {

namespace {

/// A block has at least this many readings, and fewer than twice as many.
constexpr std::size_t kMinBlockReadings = 64;

std::vector<Reading> decode_block(const Bytes& bytes) {
  auto readings = codec::decode_chunk(bytes);
  COHORT_ASSERT(readings.has_value(), "a block in memory is intact");
  return std::move(*readings);
}

/// Returns the part of the sorted readings that is within [from, to].
std::span<const Reading> within(std::span<const Reading> readings, WallTime from, WallTime to) {
  const auto first = std::ranges::lower_bound(readings, from, {}, &Reading::time);
  return {first, std::ranges::upper_bound(first, readings.end(), to, {}, &Reading::time)};
}

std::vector<Reading> merged_by_time(std::span<const Reading> a, std::span<const Reading> b) {
  std::vector<Reading> merged;
  merged.reserve(a.size() + b.size());
  std::ranges::merge(a, b, std::back_inserter(merged), {}, &Reading::time, &Reading::time);
  return merged;
}

}  // namespace

bool Tail::ends_before(WallTime time) const {
  if (!latest_.empty()) return latest_.back().time < time;
  return blocks_.empty() || blocks_.back().last < time;
}

bool Tail::overlaps(WallTime from, WallTime to) const {
  const auto block = std::ranges::lower_bound(blocks_, from, {}, &Block::last);
  if (block == blocks_.end()) return !within(latest_, from, to).empty();
  return block->first <= to && !within(decode_block(block->bytes), from, to).empty();
}

std::vector<Reading> Tail::read(WallTime from, WallTime to) const {
  std::vector<Reading> readings;
  const auto add = [&](std::span<const Reading> candidates) {
    const std::span<const Reading> found = within(candidates, from, to);
    readings.insert(readings.end(), found.begin(), found.end());
  };
  for (auto block = std::ranges::lower_bound(blocks_, from, {}, &Block::last);
       block != blocks_.end() && block->first <= to; ++block) {
    add(decode_block(block->bytes));
  }
  add(latest_);
  return readings;
}

std::vector<Reading> Tail::read_all() const {
  using Limits = std::numeric_limits<std::int64_t>;
  return read({Limits::min()}, {Limits::max()});
}

void Tail::append(const Reading& reading) {
  latest_.push_back(reading);
  ++size_;
  compress_latest_if_full();
}

void Tail::merge(std::span<const Reading> readings) {
  size_ += readings.size();
  std::vector<Block> blocks;
  blocks.reserve(blocks_.size());
  for (Block& block : blocks_) {
    if (readings.empty() || block.last < readings.front().time) {
      blocks.push_back(std::move(block));
      continue;
    }
    const std::span<const Reading> inserted = within(readings, readings.front().time, block.last);
    compress(merged_by_time(decode_block(block.bytes), inserted), blocks);
    readings = readings.subspan(inserted.size());
  }
  blocks_ = std::move(blocks);
  latest_ = merged_by_time(latest_, readings);
  compress_latest_if_full();
}

void Tail::compress(std::span<const Reading> readings, std::vector<Block>& blocks) {
  for (std::size_t left = readings.size() / kMinBlockReadings; left > 0; --left) {
    const std::span<const Reading> part = readings.first(readings.size() / left);
    blocks.push_back({part.front().time, part.back().time, codec::encode_chunk(part)});
    blocks.back().bytes.shrink_to_fit();
    readings = readings.subspan(part.size());
  }
}

void Tail::compress_latest_if_full() {
  if (latest_.size() < kMinBlockReadings) return;
  compress(latest_, blocks_);
  latest_ = std::vector<Reading>();
}

}  // namespace cohort::sensors
