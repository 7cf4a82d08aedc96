#include "sensors/adapters/store_writer.h"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <utility>

namespace cohort::sensors {

namespace {

/// Number of unsealed journal rows at which a store with few readings seals them anyway.
constexpr std::int64_t kMaxPendingBatches = 50'000;

bool holds(const std::vector<Reading>& readings, WallTime time) {
  if (readings.empty() || readings.back().time < time) return false;
  return std::ranges::binary_search(readings, time, {}, &Reading::time);
}

/// By time, unless it is known which one came last. A reading after `present` is dated wrongly.
bool is_newer(const SensorState& state, const Reading& reading, WallTime present) {
  if (state.progress && state.progress->newest) return false;
  if (!state.newest) return true;
  const bool was_ahead = state.newest->time > present;
  const bool is_ahead = reading.time > present;
  return was_ahead == is_ahead ? state.newest->time < reading.time : was_ahead;
}

}  // namespace

StoreWriter::StoreWriter(SqliteOptions options, VolumeSet volumes)
    : options_(std::move(options)), volumes_(std::move(volumes)) {}

Result<std::unique_ptr<StoreWriter>> StoreWriter::open(const SqliteOptions& options) {
  while (true) {
    auto volumes = VolumeSet::open(store_folder(options.path));
    if (!volumes) return std::unexpected(volumes.error());
    std::unique_ptr<StoreWriter> writer(new StoreWriter(options, std::move(*volumes)));
    const Result<void> loaded = writer->load();
    if (loaded) return writer;
    // The loop goes on only if a corrupt volume has been set aside.
    if (auto ok = writer->discard_if_corrupt(loaded); !ok) return std::unexpected(ok.error());
  }
}

Seeds StoreWriter::seeds() const {
  return [this](SensorId sensor) {
    return index_of(sensor) < sensors_.size() ? sensors_[index_of(sensor)].seed : DigestSeed();
  };
}

void StoreWriter::begin(StoreWork work) const {
  if (options_.on_work) options_.on_work(work);
}

void StoreWriter::log(const std::string& text) const {
  if (options_.log) options_.log(text);
}

WallTime StoreWriter::wall_now() const {
  if (options_.wall_now) return options_.wall_now();
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return {std::chrono::duration_cast<Duration>(now).count()};
}

std::vector<SensorInfo> StoreWriter::sensors() const {
  std::vector<SensorInfo> infos;
  infos.reserve(sensors_.size());
  for (const Sensor& sensor : sensors_) infos.push_back(sensor.row.info);
  return infos;
}

// ---- opening

Result<void> StoreWriter::load() {
  auto state = catalogue().state();
  if (!state) return std::unexpected(state.error());
  state_ = std::move(*state);
  advance_clock();
  auto rows = catalogue().sensors();
  if (!rows) return std::unexpected(rows.error());
  for (SensorRow& row : *rows) {
    declare(sensor_with_index(sensors_.size()), row.info);
    shared_->sensors.back().state.duplicates = row.duplicates;
    sensors_.back().row = std::move(row);
  }
  unsaved_sensors_.clear();
  if (auto ok = recover_volumes(); !ok) return ok;
  is_recovered_ = true;
  const auto changed = catalogue().changed_hours();
  if (!changed) return std::unexpected(changed.error());
  // The numbers differ from those of an earlier writer, whose marks may still be queued.
  last_change_ =
      static_cast<std::uint64_t>(std::chrono::steady_clock::now().time_since_epoch().count());
  for (const std::int64_t hour : *changed) shared_->changed_hours[hour] = last_change_;
  protected_hours_ = shared_->changed_hours;
  for (std::size_t index = 0; index < sensors_.size(); ++index) {
    if (auto ok = reset_newest(sensor_with_index(index)); !ok) return ok;
  }
  if (auto ok = replay_journal(); !ok) return ok;
  for (const DataClass which : kDataClasses) {
    if (!state_.horizons[which].is_expiring) continue;
    if (auto ok = finish_expiry(which); !ok) return ok;
  }
  publish();
  return publish_damage();
}

Result<void> StoreWriter::recover_volumes() {
  const SensorId last_sensor{static_cast<std::uint32_t>(sensors_.size())};
  const WallTime recent{wall_now().ns - static_cast<std::int64_t>(kMaxSlices) * kSliceNs};
  for (const VolumeInfo& info : VolumeList(volumes_.list())) {
    const bool has_recent_events =
        info.period.which == DataClass::kResults && info.period.to > recent;
    if (!info.is_open && !has_recent_events) continue;
    const auto recovered = volumes_.with(info, [&](Volume& volume) {
      const Result<void> ok =
          info.is_open ? volume.roll_back(state_.last_chunk, last_sensor, seeds()) : Result<void>();
      return ok && has_recent_events ? volume.add_event_slices(recent, event_slices_) : ok;
    });
    if (auto ok = discard_if_corrupt(recovered); !ok) return ok;
  }
  return std::ranges::any_of(volumes_.list(), &VolumeInfo::is_open) ? commit() : Result<void>();
}

Result<void> StoreWriter::replay_journal() {
  const auto slices = catalogue().slices();
  if (!slices) return std::unexpected(slices.error());
  reading_slices_.restore(*slices);
  const auto sealed = catalogue().sealed_batch();
  if (!sealed) return std::unexpected(sealed.error());
  first_batch_ = last_batch_ = sealed_batch_ = *sealed;
  bool knows_all = true;
  const auto replayed = catalogue().visit_journal(sealed_batch_, [&](const JournalRow& row) {
    knows_all = std::ranges::all_of(row.readings, [this](const ReadingChange& each) {
      return index_of(each.sensor) < sensors_.size();
    });
    first_batch_ = last_batch_ = row.id;
    ReadingBatch batch = row.readings;
    if (knows_all) add_to_tails(batch);
    return knows_all;
  });
  if (knows_all) return replayed;
  return make_error(Errc::kCorrupt, "the sensor store's journal refers to an unknown sensor");
}

// ---- writing

void StoreWriter::declare(SensorId sensor, const SensorInfo& info) {
  if (index_of(sensor) >= sensors_.size()) {
    sensors_.resize(sensor.value);
    const std::lock_guard lock(shared_->mutex);
    shared_->sensors.resize(sensor.value);
  }
  Sensor& entry = at(sensor);
  if (entry.row.info == info) return;
  entry.row.info = info;
  entry.seed = digest_seed(info.name);
  entry.which = class_of(info);
  unsaved_sensors_.insert(sensor);
}

Result<void> StoreWriter::write(std::span<const Change> changes) {
  std::vector<const EventChange*> events;
  for (const Change& change : changes) {
    if (const auto* const declared = std::get_if<DeclareChange>(&change)) {
      declare(declared->sensor, declared->info);
    } else if (const auto* const event = std::get_if<EventChange>(&change)) {
      events.push_back(event);
    }
  }
  begin(StoreWork::kAppending);
  if (!unsaved_sensors_.empty()) {
    if (auto ok = catalogue().transaction([this] { return save({}); }); !ok) return ok;
  }
  const auto hours = hours_affected_by(changes);
  if (auto ok = hours ? mark_changed(*hours) : status_of(hours); !ok) return ok;
  if (auto ok = write_events(events); !ok) return ok;
  std::vector<JournalRow> rows;
  for (const Change& change : changes) {
    const auto* const batch = std::get_if<ReadingBatch>(&change);
    if (batch == nullptr) continue;
    auto taken = take(*batch);
    if (!taken) return std::unexpected(taken.error());
    if (!taken->empty()) rows.push_back({++last_batch_, std::move(*taken)});
  }
  if (!rows.empty() || !is_state_saved_) {
    const auto written = catalogue().transaction([&]() -> Result<void> {
      for (const JournalRow& row : rows) {
        if (auto ok = catalogue().append(row); !ok) return ok;
      }
      return save({});
    });
    if (!written) return written;
  }
  for (const Change& change : changes) {
    const auto* const progress = std::get_if<ProgressChange>(&change);
    if (progress == nullptr) continue;
    const std::lock_guard lock(shared_->mutex);
    for (const auto& [sensor, each] : progress->progress) {
      SensorState& state = shared_->sensors.at(index_of(sensor)).state;
      state.progress = each;
      if (each.newest) state.newest = each.newest;
    }
  }
  settle_changes();
  protect_hours(changes);
  Result<void> done;
  if (pending_readings_ >= max_pending() || last_batch_ - sealed_batch_ >= kMaxPendingBatches) {
    done = seal();
    if (done) done = apply_limits();
  }
  begin(StoreWork::kNothing);
  return done;
}

/// Returns the hours whose run statistics the changes may outdate.
Result<std::set<std::int64_t>> StoreWriter::hours_affected_by(std::span<const Change> changes) {
  std::set<std::int64_t> hours;
  std::int64_t previous = -1;
  std::set<std::pair<std::int64_t, std::int64_t>> long_gaps;
  for (const Change& change : changes) {
    if (const auto* const batch = std::get_if<ReadingBatch>(&change)) {
      for (const auto& [sensor, reading] : *batch) {
        const std::int64_t hour = hour_of(reading.time);
        if (hour == previous || at(sensor).which != DataClass::kReadings) continue;
        hours.insert(previous = hour);
      }
    } else if (const auto* const added = std::get_if<EventChange>(&change)) {
      const Event& event = added->event;
      if (event.kind != kRunRecord && event.kind != EventKind::kGap) continue;
      hours.insert(hour_of(event.from));
      if (event.kind == EventKind::kGap && hour_of(event.to) > hour_of(event.from)) {
        long_gaps.emplace(hour_of(event.from), hour_of(event.to));
      }
    }
  }
  for (const auto& [first, last] : long_gaps) {
    // A run that starts within the gap is among the results of its hour.
    const auto within = hours_in({first, static_cast<std::size_t>(last - first)});
    if (!within) return std::unexpected(within.error());
    for (const auto& [hour, digest] : within->results) {
      if (hour > first && hour <= last) hours.insert(hour);
    }
  }
  return hours;
}

void StoreWriter::protect_hours(std::span<const Change> changes) {
  std::int64_t previous = -1;
  for (const Change& change : changes) {
    if (const auto* const batch = std::get_if<ReadingBatch>(&change)) {
      for (const auto& [sensor, reading] : *batch) {
        const std::int64_t hour = hour_of(reading.time);
        if (hour == previous || at(sensor).which != DataClass::kReadings) continue;
        protected_hours_.try_emplace(previous = hour, last_change_);
      }
    } else if (const auto* const added = std::get_if<EventChange>(&change)) {
      const Event& event = added->event;
      if (event.kind != kRunRecord || !protected_hours_.contains(hour_of(event.to))) continue;
      protected_hours_.try_emplace(hour_of(event.from), last_change_);
    }
  }
}

Result<void> StoreWriter::mark_changed(const std::set<std::int64_t>& hours) {
  ChangedHours& changed = shared_->changed_hours;
  const auto is_new = [&changed](std::int64_t hour) { return !changed.contains(hour); };
  if (std::ranges::any_of(hours, is_new)) {
    const auto marked = catalogue().transaction([&]() -> Result<void> {
      for (const std::int64_t hour : hours) {
        if (auto ok = is_new(hour) ? catalogue().set_changed(hour, true) : Result<void>(); !ok)
          return ok;
      }
      return {};
    });
    if (!marked) return marked;
  }
  ++last_change_;
  const std::lock_guard lock(shared_->mutex);
  for (const std::int64_t hour : hours) changed[hour] = last_change_;
  unsettled_hours_.insert(hours.begin(), hours.end());
  return {};
}

void StoreWriter::settle_changes() {
  if (unsettled_hours_.empty()) return;
  ++last_change_;
  const std::lock_guard lock(shared_->mutex);
  for (const std::int64_t hour : std::exchange(unsettled_hours_, {})) {
    shared_->changed_hours[hour] = last_change_;
  }
}

Result<void> StoreWriter::mark_summarized(std::int64_t hour, std::uint64_t change) {
  const auto found = shared_->changed_hours.find(hour);
  if (found == shared_->changed_hours.end()) return {};
  const auto first = protected_hours_.find(hour);
  if (first != protected_hours_.end() && first->second <= change) protected_hours_.erase(first);
  // The next reading protects the hour again, so a limit that cuts into it must be applied now.
  if (found->second != change)
    return shared_->waits_for_statistics ? apply_limits() : Result<void>();
  if (auto ok = catalogue().set_changed(hour, false); !ok) return ok;
  const std::lock_guard lock(shared_->mutex);
  shared_->changed_hours.erase(found);
  return {};
}

/// Accounts for data that arrives too late to be kept, as if it had expired.
void StoreWriter::reject(DataClass which, WallTime time, const HourDigest& digest) {
  Horizon& horizon = state_.horizons[which];
  horizon.expired_sum += digest.sum;
  is_state_saved_ = false;
  if (time < horizon.complete_from) return;
  horizon.complete_from = accepts_from(which);
  publish();
}

Result<void> StoreWriter::write_events(std::span<const EventChange* const> events) {
  const WallTime earliest = accepts_from(DataClass::kResults);
  std::map<Period, std::vector<const EventChange*>> by_period;
  std::set<Period> periods;
  for (const EventChange* const change : events) {
    const Event& event = change->event;
    if (event.to < earliest) {
      reject(DataClass::kResults, event.to, digest_of(event));
      continue;
    }
    by_period[*periods.insert(Period::month_of(event.from)).first].push_back(change);
  }
  const auto has_changed = volumes_.prepare(periods);
  if (!has_changed) return std::unexpected(has_changed.error());
  if (*has_changed) publish();
  for (const auto& entry : by_period) {
    const auto added = volumes_.with(*volumes_.find(entry.first),
                                     [&entry](Volume& volume) { return volume.add(entry.second); });
    if (!added) return std::unexpected(added.error());
    for (const Event* const event : *added) event_slices_.add(event->from, digest_of(*event));
    if (auto ok = volumes_.count_events(entry.first, *added); !ok) return ok;
  }
  return {};
}

/// Makes the batch's new readings visible, and returns them.
Result<ReadingBatch> StoreWriter::take(const ReadingBatch& batch) {
  const PerClass<WallTime> earliest{accepts_from(DataClass::kReadings),
                                    accepts_from(DataClass::kResults)};
  ReadingBatch fresh;
  fresh.reserve(batch.size());
  for (const ReadingChange& change : batch) {
    const Sensor& sensor = at(change.sensor);
    const WallTime time = change.reading.time;
    if (time < earliest[sensor.which]) {
      reject(sensor.which, time, digest_of(sensor.seed, change.reading));
      continue;
    }
    const bool is_after_chunks = !sensor.row.newest || sensor.row.newest->time < time;
    const auto is_new = is_after_chunks ? true : is_vacant({change.sensor, time, time});
    if (!is_new) return std::unexpected(is_new.error());
    if (*is_new) {
      fresh.push_back(change);
    } else {
      const std::lock_guard lock(shared_->mutex);
      ++shared_->sensors[index_of(change.sensor)].state.duplicates;
    }
  }
  add_to_tails(fresh);
  return fresh;
}

/// Adds the readings to the tails, and removes those from the batch that the tails already have.
void StoreWriter::add_to_tails(ReadingBatch& batch) {
  const WallTime present{wall_now().ns + limits::kAheadNs};
  SeriesBySensor late;
  const auto add = [&](SharedSensor& shared, const ReadingChange& change) {
    const Reading& reading = change.reading;
    Tail& tail = shared.tail;
    if (tail.ends_before(reading.time)) {
      if (tail.empty()) ++pending_sensors_;
      tail.append(reading);
      return true;
    }
    if (tail.overlaps(reading.time, reading.time)) return false;
    std::vector<Reading>& others = late[change.sensor];
    if (holds(others, reading.time)) return false;
    others.insert(std::ranges::upper_bound(others, reading.time, {}, &Reading::time), reading);
    return true;
  };
  const std::lock_guard lock(shared_->mutex);
  std::size_t kept = 0;
  for (const ReadingChange& change : batch) {
    SharedSensor& shared = shared_->sensors[index_of(change.sensor)];
    if (!add(shared, change)) {
      ++shared.state.duplicates;
      continue;
    }
    note_reading(change.sensor, change.reading, present);
    batch[kept++] = change;
  }
  batch.resize(kept);
  for (const auto& [sensor, readings] : late)
    shared_->sensors[index_of(sensor)].tail.merge(readings);
}

/// Counts a new pending reading. Requires: the lock is held.
void StoreWriter::note_reading(SensorId id, const Reading& reading, WallTime present) {
  Sensor& sensor = sensors_[index_of(id)];
  SensorState& state = shared_->sensors[index_of(id)].state;
  const HourDigest digest = digest_of(sensor.seed, reading);
  pending_hours_[sensor.which][hour_of(reading.time)] += digest;
  reading_slices_.add(reading.time, digest);
  ++pending_readings_;
  ++state.readings;
  if (!reading.usable()) {
    ++state.bad;
    ++sensor.pending_bad;
  }
  state.time_error_max_ns = std::max(state.time_error_max_ns, reading.time_error_ns);
  if (is_newer(state, reading, present)) state.newest = reading;
}

// ---- committing

/// Writes the sensors and the state that have changed. Requires: a transaction is open.
Result<void> StoreWriter::save(const VolumeSet::Delta& delta) {
  for (const auto& [sensor, readings] : delta.readings) {
    if (readings == 0 || index_of(sensor) >= sensors_.size()) continue;
    at(sensor).row.readings += readings;
    unsaved_sensors_.insert(sensor);
  }
  for (const DataClass which : kDataClasses) {
    // Only a volume from a backup can be ahead of the catalogue.
    Horizon& horizon = state_.horizons[which];
    if (!is_recovered_ && horizon.complete_from < delta.expired_before[which]) {
      horizon.move_past_unknown_data(delta.expired_before[which]);
      is_state_saved_ = false;
    }
  }
  std::map<SensorId, const SensorRow*> rows;
  for (const SensorId sensor : std::exchange(unsaved_sensors_, {})) rows[sensor] = &at(sensor).row;
  if (auto ok = catalogue().save(rows); !ok) return ok;
  return std::exchange(is_state_saved_, true) ? Result<void>() : catalogue().save(state_);
}

Result<void> StoreWriter::commit(const Step& step) {
  begin(StoreWork::kCommitting);
  for (Sensor& sensor : sensors_) sensor.known = {};
  known_times_ = 0;
  return volumes_.commit([&](const VolumeSet::Delta& delta) {
    is_state_saved_ = false;
    const Result<void> done = step ? step() : Result<void>();
    return done ? save(delta) : done;
  });
}

void StoreWriter::publish(Tails tails) {
  auto volumes = std::make_shared<const VolumeList>(volumes_.list());
  const WallTime present{wall_now().ns + limits::kAheadNs};
  const std::lock_guard lock(shared_->mutex);
  shared_->volumes = std::move(volumes);
  shared_->withdrawn = state_.withdrawn;
  for (const DataClass which : kDataClasses) {
    shared_->complete_from[which] = complete_from(which);
    shared_->accepts_from[which] = accepts_from(which);
  }
  for (std::size_t index = 0; index < sensors_.size(); ++index) {
    Sensor& sensor = sensors_[index];
    auto& [state, tail] = shared_->sensors[index];
    if (tails == Tails::kClear) {
      tail = Tail();
      sensor.pending_bad = 0;
    }
    const SensorRow& row = sensor.row;
    state.readings = static_cast<std::uint64_t>(row.readings) + tail.size();
    state.bad = row.bad + sensor.pending_bad;
    state.time_error_max_ns = std::max(state.time_error_max_ns, row.max_time_error_ns);
    if (row.newest && is_newer(state, *row.newest, present)) state.newest = row.newest;
  }
}

// ---- digests

/// Returns at least the selected hours, and the next one if there is any.
Result<PerClass<HourDigests>> StoreWriter::hours_in(HourPage page) {
  PerClass<HourDigests> hours = pending_hours_;
  std::set<std::int64_t> first_hours;
  for (const VolumeInfo& info : volumes_.list()) {
    if (hour_of(info.period.to) - 1 <= page.after) continue;
    if (first_hours.size() > page.limit && hour_of(info.period.from) > *first_hours.rbegin()) break;
    const auto own = volumes_.hours_of(info);
    if (!own) return std::unexpected(own.error());
    add_hours(hours[info.period.which], *own);
    for (auto each = own->upper_bound(page.after); each != own->end(); ++each) {
      first_hours.insert(each->first);
      if (first_hours.size() - 1 > page.limit) first_hours.erase(std::prev(first_hours.end()));
    }
  }
  return hours;
}

Result<void> StoreWriter::sync() {
  if (!options_.on_sync) return catalogue().sync();
  const WallTime now{Duration(std::chrono::system_clock::now().time_since_epoch()).count()};
  const auto store = catalogue().store_id();
  const auto point = store ? catalogue().add_sync_point(now) : std::unexpected(store.error());
  if (!point) return std::unexpected(point.error());
  if (auto ok = catalogue().sync(); !ok) return ok;
  options_.on_sync({*store, point->first, now, point->second});
  return {};
}

Result<StoreDigest> StoreWriter::digest(HourPage page) {
  if (auto ok = sync(); !ok) return std::unexpected(ok.error());
  if (auto ok = check_suspects(); !ok) return std::unexpected(ok.error());
  const auto hours = hours_in(page);
  if (!hours) return std::unexpected(hours.error());
  StoreDigest digest = page_of(*hours, page);
  if (!digest.hours.empty()) digest.recent = {reading_slices_.sums(), event_slices_.sums()};
  for (const DataClass which : kDataClasses) digest.usage[which] = usage(which);
  for (const Damage& damage : shared_->damage) {
    digest.damaged_from =
        std::min(damage.range.from, digest.damaged_from.value_or(damage.range.from));
    digest.last_damage = damage.id;
  }
  return digest;
}

}  // namespace cohort::sensors
