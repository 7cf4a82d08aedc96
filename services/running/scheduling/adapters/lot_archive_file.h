/// A member's lot archive, stored in one SQLite file (services/running/scheduling/archive.md).
#pragma once

#include <array>
#include <filesystem>
#include <functional>
#include <future>
#include <memory>
#include <string>

#include "platform/sqlite/connection.h"
#include "services/running/scheduling/adapters/archive_index.h"
#include "services/running/scheduling/storage/lot_archive.h"

namespace cohort::services::scheduling {

class LotArchiveFile final : public scheduling::LotArchive {
 public:
  /// Opens or creates the file. A corrupt file is renamed and replaced, because its entries can be
  /// recovered from the other members.
  /// Errors: kIo, kVersion.
  static Result<std::unique_ptr<LotArchiveFile>> open(const std::filesystem::path& path);

  scheduling::ArchivePosition position() const override { return last_; }
  Result<void> add(const std::vector<dispatch::ArchiveEntry>& entries) override;
  bool is_durable() override;
  Result<void> cut(std::uint64_t number) override;
  Result<scheduling::ArchivePosition> position_at(std::uint64_t number) const override;
  Result<std::vector<dispatch::ArchiveEntry>> entries_after(std::uint64_t number,
                                                            std::size_t bytes) const override;
  std::optional<Error> damage() const override { return damage_; }
  Result<void> discard() override;
  bool was_damaged_at_open() const override { return was_damaged_at_open_; }
  std::int64_t count(State state) const override;
  Result<std::vector<std::uint64_t>> serials(State state, std::int64_t offset,
                                             std::int64_t limit) const override;
  Result<std::optional<std::uint64_t>> find(std::string_view name) const override;
  Result<std::vector<std::string>> find_ignoring_case(std::string_view name) const override;
  Result<std::optional<dispatch::Lot>> lot(std::uint64_t serial) const override;
  Result<dispatch::ArchivedSteps> earlier_history(std::uint64_t serial) const override;
  Result<bool> update_index() override;
  Result<std::map<std::uint64_t, JobSummary>> summaries(std::uint64_t first,
                                                        std::uint64_t last) const override {
    return index_.summaries(first, last);
  }
  Result<std::vector<std::uint64_t>> possible_holders(std::uint64_t origin) const override {
    return index_.possible_holders(origin);
  }
  Result<std::vector<std::uint64_t>> possible_holders_of_id(std::string_view id) const override {
    return index_.find_key(wafer_key(id));
  }
  Result<std::vector<std::uint64_t>> possible_lots_with(std::string_view key) const override;
  bool has_purged() const override;
  bool has_gap() const override { return index_.has_gap(); }

 private:
  explicit LotArchiveFile(std::filesystem::path path);
  enum class SyncResult : std::uint8_t { kDone, kFailed, kDamaged };
  static SyncResult checkpoint_wal(const std::filesystem::path& path);
  Result<void> open_database();
  /// Closes the database and renames it and its WAL, rotating older copies.
  Result<void> move_aside(const std::string& kind);
  Result<void> set_aside();
  std::unexpected<Error> mark_damaged(std::string_view reason) const;
  Result<dispatch::ArchiveContent> decode_stored(ByteView content) const;
  /// Checks a row of kSelectEntries against the digest of the entry before it.
  Result<void> check_entry(const sqlite::Statement& row) const;
  /// Checks the indexes and all entries. A failure is available from damage().
  void check_file() const;
  Error classify(const sqlite::Failure& failure) const;
  Result<void> insert(const dispatch::ArchiveEntry& entry, const dispatch::ArchiveContent& content);
  Result<void> purge(dispatch::PlantTime before_ms, std::uint64_t number);
  /// Runs `work` in one transaction. is_durable() waits for the transaction to be synced.
  Result<void> transact(const std::function<Result<void>()>& work);
  Result<void> run_transaction(const std::function<Result<void>()>& work);
  Result<void> reload_summary();
  Result<void> add_amendments(dispatch::Lot& lot) const;
  Result<void> add_history(std::uint64_t serial, std::uint64_t before,
                           dispatch::ArchivedSteps& history) const;

  /// Start position of the most recently read page of serial numbers, cached to speed up reading
  /// the next page.
  struct Bookmark {
    State state;
    std::int64_t offset = 0;
    std::uint64_t serial = 0;
  };

  std::filesystem::path path_;
  sqlite::Connection database_;
  ArchiveIndex index_{database_};
  /// True if the index was written since the last sync began.
  bool is_index_unsynced_ = false;
  scheduling::ArchivePosition last_;
  std::array<std::int64_t, dispatch::kLotStates> lots_{};  ///< Lot counts by state.
  mutable Bookmark page_;
  mutable std::optional<Error> damage_;
  /// True if the corrupt file has been renamed but its replacement is not ready yet.
  bool is_moved_aside_ = false;
  bool was_damaged_at_open_ = false;
  /// Change counters: committed, synced, and being synced.
  std::uint64_t changes_ = 0;
  std::uint64_t durable_ = 0;
  std::uint64_t being_written_ = 0;
  /// Declared last so that the background sync finishes before the database is closed.
  std::future<SyncResult> writer_;
};

}  // namespace cohort::services::scheduling
