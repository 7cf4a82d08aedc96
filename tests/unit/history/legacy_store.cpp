#include "unit/history/legacy_store.h"

#include <fmt/format.h>

#include <algorithm>

#include "platform/wire/codec.h"
#include "sensors/store/chunk_codec.h"
#include "unit/sensors/store_files.h"

namespace cohort::sensors {

namespace {

constexpr const char* kLegacyCatalogue = R"(
  PRAGMA page_size = 1024; PRAGMA journal_mode = WAL;
  PRAGMA application_id = 1129533011; PRAGMA user_version = 3;
  CREATE TABLE sensor(
    id INTEGER PRIMARY KEY, name TEXT NOT NULL UNIQUE, station TEXT NOT NULL,
    quantity TEXT NOT NULL, unit TEXT NOT NULL, time_error_max_ns INTEGER NOT NULL DEFAULT 0,
    readings INTEGER NOT NULL DEFAULT 0, bad INTEGER NOT NULL DEFAULT 0,
    duplicates INTEGER NOT NULL DEFAULT 0);
  CREATE TABLE volume(id INTEGER PRIMARY KEY AUTOINCREMENT, begun_at TEXT);
  CREATE TABLE kept(id INTEGER PRIMARY KEY CHECK(id = 1), from_ns INTEGER);
  CREATE TABLE event(
    id INTEGER PRIMARY KEY AUTOINCREMENT, from_ns INTEGER NOT NULL, to_ns INTEGER NOT NULL,
    kind INTEGER NOT NULL, sensor INTEGER REFERENCES sensor(id), station TEXT NOT NULL,
    who TEXT NOT NULL, text TEXT NOT NULL, value REAL);
)";

constexpr const char* kLegacyVolume = R"(
  PRAGMA page_size = 1024; PRAGMA journal_mode = WAL;
  PRAGMA application_id = 1129535058; PRAGMA user_version = 3;
  CREATE TABLE journal(id INTEGER PRIMARY KEY, batch BLOB NOT NULL);
  CREATE TABLE sealing(batch INTEGER PRIMARY KEY, chunk INTEGER NOT NULL);
  CREATE TABLE chunk(
    id INTEGER PRIMARY KEY, sensor INTEGER NOT NULL, first_ns INTEGER NOT NULL,
    last_ns INTEGER NOT NULL, earliest_ns INTEGER NOT NULL, latest_ns INTEGER NOT NULL,
    time_error_max_ns INTEGER NOT NULL, readings INTEGER NOT NULL, good INTEGER NOT NULL,
    uncertain INTEGER NOT NULL, first REAL, last REAL, least REAL, most REAL, sum REAL,
    least_ns INTEGER, most_ns INTEGER, last_plant_ms INTEGER, squares REAL, sloped_area REAL,
    stepped_area REAL, bytes BLOB NOT NULL);
  CREATE INDEX chunk_by_time ON chunk(sensor, first_ns, last_ns);
)";

std::filesystem::path legacy_volume_path(const std::filesystem::path& path, std::int64_t number) {
  return path.parent_path() / fmt::format("{}-{:06}.db", path.stem().string(), number);
}

/// Opens a file for writing without waiting for the disk.
sqlite::Connection open_unsynced(const std::filesystem::path& file) {
  sqlite::Connection database = open_sqlite(file);
  database.run("PRAGMA synchronous = OFF").value();
  return database;
}

void read_legacy_batch(ByteView bytes, const std::map<std::int64_t, std::string>& names,
                       StoreContents& contents) {
  wire::Decoder in(bytes);
  in.varint();
  Reading reading;
  std::int64_t sensor = 0;
  for (std::uint64_t left = in.varint(); left > 0; --left) {
    sensor += in.zigzag();
    const std::uint8_t flags = in.u8();
    reading.quality = static_cast<Quality>(flags & 3U);
    reading.time.ns += in.zigzag();
    reading.plant_ms += in.zigzag();
    if ((flags & 4U) == 0) reading.time_error_ns = in.zigzag();
    if ((flags & 8U) == 0) reading.value_error = in.real();
    reading.value = (flags & 16U) == 0 ? in.real() : static_cast<double>(in.zigzag()) / 10'000;
    contents.readings[names.at(sensor)].emplace(reading.time, reading);
  }
  in.finish().value();
}

