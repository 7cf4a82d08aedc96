#include "sensors/adapters/catalogue.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <system_error>

namespace cohort::sensors {

namespace {

constexpr Schema kSchema{.application_id = 1129533011,  // "CSNS"
                         .version = 3,
                         .tables = R"(
  CREATE TABLE sensor(
    id INTEGER PRIMARY KEY,
    name TEXT NOT NULL UNIQUE,
    station TEXT NOT NULL,
    quantity TEXT NOT NULL,
    unit TEXT NOT NULL,
    time_error_max_ns INTEGER NOT NULL DEFAULT 0,
    readings INTEGER NOT NULL DEFAULT 0,
    bad INTEGER NOT NULL DEFAULT 0,
    duplicates INTEGER NOT NULL DEFAULT 0);
  CREATE TABLE volume(id INTEGER PRIMARY KEY AUTOINCREMENT, begun_at TEXT);
)"};

constexpr const char* kKeptTable =
    "CREATE TABLE IF NOT EXISTS kept(id INTEGER PRIMARY KEY CHECK(id = 1), from_ns INTEGER)";

/// Made with the first withdrawal: until then the file is as the first release writes it.
constexpr const char* kWithdrawnTable =
    "CREATE TABLE IF NOT EXISTS withdrawn(id INTEGER PRIMARY KEY CHECK(id = 1), number INTEGER)";

void remove_database(const std::filesystem::path& path) {
  std::error_code ignored;  // what is left is tried again at the next start
  for (const char* end : {"", "-wal", "-shm"}) {
    std::filesystem::remove(path.string() + end, ignored);
  }
}

Result<void> declare(const Database& database, const DeclareChange& change) {
  Statement insert = database.prepare(
      "INSERT INTO sensor(id, name, station, quantity, unit) VALUES(?, ?, ?, ?, ?) "
      "ON CONFLICT(id) DO UPDATE SET station = excluded.station, "
      "quantity = excluded.quantity, unit = excluded.unit");
  insert.bind(std::int64_t{change.sensor.value}).bind(change.info.name).bind(change.info.station);
  insert.bind(change.info.quantity).bind(change.info.unit).step();
  return insert.finish();
}

static_assert(static_cast<int>(EventKind::kGap) == 2 && static_cast<int>(kRunRecord) == 32,
              "the SQL statements below hard-code these values");

/// SQL conditions, indexed by Retention. They are spelled so that SQLite uses the partial indexes.
constexpr std::array kRetentionConditions{"kind <> 2 AND kind <> 32", "kind = 2", "kind = 32"};

constexpr const char* kEventTable = R"(
  CREATE TABLE IF NOT EXISTS event(
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    from_ns INTEGER NOT NULL,
    to_ns INTEGER NOT NULL,
    kind INTEGER NOT NULL,
    sensor INTEGER REFERENCES sensor(id),
    station TEXT NOT NULL,
    who TEXT NOT NULL,
    text TEXT NOT NULL,
    value REAL);
  CREATE INDEX IF NOT EXISTS event_by_time ON event(from_ns);
  CREATE INDEX IF NOT EXISTS event_by_sensor ON event(sensor, from_ns);
  CREATE INDEX IF NOT EXISTS event_gap ON event(from_ns) WHERE kind = 2;
  CREATE INDEX IF NOT EXISTS event_other ON event(from_ns) WHERE kind <> 2;
)";

/// Created with the first run, so that opening an older store does not change it.
constexpr const char* kRunIndexes = R"(
  CREATE INDEX IF NOT EXISTS event_run ON event(from_ns) WHERE kind = 32;
  CREATE INDEX IF NOT EXISTS event_run_by_station ON event(station, to_ns) WHERE kind = 32;
)";

constexpr const char* kSelect =
    "SELECT from_ns, to_ns, kind, event.station, coalesce(name, ''), who, text, value, event.id "
    "FROM event LEFT JOIN sensor ON sensor.id = event.sensor";
constexpr int kIdColumn = 8;

/// One bit for each kind that is wanted.
std::int64_t mask_of(const EventFilter& filter) {
  std::int64_t mask = filter.kinds.empty() ? (std::int64_t{1} << kEventKinds) - 1 : 0;
  for (const EventKind kind : filter.kinds) mask |= std::int64_t{1} << static_cast<int>(kind);
  return mask;
}

