/// A closed chapter in compressed blocks, with an index by lot, station, subject and time
/// (services/running/recorder/format.md#packed-chapters).
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "services/running/recorder/chapter.h"
#include "services/running/recorder/packed_file.h"

namespace cohort::services::recorder {

inline constexpr std::string_view kPackedExtension = ".pack";
inline std::string packed_file_name(const ChapterName& name) {
  return file_stem(name).append(kPackedExtension);
}

/// Packs a chapter, and verifies that the result unpacks to the same chapter. Thread-safe.
/// Errors: those of append_section(); kCorrupt if the verification fails.
Result<Bytes> pack_chapter(const Chapter& chapter);

/// Receives consecutive encoded entries, oldest first. Returns false to end the scan.
using BlockVisitor = std::function<bool(const std::vector<Bytes>& entries)>;

/// Reader of a packed chapter. All functions return kCorrupt or kIo on failure.
class PackedChapter {
 public:
  /// The first section of the file.
  struct Summary {
    ChapterName name = {};
    ChapterExtent extent = {};
    std::size_t blocks = 0;
    Bytes filter = {};  ///< Bloom filter of the lots and stations.
    /// The distinct subjects; empty if there are too many to list.
    std::vector<std::string> subjects = {};
    static void fields(auto& io, auto& x) {
      io("name", x.name), io("extent", x.extent), io("blocks", x.blocks), io("filter", x.filter);
      io.each("subjects", "subject", x.subjects);
    }
  };

  /// Reads only the summary.
  static Result<PackedChapter> open(ReadAt read);

  const Summary& summary() const { return summary_; }
  /// Visits the blocks that may contain matching entries, newest first.
  Result<void> scan(const ListingQuery& query, const BlockVisitor& visit) const;
  Result<Chapter> unpack() const;
  /// Verifies the checksums of all sections.
  Result<void> verify() const;

 private:
  ReadAt read_;
  Summary summary_;
  std::uint64_t index_offset_ = 0;
};

}  // namespace cohort::services::recorder
