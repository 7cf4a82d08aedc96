/// The tables in a lot archive that speed up traces and wafer lookups
/// (services/running/scheduling/archive.md). They are derived from the entries, may lag behind
/// them, and do not exist until the first update().
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string_view>
#include <vector>

#include "platform/sqlite/connection.h"
#include "services/running/scheduling/storage/lot_archive.h"

namespace cohort::services::scheduling {

/// Errors: those of the connection.
class ArchiveIndex {
 public:
  using Decode = std::function<Result<dispatch::ArchiveContent>(ByteView)>;
  /// Maximum number of lots that a lookup returns because they are not indexed yet.
  static constexpr std::uint64_t kMaxUnindexed = 1'000;

  /// Requires: `database` outlives the index.
  explicit ArchiveIndex(const sqlite::Connection& database) : database_(database) {}

  /// Reads the index's position. An index that does not match the entries is ignored, and the next
  /// update() replaces it.
  Result<void> load();
  /// Ignores the stored index until the next load().
  void forget() { position_ = {}, first_gap_ = 0; }
  /// Indexes a limited number of entries. Requires: a transaction; load() if that fails.
  Result<void> update(const Decode& decode);
  /// Moves the position back before later entries are removed. The summaries keep the removed
  /// jobs, which only makes them less selective. Requires: a transaction; load() if that fails.
  Result<void> rewind(ArchivePosition position);

  std::uint64_t last_indexed() const { return position_.number; }
  /// See LotArchive for these three.
  bool has_gap() const { return first_gap_ != 0; }
  Result<std::map<std::uint64_t, JobSummary>> summaries(std::uint64_t first,
                                                        std::uint64_t last) const;
  Result<std::vector<std::uint64_t>> possible_holders(std::uint64_t origin) const;
  /// Returns the lots that may have a key of index_keys(), newest first.
  Result<std::vector<std::uint64_t>> find_key(std::string_view key) const;

 private:
  class Batch;
  Result<void> save_position() const;

  const sqlite::Connection& database_;
  ArchivePosition position_;     ///< The last indexed entry; zero if there is no usable index.
  std::uint64_t first_gap_ = 0;  ///< The first entry that follows lost entries; zero if none does.
};

}  // namespace cohort::services::scheduling
