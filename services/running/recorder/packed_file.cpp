#include "services/running/recorder/packed_file.h"

#include <fmt/format.h>
#include <zlib.h>

#include <algorithm>
#include <utility>

#include "platform/wire/codec.h"
#include "services/clients/recorder/limits.h"

namespace cohort::services::recorder {

namespace {

constexpr std::uint32_t kSectionMagic = 0x31'52'48'43;  // "CHR1"
constexpr std::size_t kSectionHeaderBytes = 16;
/// Size of the first read, which usually covers a chapter's whole summary.
constexpr std::size_t kFirstReadBytes = 8192;

struct StoredSection {
  std::size_t raw_size = 0;
  Bytes bytes;  ///< The header, followed by the compressed data.
  ByteView data() const { return ByteView(bytes).subspan(kSectionHeaderBytes); }
};

/// Returns the CRC-32 of the data, seeded with the uncompressed size.
std::uint32_t section_checksum(std::size_t raw_size, ByteView data) {
  return static_cast<std::uint32_t>(crc32_z(raw_size, data.data(), data.size()));
}

std::unexpected<Error> corrupt_section(std::uint64_t offset, std::string_view why) {
  return make_error(Errc::kCorrupt, fmt::format("the section at byte {} {}", offset, why));
}

Result<StoredSection> load_section(const ReadAt& read, std::uint64_t offset) {
  Result<Bytes> bytes = read(offset, kFirstReadBytes);
  if (!bytes) return std::unexpected(bytes.error());
  wire::Decoder header(*bytes);
  const std::uint32_t magic = header.fixed32();
  const std::size_t size = kSectionHeaderBytes + header.fixed32();
  const std::size_t raw_size = header.fixed32();
  const std::uint32_t checksum = header.fixed32();
  if (header.failed() || magic != kSectionMagic ||
      std::max(size, raw_size) > limits::kMaxPackedBytes) {
    return corrupt_section(offset, "has an invalid header");
  }
  if (bytes->size() < size) bytes = read(offset, size);
  if (!bytes) return std::unexpected(bytes.error());
  if (bytes->size() < size) return corrupt_section(offset, "is truncated");
  bytes->resize(size);
  StoredSection section{raw_size, std::move(*bytes)};
  if (section_checksum(raw_size, section.data()) != checksum) {
    return corrupt_section(offset, "has a wrong checksum");
  }
  return section;
}

}  // namespace

ReadAt memory_reader(ByteView file) {
  return [file](std::uint64_t offset, std::size_t size) -> Result<Bytes> {
    const ByteView rest = file.subspan(std::min<std::size_t>(offset, file.size()));
    const ByteView part = rest.first(std::min(size, rest.size()));
    return Bytes(part.begin(), part.end());
  };
}

Result<void> append_section(Bytes& file, std::span<const Bytes> items) {
  wire::Encoder raw;
  for (const Bytes& item : items) raw.bytes(item);
  uLongf size = compressBound(raw.size());
  if (file.size() + kSectionHeaderBytes + size > limits::kMaxPackedBytes) {
    return make_error(Errc::kLimit, fmt::format("the file would exceed the limit of {} bytes",
                                                limits::kMaxPackedBytes));
  }
  Bytes data(size);
  if (compress(data.data(), &size, raw.view().data(), raw.size()) != Z_OK) {
    return make_error(Errc::kIo, "out of memory during compression");
  }
  data.resize(size);
  wire::Encoder header;
  header.fixed32(kSectionMagic);
  header.fixed32(static_cast<std::uint32_t>(size));
  header.fixed32(static_cast<std::uint32_t>(raw.size()));
  header.fixed32(section_checksum(raw.size(), data));
  file.insert(file.end(), header.view().begin(), header.view().end());
  file.insert(file.end(), data.begin(), data.end());
  return {};
}

Result<std::vector<Bytes>> read_section(const ReadAt& read, std::uint64_t& offset) {
  const Result<StoredSection> section = load_section(read, offset);
  if (!section) return std::unexpected(section.error());
  Bytes raw(section->raw_size);
  uLongf size = raw.size();
  const int status = uncompress(raw.data(), &size, section->data().data(), section->data().size());
  if (status == Z_MEM_ERROR) return make_error(Errc::kIo, "out of memory during decompression");
  if (status != Z_OK || size != raw.size()) {
    return corrupt_section(offset, "cannot be decompressed");
  }
  std::vector<Bytes> items;
  wire::Decoder in(raw);
  while (in.left() > 0) {
    const ByteView item = in.bytes(limits::kMaxPackedBytes);
    if (in.failed() || item.empty()) return corrupt_section(offset, "contains an invalid item");
    items.emplace_back(item.begin(), item.end());
  }
  offset += section->bytes.size();
  return items;
}

Result<void> verify_section(const ReadAt& read, std::uint64_t& offset) {
  const Result<StoredSection> section = load_section(read, offset);
  if (!section) return std::unexpected(section.error());
  offset += section->bytes.size();
  return {};
}

}  // namespace cohort::services::recorder
