/// Finds out whether a process's durable update is on enough disks to survive a total failure. The
/// daemon reports it. If a view change prevents the report, a later update shows it. Source:
/// platform/core/durable.md. Private to platform/tools.
#pragma once

#include <memory>

#include "platform/client/process.h"

namespace cohort::tools {

/// Create one before each update, because it receives reports only while it exists.
class Durability {
 public:
  explicit Durability(client::Process& process);

  /// Returns when the delivered update `id` is durable. If the daemon does not know, this sends
  /// another durable update (1 ABCAST): when that is durable, all earlier ones are. Errors:
  /// kTimedOut, kOutcomeUnknown (the session has ended, or no member logs the group any more).
  task::Task<Result<void>> settled(client::MessageId id, GroupId group,
                                   MonotonicTime deadline) const;

 private:
  struct Parts;
  std::shared_ptr<Parts> parts_;
  std::shared_ptr<void> listening_;
};

}  // namespace cohort::tools
