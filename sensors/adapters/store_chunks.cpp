// The part of StoreWriter that adds, finds and withdraws chunks.
#include <algorithm>
#include <ranges>

#include "sensors/adapters/store_writer.h"
#include "sensors/store/chunk_codec.h"

namespace cohort::sensors {

namespace {

/// Bounds of the number of pending readings, which are kept in memory and in the journal.
constexpr std::size_t kMinPendingLimit = 500'000;
constexpr std::size_t kMaxPendingLimit = 2'700'000;
/// Average number of readings per sensor that makes a chunk's header negligible.
constexpr std::size_t kPendingPerSensor = 900;
/// Number of readings that one write needs within a day for that day to get its own volume.
constexpr std::int64_t kMinReadingsPerDayVolume = 20'000;
constexpr std::size_t kMaxKnownTimes = 4'000'000;

/// Returns the readings before `time`, and removes them from `readings`.
std::span<const Reading> take_before(std::span<const Reading>& readings, WallTime time) {
  const auto end = std::ranges::lower_bound(readings, time, {}, &Reading::time);
  const auto part = readings.first(static_cast<std::size_t>(end - readings.begin()));
  readings = readings.subspan(part.size());
  return part;
}

/// Chooses the volumes for the readings of one write.
class PeriodChooser {
 public:
  explicit PeriodChooser(const VolumeSet& volumes) : volumes_(volumes) {}

  void count(WallTime time, std::int64_t readings) { by_day_[time.ns / kDayNs] += readings; }
  void count(std::span<const Reading> readings) {
    while (!readings.empty()) {
      const WallTime time = readings.front().time;
      count(time, std::ssize(take_before(readings, Period::day_of(time).to)));
    }
  }

  Period choose(DataClass which, WallTime time) const {
    if (which == DataClass::kResults) return Period::month_of(time);
    const Period day = Period::day_of(time);
    const auto found = by_day_.find(time.ns / kDayNs);
    const bool is_dense = found != by_day_.end() && found->second >= kMinReadingsPerDayVolume;
    return is_dense || volumes_.find(day) != nullptr ? day : Period::year_of(time);
  }

  /// Returns the leading readings that belong to `period`, and removes them from `readings`.
  std::span<const Reading> take(const Period& period, std::span<const Reading>& readings) const {
    const std::span<const Reading> all = readings;
    while (!readings.empty() && choose(period.which, readings.front().time) == period) {
      take_before(readings, Period::day_of(readings.front().time).to);
    }
    return all.first(all.size() - readings.size());
  }

