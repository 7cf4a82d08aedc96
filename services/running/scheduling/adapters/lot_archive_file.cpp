#include "services/running/scheduling/adapters/lot_archive_file.h"

#include <fmt/format.h>

#include <algorithm>
#include <numeric>
#include <system_error>
#include <utility>

namespace cohort::services::scheduling {

namespace {

using dispatch::ArchiveContent;
using dispatch::ArchiveEntry;
using scheduling::ArchivePosition;

constexpr std::int64_t kApplicationId = 0x43484c41;  // "CHLA" identifies a lot archive.
constexpr std::int64_t kVersion = 1;
constexpr int kBusyTimeoutMs = 5000;
constexpr int kMaxOldArchives = 4;  // Number of renamed archives to keep.
constexpr const char* kDamaged = "damaged";
/// A larger file would delay the start. Its entries are checked as they are read, and by backups.
constexpr std::uintmax_t kMaxCheckedBytes = std::uintmax_t{64} << 20U;
/// The last column is the previous entry's digest, which is null if that entry has been purged.
constexpr std::string_view kSelectEntries =
    "SELECT number, digest, content, iif(number = 1, 0, (SELECT digest FROM entries AS previous"
    " WHERE previous.number = entries.number - 1)) FROM entries ";
/// Database schema. `name`, `state` and `over_ms` are set only for closed lots. `lot` is the lot's
/// serial number, and `parent` is the serial number of the lot from which it inherits steps.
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
  std::error_code ignored;  // Errors are ignored because the stale files may not exist.
  for (const std::string& stale : {to + "-wal", to + "-shm", from + "-shm"}) {
    std::filesystem::remove(stale, ignored);
  }
  std::filesystem::rename(from + "-wal", to + "-wal", ignored);
  return {};
}

}  // namespace

LotArchiveFile::LotArchiveFile(std::filesystem::path path)
    : path_(std::move(path)),
      database_([this](const sqlite::Failure& failure) { return classify(failure); }) {}

Error LotArchiveFile::classify(const sqlite::Failure& failure) const {
  // The statements are constant, so SQLite can reject one only if the stored schema is damaged.
  if (failure.is_corrupt() || failure.is_unreadable() ||
      (failure.code == SQLITE_ERROR && failure.operation == sqlite::Operation::kPrepare)) {
    return mark_damaged(failure.message).error();
  }
  return {Errc::kIo, fmt::format("{}: {}", path_.native(), failure.message)};
}

std::unexpected<Error> LotArchiveFile::mark_damaged(std::string_view reason) const {
  const Error error{Errc::kCorrupt, fmt::format("{}: {}", path_.native(), reason)};
  if (!damage_) damage_ = error;
  // Prevent SQLite from writing to the corrupt file and deleting the WAL when the database is
  // closed.
  database_.disable_checkpoint_on_close();
  return std::unexpected(error);
}

/// Decodes a stored entry. A failure indicates corruption, because add() stores only entries that
/// it can decode.
Result<ArchiveContent> LotArchiveFile::decode_stored(ByteView content) const {
  Result<ArchiveContent> decoded = dispatch::decode_content(content);
  if (!decoded) return mark_damaged("invalid entry: " + decoded.error().text);
  return decoded;
}

Result<void> LotArchiveFile::check_entry(const sqlite::Statement& row) const {
  if (row.is_null(3)) return {};
  if (dispatch::next_digest(read(row.integer(3)), row.view(2)) == read(row.integer(1))) return {};
  return mark_damaged(fmt::format("entry {} has changed", row.integer(0)));
}

void LotArchiveFile::check_file() const {
  std::error_code unknown;
  if (std::filesystem::file_size(path_, unknown) > kMaxCheckedBytes) return;
  sqlite::Statement problems = database_.prepare("PRAGMA integrity_check(1)");
  if (problems.step() && problems.text(0) != "ok") mark_damaged(problems.text(0));
  if (!problems.run()) return;
  sqlite::Statement rows = database_.prepare(kSelectEntries);
  while (rows.step() && check_entry(rows)) {
  }
  static_cast<void>(rows.finish());
}

bool LotArchiveFile::has_purged() const {
  return database_.integer("SELECT 1 FROM entries WHERE lot IS NULL").value_or(0) == 1;
}

