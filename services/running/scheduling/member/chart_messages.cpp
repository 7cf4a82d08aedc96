#include "services/running/scheduling/member/chart_messages.h"

#include <algorithm>
#include <charconv>
#include <map>

#include "services/catalog/causes.h"

namespace cohort::services::scheduling {
namespace {

/// Returns the job that a run is named after, or zero. After a restore from backup, job numbers are
/// reused under new keys.
std::uint64_t order_of_run(const SchedulingState& state, const std::string& run) {
  std::uint64_t order = 0;
  std::from_chars(run.data() + (run.rfind('-') + 1), run.data() + run.size(), order);
  return state.key_of(order) == run ? order : 0;
}

std::unexpected<Error> invalid_chart_update(const wire::Message& change) {
  return make_error(Errc::kInvalidArgument,
                    "the message '" + change.text("command") + "' has a list or text too long");
}

Result<dispatch::Command> parse_chart_list(const wire::Message& change) {
  Result<ChartList> list = wire::from_message<ChartList>(change);
  if (!list) return std::unexpected(list.error());
  const auto is_too_long = [](const dispatch::ChartScope& scope) {
    return std::max({scope.chart.size(), scope.station.size(), scope.recipe.size(),
                     scope.quantity.size()}) > dispatch::limits::kMaxChartTextBytes;
  };
  if (list->charts.size() > dispatch::limits::kMaxCharts ||
      std::ranges::any_of(list->charts, is_too_long)) {
    return invalid_chart_update(change);
  }
  return dispatch::SetCharts{std::move(list->charts)};
}

Result<dispatch::Command> parse_run_results(const SchedulingState& state,
                                            const wire::Message& change) {
  const Result<RunResults> all = wire::from_message<RunResults>(change);
  if (!all) return std::unexpected(all.error());
  if (all->results.size() > dispatch::limits::kMaxChartResults) return invalid_chart_update(change);
  dispatch::ReportChartResults report{all->chart, {}};
  for (const auto& [run, hold_reason, is_violation] : all->results) {
    if (hold_reason.size() > dispatch::limits::kMaxEncodedReasonBytes) {
      return invalid_chart_update(change);
    }
    report.results.push_back({order_of_run(state, run), hold_reason, is_violation});
  }
  return report;
}

ChartChecks list_chart_checks(const SchedulingState& state) {
  const dispatch::Book& book = state.book().book();
  ChartChecks answer;
  for (const dispatch::BookChart& chart : book.charts) answer.charts.push_back(chart.scope);
  std::map<std::string, std::map<std::uint64_t, bool>> runs_by_chart;
  for (const std::string& name : state.book().queues().with_pending_checks()) {
    for (const dispatch::WaferGroup& group : book.active.at(name).groups) {
      for (const dispatch::PendingCheck& check : group.past.pending_checks) {
        runs_by_chart[check.chart][check.order] = check.has_run;
      }
    }
  }
  for (const auto& [chart, runs] : runs_by_chart) {
    for (std::size_t count = 0; const auto& [order, has_run] : runs) {
      if (++count > dispatch::limits::kMaxChartResults) break;
      answer.checks.push_back({chart, state.key_of(order), has_run});
    }
  }
  return answer;
}

wire::Message list_chart_passages(const SchedulingState& state, const std::string& name) {
  for (const dispatch::BookChart& chart : state.book().book().charts) {
    if (chart.scope.chart != name) continue;
    ChartPassages answer;
    answer.is_truncated = chart.passages.size() == dispatch::limits::kMaxChartPassages;
    for (const auto& [lot, order, reached_ms] : chart.passages) {
      answer.passages.push_back({lot, order == 0 ? "" : state.key_of(order), reached_ms});
    }
    return wire::to_message(answer);
  }
  return wire::Message()
      .set("error", "scheduling does not know this chart yet")
      .set("cause", catalog::cause::kChartUnknown);
}

}  // namespace

bool is_chart_update(const dispatch::Book& book, const wire::Message& change) {
  const std::string command = change.text("command");
  return book.rules().has(feature::kChartChecks) &&
         (command == ChartList::kCommand || command == RunResults::kCommand);
}

Result<dispatch::Command> parse_chart_update(const SchedulingState& state,
                                             const wire::Message& change) {
  return change.text("command") == ChartList::kCommand ? parse_chart_list(change)
                                                       : parse_run_results(state, change);
}

std::optional<dispatch::HoldForChart> to_chart_hold(const SchedulingState& state,
                                                    const dispatch::HoldLot& hold,
                                                    const wire::Message& change) {
  if (!state.book().book().rules().has(feature::kChartChecks) || !hold.cause) return std::nullopt;
  const auto source =
      wire::from_message<ChartHoldSource>(change.message(dispatch::HoldLot::kChartField));
  const std::uint64_t order = source ? order_of_run(state, source->run) : 0;
  if (order == 0) return std::nullopt;
  return dispatch::HoldForChart{source->chart, order, hold.lot, hold.cause->station, hold.reason};
}

std::optional<wire::Message> answer_chart_query(const SchedulingState& state,
                                                const wire::Message& question) {
  const std::string what = question.text("question");
  if (what == ChartChecks::kQuestion) return wire::to_message(list_chart_checks(state));
  if (what == ChartPassages::kQuestion) return list_chart_passages(state, question.text("chart"));
  return std::nullopt;
}

}  // namespace cohort::services::scheduling
