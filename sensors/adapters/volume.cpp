#include "sensors/adapters/volume.h"

#include <fmt/format.h>

#include <algorithm>

#include "sensors/store/chunk_codec.h"

namespace cohort::sensors {

namespace {

constexpr Schema kVolumeSchema{.application_id = 0x43535652,  // "CSVR"
                               .version = 3,
                               .tables = R"(
  CREATE TABLE journal(id INTEGER PRIMARY KEY, batch BLOB NOT NULL);
  CREATE TABLE sealing(batch INTEGER PRIMARY KEY, chunk INTEGER NOT NULL);
  CREATE TABLE chunk(
    id INTEGER PRIMARY KEY,
    sensor INTEGER NOT NULL,
    first_ns INTEGER NOT NULL,
    last_ns INTEGER NOT NULL,
    earliest_ns INTEGER NOT NULL,
    latest_ns INTEGER NOT NULL,
    time_error_max_ns INTEGER NOT NULL,
    readings INTEGER NOT NULL,
    good INTEGER NOT NULL,
    uncertain INTEGER NOT NULL,
    first REAL, last REAL, least REAL, most REAL, sum REAL,
    least_ns INTEGER, most_ns INTEGER, last_plant_ms INTEGER,
    squares REAL, sloped_area REAL, stepped_area REAL,
    bytes BLOB NOT NULL);
  CREATE INDEX chunk_by_time ON chunk(sensor, first_ns, last_ns);
)"};

std::int64_t signed_of(SensorId sensor) {
  return std::int64_t{sensor.value};
}
SensorId sensor_of(std::int64_t value) {
  return {static_cast<std::uint32_t>(value)};
}

/// What the next chunk is to hold of the readings. Where new ones have come together with old ones
/// that were missing, a chunk of both would lie across all that is between.
std::span<const Reading> next_part(std::span<const Reading> readings) {
  constexpr std::size_t kWorthACut = 16;
  const auto part = readings.first(std::min(codec::kReadingsPerChunk, readings.size()));
  if (part.size() < kWorthACut) return part;
  const std::int64_t half = (part.back().time.ns - part.front().time.ns) / 2;
  const auto pause =
      std::ranges::adjacent_find(part, [half](const Reading& left, const Reading& right) {
        return right.time.ns - left.time.ns > half;
      });
  return pause == part.end() ? part
                             : part.first(static_cast<std::size_t>(pause - part.begin()) + 1);
}

/// Without a number the chunk gets the next one. None is given twice, also if the last chunk has
/// gone: readers remember how far they have come.
constexpr const char* kInsertChunk =
    "INSERT INTO chunk(id, sensor, first_ns, last_ns, earliest_ns, latest_ns, time_error_max_ns, "
    "readings, good, uncertain, first, last, least, most, sum, bytes, "
    "least_ns, most_ns, last_plant_ms, squares, sloped_area, stepped_area) "
    "VALUES(coalesce(?, 1 + max((SELECT ifnull(max(id), 0) FROM chunk), "
    "(SELECT ifnull(max(chunk), 0) FROM sealing))), "
    "?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";

/// All columns of kInsertChunk but the number.
void bind_chunk(Statement& insert, SensorId sensor, std::span<const Reading> readings) {
  const codec::Summary summary = codec::summary_of(readings);
  const auto error = std::ranges::max_element(readings, {}, &Reading::time_error_ns);
  insert.bind(signed_of(sensor)).bind(summary.first.ns).bind(summary.last.ns);
  insert.bind(summary.earliest_ns).bind(summary.latest_ns).bind(error->time_error_ns);
  insert.bind(std::int64_t{summary.count}).bind(std::int64_t{summary.good});
  insert.bind(std::int64_t{summary.uncertain}).bind(summary.first_value);
  insert.bind(summary.last_value).bind(summary.least).bind(summary.most).bind(summary.sum);
  insert.bind(ByteView(codec::encode_chunk(readings)));
  if (!summary.run) return;
  const aggregate::Run& run = summary.run->run;
  insert.bind(run.values.least.time.ns).bind(run.values.most.time.ns);
  insert.bind(summary.run->last_plant_ms).bind(run.values.squares);
  insert.bind(run.sloped_area).bind(run.stepped_area);
}

constexpr const char* kRunColumns =
    ", last_plant_ms, readings, first, last, least, most, sum, least_ns, most_ns, squares, "
    "sloped_area, stepped_area";

/// Of a row that begins with the chunk's number and its first and last moment.
ReadingRun run_of(const Statement& row) {
  aggregate::Run run;
  run.first = {{row.integer(1)}, row.real(5)};
  run.last = {{row.integer(2)}, row.real(6)};
  run.values = {.count = static_cast<std::uint64_t>(row.integer(4)),
                .sum = row.real(9),
                .squares = row.real(12),
                .least = {{row.integer(10)}, row.real(7)},
                .most = {{row.integer(11)}, row.real(8)}};
  run.sloped_area = row.real(13);
  run.stepped_area = row.real(14);
  return {run, row.integer(3)};
}

}  // namespace

Result<Volume> Volume::open(const std::filesystem::path& path) {
  auto database = open_database(path, sqlite::Access::kCreate);
  if (!database) return std::unexpected(database.error());
  if (const auto ok = prepare(*database, kVolumeSchema); !ok) {
    return make_error(ok.error().code, path.string() + ": " + ok.error().text);
  }
  return Volume(std::move(*database));
}

Result<Volume> Volume::open_to_read(const std::filesystem::path& path) {
  auto database = open_database(path, sqlite::Access::kReadOnly);
  if (!database) return std::unexpected(database.error());
  return Volume(std::move(*database));
}

Result<std::map<SensorId, Stored>> Volume::stored() const {
  std::map<SensorId, Stored> found;
  Statement rows = database_.prepare(
      "SELECT sensor, sum(readings), sum(readings - good - uncertain), max(time_error_max_ns), "
      "max(last_ns) FROM chunk GROUP BY sensor");
  while (rows.step()) {
    found[sensor_of(rows.integer(0))] = {static_cast<std::uint64_t>(rows.integer(1)),
                                         static_cast<std::uint64_t>(rows.integer(2)),
                                         rows.integer(3),
                                         {rows.integer(4)}};
  }
  if (auto ok = rows.finish(); !ok) return std::unexpected(ok.error());
  return found;
}

Result<HourDigests> Volume::hours(const SensorStates& sensors, SliceRing& slices) const {
  HourDigests hours;
  Statement rows = database_.prepare("SELECT sensor, bytes FROM chunk");
  while (rows.step()) {
    const auto sensor = sensors.find(sensor_of(rows.integer(0)));
    const auto readings = codec::decode_chunk(rows.bytes(1));
    if (!readings || sensor == sensors.end()) continue;
    for (const Reading& reading : *readings) {
      const HourDigest digest = digest_of(sensor->second.info.name, reading);
      hours[hour_of(reading.time)] += digest;
      slices.add(reading.time, digest);
    }
  }
  if (auto ok = rows.finish(); !ok) return std::unexpected(ok.error());
  return hours;
}

Result<Tails> Volume::replay() const {
  Tails tails;
  Statement rows = database_.prepare(
      "SELECT batch FROM journal WHERE id > (SELECT ifnull(max(batch), 0) FROM sealing) "
      "ORDER BY id");
  while (rows.step()) {
    const auto batch = decode_journal(rows.bytes(0));
    if (!batch) return make_error(Errc::kCorrupt, "the sensor store's journal is damaged");
    for (const auto& [sensor, reading] : *batch) {
      tails[sensor].push_back(reading);
    }
  }
  if (auto ok = rows.finish(); !ok) return std::unexpected(ok.error());
  for (auto& [sensor, tail] : tails) std::ranges::sort(tail, {}, &Reading::time);
  return tails;
}

Result<void> Volume::append(const std::vector<ReadingChange>& batch) {
  if (batch.empty()) return {};
  Statement insert = database_.prepare(
      "INSERT INTO journal VALUES(1 + max((SELECT ifnull(max(id), 0) FROM journal), "
      "(SELECT ifnull(max(batch), 0) FROM sealing)), ?)");
  insert.bind(ByteView(encode_journal(batch))).step();
  return insert.finish();
}

Result<void> Volume::seal(const Tails& tails) {
  if (auto ok = database_.run("BEGIN IMMEDIATE"); !ok) return ok;
  for (const auto& [sensor, tail] : tails) {
    if (auto ok = add_chunks(sensor, tail); !ok) return ok;
  }
  const std::string mark = fmt::format(
      // What came by no journal, from an older store, has a number of its own too.
      "INSERT INTO sealing VALUES(max((SELECT ifnull(max(id), 0) FROM journal), "
      "(SELECT 1 + ifnull(max(batch), 0) FROM sealing)), (SELECT max(id) FROM chunk)); "
      "DELETE FROM journal WHERE id <= (SELECT max(id) FROM journal) - {}; COMMIT;",
      kBatchesKept);
  return database_.run(mark);
}

void Volume::shrink() const {
  // Readers may hold it back. Then the file stays as large as it is, which is no harm.
  static_cast<void>(database_.run("PRAGMA busy_timeout = 0; VACUUM"));
  static_cast<void>(database_.run("PRAGMA wal_checkpoint(TRUNCATE); PRAGMA busy_timeout = 5000"));
}

Result<void> Volume::forget_order() const {
  return database_.run("DELETE FROM journal");
}

Result<void> Volume::add_chunks(SensorId sensor, const std::vector<Reading>& tail) {
  Statement insert = database_.prepare(kInsertChunk);
  for (std::span<const Reading> left = tail; !left.empty();) {
    const std::span<const Reading> part = next_part(left);
    left = left.subspan(part.size());
    insert.bind_null();
    bind_chunk(insert, sensor, part);
    insert.step();
    insert.reset();
  }
  return insert.finish();
}

// ---- readings that are taken back

Result<HourDigests> Volume::withdraw(
    const std::vector<std::pair<SensorId, ReadingRange>>& stretches) const {
  if (auto ok = database_.run("BEGIN IMMEDIATE"); !ok) return std::unexpected(ok.error());
  HourDigests gone;
  for (const auto& [sensor, stretch] : stretches) {
    if (auto ok = withdraw(sensor, stretch, gone); !ok) return std::unexpected(ok.error());
  }
  const char* const end = gone.empty() ? "COMMIT" : "DELETE FROM journal; COMMIT";
  if (auto ok = database_.run(end); !ok) return std::unexpected(ok.error());
  return gone;
}

Result<void> Volume::withdraw(SensorId sensor, const ReadingRange& stretch,
                              HourDigests& gone) const {
  const auto places = find(sensor, stretch.from, stretch.to);
  if (!places) return std::unexpected(places.error());
  for (const ChunkPlace& place : *places) {
    auto left = read(place.id);
    if (!left && left.error().code == Errc::kCorrupt) continue;  // it counts as empty
    if (!left) return std::unexpected(left.error());
    const std::size_t before = left->size();
    std::erase_if(*left, [&](const Reading& reading) {
      if (!stretch.holds(reading.time)) return false;
      gone[hour_of(reading.time)] += digest_of(stretch.sensor, reading);
      return true;
    });
    if (left->size() == before) continue;
    if (auto ok = replace(place.id, sensor, *left); !ok) return ok;
  }
  return {};
}

Result<void> Volume::replace(std::int64_t chunk, SensorId sensor,
                             std::span<const Reading> left) const {
  Statement remove = database_.prepare("DELETE FROM chunk WHERE id = ?");
  remove.bind(chunk).step();
  if (auto ok = remove.finish(); !ok || left.empty()) return ok;
  Statement insert = database_.prepare(kInsertChunk);
  insert.bind(chunk);
  bind_chunk(insert, sensor, left);
  insert.step();
  return insert.finish();
}

Result<std::map<SensorId, std::vector<ChunkPlace>>> Volume::places() const {
  std::map<SensorId, std::vector<ChunkPlace>> places;
  Statement rows = database_.prepare("SELECT sensor, id, first_ns, last_ns FROM chunk");
  while (rows.step()) {
    places[sensor_of(rows.integer(0))].emplace_back(rows.integer(1), WallTime{rows.integer(2)},
                                                    WallTime{rows.integer(3)});
  }
  if (auto ok = rows.finish(); !ok) return std::unexpected(ok.error());
  return places;
}

Result<std::vector<ChunkPlace>> Volume::find(SensorId sensor, WallTime from, WallTime to,
                                             With with) const {
  std::vector<ChunkPlace> places;
  // Without runs the index alone answers.
  const std::string columns =
      std::string("SELECT id, first_ns, last_ns") + (with == With::kRuns ? kRunColumns : "");
  Statement rows = database_.prepare(
      columns +
      " FROM chunk WHERE sensor = ? AND first_ns <= ? AND last_ns >= ? ORDER BY first_ns");
  rows.bind(signed_of(sensor)).bind(to.ns).bind(from.ns);
  while (rows.step()) {
    ChunkPlace& place =
        places.emplace_back(rows.integer(0), WallTime{rows.integer(1)}, WallTime{rows.integer(2)});
    if (with == With::kRuns && !rows.is_null(3)) place.run = run_of(rows);
  }
  if (auto ok = rows.finish(); !ok) return std::unexpected(ok.error());
  return places;
}

Result<std::vector<Reading>> Volume::read(std::int64_t chunk) const {
  Statement row = database_.prepare("SELECT bytes FROM chunk WHERE id = ?");
  row.bind(chunk);
  const bool is_there = row.step();
  const Bytes bytes = is_there ? row.bytes(0) : Bytes();
  if (auto ok = row.finish(); !ok) return std::unexpected(ok.error());
  return is_there ? codec::decode_chunk(bytes) : std::vector<Reading>();
}

}  // namespace cohort::sensors
