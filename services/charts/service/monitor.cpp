#include "services/charts/service/monitor.h"

#include <algorithm>

#include "platform/base/instrument.h"
#include "platform/base/text.h"
#include "platform/task/timeout.h"
#include "sensors/charts/reader.h"
#include "services/alarms/api.h"
#include "services/gate/gate.h"
#include "services/gate/service_call.h"
#include "services/scheduling/api.h"

namespace cohort::services::charts {
namespace {

constexpr Duration kPollInterval = seconds(1);
constexpr Duration kCallTimeout = seconds(10);
/// Time after which a run with incomplete readings is skipped, and a failure raises an alarm.
constexpr Duration kWaitTimeout = seconds(30);
constexpr Duration kMaxClockSkew = seconds(60);
constexpr Duration kIdleLookback = seconds(600);
constexpr std::size_t kMaxRunsPerPoll = 50;
/// Number of unsent holds at which a chart stops reading further runs.
constexpr std::size_t kMaxPendingHolds = 100;

wire::Message seal_update(const operators::Seal& seal, const wire::Message& update) {
  return seal.close(operators::passed_on(update, ProcessId{}, 0));
}

}  // namespace

task::Task<void> ChartMonitor::run() {
  client::Process& process = member_.process();
  while (!process.closed()) {
    std::erase_if(waits_, [this](const auto& entry) { return !table_.find(entry.first); });
    for (std::string name; member_.oldest() && process.serving();) {
      const auto next = table_.charts().upper_bound(name);
      if (next == table_.charts().end()) break;
      name = next->first;
      co_await poll(name);
    }
    co_await process.scheduler().sleep_for(kPollInterval);
  }
}

task::Task<void> ChartMonitor::poll(std::string name) {
  ChartState state = *table_.find(name);
  std::string problem;
  if (state.pending_holds.size() < kMaxPendingHolds) {
    auto runs = co_await read_new_runs(state);
    ChartProgress checks{name, state.revision};
    if (runs) checks.runs = std::move(*runs);
    if (!runs) problem = "cannot check runs: " + runs.error().text;
    co_await report(std::move(checks));
    if (table_.find(name) == nullptr) co_return;
    state = *table_.find(name);
  }
  ChartProgress actions{name, state.revision};
  for (const PendingHold& hold : state.pending_holds) {
    const auto result = co_await send_hold(hold, state.status.chart.spec.source.station);
    if (!result) {
      problem = "cannot hold lot " + hold.lot + ": " + result.error().text;
      break;
    }
    actions.holds.push_back(*result);
  }
  actions.listed_alarms = co_await find_listed_alarms(state);
  problem = cut_text(std::move(problem), kMaxTextBytes);
  const bool is_stalled = has_timed_out(waits_[name].failing_since, !problem.empty());
  if ((is_stalled || problem.empty()) && problem != state.status.problem) actions.problem = problem;
  co_await report(std::move(actions));
}

task::Task<Result<std::vector<spc::RunSample>>> ChartMonitor::read_new_runs(ChartState state) {
  const SavedChart& chart = state.status.chart;
  const spc::ChartSource& source = chart.spec.source;
  // Runs dated in the future must wait, or the chart would move past the present.
  const WallTime latest{member_.options().wall_now().ns + kMaxClockSkew.count()};
  if (state.checked_until >= latest) {
    co_return make_error(Errc::kRefused, "a clock was ahead; save the chart again with --replace");
  }
  // A rarely used recipe leaves many other runs to search, so most idle polls skip the old ones.
  Waits& waits = waits_[chart.name];
  auto idle_since = std::exchange(waits.idle_since, std::nullopt);
  if (idle_since && has_timed_out(idle_since, true)) idle_since.reset();
  const WallTime earliest{idle_since ? latest.ns - kIdleLookback.count() : 0};
  const sensors::RunsQuery query{.station = source.station,
                                 .recipe = source.recipe,
                                 .after = std::max(state.checked_until, earliest),
                                 .to = latest,
                                 .limit = state.recent_runs.size() + kMaxRunsPerPoll,
                                 .newest = false};
  auto listed = co_await history_.ask(query);
  if (!listed) co_return std::unexpected(listed.error());
  std::erase_if(listed->runs,
                [&state](const sensors::Run& run) { return !state.needs_check(run.name, run.to); });
  if (listed->runs.empty()) {
    waits.idle_since = idle_since.value_or(member_.process().scheduler().now());
    co_return std::vector<spc::RunSample>();
  }
  auto series = co_await spc::read_samples(history_, source, std::move(listed->runs));
  if (!series) co_return std::unexpected(series.error());
  const Result<void> comparable = spc::check_unit(chart.baseline, series->unit);
  if (!comparable) co_return std::unexpected(comparable.error());

  std::vector<spc::RunSample>& runs = series->runs;
  auto end = std::ranges::find_if(runs, &spc::RunSample::is_pending);
  if (has_timed_out(waits.incomplete_since, end == runs.begin())) {
    ++end;
    waits.incomplete_since.reset();
  }
  runs.erase(end, runs.end());
  co_return std::move(runs);
}

task::Task<Result<ChartProgress::HoldResult>> ChartMonitor::send_hold(PendingHold hold,
                                                                      std::string station) {
  wire::Message command = scheduling::message_of(dispatch::HoldLot{hold.lot, hold.reason});
  command.set(dispatch::HoldLot::kChartField, wire::Message().set("station", station));
  if (!COHORT_MUTANT("chart_hold_without_id"))
    command.set(dispatch::kRequestIdField, hold.request_id);
  client::Process& process = member_.process();
  auto call = operators::change_service(process, scheduling::kGroup, scheduling::kUpdateEntry,
                                        seal_update(seal_, command));
  const auto reply = co_await task::within(process.scheduler(), std::move(call), kCallTimeout);
  if (!reply) co_return make_error(Errc::kTimedOut, "scheduling does not reply");
  ChartProgress::HoldResult result{hold.request_id};
  if (reply->has_value() || COHORT_MUTANT("chart_hold_not_retried")) co_return result;
  if (reply->error().code != Errc::kRefused) co_return std::unexpected(reply->error());
  result.refusal = reply->error().text;
  co_return result;
}

task::Task<std::vector<std::string>> ChartMonitor::find_listed_alarms(ChartState state) {
  std::vector<std::string> texts;
  if (!state.violation_alarm.is_pending && !state.hold_alarm.is_pending) co_return texts;
  client::Process& process = member_.process();
  const auto reply = co_await task::within(process.scheduler(), alarms::ask(process), kCallTimeout);
  if (!reply || !*reply) co_return texts;
  for (const alarms::AlarmRow& row : (*reply)->alarms) {
    for (const ChartState::Alarm* const alarm : {&state.violation_alarm, &state.hold_alarm}) {
      if (row.active && alarm->is_pending && row.text == alarm->text) texts.push_back(row.text);
    }
  }
  co_return texts;
}

task::Task<void> ChartMonitor::report(ChartProgress progress) {
  if (progress.is_empty()) co_return;
  // If the update fails, the next poll finds the same work again.
  const auto reply = co_await updates_.update(seal_update(seal_, to_update(progress)));
  if (reply && reply->flag("ok")) co_return;
  member_.log("cannot update chart " + progress.name + ": " +
              (reply ? reply->text("error") : reply.error().text));
}

bool ChartMonitor::has_timed_out(std::optional<MonotonicTime>& since, bool is_waiting) const {
  const MonotonicTime now = member_.process().scheduler().now();
  since = is_waiting ? std::optional(since.value_or(now)) : std::nullopt;
  return since && now - *since >= kWaitTimeout;
}

}  // namespace cohort::services::charts
