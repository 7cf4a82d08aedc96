#include "services/planning/simulation/summary.h"

#include <algorithm>
#include <cmath>
#include <iterator>

#include "services/plant_book/dispatching/fab_calendar.h"
#include "services/plant_book/dispatching/loads.h"
#include "services/plant_book/dispatching/route_flow.h"

namespace cohort::services::simulation {
namespace {

/// Critical values of Student's t for a 95 % confidence interval, starting at 1 degree of freedom.
constexpr double kStudent[] = {12.706, 4.303, 3.182, 2.776, 2.571, 2.447, 2.365, 2.306,
                               2.262,  2.228, 2.201, 2.179, 2.160, 2.145, 2.131, 2.120,
                               2.110,  2.101, 2.093, 2.086, 2.080, 2.074, 2.069, 2.064,
                               2.060,  2.056, 2.052, 2.048, 2.045, 2.042};

double student(std::size_t degrees_of_freedom) {
  if (degrees_of_freedom <= std::size(kStudent)) return kStudent[degrees_of_freedom - 1];
  constexpr double kNormal = 1.959964;
  return kNormal + (std::pow(kNormal, 3) + kNormal) / (4 * static_cast<double>(degrees_of_freedom));
}

/// Estimates a metric across runs, skipping runs in which it has no value.
template <typename ValueOf>
Estimate over(std::span<const RunResult> runs, const ValueOf& value_of) {
  std::vector<double> values;
  for (const RunResult& run : runs) {
    if (const std::optional<double> value = value_of(run)) values.push_back(*value);
  }
  return estimate_of(values);
}

std::optional<double> ratio(double part, double whole) {
  if (whole <= 0) return std::nullopt;
  return part / whole;
}

double as_double(auto value) {
  return static_cast<double>(value);
}

/// Estimates a count per day after the warm-up.
template <typename CountOf>
Estimate per_day(std::span<const RunResult> runs, const CountOf& count_of) {
  return over(runs, [&](const RunResult& run) {
    return ratio(as_double(count_of(run)), as_double(run.length - run.warm_up) / kDay);
  });
}

/// A range of lot types whose results are added up.
struct TypeRange {
  std::size_t first = 0;
  std::size_t count = 1;

