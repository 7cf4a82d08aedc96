#include "sensors/adapters/catalogue.h"

#include <fmt/format.h>

#include <limits>

#include "platform/wire/packed_fields.h"

namespace cohort::sensors {

namespace {

constexpr const char* kCatalogueFile = "catalogue.db";
constexpr Schema kCatalogueSchema{.application_id = 1129533011,  // "CSNS"
                                  .version = 4,
                                  .layout = "PRAGMA page_size = 4096",
                                  .tables = R"(
  CREATE TABLE state(store INTEGER, state BLOB);
  INSERT INTO state VALUES(1 + abs(random() % 1000000000000000000), NULL);
  CREATE TABLE slices(id INTEGER PRIMARY KEY, sums BLOB);
  CREATE TABLE sensor(id INTEGER PRIMARY KEY, name TEXT UNIQUE, station TEXT, quantity TEXT,
    unit TEXT, readings INTEGER, bad INTEGER, duplicates INTEGER, time_error_max_ns INTEGER,
    newest BLOB);
  CREATE TABLE volume(id INTEGER PRIMARY KEY AUTOINCREMENT, file TEXT, class INTEGER,
    from_ns INTEGER, to_ns INTEGER, revision INTEGER DEFAULT 0, is_open INTEGER DEFAULT 1,
    bytes INTEGER, readings INTEGER, events INTEGER, sum INTEGER, first_hour INTEGER,
    first_chunk INTEGER, last_chunk INTEGER, last_event_ns INTEGER);
  CREATE TABLE contents(volume INTEGER PRIMARY KEY, hours BLOB, sensors BLOB);
  CREATE TABLE journal(id INTEGER PRIMARY KEY, first_chunk INTEGER, last_chunk INTEGER, batch BLOB);
  CREATE TABLE sealing(batch INTEGER PRIMARY KEY, chunk INTEGER);
  CREATE TABLE changed_hour(hour INTEGER PRIMARY KEY);
  CREATE TABLE damage(id INTEGER PRIMARY KEY AUTOINCREMENT, sensor INTEGER, from_ns INTEGER,
    to_ns INTEGER)
)"};

constexpr std::size_t kAnySize = std::numeric_limits<std::size_t>::max();

struct PackedHours {
  HourDigests hours;
  static void pack(auto& io, auto& x) { io.list(kAnySize, x.hours, PackHours{}); }
};

struct PackedCounts {
  ReadingCounts sensors;
  static void pack(auto& io, auto& x) {
    io.list(kAnySize, x.sensors, [](auto& row, auto& id, auto& count) { row(id.value, count); });
  }
};

struct PackedSlices {
  SliceSums sums;
  static void pack(auto& io, auto& x) {
    io.list(kMaxSlices, x.sums,
            [](auto& row, auto& slice, auto& sum) { row(slice), row.fixed(sum); });
  }
};

Result<void> save_slices(const Database& database, const SliceSums& slices) {
  Statement replace = database.prepare("INSERT OR REPLACE INTO slices VALUES(1, ?)");
  return replace.bind(ByteView(wire::pack(PackedSlices{slices}))).run();
}

/// Unpacks a column. One that has never been written gives the default value.
template <typename T>
Result<T> unpack_column(const Result<Bytes>& bytes) {
  if (!bytes) return std::unexpected(bytes.error());
  Result<T> value = bytes->empty() ? T() : wire::unpack<T>(*bytes);
  if (value) return value;
  return make_error(Errc::kCorrupt,
                    "the sensor store's catalogue is corrupt: " + value.error().text);
}

/// Refuses to create a catalogue beside volumes, which it would then delete as leftovers.
Result<void> check_no_volumes(const std::filesystem::path& folder) {
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(folder, error)) {
    const std::string name = entry.path().filename().string();
    if (!name.starts_with("readings-") && !name.starts_with("results-")) continue;
    return make_error(Errc::kCorrupt,
                      fmt::format("{} has volumes but no {}; restore that file, or move the folder "
                                  "away to copy the history from the other members",
                                  folder.string(), kCatalogueFile));
  }
  return {};
}

}  // namespace

