/// Compressed, checksummed sections: the container of the recorder's packed files
/// (services/running/recorder/format.md#packed-files).
#pragma once

#include <cstdint>
#include <functional>
#include <span>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/result.h"

namespace cohort::services::recorder {

/// Reads up to `size` bytes of a file. It returns fewer only at the end of the file.
using ReadAt = std::function<Result<Bytes>(std::uint64_t offset, std::size_t size)>;
/// Returns a reader for a file in memory. Requires: the bytes outlive the reader.
ReadAt memory_reader(ByteView file);

/// Compresses the items and appends them to `file` as one section.
/// Errors: kLimit if they exceed limits::kMaxPackedBytes; kIo if zlib has no memory.
Result<void> append_section(Bytes& file, std::span<const Bytes> items);

/// Reads the section at `offset`, and advances `offset` past it. Errors: kCorrupt, kIo.
Result<std::vector<Bytes>> read_section(const ReadAt& read, std::uint64_t& offset);
/// Verifies the section's checksum without decompressing it. Otherwise like read_section().
Result<void> verify_section(const ReadAt& read, std::uint64_t& offset);

}  // namespace cohort::services::recorder
