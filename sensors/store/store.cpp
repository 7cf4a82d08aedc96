#include "sensors/store/store.h"

#include <algorithm>

#include "sensors/store/chunk_codec.h"

namespace cohort::sensors {

StoreDigest page_of(const PerClass<HourDigests>& hours, HourPage page) {
  StoreDigest digest;
  digest.result_hours.insert(hours.results.upper_bound(page.after), hours.results.end());
  digest.hours.insert(hours.readings.upper_bound(page.after), hours.readings.end());
  add_hours(digest.hours, digest.result_hours);
  digest.has_more_hours = digest.hours.size() > page.limit;
  if (!digest.has_more_hours) return digest;
  const auto end = std::next(digest.hours.begin(), static_cast<std::ptrdiff_t>(page.limit));
  digest.result_hours.erase(digest.result_hours.lower_bound(end->first), digest.result_hours.end());
  digest.hours.erase(end, digest.hours.end());
  return digest;
}

Result<Event> Store::completed(Event event, const std::map<std::string, SensorId>& names) const {
  if (auto ok = check_event(event); !ok) return std::unexpected(ok.error());
  if (event.value) *event.value += 0.0;  // SQLite has no -0.0, and stores are compared bit by bit
  if (event.sensor.empty()) return event;
  const auto found = names.find(event.sensor);
  if (found == names.end()) {
    return make_error(Errc::kInvalidArgument, "an event refers to sensor '" + event.sensor +
                                                  "', which is not in the store");
  }
  event.station = state(found->second).info.station;
  return event;
}

Result<void> Store::append_gap(SensorId sensor, const Gap& gap) {
  Event event{gap.from, gap.to, EventKind::kGap};
  event.sensor = state(sensor).info.name;
  event.text = clipped_reason(gap.reason);
  return append_event(event);
}

Result<std::vector<Gap>> StoreView::gaps(SensorId sensor, WallTime from, WallTime to,
                                         std::size_t limit) const {
  const SensorInfo info = state(sensor).info;
  const EventFilter filter{.kinds = {EventKind::kGap}, .sensor = info.name};
  const auto found = events(from, to, filter, limit);
  if (!found) return std::unexpected(found.error());
  std::vector<Gap> gaps;
  const WallTime horizon = complete_from(class_of(info));
  if (horizon.ns > 0 && from < horizon) gaps.push_back({{}, horizon, kExpiredReason});
  for (const Event& event : *found)
    gaps.push_back({event.from, event.to, clipped_reason(event.text)});
  gaps.resize(std::min(gaps.size(), limit));
  return gaps;
}

Result<void> StoreView::visit_events(WallTime from, WallTime to, EventFilter filter,
                                     const std::function<bool(Event&)>& visitor) const {
  constexpr std::size_t kMaxPageSize = 4'096;
  filter.stored_only = true;
  // Pages grow, because many callers stop after a few events.
  for (std::size_t size = 64;; size = std::min(4 * size, kMaxPageSize)) {
    auto page = events(from, to, filter, size);
    if (!page) return std::unexpected(page.error());
    for (Event& event : *page) {
      // The next page starts at this time, after the events that have been visited.
      WallTime& cursor = filter.newest_first ? to : filter.min_start;
      filter.offset = event.from == cursor ? filter.offset + 1 : 1;
      cursor = event.from;
      if (!visitor(event)) return {};
    }
    if (page->size() < size) return {};
  }
}

Result<void> Store::append_chunks(SensorChunks chunks) {
  for (const auto& [sensor, list] : chunks) {
    for (const Chunk& chunk : list) {
      const auto readings = codec::decode_chunk(chunk.bytes);
      if (!readings) continue;  // The digests still differ, so it is fetched again.
      for (const Reading& reading : *readings) {
        if (auto stored = append(sensor, reading); is_broken(stored)) return stored;
      }
    }
  }
  return {};
}

Result<std::vector<Chunk>> Store::read_chunks(SensorId sensor, WallTime from, WallTime to) const {
  std::vector<Reading> readings;
  const auto visited = visit(sensor, from, to, [&readings](const Reading& reading) {
    readings.push_back(reading);
    return true;
  });
  if (!visited) return std::unexpected(visited.error());
  return make_chunks(digest_seed(state(sensor).info.name), readings);
}

SensorIds copy_range(const SensorIds& sensors, const std::string& first, std::size_t limit) {
  SensorIds range;
  for (auto at = sensors.lower_bound(first); at != sensors.end() && range.size() < limit; ++at) {
    range.insert(range.end(), *at);
  }
  return range;
}

Result<SensorId> StoreView::find(const std::string& name) const {
  const SensorIds known = sensors_from(name, 1);
  const auto found = known.find(name);
  if (found != known.end()) return found->second;
  return make_error(Errc::kInvalidArgument,
                    "there is no sensor '" + name + "'; check the list of sensors");
}

Error too_many_readings() {
  return {Errc::kLimit, "the query covers more than " + std::to_string(limits::kReadingsVisited) +
                            " readings; use a shorter time range"};
}

}  // namespace cohort::sensors