Result<std::pair<std::int64_t, WallTime>> Catalogue::add_sync_point(WallTime now) {
  const auto added = database_.run(fmt::format(
      "CREATE TABLE IF NOT EXISTS sync_point (number INTEGER PRIMARY KEY, at INTEGER NOT NULL);"
      "INSERT INTO sync_point (at) VALUES ({})",
      now.ns));
  const auto number = added ? database_.integer("SELECT max(number) FROM sync_point")
                            : std::unexpected(added.error());
  if (!number) return std::unexpected(number.error());
  const auto previous =
      database_.integer(fmt::format("SELECT at FROM sync_point WHERE number = {}", *number - 1));
  if (!previous) return std::unexpected(previous.error());
  if (auto ok = database_.run(fmt::format("DELETE FROM sync_point WHERE number < {}", *number));
      !ok)
    return std::unexpected(ok.error());
  return std::pair(*number, WallTime{*previous});
}

Result<Catalogue> Catalogue::open(const std::filesystem::path& folder) {
  const std::filesystem::path path = folder / kCatalogueFile;
  std::error_code error;
  std::filesystem::create_directory(folder, error);  // Opening the file reports any failure.
  if (std::filesystem::file_size(path, error) == 0 || error) {
    if (auto ok = check_no_volumes(folder); !ok) return std::unexpected(ok.error());
  }
  auto database = open_database(path, sqlite::Access::kCreate);
  if (!database) return std::unexpected(database.error());
  if (const auto ok = prepare(*database, kCatalogueSchema); !ok) {
    return make_error(ok.error().code, path.string() + ": " + ok.error().text);
  }
  return Catalogue(std::move(*database));
}

Result<Catalogue> Catalogue::open_to_read(const std::filesystem::path& folder) {
  auto database = open_database(folder / kCatalogueFile, sqlite::Access::kReadOnly);
  if (!database) return std::unexpected(database.error());
  return Catalogue(std::move(*database));
}

Result<void> Catalogue::snapshot(const std::function<Result<void>()>& steps) const {
  if (auto ok = database_.run("BEGIN"); !ok) return ok;
  Result<void> done = steps();
  static_cast<void>(database_.run("ROLLBACK"));  // There are no writes to lose.
  return done;
}

Result<Bytes> Catalogue::blob(const std::string& sql) const {
  Statement row = database_.prepare(sql);
  Bytes bytes = row.step() ? row.bytes(0) : Bytes();
  if (auto ok = row.finish(); !ok) return std::unexpected(ok.error());
  return bytes;
}

Result<StoreState> Catalogue::state() const {
  return unpack_column<StoreState>(blob("SELECT state FROM state"));
}

Result<void> Catalogue::save(const StoreState& state) const {
  return database_.prepare("UPDATE state SET state = ?").bind(ByteView(wire::pack(state))).run();
}

Result<SliceSums> Catalogue::slices() const {
  auto packed = unpack_column<PackedSlices>(blob("SELECT sums FROM slices"));
  if (!packed) return std::unexpected(packed.error());
  return std::move(packed->sums);
}

Result<void> Catalogue::add_slices(SliceRing added) const {
  const auto saved = slices();
  if (!saved) return std::unexpected(saved.error());
  added.restore(*saved);
  return save_slices(database_, added.sums());
}

// ---- sensors

Result<std::vector<SensorRow>> Catalogue::sensors() const {
  std::vector<SensorRow> sensors;
  Statement rows = database_.prepare("SELECT * FROM sensor ORDER BY id");
  while (rows.step()) {
    SensorRow& sensor = sensors.emplace_back();
    sensor.info = {rows.text(1), rows.text(2), rows.text(3), rows.text(4)};
    sensor.readings = rows.integer(5);
    sensor.bad = unsigned_at(rows, 6);
    sensor.duplicates = unsigned_at(rows, 7);
    sensor.max_time_error_ns = rows.integer(8);
    const auto newest = unpack_column<std::optional<Reading>>(rows.bytes(9));
    if (!newest) return std::unexpected(newest.error());
    sensor.newest = *newest;
    if (rows.integer(0) != std::ssize(sensors)) {
      return make_error(Errc::kCorrupt, "the sensor store's catalogue lacks a sensor");
    }
  }
  if (auto ok = rows.finish(); !ok) return std::unexpected(ok.error());
  return sensors;
}

