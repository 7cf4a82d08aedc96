#include "platform/store/sqlite/database.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <limits>
#include <utility>

#include "platform/base/levels.h"

namespace cohort::store {

namespace {

constexpr std::int64_t kApplicationId = 0x43485254;  // "CHRT": a file of ours
/// The version of the format is the level (base/levels.h) that a program has to know to read all
/// that is in the file. A new one begins with the first.
constexpr std::int64_t kFirstVersion = kFirstLevel;
constexpr std::int64_t kNewestVersion = kNewestLevel;
constexpr int kBusyTimeoutMs = 5000;
/// SQLite makes a checkpoint after the commit that brings the WAL to 1000 pages of 4 KiB.
constexpr sqlite3_int64 kWalBytes = 1100 * (4096 + 24);
/// A program that waits for room does so for half a minute before it says that it cannot start.
constexpr int kOpenTries = 100;
/// Room on a disk that is not scarce.
constexpr std::uintmax_t kAmpleBytes = 64ULL << 20U;

const char* failure_text(sqlite::Operation operation) {
  switch (operation) {
    case sqlite::Operation::kOpen:
      return "cannot be opened";
    case sqlite::Operation::kRead:
      return "cannot be read";
    case sqlite::Operation::kWrite:
      return "cannot be written";
    case sqlite::Operation::kPrepare:
      break;
  }
  return "cannot be used";
}

/// Returns a log's name as released files store it: up to its first NUL byte.
std::string_view stored_name(std::string_view log) {
  return log.substr(0, log.find('\0'));
}

/// Binds the record's digest and its bytes to the next two parameters.
sqlite::Statement& bind_record(sqlite::Statement& statement, ByteView record) {
  return statement.bind(record_digest(record)).bind_borrowed(record);
}

}  // namespace

std::int64_t record_digest(ByteView bytes) {
  std::uint64_t hash = 0xcbf29ce484222325ULL;  // FNV-1a, 64 bits
  for (std::uint8_t byte : bytes) hash = (hash ^ byte) * 0x100000001b3ULL;
  return static_cast<std::int64_t>(hash);
}

Result<void> sync_folder(const std::filesystem::path& file) {
  const std::filesystem::path folder = file.has_parent_path() ? file.parent_path() : ".";
  const int descriptor = ::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  const bool synced = descriptor >= 0 && ::fsync(descriptor) == 0;
  const int why = errno;
  if (descriptor >= 0) ::close(descriptor);
  if (synced) return {};
  return make_error(
      Errc::kIo, fmt::format("{}: cannot sync to disk: {}", folder.native(), std::strerror(why)));
}

Database::Database(std::filesystem::path path)
    : path_(std::move(path)),
      connection_([this](const sqlite::Failure& failure) { return classify(failure); }) {}

Error Database::classify(const sqlite::Failure& failure) {
  was_full_ = failure.is_disk_full();
  // The statements are constant, so SQLite can reject one only if the stored schema is damaged.
  const Errc code = failure.code == SQLITE_ERROR ? Errc::kCorrupt : failure.errc();
  return {code, fmt::format("{}: {}: {}", path_.native(), failure_text(failure.operation),
                            failure.message)};
}

Result<std::unique_ptr<Database>> Database::open(const std::filesystem::path& path,
                                                 const MakeRoom& make_room) {
  std::error_code error;
  if (path.has_parent_path()) std::filesystem::create_directories(path.parent_path(), error);
  if (error) {
    return make_error(Errc::kIo, fmt::format("cannot create the folder {}: {}",
                                             path.parent_path().native(), error.message()));
  }
  for (int tries = 1;; ++tries) {
    std::unique_ptr<Database> database(new Database(path));
    const auto usable = database->begin_use();
    if (usable) return database;
    const bool again = database->was_full() && tries < kOpenTries && make_room && make_room();
    if (!again) return std::unexpected(usable.error());
  }
}

Result<void> Database::begin_use() {
  if (auto done = connection_.open(path_, sqlite::Access::kCreate, kBusyTimeoutMs); !done) {
    return done;
  }
  if (auto done = set_up(); !done) return done;
  if (auto done = harden(); !done) return done;
  fill_wal();
  return sync_folder(path_);
}

Result<void> Database::set_up() {
  const auto id = connection_.integer("PRAGMA application_id");
  if (!id) return std::unexpected(id.error());
  const auto tables = connection_.integer("SELECT count(*) FROM sqlite_schema");
  if (!tables) return std::unexpected(tables.error());
  if (*id != kApplicationId && *tables > 0) {
    return make_error(Errc::kCorrupt, fmt::format("{}: not a Cohort store", path_.native()));
  }
  const auto version = connection_.integer("PRAGMA user_version");
  if (!version) return std::unexpected(version.error());
  if (*tables > 0 && (*version < kFirstVersion || *version > kNewestVersion)) {
    return make_error(Errc::kVersion,
                      fmt::format("{}: format {} is not supported (this program reads {} to {}); "
                                  "install the release that wrote it, or a later one",
                                  path_.native(), *version, kFirstVersion, kNewestVersion));
  }
  return execute(fmt::format(
      "PRAGMA journal_mode=WAL; PRAGMA synchronous=FULL; BEGIN IMMEDIATE;"
      "PRAGMA application_id={}; PRAGMA user_version={};"
      "CREATE TABLE IF NOT EXISTS records (number INTEGER PRIMARY KEY, digest INTEGER NOT NULL,"
      " record BLOB NOT NULL) STRICT;"
      "CREATE TABLE IF NOT EXISTS log_records (log TEXT NOT NULL, number INTEGER NOT NULL,"
      " digest INTEGER NOT NULL, record BLOB NOT NULL, PRIMARY KEY (log, number))"
      " STRICT, WITHOUT ROWID;"
      "CREATE TABLE IF NOT EXISTS counters (name TEXT PRIMARY KEY, value INTEGER NOT NULL) STRICT;"
      "COMMIT",
      kApplicationId, *tables > 0 ? *version : kFirstVersion));
}

Result<void> Database::require_level(std::uint32_t level) {
  const auto version = connection_.integer("PRAGMA user_version");
  if (!version) return std::unexpected(version.error());
  if (*version >= level) return {};
  return execute(fmt::format("PRAGMA user_version={}", level));
}

/// What an earlier life wrote and could not make durable may be in the kernel's memory alone, which
/// takes a page whose fsync has failed for a written one. What is read from here on was written,
/// and synced, once more.
Result<void> Database::harden() {
  return execute("PRAGMA wal_checkpoint(TRUNCATE)");
}

/// Where a commit makes the file longer, the file system's journal has to be written as well, by a
/// thread of the kernel: that takes longer than the data. SQLite writes the WAL from its beginning
/// again after each checkpoint, and reads nothing in it that is no frame of its own; so it is made
/// as long as it will ever be. If there is little room it is left free: then commits
/// are slower, and nothing else.
void Database::fill_wal() {
  std::error_code unknown;
  const std::filesystem::space_info space =
      std::filesystem::space(std::filesystem::absolute(path_).parent_path(), unknown);
  if (unknown || space.available < kAmpleBytes) return;
  sqlite3_file* const wal = connection_.journal_file();
  sqlite3_int64 size = 0;
  if (wal == nullptr || wal->pMethods->xFileSize(wal, &size) != SQLITE_OK) return;
  const sqlite3_int64 before = size;
  const std::vector<char> zeros(64 * 1024);
  while (size < kWalBytes) {
    const auto bytes =
        static_cast<int>(std::min<sqlite3_int64>(std::ssize(zeros), kWalBytes - size));
    if (wal->pMethods->xWrite(wal, zeros.data(), bytes, size) != SQLITE_OK) {
      wal->pMethods->xTruncate(wal, before);
      return;
    }
    size += bytes;
  }
  wal->pMethods->xSync(wal, SQLITE_SYNC_NORMAL);
}

Result<void> Database::run_cached(std::optional<Statement>& cached, std::string_view sql,
                                  const std::function<void(Statement&)>& bind) {
  if (!cached) cached = connection_.prepare(sql);
  Statement& statement = *cached;
  if (bind) bind(statement);
  Result<void> done = statement.run();
  statement.reset();
  if (!done) cached = std::nullopt;  // A statement keeps its failure, so a retry needs a new one.
  return done;
}

Result<std::vector<Bytes>> Database::read_all() {
  Statement statement =
      connection_.prepare("SELECT number, digest, record FROM records ORDER BY number");
  std::vector<Bytes> records;
  const auto done = read(statement, 1, [&records](std::uint64_t, ByteView record) {
    records.emplace_back(record.begin(), record.end());
    return true;
  });
  if (!done) return std::unexpected(done.error());
  return records;
}

Database::Statement Database::select_from(const std::string& log, std::uint64_t from) {
  Statement statement = connection_.prepare(
      "SELECT number, digest, record FROM log_records WHERE log = ?1 AND number >= ?2"
      " ORDER BY number");
  statement.bind(stored_name(log)).bind(static_cast<std::int64_t>(from));
  return statement;
}

Result<std::vector<Bytes>> Database::read_log(const std::string& log) {
  auto part = read_part(log, 0, std::numeric_limits<std::size_t>::max());
  if (!part) return std::unexpected(part.error());
  return std::move(part->records);
}

Result<wire::NewestMarkers> Database::read_markers() {
  // No record with markers is that long. SQLite has the length of a blob without reading it.
  Statement statement = connection_.prepare(
      "SELECT log, digest, record FROM log_records WHERE length(record) < 65536");
  wire::NewestMarkers markers;
  while (statement.step()) {
    const std::string log = statement.text(0);
    const ByteView record = statement.view(2);
    if (log.empty() || record.empty()) continue;
    if (wire::is_aside(log) || statement.integer(1) != record_digest(record)) continue;
    wire::add_markers_of(markers, log, record);
  }
  if (auto done = statement.finish(); !done) return std::unexpected(done.error());
  return markers;
}

Result<wire::LogPart> Database::read_part(const std::string& log, std::uint64_t from,
                                          std::size_t bytes) {
  wire::LogPart part;
  Statement all = select_from(log, 0);
  const auto looked = read(all, 0, [&part](std::uint64_t number, ByteView) {
    part.first = number;
    return false;
  });
  if (!looked) return std::unexpected(looked.error());
  part.from = std::max(from, part.first);
  Statement statement = select_from(log, part.from);
  std::size_t left = bytes;
  const auto done = read(statement, part.from, [&part, &left](std::uint64_t, ByteView record) {
    part.more = !part.records.empty() && record.size() > left;
    if (part.more) return false;
    left -= std::min(left, record.size());
    part.records.emplace_back(record.begin(), record.end());
    return true;
  });
  if (!done) return std::unexpected(done.error());
  return part;
}

Result<void> Database::read(Statement& statement, std::uint64_t expected, const Take& take) {
  while (statement.step()) {
    const auto number = static_cast<std::uint64_t>(statement.integer(0));
    const ByteView bytes = statement.view(2);
    if (expected == 0) expected = number;
    if (number != expected || statement.integer(1) != record_digest(bytes)) {
      return make_error(Errc::kCorrupt,
                        fmt::format("{}: record {} is damaged or missing; restore the file from a "
                                    "backup, or remove it to start as a new site",
                                    path_.native(), expected));
    }
    ++expected;
    if (!take(number, bytes)) return {};
  }
  return statement.finish();
}

Result<std::string> Database::shorten(const std::string& log) {
  const auto part = read_part(log, 0, std::numeric_limits<std::size_t>::max());
  if (!part && part.error().code == Errc::kCorrupt) return {};  // it stays as it is, for a repair
  if (!part) return std::unexpected(part.error());
  const auto shorter = wire::shorten(part->records);
  if (!shorter) return {};
  const auto base = static_cast<std::int64_t>(part->first + shorter->replaced - 1);
  auto kept = shorter->passed_over ? keep_aside(log, base) : Result<std::string>();
  if (!kept) return kept;
  if (auto removed = remove_from(log, base); !removed) return std::unexpected(removed.error());
  Statement insertion = connection_.prepare(
      "INSERT INTO log_records (log, number, digest, record) VALUES (?3, ?4, ?1, ?2)");
  bind_record(insertion, shorter->base).bind(stored_name(log)).bind(base);
  if (auto done = insertion.run(); !done) return std::unexpected(done.error());
  return kept;
}

Result<void> Database::remove_from(const std::string& log, std::int64_t last) {
  Statement removal =
      connection_.prepare("DELETE FROM log_records WHERE log = ?1 AND number <= ?2");
  return removal.bind(stored_name(log)).bind(last).run();
}

/// How often records of the log were kept aside, as far as they are still there; oldest first.
Result<std::vector<std::uint64_t>> Database::numbers_aside(const std::string& log) {
  Statement names = connection_.prepare("SELECT DISTINCT log FROM log_records");
  std::vector<std::uint64_t> numbers;
  while (names.step()) {
    if (const auto number = wire::number_aside(log, names.text(0))) numbers.push_back(*number);
  }
  if (auto done = names.finish(); !done) return std::unexpected(done.error());
  std::sort(numbers.begin(), numbers.end());
  return numbers;
}

/// Gives the log's records up to that number a log of their own, and returns its name.
Result<std::string> Database::keep_aside(const std::string& log, std::int64_t last) {
  const auto numbers = numbers_aside(log);
  if (!numbers) return std::unexpected(numbers.error());
  for (std::size_t i = 0; i + wire::kLogsAside <= numbers->size(); ++i) {
    const auto removed =
        remove_from(wire::name_aside(log, (*numbers)[i]), std::numeric_limits<std::int64_t>::max());
    if (!removed) return std::unexpected(removed.error());
  }
  std::string name = wire::name_aside(log, numbers->empty() ? 1 : numbers->back() + 1);
  Statement renaming =
      connection_.prepare("UPDATE log_records SET log = ?1 WHERE log = ?2 AND number <= ?3");
  renaming.bind(stored_name(name)).bind(stored_name(log)).bind(last);
  if (auto done = renaming.run(); !done) return std::unexpected(done.error());
  return name;
}

Result<void> Database::insert(ByteView record) {
  return run_cached(insert_,
                    "INSERT INTO records (number, digest, record)"
                    " VALUES ((SELECT coalesce(max(number), 0) + 1 FROM records), ?1, ?2)",
                    [&record](Statement& row) { bind_record(row, record); });
}

Result<void> Database::insert_into(const std::string& log, ByteView record) {
  return run_cached(
      insert_into_,
      "INSERT INTO log_records (log, number, digest, record) VALUES (?3,"
      " (SELECT coalesce(max(number), 0) + 1 FROM log_records WHERE log = ?3), ?1, ?2)",
      [&record, &log](Statement& row) { bind_record(row, record).bind(stored_name(log)); });
}

Result<void> Database::remove_all() {
  return execute("DELETE FROM records");
}

Result<std::int64_t> Database::count(const std::string& name) {
  Statement statement = connection_.prepare(
      "INSERT INTO counters (name, value) VALUES (?1, 1)"
      " ON CONFLICT (name) DO UPDATE SET value = value + 1 RETURNING value");
  statement.bind(name);
  std::int64_t value = 0;
  // The change is made once the statement has ended.
  while (statement.step()) value = statement.integer(0);
  if (auto done = statement.finish(); !done) return std::unexpected(done.error());
  return value;
}

Result<void> Database::take_back(const std::string& name, std::int64_t last) {
  Statement statement =
      connection_.prepare("UPDATE counters SET value = value - 1 WHERE name = ?1 AND value = ?2");
  return statement.bind(name).bind(last).run();
}

Result<void> Database::raise(const std::string& name, std::int64_t least) {
  Statement statement = connection_.prepare(
      "INSERT INTO counters (name, value) VALUES (?1, ?2)"
      " ON CONFLICT (name) DO UPDATE SET value = max(value, ?2)");
  return statement.bind(name).bind(least).run();
}

}  // namespace cohort::store
