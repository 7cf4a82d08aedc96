/// One SQLite connection with the settings that durability needs, and the three statements of a
/// store. Used by one thread at a time. Internal to the store.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/result.h"
#include "platform/sqlite/connection.h"
#include "platform/store/sqlite/commit_mark.h"
#include "platform/wire/group_log_replay.h"

namespace cohort::store {

/// Called if the disk is full, by the thread that writes. True: there may be room now, so the write
/// is tried again. May block.
using MakeRoom = std::function<bool()>;

/// Returns the checksum that is stored with a record.
std::int64_t record_digest(ByteView bytes);
/// Makes the name of a new file durable. Errors: kIo.
Result<void> sync_folder(const std::filesystem::path& file);

class Database {
 public:
  /// Opens or creates the file, checks that it is a store of ours, and makes its name durable.
  /// `make_room`: as SqliteStore::open.
  static Result<std::unique_ptr<Database>> open(const std::filesystem::path& path,
                                                const MakeRoom& make_room = {});
  /// Whether the last failure was that the disk is full; the same may succeed later.
  bool was_full() const { return was_full_; }

  Result<void> execute(const std::string& sql) { return connection_.run(sql); }
  /// One transaction. Errors: kIo.
  Result<void> begin() {
    was_full_ = false;
    return run_cached(begin_, "BEGIN IMMEDIATE");
  }
  Result<void> commit() { return run_cached(commit_, "COMMIT"); }
  /// Errors: kCorrupt where numbers have a gap or a record does not match its digest.
  Result<std::vector<Bytes>> read_all();
  Result<void> insert(ByteView record);
  Result<void> remove_all();
  /// The same for the named logs.
  Result<std::vector<Bytes>> read_log(const std::string& log);
  Result<void> insert_into(const std::string& log, ByteView record);
  /// As SqliteStore::read_markers.
  Result<wire::NewestMarkers> read_markers();
  /// As the functions of Store.
  Result<wire::LogPart> read_part(const std::string& log, std::uint64_t from, std::size_t bytes);
  /// Returns the name of the log in which the replaced records are kept; empty: they are gone.
  Result<std::string> shorten(const std::string& log);
  /// Programs that do not know this level (base/levels.h) are refused from now on.
  Result<void> require_level(std::uint32_t level);
  /// Adds one to the counter `name`, which begins at 0, and returns it.
  Result<std::int64_t> count(const std::string& name);
  /// Takes one from the counter `name` where it is `last`.
  Result<void> take_back(const std::string& name, std::int64_t last);
  /// Raises the counter `name` to `least` where it is below.
  Result<void> raise(const std::string& name, std::int64_t least);

  /// Checks the file's structure and the logs' checksums. Errors: kCorrupt, kIo.
  Result<CommitCounts> verify();
  /// Checks every record of the named logs against its digest. Errors: kCorrupt, kIo.
  Result<void> check_digests();
  /// Makes `mark` the current history, and adds the checksums if the file has none yet.
  /// Requires for this function and the next: a transaction is open.
  Result<void> store_history(const CommitMark& mark);
  Result<void> store_commits(const CommitMark& mark);
  /// Counts the rows that have changed since the file was opened.
  std::int64_t total_changes() const { return connection_.total_changes(); }

 private:
  using Statement = sqlite::Statement;

  explicit Database(std::filesystem::path path);
  Result<void> begin_use();
  Result<void> set_up();
  Result<void> harden();
  void fill_wal();
  Result<void> check_structure();
  Result<void> check_checksums();
  Error classify(const sqlite::Failure& failure);

  std::filesystem::path path_;
  sqlite::Connection connection_;
  bool was_full_ = false;
  /// Hands over each record with its number until `take` returns false. `expected`: the first
  /// number; 0: whatever it is.
  using Take = std::function<bool(std::uint64_t number, ByteView record)>;
  Result<void> read(Statement& statement, std::uint64_t expected, const Take& take);
  Statement select_from(const std::string& log, std::uint64_t from);
  Result<std::string> keep_aside(const std::string& log, std::int64_t last);
  Result<std::vector<std::uint64_t>> numbers_aside(const std::string& log);
  Result<void> remove_from(const std::string& log, std::int64_t last);
  /// Runs `sql`, preparing it on first use. `bind` supplies the parameters, if any.
  Result<void> run_cached(std::optional<Statement>& cached, std::string_view sql,
                          const std::function<void(Statement&)>& bind = {});

  std::optional<Statement> insert_;
  std::optional<Statement> insert_into_;
  std::optional<Statement> begin_;
  std::optional<Statement> commit_;
  std::optional<Statement> store_commits_;
};

}  // namespace cohort::store
