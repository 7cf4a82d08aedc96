#include "sensors/app/legacy_pages.h"

#include <algorithm>

namespace cohort::sensors {

namespace {

/// Adds the next events that began in the requested slices. Returns true if there are more.
Result<bool> add_page_events(const Store& store, const PageQuery& question, Batch& page) {
  const WallTime from = question.event_slices.from(question.hour);
  const EventFilter filter{.min_start = from,
                           .offset = static_cast<std::uint32_t>(question.events),
                           .stored_only = true};
  auto found =
      store.events(from, question.event_slices.to(question.hour), filter, limits::kBatchEvents + 1);
  if (!found) return std::unexpected(found.error());
  const bool has_more = found->size() > limits::kBatchEvents;
  if (has_more) found->pop_back();
  page.events = std::move(*found);
  std::set<std::string> named;
  for (const Event& event : page.events) named.insert(event.sensor);
  for (const auto& [name, id] : store.sensors()) {
    if (named.contains(name)) page.sensors.push_back(store.state(id).info);
  }
  return has_more;
}

}  // namespace

std::vector<PageQuery> plan_pages(const MemberDigest& own, const MemberDigest& other,
                                  std::int64_t last, FetchedHours& fetched) {
  std::vector<PageQuery> requests;
  const std::int64_t first = hour_of(own.classes.value().usage.results.accepts_from);
  const std::int64_t first_readings = hour_of(own.classes.value().usage.readings.accepts_from);
  for (const auto& [hour, digest] : other.hours) {
    const auto found = own.hours.find(hour);
    const HourDigest here = found == own.hours.end() ? HourDigest() : found->second;
    if (hour < first || hour > last || here == digest) continue;
    // Where either store has deleted data, the digests always differ, so only counts are compared.
    const bool is_partly_deleted = hour < first_readings || hour * kHourNs < other.kept_from.ns;
    const bool lacks_readings = hour >= first_readings && digest.readings > here.readings;
    if (is_partly_deleted && !lacks_readings && digest.events <= here.events) continue;
    if (!fetched.emplace(DataClass::kReadings, hour, here.sum - digest.sum).second) continue;
    const DifferingSlices slices = locate_difference(own, other, hour);
    if (slices.readings.is_empty() && slices.events.is_empty()) continue;
    requests.push_back({hour, 0, {}, {}, slices.readings, slices.events});
  }
  return requests;
}

Result<PageAnswer> read_page(const Store& store, const PageQuery& question) {
  PageAnswer answer;
  PageQuery next = question;
  const WallTime from = question.reading_slices.from(question.hour);
  const WallTime to = question.reading_slices.to(question.hour);
  if (question.sensor.empty()) {
    const auto more = add_page_events(store, question, answer.page);
    if (!more) return std::unexpected(more.error());
    next.events += answer.page.events.size();
    if (*more) answer.next = next;
  }
  if (question.reading_slices.is_empty()) return answer;
  const auto sensors = store.sensors();
  std::size_t left = limits::kBatchReadings;
  for (auto at = sensors.lower_bound(question.sensor); at != sensors.end() && !answer.next; ++at) {
    SensorReadings all{at->first, {}};
    bool more = false;
    const auto take = [&](const Reading& each) {
      more = left == 0;
      if (more) return false;
      all.readings.push_back(each);
      --left;
      return true;
    };
    const bool goes_on = at->first == question.sensor;
    const WallTime begin = goes_on ? WallTime{question.after.ns + 1} : from;
    if (auto ok = store.visit(at->second, begin, to, take); !ok) return std::unexpected(ok.error());
    if (!all.readings.empty()) {
      next.sensor = at->first;
      next.after = all.readings.back().time;
      answer.page.sensors.push_back(store.state(at->second).info);
      answer.page.readings.push_back(std::move(all));
    }
    if (more) answer.next = next;
  }
  return answer;
}

Result<std::uint64_t> add_page(Store& store, const Batch& page) {
  const auto ids = declare_missing(store, page.sensors);
  if (!ids) return std::unexpected(ids.error());
  std::uint64_t count = page.events.size();
  for (const SensorReadings& all : page.readings) {
    const auto id = ids->find(all.sensor);
    if (id == ids->end()) continue;  // this store has no room for another sensor
    count += all.readings.size();
    for (const Reading& reading : all.readings) {
      if (auto ok = store.append(id->second, reading); is_broken(ok))
        return std::unexpected(ok.error());
    }
  }
  for (const Event& event : page.events) {
    if (auto ok = store.append_event(event); is_broken(ok)) return std::unexpected(ok.error());
  }
  return count;
}

}  // namespace cohort::sensors
