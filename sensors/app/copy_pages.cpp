#include "sensors/app/copy_pages.h"

#include <algorithm>

namespace cohort::sensors {

namespace {

/// Size from which a range ends with its day, so that each page goes into a single volume.
constexpr std::uint64_t kMinItemsPerDayRange = 200'000;
/// Size at which a range ends, because each page reads all of a sensor's chunks in the range.
constexpr std::uint64_t kMaxItemsPerRange = 16'000'000;
/// Allowance for an item's header. It also keeps a page within CopyPage::kMaxItems.
constexpr std::size_t kItemOverheadBytes = 128;

HourDigest digest_in(const HourDigests& hours, std::int64_t hour) {
  const auto found = hours.find(hour);
  return found == hours.end() ? HourDigest() : found->second;
}

/// Joins the differing hours of one class into ranges.
class RangePlanner {
 public:
  RangePlanner(DataClass which, std::vector<CopyQuery>& queries)
      : which_(which), queries_(queries) {}

  void add_hour(std::int64_t hour, const HourDigest& digest) {
    const SliceRange whole;
    const bool is_new_day = whole.from(hour).ns / kDayNs != to_.ns / kDayNs;
    if (held_.items() >= (is_new_day ? kMinItemsPerDayRange : kMaxItemsPerRange)) end_range();
    if (held_.items() == 0) from_ = whole.from(hour);
    to_ = whole.to(hour);
    held_ += digest;
  }

  void add_slices(std::int64_t hour, const DifferingSlices& slices) {
    end_range();
    if (!slices.readings.is_empty())
      add_readings(slices.readings.from(hour), slices.readings.to(hour));
    if (!slices.events.is_empty()) add_events(slices.events.from(hour), slices.events.to(hour));
  }

  void end_range() {
    if (held_.readings > 0) add_readings(from_, to_);
    if (held_.events > 0) add_events(from_, to_);
    held_ = {};
  }

 private:
  void add_readings(WallTime from, WallTime to) {
    const bool is_trace = which_ == DataClass::kReadings;
    queries_.push_back({is_trace ? CopyPart::kTraces : CopyPart::kMeasurements, from, to});
  }
  void add_events(WallTime from, WallTime to) {
    if (which_ != DataClass::kResults) return;
    for (const CopyPart part : {CopyPart::kEvents, CopyPart::kRuns, CopyPart::kStatistics}) {
      queries_.push_back({part, from, to});
    }
  }

