/// A member's own log below level 4: a snapshot and the commands applied after it
/// (docs/formats/scheduling-log.md). Only the upgrade from releases 0.1 and 0.2 needs it.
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
#include "services/scheduling/state.h"

namespace cohort::services::scheduling {

class LegacyJournal {
 public:
  /// Commands after which the log is replaced by a snapshot: one for each so many bytes that the
  /// last snapshot had, so that a large book does not fill the disk's time, and no fewer than
  /// these.
  static constexpr std::uint64_t kCommandsPerSnapshot = 500;
  static constexpr std::size_t kSnapshotBytesPerCommand = 2048;
  /// What a snapshot is cut into: a store takes no longer records.
  static constexpr std::size_t kSnapshotPartBytes = limits::kSnapshotFrameBytes - 1;

  /// Requires: both outlive the journal.
  LegacyJournal(store::Store& store, task::Scheduler& scheduler);

  /// What the log holds, into `state`; false: it is empty. Errors: kCorrupt, kIo, kMalformed: stop.
  Result<bool> load(SchedulingState& state);

  /// The state has been taken from elsewhere, or the log is long: it begins anew here.
  void checkpoint(const SchedulingState& state);
  /// The command has been applied to `state`.
  void append(const SchedulingState& state, const dispatch::Command& command,
              dispatch::PlantTime at_ms);
  /// Removes all records, so that no later start can use an outdated book.
  void clear();
  bool is_empty() const { return is_empty_; }

  /// Returns once everything handed over before is durable. False: the disk has failed.
  task::Task<bool> durable();

  /// Asked before the log is replaced by a snapshot: false: its commands are still needed.
  void set_before_snapshot(std::function<bool()> may_forget) {
    may_forget_ = std::move(may_forget);
  }
  /// Called once when the disk fails: the member must stop.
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
  std::size_t snapshot_bytes_ = 0;  ///< of the last one
  std::function<bool()> may_forget_ = [] { return true; };
};

}  // namespace cohort::services::scheduling
