// Machine functions that apply host commands to jobs.
#include <algorithm>

#include "platform/base/assert.h"
#include "stations/simulated/machine.h"

namespace cohort::stations {

bool Machine::is_open(std::size_t record) const {
  return std::ranges::find(open_, record) != open_.end();
}

const JobRecord* Machine::open_job(const std::string& key) const {
  const auto found = by_key_.find(key);
  return found != by_key_.end() && is_open(found->second) ? &records_[found->second] : nullptr;
}

const JobRecord* Machine::record(const std::string& key) const {
  const auto found = by_key_.find(key);
  return found == by_key_.end() ? nullptr : &records_[found->second];
}

JobRecord* Machine::changeable(const std::string& key) {
  const auto found = by_key_.find(key);
  return found != by_key_.end() && is_open(found->second) ? &records_[found->second] : nullptr;
}

std::vector<std::string> Machine::open_jobs() const {
  std::vector<std::string> keys;
  keys.reserve(open_.size());
  for (const std::size_t each : open_) keys.push_back(records_[each].job.key);
  return keys;
}

bool Machine::set_aside(const std::string& key, PlantTime worked_ms) {
  JobRecord* const record = changeable(key);
  if (record == nullptr || !is_inside(*record)) return false;
  record->aside_ms = std::min(worked_ms, record->aside_ms.value_or(record->plan.total()));
  return true;
}

bool Machine::await_start(const std::string& key) {
  JobRecord* const record = changeable(key);
  if (record == nullptr || !set_aside(key, record->before_process())) return false;
  record->awaits_start = true;
  return true;
}

bool Machine::take_up(const std::string& key, bool starts, PlantTime now) {
  JobRecord* const record = changeable(key);
  if (record == nullptr || !record->aside_ms) return false;
  if (!is_inside(*record)) {
    if (!inside_.empty() || outage_) return false;
    record->stood_ms = now - record->started_ms - *record->aside_ms;
    inside_.push_back(by_key_.at(key));
    tooling_ = tooling_after(station_, tooling_, record->job);
  }
  if (starts) record->awaits_start = false;
  record->aside_ms.reset();
  if (record->awaits_start) record->aside_ms = record->before_process();
  return true;
}

std::optional<EquipmentEvent> Machine::end_early(const std::string& key, JobState end,
                                                 PlantTime process_ms, PlantTime now) {
  JobRecord* const record = changeable(key);
  COHORT_ASSERT(record != nullptr, "only an open job can be ended");
  const PlantTime done = worked(*record, now);
  JobPlan& plan = record->plan;
  const PlantTime processed =
      std::clamp<PlantTime>(done - record->before_process(), 0, plan.process);
  plan.process = std::clamp(process_ms, processed, plan.process);
  plan.setup = std::clamp<PlantTime>(done - plan.load, 0, plan.setup);
  plan.load = std::min(done, plan.load);
  record->end = end;
  record->aside_ms.reset();
  record->awaits_start = false;
  if (is_inside(*record)) return std::nullopt;
  plan.process = processed;
  plan.unload = 0;
  record->stood_ms = now - record->started_ms - plan.total();
  return close(by_key_.at(key));
}

}  // namespace cohort::stations
