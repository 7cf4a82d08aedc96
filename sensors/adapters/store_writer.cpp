#include "sensors/adapters/store_writer.h"

#include <algorithm>
#include <iterator>
#include <ranges>
#include <utility>

#include "platform/base/assert.h"

namespace cohort::sensors {

namespace {

constexpr std::int64_t kVolumes = 10;
/// A file is closed early if it has at least this part of what it may have.
constexpr std::int64_t kWorthAFile = 10;

std::int64_t readings_in(const std::map<SensorId, Stored>& stored) {
  std::int64_t readings = 0;
  for (const auto& [sensor, held] : stored) readings += static_cast<std::int64_t>(held.readings);
  return readings;
}

bool holds(const std::vector<Reading>& readings, WallTime time) {
  if (readings.empty() || readings.back().time < time) return false;
  return std::ranges::binary_search(readings, time, {}, &Reading::time);
}

/// By time, unless it is known which one came last. What is dated ahead is not believed.
bool is_newer(const SensorState& state, const Reading& reading) {
  if (state.progress && state.progress->newest) return false;
  if (!state.newest) return true;
  const WallTime present = latest_plausible();
  const bool was_ahead = state.newest->time > present;
  const bool is_ahead = reading.time > present;
  return was_ahead == is_ahead ? state.newest->time < reading.time : was_ahead;
}

}  // namespace

Result<StoreWriter> StoreWriter::open(const std::filesystem::path& path, const StoreSize& size) {
  auto catalogue = Catalogue::open(path);
  if (!catalogue) return std::unexpected(catalogue.error());
  auto volumes = catalogue->volumes();
  if (!volumes) return std::unexpected(volumes.error());
  if (volumes->empty()) {
    const auto first = catalogue->add_volume();
    if (!first) return std::unexpected(first.error());
    volumes->push_back(*first);
  }
  auto volume = Volume::open(catalogue->path_of(volumes->back()));
  if (!volume) return std::unexpected(volume.error());
  StoreWriter writer(std::move(*catalogue), std::move(*volume), size);
  if (auto loaded = writer.load(*volumes); !loaded) return std::unexpected(loaded.error());
  return writer;
}

Result<void> StoreWriter::load(const std::vector<std::int64_t>& volumes) {
  auto states = catalogue_.sensors();
  if (!states) return std::unexpected(states.error());
  states_ = std::move(*states);
  number_ = volumes.back();
  for (const std::int64_t number : volumes) {
    if (number == number_) break;
    auto volume = Volume::open(catalogue_.path_of(number));
    if (!volume) return std::unexpected(volume.error());
    auto stored = volume->stored();
    if (!stored) return std::unexpected(stored.error());
    count(*stored);
    auto hours = volume->hours(states_, slices_);
    if (!hours) return std::unexpected(hours.error());
    if (auto ok = find_places(number, *volume); !ok) return ok;
    full_.push_back({number, std::move(*volume), std::move(*stored), std::move(*hours)});
  }
  const auto stored = volume_.stored();
  if (!stored) return std::unexpected(stored.error());
  count(*stored);
  in_volume_ = readings_in(*stored);
  if (auto ok = find_places(number_, volume_); !ok) return ok;
  auto hours = volume_.hours(states_, slices_);
  if (!hours) return std::unexpected(hours.error());
  hours_ = std::move(*hours);
  if (auto ok = load_newest(); !ok) return ok;
  auto tails = volume_.replay();
  if (!tails) return std::unexpected(tails.error());
  for (auto& [sensor, tail] : *tails) {
    for (const Reading& reading : tail) {
      if (const auto taken = take({sensor, reading}); !taken) {
        return std::unexpected(taken.error());
      }
    }
    publish_staged();
    tail = std::vector<Reading>();
  }
  return {};
}

Result<void> StoreWriter::find_places(std::int64_t number, const Volume& volume) {
  auto places = volume.places();
  if (!places) return std::unexpected(places.error());
  places_[number] = std::move(*places);
  return {};
}

void StoreWriter::count(const std::map<SensorId, Stored>& stored) {
  for (const auto& [sensor, held] : stored) {
    SensorState& state = states_[sensor];
    state.readings += held.readings;
    state.bad += held.bad;
    state.time_error_max_ns = std::max(state.time_error_max_ns, held.time_error_max_ns);
    WallTime& last = sealed_to_[sensor];
    last = std::max(last, held.last);
  }
}

/// What is dated ahead is a sensor's newest reading only if it has no other.
Result<void> StoreWriter::load_newest() {
  const WallTime present = latest_plausible();
  for (const auto& [sensor, last] : sealed_to_) {
    auto newest = newest_until(sensor, present);
    if (newest && !*newest) newest = newest_until(sensor, last);
    if (!newest) return std::unexpected(newest.error());
    if (*newest) states_[sensor].newest = **newest;
  }
  return {};
}

/// Of those in chunks, by time.
Result<std::optional<Reading>> StoreWriter::newest_until(SensorId sensor, WallTime until) {
  std::optional<Reading> newest;
  for (const auto& [volume, places] : places_ | std::views::reverse) {
    const auto own = places.find(sensor);
    if (own == places.end()) continue;
    for (const ChunkPlace& place : own->second | std::views::reverse) {
      if (place.first > until || (newest && place.last <= newest->time)) continue;
      if (auto read = read_chunk(volume, place.id); !read) return std::unexpected(read.error());
      const auto later = std::ranges::upper_bound(read_.readings, until, {}, &Reading::time);
      if (later == read_.readings.begin()) continue;
      const Reading& last = *std::prev(later);
      if (!newest || newest->time < last.time) newest = last;
    }
  }
  return newest;
}

std::vector<std::int64_t> StoreWriter::volumes() const {
  std::vector<std::int64_t> volumes;
  for (const Full& full : full_) volumes.push_back(full.number);
  volumes.push_back(number_);
  return volumes;
}

void StoreWriter::update_states(const Change& change, Written& written) {
  if (const auto* const declared = std::get_if<DeclareChange>(&change)) {
    states_[declared->sensor].info = declared->info;
    written.changed.push_back(declared->sensor);
  } else if (const auto* const progress = std::get_if<ProgressChange>(&change)) {
    for (const auto& [sensor, each] : progress->progress) {
      SensorState& state = states_.at(sensor);
      state.progress = each;
      if (each.newest) state.newest = each.newest;
      written.changed.push_back(sensor);
    }
  }
}

Result<Written> StoreWriter::write(const std::vector<Change>& batch) {
  std::vector<Change> others;
  std::vector<ReadingChange> added;
  Written written;
  for (const Change& change : batch) {
    const auto* const reading = std::get_if<ReadingChange>(&change);
    if (reading == nullptr) {
      if (!std::holds_alternative<ProgressChange>(change)) others.push_back(change);
      update_states(change, written);
      continue;
    }
    const auto taken = take(*reading);
    if (!taken) return std::unexpected(taken.error());
    if (*taken) added.push_back(*reading);
    written.changed.push_back(reading->sensor);
  }
  if (auto ok = catalogue_.apply(others); !ok) return std::unexpected(ok.error());
  begin(StoreWork::kAppending);
  if (auto ok = volume_.append(added); !ok) return std::unexpected(ok.error());
  publish_staged();
  if (is_full()) {
    begin(StoreWork::kSealing);
    if (auto ok = seal(); !ok) return std::unexpected(ok.error());
  }
  if (const auto* const last =
          batch.empty() ? nullptr : std::get_if<WithdrawChange>(&batch.back())) {
    if (auto ok = withdraw(last->withdrawal); !ok) return std::unexpected(ok.error());
  }
  if (std::exchange(has_recounted_, false)) {
    for (const auto& [sensor, state] : states_) written.changed.push_back(sensor);
  }
  std::ranges::sort(written.changed);
  written.changed.erase(std::ranges::unique(written.changed).begin(), written.changed.end());
  begin(StoreWork::kNothing);
  return written;
}

void StoreWriter::publish_staged() {
  const std::lock_guard lock(tails_->mutex);
  for (const auto& [sensor, readings] : std::exchange(staged_, {})) {
    if (readings.empty()) continue;
    std::vector<Reading>& tail = tails_->readings[sensor];
    // All tails grow at the same time, so doubling them could waste half of the store's memory.
    const std::size_t size = tail.size() + readings.size();
    if (size > tail.capacity()) tail.reserve(size + (size / 4));
    for (const Reading& reading : readings) {
      const bool is_last = tail.empty() || tail.back().time < reading.time;
      tail.insert(
          is_last ? tail.end() : std::ranges::upper_bound(tail, reading.time, {}, &Reading::time),
          reading);
    }
    max_tail_size_ = std::max(max_tail_size_, size);
  }
}

/// Stages a reading and updates its sensor's state. Returns false if its time is already taken.
Result<bool> StoreWriter::take(const ReadingChange& change) {
  const Reading& reading = change.reading;
  const auto found = states_.find(change.sensor);
  COHORT_ASSERT(found != states_.end(), "the sensor must have been declared");
  SensorState& state = found->second;
  std::vector<Reading>& staged = staged_[change.sensor];
  const auto place = std::ranges::lower_bound(staged, reading.time, {}, &Reading::time);
  const auto tail = tails_->readings.find(change.sensor);
  bool is_taken = (place != staged.end() && place->time == reading.time) ||
                  (tail != tails_->readings.end() && holds(tail->second, reading.time));
  const auto sealed_to = sealed_to_.find(change.sensor);
  if (!is_taken && sealed_to != sealed_to_.end() && reading.time <= sealed_to->second) {
    const auto stored = is_in_chunks(change.sensor, reading.time);
    if (!stored) return stored;
    is_taken = *stored;
  }
  if (is_taken) {
    ++state.duplicates;
    return false;
  }
  staged.insert(place, reading);
  ++in_tails_;
  const HourDigest digest = digest_of(state.info.name, reading);
  hours_[hour_of(reading.time)] += digest;
  slices_.add(reading.time, digest);
  ++state.readings;
  if (!reading.usable()) ++state.bad;
  state.time_error_max_ns = std::max(state.time_error_max_ns, reading.time_error_ns);
  if (is_newer(state, reading)) state.newest = reading;
  return true;
}

Result<bool> StoreWriter::is_in_chunks(SensorId sensor, WallTime time) {
  for (const auto& [volume, places] : places_) {
    const auto own = places.find(sensor);
    if (own == places.end()) continue;
    for (const ChunkPlace& place : own->second) {
      if (time < place.first || time > place.last) continue;
      if (auto read = read_chunk(volume, place.id); !read) return std::unexpected(read.error());
      if (holds(read_.readings, time)) return true;
    }
  }
  return false;
}

/// Reads the chunk into read_, which is reused because missing readings come in order of time.
Result<void> StoreWriter::read_chunk(std::int64_t volume, std::int64_t chunk) {
  if (read_.volume == volume && read_.chunk == chunk) return {};
  const auto full = std::ranges::find(full_, volume, &Full::number);
  auto readings = (full == full_.end() ? volume_ : full->volume).read(chunk);
  if (!readings && readings.error().code != Errc::kCorrupt) {
    return std::unexpected(readings.error());
  }
  // A damaged one counts as empty.
  read_ = {volume, chunk, readings ? std::move(*readings) : std::vector<Reading>()};
  return {};
}

bool StoreWriter::is_full() const {
  if (begins_early_ && in_tails_ > 0) return true;
  return max_tail_size_ >= size_.sealed_at || in_tails_ >= size_.readings_kept / kVolumes;
}

Result<void> StoreWriter::seal() {
  if (auto ok = volume_.seal(tails_->readings); !ok) return ok;
  if (auto ok = find_places(number_, volume_); !ok) return ok;
  if (auto ok = catalogue_.keep_duplicates(states_); !ok) return ok;
  for (const auto& [sensor, tail] : tails_->readings) {
    WallTime& last = sealed_to_[sensor];
    last = std::max(last, tail.back().time);
  }
  {
    const std::lock_guard lock(tails_->mutex);
    tails_->readings.clear();
  }
  max_tail_size_ = 0;
  in_volume_ += std::exchange(in_tails_, 0);
  const bool begins_early = std::exchange(begins_early_, false);
  if (in_volume_ < size_.readings_kept / kVolumes && !begins_early) return {};
  if (auto ok = begin_volume(); !ok) return ok;
  while (kept() > size_.readings_kept && !full_.empty()) {
    if (auto ok = drop_oldest(); !ok) return ok;
  }
  return {};
}

Result<void> StoreWriter::begin_volume() {
  begin(StoreWork::kBeginningFile);
  auto stored = volume_.stored();
  if (!stored) return std::unexpected(stored.error());
  const auto number = catalogue_.add_volume();
  if (!number) return std::unexpected(number.error());
  auto next = Volume::open(catalogue_.path_of(*number));
  if (!next) return std::unexpected(next.error());
  begin(StoreWork::kCheckpointing);
  // Forwarders have read past the file before this one, so its order is no longer needed.
  if (!full_.empty()) {
    if (auto ok = full_.back().volume.forget_order(); !ok) return ok;
    full_.back().volume.shrink();
  }
  volume_.shrink();
  full_.push_back({std::exchange(number_, *number), std::exchange(volume_, std::move(*next)),
                   std::move(*stored), std::exchange(hours_, {})});
  in_volume_ = 0;
  return {};
}

Result<void> StoreWriter::give_up_oldest() {
  if (full_.empty()) {
    begins_early_ = in_volume_ + in_tails_ >= size_.readings_kept / kVolumes / kWorthAFile;
    return {};
  }
  if (auto ok = leave_gaps(full_.front().number); !ok) return ok;
  return drop_oldest();
}

Result<void> StoreWriter::leave_gaps(std::int64_t volume) {
  std::vector<Change> gaps;
  for (const auto& [sensor, places] : places_[volume]) {
    if (places.empty()) continue;
    Event gap{places.front().first, places.front().last, EventKind::kGap};
    for (const ChunkPlace& place : places) {
      gap.from = std::min(gap.from, place.first);
      gap.to = std::max(gap.to, place.last);
    }
    const SensorInfo& info = states_.at(sensor).info;
    gap.station = info.station;
    gap.sensor = info.name;
    gap.text = "readings deleted to free disk space";
    gaps.emplace_back(EventChange{sensor, std::move(gap)});
  }
  return catalogue_.apply(gaps);
}

Result<void> StoreWriter::drop_oldest() {
  Full oldest = std::move(full_.front());
  full_.erase(full_.begin());
  places_.erase(oldest.number);
  has_recounted_ = true;
  for (const auto& [sensor, held] : oldest.stored) states_.at(sensor).readings -= held.readings;
  return catalogue_.drop_volume(oldest.number, oldest.stored);
}

StoreDigest StoreWriter::digest() const {
  StoreDigest digest{catalogue_.event_hours(), catalogue_.kept_from()};
  const auto add = [&digest](const HourDigests& hours) {
    for (const auto& [hour, each] : hours) digest.hours[hour] += each;
  };
  for (const Full& full : full_) add(full.hours);
  add(hours_);
  digest.recent = {slices_.sums(), catalogue_.event_slices()};
  return digest;
}

std::int64_t StoreWriter::kept() const {
  std::int64_t total = 0;
  for (const auto& [sensor, state] : states_) total += static_cast<std::int64_t>(state.readings);
  return total;
}

}  // namespace cohort::sensors
