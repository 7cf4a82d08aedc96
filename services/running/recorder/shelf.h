/// The folder that holds one member's record (services/running/recorder/format.md). It contains
/// record stores for unpacked chapters, and plain files that are written in one piece.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/result.h"
#include "platform/store/store.h"
#include "services/clients/recorder/api.h"

namespace cohort::services::recorder {

class Shelf {
 public:
  virtual ~Shelf() = default;

  // ---- unpacked chapters

  /// Lists the unpacked chapters in ascending order.
  virtual std::vector<ChapterName> chapters() const = 0;
  /// Opens or creates a chapter's store. Errors: kIo, kCorrupt. Blocks on disk I/O.
  virtual Result<std::unique_ptr<store::Store>> open(const ChapterName& chapter) = 0;
  virtual std::int64_t bytes_of(const ChapterName& chapter) const = 0;
  virtual void remove(const ChapterName& chapter) = 0;
  /// Takes a chapter out of the record, whether it is packed or not, and keeps it for inspection.
  virtual void set_aside(const ChapterName& chapter) = 0;

  // ---- plain files

  /// Returns the sizes of the files by name. It may include files of any other kind.
  virtual std::map<std::string, std::int64_t> files() const = 0;
  /// Reads up to `size` bytes. A missing file reads as empty. Errors: kIo. Blocks on disk I/O.
  virtual Result<Bytes> read_file(const std::string& file, std::uint64_t offset,
                                  std::size_t size) const = 0;
  /// Creates or replaces a file atomically and durably. `produce` may run on another thread. `done`
  /// runs later in the caller's loop, and receives the file's size. A failure leaves the previous
  /// file unchanged. Requires: no other write is in progress.
  virtual void write_file(const std::string& file, std::function<Result<Bytes>()> produce,
                          std::function<void(Result<std::int64_t>)> done) = 0;
  virtual void remove_file(const std::string& file) = 0;
  /// Renames a file, if it exists, so that it is kept for inspection but no longer used.
  virtual void set_file_aside(const std::string& file) = 0;

  /// Returns a file's path for messages.
  virtual std::string path_of(const std::string& file) const { return file; }
  virtual bool is_short_of_room() const { return false; }
};

/// Extension of an unpacked chapter's file.
inline constexpr std::string_view kStoreExtension = ".db";

}  // namespace cohort::services::recorder
