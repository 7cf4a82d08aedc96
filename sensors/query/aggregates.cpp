/// Aggregates of stored readings (docs/guide/history.md); those of a long time need no look at each
/// reading.
#include <algorithm>
#include <array>
#include <optional>

#include "sensors/aggregate/aggregator.h"
#include "sensors/query/questions.h"
#include "sensors/query/search.h"

namespace cohort::sensors {

namespace {

using aggregate::Aggregator;
using aggregate::Sample;

/// A search for a sensor's nearest reading begins with so much time, and goes on with more.
constexpr std::int64_t kNearNs = 60'000'000'000;
constexpr std::int64_t kFarther = 8;

/// Returns the width of the next search. It stops growing before it would overflow.
std::int64_t widen(std::int64_t width_ns) {
  return std::min(width_ns, INT64_MAX / kFarther) * kFarther;
}

Sample sample_of(const Reading& reading) {
  return {reading.time, reading.value, reading.quality};
}

/// Bisects [from, to] for the sensor's last reading. Returns a time from which at most an hour of
/// readings follows, or `from` if the range has none.
Result<WallTime> find_last_hour(const StoreView& store, SensorId sensor, WallTime from,
                                WallTime to) {
  for (WallTime probe = from; to.ns - from.ns > kHourNs;
       probe.ns = from.ns + (to.ns - from.ns) / 2) {
    const auto first = find_first_reading(store, sensor, probe, to);
    if (!first) return std::unexpected(first.error());
    from = first->value_or(from);
    if (!first->has_value()) to.ns = probe.ns - 1;
  }
  return from;
}

/// Hands a sensor's readings, and what else is known of its time, to an aggregator.
class Feed {
 public:
  /// `page_cost` counts the work for the whole page, in decoded readings.
  Feed(const StoreView& store, SensorId sensor, const AggregateQuery& query, Aggregator& aggregator,
       std::int64_t& page_cost)
      : store_(store),
        sensor_(sensor),
        query_(query),
        aggregator_(aggregator),
        page_cost_(page_cost),
        end_(query.to) {}

  /// Returns the number of leading buckets that are finished: all, unless the page is full.
  Result<std::size_t> run(WallTime horizon) {
    if (auto ok = find_before(query_.from, horizon); !ok) return std::unexpected(ok.error());
    // Nothing is interpolated before the horizon, so earlier gaps do not matter.
    const WallTime begin = std::max(horizon, before_.empty() ? query_.from : before_.front().time);
    Result<std::vector<Gap>> gaps;
    if (begin <= query_.to) {
      gaps = store_.gaps(sensor_, begin, query_.to, limits::kGapsPerAggregate + 1);
    }
    if (!gaps) return std::unexpected(gaps.error());
    if (gaps->size() > limits::kGapsPerAggregate) {
      return make_error(Errc::kLimit, "the query covers more than " +
                                          std::to_string(limits::kGapsPerAggregate) +
                                          " gaps; use a shorter time range");
    }
    gaps_ = std::move(*gaps);
    for (const Sample& sample : before_) take(sample);
    if (auto ok = visit(query_.from, {query_.to.ns - 1}); !ok) return std::unexpected(ok.error());
    if (is_page_done_) return static_cast<std::size_t>((end_.ns - query_.from.ns) / query_.step_ns);
    if (query_.to > horizon) {
      if (auto ok = go_on(query_.to); !ok) return std::unexpected(ok.error());
    }
    return query_.stretches();
  }

 private:
  /// Finds the last usable reading between the horizon and `time`, and the bad ones after it.
  Result<void> find_before(WallTime time, WallTime horizon) {
    std::int64_t width_ns = kNearNs;
    while (time > horizon && (before_.empty() || before_.front().quality == Quality::kBad)) {
      WallTime from{std::max(horizon.ns, time.ns - width_ns)};
      if (before_.empty()) {
        const auto start = find_last_hour(store_, sensor_, from, {time.ns - 1});
        if (!start) return std::unexpected(start.error());
        if (*start != from) width_ns = kNearNs;
        from = *start;
      }
      std::vector<Sample> found;
      auto visited = store_.visit_runs(
          sensor_, from, {time.ns - 1},
          [&found](const ReadingRun& readings) {
            found = {{readings.run.last.time, readings.run.last.value, Quality::kGood}};
            return true;
          },
          [&found](const Reading& reading) {
            // Of several bad ones the first and the last are enough.
            if (reading.usable()) found.clear();
            if (found.size() == 3) found.pop_back();
            found.push_back(sample_of(reading));
            return true;
          });
      if (!visited) return visited;
      before_.insert(before_.begin(), found.begin(), found.end());
      time = from;
      width_ns = widen(width_ns);
    }
    return {};
  }

  /// The sample behind the end shows how the signal went there.
  Result<void> go_on(WallTime from) {
    const auto newest = store_.state(sensor_).newest;
    std::int64_t width_ns = kNearNs;
    while (newest && from <= newest->time && !aggregator_.is_done()) {
      const WallTime to{from.ns + std::min(width_ns, newest->time.ns - from.ns)};
      if (auto ok = visit(from, to); !ok) return ok;
      from.ns = to.ns + 1;
      width_ns = widen(width_ns);
    }
    return {};
  }