Result<void> Catalogue::save(const std::map<SensorId, const SensorRow*>& sensors) const {
  if (sensors.empty()) return {};
  Statement row =
      database_.prepare("INSERT OR REPLACE INTO sensor VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?, ?)");
  for (const auto& [id, sensor] : sensors) {
    const SensorInfo& info = sensor->info;
    row.bind(std::int64_t{id.value}).bind(info.name).bind(info.station).bind(info.quantity);
    row.bind(info.unit).bind(sensor->readings).bind(to_column(sensor->bad));
    row.bind(to_column(sensor->duplicates)).bind(sensor->max_time_error_ns);
    row.bind(ByteView(wire::pack(sensor->newest))).step();
    row.reset();
  }
  return row.finish();
}

// ---- volumes

Result<VolumeList> Catalogue::volumes() const {
  VolumeList volumes;
  Statement rows = database_.prepare("SELECT * FROM volume ORDER BY from_ns, to_ns, class");
  while (rows.step()) {
    const DataClass which = rows.integer(2) == 0 ? DataClass::kReadings : DataClass::kResults;
    volumes.push_back({.id = rows.integer(0),
                       .period = {{rows.integer(3)}, {rows.integer(4)}, which},
                       .revision = rows.integer(5),
                       .is_open = rows.integer(6) != 0,
                       .bytes = rows.integer(7),
                       .total = {unsigned_at(rows, 8), unsigned_at(rows, 9), unsigned_at(rows, 10)},
                       .first_hour = rows.integer(11),
                       .first_chunk = rows.integer(12),
                       .last_chunk = rows.integer(13),
                       .last_event_end = {rows.integer(14)}});
  }
  if (auto ok = rows.finish(); !ok) return std::unexpected(ok.error());
  return volumes;
}

Result<std::int64_t> Catalogue::add_volume(const Period& period) const {
  Statement insert = database_.prepare("INSERT INTO volume(class, from_ns, to_ns) VALUES(?, ?, ?)");
  insert.bind(static_cast<std::int64_t>(period.which)).bind(period.from.ns).bind(period.to.ns);
  if (auto ok = insert.run(); !ok) return std::unexpected(ok.error());
  return database_.integer("SELECT last_insert_rowid()");
}

Result<void> Catalogue::mark_open(const VolumeInfo& volume) const {
  Statement update =
      database_.prepare("UPDATE volume SET is_open = 1, file = ?, revision = ? WHERE id = ?");
  return update.bind(volume.file_name()).bind(volume.revision).bind(volume.id).run();
}

Result<void> Catalogue::save(const VolumeInfo& volume, const VolumeContents& contents) const {
  Statement update = database_.prepare(
      "UPDATE volume SET revision = ?, is_open = 0, bytes = ?, readings = ?, events = ?, sum = ?, "
      "first_hour = ?, first_chunk = ?, last_chunk = ?, last_event_ns = ? WHERE id = ?");
  update.bind(volume.revision).bind(volume.bytes).bind(to_column(volume.total.readings));
  update.bind(to_column(volume.total.events)).bind(to_column(volume.total.sum));
  update.bind(volume.first_hour).bind(volume.first_chunk).bind(volume.last_chunk);
  if (auto ok = update.bind(volume.last_event_end.ns).bind(volume.id).run(); !ok) return ok;
  Statement replace = database_.prepare("INSERT OR REPLACE INTO contents VALUES(?, ?, ?)");
  replace.bind(volume.id).bind(ByteView(wire::pack(PackedHours{contents.hours})));
  return replace.bind(ByteView(wire::pack(PackedCounts{contents.sensors}))).run();
}

Result<void> Catalogue::remove_volume(std::int64_t id) const {
  // The newest sealing stays, because it marks the start of the pending readings.
  return database_.run(
      fmt::format("DELETE FROM volume WHERE id = {0}; DELETE FROM contents WHERE volume = {0}; "
                  "DELETE FROM sealing WHERE batch < (SELECT max(batch) FROM sealing) "
                  "AND chunk < (SELECT min(first_chunk) FROM volume WHERE first_chunk > 0)",
                  id));
}

Result<HourDigests> Catalogue::hours_of(std::int64_t volume) const {
  auto packed = unpack_column<PackedHours>(
      blob(fmt::format("SELECT hours FROM contents WHERE volume = {}", volume)));
  if (!packed) return std::unexpected(packed.error());
  return std::move(packed->hours);
}

