#include "platform/store/sqlite/sqlite_store.h"

#include <fmt/format.h>

#include <condition_variable>
#include <deque>
#include <limits>
#include <mutex>
#include <thread>
#include <utility>
#include <vector>

#include "platform/base/levels.h"
#include "platform/base/lives.h"
#include "platform/store/sqlite/database.h"

namespace cohort::store {

namespace {

/// Marks are synced in a pause of this length, so that no commit waits for a second disk sync.
constexpr std::chrono::milliseconds kMarkSyncPause(100);
constexpr std::chrono::seconds kMaxMarkSyncDelay(1);

}  // namespace

struct SqliteStore::Parts {
  struct Write {
    bool replaces = false;  ///< all that was there before
    std::string log;        ///< a named one; empty: the site's own
    std::vector<Bytes> records;
    Done done;
    std::function<Result<void>(Database&)> work = nullptr;  ///< instead of an append
  };

  Parts(std::unique_ptr<Database> opened, Post to_loop, MakeRoom room)
      : database(std::move(opened)), post(std::move(to_loop)), make_room(std::move(room)) {}

  void hand_over(Write write);
  void work();
  Result<void> commit(const std::vector<Write>& writes);
  Result<void> carry_out(const Write& write);
  void sync_marks();
  /// Whether a write that found the disk full is to be tried again.
  bool has_made_room();
  /// The calling thread's own use of the database, tried again as long as room can be made.
  template <typename Work>
  auto use(Work work) {
    while (true) {
      const auto [done, full] = [&] {
        const std::scoped_lock lock(database_mutex);
        auto tried = work(*database);
        return std::pair(std::move(tried), database->was_full());
      }();
      if (done || !full || !make_room || !make_room()) return done;
    }
  }