  DataClass which_;
  std::vector<CopyQuery>& queries_;
  WallTime from_;
  WallTime to_;
  HourDigest held_;  ///< What the other store has in the current range.
};

Result<CopyPage> read_chunk_page(const Store& store, const CopyQuery& query) {
  const DataClass which =
      query.part == CopyPart::kTraces ? DataClass::kReadings : DataClass::kResults;
  const auto sensors = store.sensors();
  CopyPage page;
  std::size_t bytes = 0;
  for (auto at = sensors.lower_bound(query.sensor); at != sensors.end() && !page.next; ++at) {
    const SensorState state = store.state(at->second);
    if (state.readings == 0 || class_of(state.info) != which) continue;
    const WallTime from =
        at->first == query.sensor ? std::max(query.start, query.from) : query.from;
    auto chunks = store.read_chunks(at->second, from, query.to);
    if (!chunks) return std::unexpected(chunks.error());
    CopiedSensor copied{state.info};
    for (Chunk& chunk : *chunks) {
      if (bytes >= CopyPage::kTargetBytes) {
        page.next = {query.part, query.from, query.to, at->first, chunk.header.first};
        break;
      }
      bytes += chunk.bytes.size() + kItemOverheadBytes;
      copied.chunks.push_back(std::move(chunk));
    }
    if (!copied.chunks.empty()) page.sensors.push_back(std::move(copied));
  }
  return page;
}

Result<CopyPage> read_event_page(const Store& store, const CopyQuery& query) {
  EventFilter filter{.min_start = std::max(query.start, query.from), .offset = query.offset};
  if (query.part == CopyPart::kRuns) filter.kinds = {kRunRecord};
  if (query.part == CopyPart::kStatistics) filter.kinds = {kRunStatistics};
  CopyPage page;
  CopyQuery next{query.part, query.from, query.to, {}, filter.min_start, filter.offset};
  std::set<std::string> named;
  std::size_t bytes = 0;
  const auto visited = store.visit_events(filter.min_start, query.to, filter, [&](Event& event) {
    if (bytes >= CopyPage::kTargetBytes) {
      page.next = next;
      return false;
    }
    bytes += event.text.size() + kItemOverheadBytes;
    next.offset = event.from == next.start ? next.offset + 1 : 1;
    next.start = event.from;
    if (!event.sensor.empty()) named.insert(event.sensor);
    page.events.push_back(std::move(event));
    return true;
  });
  if (!visited) return std::unexpected(visited.error());
  if (named.empty()) return page;
  for (const auto& [name, id] : store.sensors()) {
    if (named.contains(name)) page.sensors.push_back({store.state(id).info});
  }
  return page;
}

}  // namespace

DifferingSlices locate_difference(const MemberDigest& own, const MemberDigest& other,
                                  std::int64_t hour) {
  const auto outside_slices = [hour](const MemberDigest& member) {
    return digest_in(member.hours, hour).sum - member.recent.sum_of_hour(hour);
  };
  if (outside_slices(own) != outside_slices(other)) return {};
  return {differing_slices(own.recent.readings, other.recent.readings, hour),
          differing_slices(own.recent.events, other.recent.events, hour)};
}

std::vector<CopyQuery> plan_copies(const MemberDigest& own, const MemberDigest& other,
                                   std::int64_t last, FetchedHours& fetched) {
  std::vector<CopyQuery> queries;
  // Results come first: they are small, and they include the readings' gaps.
  for (const DataClass which : {DataClass::kResults, DataClass::kReadings}) {
    const HourDigests own_hours = own.hours_of(which);
    const std::int64_t first = hour_of(own.classes.value().usage[which].accepts_from);
    RangePlanner planner(which, queries);
    for (const auto& [hour, digest] : other.hours_of(which)) {
      if (hour < first || hour > last) continue;
      const HourDigest here = digest_in(own_hours, hour);
      if (here == digest || !fetched.emplace(which, hour, here.sum - digest.sum).second) {
        planner.end_range();
        continue;
      }
      const DifferingSlices slices = locate_difference(own, other, hour);
      if (here.items() == 0 || (slices.readings == SliceRange() && slices.events == SliceRange())) {
        planner.add_hour(hour, digest);
      } else {
        planner.add_slices(hour, slices);
      }
    }
    planner.end_range();
  }
  return queries;
}

Result<CopyPage> read_copy_page(const Store& store, const CopyQuery& query) {
  const bool has_chunks = query.part == CopyPart::kTraces || query.part == CopyPart::kMeasurements;
  return has_chunks ? read_chunk_page(store, query) : read_event_page(store, query);
}

Result<std::map<std::string, SensorId>> declare_missing(Store& store,
                                                        const std::vector<SensorInfo>& sensors) {
  auto ids = store.sensors();
  for (const SensorInfo& info : sensors) {
    if (ids.contains(info.name)) continue;
    const auto id = store.declare(info);
    if (id) ids.emplace(info.name, *id);
    if (!id && is_broken(std::unexpected(id.error()))) return std::unexpected(id.error());
  }
  return ids;
}

Result<std::uint64_t> add_copy_page(Store& store, CopyPage page) {
  std::vector<SensorInfo> infos;
  infos.reserve(page.sensors.size());
  for (const CopiedSensor& copied : page.sensors) infos.push_back(copied.sensor);
  const auto ids = declare_missing(store, infos);
  if (!ids) return std::unexpected(ids.error());
  std::uint64_t count = page.events.size();
  Store::SensorChunks chunks;
  for (CopiedSensor& copied : page.sensors) {
    const auto id = ids->find(copied.sensor.name);
    if (id == ids->end() || copied.chunks.empty()) continue;
    for (const Chunk& chunk : copied.chunks) count += chunk.header.count;
    chunks[id->second] = std::move(copied.chunks);
  }
  if (!chunks.empty()) {
    if (auto ok = store.append_chunks(std::move(chunks)); !ok) return std::unexpected(ok.error());
  }
  for (const Event& event : page.events) {
    if (auto ok = store.append_event(event); is_broken(ok)) return std::unexpected(ok.error());
  }
  return count;
}

}  // namespace cohort::sensors