void read_legacy_volume(const std::filesystem::path& file,
                        const std::map<std::int64_t, std::string>& names, StoreContents& contents) {
  const sqlite::Connection volume = open_sqlite(file);
  for (auto rows = volume.prepare("SELECT sensor, bytes FROM chunk"); rows.step();) {
    const auto readings = codec::decode_chunk(rows.view(1));
    if (!readings) continue;
    COHORT_ASSERT(codec::encode_chunk(*readings) == rows.bytes(1),
                  "the codec must write the same bytes as the release");
    for (const Reading& reading : *readings) {
      contents.readings[names.at(rows.integer(0))].emplace(reading.time, reading);
    }
  }
  auto rows = volume.prepare(
      "SELECT batch FROM journal WHERE id > (SELECT ifnull(max(batch), 0) FROM sealing)");
  while (rows.step()) read_legacy_batch(rows.view(0), names, contents);
}

}  // namespace

HourDigests StoreContents::hours() const {
  HourDigests all = events;
  for (const auto& [sensor, series] : readings) {
    const DigestSeed seed = digest_seed(sensor);
    for (const auto& [time, reading] : series) all[hour_of(time)] += digest_of(seed, reading);
  }
  return all;
}

StoreContents read_contents(const StoreView& store) {
  StoreContents contents;
  for (const auto& [name, id] : store.sensors()) {
    for (const Reading& reading : all_readings(store, id)) {
      const bool is_new = contents.readings[name].emplace(reading.time, reading).second;
      COHORT_ASSERT(is_new, "a store must return each reading once");
    }
  }
  const auto add = [&contents](const Event& event) {
    contents.events[hour_of(event.from)] += digest_of(event);
    return true;
  };
  for (const EventFilter& filter : {EventFilter{}, EventFilter{.kinds = {kRunRecord}}}) {
    store.visit_events({0}, {limits::kTimeNs}, filter, add).value();
  }
  return contents;
}

StoreContents read_legacy_contents(const std::filesystem::path& path) {
  StoreContents contents;
  const sqlite::Connection catalogue = open_sqlite(path);
  std::map<std::int64_t, std::string> names{{0, ""}};
  for (auto rows = catalogue.prepare("SELECT id, name FROM sensor"); rows.step();) {
    names[rows.integer(0)] = rows.text(1);
  }
  for (auto rows = catalogue.prepare("SELECT id FROM volume"); rows.step();) {
    read_legacy_volume(legacy_volume_path(path, rows.integer(0)), names, contents);
  }
  auto rows = catalogue.prepare(
      "SELECT from_ns, to_ns, kind, station, sensor, who, text, value FROM event");
  while (rows.step()) {
    Event event{
        {rows.integer(0)}, {rows.integer(1)},         static_cast<EventKind>(rows.integer(2)),
        rows.text(3),      names.at(rows.integer(4)), rows.text(5),
        rows.text(6)};
    if (!rows.is_null(7)) event.value = rows.real(7);
    contents.events[hour_of(event.from)] += digest_of(event);
  }
  return contents;
}

LegacyWriter::LegacyWriter(std::filesystem::path path) : path_(std::move(path)) {
  open_unsynced(path_).run(kLegacyCatalogue).value();
  add_volume();
}

std::filesystem::path LegacyWriter::volume_path(int number) const {
  return legacy_volume_path(path_, number);
}

