/// Derives the outcome of each wafer of a job from the tool's reports
/// (docs/rules/jobs.md#wafers). No I/O.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "stations/host/tool_notes.h"
#include "stations/host/tool_profile.h"

namespace cohort::stations {

/// Returns true if the profile has an event or a step that reports each processed wafer.
bool reports_wafers(const ToolProfile& profile);

/// What the host knows about events of a job that it has not received.
enum class EventLoss : std::uint8_t {
  kNone,
  /// The session was not interrupted, but the tool may have been off-line unnoticed. An unreported
  /// wafer holds its lot as with kNone, but is not recorded as skipped.
  kSuspected,
  /// The session was interrupted, so a missing report proves nothing.
  kExpected,
};

/// Returns the outcomes of the lots that have any. Values without an outcome are ignored.
std::vector<LotOutcomes> judge_wafers(const ToolProfile& profile, const Job& job,
                                      std::span<const JobValue> reports, EventLoss loss);

/// Adds the outcomes that `results` read from the tool to those that events have reported.
void add_wafer_results(std::vector<JobValue>& reports, std::span<const JobValue> results);

/// Returns true if a further report could still change an outcome.
bool lacks_wafer_reports(const JobResults& results);

}  // namespace cohort::stations