  std::mutex database_mutex;  ///< held while the database is used
  std::unique_ptr<Database> database;
  std::int64_t lives = 0;  ///< that the site has begun, as counted last; 0: not yet
  Incarnation life() const {
    return {static_cast<std::uint16_t>((lives + kLivesInARound - 1) % kLivesInARound + 1)};
  }
  CommitMark mark;  ///< The last commit. Its history is zero if commits are not counted.
  std::vector<MarkFile> mark_files;
  /// Time of the oldest commit whose mark is not durable yet.
  std::optional<std::chrono::steady_clock::time_point> unsynced_since;
  Post post;
  const MakeRoom make_room;
  bool was_full = false;  ///< the last commit failed by that; the writing thread's own
  std::mutex queue_mutex;
  std::condition_variable queue_grown;
  std::deque<Write> queue;
  std::size_t queued_bytes = 0;
  bool closing = false;
  Result<void> outcome;  ///< the first failure stays; the writing thread's own
  std::thread thread;
  std::uint32_t level = kFirstLevel;  ///< that a program needs to open the file
};

void SqliteStore::Parts::hand_over(Write write) {
  const std::scoped_lock lock(queue_mutex);
  for (const Bytes& record : write.records) queued_bytes += record.size();
  queue.push_back(std::move(write));
  queue_grown.notify_one();
}

void SqliteStore::Parts::work() {
  std::unique_lock lock(queue_mutex);
  while (true) {
    const auto has_work = [this] { return closing || !queue.empty(); };
    if (unsynced_since) {
      queue_grown.wait_for(lock, kMarkSyncPause, has_work);
      if (queue.empty() || std::chrono::steady_clock::now() - *unsynced_since > kMaxMarkSyncDelay) {
        lock.unlock();
        sync_marks();
        lock.lock();
      }
    }
    queue_grown.wait(lock, has_work);
    if (queue.empty()) return;
    std::vector<Write> writes(std::make_move_iterator(queue.begin()),
                              std::make_move_iterator(queue.end()));
    queue.clear();
    queued_bytes = 0;
    lock.unlock();
    if (outcome) outcome = commit(writes);
    while (!outcome && was_full && has_made_room()) outcome = commit(writes);
    for (Write& write : writes) {
      post([done = std::move(write.done), result = outcome] { done(result); });
    }
    lock.lock();
  }
}

void SqliteStore::Parts::sync_marks() {
  for (const MarkFile& file : mark_files) file.sync();
  unsynced_since.reset();
}

bool SqliteStore::Parts::has_made_room() {
  {
    const std::scoped_lock lock(queue_mutex);
    if (!make_room || closing || queued_bytes > kWaitingBytes) return false;
  }
  return make_room();
}

Result<void> SqliteStore::Parts::commit(const std::vector<Write>& writes) {
  const std::scoped_lock lock(database_mutex);
  const std::int64_t changes = database->total_changes();
  Result<void> done = database->begin();
  for (const Write& write : writes) {
    if (done) done = carry_out(write);
  }
  const bool is_counted = mark.history != 0 && database->total_changes() != changes;
  CommitMark next = mark;
  next.commits += 1;
  next.last_at = wall_now();
  if (done && is_counted) done = database->store_commits(next);
  if (done) done = database->commit();
  if (done && is_counted) {
    mark = next;
    for (const MarkFile& file : mark_files) file.write(mark);
    if (!unsynced_since) unsynced_since = std::chrono::steady_clock::now();
  }
  if (done) return done;
  was_full = database->was_full();
  // The first failure is what counts.
  [[maybe_unused]] const Result<void> undone = database->execute("ROLLBACK");
  return done;
}

Result<void> SqliteStore::Parts::carry_out(const Write& write) {
  if (write.work) return write.work(*database);
  if (write.replaces) {
    if (auto removed = database->remove_all(); !removed) return removed;
  }
  for (const Bytes& record : write.records) {
    if (record.size() > kRecordBytes) {
      return make_error(Errc::kLimit, fmt::format("a record of {} bytes exceeds the limit of {}",
                                                  record.size(), kRecordBytes));
    }
    auto inserted =
        write.log.empty() ? database->insert(record) : database->insert_into(write.log, record);
    if (!inserted) return inserted;
  }
  return {};
}

SqliteStore::SqliteStore(std::shared_ptr<Parts> parts) : parts_(std::move(parts)) {}

bool SqliteStore::wait_for_room() {
  std::this_thread::sleep_for(std::chrono::milliseconds(250));
  return true;
}

Result<std::unique_ptr<SqliteStore>> SqliteStore::open(const std::filesystem::path& path, Post post,
                                                       MakeRoom make_room) {
  auto database = Database::open(path, make_room);
  if (!database) return std::unexpected(database.error());
  auto parts = std::make_shared<Parts>(std::move(*database), std::move(post), std::move(make_room));
  parts->thread = std::thread([&p = *parts] { p.work(); });
  return std::unique_ptr<SqliteStore>(new SqliteStore(std::move(parts)));
}

SqliteStore::~SqliteStore() {
  {
    const std::scoped_lock lock(parts_->queue_mutex);
    parts_->closing = true;
    parts_->queue_grown.notify_one();
  }
  parts_->thread.join();
}

Result<std::vector<Bytes>> SqliteStore::read_all() {
  const std::scoped_lock lock(parts_->database_mutex);
  return parts_->database->read_all();
}

void SqliteStore::append(Bytes record, Done done) {
  std::vector<Bytes> records;
  records.push_back(std::move(record));
  append_all(std::move(records), std::move(done));
}

void SqliteStore::append_all(std::vector<Bytes> records, Done done) {
  parts_->hand_over({false, {}, std::move(records), std::move(done)});
}

void SqliteStore::replace_all(std::vector<Bytes> records, Done done) {
  parts_->hand_over({true, {}, std::move(records), std::move(done)});
}

void SqliteStore::append_to(const std::string& log, Bytes record, Done done) {
  std::vector<Bytes> records;
  records.push_back(std::move(record));
  parts_->hand_over({false, log, std::move(records), std::move(done)});
}

Result<std::vector<Bytes>> SqliteStore::read_log(const std::string& log) {
  const std::scoped_lock lock(parts_->database_mutex);
  return parts_->database->read_log(log);
}

Result<wire::NewestMarkers> SqliteStore::read_markers() {
  const std::scoped_lock lock(parts_->database_mutex);
  return parts_->database->read_markers();
}

void SqliteStore::read_part(const std::string& log, std::uint64_t from, std::size_t bytes,
                            PartRead done) {
  const auto part = std::make_shared<Result<wire::LogPart>>();
  Parts::Write read;
  read.work = [=](Database& database) -> Result<void> {
    *part = database.read_part(log, from, bytes);
    return {};  // a damaged log is no reason to write nothing any more
  };
  read.done = [part, done = std::move(done)](const Result<void>& written) {
    if (written) return done(std::move(*part));
    done(std::unexpected(written.error()));
  };
  parts_->hand_over(std::move(read));
}

void SqliteStore::shorten(const std::string& log, Done done) {
  const auto kept_as = std::make_shared<std::string>();
  Parts::Write shorter;
  shorter.work = [log, kept_as](Database& database) -> Result<void> {
    auto kept = database.shorten(log);
    if (!kept) return std::unexpected(kept.error());
    *kept_as = std::move(*kept);
    return {};
  };
  shorter.done = [log, kept_as, told = on_kept_aside,
                  done = std::move(done)](const Result<void>& written) {
    if (written && !kept_as->empty() && told) told(log, *kept_as);
    done(written);
  };
  parts_->hand_over(std::move(shorter));
}

void SqliteStore::require_level(std::uint32_t level) {
  if (level <= parts_->level) return;
  parts_->level = level;
  Parts::Write mark;
  mark.work = [level](Database& database) { return database.require_level(level); };
  mark.done = [](const Result<void>&) {};  // what is written behind it tells of a failure
  parts_->hand_over(std::move(mark));
}

Result<CommitCounts> SqliteStore::verify(bool checks_digests) {
  const std::scoped_lock lock(parts_->database_mutex);
  Result<CommitCounts> counts = parts_->database->verify();
  if (!counts || !checks_digests) return counts;
  if (auto sound = parts_->database->check_digests(); !sound) return std::unexpected(sound.error());
  return counts;
}

Result<void> SqliteStore::start_counting(const CommitMark& mark) {
  Parts::Write history;
  history.work = [&mark](Database& database) { return database.store_history(mark); };
  Result<void> stored = parts_->commit({history});
  while (!stored && parts_->was_full && parts_->has_made_room()) stored = parts_->commit({history});
  if (stored) parts_->mark = mark;
  return stored;
}

Result<void> SqliteStore::add_mark(const std::filesystem::path& path) {
  Result<MarkFile> file = MarkFile::create(path, parts_->mark);
  if (!file) return std::unexpected(file.error());
  parts_->mark_files.push_back(std::move(*file));
  return {};
}

WallTime SqliteStore::wall_now() {
  return {Duration(std::chrono::system_clock::now().time_since_epoch()).count()};
}

Result<Incarnation> SqliteStore::next_incarnation() {
  const auto count = parts_->use([](Database& database) { return database.count("incarnation"); });
  if (!count) return std::unexpected(count.error());
  parts_->lives = *count;
  return parts_->life();
}

Result<void> SqliteStore::return_incarnation(Incarnation last) {
  if (parts_->life() != last) return {};
  return parts_->use([lives = parts_->lives](Database& database) {
    return database.take_back("incarnation", lives);
  });
}

Result<void> SqliteStore::raise_incarnation(Incarnation above) {
  const std::int64_t ahead =
      parts_->lives == 0 ? above.value : lives_between(parts_->life(), above);
  return parts_->use([least = parts_->lives + ahead](Database& database) {
    return database.raise("incarnation", least);
  });
}

}  // namespace cohort::store
