/// One member's copy of the record: chapters of consecutive entries, each in its own file
/// (services/running/recorder/format.md). Single-threaded. Reads block on disk I/O, except for the
/// open chapter.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "services/running/recorder/chapter.h"
#include "services/running/recorder/note_archive.h"
#include "services/running/recorder/packed_chapter.h"
#include "services/running/recorder/shelf.h"

namespace cohort::services::recorder {

struct StoredChapter {
  ChapterName name;
  std::int64_t bytes = 0;  ///< File size; zero for the open chapter.
  bool is_packed = false;
};

class RecordFiles {
 public:
  using Log = std::function<void(std::string_view)>;
  /// `on_failure` is called if a write fails; later entries are not stored.
  /// Requires: the shelf outlives this object.
  RecordFiles(Shelf& shelf, Log log, std::function<void(const Error&)> on_failure);

  /// Lists the chapters and opens the newest readable one. Sets unreadable ones aside.
  void load();

  // ---- writing

  /// Returns the number of the last entry, or zero if there is none.
  std::uint64_t last() const { return last_; }
  std::uint64_t digest() const { return digest_; }
  /// Starts a chapter. If entries are missing before it, adds a kHole entry for them.
  /// Requires: `state` comes from RecordState::to_item(), and does not precede last().
  void begin(const Item& state);
  /// Requires: a chapter is open, and the entry's number is last() + 1.
  void add(const Item& entry);
  /// Runs `calls`, and commits the entries that they add together.
  void commit_together(const std::function<void()>& calls);
  /// Discards entries that the other members never had. Ensures: last() <= number.
  void cut_after(std::uint64_t number);
  /// Sets the open chapter aside and reopens the previous one. Requires: a chapter is open.
  void discard_newest(std::string_view reason);

  // ---- reading. Errors: kCorrupt, which sets the chapter aside, and kIo. Both name the file.

  /// Returns the chapters in ascending order. The last one is open.
  const std::deque<StoredChapter>& chapters() const { return chapters_; }
  /// Counts the chapters whose first entry precedes `number`.
  std::size_t count_before(std::uint64_t number) const;
  /// Returns the chapter that starts at this entry, or null.
  const StoredChapter* find(std::uint64_t first) const;
  /// Returns the time up to which entries have expired, or zero if none have.
  WallTime horizon() const;
  /// Returns the same for handover notes.
  WallTime note_horizon() const;
  std::int64_t bytes() const;
  /// Counts the chapters that were found corrupt since load().
  std::size_t damage_count() const { return damage_count_; }
  /// Counts how often a stored chapter has been opened for writing.
  std::size_t reopen_count() const { return reopen_count_; }

  /// Reads a whole chapter. A closed chapter never changes, so any thread may use it.
  Result<std::shared_ptr<const Chapter>> read(StoredChapter chapter);
  /// Visits the blocks of a chapter that may contain matching entries, newest first. An unpacked
  /// chapter is a single block. Returns the number of the chapter's last entry.
  Result<std::uint64_t> scan(StoredChapter chapter, const ListingQuery& query,
                             const BlockVisitor& visit);
  Result<ChapterExtent> extent(StoredChapter chapter);
  /// Like extent(), but also verifies the file's checksums.
  Result<ChapterExtent> verify(StoredChapter chapter);
  Result<Bytes> read_packed_bytes(const ChapterName& name, std::uint64_t offset) const;

  // ---- maintenance

  /// Registers a closed chapter's packed file, and deletes its store if it has one.
  void add_packed(const ChapterName& name, std::int64_t bytes);
  /// Deletes the closed chapters that start before the entry.
  void remove_before(std::uint64_t number);
  NoteArchive& notes() { return notes_; }

 private:
  void open_newest();
  Result<void> unpack(StoredChapter& stored, const Chapter& chapter);
  Result<Chapter> read_store(const ChapterName& name);
  Result<PackedChapter> open_packed(const ChapterName& name) const;
  std::string path_of(const StoredChapter& chapter) const;
  std::unexpected<Error> fail_read(const StoredChapter& chapter, Error error);
  void forget(ChapterName name);
  bool is_open(const ChapterName& name) const { return store_ && name == chapters_.back().name; }
  void replace();
  void commit();
  store::Store::Done done() const;
  void measure();

  Shelf& shelf_;
  Log log_;
  std::shared_ptr<std::function<void(const Error&)>> on_failure_;
  std::deque<StoredChapter> chapters_;
  std::unique_ptr<store::Store> store_;  ///< Store of the open chapter.
  std::shared_ptr<Chapter> newest_;
  std::vector<Bytes> uncommitted_;
  bool defers_commit_ = false;
  std::uint64_t last_ = 0;
  std::uint64_t digest_ = 0;
  ChapterName cached_name_;
  std::shared_ptr<const Chapter> cached_;  ///< The closed chapter that was read last.
  /// Cached extents of closed, unpacked chapters, which are expensive to read.
  std::map<ChapterName, ChapterExtent> extents_;
  std::size_t damage_count_ = 0;
  std::size_t reopen_count_ = 0;
  NoteArchive notes_;
};

/// Executes a ListingQuery.
Entries list_entries(RecordFiles& files, const ListingQuery& query);

/// Executes any query except a UsageQuery. Returns {error} if it fails.
wire::Message answer_from(RecordFiles& files, const wire::Message& question);

}  // namespace cohort::services::recorder
