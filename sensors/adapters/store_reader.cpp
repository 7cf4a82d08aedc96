#include "sensors/adapters/store_reader.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

#include "sensors/runs/run_record.h"
#include "sensors/store/chunk_codec.h"

namespace cohort::sensors {

namespace {

/// Enough for the days of a lot, or for ten years of results.
constexpr std::size_t kOpenVolumesPerReader = 128;
/// Limit of SharedState::suspects. The writer's own scan finds any others.
constexpr std::size_t kMaxSuspects = 1'024;

void merge_readings(std::vector<Reading>& into, std::vector<Reading> more) {
  if (into.empty()) {
    into = std::move(more);
    return;
  }
  std::vector<Reading> both;
  both.reserve(into.size() + more.size());
  std::ranges::merge(into, more, std::back_inserter(both), {}, &Reading::time, &Reading::time);
  into = std::move(both);
}

/// Visits and removes the readings before `until`. Returns false if the visitor did.
bool hand_over(std::vector<Reading>& pending, const SensorRange& range, WallTime until,
               const Visitor& visitor) {
  auto at = pending.begin();
  for (; at != pending.end() && at->time < until && at->time <= range.to; ++at) {
    if (at->time >= range.from && !visitor(*at)) return false;
  }
  pending.erase(pending.begin(), at);
  return true;
}

void report(SharedState& shared, Suspect suspect) {
  const std::lock_guard lock(shared.mutex);
  const bool is_known = std::ranges::any_of(shared.suspects, [&suspect](const Suspect& known) {
    return known.volume == suspect.volume && known.chunk == suspect.chunk;
  });
  if (is_known) return;
  if (shared.suspects.size() < kMaxSuspects) return shared.suspects.push_back(suspect);
  // No answer may look complete, so the last entry now covers everything.
  shared.suspects.back().range = {{}, {}, {limits::kTimeNs}};
  shared.suspects.back().has_runs = true;
}

/// Handles an error of a volume. Returns success if the query can go on without the volume.
Result<void> skip_volume(SharedState& shared, const VolumeInfo& info, const Error& error) {
  {
    const std::lock_guard lock(shared.mutex);
    const VolumeList& current = *shared.volumes;
    if (std::ranges::find(current, info.id, &VolumeInfo::id) == current.end()) return {};
  }
  if (error.code != Errc::kCorrupt) return std::unexpected(error);
  report(shared, {info.id,
                  0,
                  {{}, info.period.from, std::max(info.period.to, info.last_event_end)},
                  info.period.which == DataClass::kResults});
  return {};
}

struct DamagedRanges {
  std::set<SensorRange> readings;
  std::set<SensorRange> runs;
};

/// Adds the ranges of corrupt data that `ranges` lacks.
void add_damaged_ranges(SharedState& shared, DamagedRanges& ranges) {
  const std::lock_guard lock(shared.mutex);
  for (const Damage& damage : shared.damage) {
    (damage.range.sensor.value == 0 ? ranges.runs : ranges.readings).insert(damage.range);
  }
  for (const Suspect& suspect : shared.suspects) {
    ranges.readings.insert(suspect.range);
    if (suspect.has_runs) ranges.runs.insert(suspect.range);
  }
}

/// Returns the gaps and records that stand for corrupt data.
std::vector<Event> damage_gaps(const DamagedRanges& ranges, std::optional<SensorId> only,
                               const std::vector<SensorInfo>& infos) {
  std::vector<Event> gaps;
  gaps.reserve(ranges.runs.size() + ranges.readings.size());
  for (const SensorRange& range : ranges.runs) {
    const WallTime to{std::min(range.to.ns, limits::kTimeNs)};
    gaps.push_back(loss_record({range.from, to, true}, to));
  }
  for (const SensorRange& range : ranges.readings) {
    const SensorId sensor = range.sensor.value != 0 ? range.sensor : only.value_or(SensorId());
    if (sensor.value == 0 || sensor != only.value_or(sensor)) continue;
    gaps.push_back(damage_gap(range, infos.at(index_of(sensor))));
  }
  return gaps;
}

}  // namespace

/// Lists a sensor's chunks and its tail by their start. A volume is opened only when the listing
/// reaches its period, so that a query that stops early stays cheap.
class StoreReader::Cursor {
 public:
  struct Part {
    ChunkPlace place;
    const VolumeInfo* info = nullptr;  ///< Null for the tail.
    std::shared_ptr<Volume> volume = nullptr;
  };

