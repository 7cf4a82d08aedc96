/// A chapter: a snapshot and the consecutive entries that follow it
/// (services/running/recorder/format.md).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/bytes.h"
#include "services/clients/recorder/api.h"
#include "services/running/recorder/record_state.h"

namespace cohort::services::recorder {

struct Chapter {
  RecordState begins;
  /// Encoded entries. The first may be a kHole entry for missing entries before the snapshot.
  std::vector<Bytes> entries;
};

/// The entry numbers and times that a chapter covers.
struct ChapterExtent {
  FileCheck check = {};
  /// Number of the first entry, which is less than `check.first` if that entry marks a gap.
  std::uint64_t covers_from = 0;
  WallTime oldest = {};
  WallTime newest = {};
  static void fields(auto& io, auto& x) {
    io("check", x.check), io("covers_from", x.covers_from);
    io("oldest_ns", x.oldest), io("newest_ns", x.newest);
  }
};
ChapterExtent extent_of(const Chapter& chapter);

/// Formats a file name without its extension, such as "000000005001-1795441872482000000".
std::string file_stem(const ChapterName& name);
/// Parses a file name. Returns nullopt unless it is exactly file_stem() followed by `extension`.
std::optional<ChapterName> parse_file_name(std::string_view file, std::string_view extension);

/// Decodes an entry. Errors: kMalformed, kLimit.
Result<Entry> decode_entry(ByteView bytes);
/// Returns the number of an encoded entry, or zero if the bytes are not an entry.
std::uint64_t number_of(ByteView entry);

/// Return the lots or stations that an entry mentions, possibly with duplicates.
std::vector<std::string> lots_in(const Entry& entry);
std::vector<std::string> stations_in(const Entry& entry);

}  // namespace cohort::services::recorder
