#include "stations/simulated/job_controller.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "stations/gem/gem300/event_names.h"
#include "stations/model/recipe_text.h"
#include "stations/simulated/memory_log.h"
#include "stations/station_words.h"

namespace cohort::stations {

using gem::JobTrigger;
using gem::ObjectError;

JobController::JobController(Machine& machine, gem::Equipment& equipment, gem::Gem300& gem300,
                             Hooks hooks)
    : machine_(machine),
      equipment_(equipment),
      gem300_(gem300),
      hooks_(std::move(hooks)),
      handling_(gem300, machine.station()) {
  gem300_.jobs.create = [this](const gem::JobRequest& request) { return create(request); };
  gem300_.jobs.obey = [this](const gem::ProcessJob& job, JobTrigger command) {
    return obey(job, command);
  };
  gem300_.jobs.look_up = [this](const std::string& key) -> std::optional<gem::NamedValues> {
    const JobStatus status = machine_.query(key);
    if (status.state == JobState::kUnknown) return std::nullopt;
    return attributes_of(key, status);
  };
  equipment_.on_event = [this](std::uint64_t event) { on_event(event); };
  handling_.pauses = [this] { return is_pause_due_; };
}

// ---- job creation

gem::Outcome JobController::create(const gem::JobRequest& request) {
  const auto job = job_of(request, machine_.station().name);
  if (!job) return {ObjectError::kBadParameters, job.error().text};
  const bool waits = hooks_.waits_for_control_jobs();
  gem::Outcome outcome = waits ? queue(*job) : start(*job, request.starts_itself);
  hooks_.log(fmt::format("request to {} job {} (step {}, lots {}): {} {}",
                         waits ? "queue" : "start", job->key, job->step, fmt::join(job->lots, ", "),
                         outcome.is_done() ? "done" : "refused", outcome.text));
  return outcome;
}

/// Queues a job and loads its carriers.
gem::Outcome JobController::queue(const Job& job) {
  const bool is_known =
      machine_.query(job.key).state != JobState::kUnknown || gem300_.jobs.find(job.key) != nullptr;
  if (is_known)
    return {ObjectError::kInUse, fmt::format("job ID {} has already been used", job.key)};
  const auto plan = plan_job(machine_.station(), Tooling(), job);
  if (!plan) return {ObjectError::kBadParameters, plan.error().text};
  gem::Outcome loaded = handling_.load(job);
  if (loaded.is_done()) waiting_.push_back(job);
  return loaded;
}

/// Checks the recipe, loads the carriers and starts the job. A job that cannot start is passed
/// directly to the machine for rejection, because the machine counts duplicate requests.
gem::Outcome JobController::start(const Job& job, bool starts_itself) {
  const bool may_start =
      machine_.can_accept(job) && machine_.query(job.key).state == JobState::kUnknown;
  if (may_start && gem300_.jobs.find(job.key) != nullptr) {
    return {ObjectError::kInUse, fmt::format("job {} is waiting for a control job", job.key)};
  }
  gem::Outcome outcome = may_start ? check_recipe(job) : gem::Outcome{};
  if (may_start && outcome.is_done()) outcome = handling_.load(job);
  if (!outcome.is_done()) return outcome;
  outcome = submit(job, starts_itself);
  if (may_start && !outcome.is_done()) handling_.unload(job.key);
  return outcome;
}

gem::Outcome JobController::check_recipe(const Job& job) const {
  if (job.recipe_version.empty()) return {};
  const secs::Item* const held = equipment_.recipes.body(job.recipe);
  const auto text = held == nullptr ? std::nullopt : held->text();
  if (text && recipe_version(*text) == job.recipe_version) return {};
  return {ObjectError::kBusy, fmt::format("station {} does not have version {} of recipe {}",
                                          machine_.station().name, job.recipe_version, job.recipe)};
}

/// Submits the job to the machine.
gem::Outcome JobController::submit(const Job& job, bool starts_itself) {
  Job remembered = job;
  remembered.carriers.clear();
  const StartReply reply = machine_.start(remembered, at_);
  if (reply.outcome == StartOutcome::kStarted) {
    hooks_.keep(memory_log::started_line(*machine_.last_started()));
    if (!starts_itself && machine_.await_start(job.key)) {
      hooks_.keep(memory_log::aside_line(*machine_.open_job(job.key)));
    }
  } else if (reply.outcome == StartOutcome::kRefusedDuplicate) {
    hooks_.keep(memory_log::refused_line(job.key));
  }
  return {to_error(reply.outcome), reply.reason};
}

/// Starts the next job of the executing control job. Aborts the job if the machine rejects it.
void JobController::begin_next(MonotonicTime now) {
  gem300_.control_jobs.look();
  const auto next = gem300_.control_jobs.next_job();
  const auto found = std::ranges::find(waiting_, next.value_or(""), &Job::key);
  if (found == waiting_.end() || !machine_.can_accept(*found)) return;
  const Job job = std::move(*found);
  waiting_.erase(found);
  const bool starts_itself = gem300_.jobs.find(job.key)->request.starts_itself;
  gem::Outcome outcome = check_recipe(job);
  if (outcome.is_done()) outcome = submit(job, starts_itself);
  if (outcome.is_done()) return update_job(job.key, now);
  hooks_.log(fmt::format("cannot start job {}: {}", job.key, outcome.text));
  handling_.unload(job.key);
  for (const JobTrigger each :
       {JobTrigger::kSetUp, JobTrigger::kAbort, JobTrigger::kHaveAborted, JobTrigger::kRemove}) {
    static_cast<void>(gem300_.jobs.change(job.key, each));
  }
  gem300_.alert(job.key, gem::Milestone::kComplete, outcome);
  begin_next(now);
}

// ---- host commands

gem::Outcome JobController::obey(const gem::ProcessJob& job, JobTrigger command) {
  const std::string key = job.request.id;
  const JobRecord* const record = machine_.open_job(key);
  if (command == JobTrigger::kCancel && record == nullptr) {
    std::erase_if(waiting_, [&key](const Job& each) { return each.key == key; });
    handling_.unload(key);
    return {};
  }
  if (record == nullptr) return gem::wrong_state(fmt::format("job {} has not started", key));
  if (machine_.station().moves() || machine_.station().stores()) {
    return {ObjectError::kUnsupported, "this station cannot interrupt a running job"};
  }
  switch (command) {
    case JobTrigger::kPause:
      return pause(*record);
    case JobTrigger::kStart:
      return take_up(job, true);
    case JobTrigger::kResume:
      return take_up(job, false);
    case JobTrigger::kStop:
      return end(*record, JobState::kStopped);
    case JobTrigger::kAbort:
      return end(*record, JobState::kAborted);
    default:
      return gem::wrong_state(fmt::format("job {} has already started", key));
  }
}

/// Pauses after the current wafer, or immediately if no wafer is in process.
gem::Outcome JobController::pause(const JobRecord& record) {
  if (!machine_.is_inside(record)) return {};  // The job is already suspended.
  const PlantTime worked = machine_.worked(record, at_);
  machine_.set_aside(record.job.key, handling_.next_pause(record, worked));
  hooks_.keep(memory_log::aside_line(record));
  return {};
}

gem::Outcome JobController::take_up(const gem::ProcessJob& job, bool starts) {
  // A job that was paused while waiting for its start command continues to wait.
  if (!starts && job.paused_in == gem::JobState::kWaitingForStart) return {};
  if (!machine_.take_up(job.request.id, starts, at_)) {
    return {ObjectError::kBusy,
            machine_.outage() ? "the station is down" : "another job is running"};
  }
  hooks_.keep(memory_log::taken_up_line(job.request.id, starts, at_));
  return {};
}

/// Ends a job early. A stop finishes the current wafer; an abort takes effect immediately.
gem::Outcome JobController::end(const JobRecord& record, JobState how) {
  const std::string key = record.job.key;
  const PlantTime worked = machine_.worked(record, at_);
  const PlantTime until = how == JobState::kStopped ? handling_.next_pause(record, worked) : worked;
  const PlantTime process_ms = std::max<PlantTime>(0, until - record.before_process());
  auto event = machine_.end_early(key, how, process_ms, at_);
  hooks_.keep(memory_log::ended_line(key, how, process_ms, at_));
  if (event) ended_.push_back(std::move(*event));
  return {};
}

// ---- job progress

void JobController::follow(PlantTime at, MonotonicTime now) {
  at_ = at;
  for (const EquipmentEvent& each : std::exchange(ended_, {})) finish(each, now);
  for (const std::string& key : machine_.open_jobs()) update_job(key, now);
  begin_next(now);
  if (!machine_.outage()) handling_.go_on(machine_.running(), now);
}

void JobController::update_job(const std::string& key, MonotonicTime now) {
  const JobRecord& record = *machine_.open_job(key);
  if (gem300_.jobs.find(key) == nullptr) restore_job(record);
  updating_ = key;
  handling_.follow(record, machine_.worked(record, at_), now);
  updating_.clear();
  if (std::exchange(is_pause_due_, false)) pause_at_event(record);
  if (machine_.is_inside(record)) return;
  const gem::JobState state = gem300_.jobs.find(key)->state;
  if (state == gem::JobState::kPausing) {
    static_cast<void>(gem300_.jobs.change(key, JobTrigger::kHavePaused));
  } else if (state == gem::JobState::kSettingUp && record.awaits_start) {
    static_cast<void>(gem300_.jobs.change(key, JobTrigger::kAwaitStart));
  }
}

void JobController::pause_at_event(const JobRecord& record) {
  // The job has already ended.
  if (!gem300_.jobs.change(record.job.key, JobTrigger::kPause).is_done()) return;
  machine_.set_aside(record.job.key, machine_.worked(record, at_));
  hooks_.keep(memory_log::aside_line(record));
}

void JobController::on_event(std::uint64_t event) {
  const gem::ProcessJob* const job = updating_.empty() ? nullptr : gem300_.jobs.find(updating_);
  if (job == nullptr) return;
  const std::vector<std::uint64_t>& events = job->request.pause_events;
  if (std::ranges::find(events, event) != events.end()) is_pause_due_ = true;
}

/// Restores a job that was started before the station restarted. The job's carrier and wafer data
/// is no longer available.
void JobController::restore_job(const JobRecord& record) {
  gem::ProcessJob job;
  job.request = {record.job.key, record.job.lots, record.job.recipe, {}, !record.awaits_start};
  const bool is_set_up = machine_.worked(record, at_) >= record.before_process();
  job.state = is_set_up ? gem::JobState::kProcessing : gem::JobState::kSettingUp;
  if (record.awaits_start) {
    job.state = is_set_up ? gem::JobState::kWaitingForStart : gem::JobState::kSettingUp;
  } else if (record.aside_ms) {
    job.paused_in = std::exchange(job.state, gem::JobState::kPausing);
  }
  gem300_.jobs.restore(std::move(job));
}

void JobController::finish(const EquipmentEvent& event, MonotonicTime now) {
  const std::string& key = event.job.key;
  hooks_.log(fmt::format("job {} {}", key, to_string(event.status.state)));
  handling_.finish(*machine_.record(key), now);
  const bool ended_early =
      event.status.state == JobState::kStopped || event.status.state == JobState::kAborted;
  gem300_.alert(key, gem::Milestone::kComplete,
                ended_early ? gem::wrong_state(fmt::format("the job was {} by the host",
                                                           to_string(event.status.state)))
                            : gem::Outcome{});
}

/// Returns true if a wafer event can have an effect. Otherwise the wafers' states are updated only
/// when the host sends a message or the job changes phase.
bool JobController::needs_wafer_steps(const JobRecord& record) const {
  const gem::ProcessJob* const job = gem300_.jobs.find(record.job.key);
  if (job != nullptr && !job->request.pause_events.empty()) return true;
  if (record.aside_ms || record.end != JobState::kCompleted) return true;
  return std::ranges::any_of(gem::kSubstrateEventNames, [this](const gem::EventName& event) {
    return equipment_.reports().is_enabled(gem::kSubstrateEvents + event.transition);
  });
}

std::optional<PlantTime> JobController::next_step(PlantTime at) const {
  std::optional<PlantTime> next;
  if (machine_.outage()) return next;
  for (const JobRecord* const record : machine_.jobs_inside()) {
    const PlantTime worked = machine_.worked(*record, at);
    auto end = handling_.end_of_step(*record, worked);
    if (!end) continue;
    if (worked >= record->before_process() && !needs_wafer_steps(*record)) {
      end = std::max(*end, record->before_process() + record->plan.process);
    }
    const PlantTime step = at + *end - worked;
    next = std::min(step, next.value_or(step));
  }
  return next;
}

// ---- status for the host

/// Returns the standard attributes plus Cohort's extensions (station_words.h).
gem::NamedValues JobController::attributes_of(const std::string& key,
                                              const JobStatus& status) const {
  gem::NamedValues values = to_attributes(status);
  const gem::ProcessJob* const job = gem300_.jobs.find(key);
  if (job == nullptr) return values;
  // The plant assumes that the carriers of a complete job are free.
  const bool is_active =
      job->state != gem::JobState::kQueued && job->state != gem::JobState::kComplete;
  gem::NamedValues standard = gem::attributes_of(*job);
  if (is_active) values.erase(std::string(gem::kJobStateAttribute));
  values.merge(standard);
  return values;
}

ProcessState JobController::state() const {
  if (const JobRecord* const record = machine_.running()) {
    return machine_.worked(*record, at_) < record->before_process() ? ProcessState::kSettingUp
                                                                    : ProcessState::kExecuting;
  }
  const std::vector<std::string> aside = machine_.open_jobs();
  if (aside.empty()) return ProcessState::kIdle;
  return machine_.open_job(aside.front())->awaits_start ? ProcessState::kReady
                                                        : ProcessState::kPaused;
}

std::string JobController::recipe() const {
  return machine_.running() == nullptr ? std::string() : machine_.running()->job.recipe;
}

}  // namespace cohort::stations
