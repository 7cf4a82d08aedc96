#include "sensors/adapters/taken_log.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "sensors/adapters/catalogue.h"
#include "sensors/store/chunk_codec.h"

namespace cohort::sensors {

namespace {

std::int64_t key_of(SensorId sensor) {
  return std::int64_t{sensor.value};
}

bool holds(const std::vector<ReadingChange>& batch, SensorId sensor, WallTime time) {
  return std::ranges::any_of(batch, [&](const ReadingChange& each) {
    return each.sensor == sensor && each.reading.time == time;
  });
}

/// All that is read until it ends is of one moment, whatever is written meanwhile.
class Snapshot {
 public:
  explicit Snapshot(const Database& database)
      : database_(database), begun_(database.run("BEGIN")) {}
  ~Snapshot() {
    if (begun_) static_cast<void>(database_.run("ROLLBACK"));  // there are no writes to lose
  }
  Snapshot(const Snapshot&) = delete;
  Snapshot& operator=(const Snapshot&) = delete;
  const Result<void>& begun() const { return begun_; }

 private:
  const Database& database_;
  Result<void> begun_;
};

/// One file of readings in the order in which they were taken: the journal's batches, or, if it
/// does not have them any more, the chunks that they went into.
class VolumeOrder {
 public:
  static Result<VolumeOrder> open(const std::filesystem::path& path, std::int64_t number) {
    auto database = open_database(path, sqlite::Access::kReadOnly);
    if (!database) return std::unexpected(database.error());
    return VolumeOrder(std::move(*database), number);
  }

  /// Requires: after.volume is this one. Ensures: no readings: there are none behind it here, yet.
  Result<TakenPage> read(const TakenPlace& after, std::size_t wanted) const {
    const Snapshot snapshot(database_);
    if (!snapshot.begun()) return std::unexpected(snapshot.begun().error());
    TakenPage page;
    page.next = after;
    while (page.readings.size() < wanted) {
      auto part = read_part(page.next, wanted - page.readings.size());
      if (!part) return part;
      if (part->next == page.next) break;
      page.readings.insert(page.readings.end(), part->readings.begin(), part->readings.end());
      page.next = part->next;
      if (part->all_before) page.all_before = part->all_before;
    }
    return page;
  }

  /// The place before a reading; empty: it is not here.
  Result<std::optional<TakenPlace>> find(SensorId sensor, WallTime time) const {
    const Snapshot snapshot(database_);
    if (!snapshot.begun()) return std::unexpected(snapshot.begun().error());
    Statement batches = database_.prepare("SELECT id, batch FROM journal ORDER BY id DESC");
    while (batches.step()) {
      const auto batch = decode_journal(batches.bytes(1));
      if (batch && holds(*batch, sensor, time)) {
        return TakenPlace{number_, batches.integer(0) - 1, 0};
      }
    }
    if (auto ok = batches.finish(); !ok) return std::unexpected(ok.error());
    Statement chunks = database_.prepare(
        "SELECT bytes, (SELECT ifnull(max(batch), 0) FROM sealing WHERE sealing.chunk < chunk.id) "
        "FROM chunk WHERE sensor = ? AND first_ns <= ? AND last_ns >= ?");
    chunks.bind(key_of(sensor)).bind(time.ns).bind(time.ns);
    while (chunks.step()) {
      const auto readings = codec::decode_chunk(chunks.bytes(0));
      if (readings && std::ranges::binary_search(*readings, time, {}, &Reading::time)) {
        return TakenPlace{number_, chunks.integer(1), 0};
      }
    }
    if (auto ok = chunks.finish(); !ok) return std::unexpected(ok.error());
    return std::nullopt;
  }

 private:
  /// Batches that went into chunks together.
  struct Sealing {
    std::int64_t batch = 0;        ///< the last of them
    std::int64_t chunk_first = 0;  ///< the chunks behind this one ..
    std::int64_t chunk_last = 0;   ///< .. to this one
  };
  VolumeOrder(Database database, std::int64_t number)
      : database_(std::move(database)), number_(number) {}

  Result<TakenPage> read_part(const TakenPlace& after, std::size_t wanted) const {
    if (after.chunk == 0) {
      auto page = read_journal(after.batch, wanted);
      if (!page || page->next != after) return page;
    }
    return read_chunk(after);
  }

  /// Empty if the next batch is not in the journal any more.
  Result<TakenPage> read_journal(std::int64_t batch, std::size_t wanted) const {
    TakenPage page;
    page.next = {number_, batch, 0};
    Statement rows = database_.prepare("SELECT id, batch FROM journal WHERE id > ? ORDER BY id");
    rows.bind(batch);
    while (page.readings.size() < wanted && rows.step() && rows.integer(0) == page.next.batch + 1) {
      const auto readings = decode_journal(rows.bytes(1));
      if (!readings) return make_error(Errc::kCorrupt, "the sensor store's journal is damaged");
      page.next.batch = rows.integer(0);
      for (const auto& [sensor, reading] : *readings) page.readings.push_back({sensor, reading});
    }
    if (auto ok = rows.finish(); !ok) return std::unexpected(ok.error());
    if (!page.readings.empty()) page.all_before = page.readings.back();
    return page;
  }

  /// The first one behind a batch.
  Result<std::optional<Sealing>> sealing_after(std::int64_t batch) const {
    Statement rows = database_.prepare(
        "SELECT batch, chunk, (SELECT ifnull(max(chunk), 0) FROM sealing WHERE batch <= ?1) "
        "FROM sealing WHERE batch > ?1 ORDER BY batch LIMIT 1");
    rows.bind(batch);
    std::optional<Sealing> found;
    if (rows.step()) found = Sealing{rows.integer(0), rows.integer(2), rows.integer(1)};
    if (auto ok = rows.finish(); !ok) return std::unexpected(ok.error());
    return found;
  }

