#include "tests/plant_sim/chart_judge.h"

#include "sensors/runs/run_record.h"
#include "services/clients/scheduling/api.h"

namespace cohort::plant_sim {
namespace {

namespace charts = services::charts;

/// All jobs count as runs of one station, so that one chart sees many runs.
const sensors::SensorInfo kChartedSensor{"all.pressure", "all", "pressure", "Pa"};
constexpr std::string_view kChartReason = "control chart drift: run ";

}  // namespace

void ChartJudge::save_chart() {
  static_cast<void>(cluster_.history().declare(kChartedSensor).value());
  charts::SaveChart command;
  command.chart = {"drift", {}, {.process = {0, 1}, .unit = "Pa"}, true, {}};
  command.chart.spec.source = {.sensor = kChartedSensor.name, .station = kChartedSensor.station};
  command.chart.spec.rules = charts::spc::rule_bit(1);
  Program& terminal = *people_.terminal(random_);
  terminal.scheduler.spawn(
      when_done(charts::save(*terminal.process, command, people_.engineer()), [this](auto reply) {
        is_saved_ = reply.has_value();
        if (!reply) context_.fail("chart", "cannot save the chart: {}", reply.error().text);
      }));
  if (cluster_.book().rules().has(feature::kChartChecks)) waits_.save_charts();
}

void ChartJudge::add_run(const PhysicalJob& job) {
  const auto number = std::ssize(reported_jobs_);
  const bool is_violation = random_.chance(0.2);
  // Some runs arrive late and out of order.
  const Duration delay = !is_violation && random_.chance(0.3) ? seconds(2) : seconds(0);
  const WallTime end{context_.wall_now().ns - delay.count() + 10 * number};
  sensors::Run run{fmt::format("r{}", number), kChartedSensor.station, "", {end.ns - 1}, end};
  run.route_step = job.job.step;
  for (const Carrier& carrier : job.carriers) {
    run.lots.push_back({carrier.lot});
    if (is_violation) violations_[run.name][carrier.lot] = {};
  }
  sensors::Store& history = cluster_.history();
  const sensors::SensorId sensor = history.find(kChartedSensor.name).value();
  if (is_violation || random_.chance(0.9)) {
    history.append(sensor, {.time = end, .value = is_violation ? 4.0 : 0.5}).value();
  } else {
    ++runs_without_readings_;
  }
  history.append_progress({{sensor, {{context_.wall_now().ns + 10 * number + 1}, ""}}}).value();
  sensors::append_run(history, run).value();
  context_.trace("chart: run {} of {}{}", run.name, run.lot_names(),
                 is_violation ? " violates" : "");
  if (!is_violation) return;
  awaited_alarm_ = "run " + run.name + ",";
  last_violation_at_ = context_.now();
}

void ChartJudge::poll() {
  if (!is_saved_) return;
  waits_.poll();
  for (const PhysicalJob& job : floor_.jobs()) {
    if (job.is_move() || job.carriers.empty() || job.state != stations::JobState::kCompleted)
      continue;
    if (reported_jobs_.insert(&job).second) add_run(job);
  }
  Program* const terminal = people_.terminal(random_);
  if (terminal == nullptr || context_.now() < next_read_) return;
  next_read_ = context_.now() + millis(500);
  terminal->scheduler.spawn(
      when_done(charts::find(*terminal->process, "drift"),
                [this](const auto& status) { status_ = status.value_or(status_); }));
  terminal->scheduler.spawn(
      when_done(services::alarms::ask(*terminal->process), [this](const auto& reply) {
        if (!reply) return;
        for (const services::alarms::AlarmRow& row : reply->alarms) {
          if (row.alarm == "chart.drift.hold-failed") has_hold_alarm_ = true;
          if (row.alarm != "chart.drift.violation") continue;
          if (violations_.empty()) context_.fail("chart", "false alarm: {}", row.text);
          if (row.text.contains(awaited_alarm_)) awaited_alarm_.clear();
        }
      }));
}

void ChartJudge::observe_holds() {
  const scheduling::SchedulingState* const state = is_saved_ ? cluster_.live_state() : nullptr;
  if (!state || std::exchange(observed_position_, state->position()) == state->position()) return;
  waits_.observe(state->book().book());
  const auto observe = [this](const std::string& lot, const std::vector<dispatch::Hold>& holds) {
    for (const dispatch::Hold& hold : holds) {
      if (!hold.reason.starts_with(kChartReason)) continue;
      if (hold.cause && hold.cause->kind != dispatch::HoldKind::kChart) {
        return context_.fail("chart", "a chart's hold on lot {} is stored as another kind", lot);
      }
      const std::string rest = hold.reason.substr(kChartReason.size());
      observe_hold(rest.substr(0, rest.find(',')), lot, hold);
    }
  };
  for (const auto& [name, lot] : state->book().book().active) observe(name, lot.holds);
  for (const auto& [name, holds] : state->book().book().records.finished_holds)
    observe(name, holds);
}

void ChartJudge::observe_hold(const std::string& run, const std::string& lot,
                              const dispatch::Hold& hold) {
  if (!violations_.contains(run)) {
    return context_.fail("chart", "lot {} is held for run {}, which is in control", lot, run);
  }
  if (!violations_[run].contains(lot))
    return context_.exempt("chart", "a split or merge passed the hold on", lot);
  ExpectedHold& expected = violations_[run][lot];
  if (expected.released_at && context_.now() > *expected.released_at) {
    return context_.fail("chart", "lot {} is held again for run {}", lot, run);
  }
  if (std::exchange(expected.is_seen, true)) return;
  context_.trace("chart: lot {} is held for run {}", lot, run);
  context_.count("chart holds");
  disturb(expected, {lot, hold.number});
}

void ChartJudge::disturb(ExpectedHold& expected, const dispatch::ReleaseHold& release) {
  if (context_.scenario.may_lose_data()) return;
  if (random_.chance(0.4) && kills_left_-- > 0) {
    const bool kills_all = random_.chance(0.4);
    for (const Program* const member : cluster_.find(charts::kGroup)) {
      context_.trace("chart: killing the member at host {}", member->site.value);
      cluster_.kill(member->pid);
      if (!kills_all) break;
    }
  }
  // A merge can bring a released hold back from another lot.
  if (context_.scenario.has_event("merge") || context_.scenario.has_event("experiment")) return;
  Program* const terminal = people_.terminal(random_);
  if (terminal == nullptr || judge_.commands().conflicts(release, cluster_.book())) return;
  const std::uint64_t id = judge_.on_command({release});
  context_.after(seconds(30),
                 [=, this] { judge_.on_answer(id, make_error(Errc::kTimedOut, "no reply")); });
  terminal->scheduler.spawn(
      when_done(scheduling::command(*terminal->process, release, people_.engineer()),
                [this, id, &expected](const auto& reply) {
                  judge_.on_answer(id, reply);
                  if (reply) expected.released_at = context_.now();
                }));
}

std::string ChartJudge::unsettled() const {
  if (waits_.awaits_notes()) return "the notes of a lot never reach the archive";
  std::uint64_t lots = 0;
  std::uint64_t seen = 0;
  std::uint64_t released = 0;
  for (const auto& [lot, hold] : violations_ | std::views::values | std::views::join) {
    ++lots;
    if (hold.is_seen) ++seen;
    if (hold.released_at) ++released;
  }
  const std::array<std::uint64_t, 4> expected{reported_jobs_.size() - runs_without_readings_,
                                              runs_without_readings_, violations_.size(), lots};
  const std::array actual{status_.checked_runs, status_.skipped_runs, status_.violations,
                          status_.holds + status_.failed_holds};
  if (actual != expected) {
    return fmt::format("checked runs, skipped runs, violations and holds are {}, expected {}",
                       actual, expected);
  }
  if (status_.holds < released || status_.holds > seen) {
    return fmt::format("the chart reports {} holds, but {} were seen and {} released",
                       status_.holds, seen, released);
  }
  if (!awaited_alarm_.empty()) {
    if (last_violation_at_ > context_.data_lost_at)
      return "no alarm mentions '" + awaited_alarm_ + "'";
    context_.exempt("chart", "the violation preceded a data loss", awaited_alarm_);
  }
  if (status_.failed_holds == 0 || has_hold_alarm_) return {};
  if (context_.data_lost_at == Duration::min()) return "a hold failed without an alarm";
  context_.exempt("chart", "the alarm for a failed hold may have been lost", "drift");
  return {};
}

}  // namespace cohort::plant_sim