std::int64_t LegacyWriter::sensor_id(const std::string& name) {
  const auto [known, is_new] = sensors_.emplace(name, std::ssize(sensors_) + 1);
  if (!is_new) return known->second;
  const sqlite::Connection catalogue = open_unsynced(path_);
  auto insert = catalogue.prepare(
      "INSERT INTO sensor(id, name, station, quantity, unit) VALUES(?, ?, ?, 'flow', 'l/min')");
  insert.bind(known->second).bind(name).bind(name.substr(0, name.find('.'))).run().value();
  return known->second;
}

void LegacyWriter::append(const std::vector<NamedReading>& batch) {
  wire::Encoder out;
  out.varint(0);
  out.varint(batch.size());
  Reading previous;
  std::int64_t previous_id = 0;
  for (const auto& [sensor, reading] : batch) {
    const std::int64_t id = sensor_id(sensor);
    out.zigzag(id - std::exchange(previous_id, id));
    out.u8(static_cast<std::uint8_t>(reading.quality));
    out.zigzag(reading.time.ns - previous.time.ns);
    out.zigzag(reading.plant_ms - previous.plant_ms);
    out.zigzag(reading.time_error_ns);
    out.real(reading.value_error);
    out.real(reading.value);
    previous = pending_[id][reading.time] = reading;
  }
  const sqlite::Connection volume = open_unsynced(volume_path(volume_));
  auto insert = volume.prepare("INSERT INTO journal VALUES(?, ?)");
  insert.bind(++batch_).bind(ByteView(out.take())).run().value();
}

void LegacyWriter::seal() {
  if (pending_.empty()) return;
  const sqlite::Connection volume = open_unsynced(volume_path(volume_));
  for (const auto& [sensor, series] : std::exchange(pending_, {})) {
    std::vector<Reading> readings;
    readings.reserve(series.size());
    for (const auto& [time, reading] : series) readings.push_back(reading);
    auto insert = volume.prepare(
        "INSERT INTO chunk(sensor, first_ns, last_ns, earliest_ns, latest_ns, time_error_max_ns, "
        "readings, good, uncertain, bytes) VALUES(?1, ?2, ?3, ?2, ?3, 0, ?4, ?5, 0, ?6)");
    insert.bind(sensor).bind(readings.front().time.ns).bind(readings.back().time.ns);
    insert.bind(std::ssize(readings)).bind(std::ranges::count_if(readings, &Reading::usable));
    insert.bind(ByteView(codec::encode_chunk(readings))).run().value();
  }
  volume
      .run(fmt::format("INSERT INTO sealing SELECT {}, max(id) FROM chunk; DELETE FROM journal",
                       batch_))
      .value();
}

void LegacyWriter::add_volume() {
  seal();
  batch_ = 0;
  open_unsynced(volume_path(++volume_)).run(kLegacyVolume).value();
  open_unsynced(path_).run("INSERT INTO volume(begun_at) VALUES(datetime('now'))").value();
}

void LegacyWriter::add_event(const Event& event) {
  const sqlite::Connection catalogue = open_unsynced(path_);
  auto insert = catalogue.prepare(
      "INSERT INTO event(from_ns, to_ns, kind, station, who, text, sensor) "
      "VALUES(?, ?, ?, ?, ?, ?, ?)");
  insert.bind(event.from.ns).bind(event.to.ns).bind(static_cast<std::int64_t>(event.kind));
  insert.bind(event.station).bind(event.who).bind(event.text);
  if (!event.sensor.empty()) insert.bind(sensors_.at(event.sensor));
  insert.run().value();
}

void LegacyWriter::set_kept_from(WallTime time) {
  open_unsynced(path_).run(fmt::format("REPLACE INTO kept VALUES(1, {})", time.ns)).value();
}

void LegacyWriter::set_withdrawn(std::int64_t number) {
  const std::string sql = fmt::format(
      "CREATE TABLE IF NOT EXISTS withdrawn(id INTEGER PRIMARY KEY CHECK(id = 1), number INTEGER); "
      "REPLACE INTO withdrawn VALUES(1, {})",
      number);
  open_unsynced(path_).run(sql).value();
}

}  // namespace cohort::sensors
