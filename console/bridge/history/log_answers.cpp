#include "console/bridge/history/log_answers.h"

#include "console/bridge/convert/plant_reading.h"
#include "console/bridge/history/history_answers.h"
#include "console/bridge/history/run_answers.h"
#include "platform/task/scheduler.h"

namespace cohort::console {

namespace {

task::Task<void> storeLogAnswer(Past past, HistoryQuestion question, HistoryAnswer* answer) {
  *answer = co_await answerHistory(std::move(past), std::move(question));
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