  Cursor(StoreReader& reader, SharedState& shared, const SensorRange& range, Volume::With with)
      : cache_(reader.cache_), shared_(shared), range_(range), with_(with) {
    const std::lock_guard lock(shared.mutex);
    volumes_ = shared.volumes;
    if (index_of(range.sensor) >= shared.sensors.size()) return;
    tail_ = shared.sensors[index_of(range.sensor)].tail.read(range.from, range.to);
    if (tail_.empty()) return;
    parts_.push_back({{0, tail_.front().time, tail_.back().time}});
  }

  /// Returns the next part, or nullopt at the end.
  Result<std::optional<Part>> next() {
    // This also loads every volume that could overlap the part, for is_overlapped().
    while (next_volume_ < volumes_->size() &&
           (parts_.empty() || (*volumes_)[next_volume_].period.from <= parts_.back().place.last)) {
      if (auto ok = load((*volumes_)[next_volume_++]); !ok) return std::unexpected(ok.error());
    }
    if (parts_.empty()) return std::nullopt;
    Part part = std::move(parts_.back());
    parts_.pop_back();
    return part;
  }

  /// Returns true if a later part starts within the one that next() has just returned.
  bool is_overlapped(const Part& part) const {
    return !parts_.empty() && parts_.back().place.first <= part.place.last;
  }

  /// Returns nullopt if the chunk has been deleted or is corrupt. Requires: it is not the tail.
  Result<std::optional<Chunk>> read(const Part& part) {
    auto stored = part.volume->read(part.place.id);
    if (!stored) {
      if (auto ok = skip_volume(shared_, *part.info, stored.error()); !ok) {
        return std::unexpected(ok.error());
      }
      return std::nullopt;
    }
    if (!*stored) return std::nullopt;
    return std::move((*stored)->chunk);
  }

  void report_corrupt(const Part& part) {
    const ChunkPlace& place = part.place;
    report(shared_, {part.info->id, place.id, {range_.sensor, place.first, place.last}});
  }

  /// Returns all of a part's readings, including any outside the range.
  Result<std::vector<Reading>> decode(const Part& part) {
    if (part.info == nullptr) return std::move(tail_);
    const auto chunk = read(part);
    if (!chunk) return std::unexpected(chunk.error());
    if (!*chunk) return std::vector<Reading>();
    auto readings = codec::decode_chunk((*chunk)->bytes);
    if (readings) return readings;
    report_corrupt(part);
    return std::vector<Reading>();
  }

 private:
  Result<void> load(const VolumeInfo& info) {
    if (info.last_chunk == 0 || !info.period.overlaps(range_.from, range_.to)) return {};
    const auto volume = cache_.open(info);
    if (!volume) return skip_volume(shared_, info, volume.error());
    const auto places = (*volume)->find(range_, with_);
    if (!places) return skip_volume(shared_, info, places.error());
    for (const ChunkPlace& place : *places) {
      if (place.id <= info.last_chunk) parts_.push_back({place, &info, *volume});
    }
    if (places->empty()) return {};
    std::ranges::sort(parts_, std::greater(), [](const Part& part) { return part.place.first; });
    return {};
  }

