/// A group whose state survives the failure of all its members (paper sections 3.6 and 3.8, and
/// step 6 of section 5). Its durable updates are on the disks of its sites. A process that joins
/// finds out whether the group exists; if not, it restarts the group from the logs.
///
/// What join() does and reports by on_step:
///
///     the group exists                            the state comes from its members
///     the group was never logged                  it starts with this process's state
///     all members failed (total failure), and     the first process to join restarts it from the
///     the logs of at least half of the last       longest of these logs; the others join that one
///     logging members are at sites that are up
///     total failure, and fewer logs are there     the process waits for the others, or for an
///                                                 operator's decision
///
/// Source: platform/core/durable.md. The rule is in wire/group_log.h.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "platform/base/limits.h"
#include "platform/client/process.h"
#include "platform/tools/state_transfer.h"

namespace cohort::tools {

/// The present step of a process that joins a logged group, for operators.
struct RestartStep {
  enum class Kind : std::uint8_t {
    kRejoins,   ///< the group exists
    kBegins,    ///< no site has a log of the group
    kWaits,     ///< total failure; too few logs are available
    kRestarts,  ///< total failure; restarts from the longest of the last logs
    kOverride,  ///< the same with fewer logs, by an operator's decision
  };
  Kind kind = Kind::kRejoins;
  std::string why;              ///< a sentence
  std::vector<SiteId> missing;  ///< kWaits, kOverride: the sites whose logs are missing
  /// True if an operator has given up missing logs, by go_on_without() or `cohort logs go-on`.
  bool by_operator = false;
};

/// An operator's decision to restart a group without some of its logs. It stays in the group's
/// state.
struct RestartOverride {
  std::string who_and_why;
  std::vector<SiteId> without;  ///< the sites whose logs were missing
  std::uint64_t version = 0;    ///< number of updates with which the group restarted
  bool operator==(const RestartOverride&) const = default;
};

/// The logged state as of an earlier update, for inspection: each domain's state at a checkpoint,
/// and the updates to be applied to it. Updates that the members refused are left out; this asks
/// filters, which decide by the present state.
struct LoggedVersion {
  std::vector<std::pair<std::string, Bytes>> states;  ///< by the names in Options::logged
  std::vector<client::Delivery> updates;
};

class LoggedGroup {
 public:
  struct Options {
    /// The state that is logged. Requires: only durable updates to `entries` change it.
    std::vector<Domain> logged;
    /// Further state that joiners receive. If the group restarts, it starts with the first
    /// member's.
    std::vector<Domain> others = {};
    /// The update entries that receive the durable updates (UpdateMode::kDurable).
    std::vector<std::uint8_t> entries;
    /// A member writes a new checkpoint, which replaces the older log, after this many bytes of
    /// updates. If its last checkpoint was longer, it waits for as many bytes as that had.
    std::size_t checkpoint_after_bytes = limits::kLogBytes;
    /// For a group that was released without a log. Members that use a plain StateTransfer with the
    /// same domains can share the group. This process logs nothing before its first checkpoint(),
    /// and writes no checkpoint by itself. A restart replays only `entries`. Not available:
    /// version(), overrides(), as_of(), and the description for `cohort tools`.
    bool manual = false;
  };
  /// Requires: before connect(). One for each group; all processes create them in the same order.
  LoggedGroup(client::Process& process, Options options);
  ~LoggedGroup();
  LoggedGroup(const LoggedGroup&) = delete;
  LoggedGroup& operator=(const LoggedGroup&) = delete;

  /// Joins the group. Returns when this process has the state and logs it, however long that takes.
  /// Ensures: guarantee D2 (the state has every update that was reported durable, unless an
  /// operator decided to continue without it) and guarantee D4 (it has no update that the members
  /// refused). Credentials: as for join_group(). Errors: kClosed; those of join_group(). Blocks:
  /// until enough logs are available.
  /// Costs: a join (1 GBCAST and the state), 1 GBCAST for the log. A restart reads one whole log,
  /// and the markers of all.
  task::Task<Result<client::GroupView>> join(std::string group, Bytes credentials = {});

  /// Writes a checkpoint, which replaces the older log, and makes this process a logging member.
  /// Requires: Options::manual; after join(); one call at a time. Errors: those of keep_log().
  task::Task<Result<void>> checkpoint();

  /// An operator's decision: restart with the logs that are available now, and lose updates that
  /// only the missing ones hold. Applies to the current join; stays in the group's state for ever.
  void go_on_without(std::string who_and_why);

  /// The state after `version` updates. Possible back to the last checkpoint in this site's log.
  /// Errors: kInvalidArgument (the text names the available versions), kCorrupt, kTimedOut.
  /// Costs: reads the site's log.
  task::Task<Result<LoggedVersion>> as_of(std::uint64_t version) const;

  /// The number of durable updates so far: the same at all members at the same place in the order
  /// of messages.
  std::uint64_t version() const;
  /// The newest limits::kOverridesKept, the oldest first.
  const std::vector<RestartOverride>& overrides() const;

  std::function<void(const RestartStep&)> on_step;

 private:
  struct Parts;
  std::shared_ptr<Parts> parts_;
};

}  // namespace cohort::tools
