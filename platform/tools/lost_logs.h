/// Lets an operator inspect and restart a logged group that is waiting for permanently lost logs
/// after a total failure. Private to Cohort's own programs.
/// Source: platform/core/durable.md, "Forced recovery".
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "platform/client/process.h"

namespace cohort::tools {

struct LostLogs {
  /// True if the members are waiting for logs. If false, the other fields are empty.
  bool waits = false;
  /// Sites whose logs are missing because the site is down or has a new disk.
  std::vector<SiteId> missing;
  /// Site whose log the group would restart from, or nullopt if the group would start with no
  /// state.
  std::optional<SiteId> from;
  std::uint64_t updates = 0;  ///< Number of updates in the log at site `from`.
};

/// Queries all sites in the view to find out which of the group's logs are missing.
/// Errors: kTimedOut (a site does not respond), kCorrupt, kClosed.
task::Task<Result<LostLogs>> find_lost_logs(client::Process& process, std::string group);

/// Forces the group to restart without the missing logs, as described by `lost`. The members detect
/// this within a second. Updates that exist only in the missing logs are lost.
/// Requires: if `lost.from` is set, the process runs on that site.
/// Errors: kRefused, or any error from find_lost_logs().
task::Task<Result<void>> go_on_without(client::Process& process, std::string group, LostLogs lost);

}  // namespace cohort::tools
