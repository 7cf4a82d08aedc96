#include "sensors/adapters/taken_log.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "sensors/adapters/shared_state.h"
#include "sensors/adapters/sqlite_store.h"
#include "sensors/protocol/measurements.h"
#include "sensors/store/chunk_codec.h"

namespace cohort::sensors {

namespace {

constexpr std::size_t kOpenVolumesPerLog = 8;

}  // namespace

struct TakenLog::Parts {
  Parts(const std::filesystem::path& folder, Catalogue opened)
      : catalogue(std::move(opened)), cache(folder, Volume::open_to_read, kOpenVolumesPerLog) {}

  Result<void> list_volumes();
  Result<std::optional<StoredChunk>> next_chunk(std::int64_t after, std::int64_t last);
  Result<bool> read_chunks(std::int64_t after, std::int64_t last, std::size_t wanted,
                           TakenPage& page);
  Result<bool> read_journal(std::size_t wanted, TakenPage& page);
  Result<bool> read_sealing(std::size_t wanted, TakenPage& page);
  Result<std::optional<std::int64_t>> find_in_chunks(SensorId sensor, WallTime time);

  Catalogue catalogue;
  VolumeCache cache;
  std::int64_t store = 0;
  VolumeList volumes;
  std::int64_t listed_at = -1;  ///< StoreState::last_chunk when `volumes` was read.
  StoreState state;
  std::vector<SensorRow> sensors;
};

/// Reads the state, and the list of volumes if chunks have been added since the last call.
Result<void> TakenLog::Parts::list_volumes() {
  auto current = catalogue.state();
  if (!current) return std::unexpected(current.error());
  const bool has_expired = current->last_expired_chunk != state.last_expired_chunk;
  state = std::move(*current);
  if (listed_at == state.last_chunk && !has_expired) return {};
  auto listed = catalogue.volumes();
  if (!listed) return std::unexpected(listed.error());
  volumes = std::move(*listed);
  listed_at = state.last_chunk;
  cache.close_unlisted(volumes);
  return {};
}

/// Returns the first chunk whose number is in (after, last].
Result<std::optional<StoredChunk>> TakenLog::Parts::next_chunk(std::int64_t after,
                                                               std::int64_t last) {
  std::optional<StoredChunk> first;
  for (const VolumeInfo& info : volumes) {
    if (info.last_chunk <= after || info.first_chunk > last) continue;
    const auto volume = cache.open(info);
    auto found = volume ? (*volume)->first_from(after + 1) : std::unexpected(volume.error());
    // A volume that is gone or corrupt is a gap of the store, not the end of the order.
    if (!found && found.error().code == Errc::kCorrupt) continue;
    if (!found) return found;
    if (!*found || (*found)->id > last) continue;
    first = std::move(*found);
    last = first->id;
    if (last == after + 1) break;
  }
  return first;
}

/// Continues with the chunks in (after, last]. Returns true once all of them have been read.
Result<bool> TakenLog::Parts::read_chunks(std::int64_t after, std::int64_t last, std::size_t wanted,
                                          TakenPage& page) {
  after = std::max(after, page.next.chunk);
  while (after < last && page.readings.size() < wanted) {
    const auto stored = next_chunk(after, last);
    if (!stored) return std::unexpected(stored.error());
    const bool is_next = *stored && (*stored)->id == after + 1;
    if (!is_next && after < state.last_expired_chunk) page.is_after_a_loss = true;
    page.next.chunk = after = *stored ? (*stored)->id : last;
    if (!*stored) break;
    const auto readings = codec::decode_chunk((*stored)->chunk.bytes);
    if (!readings) continue;
    for (const Reading& reading : *readings) page.readings.push_back({(*stored)->sensor, reading});
  }
  return after >= last;
}

/// Continues with the journal's rows. Returns false if the next one is not there.
Result<bool> TakenLog::Parts::read_journal(std::size_t wanted, TakenPage& page) {
  bool has_row = false;
  Result<bool> is_whole = true;
  const auto visited = catalogue.visit_journal(page.next.batch, [&](const JournalRow& row) {
    if (row.id != page.next.batch + 1) return false;
    has_row = true;
    if (row.first_chunk != 0)
      is_whole = read_chunks(row.first_chunk - 1, row.last_chunk, wanted, page);
    if (!is_whole || !*is_whole) return false;
    for (const auto& [sensor, reading] : row.readings) page.readings.push_back({sensor, reading});
    if (!row.readings.empty()) page.all_before = page.readings.back();
    page.next = {store, row.id, 0};
    return page.readings.size() < wanted;
  });
  if (auto ok = visited ? status_of(is_whole) : visited; !ok) return std::unexpected(ok.error());
  return has_row;
}

/// Continues with the chunks that the next rows went into. Returns false if there are none.
Result<bool> TakenLog::Parts::read_sealing(std::size_t wanted, TakenPage& page) {
  const auto found = catalogue.sealing_after(page.next.batch);
  if (!found) return std::unexpected(found.error());
  if (!*found) return false;
  const Sealing& sealing = **found;
  const std::size_t before = page.readings.size();
  const auto is_whole = read_chunks(sealing.after_chunk, sealing.last_chunk, wanted, page);
  if (!is_whole || !*is_whole) return is_whole ? true : is_whole;
  page.next = {store, sealing.batch, 0};
  if (page.readings.size() > before) page.all_before = page.readings.back();
  return true;
}

/// Returns StoredChunk::resume of the chunk with that reading.
Result<std::optional<std::int64_t>> TakenLog::Parts::find_in_chunks(SensorId sensor,
                                                                    WallTime time) {
  for (const VolumeInfo& info : volumes) {
    if (info.last_chunk == 0 || !info.period.overlaps(time, time)) continue;
    const auto volume = cache.open(info);
    const auto places =
        volume ? (*volume)->find({sensor, time, time}) : std::unexpected(volume.error());
    if (!places && places.error().code == Errc::kCorrupt) continue;
    if (!places) return std::unexpected(places.error());
    for (const ChunkPlace& place : *places) {
      const auto stored = (*volume)->read(place.id);
      if (!stored || !*stored) continue;
      const auto readings = codec::decode_chunk((*stored)->chunk.bytes);
      if (readings && std::ranges::binary_search(*readings, time, {}, &Reading::time)) {
        return (*stored)->resume;
      }
    }
  }
  return std::nullopt;
}

TakenLog::TakenLog(std::unique_ptr<Parts> parts) : parts_(std::move(parts)) {}
TakenLog::~TakenLog() = default;
TakenLog::TakenLog(TakenLog&&) noexcept = default;
TakenLog& TakenLog::operator=(TakenLog&&) noexcept = default;

Result<TakenLog> TakenLog::open(const std::filesystem::path& path) {
  const std::filesystem::path folder = store_folder(path);
  auto catalogue = Catalogue::open_to_read(folder);
  if (!catalogue) return std::unexpected(catalogue.error());
  auto parts = std::make_unique<Parts>(folder, std::move(*catalogue));
  const auto store = parts->catalogue.store_id();
  if (!store) return std::unexpected(store.error());
  parts->store = *store;
  if (auto ok = parts->list_volumes(); !ok) return std::unexpected(ok.error());
  const ConversionState& conversion = parts->state.conversion;
  std::error_code ignored;
  const bool is_due = conversion.source.empty() && parts->state.clock.now().ns == 0 &&
                      std::filesystem::exists(path, ignored);
  if (!conversion.is_complete || is_due) {
    return make_error(Errc::kIo, "the sensor store is being converted to a new format");
  }
  return TakenLog(std::move(parts));
}

Result<TakenPage> TakenLog::read(const TakenPlace& after, std::size_t wanted) const {
  parts_->sensors.clear();  // they may have been renamed
  const bool is_start = after == TakenPlace{};
  const bool is_known = after.store == parts_->store;
  TakenPage page;
  page.next = is_known ? after : TakenPlace{parts_->store, 0, 0};
  const auto read = parts_->catalogue.snapshot([&]() -> Result<void> {
    if (auto ok = parts_->list_volumes(); !ok) return ok;
    while (page.readings.size() < wanted) {
      Result<bool> has_more = parts_->read_journal(wanted, page);
      if (has_more && !*has_more) has_more = parts_->read_sealing(wanted, page);
      if (!has_more || !*has_more) return status_of(has_more);
    }
    return {};
  });
  if (!read) return std::unexpected(read.error());
  page.is_after_a_loss = !is_start && (page.is_after_a_loss || !is_known);
  return page;
}

Result<std::optional<TakenPlace>> TakenLog::find(const ReadingKey& key) const {
  std::optional<std::int64_t> batch;
  const auto searched = parts_->catalogue.snapshot([&]() -> Result<void> {
    const auto sensors = parts_->catalogue.sensors();
    if (!sensors) return std::unexpected(sensors.error());
    const auto found =
        std::ranges::find(*sensors, key.sensor, [](const SensorRow& row) { return row.info.name; });
    if (found == sensors->end()) return {};
    const SensorId sensor = sensor_with_index(static_cast<std::size_t>(found - sensors->begin()));
    const auto visited = parts_->catalogue.visit_journal(0, [&](const JournalRow& row) {
      const bool has_key = std::ranges::any_of(row.readings, [&](const ReadingChange& each) {
        return each.sensor == sensor && each.reading.time == key.time;
      });
      if (has_key) batch = row.id - 1;
      return !has_key;
    });
    if (!visited || batch) return visited;
    if (auto ok = parts_->list_volumes(); !ok) return ok;
    const auto resume = parts_->find_in_chunks(sensor, key.time);
    if (resume) batch = *resume;
    return status_of(resume);
  });
  if (!searched) return std::unexpected(searched.error());
  if (!batch) return std::nullopt;
  return TakenPlace{parts_->store, *batch, 0};
}

Result<std::vector<Event>> TakenLog::annotations_at(SensorId sensor, WallTime time) const {
  EventFilter filter{.kinds = {EventKind::kAnnotation}};
  filter.min_start.ns =
      time.ns - (std::int64_t{Measurements::kMaxValues} * Measurements::kValueSpacingNs);
  std::vector<Event> found;
  const auto collect = [&found](EventChange stored) {
    found.push_back(std::move(stored.event));
    return true;
  };
  for (const bool is_retry : {false, true}) {
    if (is_retry) {
      // The list of volumes is otherwise refreshed only when chunks are added.
      parts_->listed_at = -1;
      if (auto ok = parts_->list_volumes(); !ok) return std::unexpected(ok.error());
    }
    for (const VolumeInfo& info : parts_->volumes) {
      if (info.period.which != DataClass::kResults) continue;
      if (!info.period.overlaps(filter.min_start, time)) continue;
      const auto volume = parts_->cache.open(info);
      const Result<bool> visited =
          volume ? (*volume)->visit_events(time, time, filter, sensor, collect)
                 : std::unexpected(volume.error());
      if (!visited && visited.error().code != Errc::kCorrupt) {
        return std::unexpected(visited.error());
      }
    }
    if (!found.empty()) break;
  }
  return found;
}

WallTime TakenLog::last_withdrawal() const {
  return {parts_->state.withdrawn};
}

Result<SensorInfo> TakenLog::info(SensorId sensor) const {
  if (index_of(sensor) >= parts_->sensors.size()) {
    auto sensors = parts_->catalogue.sensors();
    if (!sensors) return std::unexpected(sensors.error());
    parts_->sensors = std::move(*sensors);
  }
  if (index_of(sensor) < parts_->sensors.size()) return parts_->sensors[index_of(sensor)].info;
  return make_error(Errc::kCorrupt, "the sensor store contains readings from an unknown sensor");
}

}  // namespace cohort::sensors
