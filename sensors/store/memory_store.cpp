#include "sensors/store/memory_store.h"

#include <algorithm>

#include "platform/base/assert.h"
#include "sensors/store/removal.h"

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
    const DataClass which = class_of(state.info);
    const Reading& oldest = history.readings.begin()->second;
    complete_from_[which] = std::max(complete_from_[which], WallTime{oldest.time.ns + 1});
    expired_sums_[which] += digest_of(state.info.name, oldest).sum;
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
  return {};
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

std::future<Result<StoreDigest>> MemoryStore::digest(HourPage page) {
  PerClass<HourDigests> hours;
  SliceRing readings;
  SliceRing events;
  const auto add = [&](DataClass which, SliceRing& slices, WallTime time, const HourDigest& one) {
    hours[which][hour_of(time)] += one;
    slices.add(time, one);
  };
  for (const auto& [sensor, history] : histories_) {
    const DataClass which = class_of(history.state.info);
    const DigestSeed seed = digest_seed(history.state.info.name);
    for (const auto& [time, reading] : history.readings) {
      add(which, readings, time, digest_of(seed, reading));
    }
  }
  for (const Event& event : events_) add(DataClass::kResults, events, event.from, digest_of(event));
  StoreDigest digest = page_of(hours, page);
  digest.recent = {readings.sums(), events.sums()};
  for (const DataClass which : kDataClasses) {
    const HourDigest all = total(hours[which]);
    ClassUsage& usage = digest.usage[which];
    usage.items = static_cast<std::int64_t>(all.items());
    if (!hours[which].empty()) usage.oldest.ns = hours[which].begin()->first * kHourNs;
    usage.complete_from = complete_from_[which];
    usage.lifetime_sum = all.sum + expired_sums_[which];
  }
  std::promise<Result<StoreDigest>> done;
  done.set_value(std::move(digest));
  return done.get_future();
}

void MemoryStore::adopt_horizon(DataClass which, WallTime horizon, std::uint64_t correction) {
  // Sensors are trimmed separately, so the horizon cannot move back.
  complete_from_[which] = std::max(complete_from_[which], horizon);
  expired_sums_[which] += correction;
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
  if (filter.newest_first) std::ranges::reverse(found);
  found.erase(found.begin(), std::ranges::next(found.begin(), filter.offset, found.end()));
  if (found.size() > limit) found.resize(limit);
  return found;
}

}  // namespace cohort::sensors