Event event_of(const Statement& row) {
  Event event{{row.integer(0)}, {row.integer(1)}, static_cast<EventKind>(row.integer(2))};
  event.station = row.text(3);
  event.sensor = row.text(4);
  event.who = row.text(5);
  event.text = row.text(6);
  if (!row.is_null(7)) event.value = row.real(7);
  return event;
}

Result<std::int64_t> last_withdrawn(const Database& database) {
  const auto has_any =
      database.integer("SELECT count(*) FROM sqlite_master WHERE name = 'withdrawn'");
  if (!has_any || *has_any == 0) return has_any;
  return database.integer("SELECT number FROM withdrawn");
}

}  // namespace

WallTime latest_plausible() {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return {std::chrono::duration_cast<Duration>(now).count() + limits::kAheadNs};
}

Result<Catalogue> Catalogue::open(const std::filesystem::path& path) {
  auto database = open_database(path, sqlite::Access::kCreate);
  if (!database) return std::unexpected(database.error());
  if (const auto ok = prepare(*database, kSchema); !ok) {
    return make_error(ok.error().code, path.string() + ": " + ok.error().text);
  }
  Catalogue catalogue(std::move(*database), path);
  if (auto ok = catalogue.database_.run(kEventTable); !ok) return std::unexpected(ok.error());
  if (auto ok = catalogue.database_.run(kKeptTable); !ok) return std::unexpected(ok.error());
  if (auto ok = catalogue.load(); !ok) return std::unexpected(ok.error());
  return catalogue;
}

Result<Catalogue> Catalogue::open_to_read(const std::filesystem::path& path) {
  auto database = open_database(path, sqlite::Access::kReadOnly);
  if (!database) return std::unexpected(database.error());
  return Catalogue(std::move(*database), path);
}

Result<void> Catalogue::load() {
  const auto from = database_.integer("SELECT from_ns FROM kept");
  if (!from) return std::unexpected(from.error());
  kept_from_.ns = *from;
  const auto withdrawn = last_withdrawn(database_);
  if (!withdrawn) return std::unexpected(withdrawn.error());
  withdrawn_ = *withdrawn;
  return events_.load(database_);
}

Result<SensorStates> Catalogue::sensors() const {
  SensorStates states;
  Statement rows = database_.prepare(
      "SELECT id, name, station, quantity, unit, time_error_max_ns, bad, duplicates FROM sensor");
  while (rows.step()) {
    SensorState& state = states[{static_cast<std::uint32_t>(rows.integer(0))}];
    state.info = {rows.text(1), rows.text(2), rows.text(3), rows.text(4)};
    state.time_error_max_ns = rows.integer(5);
    state.bad = static_cast<std::uint64_t>(rows.integer(6));
    state.duplicates = static_cast<std::uint64_t>(rows.integer(7));
  }
  if (auto ok = rows.finish(); !ok) return std::unexpected(ok.error());
  return states;
}

Result<std::vector<std::int64_t>> Catalogue::volumes() const {
  std::vector<std::int64_t> volumes;
  Statement rows = database_.prepare("SELECT id FROM volume ORDER BY id");
  while (rows.step()) volumes.push_back(rows.integer(0));
  if (auto ok = rows.finish(); !ok) return std::unexpected(ok.error());
  return volumes;
}

std::filesystem::path Catalogue::path_of(std::int64_t volume) const {
  return path_.parent_path() / fmt::format("{}-{:06}.db", path_.stem().string(), volume);
}

Result<void> Catalogue::apply(const std::vector<Change>& changes) {
  if (changes.empty()) return {};
  if (auto ok = database_.run("BEGIN IMMEDIATE"); !ok) return ok;
  for (const Change& change : changes) {
    const auto* const declared = std::get_if<DeclareChange>(&change);
    const auto* const event = std::get_if<EventChange>(&change);
    auto done = declared != nullptr ? declare(database_, *declared)
                : event != nullptr  ? events_.add(database_, *event)
                                    : Result<void>();
    if (!done) return done;
  }
  if (auto ok = keep_from(events_.kept_from()); !ok) return ok;
  return database_.run("COMMIT");
}

