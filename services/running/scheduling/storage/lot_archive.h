/// Interface to one member's archive of closed lots and older steps
/// (services/running/scheduling/archive.md). All members hold the same entries.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "platform/base/result.h"
#include "services/plant_book/types/archive.h"
#include "services/running/scheduling/storage/job_summary.h"

namespace cohort::services::scheduling {

/// A position in an archive, with the running digest at that point.
struct ArchivePosition {
  std::uint64_t number = 0;  ///< Entry number. Zero for an empty archive.
  std::uint64_t digest = 0;
  bool operator==(const ArchivePosition&) const = default;
};

/// All methods except is_durable() may read from disk. Errors: kIo, kCorrupt.
class LotArchive {
 public:
  virtual ~LotArchive() = default;

  // ---- entries
  virtual ArchivePosition position() const = 0;
  /// Appends the entries atomically. Requires: ascending numbers, all after position().
  virtual Result<void> add(const std::vector<dispatch::ArchiveEntry>& entries) = 0;
  /// Returns true if all entries would survive a power failure. Otherwise starts a background sync.
  /// Never blocks.
  virtual bool is_durable() = 0;
  /// Removes the entries after `number`. If `number` is zero, renames the old archive and starts a
  /// new one.
  virtual Result<void> cut(std::uint64_t number) = 0;
  /// Returns the position of the last entry at or before `number`, or {0, 0} if there is none.
  virtual Result<ArchivePosition> position_at(std::uint64_t number) const = 0;
  /// Returns the entries after `number`, limited to about `bytes` in total. The first entry is
  /// returned even if it exceeds the limit.
  virtual Result<std::vector<dispatch::ArchiveEntry>> entries_after(std::uint64_t number,
                                                                    std::size_t bytes) const = 0;

  // ---- corruption handling
  /// Returns the first corruption that any call has found since the last successful discard().
  virtual std::optional<Error> damage() const { return std::nullopt; }
  /// Renames a corrupt archive and creates an empty one. Safe to retry after an error.
  virtual Result<void> discard() { return cut(0); }
  /// Returns true if the archive was found to be corrupt and was discarded when it was opened.
  virtual bool was_damaged_at_open() const { return false; }

  // ---- lots, identified by serial number
  using State = std::optional<dispatch::LotState>;  ///< State filter; nullopt matches all lots.
  virtual std::int64_t count(State state) const = 0;
  /// Returns up to `limit` serial numbers in ascending order, skipping the first `offset`.
  virtual Result<std::vector<std::uint64_t>> serials(State state, std::int64_t offset,
                                                     std::int64_t limit) const = 0;
  /// Returns the serial number of the most recent lot with this name.
  virtual Result<std::optional<std::uint64_t>> find(std::string_view name) const = 0;
  /// Returns the recorded names that differ from `name` only in case, but at most two.
  virtual Result<std::vector<std::string>> find_ignoring_case(std::string_view /*name*/) const {
    return {};
  }
  /// Reads a lot with its amendments, but without the steps and notes that earlier_history()
  /// returns.
  virtual Result<std::optional<dispatch::Lot>> lot(std::uint64_t serial) const = 0;
  /// Returns the steps and notes that were archived while the lot was active, in order.
  virtual Result<dispatch::ArchivedSteps> earlier_history(std::uint64_t serial) const = 0;
  /// Returns only the steps of earlier_history().
  Result<std::vector<dispatch::StepRecord>> earlier_steps(std::uint64_t serial) const {
    Result<dispatch::ArchivedSteps> history = earlier_history(serial);
    if (!history) return std::unexpected(history.error());
    return std::move(history->steps);
  }

  // ---- the index, which is optional and may lag behind the entries
  /// Indexes a limited number of entries. Returns true if more are waiting.
  virtual Result<bool> update_index() { return false; }
  /// Returns the summaries of the lots `first` to `last`, omitting any lot that is not fully
  /// indexed. A summary covers earlier_history(). For a closed lot, it also covers lot() and the
  /// lots that its wafers were merged from.
  virtual Result<std::map<std::uint64_t, JobSummary>> summaries(std::uint64_t /*first*/,
                                                                std::uint64_t /*last*/) const {
    return {};
  }
  /// Returns the other closed lots that may hold, or have scrapped, wafers that started in
  /// `origin`. The list may be incomplete while the index is far behind.
  virtual Result<std::vector<std::uint64_t>> possible_holders(std::uint64_t /*origin*/) const {
    return serials({}, 0, count({}));
  }
  /// Returns the closed lots that may hold, or have scrapped, a wafer with this ID, newest first.
  /// The list may be incomplete while the index is far behind.
  virtual Result<std::vector<std::uint64_t>> possible_holders_of_id(std::string_view /*id*/) const {
    auto all = serials({}, 0, count({}));
    if (all) std::ranges::reverse(*all);
    return all;
  }
  /// Returns the closed lots that may have this key of index_keys(), newest first.
  /// Errors: kNotServing while the index is far behind.
  virtual Result<std::vector<std::uint64_t>> possible_lots_with(std::string_view key) const {
    return possible_holders_of_id(key);
  }
  /// Returns true if the archive has an entry that purged expired lots.
  virtual bool has_purged() const { return false; }
  /// Returns true if indexing has found that entries were lost.
  virtual bool has_gap() const { return false; }
};

}  // namespace cohort::services::scheduling
