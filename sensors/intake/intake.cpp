#include "sensors/intake/intake.h"

#include <algorithm>

#include "platform/base/feature_table.h"
#include "sensors/catalogue/replicated_texts.h"

namespace cohort::sensors {

namespace {

constexpr std::size_t kRefreshedPerBatch = 16;

Event view_change(WallTime from, std::string text) {
  Event event{from, from, EventKind::kViewChange};
  event.who = "sensors";
  event.text = std::move(text);
  return event;
}

}  // namespace

Intake::Intake(Store& store) : store_(store), ids_(store.sensors()) {
  std::vector<SensorState> states;
  states.reserve(ids_.size());
  for (const auto& [name, id] : ids_) states.push_back(store_.state(id));
  // The store also lists removed sensors, which must not displace sensors that have readings.
  std::ranges::partition(states, [](const SensorState& state) { return state.readings > 0; });
  states.resize(std::min(states.size(), limits::kSensors));
  for (const SensorState& state : states) {
    Stream& stream = streams_[state.info.name];
    stream.info = state.info;
    sensors_by_station_[state.info.station].insert(state.info.name);
    if (state.newest) stream.newest = state.newest->time;
    stream.interrupted = format_text<wording::kStoreDown>(level_);
  }
}

void Intake::use_revised_texts() {
  if (level_ == feature::kRevisedTexts.level) return;
  level_ = feature::kRevisedTexts.level;
  const auto revise = [](std::string& text) { text = clipped_reason(revise_pending_text(text)); };
  for (Event& event : views_) revise(event.text);
  for (auto& [name, station] : stations_) revise(station.halted);
  for (auto& [name, stream] : streams_) revise(stream.interrupted);
}

std::size_t Intake::max_sensors() const {
  // After a restart, the store can show the level before any member has announced it.
  const bool is_large =
      FeatureSet(level_).has(feature::kManySensors) || streams_.size() > limits::kMaxLegacySensors;
  return is_large ? limits::kSensors : limits::kMaxLegacySensors;
}

void Intake::add_stations(const std::vector<std::string>& stations) {
  const std::size_t max_stations =
      FeatureSet(level_).has(feature::kManySensors) ? limits::kStations : limits::kMaxLegacySensors;
  for (const std::string& station : stations) {
    if (shares_.size() < max_stations) shares_.try_emplace(station);
  }
  share_out(shares_, members_);
}

Result<void> Intake::take_view(const std::vector<ProcessId>& members) {
  if (members_.empty() && members.size() == 1) whole_.insert(members.front());
  for (const ProcessId member : members) {
    if (std::ranges::find(members_, member) != members_.end()) continue;
    views_.push_back(view_change(newest_batch_,
                                 format_text<wording::kMemberJoined>(level_, member.site().value)));
  }
  for (const ProcessId gone : members_) {
    if (std::ranges::find(members, gone) != members.end()) continue;
    const auto site = gone.site().value;
    views_.push_back(view_change(newest_batch_, format_text<wording::kMemberLeft>(level_, site)));
    whole_.erase(gone);
    for (const auto& [name, station] : stations_) {
      if (station.speaker == gone) halt(name, format_text<wording::kCollectorLeft>(level_, site));
    }
  }
  members_ = members;
  share_out(shares_, members_);
  return store_progress();
}

/// Ends the station's streams: the next readings follow after a gap.
void Intake::halt(const std::string& station, const std::string& reason) {
  changed_stations_.insert(station);
  Station& halted = stations_[station];
  halted.speaker = {};
  halted.halted = clipped_reason(reason);
  for (Stream* const stream : streams_of(station)) {
    if (stream->interrupted.empty()) stream->interrupted = halted.halted;
  }
}

Intake::Entries Intake::find_entries(const std::string& sensor) {
  if (const auto cached = entries_.find(sensor); cached != entries_.end()) return cached->second;
  const auto stream = streams_.find(sensor);
  const auto id = ids_.find(sensor);
  if (stream == streams_.end() || id == ids_.end()) return {};
  const auto station = stations_.find(stream->second.info.station);
  if (station == stations_.end()) return {&stream->second, nullptr, id->second};
  return entries_[sensor] = {&stream->second, &station->second, id->second};
}

std::vector<Intake::Stream*> Intake::streams_of(const std::string& station) {
  std::vector<Stream*> streams;
  for (const std::string& sensor : sensors_by_station_[station]) {
    const auto found = streams_.find(sensor);
    if (found != streams_.end() && found->second.info.station == station)
      streams.push_back(&found->second);
  }
  return streams;
}

void Intake::take_link(ProcessId from, const LinkChange& link, WallTime sent) {
  const auto share = shares_.find(link.station);
  changed_stations_.insert(link.station);
  Station& station = stations_[link.station];
  if (!link.is_up) {
    const bool is_silent = !station.speaker.valid() && share != shares_.end();
    if (station.speaker == from || (is_silent && share->second == from)) {
      halt(link.station, link.reason);
    }
    return;
  }
  if (share == shares_.end() || share->second != from) return;
  if (station.speaker.valid() && station.speaker != from) {
    halt(link.station, format_text<wording::kCollectorChanged>(level_));
  }
  station.speaker = from;
  last_sent_.clear();
  station.halted.clear();
  // Its streams were heard by the clock of another collector, which may have been wrong.
  for (Stream* const stream : streams_of(link.station)) {
    if (!stream->interrupted.empty()) stream->heard.ns = std::max<std::int64_t>(0, sent.ns - 1);
  }
}

Result<void> Intake::take(ProcessId from, const Batch& said) {
  const Batch batch = register_.stored(said);
  if (auto ok = tell_views(batch.sent); is_broken(ok)) return ok;
  newest_batch_ = batch.sent;
  follow_clock(from, batch.sent);
  for (const LinkChange& link : batch.links) take_link(from, link, batch.sent);
  for (const SensorInfo& info : batch.sensors) {
    if (auto ok = declare(info); is_broken(ok)) return ok;
  }
  for (const SensorReadings& all : batch.readings) {
    if (auto ok = store_readings(from, all, batch.sent); is_broken(ok)) return ok;
  }
  if (auto ok = store_clock_events(); is_broken(ok)) return ok;
  for (const Event& event : batch.events) {
    if (auto ok = store_.append_event(event); is_broken(ok)) return ok;
  }
  for (const auto& [name, mark] : batch.marks) {
    changed_stations_.insert(name);
    Station& station = stations_[name];
    // It goes back with the station's clock: what is dated behind it has not come yet.
    const WallTime least = follows_clocks_ ? WallTime{} : station.mark;
    if (station.speaker == from) station.mark = std::max(mark, least);
  }
  return store_progress();
}

/// The group changed between the newest batch before and the first one after.
Result<void> Intake::tell_views(WallTime now) {
  for (Event& event : std::exchange(views_, {})) {
    if (event.from == WallTime{} || event.from > now) event.from = now;
    event.to = now;
    if (auto ok = store_.append_event(event); !ok) return ok;
  }
  return {};
}

Result<void> Intake::declare(const SensorInfo& info) {
  const auto known = streams_.find(info.name);
  if (known == streams_.end() && streams_.size() >= max_sensors()) {
    return make_error(Errc::kLimit, "cannot add sensor '" + info.name +
                                        "': the plant has reached its sensor limit");
  }
  const auto id = store_.declare(info);
  if (!id) return std::unexpected(id.error());
  ids_[info.name] = *id;
  entries_.erase(info.name);
  sensors_by_station_[info.station].insert(info.name);
  changed_stations_.insert(info.station);
  last_sent_.clear();
  const bool is_new = known == streams_.end();
  Stream& stream = streams_[info.name];
  const std::string unit = std::exchange(stream.info, info).unit;
  if (is_new || unit == info.unit) return {};
  // The equipment changed the unit by itself. Stored readings are not converted.
  Event event{newest_batch_, newest_batch_, EventKind::kUnitChange};
  event.sensor = info.name;
  event.who = "equipment";
  event.text = format_text<wording::kEquipmentUnitChanged>(level_, info.unit, unit);
  stream.interrupted = clipped_reason(event.text);
  return store_.append_event(event);
}

// ---- what people change

Result<void> Intake::know(const SensorInfo& info) {
  return knows(info.name) ? Result<void>() : declare(info);
}

void Intake::interrupt(const std::string& sensor, const std::string& reason) {
  const auto stream = streams_.find(sensor);
  if (stream != streams_.end()) stream->second.interrupted = clipped_reason(reason);
}

Result<void> Intake::succeed(const SensorInfo& next, const std::string& sensor,
                             const std::string& reason) {
  if (auto ok = know(next); !ok) return ok;
  Stream& stream = streams_[next.name];
  const auto before = streams_.find(sensor);
  if (!stream.newest && before != streams_.end()) stream.newest = before->second.newest;
  stream.interrupted = clipped_reason(reason);
  return {};
}

Result<void> Intake::import(const Batch& batch) {
  std::map<std::string, std::string> stored_as;
  for (SensorInfo info : batch.sensors) {
    const std::string name = info.name;
    info.name = stored_as[name] = register_.stored_in(name, info.unit);
    if (auto ok = know(info); !ok) return ok;
    const std::string& unit = streams_.at(info.name).info.unit;
    if (unit == info.unit) continue;
    return make_error(Errc::kInvalidArgument,
                      "'" + name + "' is stored in " + unit + ", not in " + info.unit);
  }
  Result<void> outcome;
  for (const SensorReadings& all : batch.readings) {
    const auto name = stored_as.find(all.sensor);
    if (name == stored_as.end()) {
      return make_error(Errc::kInvalidArgument,
                        "'" + all.sensor + "' has no sensor description in the batch");
    }
    const SensorId sensor = ids_.at(name->second);
    for (const Reading& reading : all.readings) {
      const auto good = check_reading(reading);
      if (!good) return std::unexpected(good.error());
      const auto stored = store_.append(sensor, *good);
      if (!stored && stored.error().code == Errc::kLimit) ++counters_.dropped;
      if (is_broken(stored)) return stored;
      // The other readings are still stored, because other members may accept all of them.
      if (!stored && stored.error().code == Errc::kRefused) outcome = stored;
    }
  }
  return outcome;
}

void Intake::forget(const Withdrawal& withdrawal) {
  for (const ReadingRange& stretch : withdrawal.stretches) {
    const auto found = streams_.find(stretch.sensor);
    if (found == streams_.end()) continue;
    Stream& stream = found->second;
    changed_stations_.insert(stream.info.station);
    if (stream.newest && stretch.holds(*stream.newest)) stream.newest.reset();
    if (stream.last && stretch.holds(stream.last->time)) stream.last.reset();
  }
}

// ---- what is collected

Result<void> Intake::store_readings(ProcessId from, const SensorReadings& all, WallTime sent) {
  auto [stream, station, id] = find_entries(all.sensor);
  if (stream != nullptr && station == nullptr) station = &stations_[stream->info.station];
  if (stream == nullptr || station->speaker != from) {
    counters_.refused += all.readings.size();
    return {};
  }
  const std::int64_t since_ns = sent.ns - stream->heard.ns;
  const Source source{sent, since_ns == 0, since_ns};
  detect_silence(*stream, sent);
  for (const Reading& reading : all.readings) {
    const auto good = check_reading(reading);
    if (!good) continue;  // its collector has refused it
    if (auto ok = store_reading(*stream, id, *good, source); is_broken(ok)) {
      return ok;
    }
  }
  return {};
}

/// Readings count in the order in which they come, whatever their dates say: a station's clock may
/// have been ahead. Only a batch that comes again is no news.
Result<void> Intake::store_reading(Stream& stream, SensorId sensor, const Reading& reading,
                                   const Source& source) {
  const bool was_set_back = stream.newest && reading.time < *stream.newest;
  const bool is_late = was_set_back && (source.is_repeated || !follows_clocks_);
  if (is_late) ++counters_.late;
  if (!is_late) {
    if (stream.newest) detect_clock_jump(stream, reading.time);
    if (auto ok = put_gap(stream, sensor, reading.time, source); !ok) return ok;
    stream.newest = reading.time;
    stream.last = reading;
    changed_stations_.insert(stream.info.station);
  }
  auto stored = store_.append(sensor, reading);
  if (!stored && stored.error().code == Errc::kLimit) ++counters_.dropped;
  if (!stored && stored.error().code == Errc::kRefused)
    expired_stations_.insert(stream.info.station);
  if (is_broken(stored) || is_late) return stored;
  const auto crossing = limits_.look(stream.info.name, reading);
  const Result<void> told = crossing ? tell(*crossing, reading.time) : Result<void>();
  return is_broken(told) ? told : derive_from(stream.info.name, reading, source.sent);
}

/// Before a reading of that time: if some may be missing, since the one before.
Result<void> Intake::put_gap(Stream& stream, SensorId sensor, WallTime until,
                             const Source& source) {
  if (stream.interrupted.empty()) {
    learn_period(stream, until, source);
    return {};
  }
  const std::string reason = std::exchange(stream.interrupted, {});
  if (!stream.newest) return {};
  return store_.append_gap(sensor, {std::min(*stream.newest, until), until, reason});
}

// ---- what is derived

/// Computes the derived sensors of which every part has a new reading or is silent.
Result<void> Intake::derive_from(const std::string& sensor, const Reading& reading, WallTime sent) {
  for (const RegisteredSensor* const derived : register_.derived_from(sensor)) {
    const SensorInfo info = derived->stored(derived->scales.back());
    std::map<std::string, Reading>& fresh = fresh_[info.name];
    fresh[sensor] = reading;
    std::vector<std::optional<Reading>> parts;
    bool is_whole = true;
    for (const Derivation::Part& part : derived->derivation->parts) {
      const auto found = fresh.find(part.sensor);
      parts.push_back(found == fresh.end() ? std::nullopt : std::optional(found->second));
      is_whole = is_whole && (parts.back() || is_silent(part.sensor, sent));
    }
    if (!is_whole) continue;
    fresh_.erase(info.name);
    const auto good = check_reading(derive(*derived->derivation, parts));
    if (!good) continue;  // its parts are hours apart
    if (auto ok = know(info); !ok) return ok;
    auto stored = store_reading(streams_.at(info.name), ids_.at(info.name), *good, {sent, false});
    if (is_broken(stored)) return stored;
  }
  return {};
}

Result<void> Intake::set_limits(const std::string& sensor, const std::optional<Limits>& limits,
                                WallTime at) {
  const auto ended = limits ? limits_.set(sensor, *limits) : limits_.remove(sensor);
  return ended ? tell(*ended, at) : Result<void>();
}

Result<void> Intake::tell(const Crossing& crossing, WallTime at) {
  Event event{at, at, crossing.raises ? EventKind::kAlarm : EventKind::kAlarmCleared};
  event.sensor = crossing.sensor;
  event.who = "limits";
  event.text = to_text(crossing);
  event.value = crossing.reading.value;
  if (on_crossing) on_crossing(crossing);
  return store_.append_event(event);
}

void Intake::add_progress(const std::string& sensor, std::map<SensorId, Progress>& progress) {
  const auto [stream, station, id] = find_entries(sensor);
  if (station != nullptr) {
    progress[id] = {station->mark, station->halted, stream->last};
  } else if (stream != nullptr && stream->last) {  // a derived sensor
    progress[id] = {stream->last->time, {}, stream->last};
  }
}

Result<void> Intake::store_progress() {
  std::map<SensorId, Progress> progress;
  for (const std::string& station : std::exchange(changed_stations_, {})) {
    const auto sensors = sensors_by_station_.find(station);
    if (sensors == sensors_by_station_.end()) continue;
    for (const std::string& sensor : sensors->second) add_progress(sensor, progress);
  }
  // An overloaded store discards progress, so the unchanged sensors are also repeated in turn.
  auto next = streams_.upper_bound(last_refreshed_);
  for (auto left = std::min(kRefreshedPerBatch, streams_.size()); left > 0; --left, ++next) {
    if (next == streams_.end()) next = streams_.begin();
    last_refreshed_ = next->first;
    add_progress(next->first, progress);
  }
  return store_.append_progress(progress);
}

void Intake::set_whole(ProcessId member) {
  if (std::ranges::find(members_, member) != members_.end()) whole_.insert(member);
}

bool Intake::is_connected(const std::string& station) const {
  const auto found = stations_.find(station);
  return found != stations_.end() && found->second.speaker.valid();
}

ProcessId Intake::answers(ProcessId asker) const {
  ProcessId oldest;
  for (const ProcessId member : members_) {
    if (!is_whole(member)) continue;
    if (member.site() == asker.site()) return member;
    if (!oldest.valid()) oldest = member;
  }
  return oldest.valid() || members_.empty() ? oldest : members_.front();
}

}  // namespace cohort::sensors
