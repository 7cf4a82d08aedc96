#include "sensors/store/memory_store.h"

#include <algorithm>

#include "platform/base/assert.h"
#include "sensors/store/removal.h"
#include "sensors/store/retention.h"

namespace cohort::sensors {

Result<SensorId> MemoryStore::declare(const SensorInfo& info) {
  if (auto ok = check_info(info); !ok) return std::unexpected(ok.error());
  auto found = names_.find(info.name);
  if (found == names_.end()) {
    if (names_.size() >= kMaxStoredSensors) {
      return make_error(Errc::kLimit, "cannot add sensor '" + info.name +
                                          "': the plant has reached its limit of " +
                                          std::to_string(kMaxStoredSensors) + " sensors");
    }
    const SensorId id{static_cast<std::uint32_t>(names_.size() + 1)};
    found = names_.emplace(info.name, id).first;
  }
  histories_[found->second].state.info = info;
  return found->second;
}

Result<void> MemoryStore::append(SensorId sensor, const Reading& reading) {
  const auto found = histories_.find(sensor);
  COHORT_ASSERT(found != histories_.end(), "the sensor must have been declared");
  History& history = found->second;
  SensorState& state = history.state;
  if (!history.readings.emplace(reading.time, reading).second) {
    ++state.duplicates;
    return {};
  }
  if (!reading.usable()) ++state.bad;
  const bool is_told = state.progress && state.progress->newest;
  if (!state.newest || (!is_told && state.newest->time < reading.time)) state.newest = reading;
  state.time_error_max_ns = std::max(state.time_error_max_ns, reading.time_error_ns);
  if (history.readings.size() > kept_) {
    kept_from_ = std::max(kept_from_, WallTime{history.readings.begin()->first.ns + 1});
    history.readings.erase(history.readings.begin());
  }
  state.readings = history.readings.size();
  return {};
}

Result<void> MemoryStore::append_event(const Event& event) {
  const auto complete = completed(event, names_);
  if (!complete) return std::unexpected(complete.error());
  if (std::ranges::find(events_, *complete) != events_.end()) return {};
  events_.push_back(*complete);
  trim_events(complete->kind);
  return {};
}

/// The one that began first goes, so that it is the same one in every store.
void MemoryStore::trim_events(EventKind kind) {
  const Retention retention = retention_of(kind);
  if (std::ssize(events_) <= max_records(retention)) return;
  std::vector<const Event*> kept;
  for (const Event& event : events_) {
    if (retention_of(event.kind) == retention) kept.push_back(&event);
  }
  if (std::ssize(kept) <= max_records(retention)) return;
  const Event* const first = *std::ranges::min_element(kept, {}, &Event::from);
  kept_from_ = std::max(kept_from_, WallTime{first->from.ns + 1});
  events_.erase(events_.begin() + (first - events_.data()));
}

Result<void> MemoryStore::append_progress(const std::map<SensorId, Progress>& progress) {
  for (const auto& [sensor, each] : progress) {
    SensorState& state = histories_.at(sensor).state;
    state.progress = each;
    if (each.newest) state.newest = each.newest;
  }
  return {};
}

Result<void> MemoryStore::withdraw(const Withdrawal& withdrawal) {
  if (withdrawal.number <= withdrawn_) return {};
  withdrawn_ = withdrawal.number;
  for (const ReadingRange& stretch : withdrawal.stretches) {
    const auto sensor = names_.find(stretch.sensor);
    if (sensor == names_.end()) continue;
    History& history = histories_.at(sensor->second);
    auto& readings = history.readings;
    readings.erase(readings.lower_bound(stretch.from), readings.upper_bound(stretch.to));
    history.state.readings = readings.size();
    history.state.newest.reset();
    if (!readings.empty()) history.state.newest = readings.rbegin()->second;
  }
  return {};
}

std::future<Result<StoreDigest>> MemoryStore::digest() {
  StoreDigest digest;
  SliceRing readings;
  SliceRing events;
  const auto add = [&digest](SliceRing& slices, WallTime time, const HourDigest& one) {
    digest.hours[hour_of(time)] += one;
    slices.add(time, one);
  };
  for (const auto& [sensor, history] : histories_) {
    for (const auto& [time, reading] : history.readings) {
      add(readings, time, digest_of(history.state.info.name, reading));
    }
  }
  for (const Event& event : events_) add(events, event.from, digest_of(event));
  digest.recent = {readings.sums(), events.sums()};
  digest.kept_from = kept_from_;
  std::promise<Result<StoreDigest>> done;
  done.set_value(std::move(digest));
  return done.get_future();
}

const MemoryStore::History& MemoryStore::history(SensorId sensor) const {
  const auto found = histories_.find(sensor);
  COHORT_ASSERT(found != histories_.end(), "the sensor must have been declared");
  return found->second;
}

SensorState MemoryStore::state(SensorId sensor) const {
  return history(sensor).state;
}

Result<void> MemoryStore::visit_runs(SensorId sensor, WallTime from, WallTime to,
                                     const Offer& /*offer*/, const Visitor& visitor) const {
  const auto& readings = history(sensor).readings;
  for (auto at = readings.lower_bound(from); at != readings.end() && at->first <= to; ++at) {
    if (!visitor(at->second)) break;
  }
  return {};
}

Result<std::vector<Event>> MemoryStore::events(WallTime from, WallTime to,
                                               const EventFilter& filter, std::size_t limit) const {
  std::vector<Event> found;
  for (const Event& event : events_) {
    if (event.from > to || event.to < from || !matches(event, filter)) continue;
    found.insert(std::ranges::upper_bound(found, event.from, {}, &Event::from), event);
  }
  found.erase(found.begin(), std::ranges::next(found.begin(), filter.offset, found.end()));
  if (found.size() > limit) found.resize(limit);
  return found;
}

}  // namespace cohort::sensors