/// Checkpoints the WAL and syncs both files. Runs on a background thread. Returns kFailed after a
/// disk error, or if more data was written in the meantime.
LotArchiveFile::SyncResult LotArchiveFile::checkpoint_wal(const std::filesystem::path& path) {
  sqlite::Connection database;
  Result<void> ready = database.open(path, sqlite::Access::kReadWrite);
  // Running the pragma also opens the WAL.
  if (ready) ready = database.run("PRAGMA synchronous=FULL");
  const Result<bool> complete = ready ? database.checkpoint() : std::unexpected(ready.error());
  if (!complete && complete.error().code == Errc::kCorrupt) return SyncResult::kDamaged;
  return complete.value_or(false) ? SyncResult::kDone : SyncResult::kFailed;
}

bool LotArchiveFile::is_durable() {
  const bool has_written =
      writer_.valid() && writer_.wait_for(std::chrono::seconds(0)) == std::future_status::ready;
  const SyncResult outcome = has_written ? writer_.get() : SyncResult::kFailed;
  if (outcome == SyncResult::kDone) durable_ = being_written_;
  if (outcome == SyncResult::kDamaged) mark_damaged("the header or the schema is corrupt");
  // The index can be rebuilt, so it is synced only to limit the size of the WAL.
  if (!writer_.valid() && (durable_ != changes_ || is_index_unsynced_)) {
    is_index_unsynced_ = false;
    being_written_ = changes_;
    writer_ = std::async(std::launch::async, checkpoint_wal, path_);
  }
  return durable_ == changes_;
}

Result<std::unique_ptr<LotArchiveFile>> LotArchiveFile::open(const std::filesystem::path& path) {
  std::unique_ptr<LotArchiveFile> file(new LotArchiveFile(path));
  Result<void> usable = file->open_database();
  file->was_damaged_at_open_ = file->damage_.has_value();
  if (file->damage_) usable = file->discard();
  if (!usable) return std::unexpected(usable.error());
  file->check_file();
  return file;
}

Result<void> LotArchiveFile::open_database() {
  if (auto done = database_.open(path_, sqlite::Access::kCreate, kBusyTimeoutMs); !done) {
    return done;
  }
  const auto tables = database_.integer("SELECT count(*) FROM sqlite_schema");
  if (!tables) return std::unexpected(tables.error());
  // Commits are not synced to disk; checkpoint_wal() makes them durable.
  const char* const modes =
      "PRAGMA journal_mode=WAL; PRAGMA synchronous=NORMAL; PRAGMA wal_autocheckpoint=0;"
      "PRAGMA cell_size_check=ON";
  if (auto done = database_.run(modes); !done) return done;
  if (*tables == 0) {
    const auto made = database_.run(
        fmt::format("BEGIN IMMEDIATE; {} PRAGMA application_id={}; PRAGMA user_version={}; COMMIT",
                    kTables, kApplicationId, kVersion));
    if (!made) return made;
  }
  const auto id = database_.integer("PRAGMA application_id");
  if (!id) return std::unexpected(id.error());
  if (*id != kApplicationId) return mark_damaged("not a lot archive");
  const auto version = database_.integer("PRAGMA user_version");
  if (!version) return std::unexpected(version.error());
  if (*version != kVersion) {
    return make_error(Errc::kVersion,
                      fmt::format("{}: unsupported format {} (supported: {}); install the release "
                                  "that wrote it, or a later one",
                                  path_.native(), *version, kVersion));
  }
  ++changes_;  // Force a sync, because the previous process may have left unsynced writes.
  if (auto loaded = index_.load(); !loaded) return loaded;
  return reload_summary();
}

Result<void> LotArchiveFile::reload_summary() {
  page_ = {};
  const auto last = position_at(~std::uint64_t{0} >> 1U);
  if (!last) return std::unexpected(last.error());
  last_ = *last;
  lots_.fill(0);
  sqlite::Statement states = database_.prepare(
      "SELECT state, count(*) FROM entries WHERE state IS NOT NULL GROUP BY state");
  while (states.step()) {
    const std::int64_t state = states.integer(0);
    if (state >= 0 && state < std::ssize(lots_)) lots_.at(read(state)) = states.integer(1);
  }
  return states.finish();
}

