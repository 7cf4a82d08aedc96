/// Execution of RunSummaryQuery.
#include <algorithm>
#include <cmath>
#include <span>

#include "sensors/runs/queries.h"
#include "sensors/runs/stored_statistics.h"
#include "sensors/store/store.h"

namespace cohort::sensors {

namespace {

/// Largest usable magnitude. Sums of squares of larger values could overflow.
constexpr double kMaxMagnitude = 1e100;
/// Maximum number of statistics and trace points in one reply.
constexpr std::size_t kMaxReplyEntries = 200'000;

/// Maximum number of gaps that are told apart. Later runs all count as incomplete.
constexpr std::size_t kMaxGaps = 100'000;

/// Running statistics. Values are summed relative to the first one, which keeps the deviation
/// accurate when it is tiny compared with the mean.
class Accumulator {
 public:
  void add(const Reading& reading) {
    const double value = reading.value;
    if (count_++ == 0) {
      origin_ = min_ = max_ = value;
      first_ = reading.time;
    }
    last_ = reading.time;
    min_ = std::min(min_, value);
    max_ = std::max(max_, value);
    sum_ += value - origin_;
    squares_ += (value - origin_) * (value - origin_);
  }

  RunStatistics result() const {
    if (count_ == 0) return {};
    const auto n = static_cast<double>(count_);
    const double variance = count_ == 1 ? 0 : (squares_ - sum_ * sum_ / n) / (n - 1);
    return {count_,
            origin_ + sum_ / n,
            min_,
            max_,
            std::sqrt(std::max(0.0, variance)),
            last_.ns - first_.ns};
  }

 private:
  std::uint64_t count_ = 0;
  double origin_ = 0;
  double min_ = 0;
  double max_ = 0;
  double sum_ = 0;
  double squares_ = 0;
  WallTime first_;
  WallTime last_;
};

/// Builds the summary of one run from its readings, which must be added in time order.
class SummaryBuilder {
 public:
  SummaryBuilder(const Run& run, const SensorInfo& sensor, const RunSummaryQuery& query)
      : run_(&run),
        range_(reading_range(run, sensor)),
        bucket_ns_(query.bucket_ns),
        steps_(run.recipe_steps.size()),
        buckets_(is_measurement(sensor) ? 0 : query.trace_points) {}

  const Run& run() const { return *run_; }
  WallTime from() const { return range_.first; }
  WallTime to() const { return range_.second; }

  void add(const Reading& reading) {
    if (!reading.usable() || std::abs(reading.value) > kMaxMagnitude) {
      ++bad_;
      return;
    }
    overall_.add(reading);
    while (next_step_ < steps_.size() && run_->recipe_steps[next_step_].from <= reading.time) {
      ++next_step_;
    }
    if (next_step_ > 0) steps_[next_step_ - 1].add(reading);
    if (buckets_.empty()) return;
    const auto bucket = static_cast<std::size_t>((reading.time.ns - from().ns) / bucket_ns_);
    if (bucket < buckets_.size()) buckets_[bucket].add(reading);
  }

  RunSummary result() const {
    RunSummary summary;
    summary.overall = overall_.result();
    summary.bad = bad_;
    for (const Accumulator& step : steps_) summary.steps.push_back(step.result());
    for (const Accumulator& bucket : buckets_) {
      const RunStatistics values = bucket.result();
      summary.trace.push_back(values.count > 0 ? std::optional(values.mean) : std::nullopt);
    }
    return summary;
  }

