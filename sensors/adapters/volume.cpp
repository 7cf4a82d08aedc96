#include "sensors/adapters/volume.h"

#include <fmt/format.h>

#include <algorithm>

#include "platform/wire/packed_fields.h"

namespace cohort::sensors {

namespace {

// Pages are small because the unused part of a chunk's page is lost.
constexpr Schema kVolumeSchema{.application_id = 0x43535652,  // "CSVR"
                               .version = 4,
                               .layout = "PRAGMA page_size = 1024; PRAGMA auto_vacuum = FULL",
                               .tables = R"(
  CREATE TABLE hour(hour INTEGER PRIMARY KEY, readings INTEGER, events INTEGER, sum INTEGER);
  CREATE TABLE holding(sensor INTEGER PRIMARY KEY, readings INTEGER);
  CREATE TABLE expiry(id INTEGER PRIMARY KEY, before_ns INTEGER);
  CREATE TABLE chunk(id INTEGER PRIMARY KEY, sensor INTEGER, first_ns INTEGER, last_ns INTEGER,
    resume INTEGER, header BLOB, bytes BLOB);
  CREATE INDEX chunk_by_time ON chunk(sensor, last_ns, first_ns);
  CREATE TABLE event(id INTEGER PRIMARY KEY, type INTEGER, from_ns INTEGER, to_ns INTEGER,
    kind INTEGER, sensor INTEGER, station TEXT, who TEXT, text BLOB, value REAL, digest INTEGER);
  CREATE UNIQUE INDEX event_by_time ON event(type, from_ns, digest);
  CREATE INDEX event_by_sensor ON event(sensor, type, from_ns) WHERE sensor IS NOT NULL;
  CREATE INDEX event_by_station ON event(station, type, from_ns) WHERE type < 2;
  CREATE TABLE reach(type INTEGER PRIMARY KEY, longest_ns INTEGER, last_ns INTEGER);
  CREATE TABLE run_lot(lot TEXT, event INTEGER, PRIMARY KEY(lot, event)) WITHOUT ROWID
)"};

constexpr const char* kFindPlaces =
    "SELECT id, first_ns, last_ns FROM chunk WHERE sensor = ? AND last_ns >= ? AND first_ns <= ?";
constexpr const char* kFindRuns =
    "SELECT id, first_ns, last_ns, header FROM chunk "
    "WHERE sensor = ? AND last_ns >= ? AND first_ns <= ?";
constexpr const char* kReadChunk =
    "SELECT id, sensor, first_ns, last_ns, resume, header, bytes FROM chunk "
    "WHERE id >= ? ORDER BY id LIMIT 1";
constexpr const char* kInsertChunk = "INSERT INTO chunk VALUES(?, ?, ?, ?, ?, ?, ?)";
constexpr const char* kReadHour = "SELECT readings, events, sum FROM hour WHERE hour = ?";

HourDigest digest_at(const Statement& row, int column) {
  return {unsigned_at(row, column), unsigned_at(row, column + 1), unsigned_at(row, column + 2)};
}

}  // namespace

Result<Volume> Volume::create(const std::filesystem::path& path) {
  remove_database(path);
  auto database = open_database(path, sqlite::Access::kCreate);
  if (!database) return std::unexpected(database.error());
  if (auto ok = prepare(*database, kVolumeSchema); !ok) return std::unexpected(ok.error());
  return Volume(std::move(*database));
}

Result<Volume> Volume::open(const std::filesystem::path& path) {
  std::error_code error;
  if (!std::filesystem::exists(path, error) && !error) {
    return make_error(Errc::kCorrupt, path.string() + " is missing");
  }
  auto database = open_database(path, sqlite::Access::kReadWrite);
  if (!database) return std::unexpected(database.error());
  Result<void> ok = check_schema(*database, kVolumeSchema);
  if (ok) ok = database->run("PRAGMA synchronous = NORMAL; PRAGMA journal_size_limit = 1048576");
  if (!ok) return std::unexpected(ok.error());
  return Volume(std::move(*database));
}

// The file is opened for writing all the same, because only such a connection removes the
// write-ahead log when it is the last to close.
Result<Volume> Volume::open_to_read(const std::filesystem::path& path) {
  auto volume = open(path);
  if (!volume) return volume;
  const auto ok = volume->database_.run("PRAGMA query_only = ON; PRAGMA cache_size = 64");
  if (!ok) return std::unexpected(ok.error());
  return volume;
}

Statement& Volume::cached(const char* sql) {
  const auto found = statements_.find(sql);
  if (found != statements_.end()) return found->second;
  return statements_.emplace(sql, database_.prepare(sql)).first->second;
}

Result<void> Volume::release(const char* sql) {
  Statement& statement = cached(sql);
  Result<void> done = statement.finish();
  statement.reset();
  if (!done) statements_.erase(sql);  // A statement never forgets its failure.
  return done;
}

// ---- summaries

Result<HourDigests> Volume::hours() const {
  HourDigests hours;
  Statement rows = database_.prepare("SELECT hour, readings, events, sum FROM hour");
  while (rows.step()) hours.emplace_hint(hours.end(), rows.integer(0), digest_at(rows, 1));
  if (auto ok = rows.finish(); !ok) return std::unexpected(ok.error());
  return hours;
}

Result<VolumeContents> Volume::contents() const {
  auto all_hours = hours();
  if (!all_hours) return std::unexpected(all_hours.error());
  VolumeContents contents;
  contents.hours = std::move(*all_hours);
  Statement sensors = database_.prepare("SELECT sensor, readings FROM holding");
  while (sensors.step()) contents.sensors[sensor_at(sensors, 0)] = sensors.integer(1);
  if (auto ok = sensors.finish(); !ok) return std::unexpected(ok.error());
  Statement row = database_.prepare(
      "SELECT (SELECT min(id) FROM chunk), (SELECT max(id) FROM chunk), "
      "(SELECT max(last_ns) FROM reach), (SELECT before_ns FROM expiry)");
  if (row.step()) {
    contents.first_chunk = row.integer(0);
    contents.last_chunk = row.integer(1);
    contents.last_event_end.ns = row.integer(2);
    contents.expired_before.ns = row.integer(3);
  }
  if (auto ok = row.finish(); !ok) return std::unexpected(ok.error());
  return contents;
}

Result<std::int64_t> Volume::bytes() const {
  constexpr std::int64_t kPageBytes = 1024;
  const auto pages = database_.integer("PRAGMA page_count");
  return pages ? *pages * kPageBytes : pages;
}

Result<void> Volume::check() const {
  Statement row = database_.prepare("PRAGMA quick_check(1)");
  const std::string verdict = row.step() ? row.text(0) : std::string();
  if (auto ok = row.finish(); !ok || verdict == "ok") return ok;
  return make_error(Errc::kCorrupt, verdict);
}

Result<void> Volume::sync() const {
  const auto is_copied = database_.checkpoint();
  if (!is_copied) return std::unexpected(is_copied.error());
  if (!*is_copied) return sync_log(database_);
  return database_.run(
      "PRAGMA busy_timeout = 0; PRAGMA wal_checkpoint(TRUNCATE); PRAGMA busy_timeout = 5000");
}

Result<void> Volume::apply(const Tally& tally) const {
  // The sums wrap around, which SQLite's arithmetic does not.
  Statement old = database_.prepare(kReadHour);
  Statement replace = database_.prepare("INSERT OR REPLACE INTO hour VALUES(?, ?, ?, ?)");
  bool has_empty_hour = false;
  for (auto [hour, digest] : tally.hours) {
    if (old.bind(hour).step()) digest += digest_at(old, 0);
    old.reset();
    has_empty_hour = has_empty_hour || digest.items() == 0;
    replace.bind(hour).bind(to_column(digest.readings)).bind(to_column(digest.events));
    replace.bind(to_column(digest.sum)).step();
    replace.reset();
  }
  if (auto ok = old.finish(); !ok) return ok;
  if (auto ok = replace.finish(); !ok) return ok;
  if (has_empty_hour) {
    if (auto ok = database_.run("DELETE FROM hour WHERE readings + events = 0"); !ok) return ok;
  }
  if (tally.sensors.empty()) return {};
  Statement count = database_.prepare(
      "INSERT INTO holding VALUES(?, ?) "
      "ON CONFLICT DO UPDATE SET readings = readings + excluded.readings");
  for (const auto& [sensor, readings] : tally.sensors) {
    count.bind(std::int64_t{sensor.value}).bind(readings).step();
    count.reset();
  }
  if (auto ok = count.finish(); !ok) return ok;
  return database_.run("DELETE FROM holding WHERE readings = 0");
}

// ---- reading chunks

Result<std::vector<ChunkPlace>> Volume::find(const SensorRange& range, With with) {
  const char* const sql = with == With::kRuns ? kFindRuns : kFindPlaces;
  Statement& rows = cached(sql);
  rows.bind(std::int64_t{range.sensor.value}).bind(range.from.ns).bind(range.to.ns);
  std::vector<ChunkPlace> places;
  while (rows.step()) {
    ChunkPlace& place =
        places.emplace_back(rows.integer(0), WallTime{rows.integer(1)}, WallTime{rows.integer(2)});
    if (with != With::kRuns) continue;
    const auto header = wire::unpack<ChunkHeader>(rows.view(3));
    if (header && header->first == place.first && header->last == place.last) {
      place.run = header->run;
    }
  }
  if (auto ok = release(sql); !ok) return std::unexpected(ok.error());
  return places;
}

Result<std::optional<StoredChunk>> Volume::first_from(std::int64_t id) {
  Statement& row = cached(kReadChunk);
  std::optional<StoredChunk> found;
  if (row.bind(id).step()) {
    const ChunkHeader times{{row.integer(2)}, {row.integer(3)}};
    ChunkHeader header = wire::unpack<ChunkHeader>(row.view(5)).value_or(times);
    if (header.first != times.first || header.last != times.last) header = times;
    found = StoredChunk{row.integer(0), sensor_at(row, 1), row.integer(4), {header, row.bytes(6)}};
  }
  if (auto ok = release(kReadChunk); !ok) return std::unexpected(ok.error());
  return found;
}

Result<std::optional<StoredChunk>> Volume::read(std::int64_t id) {
  auto found = first_from(id);
  if (found && *found && (*found)->id != id) return std::nullopt;
  return found;
}

// ---- changing chunks

Result<void> Volume::insert(const StoredChunk& stored, const Seeds& seeds, Tally& tally) {
  const ChunkHeader& header = stored.chunk.header;
  const auto chunk_hours = hours_of(seeds(stored.sensor), stored.chunk);
  if (!chunk_hours) return std::unexpected(chunk_hours.error());
  add_hours(tally.hours, *chunk_hours);
  tally.sensors[stored.sensor] += header.count;
  const Bytes packed = wire::pack(header);
  Statement& row = cached(kInsertChunk);
  row.bind(stored.id).bind(std::int64_t{stored.sensor.value});
  row.bind(header.first.ns).bind(header.last.ns).bind(stored.resume);
  row.bind_borrowed(packed).bind_borrowed(stored.chunk.bytes).step();
  return release(kInsertChunk);
}

Result<void> Volume::erase(std::int64_t id) const {
  return database_.prepare("DELETE FROM chunk WHERE id = ?").bind(id).run();
}

Result<void> Volume::add(std::span<const StoredChunk> chunks, const Seeds& seeds) {
  return in_transaction(database_, [&]() -> Result<void> {
    Tally tally;
    for (const StoredChunk& stored : chunks) {
      if (auto ok = insert(stored, seeds, tally); !ok) return ok;
    }
    return apply(tally);
  });
}

Result<void> Volume::cut(const SensorRange& range, const Seeds& seeds, Tally& tally,
                         Removal& removal) {
  const auto places = find(range);
  if (!places) return std::unexpected(places.error());
  const DigestSeed seed = seeds(range.sensor);
  for (const ChunkPlace& place : *places) {
    auto stored = read(place.id);
    if (!stored) return std::unexpected(stored.error());
    if (!*stored) continue;
    Chunk& chunk = (*stored)->chunk;
    const bool is_covered = place.first >= range.from && place.last <= range.to;
    auto rest = is_covered ? std::vector<Reading>() : verify_chunk(seed, chunk);
    const auto chunk_hours = hours_of(seed, chunk);
    if (!rest || !chunk_hours || chunk.header.count == 0) {
      removal.corrupt.push_back(place.id);
      continue;
    }
    std::erase_if(*rest, [&range](const Reading& reading) {
      return reading.time >= range.from && reading.time <= range.to;
    });
    if (rest->size() == chunk.header.count) continue;
    removal.last_chunk = std::max(removal.last_chunk, place.id);
    subtract_hours(tally.hours, *chunk_hours);
    tally.sensors[range.sensor] -= chunk.header.count;
    if (auto ok = erase(place.id); !ok) return ok;
    if (rest->empty()) continue;
    chunk = make_chunk(seed, *rest);
    if (auto ok = insert(**stored, seeds, tally); !ok) return ok;
  }
  return {};
}

Result<Removal> Volume::remove(std::span<const SensorRange> ranges, const Seeds& seeds) {
  Removal removal;
  const auto done = in_transaction(database_, [&]() -> Result<void> {
    Tally tally;
    for (const SensorRange& range : ranges) {
      if (auto ok = cut(range, seeds, tally, removal); !ok) return ok;
    }
    return apply(tally);
  });
  if (!done) return std::unexpected(done.error());
  return removal;
}

Result<Removal> Volume::expire(WallTime time, const Seeds& seeds) {
  const auto before = contents();
  if (!before) return std::unexpected(before.error());
  // An event that lasts beyond the horizon stays, because it may be a gap in later readings.
  const std::string ended =
      fmt::format("type IN (0, 1, 2) AND from_ns < {0} AND to_ns < {0}", time.ns);
  Removal removal;
  const auto done = in_transaction(database_, [&]() -> Result<void> {
    Tally tally;
    for (const auto& [sensor, readings] : before->sensors) {
      if (auto ok = cut({sensor, {}, {time.ns - 1}}, seeds, tally, removal); !ok) return ok;
    }
    HourDigests events;
    if (auto ok = count_events(ended, events); !ok) return ok;
    subtract_hours(tally.hours, events);
    const std::string sql = fmt::format(
        "DELETE FROM run_lot WHERE event IN (SELECT id FROM event WHERE {0}); "
        "DELETE FROM event WHERE {0}; INSERT OR REPLACE INTO expiry VALUES(1, {1})",
        ended, time.ns);
    if (auto ok = database_.run(sql); !ok) return ok;
    return apply(tally);
  });
  if (!done) return std::unexpected(done.error());
  return removal;
}

Result<void> Volume::recount(const Seeds& seeds) {
  Tally tally;
  for (std::int64_t id = 0;;) {
    const auto stored = first_from(id + 1);
    if (!stored) return std::unexpected(stored.error());
    if (!*stored) break;
    id = (*stored)->id;
    // Another corrupt chunk counts as empty until it is removed too.
    const auto chunk_hours = hours_of(seeds((*stored)->sensor), (*stored)->chunk);
    if (!chunk_hours) continue;
    add_hours(tally.hours, *chunk_hours);
    tally.sensors[(*stored)->sensor] += static_cast<std::int64_t>(total(*chunk_hours).readings);
  }
  if (auto ok = count_events("1", tally.hours); !ok) return ok;
  if (auto ok = database_.run("DELETE FROM hour; DELETE FROM holding"); !ok) return ok;
  return apply(tally);
}

Result<void> Volume::remove_corrupt(std::int64_t id, const Seeds& seeds) {
  return in_transaction(database_, [&] {
    const Result<void> erased = erase(id);
    return erased ? recount(seeds) : erased;
  });
}

Result<void> Volume::roll_back(std::int64_t last_chunk, SensorId last_sensor, const Seeds& seeds) {
  const std::string sql = fmt::format(
      "DELETE FROM chunk WHERE id > {}; DELETE FROM event WHERE sensor IS NOT NULL AND sensor > {}",
      last_chunk, last_sensor.value);
  return in_transaction(database_, [&]() -> Result<void> {
    const std::int64_t changes = database_.total_changes();
    if (auto ok = database_.run(sql); !ok || database_.total_changes() == changes) return ok;
    return recount(seeds);
  });
}

}  // namespace cohort::sensors
