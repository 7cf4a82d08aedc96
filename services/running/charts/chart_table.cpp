#include "services/running/charts/chart_table.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "platform/base/instrument.h"
#include "platform/base/text.h"
#include "platform/wire/history.h"
#include "platform/wire/values.h"
#include "services/catalog/causes.h"
#include "services/clients/alarms/api.h"
#include "services/plant_book/types/limits.h"
#include "services/running/charts/excursion.h"

namespace cohort::services::charts {
namespace {

constexpr int kAlarmPriority = 2;
constexpr std::size_t kMaxExcursionLots = 2 * dispatch::limits::kMaxChartPassages;

Result<void> validate(const SavedChart& chart) {
  constexpr std::string_view kNameCharacters =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_";
  if (chart.name.empty() || chart.name.size() > kMaxNameLength ||
      chart.name.find_first_not_of(kNameCharacters) != std::string::npos) {
    return make_error(
        Errc::kInvalidArgument,
        fmt::format("invalid chart name; use 1 to {} ASCII letters, digits, '-' or '_'",
                    kMaxNameLength));
  }
  const spc::ChartSource& source = chart.spec.source;
  const spc::Baseline& baseline = chart.baseline;
  for (const std::string* text : {&source.sensor, &source.station, &source.recipe, &source.step,
                                  &baseline.first_run, &baseline.last_run, &baseline.unit}) {
    if (text->size() <= kMaxTextBytes) continue;
    return make_error(Errc::kInvalidArgument, fmt::format("'{}' is longer than {} bytes",
                                                          cut_text(*text, 40), kMaxTextBytes));
  }
  const auto [mean, sigma] = baseline.process;
  if (!(std::abs(mean) <= spc::kMaxMagnitude && sigma >= 1 / spc::kMaxMagnitude &&
        sigma <= spc::kMaxMagnitude)) {
    return make_error(Errc::kInvalidArgument,
                      "the baseline needs a finite mean and a positive sigma");
  }
  return spc::validate(chart.spec);
}

wire::Values audited_values(const ChartState* state) {
  wire::Values values;
  if (state != nullptr) values.add(wire::to_message(state->status.chart));
  return values;
}

std::int64_t hold_request_id(const std::string& chart, const spc::RunSample& run,
                             const std::string& lot) {
  wire::Message key;
  key.set("chart", chart).set("run", run.run).set("end_ns", run.end.ns).set("lot", lot);
  return static_cast<std::int64_t>(wire::history_digest(key.encode()));
}

void remember_run(ChartState& state, const spc::RunSample& run) {
  auto& recent = state.recent_runs;
  recent.insert(std::ranges::upper_bound(recent, run.end, {}, &ChartState::CheckedRun::end),
                {run.end, run.run});
  // Runs with the newest end time stay, because more of them may follow.
  while (recent.size() > kRememberedRuns && recent.front().end < recent.back().end) {
    state.checked_until = recent.front().end;
    recent.erase(recent.begin());
  }
}

void raise_alarm(ChartState::Alarm& alarm, std::string text) {
  alarm.text = cut_text(std::move(text), alarms::kMaxTextBytes);
  alarm.is_pending = !COHORT_MUTANT("chart_alarm_not_confirmed");
  alarm.lots.clear();
}

std::string hold_reason(const ChartStatus& status) {
  return cut_text(fmt::format("control chart {}: {}", status.chart.name, status.last_result),
                  dispatch::limits::kReasonBytes);
}

void keep_result(ChartState& state, scheduling::RunResult result) {
  std::erase_if(state.results, [&result](const auto& each) { return each.run == result.run; });
  if (state.results.size() >= kRememberedResults) state.results.erase(state.results.begin());
  state.results.push_back(std::move(result));
}

void skip_run(ChartState& state, const ChartProgress& progress, const std::string& run,
              std::string_view reason) {
  if (state.find_result(run) != nullptr) return;
  ++state.status.skipped_runs;
  state.status.last_result = fmt::format("run {} skipped: {}", run, reason);
  if (progress.keeps_results) keep_result(state, {run, hold_reason(state.status)});
}

/// Stores the excursion. Consecutive violations extend the same one.
void keep_excursion(ChartStatus& status, Excursion excursion) {
  std::vector<Excursion>& all = status.excursions;
  if (!all.empty() && all.back().last_good_run == excursion.last_good_run) {
    // Scheduling may have dropped the earlier lots, or may not have answered this time.
    std::vector<std::string> lots = std::move(all.back().lots);
    for (std::string& lot : excursion.lots) {
      if (std::ranges::count(lots, lot) == 0) lots.push_back(std::move(lot));
    }
    if (lots.size() > kMaxExcursionLots) excursion.is_complete = false;
    lots.resize(std::min(lots.size(), kMaxExcursionLots));
    excursion.lots = std::move(lots);
    all.pop_back();
  }
  if (all.size() >= kMaxExcursions) all.erase(all.begin());
  all.push_back(std::move(excursion));
}

void report_violation(ChartState& state, const ChartProgress& progress, const spc::RunSample& run) {
  ChartStatus& status = state.status;
  const std::string summary = "is out of control: " + status.last_result;
  const std::string advice = "; see cohort charts show " + status.chart.name;
  if (!progress.keeps_results || run.is_imported) {
    return raise_alarm(state.violation_alarm, summary + advice);
  }
  keep_excursion(status, find_excursion(state.last_good_run, run, progress.passages));
  const Excursion& excursion = status.excursions.back();
  const std::string label = "; lots since the last good run: ";
  const std::size_t used = summary.size() + label.size() + advice.size();
  const std::size_t room = alarms::kMaxTextBytes - std::min(used, alarms::kMaxTextBytes);
  raise_alarm(state.violation_alarm, summary + label + format_lots(excursion, room) + advice);
  state.violation_alarm.lots = excursion.lots;
  state.violation_alarm.lots.resize(std::min(excursion.lots.size(), catalog::AlarmFacts::kMaxLots));
}

void check_run(ChartState& state, const ChartProgress& progress, const spc::RunSample& run) {
  // A run that was skipped as missing is still checked if it arrives after all.
  const scheduling::RunResult* const known = state.find_result(run.run);
  if (known != nullptr && (known->hold_reason.empty() || known->is_violation)) return;
  ChartStatus& status = state.status;
  const SavedChart& chart = status.chart;
  const auto subgroup = spc::to_subgroup(chart.spec, run, chart.baseline.median_readings);
  if (!subgroup) return skip_run(state, progress, run.run, subgroup.error().text);
  ++status.checked_runs;
  const spc::ProcessEstimate& process = chart.baseline.process;
  const spc::RuleSet violations = state.checker.add(process, *subgroup, chart.spec.rules);
  status.is_out_of_control = violations != 0;
  if (progress.keeps_results) {
    if (state.points.size() >= kRememberedPoints) state.points.erase(state.points.begin());
    state.points.push_back({run.run, *subgroup, violations != 0, run.is_imported});
  }
  status.last_result =
      fmt::format("run {}, value {}", run.run, spc::format_value(subgroup->mean, process.sigma));
  if (violations == 0) {
    if (!progress.keeps_results) return;
    keep_result(state, {run.run});
    if (!run.is_imported) state.last_good_run = run.run;
    return;
  }
  ++status.violations;
  status.last_result += ", " + spc::describe_violations(violations);
  report_violation(state, progress, run);
  const std::string reason = hold_reason(status);
  if (progress.keeps_results) keep_result(state, {run.run, reason, true});
  // The lot names in a tool's log need not refer to this plant's lots.
  if (!chart.holds_lots || run.is_imported) return;
  for (const std::string& lot : run.lots) {
    state.pending_holds.push_back({hold_request_id(chart.name, run, lot), lot, reason, run.run});
  }
}

/// Removes a void run from the counters and the rules' history. Holds that were placed remain.
void forget_void_run(ChartState& state, const std::string& run) {
  const auto found = std::ranges::find(state.points, run, &ChartState::Point::run);
  if (found == state.points.end()) return;
  ChartStatus& status = state.status;
  --status.checked_runs;
  if (found->is_violation) --status.violations;
  state.points.erase(found);
  std::erase_if(state.pending_holds, [&run](const PendingHold& hold) { return hold.run == run; });
  const bool was_last_good = state.last_good_run == run;
  if (was_last_good) state.last_good_run.clear();
  state.checker = {};
  status.is_out_of_control = false;
  for (const ChartState::Point& point : state.points) {
    status.is_out_of_control =
        state.checker.add(status.chart.baseline.process, point.value, status.chart.spec.rules) != 0;
    if (was_last_good && !point.is_violation && !point.is_imported) state.last_good_run = point.run;
  }
  status.last_result = fmt::format("run {} is void", run);
}

void finish_hold(ChartState& state, const ChartProgress::HoldResult& result) {
  const auto hold =
      std::ranges::find(state.pending_holds, result.request_id, &PendingHold::request_id);
  if (hold == state.pending_holds.end()) return;
  if (result.refusal.empty()) {
    ++state.status.holds;
  } else {
    raise_alarm(state.hold_alarm,
                fmt::format("could not hold lot {} (failed holds: {}): {}; find the affected lots "
                            "with cohort charts show {}",
                            hold->lot, ++state.status.failed_holds, result.refusal,
                            state.status.chart.name));
  }
  state.pending_holds.erase(hold);
}

}  // namespace

bool ChartState::needs_check(const std::string& run, WallTime end) const {
  return end > checked_until && std::ranges::count(recent_runs, run, &CheckedRun::run) == 0;
}

const scheduling::RunResult* ChartState::find_result(const std::string& run) const {
  const auto found = std::ranges::find(results, run, &scheduling::RunResult::run);
  return found == results.end() ? nullptr : &*found;
}

bool ChartState::would_violate(const std::vector<spc::RunSample>& runs) const {
  ChartState copy = *this;
  for (const spc::RunSample& run : runs) check_run(copy, {}, run);
  return copy.status.violations > status.violations;
}

std::vector<news::PlantAlarm> ChartState::alarms() const {
  const std::string prefix = "chart." + status.chart.name;
  const std::string source = "chart " + status.chart.name;
  std::vector<news::PlantAlarm> all{
      {prefix + ".violation", source, violation_alarm.text, kAlarmPriority,
       status.is_out_of_control || violation_alarm.is_pending},
      {prefix + ".hold-failed", source, hold_alarm.text, kAlarmPriority, hold_alarm.is_pending},
      {prefix + ".stalled", source, "is stalled: " + status.problem, kAlarmPriority,
       !status.problem.empty()}};
  for (news::PlantAlarm& alarm : all) alarm.facts.station = status.chart.spec.source.station;
  all.front().facts.lots = violation_alarm.lots;
  return all;
}

const ChartState* ChartTable::find(const std::string& name) const {
  const auto found = charts_.find(name);
  return found == charts_.end() ? nullptr : &found->second;
}

wire::Message ChartTable::apply(const wire::Message& update) {
  const std::string name = update.text("chart");
  const wire::Values before = audited_values(find(name));
  const Result<void> done = dispatch(update);
  wire::Message reply;
  reply.set("ok", done.has_value());
  if (!done) return reply.set("error", done.error().text).set("cause", cause_of(done.error()));
  return reply.set("changes", wire::changed_values(before, audited_values(find(name))));
}

Result<void> ChartTable::dispatch(const wire::Message& update) {
  const auto run = [this](const auto& decoded) -> Result<void> {
    if (!decoded) return std::unexpected(decoded.error());
    return execute(*decoded);
  };
  const std::string command = update.text("command");
  if (command == SaveChart::kCommand) return run(wire::from_message<SaveChart>(update));
  if (command == RemoveChart::kCommand) return run(wire::from_message<RemoveChart>(update));
  if (command == ChartProgress::kCommand) return run(wire::from_message<ChartProgress>(update));
  return make_error(Errc::kInvalidArgument, "unknown command; allowed: save-chart, remove-chart");
}

Result<void> ChartTable::execute(const SaveChart& command) {
  const SavedChart& chart = command.chart;
  if (const Result<void> valid = validate(chart); !valid) return valid;
  const bool exists = charts_.contains(chart.name);
  if (exists && !command.replace) {
    return make_error(Errc::kRefused,
                      fmt::format("chart '{}' already exists; use --replace to "
                                  "overwrite it",
                                  chart.name),
                      catalog::cause::kNameInUse);
  }
  if (!exists && charts_.size() >= kMaxCharts) {
    return make_error(Errc::kLimit,
                      fmt::format("a plant can have at most {} charts; remove one", kMaxCharts));
  }
  ChartState& state = charts_[chart.name];
  // New limits for the same runs keep the position, so no run is missed or checked twice.
  if (state.status.chart.spec.source != chart.spec.source || state.checked_until > chart.saved) {
    state.checked_until = chart.saved;
    state.recent_runs.clear();
  }
  // The engineer who sets new limits after an excursion still needs its lots.
  const bool has_same_source = state.status.chart.spec.source == chart.spec.source;
  state.status = {.chart = chart, .excursions = std::move(state.status.excursions)};
  if (!has_same_source) {
    state.status.excursions.clear();
    state.last_good_run.clear();
  }
  state.checker = {};
  state.points.clear();
  state.revision = ++last_revision_;
  return {};
}

Result<void> ChartTable::execute(const RemoveChart& command) {
  if (charts_.erase(command.name) > 0) return {};
  return make_error(Errc::kRefused,
                    fmt::format("there is no chart '{}'; see cohort charts list",
                                cut_text(command.name, kMaxTextBytes)),
                    catalog::cause::kChartUnknown);
}

Result<void> ChartTable::execute(const ChartProgress& progress) {
  const auto found = charts_.find(progress.name);
  if (found == charts_.end() || found->second.revision != progress.revision) return {};
  ChartState& state = found->second;
  for (ChartState::Alarm* const alarm : {&state.violation_alarm, &state.hold_alarm}) {
    if (std::ranges::count(progress.listed_alarms, alarm->text) > 0) alarm->is_pending = false;
  }
  for (const std::string& run : progress.void_runs) forget_void_run(state, run);
  for (const spc::RunSample& run : progress.overdue_runs) check_run(state, progress, run);
  for (const spc::RunSample& run : progress.runs) {
    if (!state.needs_check(run.run, run.end)) continue;
    remember_run(state, run);
    check_run(state, progress, run);
  }
  for (const std::string& run : progress.missing_runs) {
    skip_run(state, progress, run, "it is not in the sensor history");
  }
  for (const ChartProgress::HoldResult& result : progress.holds) finish_hold(state, result);
  if (progress.problem) state.status.problem = *progress.problem;
  return {};
}

wire::Message ChartTable::snapshot() const {
  wire::Message::List rows;
  for (const auto& [name, state] : charts_) rows.push_back(wire::to_message(state));
  return wire::Message().set("last_revision", last_revision_).set("charts", std::move(rows));
}

Result<void> ChartTable::restore(const wire::Message& snapshot) {
  std::map<std::string, ChartState> restored;
  for (const wire::Message& row : snapshot.list("charts")) {
    Result<ChartState> state = wire::from_message<ChartState>(row);
    if (!state) return std::unexpected(state.error());
    if (const Result<void> valid = validate(state->status.chart); !valid) return valid;
    if (COHORT_MUTANT("chart_forgets_checked_runs")) {
      state->recent_runs.clear();
      state->results.clear();
    }
    restored.emplace(state->status.chart.name, *state);
  }
  charts_ = std::move(restored);
  last_revision_ = static_cast<std::uint64_t>(snapshot.integer("last_revision"));
  return {};
}

}  // namespace cohort::services::charts