 private:
  const VolumeSet& volumes_;
  std::map<std::int64_t, std::int64_t> by_day_;
};

void keep_latest(std::optional<Reading>& latest, const Reading& reading) {
  if (!latest || latest->time < reading.time) latest = reading;
}

}  // namespace

std::size_t StoreWriter::max_pending() const {
  if (options_.sealed_at > 0) return options_.sealed_at;
  std::size_t limit =
      std::clamp(kPendingPerSensor * pending_sensors_, kMinPendingLimit, kMaxPendingLimit);
  // The journal does not count towards the limits, so it stays within about a tenth of them.
  const RetentionLimits& limits = options_.limits.readings;
  for (const std::int64_t cap : {limits.max_items / 10, limits.max_bytes / 100}) {
    if (cap > 0) limit = std::min(limit, static_cast<std::size_t>(cap));
  }
  return limit;
}

Result<void> StoreWriter::write_chunks(NewChunks chunks, const Step& step) {
  begin(StoreWork::kSealing);
  PeriodChooser chooser(volumes_);
  for (const auto& [sensor, tail] : chunks.series) {
    if (at(sensor).which == DataClass::kReadings) chooser.count(tail->read_all());
  }
  for (const auto& [sensor, list] : chunks.encoded) {
    if (at(sensor).which != DataClass::kReadings) continue;
    for (const Chunk& chunk : list) chooser.count(chunk.header.first, chunk.header.count);
  }
  std::map<Period, std::vector<StoredChunk>> by_period;
  std::map<SensorId, std::optional<Reading>> newest;
  for (const auto& [sensor, tail] : chunks.series) {
    const std::vector<Reading> all = tail->read_all();
    newest[sensor] = all.back();
    for (std::span readings(all); !readings.empty();) {
      const Period period = chooser.choose(at(sensor).which, readings.front().time);
      for (Chunk& chunk : make_chunks(at(sensor).seed, chooser.take(period, readings))) {
        by_period[period].push_back({0, sensor, chunks.resume, std::move(chunk)});
      }
    }
  }
  for (auto& [sensor, list] : chunks.encoded) {
    const std::optional<Reading>& known = at(sensor).row.newest;
    if (!list.empty() && (!known || known->time < list.back().header.last)) {
      const auto readings = codec::decode_chunk(list.back().bytes);
      if (readings) keep_latest(newest[sensor], readings->back());
    }
    for (Chunk& chunk : list) {
      const Period period = chooser.choose(at(sensor).which, chunk.header.first);
      by_period[period].push_back({0, sensor, chunks.resume, std::move(chunk)});
    }
  }
  std::set<Period> periods;
  for (const auto& [period, list] : by_period) periods.insert(period);
  if (auto ok = status_of(volumes_.prepare(periods)); !ok) return ok;
  std::int64_t last_chunk = state_.last_chunk;
  for (auto& entry : by_period) {
    for (StoredChunk& stored : entry.second) stored.id = ++last_chunk;
    const auto add = [&](Volume& volume) { return volume.add(entry.second, seeds()); };
    if (auto ok = volumes_.with(*volumes_.find(entry.first), add); !ok) return ok;
  }
  // Nothing in memory changes before this step, so a failure leaves the state fit to be saved.
  return commit([&] {
    state_.last_chunk = last_chunk;
    for (const auto& [period, list] : by_period) {
      for (const StoredChunk& stored : list) count_chunk(stored, newest[stored.sensor]);
    }
    return step();
  });
}

void StoreWriter::count_chunk(const StoredChunk& stored, const std::optional<Reading>& newest) {
  SensorRow& row = at(stored.sensor).row;
  row.bad += stored.chunk.header.bad;
  row.max_time_error_ns = std::max(row.max_time_error_ns, stored.chunk.header.max_time_error_ns);
  row.duplicates = shared_->sensors[index_of(stored.sensor)].state.duplicates;
  if (newest) keep_latest(row.newest, *newest);
  unsaved_sensors_.insert(stored.sensor);
}

Result<void> StoreWriter::seal(std::int64_t batches_kept) {
  NewChunks chunks{.series = {}, .encoded = {}, .resume = sealed_batch_};
  for (std::size_t index = 0; index < sensors_.size(); ++index) {
    const Tail& tail = shared_->sensors[index].tail;
    if (!tail.empty()) chunks.series[sensor_with_index(index)] = &tail;
  }
  const auto sealed = write_chunks(std::move(chunks), [&] {
    return catalogue().seal(last_batch_, state_.last_chunk, reading_slices_.sums(), batches_kept);
  });
  if (!sealed) return sealed;
  sealed_batch_ = last_batch_;
  pending_hours_ = {};
  pending_readings_ = pending_sensors_ = 0;
  publish(Tails::kClear);
  return {};
}

// ---- chunks from other stores

Result<void> StoreWriter::add_copies(const Store::SensorChunks& chunks) {
  // Whatever this store has missed arrived elsewhere after it was last open.
  NewChunks copies{.series = {}, .encoded = {}, .resume = first_batch_};
  SeriesBySensor series;
  const WallTime recent{wall_now().ns - static_cast<std::int64_t>(kMaxSlices) * kSliceNs};
  for (const auto& [sensor, list] : chunks) {
    const WallTime earliest = accepts_from(at(sensor).which);
    WallTime covered{-1};
    for (std::size_t i = 0; i < list.size(); ++i) {
      const ChunkHeader& header = list[i].header;
      const bool is_alone = header.first > covered &&
                            (i + 1 == list.size() || header.last < list[i + 1].header.first);
      covered = std::max(covered, header.last);
      // Recent readings are decoded because the slices need them one by one.
      const bool may_stay_whole =
          is_alone && header.is_within_one_hour() && header.first >= earliest &&
          header.last < recent &&
          !shared_->sensors[index_of(sensor)].tail.overlaps(header.first, header.last) &&
          codec::is_intact(list[i].bytes);
      const auto stays_whole =
          may_stay_whole ? is_vacant({sensor, header.first, header.last}) : false;
      if (!stays_whole) return std::unexpected(stays_whole.error());
      if (*stays_whole) {
        copies.encoded[sensor].push_back(list[i]);
      } else if (const auto readings = verify_chunk(at(sensor).seed, list[i])) {
        series[sensor].insert(series[sensor].end(), readings->begin(), readings->end());
      }
    }
  }
  const auto written = write_copies(std::move(copies), std::move(series));
  return written ? apply_limits() : written;
}

/// Stores `chunks.encoded`, and those readings of `series` that are new, bypassing the journal.
Result<void> StoreWriter::write_copies(NewChunks chunks, SeriesBySensor series) {
  std::set<std::int64_t> hours;
  std::map<SensorId, Tail> new_readings;
  SliceRing slices;
  for (auto& [sensor, readings] : series) {
    std::ranges::sort(readings, {}, &Reading::time);
    const WallTime earliest = accepts_from(at(sensor).which);
    Tail& kept = new_readings[sensor];
    for (const Reading& reading : readings) {
      const WallTime time = reading.time;
      if (time < earliest || !kept.ends_before(time)) continue;
      if (shared_->sensors[index_of(sensor)].tail.overlaps(time, time)) continue;
      const auto is_new = is_vacant({sensor, time, time});
      if (!is_new) return std::unexpected(is_new.error());
      if (!*is_new) continue;
      kept.append(reading);
      slices.add(time, digest_of(at(sensor).seed, reading));
      if (at(sensor).which == DataClass::kReadings) hours.insert(hours.end(), hour_of(time));
    }
    if (!kept.empty()) chunks.series[sensor] = &kept;
    readings = std::vector<Reading>();
  }
  for (const auto& [sensor, list] : chunks.encoded) {
    if (at(sensor).which != DataClass::kReadings) continue;
    for (const Chunk& chunk : list) hours.insert(hour_of(chunk.header.first));
  }
  if (chunks.series.empty() && chunks.encoded.empty()) return {};
  if (auto ok = mark_changed(hours); !ok) return ok;
  const std::int64_t first_chunk = state_.last_chunk + 1;
  const auto written = write_chunks(std::move(chunks), [&] {
    // Without their slices, a restarted member would fetch the whole hour again.
    if (auto ok = catalogue().add_slices(slices); !ok) return ok;
    return catalogue().append({++last_batch_, {}, first_chunk, state_.last_chunk});
  });
  if (!written) return written;
  reading_slices_.restore(slices.sums());
  publish();
  settle_changes();
  begin(StoreWork::kNothing);
  return {};
}

// ---- finding readings

/// Returns true only if no chunk has a reading in the range. For a single time the answer is exact.
Result<bool> StoreWriter::is_vacant(const SensorRange& range) {
  const Sensor& sensor = at(range.sensor);
  if (!sensor.row.newest || sensor.row.newest->time < range.from) return true;
  const KnownTimes& known = sensor.known;
  if (range.from < known.from || range.from > known.to) {
    if (auto ok = look_up(range.sensor, range.from); !ok) return std::unexpected(ok.error());
  }
  const auto next = std::ranges::lower_bound(known.times, range.from);
  return range.to <= known.to && (next == known.times.end() || *next > range.to);
}

/// Loads the sensor's KnownTimes from `time` up to the next start or end of a chunk or volume.
Result<void> StoreWriter::look_up(SensorId sensor, WallTime time) {
  KnownTimes known{time, {limits::kTimeNs}};
  for (const VolumeInfo& info : volumes_.list()) {
    if (info.last_chunk == 0 || info.period.to <= time) continue;
    if (info.period.from > time) {
      known.to = std::min(known.to, WallTime{info.period.from.ns - 1});
      break;
    }
    const auto places =
        volumes_.with(info, [&](Volume& volume) { return volume.find({sensor, time, known.to}); });
    if (!places) return std::unexpected(places.error());
    for (const ChunkPlace& place : *places) {
      known.to = std::min(known.to, place.first > time ? WallTime{place.first.ns - 1} : place.last);
      if (place.first > time) continue;
      const auto readings = read_chunk(info, place.id);
      if (!readings) return std::unexpected(readings.error());
      for (const Reading& reading : *readings) known.times.push_back(reading.time);
    }
  }
  std::ranges::sort(known.times);
  known_times_ += known.times.size();
  if (known_times_ > kMaxKnownTimes) {
    for (Sensor& each : sensors_) each.known = {};
    known_times_ = known.times.size();
  }
  known_times_ -= std::exchange(at(sensor).known, std::move(known)).times.size();
  return {};
}

/// A corrupt chunk counts as empty, and is reported as a query would report it.
Result<std::vector<Reading>> StoreWriter::read_chunk(const VolumeInfo& info, std::int64_t chunk) {
  const auto stored = volumes_.with(info, [chunk](Volume& volume) { return volume.read(chunk); });
  if (!stored) return std::unexpected(stored.error());
  if (!*stored) return std::vector<Reading>();
  auto readings = codec::decode_chunk((*stored)->chunk.bytes);
  if (readings) return readings;
  const ChunkHeader& header = (*stored)->chunk.header;
  const std::lock_guard lock(shared_->mutex);
  shared_->suspects.push_back({info.id, chunk, {(*stored)->sensor, header.first, header.last}});
  return std::vector<Reading>();
}

/// Returns the latest reading in the chunks that is not after `until`.
Result<std::optional<Reading>> StoreWriter::find_newest(SensorId sensor, WallTime until) {
  std::optional<Reading> newest;
  if (at(sensor).row.readings == 0) return newest;
  for (const VolumeInfo& info : volumes_.list() | std::views::reverse) {
    const WallTime from = newest ? newest->time : WallTime();
    if (info.last_chunk == 0 || !info.period.overlaps(from, until)) continue;
    auto places =
        volumes_.with(info, [&](Volume& volume) { return volume.find({sensor, from, until}); });
    if (!places) return std::unexpected(places.error());
    std::ranges::sort(*places, std::greater(), &ChunkPlace::last);
    for (const ChunkPlace& place : *places) {
      if (newest && place.last <= newest->time) break;
      const auto readings = read_chunk(info, place.id);
      if (!readings) return std::unexpected(readings.error());
      const auto later = std::ranges::upper_bound(*readings, until, {}, &Reading::time);
      if (later != readings->begin()) keep_latest(newest, *std::prev(later));
    }
  }
  return newest;
}

/// Sets SensorState::newest from the chunks. A reading that is dated ahead counts only if the
/// sensor has no other.
Result<void> StoreWriter::reset_newest(SensorId sensor) {
  std::optional<Reading> newest = at(sensor).row.newest;
  const WallTime present{wall_now().ns + limits::kAheadNs};
  if (newest && newest->time > present) {
    const auto plausible = find_newest(sensor, present);
    if (!plausible) return std::unexpected(plausible.error());
    if (*plausible) newest = *plausible;
  }
  const std::lock_guard lock(shared_->mutex);
  shared_->sensors[index_of(sensor)].state.newest = newest;
  return {};
}

// ---- withdrawals

Result<void> StoreWriter::withdraw(const Withdrawal& withdrawal) {
  if (withdrawal.number <= state_.withdrawn) return {};
  // The whole journal goes, so that forwarders do not send withdrawn readings.
  if (auto ok = seal(0); !ok) return ok;
  begin(StoreWork::kWithdrawing);
  std::map<std::string_view, SensorId> ids;
  for (std::size_t i = 0; i < sensors_.size(); ++i)
    ids[sensors_[i].row.info.name] = sensor_with_index(i);
  std::vector<SensorRange> ranges;
  for (const ReadingRange& range : withdrawal.stretches) {
    const auto found = ids.find(range.sensor);
    if (found != ids.end()) ranges.push_back({found->second, range.from, range.to});
  }
  if (auto ok = remove_readings(ranges); !ok) return ok;
  for (const SensorRange& range : ranges) {
    std::optional<Reading>& newest = at(range.sensor).row.newest;
    if (newest && newest->time >= range.from && newest->time <= range.to) {
      const auto found = find_newest(range.sensor, {limits::kTimeNs});
      if (!found) return std::unexpected(found.error());
      newest = *found;
      unsaved_sensors_.insert(range.sensor);
    }
    if (auto ok = reset_newest(range.sensor); !ok) return ok;
  }
  state_.withdrawn = withdrawal.number;
  if (auto ok = commit(); !ok) return ok;
  return reopen_past();
}

Result<void> StoreWriter::remove_readings(const std::vector<SensorRange>& ranges) {
  const auto touches = [&ranges](const Period& period) {
    return std::ranges::any_of(ranges, [&period](const SensorRange& range) {
      return period.overlaps(range.from, range.to);
    });
  };
  std::set<Period> periods;
  std::set<std::int64_t> hours;
  for (const VolumeInfo& info : volumes_.list()) {
    if (info.last_chunk == 0 || !touches(info.period)) continue;
    periods.insert(info.period);
    const auto own = volumes_.hours_of(info);
    if (!own) return std::unexpected(own.error());
    for (const auto& [hour, digest] : *own) {
      if (touches({{hour * kHourNs}, {(hour + 1) * kHourNs}})) hours.insert(hour);
    }
  }
  if (auto ok = mark_changed(hours); !ok) return ok;
  const auto removed =
      remove_from(periods, [&](Volume& volume) { return volume.remove(ranges, seeds()); });
  settle_changes();
  return status_of(removed);
}

/// Applies `action` to each volume, commits and publishes. Returns the last chunk that was changed.
Result<std::int64_t> StoreWriter::remove_from(
    const std::set<Period>& periods, const std::function<Result<Removal>(Volume&)>& action) {
  if (auto ok = volumes_.prepare(periods); !ok) return std::unexpected(ok.error());
  std::int64_t last_chunk = 0;
  std::vector<std::pair<std::int64_t, std::int64_t>> corrupt;
  for (const Period& period : periods) {
    const VolumeInfo& info = *volumes_.find(period);
    const auto removal = volumes_.with(info, action);
    if (!removal) return std::unexpected(removal.error());
    last_chunk = std::max(last_chunk, removal->last_chunk);
    for (const std::int64_t chunk : removal->corrupt) corrupt.emplace_back(info.id, chunk);
  }
  if (auto ok = commit(); !ok) return std::unexpected(ok.error());
  publish();
  for (const auto& [volume, chunk] : corrupt) {
    if (auto ok = discard_chunk(volume, chunk); !ok) return std::unexpected(ok.error());
  }
  return last_chunk;
}

}  // namespace cohort::sensors
