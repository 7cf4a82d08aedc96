#include "services/scheduling/adapters/lot_archive_file.h"

#include <fmt/format.h>

#include <algorithm>
#include <numeric>
#include <system_error>
#include <utility>

namespace cohort::services::scheduling {

namespace {

using dispatch::ArchiveContent;
using dispatch::ArchiveEntry;
using scheduling::ArchivePlace;

constexpr std::int64_t kApplicationId = 0x43484c41;  // "CHLA": a file of ours
constexpr std::int64_t kVersion = 1;
constexpr int kBusyTimeoutMs = 5000;
constexpr int kOthersKept = 4;  // archives that were set aside
constexpr const char* kDamaged = "damaged";
/// Of lots alone: name, state and time. `lot` is a serial; `parent` has steps that are the lot's
/// too.
constexpr const char* kTables =
    "CREATE TABLE entries (number INTEGER PRIMARY KEY, digest INTEGER NOT NULL, lot INTEGER,"
    " parent INTEGER, name TEXT, state INTEGER, over_ms INTEGER, content BLOB NOT NULL) STRICT;"
    "CREATE INDEX entries_of_lots ON entries (lot, number);"
    "CREATE INDEX shared ON entries (parent) WHERE parent IS NOT NULL;"
    "CREATE INDEX lots ON entries (lot) WHERE state IS NOT NULL;"
    "CREATE INDEX lots_by_state ON entries (state, lot) WHERE state IS NOT NULL;"
    "CREATE INDEX lots_by_name ON entries (name) WHERE name IS NOT NULL;";

std::int64_t stored(std::uint64_t value) {
  return static_cast<std::int64_t>(value);
}
std::uint64_t read(std::int64_t value) {
  return static_cast<std::uint64_t>(value);
}

/// Renames a closed database together with its WAL, which holds the latest commits.
std::error_code rename_database(const std::string& from, const std::string& to) {
  std::error_code error;
  std::filesystem::rename(from, to, error);
  if (error) return error;
  std::error_code ignored;  // these files need not exist
  for (const std::string& stale : {to + "-wal", to + "-shm", from + "-shm"}) {
    std::filesystem::remove(stale, ignored);
  }
  std::filesystem::rename(from + "-wal", to + "-wal", ignored);
  return {};
}

}  // namespace

/// One that is used once.
class LotArchiveFile::Statement {
 public:
  Statement(const LotArchiveFile& file, const char* sql) : file_(file) {
    sqlite3_stmt* made = nullptr;
    is_sound_ = sqlite3_prepare_v2(file.handle_.get(), sql, -1, &made, nullptr) == SQLITE_OK;
    statement_.reset(made);
  }
  Statement& bind(std::int64_t value) {
    return note(sqlite3_bind_int64(statement_.get(), ++bound_, value));
  }
  Statement& bind(std::string_view value) {
    return note(sqlite3_bind_text64(statement_.get(), ++bound_, value.data(), value.size(),
                                    SQLITE_TRANSIENT, SQLITE_UTF8));
  }
  Statement& bind(ByteView value) {
    return note(sqlite3_bind_blob64(statement_.get(), ++bound_, value.data(), value.size(),
                                    SQLITE_TRANSIENT));
  }
  Statement& skip() {
    ++bound_;
    return *this;
  }
  /// True while there is a row.
  bool step() {
    if (!is_sound_) return false;
    const int code = sqlite3_step(statement_.get());
    is_sound_ = code == SQLITE_ROW || code == SQLITE_DONE;
    return code == SQLITE_ROW;
  }
  std::int64_t integer(int column) const { return sqlite3_column_int64(statement_.get(), column); }
  Bytes bytes(int column) const {
    const auto* const data =
        static_cast<const std::uint8_t*>(sqlite3_column_blob(statement_.get(), column));
    const int size = sqlite3_column_bytes(statement_.get(), column);
    return data == nullptr ? Bytes() : Bytes(data, data + size);
  }
  /// After the last row.
  Result<void> finish() const { return is_sound_ ? Result<void>() : file_.failure(); }

 private:
  struct Finalize {
    void operator()(sqlite3_stmt* statement) const { sqlite3_finalize(statement); }
  };
  Statement& note(int code) {
    is_sound_ = is_sound_ && code == SQLITE_OK;
    return *this;
  }

