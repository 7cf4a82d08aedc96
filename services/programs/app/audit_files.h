/// A site's own copy of the audit trail: one record a line, in files that are only ever added to
/// (services/running/operators/audit.md). No file is deleted by the program; files may be archived
/// by hand.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>

#include "platform/base/result.h"
#include "services/clients/operators/api.h"
#include "services/running/operators/trail.h"

namespace cohort::services::app {

class AuditFiles {
 public:
  static constexpr std::uint64_t kRecordsPerFile = 10'000;

  explicit AuditFiles(std::filesystem::path folder) : folder_(std::move(folder)) {}

  /// Adds the records that are not there yet. What the site missed for longer than the group keeps
  /// records is a gap, which a check of the file names. Errors: kIo; the next call tries again.
  /// Blocks: for the file, without waiting for the disk.
  Result<void> keep(const operators::Trail& trail);

  /// Returns a page of consecutive lines, from record `from` or else the next stored one. If a
  /// restore has left several versions of a record, returns the one that was written last.
  operators::StoredLines read(std::uint64_t from);

 private:
  /// Goes on with the file that was written last, behind its last whole line.
  Result<void> find_end();
  std::filesystem::path new_file(std::uint64_t first) const;

  std::filesystem::path folder_;
  std::filesystem::path file_;  ///< empty: not looked for yet, or there is none
  bool found_ = false;
  std::uint64_t records_ = 0;  ///< in file_
  std::uint64_t last_ = 0;

  /// The place at which the last read() has stopped, so that the next page needs no search.
  struct Cursor {
    std::filesystem::path file;
    std::uint64_t number = 0;
    std::streamoff offset = 0;
  } cursor_;
};

}  // namespace cohort::services::app
