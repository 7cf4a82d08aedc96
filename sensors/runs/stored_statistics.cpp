#include "sensors/runs/stored_statistics.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <tuple>
#include <utility>

#include "platform/wire/packed_fields.h"

namespace cohort::sensors {

namespace {

/// Number of consecutive records of other runs after which a new search is cheaper than reading on.
constexpr int kMaxSkippedRecords = 200;

struct PackedSummary {
  RunSummary summary;
  std::int64_t last_import = 0;
  static void pack(auto& io, auto& x) {
    io(x.last_import, x.summary), RunSummary::pack_details(io, x.summary);
  }
};

std::optional<StoredStatistics> decode_statistics(const Event& record) {
  const Bytes bytes(record.text.begin(), record.text.end());
  auto packed = wire::unpack<PackedSummary>(bytes);
  const double version = record.value.value_or(0);
  if (!packed || !(version >= 1 && version < 1e15)) return std::nullopt;
  return StoredStatistics{static_cast<std::int64_t>(version), std::move(packed->summary),
                          packed->last_import};
}

/// Orders the versions of a run. Members that publish the same version at once can differ.
auto rank_of(const StoredStatistics& statistics) {
  const RunSummary& summary = statistics.summary;
  return std::tuple(statistics.version, !summary.has_gap, summary.overall.count,
                    summary.overall.mean);
}

bool replaces(const RunSummary& computed, const std::optional<StoredStatistics>& stored) {
  if (!stored) return computed.overall.count > 0 || computed.bad > 0 || !computed.is_expired;
  const RunSummary& old = stored->summary;
  const bool has_lost_readings =
      computed.has_gap && !old.has_gap && computed.overall.count < old.overall.count;
  return !computed.is_expired && !has_lost_readings && computed != old;
}

}  // namespace

Event statistics_record(const Run& run, const std::string& sensor,
                        const StoredStatistics& statistics) {
  const Bytes bytes = wire::pack(PackedSummary{statistics.summary, statistics.last_import});
  return {.from = run.from,
          .to = run.to,
          .kind = kRunStatistics,
          .station = run.station,
          .sensor = sensor,
          .who = run.name,
          .text = std::string(bytes.begin(), bytes.end()),
          .value = static_cast<double>(statistics.version)};
}

Result<std::vector<std::optional<StoredStatistics>>> read_statistics(const StoreView& store,
                                                                     const std::string& sensor,
                                                                     std::span<const Run> runs) {
  std::vector<std::optional<StoredStatistics>> found(runs.size());
  std::vector<std::size_t> order(runs.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::ranges::sort(order, {}, [runs](std::size_t index) { return runs[index].from; });
  for (auto next = order.begin(); next != order.end();) {
    const WallTime from = runs[*next].from;
    int skipped = 0;
    bool has_stopped = false;
    const auto match = [&](const Event& record) {
      while (next != order.end() && runs[*next].from < record.from) ++next;
      has_stopped =
          next == order.end() || (runs[*next].from > record.from && ++skipped > kMaxSkippedRecords);
      for (auto each = next; each != order.end() && runs[*each].from == record.from; ++each) {
        const Run& run = runs[*each];
        if (run.to != record.to || run.name != record.who) continue;
        skipped = 0;
        auto statistics = decode_statistics(record);
        std::optional<StoredStatistics>& best = found[*each];
        if (statistics && (!best || rank_of(*best) < rank_of(*statistics)))
          best = std::move(statistics);
      }
      return !has_stopped;
    };
    const EventFilter filter{.kinds = {kRunStatistics}, .sensor = sensor, .min_start = from};
    const auto visited = store.visit_events(from, runs[order.back()].from, filter, match);
    if (!visited) return std::unexpected(visited.error());
    if (!has_stopped) break;
  }
  return found;
}

Result<StatisticsUpdate> update_statistics(const StoreView& store, SensorId sensor,
                                           std::span<const Run> runs, PendingRuns pending,
                                           std::int64_t last_import) {
  const std::string name = store.state(sensor).info.name;
  const auto stored = read_statistics(store, name, runs);
  if (!stored) return std::unexpected(stored.error());
  StatisticsUpdate update;
  for (std::size_t next = 0; next < runs.size();) {
    const auto part = runs.subspan(next, std::min(runs.size() - next, kMaxRunsPerQuery));
    auto answer = summarize_readings(store, sensor, {name, {part.begin(), part.end()}});
    if (!answer && answer.error().code != Errc::kLimit) return std::unexpected(answer.error());
    if (!answer) {
      ++next;
      continue;
    }
    for (RunSummary& summary : answer->summaries) {
      const std::size_t index = next++;
      update.readings += summary.overall.count;
      if (summary.is_pending && pending == PendingRuns::kSkip) {
        update.has_pending_runs = true;
        continue;
      }
      if (std::exchange(summary.is_pending, false)) {
        summary.has_gap = summary.overall.has_gap = true;
        for (RunStatistics& step : summary.steps) step.has_gap = true;
      }
      const std::optional<StoredStatistics>& old = (*stored)[index];
      if (!replaces(summary, old)) continue;
      summary.is_expired = false;
      update.records.push_back(statistics_record(
          runs[index], name, {old ? old->version + 1 : 1, std::move(summary), last_import}));
    }
  }
  return update;
}

Result<std::vector<Event>> invalidate_statistics(const StoreView& store,
                                                 const ReadingRange& withdrawn,
                                                 std::int64_t import) {
  const WallTime horizon = store.complete_from(DataClass::kReadings);
  std::vector<Event> records;
  if (horizon.ns == 0) return records;
  std::map<std::tuple<WallTime, WallTime, std::string, std::string>, StoredStatistics> latest;
  const auto collect = [&](const Event& record) {
    if (record.from >= horizon) return false;
    if (auto statistics = decode_statistics(record)) {
      StoredStatistics& best = latest[{record.from, record.to, record.station, record.who}];
      if (rank_of(best) < rank_of(*statistics)) best = std::move(*statistics);
    }
    return true;
  };
  const EventFilter filter{.kinds = {kRunStatistics}, .sensor = withdrawn.sensor};
  const auto visited = store.visit_events(withdrawn.from, withdrawn.to, filter, collect);
  if (!visited) return std::unexpected(visited.error());
  for (auto& [key, statistics] : latest) {
    const auto& [from, to, station, name] = key;
    RunSummary& summary = statistics.summary;
    if (summary.overall.count == 0 || statistics.last_import < import) continue;
    if (withdrawn.holds(from) && withdrawn.holds(to)) {
      summary.overall = {};
      summary.bad = 0;
      std::ranges::fill(summary.steps, RunStatistics());
    }
    summary.has_gap = summary.overall.has_gap = true;
    for (RunStatistics& step : summary.steps) step.has_gap = true;
    ++statistics.version;
    const Run run{.name = name, .station = station, .from = from, .to = to};
    records.push_back(statistics_record(run, withdrawn.sensor, statistics));
  }
  return records;
}

}  // namespace cohort::sensors
