#include "sensors/runs/retraction.h"

#include <algorithm>
#include <map>

#include "sensors/protocol/measurements.h"
#include "sensors/runs/run_record.h"

namespace cohort::sensors {
namespace {

/// Returns true if an annotation, such as "lot L, step 6, job 12, slots 1", labels void values.
bool labels_void_values(const Event& annotation, const Run& run, const VoidRun& mark) {
  const std::string job = ", job " + run.name.substr(run.name.rfind('-') + 1) + ",";
  const bool is_whole_run = mark.lot.empty() || run.lots.size() <= 1;
  return annotation.who == "scheduling" && !annotation.sensor.empty() &&
         (annotation.text + ",").contains(job) &&
         (is_whole_run || annotation.text.starts_with("lot " + mark.lot + ","));
}

Result<ChangeRequest> describe_retraction(const StoreView& store, const Run& run,
                                          const VoidRun& mark) {
  ChangeRequest request{.change = "retract", .at = mark.time, .who = "scheduling"};
  request.text = "the lot history has corrected or undone run " + run.name;
  request.name = run.name;
  request.station = run.station;
  request.lot = mark.lot;
  if (run.measured_to.ns == 0) return request;
  const auto labels = store.events(run.measured_from, run.measured_to,
                                   {{EventKind::kAnnotation}, run.station}, limits::kStretches);
  if (!labels) return std::unexpected(labels.error());
  for (const Event& label : *labels) {
    if (!labels_void_values(label, run, mark)) continue;
    request.stretches.push_back({label.sensor, label.from, label.to});
    const Result<SensorId> sensor = store.find(label.sensor);
    if (!sensor) continue;
    const auto read = store.visit(*sensor, label.from, label.to, [&request](const Reading& first) {
      request.plant_ms = first.plant_ms;
      return false;
    });
    if (!read) return std::unexpected(read.error());
  }
  return request;
}

}  // namespace

Result<std::vector<ChangeRequest>> find_retractions(const StoreView& store, std::size_t limit) {
  const auto open = read_open_void_marks(store);
  if (!open) return std::unexpected(open.error());
  std::map<std::string, std::multimap<std::string, VoidRun>> by_station;
  for (const VoidRun& mark : *open) by_station[mark.station].emplace(mark.name, mark);
  std::vector<ChangeRequest> requests;
  for (auto& [station, marks] : by_station) {
    Result<void> described;
    const auto visited = visit_run_records(
        store, {}, {limits::kTimeNs}, {.station = station, .newest_first = true}, [&](Run& run) {
          for (auto mark = marks.extract(run.name); mark && described;
               mark = marks.extract(run.name)) {
            Result<ChangeRequest> request = describe_retraction(store, run, mark.mapped());
            if (request) requests.push_back(std::move(*request));
            if (!request) described = std::unexpected(request.error());
          }
          return described && !marks.empty() && requests.size() < limit;
        });
    if (!visited || !described) return std::unexpected((visited ? described : visited).error());
    if (requests.size() >= limit) break;
  }
  return requests;
}

Result<void> finish_retraction(Store& store, const ChangeRequest& request) {
  for (const ReadingRange& range : request.stretches) {
    const Result<SensorId> sensor = store.find(range.sensor);
    Reading bad{.time = range.from, .plant_ms = request.plant_ms, .quality = Quality::kBad};
    for (std::size_t count = 0; sensor && bad.time <= range.to && count < Measurements::kMaxValues;
         ++count) {
      if (auto stored = store.append(*sensor, bad); is_broken(stored)) return stored;
      bad.time.ns += Measurements::kValueSpacingNs;
    }
    const Result<void> noted = store.append_event({.from = range.from,
                                                   .to = range.to,
                                                   .sensor = range.sensor,
                                                   .who = "lot history",
                                                   .text = request.text});
    if (is_broken(noted)) return noted;
  }
  return close_void_mark(store, {request.name, request.station, request.at, request.lot});
}

}  // namespace cohort::sensors
