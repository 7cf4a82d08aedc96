#include "stations/job_desk.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "stations/memory_log.h"
#include "stations/model/recipe_text.h"
#include "stations/station_words.h"

namespace cohort::stations {

using gem::JobTrigger;
using gem::ObjectError;

namespace {

gem::Outcome memory_is_lost() {
  return {ObjectError::kBusy, "the station has lost its memory"};
}

}  // namespace

JobDesk::JobDesk(Machine& machine, gem::Equipment& equipment, gem::Gem300& gem300, Hooks hooks)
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

// ---- a job comes

gem::Outcome JobDesk::create(const gem::JobRequest& request) {
  const auto job = job_of(request, machine_.station().name);
  if (!job) return {ObjectError::kBadParameters, job.error().text};
  const bool waits = hooks_.waits_for_control_jobs();
  gem::Outcome outcome = waits ? queue(*job) : start(*job, request.starts_itself);
  hooks_.log(fmt::format("{} of job {} (step {}, lots {}): {} {}", waits ? "queue" : "start",
                         job->key, job->step, fmt::join(job->lots, ", "),
                         outcome.is_done() ? "done" : "refused", outcome.text));
  return outcome;
}

/// Its carriers come and wait with it.
gem::Outcome JobDesk::queue(const Job& job) {
  const bool is_known =
      machine_.query(job.key).state != JobState::kUnknown || gem300_.jobs.find(job.key) != nullptr;
  if (is_known) return {ObjectError::kInUse, fmt::format("there was a job {} before", job.key)};
  const auto plan = plan_job(machine_.station(), Tooling(), job);
  if (!plan) return {ObjectError::kBadParameters, plan.error().text};
  gem::Outcome loaded = handling_.load(job);
  if (loaded.is_done()) waiting_.push_back(job);
  return loaded;
}

/// What the machine refuses in any case it refuses itself: it counts duplicates. Else the recipe
/// has to be the right one, and the carriers come.
gem::Outcome JobDesk::start(const Job& job, bool starts_itself) {
  const bool may_start = machine_.running() == nullptr && !machine_.outage() &&
                         machine_.query(job.key).state == JobState::kUnknown;
  if (may_start && gem300_.jobs.find(job.key) != nullptr) {
    return {ObjectError::kInUse, fmt::format("job {} waits for a control job", job.key)};
  }
  gem::Outcome outcome = may_start ? look_at_recipe(job) : gem::Outcome{};
  if (may_start && outcome.is_done()) outcome = handling_.load(job);
  if (!outcome.is_done()) return outcome;
  outcome = give(job, starts_itself);
  if (may_start && !outcome.is_done()) handling_.unload(job.key);
  return outcome;
}

gem::Outcome JobDesk::look_at_recipe(const Job& job) const {
  if (job.recipe_version.empty()) return {};
  const secs::Item* const held = equipment_.recipes.body(job.recipe);
  const auto text = held == nullptr ? std::nullopt : held->text();
  if (text && recipe_version(*text) == job.recipe_version) return {};
  return {ObjectError::kBusy, fmt::format("station {} does not hold version {} of recipe {}",
                                          machine_.station().name, job.recipe_version, job.recipe)};
}

/// To the machine.
gem::Outcome JobDesk::give(const Job& job, bool starts_itself) {
  Job remembered = job;
  remembered.carriers.clear();
  const StartReply reply = machine_.start(remembered, at_);
  if (!keep(reply, job.key)) return memory_is_lost();
  if (reply.outcome == StartOutcome::kStarted && !starts_itself && machine_.await_start(job.key) &&
      !hooks_.keep(memory_log::aside_line(*machine_.open_job(job.key)))) {
    return memory_is_lost();
  }
  return {to_error(reply.outcome), reply.reason};
}

/// Facts that must not be forgotten go to the disk before they are reported. False: the disk
/// failed, and no further fact may be reported.
bool JobDesk::keep(const StartReply& reply, const std::string& key) {
  if (reply.outcome == StartOutcome::kStarted) {
    return hooks_.keep(memory_log::started_line(*machine_.last_started()));
  }
  const bool is_duplicate = reply.outcome == StartOutcome::kRefusedDuplicate;
  return !is_duplicate || hooks_.keep(memory_log::refused_line(key));
}

/// The next job of the control job that is executed. One that the machine refuses after all is
/// over.
void JobDesk::begin_next(MonotonicTime now) {
  gem300_.control_jobs.look();
  const auto next = gem300_.control_jobs.next_job();
  const auto found = std::ranges::find(waiting_, next.value_or(""), &Job::key);
  if (found == waiting_.end() || machine_.running() != nullptr || machine_.outage()) return;
  const Job job = std::move(*found);
  waiting_.erase(found);
  const bool starts_itself = gem300_.jobs.find(job.key)->request.starts_itself;
  gem::Outcome outcome = look_at_recipe(job);
  if (outcome.is_done()) outcome = give(job, starts_itself);
  if (outcome.is_done()) return follow_job(job.key, now);
  hooks_.log(fmt::format("job {} cannot begin: {}", job.key, outcome.text));
  handling_.unload(job.key);
  for (const JobTrigger each :
       {JobTrigger::kSetUp, JobTrigger::kAbort, JobTrigger::kHaveAborted, JobTrigger::kRemove}) {
    static_cast<void>(gem300_.jobs.change(job.key, each));
  }
  gem300_.alert(job.key, gem::Milestone::kComplete, outcome);
  begin_next(now);
}

// ---- a host's commands

gem::Outcome JobDesk::obey(const gem::ProcessJob& job, JobTrigger command) {
  const std::string key = job.request.id;
  const JobRecord* const record = machine_.open_job(key);
  if (command == JobTrigger::kCancel && record == nullptr) {
    std::erase_if(waiting_, [&key](const Job& each) { return each.key == key; });
    handling_.unload(key);
    return {};
  }
  if (record == nullptr) return gem::wrong_state(fmt::format("job {} has not begun", key));
  if (machine_.station().moves() || machine_.station().stores()) {
    return {ObjectError::kUnsupported, "the station finishes what it has begun"};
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
      return gem::wrong_state(fmt::format("job {} has begun", key));
  }
}

/// Between two wafers, or at once if none is at work.
gem::Outcome JobDesk::pause(const JobRecord& record) {
  if (&record != machine_.running()) return {};  // it stands aside already
  const PlantTime worked = machine_.worked(record, at_);
  machine_.set_aside(record.job.key, handling_.next_pause(record, worked));
  if (!hooks_.keep(memory_log::aside_line(record))) return memory_is_lost();
  return {};
}

gem::Outcome JobDesk::take_up(const gem::ProcessJob& job, bool starts) {
  // One that was paused while it waited for its start goes on waiting.
  if (!starts && job.paused_in == gem::JobState::kWaitingForStart) return {};
  if (!machine_.take_up(job.request.id, starts, at_)) {
    return {ObjectError::kBusy,
            machine_.outage() ? "the station is down" : "another job is on the machine"};
  }
  if (!hooks_.keep(memory_log::taken_up_line(job.request.id, starts, at_))) return memory_is_lost();
  return {};
}

/// Stopped, it ends after the wafer at work; aborted, now.
gem::Outcome JobDesk::end(const JobRecord& record, JobState how) {
  const std::string key = record.job.key;
  const PlantTime worked = machine_.worked(record, at_);
  const PlantTime until = how == JobState::kStopped ? handling_.next_pause(record, worked) : worked;
  const PlantTime process_ms = std::max<PlantTime>(0, until - record.before_process());
  auto event = machine_.end_early(key, how, process_ms, at_);
  if (!hooks_.keep(memory_log::ended_line(key, how, process_ms, at_))) return memory_is_lost();
  if (event) ended_.push_back(std::move(*event));
  return {};
}

// ---- a job's way

void JobDesk::follow(PlantTime at, MonotonicTime now) {
  at_ = at;
  for (const EquipmentEvent& each : std::exchange(ended_, {})) finish(each, now);
  for (const std::string& key : machine_.open_jobs()) follow_job(key, now);
  begin_next(now);
  if (!machine_.outage()) handling_.go_on(machine_.running(), now);
}

void JobDesk::follow_job(const std::string& key, MonotonicTime now) {
  const JobRecord& record = *machine_.open_job(key);
  if (gem300_.jobs.find(key) == nullptr) take_back(record);
  followed_ = key;
  handling_.follow(record, machine_.worked(record, at_), now);
  followed_.clear();
  if (std::exchange(is_pause_due_, false)) pause_at_event(record);
  if (&record == machine_.running()) return;
  const gem::JobState state = gem300_.jobs.find(key)->state;
  if (state == gem::JobState::kPausing) {
    static_cast<void>(gem300_.jobs.change(key, JobTrigger::kHavePaused));
  } else if (state == gem::JobState::kSettingUp && record.awaits_start) {
    static_cast<void>(gem300_.jobs.change(key, JobTrigger::kAwaitStart));
  }
}

void JobDesk::pause_at_event(const JobRecord& record) {
  if (!gem300_.jobs.change(record.job.key, JobTrigger::kPause).is_done()) return;  // it is over
  machine_.set_aside(record.job.key, machine_.worked(record, at_));
  static_cast<void>(hooks_.keep(memory_log::aside_line(record)));
}

void JobDesk::on_event(std::uint64_t event) {
  const gem::ProcessJob* const job = followed_.empty() ? nullptr : gem300_.jobs.find(followed_);
  if (job == nullptr) return;
  const std::vector<std::uint64_t>& events = job->request.pause_events;
  if (std::ranges::find(events, event) != events.end()) is_pause_due_ = true;
}

/// A job that began before a restart. Its carriers and wafers are not known any more.
void JobDesk::take_back(const JobRecord& record) {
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

void JobDesk::finish(const EquipmentEvent& event, MonotonicTime now) {
  const std::string& key = event.job.key;
  hooks_.log(fmt::format("job {} {}", key, to_string(event.status.state)));
  handling_.finish(*machine_.record(key), now);
  const bool is_cut =
      event.status.state == JobState::kStopped || event.status.state == JobState::kAborted;
  gem300_.alert(key, gem::Milestone::kComplete,
                is_cut ? gem::wrong_state(fmt::format("the job was {} by its host",
                                                      to_string(event.status.state)))
                       : gem::Outcome{});
}

std::optional<PlantTime> JobDesk::next_step(PlantTime at) const {
  const JobRecord* const record = machine_.running();
  if (record == nullptr || machine_.outage()) return std::nullopt;
  const PlantTime worked = machine_.worked(*record, at);
  const auto end = handling_.end_of_step(*record, worked);
  return end ? std::optional(at + *end - worked) : std::nullopt;
}

// ---- what hosts read

/// Those of the standard, and what Cohort's own plants ask for (station_words.h).
gem::NamedValues JobDesk::attributes_of(const std::string& key, const JobStatus& status) const {
  gem::NamedValues values = to_attributes(status);
  const gem::ProcessJob* const job = gem300_.jobs.find(key);
  if (job == nullptr) return values;
  // A plant takes a complete job for one whose carriers are free.
  const bool is_at_work =
      job->state != gem::JobState::kQueued && job->state != gem::JobState::kComplete;
  gem::NamedValues standard = gem::attributes_of(*job);
  if (is_at_work) values.erase(std::string(gem::kJobStateAttribute));
  values.merge(standard);
  return values;
}

ProcessState JobDesk::state() const {
  if (const JobRecord* const record = machine_.running()) {
    return machine_.worked(*record, at_) < record->before_process() ? ProcessState::kSettingUp
                                                                    : ProcessState::kExecuting;
  }
  const std::vector<std::string> aside = machine_.open_jobs();
  if (aside.empty()) return ProcessState::kIdle;
  return machine_.open_job(aside.front())->awaits_start ? ProcessState::kReady
                                                        : ProcessState::kPaused;
}

std::string JobDesk::recipe() const {
  return machine_.running() == nullptr ? std::string() : machine_.running()->job.recipe;
}

}  // namespace cohort::stations
