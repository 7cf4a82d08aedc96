/// Control jobs (SEMI E94): a host groups process jobs, and the equipment carries out one group
/// after another, and the jobs of a group in their order. Created by S14F9, controlled by
/// S16F27.
///
/// The equipment's program starts the process job that next_job() names, and calls look() whenever
/// one has ended, or material has come. State table: stations/gem/README.md. Pure.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "stations/gem/gem300/process_jobs.h"

namespace cohort::gem {

enum class ControlJobState : std::uint8_t {
  kQueued = 0,
  kSelected = 1,
  kWaitingForStart = 2,
  kExecuting = 3,
  kPaused = 4,
  kCompleted = 5,
  kNone = 255,  ///< not yet created, or removed
};
std::string_view to_string(ControlJobState state);

/// The first eight have the numbers of CTLJOBCMD.
enum class ControlJobTrigger : std::uint8_t {
  kStart = 1,
  kPause = 2,
  kResume = 3,
  kCancel = 4,
  kDeselect = 5,
  kStop = 6,
  kAbort = 7,
  kHeadOfQueue = 8,  ///< no transition: it will be selected next
  kCreate,
  kSelect,
  kBegin,       ///< its material is here, and it starts by itself
  kAwaitStart,  ///< its material is here, and the host starts it
  kFinish,
  kRemove,
};

using ControlJobTransition = Transition<ControlJobState, ControlJobTrigger>;
/// The 13 of the standard.
extern const std::array<ControlJobTransition, 21> kControlJobTransitions;

struct ControlJob {
  std::string id;
  std::vector<std::string> process_jobs;  ///< in their order
  std::vector<std::string> carriers;      ///< that have to be here before it begins
  bool starts_itself = true;
  ControlJobState state = ControlJobState::kNone;
};

/// That are there at a time; those that are completed make room for new ones.
inline constexpr std::size_t kControlJobs = 100;

class ControlJobs {
 public:
  /// `jobs`: those that control jobs name; they have to be there when one is created.
  explicit ControlJobs(ProcessJobs& jobs) : jobs_(jobs) {}

  // ---- the program's part
  /// Is the carrier here, and verified? May be empty: it is.
  std::function<bool(const std::string& carrier)> has_carrier = nullptr;
  /// After every transition.
  std::function<void(const ControlJob&, std::uint8_t transition)> on_change = nullptr;

  /// Selects the next one, begins it, or ends it, as far as things are.
  void look();
  /// The process job that is to begin now. Empty: none, or one is at work.
  std::optional<std::string> next_job() const;
  /// Forgets one that is completed.
  Outcome remove(const std::string& id) { return change(id, ControlJobTrigger::kRemove); }

  /// Null: there is none.
  const ControlJob* find(const std::string& id) const;
  std::vector<std::string> ids() const;

  // ---- the host's part
  /// Of S14F9.
  Outcome create(const NamedValues& values, std::string& id);
  /// Of S14F3. Requires: there is such a control job.
  Outcome set(const std::string& id, const NamedValues& values, bool is_trial);
  Answer s16f27(const secs::Item* item);  ///< command a control job

 private:
  ControlJob* changeable(const std::string& id);
  Outcome change(const std::string& id, ControlJobTrigger trigger);
  Outcome obey(const std::string& id, ControlJobTrigger command, bool removes_jobs);
  void end_jobs(const std::vector<std::string>& ids, JobTrigger how, bool removes_jobs);
  bool is_over(const std::string& process_job) const;
  const ControlJob* active() const;

  ProcessJobs& jobs_;
  std::vector<ControlJob> all_;  ///< in the order of the queue
};

/// The type of these objects, and their attributes.
inline constexpr std::string_view kControlJobType = "ControlJob";
NamedValues attributes_of(const ControlJob& job);

// ---- the host's side
/// For creation_of().
NamedValues request_of(const ControlJob& job);
/// The text of S16F27. `removes_jobs`: with kStop and kAbort, its process jobs that have not begun
/// go too.
secs::Item command_of(const std::string& control_job, ControlJobTrigger command,
                      bool removes_jobs = false);
// S16F28 is read by outcome_of().

}  // namespace cohort::gem
