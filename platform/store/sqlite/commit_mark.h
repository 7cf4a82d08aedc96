/// Commit marks: small files that record how far a store has come, so that a store that has lost
/// commits can be recognized (platform/store/README.md). All functions block.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>

#include "platform/base/result.h"
#include "platform/base/time.h"

namespace cohort::store {

struct CommitMark {
  /// Random number that identifies the store's sequence of commits. It changes with every restore.
  std::int64_t history = 0;
  std::int64_t commits = 0;     ///< Number of commits in that history.
  WallTime first_at = {};       ///< Time at which the store was first marked.
  WallTime last_at = {};        ///< Time of the last commit.
  std::int64_t restore_id = 0;  ///< The last restore that the store's owner has seen.
};

/// A store's own count of its commits.
struct CommitCounts {
  CommitMark current;  ///< The history is zero if the store has never been marked.
  /// Number of commits that the store has of the current history and of each earlier one.
  std::map<std::int64_t, std::int64_t> by_history;

  /// Returns true if the store has every commit that `mark` records.
  bool covers(const CommitMark& mark) const;
};

/// Returns no value if the file does not exist. Errors: kCorrupt, kIo.
Result<std::optional<CommitMark>> read_commit_mark(const std::filesystem::path& path);

/// A mark file that is overwritten in place. A mark fits in one disk sector, so it is never torn.
class MarkFile {
 public:
  /// Opens or creates the file, and makes `mark` durable in it. Errors: kIo.
  static Result<MarkFile> create(const std::filesystem::path& path, const CommitMark& mark);

  MarkFile(MarkFile&& other) noexcept;
  MarkFile& operator=(MarkFile&&) = delete;
  ~MarkFile();

  /// These return false on failure. The file then keeps an older mark, which is still true.
  bool write(const CommitMark& mark) const;
  bool sync() const;

 private:
  explicit MarkFile(int descriptor) : descriptor_(descriptor) {}
  int descriptor_;
};

}  // namespace cohort::store
