/// Reads the audit trail and pairs each command with its outcome.
#pragma once

#include <cstdint>
#include <vector>

#include "services/clients/operators/api.h"

namespace cohort::services::operators {

/// Reads all retained records, starting at number `from`. Errors: as for ask().
task::Task<Result<std::vector<TrailRow>>> read_trail(client::Process& process, std::uint64_t from);

/// The audit records of a command and its outcome. Both pointers refer to the same record if the
/// command completed immediately or is still pending.
struct TrailPair {
  const wire::Message* command;
  const wire::Message* end;
};

/// Pairs each command with its outcome, and returns the pairs that include a record numbered
/// `first` or higher. The pairs point into `records`, which must be sorted and start at
/// first_wanted().
std::vector<TrailPair> pairs_of(const std::vector<wire::Message>& records, std::int64_t first = 1);

/// Returns the record number to start reading from, so that every outcome in `records` can be
/// matched to its command.
std::int64_t first_wanted(const std::vector<wire::Message>& records);

}  // namespace cohort::services::operators
