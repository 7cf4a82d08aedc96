/// A complete history, sorted and cross-referenced once for all checkers.
///
/// Records are related only by the order within each process and by the identities of messages.
/// Histories of real runs have no common clock, so the order in which records are fed has no
/// meaning.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "platform/base/ids.h"
#include "platform/wire/history.h"

namespace cohort::sim::checkers {

using wire::HistoryKind;
using wire::HistoryRecord;
using wire::MessageId;

/// The text of kEnd for a process that was alive and connected when the run stopped.
inline constexpr const char* kRunOver = "run over";

/// A record: the index-th of its process, from 0.
struct Place {
  ProcessId process;
  std::size_t index = 0;
  auto operator<=>(const Place&) const = default;
};

struct ProcessHistory {
  std::vector<HistoryRecord> records;  ///< in program order
  /// Records before this index are *covered*: the process's site was also in the next site view, or
  /// was never removed. Other records are exempt from most checks, because other sites may not know
  /// what a site did in the view from which it was removed.
  std::size_t covered = 0;
  bool run_over = false;            ///< alive and connected at the end of the run
  bool any_record_missing = false;  ///< the sequence numbers have a gap or do not start at 1
};

struct MessageFacts {
  ProcessId sender;
  std::optional<std::size_t> send;  ///< index of the kSend record at the sender
  std::optional<std::size_t> sent;  ///< index of the kSent record at the sender
  wire::Order order = wire::Order::kCausal;
  wire::Safety safety = wire::Safety::kAgreed;
  wire::Destinations destinations;
  std::vector<Place> deliveries;  ///< by process, then by order
  bool reached_survivor = false;  ///< a covered delivery exists
};

/// What a process did in one view of a group until the next view. Virtual synchrony compares these.
struct Passage {
  ProcessId process;
  std::size_t from = 0;  ///< index of the record of the earlier view
  /// Index of the record of the next view; none: there is no next view.
  std::optional<std::size_t> to;
  std::uint64_t next_view = 0;   ///< 0 if there is no next view
  std::vector<Place> delivered;  ///< messages to this group, in order
  bool covered = false;          ///< the record `to` is covered
};

using GroupViewKey = std::pair<GroupId, std::uint64_t>;

class Index {
 public:
  /// `records` may be in any order between processes.
  explicit Index(std::vector<HistoryRecord> records);

  const std::map<ProcessId, ProcessHistory>& processes() const { return processes_; }
  const std::map<MessageId, MessageFacts>& messages() const { return messages_; }
  /// The members by view number, from the first record of that view.
  const std::map<std::uint64_t, std::vector<SiteLife>>& site_views() const { return site_views_; }
  const std::map<GroupViewKey, std::vector<ProcessId>>& group_views() const { return group_views_; }
  /// For each view of a group, what each of its members did in it.
  const std::map<GroupViewKey, std::vector<Passage>>& passages() const { return passages_; }

  const HistoryRecord& at(Place place) const {
    return processes_.at(place.process).records[place.index];
  }
  bool covered(Place place) const { return place.index < processes_.at(place.process).covered; }
  /// True if no later site view lacks the life, and the history does not end during its removal.
  bool life_survives(SiteLife life) const;
  const ProcessHistory* find(ProcessId process) const;
  /// The processes that must get the message: the recipients reported to its sender. Without such a
  /// report: the members of the group views in which covered processes delivered it, and the
  /// processes that it is addressed to.
  std::vector<ProcessId> recipients(MessageId id) const;
  /// The place of the delivery of `id` at `process`, if it was recorded.
  std::optional<Place> delivery_at(MessageId id, ProcessId process) const;
  /// The view of `group` at the time of the delivery; 0: the process was no member.
  std::uint64_t view_at(Place place, GroupId group) const;

 private:
  void sort_records(std::vector<HistoryRecord> records);
  void collect_views();
  std::set<SiteLife> find_interrupted_removals() const;
  void cover(ProcessHistory& history, ProcessId process);
  void collect_messages(ProcessId process, const ProcessHistory& history);
  void collect_passages(ProcessId process, const ProcessHistory& history);
  void deliver(ProcessId process, const ProcessHistory& history, std::size_t index);

  std::map<ProcessId, ProcessHistory> processes_;
  std::map<MessageId, MessageFacts> messages_;
  std::map<std::uint64_t, std::vector<SiteLife>> site_views_;
  std::map<SiteLife, std::uint64_t> last_view_of_life_;
  std::set<SiteLife> interrupted_removals_;
  std::map<GroupViewKey, std::vector<ProcessId>> group_views_;
  /// For each process and group, the indices of the group's views in the process's history.
  std::map<std::pair<ProcessId, GroupId>, std::vector<std::size_t>> views_in_;
  std::map<GroupViewKey, std::vector<Passage>> passages_;
};

/// True for a block of a state transfer. A joiner receives blocks while its other records wait for
/// the state (platform/tools/transfer.md), so a block's place is unrelated to the order of
/// deliveries.
bool passes_a_hold(const HistoryRecord& record);

/// True for records that start a new site view.
bool names_site_view(const HistoryRecord& record);

}  // namespace cohort::sim::checkers