Result<void> LotArchiveFile::transact(const std::function<Result<void>()>& work) {
  ++changes_;
  return run_transaction(work);
}

Result<void> LotArchiveFile::run_transaction(const std::function<Result<void>()>& work) {
  Result<void> done = database_.run("BEGIN IMMEDIATE");
  if (!done) return done;
  done = work();
  if (done) done = database_.run("COMMIT");
  if (done) return {};
  // Report the original error even if the rollback fails.
  [[maybe_unused]] const Result<void> undone = database_.run("ROLLBACK");
  [[maybe_unused]] const Result<void> restored = index_.load();
  return done;
}

Result<bool> LotArchiveFile::update_index() {
  if (index_.last_indexed() >= last_.number) return false;
  // A write during the background sync would keep it from completing.
  if (writer_.valid() && writer_.wait_for(std::chrono::seconds(0)) != std::future_status::ready) {
    return true;
  }
  is_index_unsynced_ = true;
  const Result<void> done = run_transaction([this] {
    return index_.update([this](ByteView content) { return decode_stored(content); });
  });
  if (!done) return std::unexpected(done.error());
  return index_.last_indexed() < last_.number;
}

Result<void> LotArchiveFile::add(const std::vector<ArchiveEntry>& entries) {
  bool has_purge = false;
  std::array<std::int64_t, dispatch::kLotStates> more{};
  const Result<void> added = transact([&]() -> Result<void> {
    for (const ArchiveEntry& entry : entries) {
      const Result<ArchiveContent> content = dispatch::decode_content(entry.content);
      if (!content) return std::unexpected(content.error());
      if (auto done = insert(entry, *content); !done) return done;
      if (const auto* const past = std::get_if<dispatch::ArchivedLot>(&*content)) {
        ++more.at(static_cast<std::size_t>(past->lot.state));
      }
      const auto* const expired = std::get_if<dispatch::Purge>(&*content);
      if (expired == nullptr) continue;
      has_purge = true;
      if (auto done = purge(expired->before_ms, entry.number); !done) return done;
    }
    return {};
  });
  if (!added || entries.empty()) return added;
  if (has_purge) return reload_summary();
  page_ = {};
  last_ = {entries.back().number, entries.back().digest};
  std::ranges::transform(lots_, more, lots_.begin(), std::plus());
  return {};
}

Result<void> LotArchiveFile::insert(const ArchiveEntry& entry, const ArchiveContent& content) {
  sqlite::Statement row = database_.prepare(
      "INSERT INTO entries (number, digest, content, lot, parent, name, state, over_ms)"
      " VALUES (?, ?, ?, ?, ?, ?, ?, ?)");
  row.bind(stored(entry.number)).bind(stored(entry.digest)).bind(ByteView(entry.content));
  if (const auto* const past = std::get_if<dispatch::ArchivedLot>(&content)) {
    row.bind(stored(past->lot.serial)).bind_null().bind(std::string_view(past->lot.id));
    row.bind(static_cast<std::int64_t>(past->lot.state)).bind(past->lot.finished_ms);
  } else if (const auto* const steps = std::get_if<dispatch::ArchivedSteps>(&content)) {
    row.bind(stored(steps->lot));
  } else if (const auto* const shared = std::get_if<dispatch::InheritedSteps>(&content)) {
    row.bind(stored(shared->lot)).bind(stored(shared->parent));
  } else if (const auto* const amended = std::get_if<dispatch::AmendedLot>(&content)) {
    row.bind(stored(amended->lot.serial));
  }
  return row.run();
}

