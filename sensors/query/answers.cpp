/// Lists of sensors, single readings and events, out of any store.
#include <algorithm>
#include <array>
#include <ctime>
#include <tuple>

#include "platform/base/assert.h"
#include "sensors/query/questions.h"
#include "sensors/query/search.h"

namespace cohort::sensors {

namespace {

Result<void> check_interval(WallTime from, WallTime to) {
  if (from <= to && from.ns >= 0 && to.ns <= limits::kTimeNs) return {};
  return make_error(
      Errc::kInvalidArgument,
      "the time range must be between 1970 and 2100, and its start must precede its end");
}

Result<void> check_limit(std::size_t limit, std::size_t most) {
  if (limit >= 1 && limit <= most) return {};
  return make_error(Errc::kInvalidArgument, "the limit is " + std::to_string(limit) +
                                                "; allowed: 1 to " + std::to_string(most));
}

Result<void> check(const IntervalQuery& question) {
  if (question.sensors.empty() || question.sensors.size() > limits::kSensorsPerInterval) {
    return make_error(Errc::kInvalidArgument, "an interval query needs 1 to " +
                                                  std::to_string(limits::kSensorsPerInterval) +
                                                  " sensors, not " +
                                                  std::to_string(question.sensors.size()));
  }
  if (auto ok = check_interval(question.from, question.to); !ok) return ok;
  return check_limit(question.limit, limits::kIntervalSamples);
}

/// Why readings of the sensor may be missing in the interval; empty: none can be.
Result<std::string> incompleteness(const StoreView& store, SensorId sensor,
                                   const IntervalQuery& question, WallTime horizon) {
  if (horizon.ns > 0) return expiry_text("readings", horizon);
  const SensorState state = store.state(sensor);
  if (!state.newest) return std::string("no readings received yet");
  // All before the low-water mark have come; without a mark, readings of a sensor come in order of
  // time. One that comes later may still reach back into the interval by its error.
  const std::int64_t widen = state.time_error_max_ns;
  const WallTime mark = state.progress ? state.progress->complete_to : state.newest->time;
  const bool may_come = state.progress || store.is_collected(state.info.station);
  if (may_come && mark.ns - widen <= question.to.ns) {
    const bool is_halted = state.progress && !state.progress->halted.empty();
    if (is_halted) return state.progress->halted;
    // An imported sensor's, an archive's.
    const bool is_sent = state.progress || store.is_connected(state.info.station);
    return std::string(is_sent ? "readings up to the end of the interval are still arriving"
                               : "readings stopped before the end of the interval");
  }
  const auto gaps = store.gaps(sensor, {question.from.ns - widen}, {question.to.ns + widen}, 1);
  if (!gaps) return std::unexpected(gaps.error());
  return gaps->empty() ? std::string() : gaps->front().reason;
}

/// Collects one sensor's readings that may lie in the interval.
class IntervalCollector {
 public:
  IntervalCollector(const IntervalQuery& question, IntervalAnswer& answer)
      : question_(question), answer_(answer) {}

  /// Keeps as many as are wanted.
  void cut() {
    const auto key = [](const IntervalSample& sample) {
      return std::tuple(sample.reading.time, sample.sensor);
    };
    std::ranges::sort(answer_.samples, {}, key);
    if (answer_.samples.size() > question_.limit) answer_.samples.resize(question_.limit);
  }

  Result<void> collect(const StoreView& store, std::uint32_t index, SensorId sensor) {
    // The readings are found by their time alone: widen by the largest error that any of them has.
    const std::int64_t widen = store.state(sensor).time_error_max_ns;
    const WallTime from{question_.from.ns - widen};
    const WallTime to{question_.to.ns + widen};
    auto visited = store.visit(sensor, from, to, [&](const Reading& reading) {
      put(index, reading);
      return ++visited_ <= limits::kReadingsVisited;
    });
    if (!visited) return visited;
    if (visited_ > limits::kReadingsVisited) return std::unexpected(too_many_readings());
    return {};
  }

 private:
  void put(std::uint32_t index, const Reading& reading) {
    const Membership found = membership(reading, question_.from, question_.to);
    if (found == Membership::kExcluded) return;
    ++(found == Membership::kCertain ? answer_.certain : answer_.possible);
    answer_.samples.push_back({index, found, reading});
    // Twice the limit is sorted and cut, so that memory stays bounded however long the interval is.
    if (answer_.samples.size() >= 2 * question_.limit) cut();
  }