  Result<TakenPage> read_chunk(const TakenPlace& after) const {
    TakenPage page;
    page.next = after;
    const auto sealing = sealing_after(after.batch);
    if (!sealing) return std::unexpected(sealing.error());
    if (!*sealing) return page;
    Statement row = database_.prepare(
        "SELECT id, sensor, bytes FROM chunk WHERE id > ? AND id <= ? ORDER BY id LIMIT 1");
    row.bind(std::max(after.chunk, (*sealing)->chunk_first)).bind((*sealing)->chunk_last);
    const bool is_there = row.step();
    if (is_there) {
      const SensorId sensor{static_cast<std::uint32_t>(row.integer(1))};
      const auto readings = codec::decode_chunk(row.bytes(2));
      // A damaged one is a gap of the store (sensor-store.md), not the end of the order.
      if (readings) {
        for (const Reading& reading : *readings) page.readings.push_back({sensor, reading});
      }
      page.next.chunk = row.integer(0);
    }
    if (auto ok = row.finish(); !ok) return std::unexpected(ok.error());
    if (!is_there || page.next.chunk == (*sealing)->chunk_last) {
      page.next = {number_, (*sealing)->batch, 0};
      if (!page.readings.empty()) page.all_before = page.readings.front();
    }
    return page;
  }

  Database database_;
  std::int64_t number_;
};

}  // namespace

struct TakenLog::Parts {
  explicit Parts(Catalogue opened) : catalogue(std::move(opened)) {}

  /// Null: the file has gone since the catalogue was read.
  Result<const VolumeOrder*> volume(std::int64_t number) {
    const auto known = volumes.find(number);
    if (known != volumes.end()) return &known->second;
    const auto path = catalogue.path_of(number);
    std::error_code ignored;
    if (!std::filesystem::exists(path, ignored)) return nullptr;
    auto opened = VolumeOrder::open(path, number);
    if (!opened) return std::unexpected(opened.error());
    return &volumes.emplace(number, std::move(*opened)).first->second;
  }

  Catalogue catalogue;
  std::map<std::int64_t, VolumeOrder> volumes;
  SensorStates sensors;
};

TakenLog::TakenLog(std::unique_ptr<Parts> parts) : parts_(std::move(parts)) {}
TakenLog::~TakenLog() = default;
TakenLog::TakenLog(TakenLog&&) noexcept = default;
TakenLog& TakenLog::operator=(TakenLog&&) noexcept = default;

Result<TakenLog> TakenLog::open(const std::filesystem::path& path) {
  auto catalogue = Catalogue::open_to_read(path);
  if (!catalogue) return std::unexpected(catalogue.error());
  return TakenLog(std::make_unique<Parts>(std::move(*catalogue)));
}

Result<TakenPage> TakenLog::read(const TakenPlace& after, std::size_t wanted) const {
  // The list comes first: a file that another one follows in it is not written any more.
  const auto numbers = parts_->catalogue.volumes();
  if (!numbers) return std::unexpected(numbers.error());
  std::erase_if(parts_->volumes, [&numbers](const auto& each) {
    return std::ranges::find(*numbers, each.first) == numbers->end();
  });
  parts_->sensors.clear();  // they may have been renamed
  TakenPage page;
  page.next = after;
  if (numbers->empty()) return page;
  // A store that was begun anew has smaller numbers than the place.
  const bool is_known =
      after == TakenPlace{} || std::ranges::find(*numbers, after.volume) != numbers->end();
  if (!is_known) page.next = {};
  page.is_after_a_loss = !is_known;
  for (const std::int64_t number : *numbers) {
    if (number < page.next.volume) continue;
    if (number > page.next.volume) page.next = {number, 0, 0};
    const auto volume = parts_->volume(number);
    if (!volume) return std::unexpected(volume.error());
    if (*volume == nullptr) continue;
    auto found = (*volume)->read(page.next, wanted);
    if (!found) return found;
    found->is_after_a_loss = page.is_after_a_loss;
    page = std::move(*found);
    if (!page.readings.empty()) break;
  }
  return page;
}

Result<std::optional<TakenPlace>> TakenLog::find(const ReadingKey& key) const {
  const auto sensors = parts_->catalogue.sensors();
  if (!sensors) return std::unexpected(sensors.error());
  const auto sensor = std::ranges::find(*sensors, key.sensor,
                                        [](const auto& each) { return each.second.info.name; });
  if (sensor == sensors->end()) return std::nullopt;
  const auto numbers = parts_->catalogue.volumes();
  if (!numbers) return std::unexpected(numbers.error());
  for (auto number = numbers->rbegin(); number != numbers->rend(); ++number) {
    const auto volume = parts_->volume(*number);
    if (!volume) return std::unexpected(volume.error());
    if (*volume == nullptr) continue;
    const auto place = (*volume)->find(sensor->first, key.time);
    if (!place || *place) return place;
  }
  return std::nullopt;
}

Result<SensorInfo> TakenLog::info(SensorId sensor) const {
  auto known = parts_->sensors.find(sensor);
  if (known == parts_->sensors.end()) {
    auto sensors = parts_->catalogue.sensors();
    if (!sensors) return std::unexpected(sensors.error());
    parts_->sensors = std::move(*sensors);
    known = parts_->sensors.find(sensor);
  }
  if (known != parts_->sensors.end()) return known->second.info;
  return make_error(Errc::kCorrupt, "the sensor store contains readings from an unknown sensor");
}

}  // namespace cohort::sensors
