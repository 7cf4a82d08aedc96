/// Aggregates of stored readings (docs/guide/history.md); those of a long time need no look at each
/// reading.
#include <algorithm>
#include <array>
#include <optional>

#include "sensors/aggregate/aggregator.h"
#include "sensors/query/questions.h"
#include "sensors/store/store.h"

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

/// Hands a sensor's readings, and what else is known of its time, to an aggregator.
class Feed {
 public:
  Feed(const StoreView& store, SensorId sensor, bool any_quality, Aggregator& aggregator)
      : store_(store), sensor_(sensor), any_quality_(any_quality), aggregator_(aggregator) {}

  Result<void> run(WallTime from, WallTime to) {
    if (auto ok = find_before(from); !ok) return ok;
    const WallTime begin = before_.empty() ? from : before_.front().time;
    auto gaps = store_.gaps(sensor_, begin, to, limits::kGapsPerAggregate + 1);
    if (!gaps) return std::unexpected(gaps.error());
    if (gaps->size() > limits::kGapsPerAggregate) {
      return make_error(Errc::kLimit, "the query covers more than " +
                                          std::to_string(limits::kGapsPerAggregate) +
                                          " gaps; use a shorter time range");
    }
    gaps_ = std::move(*gaps);
    for (const Sample& sample : before_) take(sample);
    if (auto ok = visit(from, {to.ns - 1}); !ok) return ok;
    return go_on(to);
  }

 private:
  /// The last usable reading before the time, and what bad ones came since.
  Result<void> find_before(WallTime time) {
    std::int64_t width_ns = kNearNs;
    while (time.ns > 0 && (before_.empty() || before_.front().quality == Quality::kBad)) {
      const WallTime from{std::max<std::int64_t>(0, time.ns - width_ns)};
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
          return ++visited_ <= limits::kReadingsVisited && !aggregator_.is_done();
        });
    if (visited && visited_ > limits::kReadingsVisited) return std::unexpected(too_many_readings());
    return visited;
  }

  /// Gaps that begin before the time come first.
  void interrupt(WallTime time) {
    for (; next_gap_ < gaps_.size() && gaps_[next_gap_].from < time; ++next_gap_) {
      const WallTime begin{gaps_[next_gap_].from.ns + 1};
      if (begin > last_ && begin < time) aggregator_.interrupt(last_ = begin);
    }
  }

  void take(Sample sample) {
    if (any_quality_ && sample.quality == Quality::kBad) return;
    if (any_quality_) sample.quality = Quality::kGood;
    interrupt(sample.time);
    aggregator_.add(sample);
    last_ = sample.time;
  }

  bool take(const aggregate::Run& run) {
    interrupt(run.first.time);
    const bool has_gap = next_gap_ < gaps_.size() && gaps_[next_gap_].from < run.last.time;
    if (has_gap || !aggregator_.add(run)) return false;
    last_ = run.last.time;
    return true;
  }

  const StoreView& store_;
  SensorId sensor_;
  bool any_quality_;
  Aggregator& aggregator_;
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
  for (const std::string& name : question.sensors) {
    const auto sensor = store.find(store.name_at(name, question.to));
    if (!sensor) return std::unexpected(sensor.error());
    answer.sensors.push_back(store.state(*sensor).info);
    Aggregator aggregator({question.functions,
                           question.from,
                           question.to,
                           question.step_ns,
                           {.stepped = question.stepped}});
    if (auto ok =
            Feed(store, *sensor, question.any_quality, aggregator).run(question.from, question.to);
        !ok) {
      return std::unexpected(ok.error());
    }
    for (const auto& row : aggregator.finish()) {
      answer.values.insert(answer.values.end(), row.begin(), row.end());
    }
  }
  return answer;
}

}  // namespace cohort::sensors