/// Deletes expired lots, but keeps any steps that a remaining child lot inherits.
Result<void> LotArchiveFile::purge(dispatch::PlantTime before_ms, std::uint64_t number) {
  return database_.run(fmt::format(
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
  database_.close();
  index_.forget();
  const auto copy = [&](int number) {
    const std::string name = fmt::format("{}.{}", path_.native(), kind);
    return kind == kDamaged && number == 1 ? name : fmt::format("{}-{}", name, number);
  };
  for (int number = kMaxOldArchives; number > 1; --number) {
    // Errors are ignored because the older copy may not exist.
    rename_database(copy(number - 1), copy(number));
  }
  const std::error_code error = rename_database(path_.native(), copy(1));
  if (!error || error == std::errc::no_such_file_or_directory) return {};
  return make_error(Errc::kIo,
                    fmt::format("cannot rename {}: {}", path_.native(), error.message()));
}

/// Renames the archive instead of deleting it, because it may be the only copy of another plant's
/// archive.
Result<void> LotArchiveFile::set_aside() {
  const Result<void> moved = move_aside("other");
  const Result<void> usable = open_database();
  return usable ? moved : usable;
}

Result<void> LotArchiveFile::discard() {
  last_ = {};
  lots_.fill(0);
  if (!is_moved_aside_) {
    if (auto moved = move_aside(kDamaged); !moved) return moved;
  }
  const Result<void> usable = open_database();
  is_moved_aside_ = !usable && usable.error().code != Errc::kCorrupt;
  if (usable) damage_.reset();
  return usable;
}

Result<void> LotArchiveFile::cut(std::uint64_t number) {
  if (number == 0 && last_.number > 0) return set_aside();
  const Result<void> done = transact([this, number]() -> Result<void> {
    const Result<ArchivePosition> kept = position_at(number);
    if (!kept) return std::unexpected(kept.error());
    if (auto rewound = index_.rewind(*kept); !rewound) return rewound;
    return database_.run(fmt::format("DELETE FROM entries WHERE number > {}", number));
  });
  return done ? reload_summary() : done;
}

Result<ArchivePosition> LotArchiveFile::position_at(std::uint64_t number) const {
  sqlite::Statement row = database_.prepare(
      "SELECT number, digest FROM entries WHERE number <= ? ORDER BY number DESC LIMIT 1");
  row.bind(stored(number));
  ArchivePosition place;
  if (row.step()) place = {read(row.integer(0)), read(row.integer(1))};
  if (auto done = row.finish(); !done) return std::unexpected(done.error());
  return place;
}

Result<std::vector<ArchiveEntry>> LotArchiveFile::entries_after(std::uint64_t number,
                                                                std::size_t bytes) const {
  sqlite::Statement rows =
      database_.prepare(std::string(kSelectEntries) + "WHERE number > ? ORDER BY number");
  rows.bind(stored(number));
  std::vector<ArchiveEntry> entries;
  std::size_t taken = 0;
  while ((entries.empty() || taken < bytes) && rows.step()) {
    entries.push_back({read(rows.integer(0)), read(rows.integer(1)), rows.bytes(2)});
    // Never send a corrupt entry to another member.
    if (auto intact = check_entry(rows); !intact) return std::unexpected(intact.error());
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
  const bool continues = page_.serial > 0 && page_.state == state && page_.offset <= offset;
  sqlite::Statement rows =
      database_.prepare(state ? "SELECT lot FROM entries INDEXED BY lots_by_state"
                                " WHERE state IS NOT NULL AND state = ?4 AND lot >= ?1"
                                " ORDER BY lot LIMIT ?2 OFFSET ?3"
                              : "SELECT lot FROM entries INDEXED BY lots"
                                " WHERE state IS NOT NULL AND lot >= ?1"
                                " ORDER BY lot LIMIT ?2 OFFSET ?3");
  rows.bind(continues ? stored(page_.serial) : 0).bind(limit);
  rows.bind(continues ? offset - page_.offset : offset);
  if (state) rows.bind(static_cast<std::int64_t>(*state));
  std::vector<std::uint64_t> serials;
  while (rows.step()) serials.push_back(read(rows.integer(0)));
  if (auto done = rows.finish(); !done) return std::unexpected(done.error());
  if (!serials.empty()) page_ = {state, offset, serials.front()};
  return serials;
}

Result<std::optional<std::uint64_t>> LotArchiveFile::find(std::string_view name) const {
  sqlite::Statement row =
      database_.prepare("SELECT lot FROM entries WHERE name = ? ORDER BY number DESC LIMIT 1");
  row.bind(name);
  std::optional<std::uint64_t> serial;
  if (row.step()) serial = read(row.integer(0));
  if (auto done = row.finish(); !done) return std::unexpected(done.error());
  return serial;
}

Result<std::optional<dispatch::Lot>> LotArchiveFile::lot(std::uint64_t serial) const {
  sqlite::Statement row =
      database_.prepare(std::string(kSelectEntries) + "WHERE lot = ? AND state IS NOT NULL");
  row.bind(stored(serial));
  const bool is_there = row.step();
  const Bytes bytes = is_there ? row.bytes(2) : Bytes();
  if (auto done = is_there ? check_entry(row) : row.finish(); !done)
    return std::unexpected(done.error());
  if (!is_there) {
    const auto listed = database_.integer(fmt::format(
        "SELECT count(*) FROM entries INDEXED BY lots WHERE state IS NOT NULL AND lot = {}",
        stored(serial)));
    if (!listed) return std::unexpected(listed.error());
    if (*listed > 0) return mark_damaged(fmt::format("the indexes disagree on lot {}", serial));
    return std::nullopt;
  }
  Result<ArchiveContent> content = decode_stored(bytes);
  if (!content) return std::unexpected(content.error());
  auto* const past = std::get_if<dispatch::ArchivedLot>(&*content);
  if (past == nullptr)
    return mark_damaged(fmt::format("the entry of lot {} has the wrong kind", serial));
  if (auto done = add_amendments(past->lot); !done) return std::unexpected(done.error());
  return std::move(past->lot);
}

Result<void> LotArchiveFile::add_amendments(dispatch::Lot& lot) const {
  sqlite::Statement rows = database_.prepare(std::string(kSelectEntries) +
                                             "WHERE lot = ?1 AND number > (SELECT number FROM "
                                             "entries WHERE lot = ?1 AND state IS NOT NULL)"
                                             " ORDER BY number");
  rows.bind(stored(lot.serial));
  while (rows.step()) {
    if (auto intact = check_entry(rows); !intact) return intact;
    const Result<ArchiveContent> content = decode_stored(rows.view(2));
    if (!content) return std::unexpected(content.error());
    if (const auto* const amended = std::get_if<dispatch::AmendedLot>(&*content))
      amended->apply_to(lot);
  }
  return rows.finish();
}

Result<std::vector<std::string>> LotArchiveFile::find_ignoring_case(std::string_view name) const {
  sqlite::Statement rows = database_.prepare(
      "SELECT DISTINCT name FROM entries INDEXED BY lots_by_name"
      " WHERE name IS NOT NULL AND name = ? COLLATE NOCASE LIMIT 2");
  rows.bind(name);
  std::vector<std::string> names;
  while (rows.step()) names.push_back(rows.text(0));
  if (auto done = rows.finish(); !done) return std::unexpected(done.error());
  return names;
}

Result<std::vector<std::uint64_t>> LotArchiveFile::possible_lots_with(std::string_view key) const {
  if (last_.number <= index_.last_indexed() + ArchiveIndex::kMaxUnindexed)
    return index_.find_key(key);
  return make_error(Errc::kNotServing, "the lot archive is being indexed; try again in a minute");
}

Result<dispatch::ArchivedSteps> LotArchiveFile::earlier_history(std::uint64_t serial) const {
  dispatch::ArchivedSteps history{serial, {}};
  if (auto done = add_history(serial, last_.number + 1, history); !done) {
    return std::unexpected(done.error());
  }
  return history;
}

/// Appends the lot's archived steps and notes, starting with those it inherited at a split.
Result<void> LotArchiveFile::add_history(std::uint64_t serial, std::uint64_t before,
                                         dispatch::ArchivedSteps& history) const {
  sqlite::Statement rows =
      database_.prepare(std::string(kSelectEntries) +
                        "WHERE lot = ? AND number < ? AND state IS NULL ORDER BY number");
  rows.bind(stored(serial)).bind(stored(before));
  while (rows.step()) {
    const std::uint64_t number = read(rows.integer(0));
    if (auto intact = check_entry(rows); !intact) return intact;
    Result<ArchiveContent> content = decode_stored(rows.bytes(2));
    if (!content) return std::unexpected(content.error());
    if (const auto* const shared = std::get_if<dispatch::InheritedSteps>(&*content)) {
      if (auto done = add_history(shared->parent, number, history); !done) return done;
    } else if (auto* const past = std::get_if<dispatch::ArchivedSteps>(&*content)) {
      std::ranges::move(past->steps, std::back_inserter(history.steps));
      std::ranges::move(past->notes, std::back_inserter(history.notes));
    }
  }
  return rows.finish();
}

}  // namespace cohort::services::scheduling
