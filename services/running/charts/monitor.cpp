#include "services/running/charts/monitor.h"

#include <algorithm>
#include <iterator>

#include "platform/base/instrument.h"
#include "platform/base/text.h"
#include "platform/task/timeout.h"
#include "platform/tools/plant_level.h"
#include "sensors/charts/reader.h"
#include "services/catalog/causes.h"
#include "services/clients/alarms/api.h"
#include "services/clients/authorization/gate.h"
#include "services/clients/operators/service_call.h"
#include "services/clients/scheduling/api.h"

namespace cohort::services::charts {
namespace {

/// Interval at which scheduling is asked for waiting lots, if any chart holds lots.
constexpr Duration kRoundInterval = millis(250);
/// Number of rounds between the polls of a chart for which no lot waits.
constexpr std::uint64_t kRoundsPerPoll = 4;
/// Kept short, so that alarms are not delayed much while scheduling hangs.
constexpr Duration kQueryTimeout = seconds(2);
/// Time for which a working sensor history may lack an awaited run before the run is skipped.
constexpr Duration kMissingRunTimeout = seconds(15);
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

/// Fails while the store is being repaired, because the chart would move past the missing runs.
Result<void> check_listing(const Result<sensors::RunsAnswer>& listed) {
  if (!listed) return std::unexpected(listed.error());
  const std::optional<sensors::RunLoss>& loss = listed->loss;
  if (loss && loss->is_repairing) return make_error(Errc::kRefused, loss->describe());
  return {};
}

}  // namespace

task::Task<void> ChartMonitor::run() {
  client::Process& process = member_.process();
  for (std::uint64_t round = 0; !process.closed(); ++round) {
    std::erase_if(waits_, [this](const auto& entry) { return !table_.find(entry.first); });
    if (member_.oldest() && process.serving()) co_await poll_charts(round % kRoundsPerPoll == 0);
    const bool skips_rounds = table_.charts().empty() && round % kRoundsPerPoll == 0;
    if (skips_rounds) round += kRoundsPerPoll - 1;
    const std::int64_t rounds = skips_rounds ? kRoundsPerPoll : 1;
    co_await process.scheduler().sleep_for(kRoundInterval * rounds);
  }
}

task::Task<void> ChartMonitor::poll_charts(bool polls_all) {
  const bool holds_lots = std::ranges::any_of(
      table_.charts(), [](const auto& entry) { return entry.second.status.chart.holds_lots; });
  if (!polls_all && !holds_lots) co_return;
  client::Process& process = member_.process();
  if (polls_all && !has_chart_checks_) {
    const FeatureSet features = co_await tools::plant_features(process);
    has_chart_checks_ = features.has(feature::kChartChecks);
  }
  Checks checks;
  if (has_chart_checks_) checks = co_await sync_with_scheduling();
  for (std::string name; member_.oldest() && process.serving();) {
    const auto next = table_.charts().upper_bound(name);
    if (next == table_.charts().end()) break;
    name = next->first;
    Checks own;
    std::ranges::copy_if(checks, std::back_inserter(own),
                         [&name](const auto& check) { return check.chart == name; });
    if (polls_all || !own.empty()) co_await poll(name, std::move(own));
  }
}

task::Task<ChartMonitor::Checks> ChartMonitor::sync_with_scheduling() {
  client::Process& process = member_.process();
  auto known = co_await task::within(
      process.scheduler(), scheduling::ask<scheduling::ChartChecks>(process), kQueryTimeout);
  if (!known || !*known) co_return Checks();
  scheduling::ChartList list;
  for (const auto& [name, state] : table_.charts()) {
    list.charts.push_back(scope_of(state.status.chart));
  }
  if (list.charts == (*known)->charts) co_return std::move((*known)->checks);
  // The checks may belong to a previous definition of a chart. The next round asks again, and
  // repeats the list if necessary.
  static_cast<void>(co_await send_to_scheduling(to_update(list)));
  co_return Checks();
}

task::Task<void> ChartMonitor::poll(std::string name, Checks checks) {
  ChartState state = *table_.find(name);
  std::string problem;
  if (state.pending_holds.size() < kMaxPendingHolds) {
    const Result<void> checked = co_await check_runs(state, checks);
    if (!checked) {
      problem = "cannot check runs: " + checked.error().text;
      waits_[name].awaited_since.clear();
    }
    if (table_.find(name) == nullptr) co_return;
    state = *table_.find(name);
  }
  const Result<void> sent = co_await send_results(state, std::move(checks));
  if (!sent) problem = "cannot send results to scheduling: " + sent.error().text;
  ChartProgress actions{name, state.revision};
  for (const PendingHold& hold : state.pending_holds) {
    const auto result = co_await send_hold(hold, state.status.chart);
    if (!result) {
      problem = "cannot hold lot " + hold.lot + ": " + result.error().text;
      break;
    }
    actions.holds.push_back(*result);
  }
  actions.listed_alarms = co_await find_listed_alarms(state);
  problem = cut_text(std::move(problem), kMaxTextBytes);
  const bool is_stalled = has_timed_out(waits_[name].failing_since, !problem.empty(), kWaitTimeout);
  if ((is_stalled || problem.empty()) && problem != state.status.problem) actions.problem = problem;
  co_await report(std::move(actions));
}

task::Task<Result<void>> ChartMonitor::check_runs(ChartState state, Checks checks) {
  // An awaited run can be older than an idle poll looks back, for example after an outage.
  if (!checks.empty()) waits_[state.status.chart.name].idle_since.reset();
  std::vector<std::string> void_runs;
  auto runs = co_await read_new_runs(state, &void_runs);
  if (!runs) co_return std::unexpected(runs.error());
  ChartProgress progress{state.status.chart.name, state.revision, std::move(*runs)};
  progress.keeps_results = has_chart_checks_;
  progress.void_runs = std::move(void_runs);
  auto extended = co_await add_overdue_runs(state, std::move(checks), progress);
  if (extended) progress = std::move(*extended);
  std::vector<spc::RunSample> all = progress.overdue_runs;
  all.insert(all.end(), progress.runs.begin(), progress.runs.end());
  if (has_chart_checks_ && !all.empty() && state.would_violate(all)) {
    client::Process& process = member_.process();
    const scheduling::ChartPassages::Question question{progress.name};
    auto log = co_await task::within(process.scheduler(),
                                     scheduling::ask<scheduling::ChartPassages>(process, question),
                                     kQueryTimeout);
    if (log && *log) progress.passages = std::move(**log);
  }
  co_await report(std::move(progress));
  if (!extended) co_return std::unexpected(extended.error());
  co_return Result<void>();
}

task::Task<Result<ChartProgress>> ChartMonitor::add_overdue_runs(ChartState state, Checks checks,
                                                                 ChartProgress progress) {
  const SavedChart& chart = state.status.chart;
  // An empty list may only mean that scheduling did not answer, which restarts the waits.
  auto& awaited_since = waits_[chart.name].awaited_since;
  auto previous = std::exchange(awaited_since, {});
  std::vector<std::string> overdue;
  for (const auto& [name, run, has_run] : checks) {
    const bool is_read = std::ranges::count(progress.runs, run, &spc::RunSample::run) > 0;
    if (is_read || state.find_result(run) != nullptr) continue;
    if (has_timed_out(previous[run], true, kMissingRunTimeout) || !has_run) {
      overdue.push_back(run);
    } else {
      awaited_since[run] = previous[run];
    }
  }
  std::vector<sensors::Run> found;
  for (const std::string& run : overdue) {
    const sensors::RunsQuery query{.station = chart.spec.source.station, .name = run, .limit = 1};
    auto listed = co_await history_.ask(query);
    if (auto ok = check_listing(listed); !ok) co_return std::unexpected(ok.error());
    if (listed->runs.empty()) {
      progress.missing_runs.push_back(run);
    } else if (!state.needs_check(run, listed->runs.front().to)) {
      found.push_back(std::move(listed->runs.front()));
    }
  }
  if (found.empty()) co_return progress;
  auto samples = co_await read_samples(chart, std::move(found));
  if (!samples) co_return std::unexpected(samples.error());
  progress.overdue_runs = std::move(*samples);
  co_return progress;
}

task::Task<Result<std::vector<spc::RunSample>>> ChartMonitor::read_samples(
    SavedChart chart, std::vector<sensors::Run> runs) {
  auto series = co_await spc::read_samples(history_, chart.spec.source, std::move(runs));
  if (!series) co_return std::unexpected(series.error());
  const Result<void> comparable = spc::check_unit(chart.baseline, series->unit);
  if (!comparable) co_return std::unexpected(comparable.error());
  co_return std::move(series->runs);
}

task::Task<Result<std::vector<spc::RunSample>>> ChartMonitor::read_new_runs(
    ChartState state, std::vector<std::string>* void_runs) {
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
  if (idle_since && has_timed_out(idle_since, true, kWaitTimeout)) idle_since.reset();
  const WallTime earliest{idle_since ? latest.ns - kIdleLookback.count() : 0};
  const sensors::RunsQuery query{.station = source.station,
                                 .recipe = source.recipe,
                                 .after = std::max(state.checked_until, earliest),
                                 .to = latest,
                                 .limit = state.recent_runs.size() + kMaxRunsPerPoll,
                                 .newest = false,
                                 .includes_void = true};
  auto listed = co_await history_.ask(query);
  if (auto ok = check_listing(listed); !ok) co_return std::unexpected(ok.error());
  for (const sensors::Run& run : listed->runs) {
    if (run.is_void && std::ranges::count(state.points, run.name, &ChartState::Point::run) > 0) {
      void_runs->push_back(run.name);
    }
  }
  std::erase_if(listed->runs, [&state](const sensors::Run& run) {
    return run.is_void || !state.needs_check(run.name, run.to);
  });
  if (listed->runs.empty()) {
    waits.idle_since = idle_since.value_or(member_.process().scheduler().now());
    co_return std::vector<spc::RunSample>();
  }
  auto samples = co_await read_samples(chart, std::move(listed->runs));
  if (!samples) co_return samples;

  std::vector<spc::RunSample>& runs = *samples;
  auto end = std::ranges::find_if(runs, &spc::RunSample::is_pending);
  if (has_timed_out(waits.incomplete_since, end == runs.begin(), kWaitTimeout)) {
    ++end;
    waits.incomplete_since.reset();
  }
  runs.erase(end, runs.end());
  co_return std::move(runs);
}

task::Task<Result<ChartProgress::HoldResult>> ChartMonitor::send_hold(PendingHold hold,
                                                                      SavedChart chart) {
  wire::Message command = scheduling::message_of(dispatch::HoldLot{hold.lot, hold.reason});
  const scheduling::ChartHoldSource source{chart.spec.source.station, chart.name, hold.run};
  command.set(dispatch::HoldLot::kChartField, wire::to_message(source));
  if (!COHORT_MUTANT("chart_hold_without_id"))
    command.set(dispatch::kRequestIdField, hold.request_id);
  const auto reply = co_await send_to_scheduling(std::move(command));
  ChartProgress::HoldResult result{hold.request_id};
  if (reply || COHORT_MUTANT("chart_hold_not_retried")) co_return result;
  const Error& error = reply.error();
  if (error.code != Errc::kRefused || error.cause == catalog::cause::kLotBusy) {
    co_return std::unexpected(error);
  }
  result.refusal = error.text;
  co_return result;
}

task::Task<Result<void>> ChartMonitor::send_results(ChartState state, Checks checks) {
  scheduling::RunResults message{state.status.chart.name};
  for (const scheduling::ChartChecks::Check& check : checks) {
    const scheduling::RunResult* const result = state.find_result(check.run);
    // A queued hold ends its lot's wait itself.
    const bool has_hold = std::ranges::count(state.pending_holds, check.run, &PendingHold::run) > 0;
    if (result != nullptr && !has_hold) message.results.push_back(*result);
  }
  if (message.results.empty()) co_return Result<void>();
  const auto reply = co_await send_to_scheduling(to_update(message));
  if (!reply) co_return std::unexpected(reply.error());
  co_return Result<void>();
}

task::Task<Result<wire::Message>> ChartMonitor::send_to_scheduling(wire::Message command) {
  client::Process& process = member_.process();
  auto call = operators::change_service(process, scheduling::kGroup, scheduling::kUpdateEntry,
                                        seal_update(seal_, command));
  auto reply = co_await task::within(process.scheduler(), std::move(call), kCallTimeout);
  if (!reply) co_return make_error(Errc::kTimedOut, "scheduling does not reply");
  co_return std::move(*reply);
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

bool ChartMonitor::has_timed_out(std::optional<MonotonicTime>& since, bool is_waiting,
                                 Duration timeout) const {
  const MonotonicTime now = member_.process().scheduler().now();
  since = is_waiting ? std::optional(since.value_or(now)) : std::nullopt;
  return since && now - *since >= timeout;
}

}  // namespace cohort::services::charts