/// Requires: a transaction is open.
Result<void> Catalogue::keep_from(WallTime time) {
  if (time <= kept_from_) return {};
  kept_from_ = time;
  Statement update = database_.prepare("INSERT OR REPLACE INTO kept VALUES(1, ?)");
  update.bind(time.ns).step();
  return update.finish();
}

Result<void> Catalogue::keep_withdrawn(std::int64_t number) {
  if (auto ok = database_.run(kWithdrawnTable); !ok) return ok;
  Statement update = database_.prepare("INSERT OR REPLACE INTO withdrawn VALUES(1, ?)");
  update.bind(number).step();
  if (auto ok = update.finish(); !ok) return ok;
  withdrawn_ = number;
  return {};
}

Result<std::int64_t> Catalogue::add_volume() {
  if (auto ok = database_.run("INSERT INTO volume(begun_at) VALUES(datetime('now'))"); !ok) {
    return std::unexpected(ok.error());
  }
  return database_.integer("SELECT max(id) FROM volume");
}

/// The newest reading of a file; not one that was stamped later than the next file was begun.
Result<WallTime> Catalogue::last_of(std::int64_t volume,
                                    const std::map<SensorId, Stored>& stored) const {
  Statement next = database_.prepare(
      "SELECT CAST(strftime('%s', begun_at) AS INTEGER) FROM volume WHERE id > ? ORDER BY id "
      "LIMIT 1");
  next.bind(volume);
  WallTime limit{limits::kTimeNs};
  if (next.step() && !next.is_null(0)) limit.ns = next.integer(0) * 1'000'000'000;
  if (auto ok = next.finish(); !ok) return std::unexpected(ok.error());
  WallTime last;
  for (const auto& [sensor, held] : stored) last = std::max(last, held.last);
  return std::min(last, limit);
}

Result<void> Catalogue::drop_volume(std::int64_t volume, const std::map<SensorId, Stored>& stored) {
  if (auto ok = database_.run("BEGIN IMMEDIATE"); !ok) return ok;
  Statement count = database_.prepare(
      "UPDATE sensor SET bad = bad + ?, time_error_max_ns = max(time_error_max_ns, ?) "
      "WHERE id = ?");
  for (const auto& [sensor, held] : stored) {
    count.bind(static_cast<std::int64_t>(held.bad)).bind(held.time_error_max_ns);
    count.bind(std::int64_t{sensor.value}).step();
    count.reset();
  }
  if (auto ok = count.finish(); !ok) return ok;
  const auto last = last_of(volume, stored);
  if (!last) return std::unexpected(last.error());
  if (auto ok = keep_from({last->ns + 1}); !ok) return ok;
  Statement remove = database_.prepare("DELETE FROM volume WHERE id = ?");
  remove.bind(volume).step();
  if (auto ok = remove.finish(); !ok) return ok;
  if (auto ok = database_.run("COMMIT"); !ok) return ok;
  remove_database(path_of(volume));
  return {};
}

Result<void> Catalogue::keep_duplicates(const SensorStates& states) {
  if (auto ok = database_.run("BEGIN IMMEDIATE"); !ok) return ok;
  Statement update =
      database_.prepare("UPDATE sensor SET duplicates = ?1 WHERE id = ?2 AND duplicates != ?1");
  for (const auto& [sensor, state] : states) {
    update.bind(static_cast<std::int64_t>(state.duplicates))
        .bind(std::int64_t{sensor.value})
        .step();
    update.reset();
  }
  if (auto ok = update.finish(); !ok) return ok;
  return database_.run("COMMIT");
}

Result<std::vector<Event>> Catalogue::events(WallTime from, WallTime to, const EventFilter& filter,
                                             std::optional<SensorId> sensor,
                                             std::size_t limit) const {
  const std::string sql = fmt::format(
      "{} WHERE from_ns <= ? AND to_ns >= ? AND ((1 << kind) & ?) {} {} {} {} "
      "ORDER BY from_ns, event.id LIMIT ? OFFSET ?",
      kSelect, filter.kinds == std::vector{kRunRecord} ? "AND kind = 32" : "",
      sensor ? "AND event.sensor = ?" : "", filter.station.empty() ? "" : "AND event.station = ?",
      filter.min_start.ns > 0 ? "AND from_ns >= ?" : "");
  Statement rows = database_.prepare(sql);
  rows.bind(to.ns).bind(from.ns).bind(mask_of(filter));
  if (sensor) rows.bind(std::int64_t{sensor->value});
  if (!filter.station.empty()) rows.bind(filter.station);
  if (filter.min_start.ns > 0) rows.bind(filter.min_start.ns);
  rows.bind(static_cast<std::int64_t>(limit)).bind(std::int64_t{filter.offset});
  std::vector<Event> found;
  while (rows.step()) found.push_back(event_of(rows));
  if (auto ok = rows.finish(); !ok) return std::unexpected(ok.error());
  return found;
}

