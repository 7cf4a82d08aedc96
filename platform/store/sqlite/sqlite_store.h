/// The log of records in one SQLite file: WAL, synchronous=FULL, a thread of its own, so that a
/// disk that stalls never blocks the protocols. Appends that wait together are committed together.
#pragma once

#include <filesystem>
#include <functional>
#include <memory>

#include "platform/base/ids.h"
#include "platform/store/sqlite/commit_mark.h"
#include "platform/store/store.h"

namespace cohort::store {

class SqliteStore final : public Store {
 public:
  /// Runs a function in the user's loop; called from the store's thread.
  using Post = std::function<void(std::function<void()>)>;

  /// Called if the disk is full, by the thread that writes. True: there may be room now, so the
  /// write is tried again, and what comes meanwhile waits in memory, up to kWaitingBytes. False,
  /// and without such a function: the write fails, and with it the store. May block.
  using MakeRoom = std::function<bool()>;
  static constexpr std::size_t kWaitingBytes = 64 * 1024 * 1024;
  /// For programs that can wait until others make room.
  static bool wait_for_room();

  /// Opens or creates the file. Errors: kIo, kCorrupt (not a store of ours, or a damaged one).
  static Result<std::unique_ptr<SqliteStore>> open(const std::filesystem::path& path, Post post,
                                                   MakeRoom make_room = {});

  /// Waits for the writes handed over before; their `done` may never be called.
  ~SqliteStore() override;

  Result<std::vector<Bytes>> read_all() override;
  void append(Bytes record, Done done) override;
  void append_all(std::vector<Bytes> records, Done done) override;
  void replace_all(std::vector<Bytes> records, Done done) override;
  void append_to(const std::string& log, Bytes record, Done done) override;
  Result<std::vector<Bytes>> read_log(const std::string& log) override;
  void read_part(const std::string& log, std::uint64_t from, std::size_t bytes,
                 PartRead done) override;
  void shorten(const std::string& log, Done done) override;
  /// Called in the user's loop where records that gave way to a later checkpoint are kept under
  /// another name: a group has begun again without them.
  std::function<void(const std::string& log, const std::string& kept_as)> on_kept_aside;

  /// The newest markers of all named logs, except those kept aside. A damaged record is left out:
  /// a read of its log returns the error. Errors and blocking: as read_all.
  Result<wire::NewestMarkers> read_markers();

  /// Before anything that is handed over later is durable, programs that do not know this level
  /// (base/levels.h) are refused when they open the file. Requires: this program knows it.
  void require_level(std::uint32_t level);

  /// Counts a site's lives: one more than ever before, durable before it returns. Their
  /// numbers go round (base/lives.h). Errors: kIo. Blocks: for the disk.
  Result<Incarnation> next_incarnation();
  /// The last incarnation that this store gave out is given out again, because no other site knows
  /// it. Errors: kIo. Blocks: for the disk.
  Result<void> return_incarnation(Incarnation last);
  /// The next life will be beyond this one: the others have seen it before this disk was new.
  /// Errors: kIo. Blocks: for the disk.
  Result<void> raise_incarnation(Incarnation above);

  // ---- Evidence of the commits. Call these before the first write; they block for the disk.

  /// Checks that no record is missing from the file and, with `checks_digests`, that none of the
  /// named logs' records has changed. Errors: kCorrupt, kIo.
  Result<CommitCounts> verify(bool checks_digests);
  /// Counts all later commits in the history of `mark`, and keeps checksums. Errors: kIo.
  Result<void> start_counting(const CommitMark& mark);
  /// Writes a commit mark to `path`, now and before each commit is reported. The mark reaches the
  /// disk within a second of the commit. Requires: start_counting() has succeeded. Errors: kIo.
  Result<void> add_mark(const std::filesystem::path& path);
  /// Returns the time by the clock that dates the marks.
  static WallTime wall_now();

 private:
  struct Parts;
  explicit SqliteStore(std::shared_ptr<Parts> parts);
  std::shared_ptr<Parts> parts_;
};

}  // namespace cohort::store
