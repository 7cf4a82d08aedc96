/// The compressed encoding of one sensor's readings (sensors/store/reading-chunk.md).
#pragma once

#include <span>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/result.h"
#include "sensors/store/reading.h"

namespace cohort::codec {

inline constexpr std::size_t kReadingsPerChunk = 4096;

/// Ensures: decode_chunk() gives back the same readings, to the last bit.
/// Requires: 1 to kReadingsPerChunk readings in order of time.
Bytes encode_chunk(std::span<const sensors::Reading> readings);
/// Errors: kCorrupt: these bytes are no chunk, or not all of it.
Result<std::vector<sensors::Reading>> decode_chunk(ByteView bytes);
/// Checks only the checksum, which is much faster than decoding.
bool is_intact(ByteView bytes);

}  // namespace cohort::codec
