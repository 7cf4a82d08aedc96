// The part of StoreWriter that converts a store of format 3
// (sensors/store/sensor-store.md#format-3).
#include <fmt/format.h>

#include <algorithm>

#include "sensors/adapters/format3_store.h"
#include "sensors/adapters/store_writer.h"

namespace cohort::sensors {

namespace {

/// Number of readings that are held in memory before they are written.
constexpr std::size_t kReadingsPerPart = 500'000;
constexpr std::size_t kChangesPerWrite = 2'000;

Result<HourDigests> digests_of(const Format3Store& old) {
  HourDigests hours;
  const auto add = [&](SensorId sensor, std::span<const Reading> readings) {
    const DigestSeed seed = digest_seed(old.sensors().at(sensor).info.name);
    for (const Reading& reading : readings)
      hours[hour_of(reading.time)] += digest_of(seed, reading);
  };
  Result<void> done = old.visit_events([&hours](const EventChange& change) {
    hours[hour_of(change.event.from)] += digest_of(change.event);
    return Result<void>();
  });
  for (const std::int64_t volume : old.volumes()) {
    if (!done) break;
    done = old.visit_chunks(volume, 0, [&add](const Format3Store::OldChunk& chunk) {
      add(chunk.range.sensor, chunk.readings);
      return Result<void>();
    });
    if (!done) break;
    done = old.visit_journal(volume, [&add](const ReadingBatch& batch) {
      for (const ReadingChange& each : batch) add(each.sensor, {&each.reading, 1});
      return Result<void>();
    });
  }
  if (!done) return std::unexpected(done.error());
  return hours;
}

}  // namespace

Result<bool> StoreWriter::convert() {
  const auto opened = Format3Store::open(options_.path);
  if (!opened) return std::unexpected(opened.error());
  ConversionState& conversion = state_.conversion;
  if (!*opened) return !conversion.is_first;
  const Format3Store& old = **opened;
  if (conversion.source != old.fingerprint()) {
    if (conversion.is_first) return false;
    const bool is_first = sensors_.empty() && volumes_.list().empty();
    if (!is_first && old.withdrawn() != state_.withdrawn) {
      log("the older release has stored data since the last upgrade, which is merged once the "
          "withdrawals match; restart this member to do so");
      return true;
    }
    conversion = {.source = old.fingerprint(), .is_first = is_first, .is_complete = false};
    state_.withdrawn = old.withdrawn();
    // After a rollback, the older release may have deleted data that this store never received.
    WallTime newest;
    for (const SharedSensor& each : shared_->sensors) {
      if (each.state.newest) newest = std::max(newest, each.state.newest->time);
    }
    for (const DataClass which : kDataClasses) {
      if (old.kept_from() <= newest) break;
      state_.horizons[which].move_past_unknown_data(std::min(old.kept_from(), wall_now()));
    }
    if (auto ok = catalogue().save(state_); !ok) return std::unexpected(ok.error());
  }
  if (conversion.is_complete) return true;
  std::map<SensorId, SensorId> ids;
  Result<void> done = copy_catalogue(old, ids);
  for (std::size_t i = 0; done && i < old.volumes().size(); ++i) {
    if (old.volumes()[i] < conversion.volume) continue;
    log(fmt::format("converting the sensor store: volume {} of {}", i + 1, old.volumes().size()));
    done = copy_volume(old, old.volumes()[i], ids);
  }
  if (done) done = verify_conversion(old);
  if (done) done = complete_conversion(old, ids);
  if (!done) return std::unexpected(done.error());
  return true;
}

/// Copies the sensors and events, and maps the old sensor IDs to the new ones.
Result<void> StoreWriter::copy_catalogue(const Format3Store& old,
                                         std::map<SensorId, SensorId>& ids) {
  std::map<std::string, SensorId> known;
  for (std::size_t i = 0; i < sensors_.size(); ++i)
    known[sensors_[i].row.info.name] = sensor_with_index(i);
  std::vector<Change> changes;
  for (const auto& [id, row] : old.sensors()) {
    ids[id] = known.try_emplace(row.info.name, sensor_with_index(known.size())).first->second;
    changes.emplace_back(DeclareChange{ids[id], row.info});
  }
  const auto visited = old.visit_events([&](EventChange change) {
    if (change.sensor) change.sensor = ids.at(*change.sensor);
    changes.emplace_back(std::move(change));
    return changes.size() < kChangesPerWrite ? Result<void>() : write(std::exchange(changes, {}));
  });
  return visited ? write(changes) : visited;
}

/// Copies a volume in its order of arrival, so that a forwarder finds its place again.
Result<void> StoreWriter::copy_volume(const Format3Store& old, std::int64_t number,
                                      const std::map<SensorId, SensorId>& ids) {
  ConversionState& conversion = state_.conversion;
  if (conversion.volume != number) {
    conversion.volume = number;
    conversion.chunk = 0;
  }
  SeriesBySensor series;
  std::size_t count = 0;
  std::int64_t last_read = conversion.chunk;
  const auto write_part = [&]() -> Result<void> {
    begin(StoreWork::kConverting);
    count = 0;
    NewChunks chunks{.series = {}, .encoded = {}, .resume = conversion.resume};
    if (auto ok = write_copies(std::move(chunks), std::exchange(series, {})); !ok) return ok;
    conversion.chunk = last_read;
    return catalogue().save(state_);
  };
  const auto copied = old.visit_chunks(number, conversion.chunk, [&](Format3Store::OldChunk chunk) {
    if (count > 0 && (chunk.starts_sealing || count >= kReadingsPerPart)) {
      if (auto ok = write_part(); !ok) return ok;
    }
    if (chunk.starts_sealing) conversion.resume = last_batch_;
    last_read = chunk.id;
    chunk.range.sensor = ids.at(chunk.range.sensor);
    if (chunk.readings.empty()) return catalogue().add_damage(chunk.range);
    std::vector<Reading>& readings = series[chunk.range.sensor];
    readings.insert(readings.end(), chunk.readings.begin(), chunk.readings.end());
    count += chunk.readings.size();
    return Result<void>();
  });
  if (auto ok = copied ? write_part() : copied; !ok) return ok;
  std::vector<Change> changes;
  const auto visited = old.visit_journal(number, [&](ReadingBatch batch) {
    for (ReadingChange& each : batch) each.sensor = ids.at(each.sensor);
    count += batch.size();
    changes.emplace_back(std::move(batch));
    if (count < kReadingsPerPart / 10) return Result<void>();
    count = 0;
    return write(std::exchange(changes, {}));
  });
  return visited ? write(changes) : visited;
}

Result<void> StoreWriter::verify_conversion(const Format3Store& old) {
  const auto expected = digests_of(old);
  if (!expected) return std::unexpected(expected.error());
  const auto hours = hours_in({});
  if (!hours) return std::unexpected(hours.error());
  const HourDigests actual = page_of(*hours, {}).hours;
  // After a rollback this store has more than the old one, except for what has expired.
  const WallTime from =
      std::max(accepts_from(DataClass::kReadings), complete_from(DataClass::kReadings));
  const auto is_present = [&](const auto& hour) {
    const auto found = actual.find(hour.first);
    return hour.first * kHourNs < from.ns ||
           (found != actual.end() && found->second.readings >= hour.second.readings &&
            found->second.events >= hour.second.events);
  };
  if (state_.conversion.is_first ? actual == *expected
                                 : std::ranges::all_of(*expected, is_present)) {
    return {};
  }
  return make_error(
      Errc::kCorrupt,
      fmt::format(
          "the converted sensor store does not match {}, which is unchanged; move {} away "
          "to convert it again, or move both away to copy the history from the other members",
          options_.path.string(), store_folder(options_.path).string()));
}

Result<void> StoreWriter::complete_conversion(const Format3Store& old,
                                              const std::map<SensorId, SensorId>& ids) {
  const auto committed = commit([&] {
    for (const auto& [id, counters] : old.sensors()) {
      if (!state_.conversion.is_first) break;
      const SensorId sensor = ids.at(id);
      SensorRow& row = at(sensor).row;
      row.bad += counters.bad;
      row.duplicates = shared_->sensors[index_of(sensor)].state.duplicates = counters.duplicates;
      row.max_time_error_ns = std::max(row.max_time_error_ns, counters.max_time_error_ns);
      unsaved_sensors_.insert(sensor);
    }
    state_.conversion = {.source = old.fingerprint()};
    return Result<void>();
  });
  if (auto ok = committed ? catalogue().sync() : committed; !ok) return ok;
  log("the sensor store is converted; its old files stay until all hosts are upgraded");
  publish();
  for (std::size_t index = 0; index < sensors_.size(); ++index) {
    // The latest chunk may be dated ahead, and then hides the newest plausible reading.
    if (!shared_->sensors[index].tail.empty()) continue;
    if (auto ok = reset_newest(sensor_with_index(index)); !ok) return ok;
  }
  begin(StoreWork::kNothing);
  return publish_damage();
}

Result<void> StoreWriter::finish_upgrade() {
  state_.is_upgraded = true;
  if (auto ok = catalogue().save(state_); !ok) return ok;
  {
    // Files that cannot be read, or that have data which this store lacks, are never deleted.
    const auto old = Format3Store::open(options_.path);
    if (!old || (*old && (*old)->fingerprint() != state_.conversion.source)) return {};
    if (*old) log("deleting the sensor store's files of format 3");
  }
  Format3Store::remove(options_.path);
  return {};
}

}  // namespace cohort::sensors