Result<ReadingCounts> Catalogue::sensors_of(std::int64_t volume) const {
  auto packed = unpack_column<PackedCounts>(
      blob(fmt::format("SELECT sensors FROM contents WHERE volume = {}", volume)));
  if (!packed) return std::unexpected(packed.error());
  return std::move(packed->sensors);
}

// ---- journal

Result<void> Catalogue::append(const JournalRow& row) {
  if (!append_) append_ = database_.prepare("INSERT INTO journal VALUES(?, ?, ?, ?)");
  const Bytes batch = encode_journal(row.readings);
  append_->bind(row.id).bind(row.first_chunk).bind(row.last_chunk).bind_borrowed(batch).step();
  append_->reset();
  return append_->finish();
}

Result<void> Catalogue::visit_journal(std::int64_t batch,
                                      const std::function<bool(const JournalRow&)>& visitor) const {
  Statement rows = database_.prepare("SELECT * FROM journal WHERE id > ? ORDER BY id");
  rows.bind(batch);
  while (rows.step()) {
    auto readings = decode_journal(rows.view(3));
    if (!readings) return make_error(Errc::kCorrupt, "the sensor store's journal is damaged");
    if (!visitor({rows.integer(0), std::move(*readings), rows.integer(1), rows.integer(2)})) break;
  }
  return rows.finish();
}

Result<void> Catalogue::seal(std::int64_t batch, std::int64_t last_chunk, const SliceSums& slices,
                             std::int64_t kept) const {
  const std::string sql = fmt::format(
      "INSERT OR REPLACE INTO sealing VALUES({}, {}); DELETE FROM journal WHERE id <= {}", batch,
      last_chunk, batch - kept);
  if (auto ok = database_.run(sql); !ok) return ok;
  return save_slices(database_, slices);
}

Result<std::int64_t> Catalogue::sealed_batch() const {
  return database_.integer("SELECT max(batch) FROM sealing");
}

Result<std::optional<Sealing>> Catalogue::sealing_after(std::int64_t batch) const {
  Statement row = database_.prepare(
      "SELECT batch, (SELECT chunk FROM sealing WHERE batch <= ?1 ORDER BY batch DESC LIMIT 1), "
      "chunk FROM sealing WHERE batch > ?1 ORDER BY batch LIMIT 1");
  std::optional<Sealing> found;
  if (row.bind(batch).step()) found = Sealing{row.integer(0), row.integer(1), row.integer(2)};
  if (auto ok = row.finish(); !ok) return std::unexpected(ok.error());
  return found;
}

// ---- work that is left for the service

Result<std::vector<std::int64_t>> Catalogue::changed_hours() const {
  std::vector<std::int64_t> hours;
  Statement rows = database_.prepare("SELECT hour FROM changed_hour");
  while (rows.step()) hours.push_back(rows.integer(0));
  if (auto ok = rows.finish(); !ok) return std::unexpected(ok.error());
  return hours;
}

Result<void> Catalogue::set_changed(std::int64_t hour, bool is_changed) const {
  const char* const sql = is_changed ? "INSERT OR IGNORE INTO changed_hour VALUES(?)"
                                     : "DELETE FROM changed_hour WHERE hour = ?";
  return database_.prepare(sql).bind(hour).run();
}

Result<std::vector<Damage>> Catalogue::damage() const {
  std::vector<Damage> all;
  Statement rows = database_.prepare("SELECT * FROM damage ORDER BY id");
  while (rows.step()) {
    all.push_back({rows.integer(0), {sensor_at(rows, 1), {rows.integer(2)}, {rows.integer(3)}}});
  }
  if (auto ok = rows.finish(); !ok) return std::unexpected(ok.error());
  return all;
}

Result<void> Catalogue::add_damage(const SensorRange& range) const {
  Statement insert = database_.prepare("INSERT INTO damage VALUES(NULL, ?, ?, ?)");
  return insert.bind(std::int64_t{range.sensor.value}).bind(range.from.ns).bind(range.to.ns).run();
}

Result<void> Catalogue::remove_damage(std::int64_t last) const {
  return database_.prepare("DELETE FROM damage WHERE id <= ?").bind(last).run();
}

}  // namespace cohort::sensors
