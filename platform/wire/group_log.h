/// The log that a site keeps on its disk for a group whose members log their updates
/// (platform/wire/group-log.md). There is one log for each site and group name, with its records in
/// the order of writing.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "platform/wire/view_records.h"

namespace cohort::wire {

struct GroupLogRecord {
  enum class Kind : std::uint8_t {
    kMarker = 1,  ///< from here on these sites log the group: `place`, `sites`
    /// A durable update: `id`, `place`, `sender` (`flag`: no member), `entry`, `bytes`.
    kUpdate = 2,
    /// The member `sender` starts to log; `flag`: no member at this site logged before it.
    kBegin = 3,
    /// `bytes`: the state of `sender` as of its kBegin; `flag`: more parts follow.
    kCheckpoint = 4,
    kBase = 5,   ///< replaces the records before a later checkpoint: `markers`, `updates`
    kHeard = 6,  ///< other logs hold this marker, this one does not: `place`, `sites`
  };
  Kind kind = Kind::kMarker;
  EpochPlace place;
  std::vector<SiteId> sites;  ///< one entry for each logging member, so a site may be listed twice
  MessageId id;
  ProcessId sender;
  std::uint8_t entry = 0;
  bool flag = false;
  /// kBegin: this many of the updates just before it were delivered to the member after it
  /// (core/agreed_cursor.h).
  std::uint64_t ahead = 0;
  std::uint64_t updates = 0;  ///< kBase: number of updates in the replaced records
  /// kBase: their markers, the newest limits::kLogMarkersKept.
  std::vector<GroupLogMarker> markers;
  Bytes bytes;
  bool operator==(const GroupLogRecord&) const = default;
};

/// Names the group whose updates follow in a log. Written after each kBegin, in the form of a
/// kHeard without sites, so that readers of markers skip it, those of earlier releases included.
struct LogOwner {
  GroupId group;
  /// The group had members before this site joined, so none of them has read this log.
  bool began_without = false;
  bool operator==(const LogOwner&) const = default;
};
GroupLogRecord to_record(const LogOwner& owner);
/// No value if the record is of another kind.
std::optional<LogOwner> owner_in(const GroupLogRecord& record);

Bytes encode(const GroupLogRecord& record);
/// Errors: kMalformed, kLimit.
Result<GroupLogRecord> decode_group_log_record(ByteView bytes);
/// Adds the markers that a stored record holds or names. An unreadable record adds none.
void add_markers_of(NewestMarkers& markers, const std::string& group, ByteView record);

/// Finds the part of a log from which its group can restart: the last complete checkpoint, and the
/// updates after it up to a gap. A member that starts to log after a gap replaces the earlier
/// checkpoint only when its own is complete.
class CheckpointFinder {
 public:
  struct Whole {
    std::size_t begin = 0;           ///< index of its kBegin
    std::uint64_t ahead = 0;         ///< `ahead` of its kBegin
    std::vector<std::size_t> parts;  ///< indices of its kCheckpoint records
    /// Index of a kBegin after a gap: the later updates do not belong to it.
    std::optional<std::size_t> end;
  };
  void add(std::size_t index, const GroupLogRecord& record);
  const std::optional<Whole>& last() const { return last_; }

 private:
  std::map<ProcessId, Whole> begun_;
  std::optional<Whole> last_;
};

/// What one site's log says about one group; input of plan_restart().
struct GroupLogSummary {
  using Marker = GroupLogMarker;
  SiteId site;
  std::vector<Marker> markers;     ///< in the order of writing
  std::uint64_t updates = 0;       ///< up to the first gap after the last complete checkpoint
  bool complete = false;           ///< it has a complete checkpoint
  std::vector<Marker> heard = {};  ///< markers that only other logs hold, as reported to this site
  bool begins_heard = false;       ///< a marker was reported before the first record of this log
  /// Null if the log does not hold that marker.
  const Marker* find(EpochPlace place) const;
  /// True if the log proves that the marker never reached this disk, because it holds what was
  /// written before. A log without such records may be that of a new disk, which is no proof. (A
  /// site is listed in a marker only after it had a complete checkpoint on its disk.)
  bool lacks(EpochPlace place) const;
  /// True if the log holds the marker or has been informed of it.
  bool knows(EpochPlace place) const;
};

/// Requires: records in the order of writing. Errors: those of decode_group_log_record().
Result<GroupLogSummary> summarize(SiteId site, const std::vector<Bytes>& records);

/// Decides from which site's log a group restarts after a total failure. Updates that were reported
/// durable must be in it (guarantee P50).
struct RestartPlan {
  bool ready = false;
  bool forced = false;          ///< result of plan_restart_anyway
  EpochPlace last;              ///< the newest marker that may be in force
  std::vector<SiteId> loggers;  ///< the sites that it lists
  /// The site whose log to use; none if the group was never logged, or an operator has ordered a
  /// new start.
  std::optional<SiteId> from;
  std::vector<SiteId> missing;  ///< sites of `loggers` whose logs are absent or on a new disk
  std::vector<SiteId> stale;    ///< sites whose logs are outdated and must not be used
};

/// Pure. A marker is in force when more than half of the sites that it lists hold it. A newer
/// marker is ignored if the available logs show that it cannot be in force. The log of a new disk
/// counts as missing, even if its site is present.
/// Requires: `present` is a quorum of the sites of the last view (a formed view is one).
/// Ensures: every update that was reported durable is in the chosen log, because it was on the
/// disks of more than half of the logging members of `last`, and at least half of these are
/// examined here.
RestartPlan plan_restart(const std::vector<GroupLogSummary>& present);

/// The plan if an operator decides not to wait for missing logs: the longest complete log of the
/// newest marker that an available log holds. Updates that only the logs of `missing` hold are
/// lost, even if they were reported durable.
RestartPlan plan_restart_anyway(const std::vector<GroupLogSummary>& present);

}  // namespace cohort::wire
