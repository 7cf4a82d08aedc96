#include "console/bridge/history/log_answers.h"

#include <QObject>
#include <algorithm>
#include <cmath>
#include <tuple>

#include "console/bridge/convert/plant_reading.h"
#include "console/bridge/history/history_answers.h"
#include "console/bridge/history/run_answers.h"
#include "platform/task/scheduler.h"
#include "sensors/runs/comparison_summary.h"
#include "services/clients/run_review/api.h"

namespace cohort::console {

namespace {

task::Task<void> storeLogAnswer(Past past, HistoryQuestion question, HistoryAnswer* answer) {
  *answer = co_await answerHistory(std::move(past), std::move(question));
}

RankedRun rankedRunFrom(const sensors::Comparison& comparison) {
  RankedRun ranked;
  ranked.run = runInfoFrom(comparison.runs.front());
  ranked.isFlagged = comparison.is_flagged();
  ranked.result = textFrom(std::string(to_string(comparison.outcome())));
  if (!comparison.sensors.empty() && comparison.sensors.front().score.distance) {
    ranked.sensor = textFrom(comparison.sensors.front().sensor.name);
    ranked.distance = comparison.sensors.front().score.distance.value_or(0);
  }
  if (comparison.change && comparison.is_first_after_change())
    ranked.change = textFrom(comparison.change->describe(1));
  return ranked;
}

task::Task<void> compareLoggedRuns(sensors::Client store, std::span<const sensors::Run> runs,
                                   OpenLogs* logs) {
  sensors::ComparisonSummary summary;
  const services::run_review::CompareOptions options{.max_traces = 0};
  for (const sensors::Run& run : runs) {
    const auto comparison = co_await services::run_review::compare(store, run, options);
    if (!comparison) {
      logs->findings += QObject::tr("The ranking stops at run %1: %2")
                            .arg(textFrom(run.name), textFrom(comparison.error().text));
      break;
    }
    summary.add(*comparison);
    logs->ranking += rankedRunFrom(*comparison);
  }
  logs->findings.prepend(textFrom(summary.counts_text()));
  for (const std::string& finding : summary.findings()) logs->findings += textFrom(finding);
}

}  // namespace

OpenLogs describeLogs(const sensors::StoreView& store, std::span<const sensors::Run> runs) {
  OpenLogs logs;
  for (const auto& [name, id] : store.sensors()) {
    const sensors::SensorState state = store.state(id);
    sensors::ListedSensor listed;
    listed.info = state.info;
    listed.newest = state.newest;
    logs.sensors.append(sensorInfoFrom(listed));
    logs.readings += qint64(state.readings);
  }
  for (const sensors::Run& run : runs) logs.runs.append(runInfoFrom(run));
  return logs;
}

void rankLoggedRuns(std::shared_ptr<const sensors::StoreView> store,
                    std::span<const sensors::Run> runs, OpenLogs& logs) {
  if (runs.size() > kMaxRankedRuns) {
    logs.findings +=
        QObject::tr("Only the last %1 runs are ranked; cohort history compare lists all.")
            .arg(kMaxRankedRuns);
    runs = runs.last(kMaxRankedRuns);
  }
  sensors::ClientOptions options;
  options.store = std::move(store);
  task::Scheduler scheduler;
  scheduler.spawn(compareLoggedRuns(sensors::Client(nullptr, std::move(options)), runs, &logs));
  scheduler.run(MonotonicTime());
  std::ranges::sort(logs.ranking, std::greater(), [](const RankedRun& ranked) {
    return std::tuple(ranked.isFlagged, std::abs(ranked.distance), ranked.run.name);
  });
}

HistoryAnswer answerFromLogs(std::shared_ptr<const sensors::StoreView> store,
                             const HistoryQuestion& question) {
  sensors::ClientOptions options;
  options.store = std::move(store);
  Past past{sensors::Client(nullptr, std::move(options))};
  past.isLog = true;
  HistoryAnswer answer;
  task::Scheduler scheduler;
  scheduler.spawn(storeLogAnswer(std::move(past), question, &answer));
  scheduler.run(MonotonicTime());
  return answer;
}

}  // namespace cohort::console
