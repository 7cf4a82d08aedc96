/// Separates a job's rows in a tool's result list from the rows of earlier runs
/// (docs/rules/jobs.md#result-lists). No I/O.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "stations/host/tool_notes.h"
#include "stations/host/tool_profile.h"

namespace cohort::stations {

enum class BaselineKind : std::uint8_t {
  kNotNeeded,   ///< There is no list, or it has only the job's own rows.
  kUnreadable,  ///< The steps act on the tool, so they cannot run before the job.
  kRead,
};
BaselineKind baseline_kind(const ToolProfile& profile);

/// Returns the steps that read the list before a job. Requires: the kind is kRead.
Steps baseline_steps(const ToolProfile& profile);

/// Returns one key for each row, which identifies its wafer, quantity and content.
std::vector<std::uint64_t> result_keys(std::span<const JobValue> rows);

/// Returns the rows that were not yet in the list when `old_keys` were read.
std::vector<JobValue> drop_old_results(std::span<const JobValue> rows,
                                       std::span<const std::uint64_t> old_keys);

}  // namespace cohort::stations
