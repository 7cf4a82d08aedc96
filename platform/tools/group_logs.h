/// Reads the logs that the sites' daemons keep for groups. A process can read them at any site that
/// is up, even if no member runs there (platform/wire/group-log.md). Private to platform/tools.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "platform/client/process.h"
#include "platform/wire/group_log.h"
#include "platform/wire/log_question.h"

namespace cohort::tools {

/// After this long without an answer a daemon is considered gone.
inline constexpr Duration kLogPatience = seconds(5);

class GroupLogs {
 public:
  /// A process may have several. Create the first one before connect().
  explicit GroupLogs(client::Process& process);

  /// Reads all records of a site's log; with Kind::kHeads without the contents of updates and
  /// checkpoints. If `founded` is set, the site first waits until it has delivered the creation of
  /// that group.
  /// Errors: kTimedOut (the site does not answer), kCorrupt (its log is damaged), kLimit, kClosed.
  task::Task<Result<std::vector<Bytes>>> read(SiteLife site, std::string log,
                                              wire::LogQuestion::Kind kind, GroupId founded) const;
  /// The markers that the site view carries, as the summary of a log of no site. A restart needs
  /// them beside the logs, because the sites that hold them may all be gone. Errors: as read().
  task::Task<Result<wire::GroupLogSummary>> carried(std::string log) const;
  /// Replaces the old records of this site's log by its last complete checkpoint. Errors: as
  /// read().
  task::Task<Result<void>> shorten(std::string log) const;
  /// Makes the site's log remember that other logs hold the marker. Errors: as read().
  task::Task<Result<void>> inform(SiteLife site, std::string log,
                                  wire::GroupLogMarker marker) const;
  /// An operator's decision: this site's log shall hold the marker, and the group restarts by it.
  /// Errors: as read(); kRefused (the process is not an operator's).
  task::Task<Result<void>> rely(std::string log, wire::GroupLogMarker marker) const;

 private:
  struct Parts;
  std::shared_ptr<Parts> parts_;
};

}  // namespace cohort::tools
