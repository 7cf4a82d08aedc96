/// The per-member log used below level 4: a snapshot followed by the commands applied since
/// (services/running/scheduling/log.md). Needed only to upgrade from releases 0.1 and 0.2.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>

#include "platform/base/limits.h"
#include "platform/base/result.h"
#include "platform/store/store.h"
#include "platform/task/event.h"
#include "platform/task/scheduler.h"
#include "platform/task/task.h"
#include "services/running/scheduling/state/state.h"

namespace cohort::services::scheduling {

class LegacyJournal {
 public:
  /// The log is compacted into a snapshot every N commands, where N is the last snapshot's size
  /// divided by kSnapshotBytesPerCommand, but at least kCommandsPerSnapshot. This limits disk I/O
  /// when the book is large.
  static constexpr std::uint64_t kCommandsPerSnapshot = 500;
  static constexpr std::size_t kSnapshotBytesPerCommand = 2048;
  /// Maximum size of a snapshot part, given the store's record size limit.
  static constexpr std::size_t kSnapshotPartBytes = limits::kSnapshotFrameBytes - 1;

  /// Requires: both arguments outlive the journal.
  LegacyJournal(store::Store& store, task::Scheduler& scheduler);

  /// Replays the log into `state`. Returns false if the log is empty. Errors, all fatal: kCorrupt,
  /// kIo, kMalformed.
  Result<bool> load(SchedulingState& state);

  /// Replaces the log with a snapshot of `state`.
  void checkpoint(const SchedulingState& state);
  /// Logs a command that has just been applied to `state`.
  void append(const SchedulingState& state, const dispatch::Command& command,
              dispatch::PlantTime at_ms);
  /// Removes all records, so that stale state cannot be loaded after a restart.
  void clear();
  bool is_empty() const { return is_empty_; }

  /// Waits until all earlier writes are durable. Returns false if the disk has failed.
  task::Task<bool> durable();

  /// Sets a callback that runs before each snapshot. If the log is still needed, the callback
  /// returns false to postpone the snapshot.
  void set_before_snapshot(std::function<bool()> may_truncate) {
    may_truncate_ = std::move(may_truncate);
  }
  /// Sets a callback that runs once if the disk fails. The member must then stop.
  void set_failure_handler(std::function<void(const Error&)> handler);

 private:
  struct Progress {
    explicit Progress(task::Scheduler& scheduler) : moved(scheduler) {}
    std::uint64_t written = 0;
    std::uint64_t durable = 0;
    bool failed = false;
    task::Event moved;
    std::function<void(const Error&)> on_failure;
  };
  store::Store::Done done();

  store::Store& store_;
  std::shared_ptr<Progress> progress_;
  bool is_empty_ = true;
  std::uint64_t since_snapshot_ = 0;
  std::size_t snapshot_bytes_ = 0;  ///< Size of the last snapshot.
  std::function<bool()> may_truncate_ = [] { return true; };
};

}  // namespace cohort::services::scheduling