  VolumeCache& cache_;
  SharedState& shared_;
  SensorRange range_;
  Volume::With with_;
  std::shared_ptr<const VolumeList> volumes_;
  std::size_t next_volume_ = 0;
  std::vector<Reading> tail_;
  std::vector<Part> parts_;  ///< The next part is at the back.
};

StoreReader::StoreReader(std::filesystem::path folder)
    : cache_(std::move(folder), Volume::open_to_read, kOpenVolumesPerReader) {}

std::shared_ptr<const VolumeList> StoreReader::refresh(SharedState& shared) {
  std::unique_lock lock(shared.mutex);
  const bool has_changed = std::exchange(volumes_, shared.volumes) != shared.volumes;
  lock.unlock();
  if (has_changed) cache_.close_unlisted(*volumes_);
  return volumes_;
}

Result<void> StoreReader::visit(SharedState& shared, const SensorRange& range, const Offer& offer,
                                const Visitor& visitor) {
  Cursor cursor(*this, shared, range, offer ? Volume::With::kRuns : Volume::With::kPlaces);
  std::vector<Reading> pending;
  while (true) {
    const auto next = cursor.next();
    if (!next) return std::unexpected(next.error());
    if (!*next) break;
    const ChunkPlace& place = (*next)->place;
    if (!hand_over(pending, range, place.first, visitor)) return {};
    const bool is_alone = pending.empty() && place.first >= range.from && place.last <= range.to &&
                          !cursor.is_overlapped(**next);
    if (place.run && is_alone && offer(*place.run)) continue;
    auto readings = cursor.decode(**next);
    if (!readings) return std::unexpected(readings.error());
    merge_readings(pending, std::move(*readings));
  }
  hand_over(pending, range, WallTime{range.to.ns + 1}, visitor);
  return {};
}

Result<std::vector<Chunk>> StoreReader::read_chunks(SharedState& shared, const SensorRange& range,
                                                    DigestSeed seed) {
  Cursor cursor(*this, shared, range, Volume::With::kPlaces);
  std::vector<Chunk> chunks;
  while (true) {
    const auto next = cursor.next();
    if (!next) return std::unexpected(next.error());
    if (!*next) break;
    const Cursor::Part& part = **next;
    if (part.info != nullptr && part.place.first >= range.from && part.place.last <= range.to) {
      auto chunk = cursor.read(part);
      if (!chunk) return std::unexpected(chunk.error());
      if (!*chunk) continue;
      if ((*chunk)->header.count > 0 && codec::is_intact((*chunk)->bytes)) {
        chunks.push_back(std::move(**chunk));
      } else {
        cursor.report_corrupt(part);
      }
      continue;
    }
    auto readings = cursor.decode(part);
    if (!readings) return std::unexpected(readings.error());
    std::erase_if(*readings, [&range](const Reading& reading) {
      return reading.time < range.from || reading.time > range.to;
    });
    std::ranges::move(make_chunks(seed, *readings), std::back_inserter(chunks));
  }
  std::ranges::sort(chunks, {}, [](const Chunk& chunk) { return chunk.header.first; });
  return chunks;
}

Result<std::vector<Event>> StoreReader::events(SharedState& shared, WallTime from, WallTime to,
                                               const EventFilter& filter,
                                               std::optional<SensorId> sensor, std::size_t limit,
                                               const std::vector<SensorInfo>& infos) {
  std::vector<Event> found;
  std::uint32_t to_skip = filter.offset;
  const auto collect = [&](EventChange stored) {
    if (to_skip > 0) {
      --to_skip;
      return true;
    }
    if (stored.sensor && index_of(*stored.sensor) < infos.size()) {
      stored.event.sensor = infos[index_of(*stored.sensor)].name;
    }
    found.push_back(std::move(stored.event));
    return found.size() < limit;
  };
  // The writer may replace damage with a stored gap after its volume has been read here.
  DamagedRanges damaged;
  if (!filter.stored_only) add_damaged_ranges(shared, damaged);
  const auto volumes = refresh(shared);
  for (std::size_t i = 0; i < volumes->size() && found.size() < limit; ++i) {
    const VolumeInfo& info = (*volumes)[filter.newest_first ? volumes->size() - 1 - i : i];
    if (info.period.which != DataClass::kResults) continue;
    if (!info.period.overlaps(filter.min_start, to)) continue;
    if (!info.is_open && info.last_event_end < from) continue;
    const auto volume = cache_.open(info);
    const Result<bool> visited = volume ? (*volume)->visit_events(from, to, filter, sensor, collect)
                                        : std::unexpected(volume.error());
    if (visited) continue;
    if (auto ok = skip_volume(shared, info, visited.error()); !ok)
      return std::unexpected(ok.error());
  }
  if (filter.stored_only) return found;
  add_damaged_ranges(shared, damaged);
  for (Event& gap : damage_gaps(damaged, sensor, infos)) {
    if (gap.from > to || gap.to < from || !matches(gap, filter)) continue;
    const auto place = std::ranges::upper_bound(found, gap.from, {}, &Event::from);
    found.insert(place, std::move(gap));
  }
  if (found.size() > limit) found.resize(limit);
  return found;
}

}  // namespace cohort::sensors