  double sum(const RunResult& run, auto TypeResult::* field) const {
    double total = 0;
    for (std::size_t at = first; at < first + count; ++at) total += as_double(run.types[at].*field);
    return total;
  }
  std::optional<double> cycle_time_days(const RunResult& run) const {
    return ratio(sum(run, &TypeResult::cycle_time) / kDay, sum(run, &TypeResult::finished));
  }
};

/// Computes the figures that depend on the lots started after the warm-up.
TypeSummary summarise_lots(std::span<const RunResult> runs, TypeRange types,
                           std::span<const double> raw_ms) {
  const auto raw_time = [&](const RunResult& run) {
    double total = 0;
    for (std::size_t at = types.first; at < types.first + types.count; ++at) {
      total += raw_ms[at] * as_double(run.types[at].finished);
    }
    return total;
  };
  const auto finished = [&](const RunResult& run) { return types.sum(run, &TypeResult::finished); };
  TypeSummary summary;
  summary.cycle_time_days =
      over(runs, [&](const RunResult& run) { return types.cycle_time_days(run); });
  summary.measured_lots = over(runs, finished);
  const Estimate raw_days =
      over(runs, [&](const RunResult& run) { return ratio(raw_time(run) / kDay, finished(run)); });
  summary.raw_process_days = types.count == 1 ? raw_ms[types.first] / kDay : raw_days.mean;
  summary.x_factor = over(runs, [&](const RunResult& run) {
    return ratio(types.sum(run, &TypeResult::cycle_time), raw_time(run));
  });
  summary.on_time = over(runs, [&](const RunResult& run) {
    const double on_time = types.sum(run, &TypeResult::on_time);
    return ratio(on_time, on_time + types.sum(run, &TypeResult::late) +
                              types.sum(run, &TypeResult::overdue));
  });
  for (const RunResult& run : runs) {
    for (const TypeResult& type : std::span(run.types).subspan(types.first, types.count)) {
      summary.cycle_times.merge(type.cycle_times);
    }
  }
  return summary;
}

CrewSummary summarise_crew(const Fab& fab, std::span<const RunResult> runs, std::size_t at) {
  const RunResult& first = runs.front();
  const double available =
      fab.crews[at].people * crew_availability(fab, at, first.measured_from, first.length);
  const Estimate busy = over(runs, [&](const RunResult& run) {
    // A saturated crew can exceed its hours slightly, because it finishes the tasks it has
    // accepted.
    return ratio(as_double(run.crew_work[at]),
                 available * as_double(run.length - run.measured_from))
        .transform([](double fraction) { return std::min(fraction, 1.0); });
  });
  return {.crew = fab.crews[at].name, .people = fab.crews[at].people, .busy = busy};
}

GroupSummary summarise_group(const Fab& fab, std::span<const RunResult> runs, std::size_t at) {
  const double tools = fab.groups[at].tools;
  const RunResult& first = runs.front();
  const Ms on_shift =
      calendar_of(fab, fab.groups[at].hours).worked(first.measured_from, first.length);
  const auto share = [&](auto time_of) {
    return over(runs, [&](const RunResult& run) {
      return ratio(as_double(time_of(run.groups[at])),
                   tools * as_double(run.length - run.measured_from));
    });
  };
  const auto down = [](const GroupResult& group) { return group.repairs + group.maintenance; };
  return {
      .group = fab.groups[at].name,
      .tools = fab.groups[at].tools,
      .busy = over(runs,
                   [&](const RunResult& run) {
                     const double all = tools * as_double(on_shift);
                     return ratio(as_double(run.groups[at].busy),
                                  all - as_double(down(run.groups[at])));
                   }),
      .set_up = share([](const GroupResult& group) { return group.changeovers; }),
      .down = share(down),
      .repair = share([](const GroupResult& group) { return group.repairs; }),
      .maintenance = share([](const GroupResult& group) { return group.maintenance; }),
      .queue_hours = over(runs,
                          [at](const RunResult& run) {
                            return ratio(as_double(run.groups[at].waited) / as_double(kHour),
                                         as_double(run.groups[at].starts));
                          }),
      .off_shift =
          1 -
          ratio(as_double(on_shift), as_double(first.length - first.measured_from)).value_or(1)};
}

}  // namespace

Estimate estimate_of(std::span<const double> values) {
  if (values.empty()) return {};
  const auto count = as_double(values.size());
  double sum = 0;
  for (const double value : values) sum += value;
  const double mean = sum / count;
  if (values.size() == 1) return {.mean = mean, .ci95 = std::nullopt};
  double squares = 0;
  for (const double value : values) squares += (value - mean) * (value - mean);
  return {.mean = mean,
          .ci95 = student(values.size() - 1) * std::sqrt(squares / (count - 1) / count)};
}

std::optional<double> TypeSummary::percentile_days(int percent) const {
  return cycle_times.percentile(percent / 100.0).transform([](Ms time) {
    return as_double(time) / kDay;
  });
}

Summary summarise(const Fab& fab, std::span<const RunResult> runs) {
  Summary summary;
  if (runs.empty()) return summary;
  summary.days = static_cast<std::uint32_t>(runs.front().length / kDay);
  summary.warm_up = static_cast<std::uint32_t>(runs.front().warm_up / kDay);
  summary.seeds = static_cast<std::uint32_t>(runs.size());
  std::vector<double> raw_ms(fab.lots.size());
  for (std::size_t at = 0; at < fab.lots.size(); ++at) {
    raw_ms[at] = raw_process_ms(fab, fab.lots[at]);
    TypeSummary& type = summary.lots.emplace_back(summarise_lots(runs, {at}, raw_ms));
    type.lot_type = fab.lots[at].name;
    type.finished_a_day = per_day(runs, [at](const RunResult& run) { return run.types[at].outs; });
    type.wafer_outs_per_week =
        per_day(runs, [at](const RunResult& run) { return 7 * run.types[at].wafer_outs; });
  }
  summary.total = summarise_lots(runs, {0, fab.lots.size()}, raw_ms);
  summary.total.finished_a_day = per_day(runs, [](const RunResult& run) { return run.outs; });
  summary.total.wafer_outs_per_week =
      per_day(runs, [](const RunResult& run) { return 7 * run.wafer_outs; });
  for (std::size_t at = 0; at < fab.groups.size(); ++at) {
    if (fab.groups[at].kind == GroupKind::kWait) continue;
    summary.groups.push_back(summarise_group(fab, runs, at));
  }
  for (std::size_t at = 0; at < fab.crews.size(); ++at) {
    summary.crews.push_back(summarise_crew(fab, runs, at));
  }
  summary.starts_per_day = per_day(runs, [](const RunResult& run) { return run.flow.lots_in; });
  summary.wafer_starts_per_week =
      per_day(runs, [](const RunResult& run) { return 7 * run.flow.wafers_in; });
  summary.lots_in_fab =
      per_day(runs, [](const RunResult& run) { return as_double(run.flow.lot_time) / kDay; });
  summary.wafers_in_fab = per_day(
      runs, [](const RunResult& run) { return as_double(run.flow.wafer_seconds) * 1000 / kDay; });
  summary.queue_times_over_a_day =
      per_day(runs, [](const RunResult& run) { return run.queue_times_over; });
  summary.scrapped_a_day =
      per_day(runs, [](const RunResult& run) { return run.flow.lots_out - run.outs; });
  return summary;
}

Changes paired_changes(std::span<const RunResult> before, std::span<const RunResult> after) {
  const auto change_of = [&](const auto& value_of) {
    return over(after, [&](const RunResult& run) -> std::optional<double> {
      const auto pair = std::ranges::lower_bound(before, run.seed, {}, &RunResult::seed);
      if (pair == before.end() || pair->seed != run.seed) return std::nullopt;
      const std::optional<double> old_value = value_of(*pair);
      const std::optional<double> new_value = value_of(run);
      return old_value && new_value ? ratio(*new_value - *old_value, *old_value) : std::nullopt;
    });
  };
  const auto cycle_time_change = [&](TypeRange types) {
    return change_of([types](const RunResult& run) { return types.cycle_time_days(run); });
  };
  Changes changes;
  const std::size_t types = before.empty() ? 0 : before.front().types.size();
  for (std::size_t at = 0; at < types; ++at) changes.cycle_times.push_back(cycle_time_change({at}));
  changes.cycle_time = cycle_time_change({0, types});
  changes.wafer_outs = change_of([](const RunResult& run) { return as_double(run.wafer_outs); });
  changes.wip = change_of([](const RunResult& run) { return as_double(run.flow.lot_time); });
  return changes;
}

}  // namespace cohort::services::simulation
