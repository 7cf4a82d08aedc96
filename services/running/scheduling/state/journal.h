/// Makes scheduling's state durable: in a logged group from level 4 on, and in the LegacyJournal
/// before (services/running/scheduling/README.md).
///
/// Released clients send plain ABCASTs, which the daemons do not log. So members apply a command at
/// once and log it afterwards in a durable batch. Answers and orders wait for that batch.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <optional>
#include <string_view>
#include <vector>

#include "platform/task/event.h"
#include "platform/tools/logged_group.h"
#include "platform/tools/replicated_data.h"
#include "services/running/scheduling/state/legacy_journal.h"
#include "services/running/scheduling/state/state.h"

namespace cohort::services::scheduling {

inline constexpr std::uint8_t kLogBatchEntry = 60;  ///< among members: a LogBatch

class Journal {
 public:
  /// Maximum number of answers that wait for the disks, and of pending records at which commands
  /// from outside are still accepted.
  static constexpr std::size_t kMaxBacklog = 10'000;

  struct Options {
    std::vector<tools::Domain> unlogged;  ///< further state that joiners receive
    std::uint64_t min_checkpoint_records = 0;
    /// Syncs the lot archive. Returns false if the logged commands are still needed to complete it.
    std::function<bool()> sync_archive;
    /// Returns the archive entries that are not yet durable.
    std::function<std::vector<dispatch::ArchiveEntry>()> unsynced_entries;
    std::function<void(std::string_view)> log;
    /// Called if the log cannot be written or replayed. The member must stop.
    std::function<void(const Error&)> on_failure;
  };
  /// Requires: before process.connect(); the first three arguments outlive the journal.
  Journal(client::Process& process, SchedulingState& state, store::Store& legacy_store,
          Options options);

  /// The group to join. After a total failure, joining restores the state, which is then closed.
  tools::LoggedGroup& group() { return group_; }
  /// Reads what was stored below level 4. Errors: those of LegacyJournal::load().
  Result<bool> load_legacy(SchedulingState& stored) { return legacy_.load(stored); }
  /// Starts logging. Requires: this member has joined.
  void start(GroupId group);

  /// Stores a state that came from another member, if the legacy journal is still in use.
  void checkpoint_legacy();
  /// Logs the command that has just been applied. A tick at which no timer was due is written with
  /// the next other record, or within a few minutes.
  void append(const dispatch::Command& command, dispatch::PlantTime at_ms,
              const Author& author = {}, bool is_idle_tick = false);
  /// Logs the restart information that has just been set.
  void append_restart_info();
  /// Returns true if the disks are too far behind to accept commands. Equal at all members.
  bool is_backlogged() const { return state_.log_tail().pending.size() >= kMaxBacklog; }

  /// Waits until everything applied so far is held by all members and durable. Returns false if the
  /// member must stop.
  task::Task<bool> durable();
  /// Returns `answer` if it may be sent now. Otherwise sends it once everything applied so far is
  /// durable.
  std::optional<client::Message> answer_when_durable(const client::Delivery& request,
                                                     client::Message answer);
  bool has_pending_answers() const { return !answers_.empty(); }

 private:
  struct PendingAnswer {
    std::uint64_t log_length = 0;  ///< number of records that must be durable first
    tools::Asker asker;
    client::Message answer;
  };
  tools::LoggedGroup::Options group_options();
  void on_restart_step(const tools::RestartStep& step);
  client::Message on_batch(const client::Delivery& batch);
  enum class Urgency : std::uint8_t { kAtOnce, kSoon, kLazy };
  void append_record(Bytes record, Urgency urgency = Urgency::kAtOnce);
  std::uint64_t request_flush();
  bool is_oldest() const;
  bool is_checkpoint_due() const;
  task::Task<void> write_batches();
  task::Task<void> write_checkpoints();

  client::Process& process_;
  SchedulingState& state_;
  Options options_;
  LegacyJournal legacy_;
  tools::ReplicatedData batches_;
  tools::LoggedGroup group_;
  task::Event changed_;
  client::Process::Subscription on_closed_;
  std::deque<PendingAnswer> answers_;
  // Lengths of the log, in records.
  std::uint64_t requested_length_ = 0;
  std::uint64_t durable_length_ = 0;
  std::size_t lazy_records_ = 0;                    ///< Number of idle ticks at the end of the log.
  std::optional<std::uint64_t> checkpoint_length_;  ///< no value until this member logs
  std::size_t state_bytes_ = 0;                     ///< size of the state when last encoded
  std::size_t logged_bytes_ = 0;  ///< size of the records since the last checkpoint
};

}  // namespace cohort::services::scheduling
