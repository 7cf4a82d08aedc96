/// A station's calls as tasks, and the rule that makes a job's start happen once: ask the station
/// what it knows of the key, start only what it never started, and whenever the outcome is unknown
/// ask again.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "platform/base/result.h"
#include "platform/client/process.h"
#include "platform/task/scheduler.h"
#include "platform/task/task.h"
#include "services/running/station_service/approved_recipe.h"
#include "services/running/station_service/order_table.h"
#include "stations/equipment.h"

namespace cohort::services::station_service {

task::Task<Result<stations::JobStatus>> query(task::Scheduler& scheduler,
                                              stations::Equipment& station, std::string key);
task::Task<Result<stations::StartReply>> start(task::Scheduler& scheduler,
                                               stations::Equipment& station, stations::Job job);

/// Explains why the outcome of a job is unknown.
std::string unknown_reason(const stations::JobStatus& status);

using InterestNow = std::function<Interest()>;
/// Of jobs that cannot be withdrawn.
inline Interest always_wanted() {
  return Interest::kWanted;
}

/// Hears at each try why the station does not do what it is asked. Never called from within a call.
using Hindered = std::function<void(const Error& why)>;

struct Started {
  stations::JobStatus status;
  std::string remark;  ///< a remark about the station for people; may be empty
};

/// The terms of a start.
struct StartTerms {
  RecipeRequirement recipe = {};  ///< that it is to work by; without a name: any
  /// When the station's memory began, read before any member could start the job; 0: it does not
  /// say, or was not asked.
  std::int64_t memory_since_ns = 0;
  /// Gives it to all members before the job is started, if it was not asked before. May be empty.
  std::function<task::Task<void>(std::int64_t memory_since_ns)> announce_memory = nullptr;
  /// Another member may have started the job.
  bool may_have_begun = false;
  /// True if the station may still have a setup from this job or an earlier one.
  bool is_resumed = false;
  InterestNow interest = always_wanted;
  Hindered hindered = nullptr;  ///< may be empty
  /// Called just before each start; see PermitClient. Both are empty if the job needs no permit.
  std::function<task::Task<Result<void>>(std::int64_t memory_since_ns)> acquire_permit = nullptr;
  /// Called if a permitted start definitely did not happen and will be tried again.
  std::function<task::Task<void>()> return_permit = nullptr;
  /// Called once if `may_have_begun` is set and the station forgets jobs. A result of false proves
  /// that the job has not begun. May be empty.
  std::function<task::Task<bool>()> may_have_permit = nullptr;
};

/// Returns once the station runs the job or has ended it, also if another member started it.
/// Waits as long as the station cannot be reached or is busy with another job.
/// Starts the station only while the process may act, for itself and for members that have gone
/// (guarantee V11). Once a start may have been sent, a station that has lost its memory since, or
/// that forgets jobs, is not started: the error says what became of the wafers.
/// Its recipe is looked at before (approved_recipe.h); the remark says if it works by its own.
/// Errors: kOutcomeUnknown: the job may have been done, which cannot be found out: why;
/// kInvalidArgument: the station cannot do such a job, or does not take the recipe; kRefused: it
/// did this step of one of these lots under another key; kCorrupt: its recipe is not the approved
/// one; kClosed: the session is over, or the job was withdrawn before it began. But for the first
/// case no job was started now.
task::Task<Result<Started>> ensure_started(client::Process& process, stations::Equipment& station,
                                           stations::Job job, StartTerms terms);

/// Since when the station remembers. Waits as long as it cannot be reached; empty if `goes_on`
/// becomes false meanwhile.
task::Task<std::optional<std::int64_t>> memory_since(client::Process& process,
                                                     stations::Equipment& station, std::string key,
                                                     std::function<bool()> goes_on,
                                                     Hindered hindered);

/// Equipment::look_at_materials().
task::Task<Result<stations::Materials>> materials_of(task::Scheduler& scheduler,
                                                     stations::Equipment& station,
                                                     stations::Job job);
/// "its wafers are processed", and so on; of some that were begun with, which.
std::string words_for(const stations::Materials& materials);

/// The vehicle's place once it is free; an error if it cannot be asked.
task::Task<Result<std::string>> locate(task::Scheduler& scheduler, stations::Equipment& vehicle);
task::Task<Result<void>> withdraw(task::Scheduler& scheduler, stations::Equipment& vehicle,
                                  std::string key);

}  // namespace cohort::services::station_service
