/// Builds the items that describe a job in the standard steps, and interprets status replies. No
/// I/O.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "platform/base/result.h"
#include "stations/equipment.h"
#include "stations/host/parameters.h"
#include "stations/host/refusal.h"
#include "stations/host/tool_profile.h"
#include "stations/secs/message.h"

namespace cohort::stations {

/// Returns true for Cohort's own stations, which keep job records, refuse duplicate jobs and verify
/// slot maps themselves.
bool is_cohort_station(const ToolProfile& profile);
/// Maps a recipe name in the plant file to the name used by the tool.
std::string recipe_at(const ToolProfile& profile, const std::string& recipe);
/// Returns the job's distinct carriers. If several lots share a carrier, their wafers are combined.
std::vector<LotCarrier> carriers_of(const Job& job);

/// These functions build the MF, the material list and the recipe specification of S16F11.
secs::Item material_format_item(MaterialFormat material_format);
secs::Item materials_item(MaterialFormat material_format, const Job& job);
secs::Item recipe_spec_item(const JobRules& rules, const JobAtTool& at_tool);
/// Returns the parameters of the select or start command. Parameters that identify the recipe are
/// sent with the select command, if the profile defines one.
gem::NamedValues command_parameters(const JobRules& rules, const JobAtTool& at_tool,
                                    bool for_select);

/// These functions build S14F1 for one process job and for all process jobs.
secs::Message job_query(const std::string& key);
secs::Message job_list_query();
/// Returns true if `reply` is a valid list of all jobs and does not contain `key`.
bool is_missing_from_job_list(const Result<secs::Message>& reply, const std::string& key);
/// Searches a list of all jobs for an unfinished job, other than `job`, that names any of the same
/// lots, carriers or wafers. Returns its ID.
std::optional<std::string> find_conflicting_job(const secs::Message& reply, const Job& job);

struct JobSnapshot {
  JobStatus status;
  /// True if the job has not started, in which case it may need a control job.
  bool is_queued = false;
  std::optional<std::int64_t> tool_state = {};  ///< PRJobState, if the tool reported it.
  bool is_tool_idle = false;                    ///< True if `job.state` has one of the idle values.
  std::string obstacle = {};                    ///< Why a running job may need attention.
};
/// Explains to the user why a job may still be in the tool's queue.
std::string queued_text(const ToolProfile& profile, const std::string& key);

/// Parses S14F2. Errors: kMalformed, or the error in `reply`.
Result<JobSnapshot> parse_job_reply(const ToolProfile& profile, const std::string& key,
                                    const Result<secs::Message>& reply);

}  // namespace cohort::stations
