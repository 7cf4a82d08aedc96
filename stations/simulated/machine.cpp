#include "stations/simulated/machine.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "platform/base/assert.h"
#include "stations/model/limits.h"

namespace cohort::stations {
namespace {

PlantTime completion(const JobRecord& record) {
  return record.started_ms + record.plan.total() + record.stood_ms;
}

}  // namespace

std::string_view to_string(MachinePhase phase) {
  static constexpr std::array<std::string_view, 5> kNames{"idle", "load", "setup", "process",
                                                          "unload"};
  return kNames.at(static_cast<std::size_t>(phase));
}

Result<void> Machine::restore(const JobRecord& record) {
  if (const auto duplicate = duplicate_reason(record.job)) {
    return make_error(Errc::kCorrupt, *duplicate);
  }
  std::vector<EquipmentEvent> already_reported;
  unload_until(record.started_ms, already_reported);
  if (inside_.size() > (record.is_follower ? 1U : 0U)) {
    return make_error(Errc::kCorrupt,
                      fmt::format("job {} started before the previous job ended", record.job.key));
  }
  remember(record);
  return {};
}

void Machine::restore_refusal(const std::string& key) {
  ++refusals_[key];
  ++duplicates_refused_;
}

void Machine::restore_summary(const EarlierJobs& earlier) {
  forgotten_ = earlier.started - std::min<std::uint64_t>(earlier.started, records_.size());
  duplicates_refused_ = earlier.duplicates_refused;
  tooling_ = earlier.tooling;
}

bool Machine::can_accept(const Job& job) const {
  if (outage_ || inside_.size() > 1) return false;
  if (inside_.empty()) return true;
  const Recipe* const leading = station_.recipe(running()->job.recipe);
  const Recipe* const recipe = station_.recipe(job.recipe);
  if (leading == nullptr || leading->cascade_ms == 0 || recipe == nullptr) return false;
  if (!recipe->setup.empty()) return recipe->setup == tooling_.setup;
  return setup_time(station_.family, tooling_, *recipe, job.product) == 0;
}

StartReply Machine::start(const Job& job, PlantTime now) {
  if (auto duplicate = duplicate_reason(job)) {
    if (refusals_.size() < limits::kJobsRemembered || refusals_.contains(job.key)) {
      ++refusals_[job.key];
    }
    ++duplicates_refused_;
    return refuse(job, StartOutcome::kRefusedDuplicate, std::move(*duplicate));
  }
  const auto plan = plan_job(station_, tooling_, job);
  if (!plan) return refuse(job, StartOutcome::kRefusedInvalid, plan.error().text);
  if (outage_) {
    const bool fails = outage_->why == Downtime::kFailure;
    return refuse(job, StartOutcome::kRefusedBusy,
                  fmt::format("station {} is {} and cannot accept jobs", station_.name,
                              fails ? "down" : "in maintenance"));
  }
  unload_until(now, late_);
  if (!can_accept(job)) {
    return refuse(job, StartOutcome::kRefusedBusy,
                  fmt::format("station {} is busy with job {}", station_.name, running()->job.key));
  }
  JobRecord record{job, now, *plan, measure_mean(station_, job, drifts_)};
  record.measurement = plan_measurement(station_, job, drifts_);
  if (const JobRecord* const leader = running()) {
    record.is_follower = true;
    // Waiting for the leader's setup counts as loading, so that the setup is reported only once.
    record.plan.load = std::max(plan->load, leader->before_process() - worked(*leader, now));
  }
  remember(std::move(record));
  return StartReply{StartOutcome::kStarted, {}, query(job.key)};
}

JobStatus Machine::query(const std::string& key) const {
  JobStatus status;
  status.key = key;
  if (const auto refused = refusals_.find(key); refused != refusals_.end()) {
    status.duplicates_refused = refused->second;
  }
  const auto found = by_key_.find(key);
  if (found == by_key_.end()) return status;
  const JobRecord& record = records_[found->second];
  status.state = is_open(found->second) ? JobState::kRunning : record.end;
  status.started_ms = record.started_ms;
  status.completed_ms = completion(record);
  status.setup_ms = record.plan.setup;
  if (status.state != JobState::kCompleted) return status;
  status.measured = record.measured;
  status.results = measure_sites(station_, record.job, record.measurement);
  status.baked = baked(record);
  return status;
}

StationRecords Machine::export_records() const {
  StationRecords result{.jobs_started = jobs_started(), .stored_lots = carriers()};
  if (carries()) return result;
  for (std::size_t i = records_.size(); i > 0 && result.steps.size() < kMaxRecordedSteps; --i) {
    const Job& job = records_[i - 1].job;
    for (std::size_t lot = 0; job.step != 0 && lot < job.lots.size(); ++lot) {
      result.steps.push_back(
          {forgotten_ + i, job.key, job.lots[lot], job.product, job.step, job.pass_of(lot)});
    }
  }
  result.steps.resize(std::min(result.steps.size(), kMaxRecordedSteps));
  std::ranges::reverse(result.steps);
  return result;
}

BakeTrace Machine::baked(const JobRecord& record) const {
  if (station_.family.kind != EquipmentKind::kTrack) return {};
  const PlantTime process_ms = record.plan.process;
  const PlantTime begun = completion(record) - record.plan.unload - process_ms;
  return plate_.trace(station_, record.job, begun, process_ms);
}

void Machine::begin_upkeep(PlantTime now, std::uint64_t seed) {
  upkeep_.emplace(station_.family, station_.name, seed, now);
  idle_since_ = std::max(idle_since_, now);
}

bool Machine::fail(const Outage& outage) {
  if (outage_) return false;
  outage_ = outage;
  return true;
}

bool Machine::repair(PlantTime now) {
  if (!outage_) return false;
  for (const std::size_t index : inside_) {
    JobRecord& record = records_[index];
    if (record.off_machine() > outage_->since_ms) record.stood_ms += now - outage_->since_ms;
  }
  if (upkeep_) upkeep_->resume(std::max(now, outage_->until_ms.value_or(now)));
  outage_.reset();
  idle_since_ = std::max(idle_since_, now);
  return true;
}

bool Machine::withdraw(const std::string& key, PlantTime now) {
  if (!station_.moves() || running() == nullptr || running()->job.key != key) return false;
  JobRecord& record = records_[inside_.front()];
  const PlantTime arrival = record.plan.load - station_.family.load_ms;
  if (record.end == JobState::kWithdrawn || worked(record, now) >= arrival) return false;
  record.plan = JobPlan{arrival, 0, 0, 0};
  std::erase_if(waypoints_, [arrival](const Waypoint& each) { return each.after_ms > arrival; });
  record.end = JobState::kWithdrawn;
  tooling_.position = record.job.from;
  return true;
}

const std::string& Machine::position() const {
  return position_of(station_, tooling_);
}

PlantTime Machine::worked(const JobRecord& record, PlantTime now) const {
  const PlantTime until = outage_ ? std::min(now, outage_->since_ms) : now;
  const PlantTime worked_ms = until - record.started_ms - record.stood_ms;
  return std::min(worked_ms, record.aside_ms.value_or(worked_ms));
}

std::vector<std::string> Machine::areas_reached(PlantTime now) const {
  std::vector<std::string> areas;
  for (const Waypoint& waypoint : waypoints_) {
    if (waypoint.after_ms <= worked(records_.back(), now)) areas.push_back(waypoint.area);
  }
  return areas;
}

std::optional<PlantTime> Machine::next_area(PlantTime now) const {
  if (running() == nullptr || outage_) return std::nullopt;
  const PlantTime worked_ms = worked(*running(), now);
  const auto next = std::ranges::find_if(
      waypoints_, [worked_ms](const Waypoint& each) { return each.after_ms > worked_ms; });
  return next == waypoints_.end() ? std::nullopt : std::optional(now + next->after_ms - worked_ms);
}

std::vector<EquipmentEvent> Machine::advance(PlantTime now) {
  std::vector<EquipmentEvent> events = std::exchange(late_, {});
  for (auto next = next_event(); next && *next <= now; next = next_event()) {
    if (running_until() == next) {
      unload_until(*next, events);
      continue;
    }
    EquipmentEvent event;
    event.at_ms = *next;
    if (outage_) {
      event.kind = EquipmentEvent::Kind::kUp;
      repair(*next);
    } else {
      event.kind = EquipmentEvent::Kind::kDown;
      outage_ = upkeep_->begin(next_outage()->why, *next);
      event.outage = outage_;
    }
    events.push_back(std::move(event));
  }
  return events;
}

std::size_t Machine::next_to_leave() const {
  return std::ranges::min(inside_, {},
                          [this](std::size_t index) { return records_[index].off_machine(); });
}

void Machine::unload_until(PlantTime now, std::vector<EquipmentEvent>& completions) {
  while (!inside_.empty()) {
    const std::size_t index = next_to_leave();
    if (records_[index].off_machine() > now) return;
    std::erase(inside_, index);
    idle_since_ = records_[index].off_machine();
    if (!records_[index].aside_ms) completions.push_back(close(index));
  }
}

EquipmentEvent Machine::close(std::size_t record) {
  std::erase(open_, record);
  const Job& job = records_[record].job;
  return {EquipmentEvent::Kind::kCompleted, job, StartOutcome::kStarted, query(job.key)};
}

std::optional<Outage> Machine::next_outage() const {
  if (!upkeep_) return std::nullopt;
  const auto failure = upkeep_->next_failure();
  const auto maintenance =
      running() == nullptr ? upkeep_->next_maintenance() : std::optional<PlantTime>();
  if (maintenance && (!failure || *maintenance < *failure)) {
    return Outage{Downtime::kMaintenance, std::max(idle_since_, *maintenance)};
  }
  if (!failure) return std::nullopt;
  return Outage{Downtime::kFailure, std::max(idle_since_, *failure)};
}

/// Returns when the next job leaves, or nullopt if the machine is empty or an outage has stopped
/// it.
std::optional<PlantTime> Machine::running_until() const {
  if (running() == nullptr) return std::nullopt;
  const PlantTime end = records_[next_to_leave()].off_machine();
  const bool stands = outage_ && end > outage_->since_ms;
  return stands ? std::nullopt : std::optional(end);
}

std::optional<PlantTime> Machine::next_event() const {
  const auto end = running_until();
  if (outage_) return end ? end : outage_->until_ms;
  const auto outage = next_outage();
  if (!end) return outage ? std::optional(outage->since_ms) : std::nullopt;
  return outage ? std::min(*end, outage->since_ms) : *end;
}

MachineMoment Machine::moment(PlantTime now) const {
  const JobRecord* const record = running();
  if (record == nullptr || now < record->started_ms) return {};
  PlantTime left = std::max<PlantTime>(0, worked(*record, now));
  const JobPlan& plan = record->plan;
  const std::array<std::pair<MachinePhase, PlantTime>, 4> phases{
      {{MachinePhase::kLoad, plan.load},
       {MachinePhase::kSetup, plan.setup},
       {MachinePhase::kProcess, plan.process},
       {MachinePhase::kUnload, plan.unload}}};
  for (const auto& [phase, length] : phases) {
    if (left < length) {
      return {phase, static_cast<double>(left) / static_cast<double>(length), record->job.recipe};
    }
    left -= length;
  }
  return {};
}

const JobRecord* Machine::running() const {
  return inside_.empty() ? nullptr : &records_[inside_.front()];
}

std::vector<const JobRecord*> Machine::jobs_inside() const {
  std::vector<const JobRecord*> jobs;
  jobs.reserve(inside_.size());
  for (const std::size_t index : inside_) jobs.push_back(&records_[index]);
  return jobs;
}

bool Machine::is_inside(const JobRecord& record) const {
  return std::ranges::any_of(inside_,
                             [&](std::size_t index) { return &records_[index] == &record; });
}

const JobRecord* Machine::last_started() const {
  return records_.empty() ? nullptr : &records_.back();
}

StartReply Machine::refuse(const Job& job, StartOutcome outcome, std::string reason) {
  return StartReply{outcome, std::move(reason), query(job.key)};
}

std::optional<std::string> Machine::duplicate_reason(const Job& job) const {
  if (by_key_.contains(job.key)) {
    return fmt::format("station {} has already started job {}", station_.name, job.key);
  }
  // A carrier can be moved again; and a host that names no step knows what it does.
  if (carries() || job.step == 0) return std::nullopt;
  for (std::size_t lot = 0; lot < job.lots.size(); ++lot) {
    if (lot_steps_.contains({job.lots[lot], job.step, job.pass_of(lot)})) {
      return fmt::format("station {} has already started step {} of lot {}", station_.name,
                         job.step, job.lots[lot]);
    }
  }
  return std::nullopt;
}

void Machine::remember(JobRecord record) {
  COHORT_ASSERT(!by_key_.contains(record.job.key), "a job must not start twice");
  if (records_.size() >= limits::kJobsRemembered) forget_older_half();
  if (station_.moves()) waypoints_ = waypoints_of(station_, tooling_, record.job);
  tooling_ = tooling_after(station_, tooling_, record.job);
  by_key_[record.job.key] = records_.size();
  for (std::size_t lot = 0; !carries() && record.job.step != 0 && lot < record.job.lots.size();
       ++lot) {
    const bool fresh =
        lot_steps_.emplace(record.job.lots[lot], record.job.step, record.job.pass_of(lot)).second;
    COHORT_ASSERT(fresh, "a lot's step must not start twice");
  }
  inside_.push_back(records_.size());
  open_.push_back(records_.size());
  // Doubling would waste up to half of the memory of a process that simulates many stations.
  if (records_.size() == records_.capacity()) records_.reserve(4 + (records_.size() * 5 / 4));
  records_.push_back(std::move(record));
}

/// So that no number of jobs stops a station. An order is repeated within minutes, not after so
/// many others. A job that is not over stays.
void Machine::forget_older_half() {
  std::vector<JobRecord> kept;
  std::vector<std::size_t> open;
  for (std::size_t i = 0; i < records_.size(); ++i) {
    const Job& job = records_[i].job;
    if (is_open(i)) open.push_back(kept.size());
    std::ranges::replace(inside_, i, kept.size());
    if (is_open(i) || i >= records_.size() / 2) {
      kept.push_back(std::move(records_[i]));
      continue;
    }
    refusals_.erase(job.key);
    for (std::size_t lot = 0; lot < job.lots.size(); ++lot) {
      lot_steps_.erase({job.lots[lot], job.step, job.pass_of(lot)});
    }
  }
  forgotten_ += records_.size() - kept.size();
  records_ = std::move(kept);
  open_ = std::move(open);
  by_key_.clear();
  for (std::size_t i = 0; i < records_.size(); ++i) by_key_[records_[i].job.key] = i;
}

}  // namespace cohort::stations