  Result<void> visit(WallTime from, WallTime to) {
    auto visited = store_.visit_runs(
        sensor_, from, to, [this](const ReadingRun& readings) { return take(readings.run); },
        [this](const Reading& reading) {
          take(sample_of(reading));
          // As at the end of the query, the next usable reading finishes the last bucket.
          is_page_done_ = end_ < query_.to && reading.time >= end_ && reading.usable();
          add_cost(1, reading.time);
          return ++visited_ <= limits::kReadingsVisited && !aggregator_.is_done() && !is_page_done_;
        });
    if (visited && visited_ > limits::kReadingsVisited) return std::unexpected(too_many_readings());
    return visited;
  }

  /// Once the page is full, moves its end to the end of the bucket that contains `time`.
  void add_cost(std::int64_t cost, WallTime time) {
    page_cost_ += cost;
    if (query_.page_readings <= 0 || page_cost_ < query_.page_readings || end_ < query_.to) return;
    const std::int64_t left_ns = query_.step_ns - (time.ns - query_.from.ns) % query_.step_ns;
    if (left_ns < query_.to.ns - time.ns) end_.ns = time.ns + left_ns;
  }

  /// Gaps that begin before the time come first.
  void interrupt(WallTime time) {
    for (; next_gap_ < gaps_.size() && gaps_[next_gap_].from < time; ++next_gap_) {
      const WallTime begin{gaps_[next_gap_].from.ns + 1};
      if (begin > last_ && begin < time) aggregator_.interrupt(last_ = begin);
    }
  }

  void take(Sample sample) {
    if (query_.any_quality && sample.quality == Quality::kBad) return;
    if (query_.any_quality) sample.quality = Quality::kGood;
    interrupt(sample.time);
    aggregator_.add(sample);
    last_ = sample.time;
  }

  bool take(const aggregate::Run& run) {
    interrupt(run.first.time);
    const bool has_gap = next_gap_ < gaps_.size() && gaps_[next_gap_].from < run.last.time;
    if (has_gap || run.first.time >= end_ || !aggregator_.add(run)) return false;
    last_ = run.last.time;
    add_cost(kChunkHeaderCost, last_);
    return true;
  }

  const StoreView& store_;
  SensorId sensor_;
  const AggregateQuery& query_;
  Aggregator& aggregator_;
  std::int64_t& page_cost_;
  WallTime end_;  ///< End of the page's last bucket.
  bool is_page_done_ = false;
  std::vector<Sample> before_;
  std::vector<Gap> gaps_;
  std::size_t next_gap_ = 0;
  WallTime last_{-1};
  std::int64_t visited_ = 0;
};

Result<void> check(const AggregateQuery& question) {
  const auto refused = [](const std::string& text) {
    return make_error(Errc::kInvalidArgument, text);
  };
  if (question.sensors.empty() || question.sensors.size() > limits::kSensorsPerInterval) {
    return refused("an aggregate query needs 1 to " + std::to_string(limits::kSensorsPerInterval) +
                   " sensors, not " + std::to_string(question.sensors.size()));
  }
  if (question.functions.empty() || question.functions.size() > aggregate::kFunctions) {
    return refused("specify an aggregate: " + aggregate::function_names());
  }
  if (question.from >= question.to || question.from.ns < 0 || question.to.ns > limits::kTimeNs) {
    return refused(
        "the time range must be between 1970 and 2100, and its start must precede its end");
  }
  if (question.step_ns <= 0) return refused("the step must be greater than zero");
  const std::size_t most =
      limits::kAggregates / question.sensors.size() / question.functions.size();
  if (question.stretches() > most) {
    return refused("the query has " + std::to_string(question.stretches()) +
                   " steps per sensor, but at most " + std::to_string(most) +
                   " can be returned for this many sensors and aggregates; use a longer step");
  }
  return {};
}

}  // namespace

Result<AggregateAnswer> ask(const StoreView& store, AggregateQuery question) {
  if (auto ok = check(question); !ok) return std::unexpected(ok.error());
  AggregateAnswer answer;
  std::int64_t page_cost = 0;
  for (const std::string& name : question.sensors) {
    const auto sensor = store.find(store.name_at(name, question.to));
    if (!sensor) return std::unexpected(sensor.error());
    const DataClass which = class_of(answer.sensors.emplace_back(store.state(*sensor).info));
    const WallTime horizon = store.complete_from(which);
    if (question.from < horizon) answer.expired_before[which] = horizon;
    Aggregator aggregator({question.functions,
                           question.from,
                           question.to,
                           question.step_ns,
                           {.stepped = question.stepped},
                           horizon});
    const auto buckets = Feed(store, *sensor, question, aggregator, page_cost).run(horizon);
    if (!buckets) return std::unexpected(buckets.error());
    auto rows = aggregator.finish();
    rows.resize(*buckets);
    for (const auto& row : rows) answer.values.insert(answer.values.end(), row.begin(), row.end());
    if (question.page_readings > 0 && page_cost >= question.page_readings) break;
  }
  return answer;
}

}  // namespace cohort::sensors
