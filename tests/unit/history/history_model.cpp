#include "unit/history/history_model.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "unit/sensors/store_files.h"

namespace cohort::sensors {

namespace {

constexpr WallTime kEndOfTime{limits::kTimeNs};

/// Returns each reading's weight as sensors/runs/README.md defines it. `end` ends the period.
std::vector<double> weights_of(const std::vector<Reading>& readings, WallTime end) {
  // Readings within a microsecond have one timestamp, and share its interval.
  std::vector<std::pair<WallTime, std::size_t>> ties;
  for (const Reading& reading : readings) {
    if (ties.empty() || reading.time.ns - ties.back().first.ns >= 1'000)
      ties.emplace_back(reading.time, 0);
    ++ties.back().second;
  }
  std::vector<double> weights;
  double shortest = HUGE_VAL;
  double longest = 0;
  double interval = 0;
  for (std::size_t i = 0; i + 1 < ties.size(); ++i) {
    interval = static_cast<double>(ties[i + 1].first.ns - ties[i].first.ns);
    const double share = interval / static_cast<double>(ties[i].second);
    weights.insert(weights.end(), ties[i].second, share);
    if (i == 0 && ties[i].second > 1) continue;  // The period may start within this timestamp.
    shortest = std::min(shortest, share);
    longest = std::max(longest, share);
  }
  const auto rest = ties.size() < 2 ? 0 : static_cast<double>(end.ns - ties.back().first.ns);
  if (longest <= 1.25 * shortest && rest <= 1.25 * interval) {
    weights.assign(readings.size(), 1);
  } else {
    weights.resize(readings.size(), std::max(rest / static_cast<double>(ties.back().second),
                                             std::min(shortest, interval)));
  }
  return weights;
}

/// Calculates statistics in two passes, independently of the product.
RunStatistics statistics_of(const std::vector<Reading>& all, WallTime end) {
  const std::vector<double> all_weights = weights_of(all, end);
  std::vector<Reading> readings;
  std::vector<double> weights;
  double total = 0;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (!all[i].usable()) continue;
    readings.push_back(all[i]);
    total += weights.emplace_back(all_weights[i]);
  }
  if (readings.empty()) return {};
  const auto count = static_cast<double>(readings.size());
  RunStatistics result{.count = readings.size(),
                       .min = std::ranges::min(readings, {}, &Reading::value).value,
                       .max = std::ranges::max(readings, {}, &Reading::value).value,
                       .duration_ns = readings.back().time.ns - readings.front().time.ns};
  for (std::size_t i = 0; i < readings.size(); ++i)
    result.mean += readings[i].value * weights[i] / total;
  double squares = 0;
  for (std::size_t i = 0; i < readings.size(); ++i) {
    squares += std::pow(readings[i].value - result.mean, 2) * weights[i] / total * count;
  }
  result.deviation = std::sqrt(squares / std::max(1.0, count - 1));
  return result;
}

bool is_close(const RunStatistics& actual, const RunStatistics& expected) {
  return actual.count == expected.count && actual.min == expected.min &&
         actual.max == expected.max && actual.duration_ns == expected.duration_ns &&
         std::abs(actual.mean - expected.mean) < 1e-6 &&
         std::abs(actual.deviation - expected.deviation) < 1e-6;
}

bool overlaps(const Run& run, const ReadingRange& range) {
  return run.from <= range.to && run.to >= range.from && range.sensor.starts_with(run.station);
}

/// Describes the first complete part of `summary` that differs from the run's `readings`, if any.
std::string compare_summary(const Run& run, const RunSummary& summary,
                            const std::vector<Reading>& readings) {
  const auto compare = [&](const RunStatistics& actual, WallTime from, WallTime to) {
    const RunStatistics expected =
        statistics_of({std::ranges::lower_bound(readings, from, {}, &Reading::time),
                       std::ranges::upper_bound(readings, to, {}, &Reading::time)},
                      to == run.to ? to : WallTime{to.ns + 1});
    if (is_close(actual, expected)) return std::string();
    return fmt::format("{} from {} to {} is complete with {} of {} readings, mean {} instead of {}",
                       run.name, format_hours(from), format_hours(to), actual.count, expected.count,
                       actual.mean, expected.mean);
  };
  std::string violation = summary.has_gap ? "" : compare(summary.overall, run.from, run.to);
  for (std::size_t step = 0; step < run.recipe_steps.size() && violation.empty(); ++step) {
    if (summary.steps.at(step).has_gap) continue;
    const bool is_last = step + 1 == run.recipe_steps.size();
    const WallTime to = is_last ? run.to : WallTime{run.recipe_steps[step + 1].from.ns - 1};
    violation = compare(summary.steps[step], run.recipe_steps[step].from, to);
  }
  return violation;
}

}  // namespace

std::string format_hours(WallTime time) {
  return fmt::format("{:.4f} h", static_cast<double>(time.ns - kHistoryStart.ns) / kHourNs);
}

std::vector<Reading> HistoryModel::between(const std::string& sensor, WallTime from,
                                           WallTime to) const {
  std::vector<Reading> found;
  const auto all = readings.find(sensor);
  if (all == readings.end()) return found;
  for (auto at = all->second.lower_bound(from); at != all->second.end() && at->first <= to; ++at) {
    found.push_back(at->second);
  }
  return found;
}

bool HistoryModel::add(const std::string& sensor, const Reading& reading) {
  auto& all = readings[sensor];
  if (!all.emplace(reading.time, reading).second) return false;
  invalidate_runs({sensor, reading.time, reading.time}, {});
  return true;
}

void HistoryModel::withdraw(const ReadingRange& range, WallTime horizon,
                            const std::optional<std::set<WallTime>>& imported) {
  for (const auto& [name, run] : runs) {
    if (!overlaps(run, range)) continue;
    if (!imported || run.from >= horizon) {
      readings_outside_imports.erase(name);
      continue;
    }
    std::vector<Reading>& kept =
        readings_outside_imports.try_emplace(name, between(range.sensor, run.from, run.to))
            .first->second;
    std::erase_if(kept, [&](const Reading& reading) { return imported->contains(reading.time); });
  }
  auto& all = readings[range.sensor];
  all.erase(all.lower_bound(range.from), all.upper_bound(range.to));
  invalidate_runs(range, horizon);
}

void HistoryModel::invalidate_runs(const ReadingRange& range, WallTime changed_from) {
  for (const auto& [name, run] : runs) {
    if (!overlaps(run, range)) continue;
    summarized_runs.erase(name);
    if (run.from >= changed_from) changed_runs.insert(name);
  }
}

bool HistoryChecker::may_be_unknown(std::uint16_t site, const std::string& sensor) {
  const WallTime horizon = plant_.store(site).complete_from(DataClass::kReadings);
  const auto& all = model_.readings.at(sensor);
  return all.empty() || all.rbegin()->first < horizon;
}

std::string HistoryChecker::check_readings(std::uint16_t site, PerClass<WallTime> required_from) {
  const Store& store = plant_.store(site);
  const auto ids = store.sensors();
  for (const auto& [sensor, expected] : model_.readings) {
    const auto id = ids.find(sensor);
    if (id == ids.end() && may_be_unknown(site, sensor)) continue;
    if (id == ids.end()) return sensor + " is unknown";
    const std::vector<Reading> stored = all_readings(store, id->second);
    const std::vector<Gap> gaps = store.gaps(id->second, {0}, kEndOfTime, 100'000).value();
    const DataClass which = class_of(store.state(id->second).info);
    auto next = stored.begin();
    for (const auto& [time, reading] : expected) {
      if (next != stored.end() && next->time <= time) {
        if (*next != reading) break;
        ++next;
        continue;
      }
      const auto covers = [missing = time](const Gap& gap) {
        return gap.from <= missing && missing <= gap.to;
      };
      // No answer about the future is complete, so it needs no gaps.
      if (time >= required_from[which] ||
          (time <= plant_.now() && std::ranges::none_of(gaps, covers))) {
        return fmt::format("{} lacks the reading at {}; horizon: {}", sensor, format_hours(time),
                           format_hours(store.complete_from(which)));
      }
    }
    if (next == stored.end()) continue;
    return fmt::format("{} has a wrong, repeated or withdrawn reading at {}", sensor,
                       format_hours(next->time));
  }
  return {};
}

std::string HistoryChecker::check_interval(std::uint16_t site, const ReadingRange& range) {
  const auto answer = plant_.ask(
      site, IntervalQuery{{range.sensor}, range.from, range.to, limits::kIntervalSamples});
  if (!answer && may_be_unknown(site, range.sensor)) return {};
  if (!answer) return "an interval query failed: " + answer.error().text;
  const std::string subject = fmt::format("{} from {} to {}", range.sensor,
                                          format_hours(range.from), format_hours(range.to));
  const std::vector<Reading> expected = model_.between(range.sensor, range.from, range.to);
  for (const IntervalSample& sample : answer->samples) {
    const auto found = std::ranges::lower_bound(expected, sample.reading.time, {}, &Reading::time);
    if (found == expected.end() || *found != sample.reading) return subject + ": a wrong reading";
  }
  if (!answer->incomplete.empty()) {
    if (answer->certain < expected.size()) ++coverage_["incomplete answers that lack readings"];
    return {};
  }
  if (!expected.empty()) ++coverage_["complete answers with readings"];
  if (answer->certain == expected.size()) return {};
  return fmt::format("{} is complete with {} of {} readings", subject, answer->certain,
                     expected.size());
}

std::string HistoryChecker::check_results(std::uint16_t site) {
  const auto answer = plant_.ask(site, RunsQuery{});
  if (!answer) return "a query for runs failed: " + answer.error().text;
  std::set<std::string> names;
  for (const Run& run : answer->runs) {
    const auto expected = model_.runs.find(run.name);
    if (expected == model_.runs.end() || expected->second != run ||
        !names.insert(run.name).second) {
      return run.name + " is wrong or repeated";
    }
  }
  for (const auto& [name, run] : model_.runs) {
    if (names.contains(name)) continue;
    const auto narrow = plant_.ask(site, RunsQuery{.lot = run.lots.at(0).name, .after = run.from});
    if (!narrow || run.from >= narrow->expired_before)
      return name + " is missing without a warning";
    ++coverage_["expired runs"];
  }
  const EventFilter filter{.kinds = {EventKind::kAnnotation}};
  std::set<std::string> texts;
  for (const Event& event : plant_.store(site).events({0}, kEndOfTime, filter, 100'000).value()) {
    if (!model_.annotations.contains(event.text) || !texts.insert(event.text).second) {
      return "annotation '" + event.text + "' is wrong or repeated";
    }
  }
  const WallTime horizon = plant_.store(site).complete_from(DataClass::kResults);
  for (const auto& [text, time] : model_.annotations) {
    if (time >= horizon && !texts.contains(text)) return "annotation '" + text + "' is missing";
  }
  return {};
}

std::string HistoryChecker::check_summary(const Run& run, const RunSummary& summary) const {
  const auto kept = model_.readings_outside_imports.find(run.name);
  if (kept != model_.readings_outside_imports.end() &&
      compare_summary(run, summary, kept->second).empty()) {
    return {};
  }
  return compare_summary(run, summary, model_.between(run.station + ".flow", run.from, run.to));
}

std::string HistoryChecker::check_statistics(std::uint16_t site,
                                             std::multiset<std::string>& complete) {
  std::map<std::string, RunSummaryQuery> queries;
  for (const auto& [name, run] : model_.runs) queries[run.station].runs.push_back(run);
  for (auto& [station, query] : queries) {
    query.sensor = station + ".flow";
    const auto answer = plant_.ask(site, query);
    if (!answer) return "a query for run statistics failed: " + answer.error().text;
    for (std::size_t index = 0; index < query.runs.size(); ++index) {
      const RunSummary& summary = answer->summaries.at(index);
      if (summary.is_pending) continue;
      if (summary.is_expired && model_.changed_runs.contains(query.runs[index].name)) continue;
      if (auto violation = check_summary(query.runs[index], summary); !violation.empty()) {
        return violation;
      }
      if (summary.has_gap) continue;
      complete.insert(query.runs[index].name);
      ++coverage_[summary.is_expired ? "complete statistics of expired runs"
                                     : "complete statistics"];
    }
  }
  return {};
}

}  // namespace cohort::sensors
