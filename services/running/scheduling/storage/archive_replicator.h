/// Writes the book's archive entries to this member's archive, and fetches missing entries from the
/// other members (services/running/scheduling/archive.md).
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "platform/tools/replicated_data.h"
#include "services/running/member/service_member.h"
#include "services/running/scheduling/state/state.h"
#include "services/running/scheduling/storage/lot_archive.h"

namespace cohort::services::scheduling {

class ArchiveReplicator {
 public:
  /// Requires: called before process.connect(); all arguments outlive the object. If `archive` is
  /// null, this member never enables archiving and discards any entries.
  ArchiveReplicator(ServiceMember& member, const SchedulingState& state,
                    tools::ReplicatedData& changes, LotArchive* archive,
                    dispatch::ArchiveRules rules);

  /// Enables archiving once all hosts support it, and fetches missing entries until the process
  /// ends.
  task::Task<void> run();

  /// Queues the entries that a command produced, in order.
  void enqueue(std::vector<dispatch::ArchiveEntry> entries);
  /// Writes the queued entries. Returns true if none remain.
  bool write();
  /// Writes the queued entries. Returns true once they are durable, so the log can be truncated.
  bool is_safe() { return write() && (archive_ == nullptr || sync()); }
  /// Writes the queued entries, and returns the entries that are not yet durable in this member's
  /// archive, oldest first.
  std::vector<dispatch::ArchiveEntry> unsynced_entries();
  /// Returns true if the last write failed. Failed writes are retried.
  bool has_failed() const { return has_failed_; }
  /// Returns true if the archive holds every entry that the book has produced. Blocks on disk I/O.
  bool is_complete();
  const LotArchive* archive() const { return archive_; }
  /// Discards a corrupt archive if another member can supply its entries. Returns true if the
  /// archive was discarded, in which case any data just read from it is unreliable.
  bool replace_if_damaged();
  /// Returns the alarm `site.N.archive` if it is active.
  std::vector<news::Standing> standing() const;

 private:
  struct Page;
  std::optional<client::Message> answer(const client::Delivery& question);
  bool write_waiting();
  /// Returns true if the written entries are durable. Otherwise starts a background sync.
  bool sync();
  bool is_damaged() const;
  void discard();
  void report_incident(std::string text);
  void update_alarm();
  void drop_known();
  bool follows(const dispatch::ArchiveEntry& entry) const;
  void record_result(const Result<void>& done);
  task::Task<void> begin();
  task::Task<void> fetch();
  task::Task<void> recover_oldest_entries();
  task::Task<void> update_index();
  task::Task<Result<Page>> ask(ProcessId member, ArchivePosition after);
  bool add(const Page& page, ArchivePosition after);

  ServiceMember& member_;
  const SchedulingState& state_;
  tools::ReplicatedData& changes_;
  LotArchive* archive_;
  dispatch::ArchiveRules rules_;
  std::deque<dispatch::ArchiveEntry> waiting_;
  /// Entries that have been written to the archive but may not be durable yet.
  std::vector<dispatch::ArchiveEntry> unsynced_;
  bool has_failed_ = false;  ///< True if the last write failed.
  bool has_index_failed_ = false;
  /// True if no member has the missing entries. In that case this archive is the most complete
  /// copy, and new entries are appended after the gap.
  bool has_gap_ = false;
  std::uint64_t discard_count_ = 0;
  /// Members whose archives are known to contain no entries older than those in the local archive.
  std::vector<ProcessId> compared_;
  /// Number of consecutive checks that found the archive corrupt and unsynced.
  int undurable_checks_ = 0;
  std::string write_error_;
  std::string incident_;  ///< Alarm text for a recently discarded archive or a gap; empty if none.
  /// Number of times the archive has been checked and found complete since the incident.
  int incident_checks_ = 0;
  std::string alarm_text_;  ///< Text of the active alarm; empty if there is none.
};

}  // namespace cohort::services::scheduling