  const LotArchiveFile& file_;
  std::unique_ptr<sqlite3_stmt, Finalize> statement_;
  bool is_sound_ = false;
  int bound_ = 0;
};

std::unexpected<Error> LotArchiveFile::failure() const {
  const int code = sqlite3_errcode(handle_.get());
  const int detail = sqlite3_extended_errcode(handle_.get());
  const std::string reason = sqlite3_errmsg(handle_.get());
  const bool is_unreadable = detail == SQLITE_IOERR_READ || detail == SQLITE_IOERR_CORRUPTFS;
  if (code == SQLITE_CORRUPT || code == SQLITE_NOTADB || is_unreadable) return mark_damaged(reason);
  return make_error(Errc::kIo, fmt::format("{}: {}", path_.native(), reason));
}

std::unexpected<Error> LotArchiveFile::mark_damaged(std::string_view reason) const {
  const Error error{Errc::kCorrupt, fmt::format("{}: {}", path_.native(), reason)};
  if (!damage_) damage_ = error;
  // Closing would otherwise write into the damaged file and delete its WAL.
  sqlite3_db_config(handle_.get(), SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, nullptr);
  return std::unexpected(error);
}

/// add() stores only entries that it can decode, so a failure here means damage.
Result<ArchiveContent> LotArchiveFile::decode_stored(ByteView content) const {
  Result<ArchiveContent> decoded = dispatch::decode_content(content);
  if (!decoded) return mark_damaged("invalid entry: " + decoded.error().text);
  return decoded;
}

Result<void> LotArchiveFile::run(const std::string& sql) const {
  const int code = sqlite3_exec(handle_.get(), sql.c_str(), nullptr, nullptr, nullptr);
  return code == SQLITE_OK ? Result<void>() : failure();
}

Result<std::int64_t> LotArchiveFile::number(const std::string& sql) const {
  Statement statement(*this, sql.c_str());
  const std::int64_t value = statement.step() ? statement.integer(0) : 0;
  if (auto done = statement.finish(); !done) return std::unexpected(done.error());
  return value;
}

/// Copies the journal into the file, and returns once both are on the disk. Runs beside the owner's
/// thread. kFailed: the disk refuses it, or more was written meanwhile.
LotArchiveFile::WriteOut LotArchiveFile::write_out(const std::filesystem::path& path) {
  sqlite3* opened = nullptr;
  int code = sqlite3_open_v2(path.c_str(), &opened, SQLITE_OPEN_READWRITE, nullptr);
  const std::unique_ptr<sqlite3, Close> handle(opened);
  // The PRAGMA also opens the WAL. Without one, a checkpoint succeeds and sets both counts to -1.
  if (code == SQLITE_OK) {
    code = sqlite3_exec(opened, "PRAGMA synchronous=FULL", nullptr, nullptr, nullptr);
  }
  int pages = 0;
  int copied = 0;
  if (code == SQLITE_OK) {
    code = sqlite3_wal_checkpoint_v2(opened, nullptr, SQLITE_CHECKPOINT_PASSIVE, &pages, &copied);
  }
  if (code == SQLITE_CORRUPT || code == SQLITE_NOTADB) return WriteOut::kDamaged;
  return code == SQLITE_OK && pages >= 0 && pages == copied ? WriteOut::kDone : WriteOut::kFailed;
}

bool LotArchiveFile::is_durable() {
  const bool has_written =
      writer_.valid() && writer_.wait_for(std::chrono::seconds(0)) == std::future_status::ready;
  const WriteOut outcome = has_written ? writer_.get() : WriteOut::kFailed;
  if (outcome == WriteOut::kDone) durable_ = being_written_;
  if (outcome == WriteOut::kDamaged) mark_damaged("the header or the schema is corrupt");
  if (durable_ == changes_) return true;
  if (!writer_.valid()) {
    being_written_ = changes_;
    writer_ = std::async(std::launch::async, write_out, path_);
  }
  return false;
}

Result<std::unique_ptr<LotArchiveFile>> LotArchiveFile::open(const std::filesystem::path& path) {
  std::unique_ptr<LotArchiveFile> file(new LotArchiveFile(path));
  Result<void> usable = file->begin_use();
  file->was_damaged_at_open_ = file->damage_.has_value();
  if (file->damage_) usable = file->discard();
  if (!usable) return std::unexpected(usable.error());
  return file;
}

Result<void> LotArchiveFile::begin_use() {
  sqlite3* handle = nullptr;
  const int flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_NOMUTEX;
  const int code = sqlite3_open_v2(path_.c_str(), &handle, flags, nullptr);
  handle_.reset(handle);
  if (code != SQLITE_OK) return failure();
  sqlite3_busy_timeout(handle_.get(), kBusyTimeoutMs);
  const auto tables = number("SELECT count(*) FROM sqlite_schema");
  if (!tables) return std::unexpected(tables.error());
  // What commits write is not waited for: write_out() brings it to the disk.
  const char* const modes =
      "PRAGMA journal_mode=WAL; PRAGMA synchronous=NORMAL; PRAGMA wal_autocheckpoint=0;"
      "PRAGMA cell_size_check=ON";
  if (auto done = run(modes); !done) return done;
  if (*tables == 0) {
    const auto made = run(
        fmt::format("BEGIN IMMEDIATE; {} PRAGMA application_id={}; PRAGMA user_version={}; COMMIT",
                    kTables, kApplicationId, kVersion));
    if (!made) return made;
  }
  const auto id = number("PRAGMA application_id");
  if (!id) return std::unexpected(id.error());
  if (*id != kApplicationId) return mark_damaged("not a lot archive");
  const auto version = number("PRAGMA user_version");
  if (!version) return std::unexpected(version.error());
  if (*version != kVersion) {
    return make_error(Errc::kVersion,
                      fmt::format("{}: has format {}, this program reads {}; install the release "
                                  "that wrote it, or a later one",
                                  path_.native(), *version, kVersion));
  }
  ++changes_;  // what an earlier life wrote last may be in the kernel's memory alone
  return look();
}

Result<void> LotArchiveFile::look() {
  page_ = {};
  const auto last = place_at(~std::uint64_t{0} >> 1U);
  if (!last) return std::unexpected(last.error());
  last_ = *last;
  lots_.fill(0);
  Statement states(*this,
                   "SELECT state, count(*) FROM entries WHERE state IS NOT NULL GROUP BY state");
  while (states.step()) {
    const std::int64_t state = states.integer(0);
    if (state >= 0 && state < std::ssize(lots_)) lots_.at(read(state)) = states.integer(1);
  }
  return states.finish();
}

Result<void> LotArchiveFile::change(const std::function<Result<void>()>& work) {
  Result<void> done = run("BEGIN IMMEDIATE");
  if (!done) return done;
  done = work();
  if (done) done = run("COMMIT");
  ++changes_;
  if (done) return {};
  // The first failure is what counts.
  [[maybe_unused]] const Result<void> undone = run("ROLLBACK");
  return done;
}

Result<void> LotArchiveFile::add(const std::vector<ArchiveEntry>& entries) {
  bool forgets = false;
  std::array<std::int64_t, dispatch::kLotStates> more{};
  const Result<void> added = change([&]() -> Result<void> {
    for (const ArchiveEntry& entry : entries) {
      const Result<ArchiveContent> content = dispatch::decode_content(entry.content);
      if (!content) return std::unexpected(content.error());
      if (auto done = insert(entry, *content); !done) return done;
      if (const auto* const past = std::get_if<dispatch::PastLot>(&*content)) {
        ++more.at(static_cast<std::size_t>(past->lot.state));
      }
      const auto* const forgotten = std::get_if<dispatch::Forgotten>(&*content);
      if (forgotten == nullptr) continue;
      forgets = true;
      if (auto done = forget(forgotten->before_ms, entry.number); !done) return done;
    }
    return {};
  });
  if (!added || entries.empty()) return added;
  if (forgets) return look();
  page_ = {};
  last_ = {entries.back().number, entries.back().digest};
  std::ranges::transform(lots_, more, lots_.begin(), std::plus());
  return {};
}

Result<void> LotArchiveFile::insert(const ArchiveEntry& entry, const ArchiveContent& content) {
  Statement row(*this,
                "INSERT INTO entries (number, digest, content, lot, parent, name, state, over_ms)"
                " VALUES (?, ?, ?, ?, ?, ?, ?, ?)");
  row.bind(stored(entry.number)).bind(stored(entry.digest)).bind(ByteView(entry.content));
  if (const auto* const past = std::get_if<dispatch::PastLot>(&content)) {
    row.bind(stored(past->lot.serial)).skip().bind(std::string_view(past->lot.id));
    row.bind(static_cast<std::int64_t>(past->lot.state)).bind(past->lot.finished_ms);
  } else if (const auto* const steps = std::get_if<dispatch::PastSteps>(&content)) {
    row.bind(stored(steps->lot));
  } else if (const auto* const shared = std::get_if<dispatch::SharedSteps>(&content)) {
    row.bind(stored(shared->lot)).bind(stored(shared->parent));
  }
  row.step();
  return row.finish();
}

/// Steps stay as long as a lot that was split off has them too.
Result<void> LotArchiveFile::forget(dispatch::PlantTime before_ms, std::uint64_t number) {
  return run(fmt::format(
      "CREATE TEMP TABLE IF NOT EXISTS gone (lot INTEGER PRIMARY KEY); DELETE FROM gone;"
      "INSERT INTO gone SELECT lot FROM entries WHERE state IS NOT NULL AND over_ms < {0};"
      "DELETE FROM entries WHERE state IS NOT NULL AND lot IN gone;"
      "DELETE FROM entries WHERE parent IS NOT NULL AND lot IN gone"
      " AND lot NOT IN (SELECT parent FROM entries WHERE parent IS NOT NULL AND lot NOT IN gone);"
      "DELETE FROM entries WHERE lot IN gone"
      " AND lot NOT IN (SELECT parent FROM entries WHERE parent IS NOT NULL);"
      "DELETE FROM entries WHERE lot IS NULL AND number < {1}",
      before_ms, number));
}

Result<void> LotArchiveFile::move_aside(const std::string& kind) {
  if (writer_.valid()) writer_.get();
  handle_.reset();
  const auto copy = [&](int number) {
    const std::string name = fmt::format("{}.{}", path_.native(), kind);
    return kind == kDamaged && number == 1 ? name : fmt::format("{}-{}", name, number);
  };
  for (int number = kOthersKept; number > 1; --number) {
    rename_database(copy(number - 1), copy(number));  // may not exist
  }
  const std::error_code error = rename_database(path_.native(), copy(1));
  if (!error || error == std::errc::no_such_file_or_directory) return {};
  return make_error(Errc::kIo,
                    fmt::format("{}: cannot be renamed: {}", path_.native(), error.message()));
}

/// What is no part of this plant's past may be all that is left of another one's.
Result<void> LotArchiveFile::set_aside() {
  const Result<void> moved = move_aside("other");
  const Result<void> usable = begin_use();
  return usable ? moved : usable;
}

Result<void> LotArchiveFile::discard() {
  last_ = {};
  lots_.fill(0);
  if (!is_moved_aside_) {
    if (auto moved = move_aside(kDamaged); !moved) return moved;
  }
  const Result<void> usable = begin_use();
  is_moved_aside_ = !usable && usable.error().code != Errc::kCorrupt;
  if (usable) damage_.reset();
  return usable;
}

Result<void> LotArchiveFile::cut(std::uint64_t number) {
  if (number == 0 && last_.number > 0) return set_aside();
  const Result<void> done = change(
      [this, number] { return run(fmt::format("DELETE FROM entries WHERE number > {}", number)); });
  return done ? look() : done;
}

Result<ArchivePlace> LotArchiveFile::place_at(std::uint64_t number) const {
  Statement row(
      *this, "SELECT number, digest FROM entries WHERE number <= ? ORDER BY number DESC LIMIT 1");
  row.bind(stored(number));
  ArchivePlace place;
  if (row.step()) place = {read(row.integer(0)), read(row.integer(1))};
  if (auto done = row.finish(); !done) return std::unexpected(done.error());
  return place;
}

Result<std::vector<ArchiveEntry>> LotArchiveFile::entries_behind(std::uint64_t number,
                                                                 std::size_t bytes) const {
  Statement rows(*this,
                 "SELECT number, digest, content FROM entries WHERE number > ? ORDER BY number");
  rows.bind(stored(number));
  std::vector<ArchiveEntry> entries;
  std::size_t taken = 0;
  while ((entries.empty() || taken < bytes) && rows.step()) {
    entries.push_back({read(rows.integer(0)), read(rows.integer(1)), rows.bytes(2)});
    // Other members must not receive a damaged entry.
    if (auto valid = decode_stored(entries.back().content); !valid) {
      return std::unexpected(valid.error());
    }
    taken += entries.back().content.size();
  }
  if (auto done = rows.finish(); !done) return std::unexpected(done.error());
  return entries;
}

std::int64_t LotArchiveFile::count(State state) const {
  if (state) return lots_.at(static_cast<std::size_t>(*state));
  return std::accumulate(lots_.begin(), lots_.end(), std::int64_t{0});
}

Result<std::vector<std::uint64_t>> LotArchiveFile::serials(State state, std::int64_t offset,
                                                           std::int64_t limit) const {
  const bool goes_on = page_.serial > 0 && page_.state == state && page_.offset <= offset;
  Statement rows(*this, state ? "SELECT lot FROM entries INDEXED BY lots_by_state"
                                " WHERE state IS NOT NULL AND state = ?4 AND lot >= ?1"
                                " ORDER BY lot LIMIT ?2 OFFSET ?3"
                              : "SELECT lot FROM entries INDEXED BY lots"
                                " WHERE state IS NOT NULL AND lot >= ?1"
                                " ORDER BY lot LIMIT ?2 OFFSET ?3");
  rows.bind(goes_on ? stored(page_.serial) : 0).bind(limit);
  rows.bind(goes_on ? offset - page_.offset : offset);
  if (state) rows.bind(static_cast<std::int64_t>(*state));
  std::vector<std::uint64_t> serials;
  while (rows.step()) serials.push_back(read(rows.integer(0)));
  if (auto done = rows.finish(); !done) return std::unexpected(done.error());
  if (!serials.empty()) page_ = {state, offset, serials.front()};
  return serials;
}

Result<std::optional<std::uint64_t>> LotArchiveFile::find(std::string_view name) const {
  Statement row(*this, "SELECT lot FROM entries WHERE name = ? ORDER BY number DESC LIMIT 1");
  row.bind(name);
  std::optional<std::uint64_t> serial;
  if (row.step()) serial = read(row.integer(0));
  if (auto done = row.finish(); !done) return std::unexpected(done.error());
  return serial;
}

Result<std::optional<dispatch::Lot>> LotArchiveFile::lot(std::uint64_t serial) const {
  Statement row(*this, "SELECT content FROM entries WHERE lot = ? AND state IS NOT NULL");
  row.bind(stored(serial));
  const bool is_there = row.step();
  const Bytes bytes = is_there ? row.bytes(0) : Bytes();
  if (auto done = row.finish(); !done) return std::unexpected(done.error());
  if (!is_there) {
    const auto listed = number(fmt::format(
        "SELECT count(*) FROM entries INDEXED BY lots WHERE state IS NOT NULL AND lot = {}",
        stored(serial)));
    if (!listed) return std::unexpected(listed.error());
    if (*listed > 0) return mark_damaged(fmt::format("the indexes disagree on lot {}", serial));
    return std::nullopt;
  }
  Result<ArchiveContent> content = decode_stored(bytes);
  if (!content) return std::unexpected(content.error());
  auto* const past = std::get_if<dispatch::PastLot>(&*content);
  if (past == nullptr)
    return mark_damaged(fmt::format("the entry of lot {} has the wrong kind", serial));
  return std::move(past->lot);
}

Result<std::vector<dispatch::StepRecord>> LotArchiveFile::earlier_steps(
    std::uint64_t serial) const {
  std::vector<dispatch::StepRecord> steps;
  if (auto done = add_steps(serial, last_.number + 1, steps); !done) {
    return std::unexpected(done.error());
  }
  return steps;
}

/// A lot that was split off begins with the steps of the other one, as far as the archive had them.
Result<void> LotArchiveFile::add_steps(std::uint64_t serial, std::uint64_t before,
                                       std::vector<dispatch::StepRecord>& steps) const {
  Statement rows(*this,
                 "SELECT number, content FROM entries WHERE lot = ? AND number < ?"
                 " AND state IS NULL ORDER BY number");
  rows.bind(stored(serial)).bind(stored(before));
  while (rows.step()) {
    const std::uint64_t number = read(rows.integer(0));
    Result<ArchiveContent> content = decode_stored(rows.bytes(1));
    if (!content) return std::unexpected(content.error());
    if (const auto* const shared = std::get_if<dispatch::SharedSteps>(&*content)) {
      if (auto done = add_steps(shared->parent, number, steps); !done) return done;
    } else if (auto* const past = std::get_if<dispatch::PastSteps>(&*content)) {
      std::ranges::move(past->steps, std::back_inserter(steps));
    }
  }
  return rows.finish();
}

}  // namespace cohort::services::scheduling