 private:
  const Run* run_;
  std::pair<WallTime, WallTime> range_;
  std::int64_t bucket_ns_;
  Accumulator overall_;
  std::vector<Accumulator> steps_;
  std::vector<Accumulator> buckets_;
  std::size_t next_step_ = 0;
  std::uint64_t bad_ = 0;
};

/// Feeds the builders in one pass, so that no chunk is decoded twice. Runs may overlap.
/// Returns the number of leading builders that were completed within the reading limit.
Result<std::size_t> scan(const StoreView& store, SensorId sensor,
                         std::span<SummaryBuilder> builders) {
  std::vector<SummaryBuilder*> upcoming;  // The next run is at the back.
  for (SummaryBuilder& builder : builders) {
    if (builder.to().ns > 0) upcoming.push_back(&builder);
  }
  if (upcoming.empty()) return builders.size();
  std::ranges::sort(upcoming, std::greater(), &SummaryBuilder::from);
  const WallTime last = std::ranges::max(upcoming, {}, &SummaryBuilder::to)->to();
  std::vector<SummaryBuilder*> active;
  WallTime next_change;
  const auto advance = [&](WallTime time) {
    if (time < next_change) return;
    for (; !upcoming.empty() && upcoming.back()->from() <= time; upcoming.pop_back()) {
      active.push_back(upcoming.back());
    }
    std::erase_if(active, [time](const SummaryBuilder* each) { return each->to() < time; });
    next_change = upcoming.empty() ? last : upcoming.back()->from();
    for (const SummaryBuilder* each : active) next_change = std::min(next_change, each->to());
  };
  const auto skip_chunk = [&](const ReadingRun& chunk) {
    advance(chunk.run.first.time);
    return active.empty() && chunk.run.last.time < next_change;
  };
  std::int64_t budget = limits::kReadingsVisited;
  WallTime reached;
  const auto add = [&](const Reading& reading) {
    advance(reading.time);
    for (SummaryBuilder* each : active) each->add(reading);
    reached = reading.time;
    budget -= std::max<std::int64_t>(1, std::ssize(active));
    return budget > 0;
  };
  const auto visited = store.visit_runs(sensor, upcoming.back()->from(), last, skip_chunk, add);
  if (!visited) return std::unexpected(visited.error());
  if (budget > 0) return builders.size();
  std::size_t complete = 0;
  while (complete < builders.size() && builders[complete].to() <= reached) ++complete;
  return complete;
}

/// Returns the time from which a run's readings are still to come, if there is one.
std::optional<WallTime> missing_from(const SensorState& state, const Run& run) {
  if (run.route_step == 0 || is_measurement(state.info)) return std::nullopt;
  if (!state.progress || state.progress->complete_to >= run.to) return std::nullopt;
  if (state.newest && state.newest->time >= run.to) return std::nullopt;
  return state.progress->complete_to;
}

Result<std::vector<RunSummary>> finish(const StoreView& store, SensorId sensor,
                                       const SensorState& state,
                                       std::span<const SummaryBuilder> builders) {
  auto gaps =
      store.gaps(sensor, std::ranges::min_element(builders, {}, &SummaryBuilder::from)->from(),
                 std::ranges::max_element(builders, {}, &SummaryBuilder::to)->to(), kMaxGaps);
  if (!gaps) return std::unexpected(gaps.error());
  if (gaps->size() == kMaxGaps) gaps->back().to.ns = limits::kTimeNs;
  // Make the ends ascend like the starts, for the binary search below.
  WallTime latest;
  for (Gap& gap : *gaps) gap.to = latest = std::max(latest, gap.to);
  const WallTime horizon = store.complete_from(class_of(state.info));
  const bool is_halted = state.progress && !state.progress->halted.empty();
  std::vector<RunSummary> summaries;
  for (const SummaryBuilder& builder : builders) {
    const Run& run = builder.run();
    const std::optional<WallTime> missing = missing_from(state, run);
    const auto has_gap = [&](WallTime from, WallTime to) {
      if (to.ns == 0) return false;  // The job measured nothing.
      const auto gap = std::ranges::upper_bound(*gaps, from, {}, &Gap::to);
      return from < horizon || (gap != gaps->end() && gap->from < to) ||
             (is_halted && missing && *missing < to);
    };
    RunSummary& summary = summaries.emplace_back(builder.result());
    summary.has_gap = summary.overall.has_gap = has_gap(builder.from(), builder.to());
    summary.is_pending = missing && !is_halted;
    summary.is_expired = builder.to().ns > 0 && builder.from() < horizon;
    const std::vector<RecipeStep>& steps = run.recipe_steps;
    for (std::size_t i = 0; i < steps.size() && summary.has_gap; ++i) {
      summary.steps[i].has_gap =
          has_gap(steps[i].from, i + 1 < steps.size() ? steps[i + 1].from : run.to);
    }
  }
  return summaries;
}

/// Checks a query, and returns the number of its runs that fit in one reply.
Result<std::size_t> count_fitting_runs(const RunSummaryQuery& query) {
  if (query.trace_points > kMaxTracePoints || (query.trace_points > 0 && query.bucket_ns <= 0)) {
    return make_error(Errc::kInvalidArgument, "a trace needs a positive bucket width and at most " +
                                                  std::to_string(kMaxTracePoints) + " points");
  }
  std::size_t count = 0;
  std::size_t entries = 0;
  for (const Run& run : query.runs) {
    if (auto valid = check_run(run); !valid) return std::unexpected(valid.error());
    entries += 1 + run.recipe_steps.size() + query.trace_points;
    if (entries > kMaxReplyEntries) break;
    ++count;
  }
  return count;
}

/// Returns the stored summary of each run that has one and needs no readings.
Result<std::vector<std::optional<RunSummary>>> find_stored(const StoreView& store,
                                                           const RunSummaryQuery& query,
                                                           std::span<const Run> runs) {
  std::vector<std::optional<RunSummary>> usable(runs.size());
  const WallTime horizon = store.complete_from(DataClass::kReadings);
  const WallTime first = std::ranges::min_element(runs, {}, &Run::from)->from;
  if (query.trace_points > 0 && first >= horizon) return usable;
  // An hour stops being listed only after its statistics are stored, so the list must come first.
  const ChangedHours changed = store.changed_hours(
      hour_of(first), hour_of(std::ranges::max_element(runs, {}, &Run::to)->to));
  auto stored = read_statistics(store, query.sensor, runs);
  if (!stored) return std::unexpected(stored.error());
  for (std::size_t i = 0; i < runs.size(); ++i) {
    std::optional<StoredStatistics>& found = (*stored)[i];
    if (!found || found->summary.steps.size() != runs[i].recipe_steps.size()) continue;
    const auto next = changed.lower_bound(hour_of(runs[i].from));
    const bool is_current = next == changed.end() || next->first > hour_of(runs[i].to);
    found->summary.is_expired = runs[i].from < horizon;
    if (!found->summary.is_expired && (!is_current || query.trace_points > 0)) continue;
    found->summary.trace.resize(query.trace_points);
    usable[i] = std::move(found->summary);
  }
  return usable;
}

}  // namespace

RunStatistics RunSummary::find(const Run& run, std::string_view step) const {
  if (step.empty()) return overall;
  for (std::size_t i = 0; i < std::min(steps.size(), run.recipe_steps.size()); ++i) {
    if (run.recipe_steps[i].name == step) return steps[i];
  }
  return {};
}

std::pair<WallTime, WallTime> reading_range(const Run& run, const SensorInfo& sensor) {
  if (is_measurement(sensor)) return {run.measured_from, run.measured_to};
  return {run.from, run.to};
}

Result<RunSummaryAnswer> summarize_readings(const StoreView& store, SensorId sensor,
                                            const RunSummaryQuery& query) {
  const auto count = count_fitting_runs(query);
  if (!count) return std::unexpected(count.error());
  // Read the progress first, because more readings may arrive during the scan.
  const SensorState state = store.state(sensor);
  const SensorInfo& info = state.info;
  std::vector<SummaryBuilder> builders;
  for (const Run& run : std::span(query.runs).first(*count))
    builders.emplace_back(run, info, query);
  if (builders.empty()) return RunSummaryAnswer{info, {}};
  Result<std::size_t> complete = scan(store, sensor, builders);
  if (complete && *complete == 0 && builders.size() > 1) {
    builders.assign(1, SummaryBuilder(query.runs.front(), info, query));
    complete = scan(store, sensor, builders);
  }
  if (!complete) return std::unexpected(complete.error());
  if (*complete == 0) return std::unexpected(too_many_readings());
  auto summaries = finish(store, sensor, state, std::span(builders).first(*complete));
  if (!summaries) return std::unexpected(summaries.error());
  return RunSummaryAnswer{info, std::move(*summaries)};
}

Result<RunSummaryAnswer> execute(const StoreView& store, const RunSummaryQuery& query) {
  const auto count = count_fitting_runs(query);
  if (!count) return std::unexpected(count.error());
  const auto sensor = store.find(query.sensor);
  if (!sensor) return std::unexpected(sensor.error());
  if (*count == 0 || is_measurement(store.state(*sensor).info)) {
    return summarize_readings(store, *sensor, query);
  }
  const auto runs = std::span(query.runs).first(*count);
  auto stored = find_stored(store, query, runs);
  if (!stored) return std::unexpected(stored.error());
  RunSummaryQuery rest{query.sensor, {}, query.bucket_ns, query.trace_points};
  for (std::size_t i = 0; i < runs.size(); ++i) {
    if (!(*stored)[i]) rest.runs.push_back(runs[i]);
  }
  auto computed = summarize_readings(store, *sensor, rest);
  if (!computed) return computed;
  RunSummaryAnswer answer{computed->sensor, {}};
  auto next = computed->summaries.begin();
  for (std::optional<RunSummary>& summary : *stored) {
    if (!summary && next == computed->summaries.end()) break;
    answer.summaries.push_back(std::move(summary ? *summary : *next++));
  }
  return answer;
}

}  // namespace cohort::sensors
