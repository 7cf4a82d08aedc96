/// Decides whether an event or a measurement refers to a job. No I/O.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "stations/host/job_scope.h"
#include "stations/host/tool_events.h"
#include "stations/host/tool_notes.h"

namespace cohort::stations {

enum class Match : std::uint8_t {
  kOtherPort,  ///< The event occurred at a load port that the job does not use.
  kForeign,    ///< The event names other material.
  kUnnamed,    ///< The event could refer to this job or to any other.
  kNamed,      ///< The event names the job, or one of its lots, carriers or wafers.
};

struct Attribution {
  Match match = Match::kForeign;
  LotMask lots = 0;  ///< The lots that the event may refer to.

  bool is_possible() const { return match >= Match::kUnnamed; }
};

/// Compares an event with a job. `tool_job` is the ID that the tool assigned to the job, if any.
Attribution attribute_event(const JobRules& rules, const Job& job, const std::string& tool_job,
                            const ToolEvent& event);

/// Finds the lot and slot of a measurement among `lots`. Returns nullopt if the measurement belongs
/// to a wafer outside the job.
std::optional<JobValue> attribute_value(const JobRules& rules, const Job& job,
                                        const std::string& tool_job, LotMask lots,
                                        const ReportedValue& value);

/// Returns true if the value's wafer ID contradicts the IDs of the job's wafers.
bool is_stray(const Job& job, const JobValue& value);

}  // namespace cohort::stations