  const IntervalQuery& question_;
  IntervalAnswer& answer_;
  std::int64_t visited_ = 0;
};

}  // namespace

std::string expiry_text(std::string_view what, WallTime horizon) {
  const std::time_t whole_seconds = horizon.ns / 1'000'000'000;
  std::tm parts{};
  gmtime_r(&whole_seconds, &parts);
  std::array<char, 32> date{};
  const std::size_t size = std::strftime(date.data(), date.size(), "%F %T UTC", &parts);
  return std::string(what) + " before " + std::string(date.data(), size) + " have expired";
}

Membership membership(const Reading& reading, WallTime from, WallTime to) {
  COHORT_ASSERT(from <= to, "the interval must not end before it starts");
  if (reading.latest_ns() < from.ns || reading.earliest_ns() > to.ns) return Membership::kExcluded;
  if (reading.earliest_ns() >= from.ns && reading.latest_ns() <= to.ns) {
    return Membership::kCertain;
  }
  return Membership::kPossible;
}

Result<ListAnswer> ask(const StoreView& store, const ListingQuery& question) {
  ListAnswer answer;
  // Two extra entries: `after` itself, and one that shows whether another page follows.
  const SensorIds sensors = store.sensors_from(question.after, limits::kSensorsPerPage + 2);
  for (auto at = sensors.upper_bound(question.after); at != sensors.end(); ++at) {
    answer.more = answer.sensors.size() == limits::kSensorsPerPage;
    if (answer.more) break;
    const SensorState state = store.state(at->second);
    answer.sensors.push_back({state.info, state.newest, store.is_connected(state.info.station),
                              state.readings, state.bad, state.duplicates,
                              store.is_over(at->first)});
  }
  return answer;
}

Result<IntervalAnswer> ask(const StoreView& store, IntervalQuery question) {
  if (auto ok = check(question); !ok) return std::unexpected(ok.error());
  IntervalAnswer answer;
  IntervalCollector collector(question, answer);
  for (std::uint32_t index = 0; index < question.sensors.size(); ++index) {
    const std::string name = store.name_at(question.sensors[index], question.to);
    const auto sensor = store.find(name);
    if (!sensor) return std::unexpected(sensor.error());
    if (auto ok = collector.collect(store, index, *sensor); !ok) {
      return std::unexpected(ok.error());
    }
    const SensorState state = store.state(*sensor);
    const WallTime horizon =
        horizon_after(store, class_of(state.info), {question.from.ns - state.time_error_max_ns});
    const auto why = incompleteness(store, *sensor, question, horizon);
    if (!why) return std::unexpected(why.error());
    answer.sensors.push_back(state.info);
    answer.expired_before = std::max(answer.expired_before, horizon);
    if (!why->empty()) answer.incomplete.push_back(name + ": " + *why);
  }
  collector.cut();
  return answer;
}

Result<ReadingsAnswer> ask(const StoreView& store, ReadingsQuery question) {
  if (auto ok = check_interval(question.from, question.to); !ok) {
    return std::unexpected(ok.error());
  }
  if (auto ok = check_limit(question.limit, limits::kReadingsPerPage); !ok) {
    return std::unexpected(ok.error());
  }
  const auto sensor = store.find(store.name_at(question.sensor, question.to));
  if (!sensor) return std::unexpected(sensor.error());
  ReadingsAnswer answer;
  answer.sensor = store.state(*sensor).info;
  const auto visited =
      store.visit(*sensor, question.from, question.to, [&](const Reading& reading) {
        answer.more = answer.readings.size() == question.limit;
        if (!answer.more) answer.readings.push_back(reading);
        return !answer.more;
      });
  if (!visited) return std::unexpected(visited.error());
  answer.expired_before = horizon_after(store, class_of(answer.sensor), question.from);
  return answer;
}

Result<EventsAnswer> ask(const StoreView& store, EventsQuery question) {
  if (auto ok = check_limit(question.limit, limits::kEventsPerPage); !ok) {
    return std::unexpected(ok.error());
  }
  std::string& sensor = question.filter.sensor;
  if (!sensor.empty()) sensor = store.name_at(sensor, question.to);
  auto events = store.events(question.from, question.to, question.filter, question.limit);
  if (!events) return std::unexpected(events.error());
  return EventsAnswer{std::move(*events), horizon_after(store, DataClass::kResults, question.from)};
}

}  // namespace cohort::sensors
