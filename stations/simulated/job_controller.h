/// Manages the process jobs of a simulated station: accepts them, starts them on the machine, and
/// applies host commands (SEMI E40 and SEMI E94). No I/O.
///
/// A job either starts as soon as the machine is idle (the behavior that Cohort expects of its own
/// stations) or waits for a control job (the standard behavior).
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "stations/simulated/wafer_handling.h"

namespace cohort::stations {

/// Values of the ProcessState status variable.
enum class ProcessState : std::uint8_t {
  kIdle = 1,
  kSettingUp = 2,
  kReady = 3,  ///< A job is waiting for its start command.
  kExecuting = 4,
  kPaused = 5,
};

class JobController {
 public:
  struct Hooks {
    /// Appends a line to the machine's log. No further message may be sent until it is on disk.
    std::function<void(const std::string& line)> keep;
    std::function<void(const std::string& text)> log;
    std::function<bool()> waits_for_control_jobs;
  };
  /// Installs the hooks of `gem300.jobs` and Equipment::on_event.
  /// Requires: the referenced objects outlive the controller; follow() is called before each host
  /// message and soon after it.
  JobController(Machine& machine, gem::Equipment& equipment, gem::Gem300& gem300, Hooks hooks);

  /// Updates the jobs after the machine has advanced to `at`. The caller must pass the machine's
  /// completion events to finish().
  void follow(PlantTime at, MonotonicTime now);
  void finish(const EquipmentEvent& event, MonotonicTime now);
  /// Returns when follow() must be called next, or nullopt if no job is running.
  std::optional<PlantTime> next_step(PlantTime at) const;

  WaferHandling& handling() { return handling_; }
  ProcessState state() const;
  /// Returns the running job's recipe, or an empty string.
  std::string recipe() const;

 private:
  gem::Outcome create(const gem::JobRequest& request);
  gem::Outcome queue(const Job& job);
  gem::Outcome start(const Job& job, bool starts_itself);
  gem::Outcome check_recipe(const Job& job) const;
  gem::Outcome submit(const Job& job, bool starts_itself);
  void begin_next(MonotonicTime now);
  gem::Outcome obey(const gem::ProcessJob& job, gem::JobTrigger command);
  gem::Outcome pause(const JobRecord& record);
  gem::Outcome take_up(const gem::ProcessJob& job, bool starts);
  gem::Outcome end(const JobRecord& record, JobState how);
  gem::NamedValues attributes_of(const std::string& key, const JobStatus& status) const;
  bool needs_wafer_steps(const JobRecord& record) const;
  void restore_job(const JobRecord& record);
  void update_job(const std::string& key, MonotonicTime now);
  void pause_at_event(const JobRecord& record);
  void on_event(std::uint64_t event);

  Machine& machine_;
  gem::Equipment& equipment_;
  gem::Gem300& gem300_;
  Hooks hooks_;
  WaferHandling handling_;
  PlantTime at_ = 0;          ///< Time to which the machine has advanced.
  std::vector<Job> waiting_;  ///< Jobs waiting for a control job.
  /// Jobs that were ended by a host command and have not yet been passed to finish().
  std::vector<EquipmentEvent> ended_;
  std::string updating_;       ///< Key of the job being updated.
  bool is_pause_due_ = false;  ///< Set if the update raised a pause event.
};

}  // namespace cohort::stations