Result<Event> Catalogue::gap_of(SensorId sensor, const Gap& gap) const {
  Statement row = database_.prepare("SELECT station, name FROM sensor WHERE id = ?");
  row.bind(std::int64_t{sensor.value});
  Event event{gap.from, gap.to, EventKind::kGap};
  if (row.step()) {
    event.station = row.text(0);
    event.sensor = row.text(1);
  }
  event.text = gap.reason;
  if (auto ok = row.finish(); !ok) return std::unexpected(ok.error());
  return event;
}

// ---- events, and how many of them are kept

void EventKeeper::add_to_digests(const Event& event) {
  const HourDigest digest = digest_of(event);
  hours_[hour_of(event.from)] += digest;
  slices_.add(event.from, digest);
}

Result<void> EventKeeper::load(const Database& database) {
  Statement rows = database.prepare(fmt::format("{} ORDER BY from_ns", kSelect));
  while (rows.step()) {
    const Event event = event_of(rows);
    add_to_digests(event);
    ++kept_.at(static_cast<std::size_t>(retention_of(event.kind)));
  }
  return rows.finish();
}

Result<void> EventKeeper::add(const Database& database, const EventChange& change) {
  const Event& event = change.event;
  const Retention retention = retention_of(event.kind);
  if (retention == Retention::kRuns && kept_.at(static_cast<std::size_t>(retention)) == 0) {
    if (auto ok = database.run(kRunIndexes); !ok) return ok;
  }
  if (!insert_) {
    // The unary plus rules out the partial indexes, for which SQLite would replan on every call.
    insert_ = database.prepare(
        "INSERT INTO event(from_ns, to_ns, kind, sensor, station, who, text, value) "
        "SELECT ?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8 WHERE NOT EXISTS(SELECT 1 FROM event WHERE "
        "from_ns = ?1 AND sensor IS ?4 AND to_ns = ?2 AND +kind = ?3 AND station = ?5 AND "
        "who = ?6 AND text = ?7 AND value IS ?8)");
  }
  Statement& insert = *insert_;
  insert.reset();
  insert.bind(event.from.ns).bind(event.to.ns).bind(static_cast<std::int64_t>(event.kind));
  if (change.sensor) insert.bind(std::int64_t{change.sensor->value});
  if (!change.sensor) insert.bind_null();
  insert.bind(event.station).bind(event.who).bind(event.text);
  if (event.value) insert.bind(*event.value);
  const std::int64_t before = database.total_changes();
  insert.step();
  if (auto ok = insert.finish(); !ok || database.total_changes() == before) return ok;
  add_to_digests(event);
  if (++kept_.at(static_cast<std::size_t>(retention)) <= max_records(retention)) return {};
  return drop_first(database, retention);
}

Result<void> EventKeeper::drop_first(const Database& database, Retention retention) {
  const auto index = static_cast<std::size_t>(retention);
  Statement first = database.prepare(fmt::format("{} WHERE {} ORDER BY from_ns, event.id LIMIT 1",
                                                 kSelect, kRetentionConditions.at(index)));
  if (!first.step()) return first.finish();
  const Event event = event_of(first);
  Statement remove = database.prepare("DELETE FROM event WHERE id = ?");
  remove.bind(first.integer(kIdColumn)).step();
  if (auto ok = remove.finish(); !ok) return ok;
  const auto hour = hours_.find(hour_of(event.from));
  hour->second -= digest_of(event);
  if (hour->second == HourDigest{}) hours_.erase(hour);
  --kept_.at(index);
  kept_from_ = std::max(kept_from_, WallTime{event.from.ns + 1});
  return {};
}

}  // namespace cohort::sensors
