/// Process jobs (SEMI E40): a host creates a job, starts, pauses and stops it, asks for its
/// outcome, and gets its events. Stream 16; its attributes by S14F1.
///
/// The equipment's program moves each job on by change(); the host does by its commands. What the
/// state table (stations/gem/README.md) does not allow is refused. Pure.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/result.h"
#include "stations/gem/gem300/job_request.h"
#include "stations/gem/named_values.h"
#include "stations/gem/transition.h"

namespace cohort::gem {

/// PRSTATE.
enum class JobState : std::uint8_t {
  kQueued = 0,
  kSettingUp = 1,
  kWaitingForStart = 2,
  kProcessing = 3,
  kComplete = 4,
  kPausing = 6,
  kPaused = 7,
  kStopping = 8,
  kAborting = 9,
  kStopped = 10,
  kAborted = 11,
  kNone = 255,    ///< not yet created, or removed
  kBefore = 254,  ///< in the table only: the state in which it was paused
};
std::string_view to_string(JobState state);

enum class JobTrigger : std::uint8_t {
  kCreate,
  kSetUp,       ///< the equipment begins with it
  kAwaitStart,  ///< it is set up, and the host starts it
  kBegin,       ///< it is set up, and starts by itself
  kStart,       ///< the host's command
  kProcessed,
  kRemove,
  kPause,  ///< the host's command, or the equipment's own wish; so the next ones
  kHavePaused,
  kResume,
  kStop,
  kHaveStopped,
  kAbort,
  kHaveAborted,
  kCancel,
};

using JobTransition = Transition<JobState, JobTrigger>;
/// The 18 of the standard.
extern const std::array<JobTransition, 29> kJobTransitions;

/// PRCMDNAME: "START", "STOP", "PAUSE", "RESUME", "ABORT", "CANCEL". Empty: it is no command.
std::optional<JobTrigger> parse_job_command(std::string_view name);

/// PRJOBMILESTONE.
enum class Milestone : std::uint8_t {
  kSetUp = 1,
  kProcessing = 2,
  kProcessed = 3,
  kComplete = 4,
  kWaitingForStart = 5,
};

struct ProcessJob {
  JobRequest request;
  JobState state = JobState::kNone;
  JobState paused_in = JobState::kNone;  ///< the state in which it goes on
};

/// That are there at a time; one that is over can be removed.
inline constexpr std::size_t kProcessJobs = 1000;

class ProcessJobs {
 public:
  // ---- the program's part
  /// May the job come? It is asked of every request, also of one whose id is in use, and has to
  /// refuse that. May be empty: it may.
  std::function<Outcome(const JobRequest&)> create = nullptr;
  /// May the host's command be obeyed? Asked only if the table allows it. May be empty: it may.
  std::function<Outcome(const ProcessJob&, JobTrigger command)> obey = nullptr;
  /// What S14F1 is answered in place of what is here; the equipment may remember jobs that were
  /// removed. May be empty, or return no attributes.
  std::function<std::optional<NamedValues>(const std::string& id)> look_up = nullptr;
  /// After every transition.
  std::function<void(const ProcessJob&, std::uint8_t transition)> on_change = nullptr;

  /// Null: there is none, or it was removed.
  const ProcessJob* find(const std::string& id) const;
  std::vector<std::string> ids() const;
  /// Ensures: refused without any change if the table does not allow it.
  Outcome change(const std::string& id, JobTrigger trigger);
  /// The same for a command of the host's, which the program may refuse.
  Outcome command(const std::string& id, JobTrigger trigger);
  /// A job that was there before a restart; no event reports it. Requires: there is no such job.
  void restore(ProcessJob job);

  // ---- the host's messages
  Answer s16f5(const secs::Item* item);   ///< command a job
  Answer s16f11(const secs::Item* item);  ///< create a job
  Answer s16f15(const secs::Item* item);  ///< create several
  Answer s16f17(const secs::Item* item);  ///< cancel some, or all that are queued
  Answer s16f19() const;                  ///< which are not over
  Answer s16f21() const;                  ///< how many more there can be
  Answer s16f25(const secs::Item* item);  ///< whether some start themselves

  // ---- the texts of what the equipment tells
  static secs::Item alert(const std::string& job, Milestone milestone, const std::string& time,
                          const Outcome& outcome = {});
  /// S16F9, with the job's state.
  static secs::Item event(const ProcessJob& job, const std::string& time);

 private:
  Outcome add(const JobRequest& request);
  Outcome set_start(const std::string& id, bool starts_itself);

  std::map<std::string, ProcessJob> all_;
};

/// The type of these objects, and their attributes.
inline constexpr std::string_view kProcessJobType = "ProcessJob";
inline constexpr std::string_view kJobStateAttribute = "PRJobState";
NamedValues attributes_of(const ProcessJob& job);

// ---- the host's side
/// The text of S16F5.
secs::Item command_of(const std::string& job, std::string_view command);
/// Of S16F6 and S16F12. Empty: it is none.
std::optional<Outcome> job_answer_of(const secs::Item& item);
/// Of S16F7: the job, and its milestone.
std::optional<std::pair<std::string, Milestone>> alert_of(const secs::Item& item);
/// Of S16F9: the job, and its state.
std::optional<std::pair<std::string, JobState>> event_of(const secs::Item& item);

}  // namespace cohort::gem
