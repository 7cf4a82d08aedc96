/// Brings what leaves the plant's book into this member's archive, and what the archive lacks from
/// the other members (docs/formats/lot-archive.md).
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "platform/tools/replicated_data.h"
#include "services/member/service_member.h"
#include "services/scheduling/lot_archive.h"
#include "services/scheduling/state.h"

namespace cohort::services::scheduling {

class ArchiveKeeper {
 public:
  /// Requires: before process.connect(); all outlive the keeper. No archive: nothing leaves the
  /// book on this member's word, and what others let go is lost here.
  ArchiveKeeper(ServiceMember& member, const SchedulingState& state, tools::ReplicatedData& changes,
                LotArchive* archive, dispatch::ArchiveRules rules);

  /// Has the book let go of its past once all hosts can read such a book, and looks for what is
  /// missing, as long as the process runs.
  task::Task<void> keep();

  /// Entries that a command has led to, in their order.
  void take(std::vector<dispatch::ArchiveEntry> entries);
  /// Writes what waits. True: all of it is written.
  bool write();
  /// Writes it too. True: it is on the disk, so that the log may forget the commands that led to
  /// it.
  bool is_safe() { return write() && (archive_ == nullptr || archive_->is_durable()); }
  /// True if the disk refused the last write; it is tried again.
  bool has_failed() const { return has_failed_; }
  /// True if the archive has all that has left the book. Blocks: for the disk.
  bool is_whole();
  const LotArchive* archive() const { return archive_; }
  /// Discards a damaged archive if another member can supply the entries. Returns true if so;
  /// whatever was just read from the archive is then unreliable.
  bool replace_if_damaged();
  /// Lists the alarm `site.N.archive` while it is active.
  std::vector<news::Standing> standing() const;

 private:
  struct Page;
  std::optional<client::Message> answer(const client::Delivery& question);
  bool write_waiting();
  bool is_damaged() const;
  void discard();
  void report_incident(std::string text);
  void update_alarm();
  void drop_known();
  bool follows(const dispatch::ArchiveEntry& entry) const;
  void note(const Result<void>& done);
  task::Task<void> begin();
  task::Task<void> fetch();
  task::Task<void> recover_oldest_entries();
  task::Task<Result<Page>> ask(ProcessId member, ArchivePlace behind);
  bool add(const Page& page, ArchivePlace behind);

  ServiceMember& member_;
  const SchedulingState& state_;
  tools::ReplicatedData& changes_;
  LotArchive* archive_;
  dispatch::ArchiveRules rules_;
  std::deque<dispatch::ArchiveEntry> waiting_;
  bool has_failed_ = false;  ///< the disk, at the last try
  /// No member has what is missing: this archive is the fullest, and goes on with a hole.
  bool has_hole_ = false;
  std::uint64_t discard_count_ = 0;
  std::vector<ProcessId> compared_;  ///< Members known to have no older entries than this one.
  int undurable_checks_ = 0;  ///< Consecutive checks at which a damaged archive was not durable.
  std::string write_error_;
  std::string incident_;     ///< Alarm text about a recent discard or gap; empty if none.
  int incident_checks_ = 0;  ///< Checks since the incident at which the archive was complete.
  std::string alarm_text_;   ///< Empty if the alarm is not active.
};

}  // namespace cohort::services::scheduling
