/// Durable multicasts: which updates the members that log have on their disks, and when an update
/// counts as durable. The order never waits for a disk. The sender learns the outcome later; if a
/// view change comes first, the outcome is reported as unknown.
///
/// An update is durable once (1) more than half of the group's logging members have it on disk, and
/// (2) a quorum of the view's sites has the marker on disk that lists these members. So after a
/// total failure any quorum of sites knows the logs to wait for. A site's log keeps the order of
/// delivery, markers included. Source: platform/core/durable.md; the rule of a restart:
/// wire/group_log.h.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "platform/base/limits.h"
#include "platform/core/context.h"
#include "platform/core/group_table.h"
#include "platform/core/sessions.h"
#include "platform/core/stream.h"
#include "platform/wire/group_log.h"

namespace cohort::core {

class StateDigest;

class DurableLog {
 public:
  DurableLog(Context& context, Sessions& sessions) : context_(context), sessions_(sessions) {}

  /// Called for the sender's client. `durable` is false if the outcome is unknown.
  std::function<void(const wire::MessageId& id, ProcessId sender, bool durable)> on_outcome;

  /// Starts a view. Updates that waited in the old one have an unknown outcome, and all logged
  /// groups get a marker. `table` may be null; then the markers follow with on_table().
  void install(std::uint64_t view, const std::vector<SiteLife>& members, std::size_t rank,
               const GroupTable* table);
  /// The changes of an epoch were delivered here.
  void on_epoch(std::uint64_t epoch, const GroupTable& table);
  void on_table(std::uint64_t epoch, const GroupTable& table);
  /// A durable update will be delivered at this site, if the site lives on. Writes it to the log if
  /// a local member logs the group. A second call for the same update has no effect.
  void on_agreed(const wire::MessageId& id, const StreamEntry& entry, const GroupTable& table);
  /// The update is delivered. Writes it to the log unless on_agreed() has.
  void on_delivered(const wire::MessageId& id, const StreamEntry& entry, const GroupTable& table);

  /// False: as many updates as may wait for their outcome do.
  bool room() const { return waiting_.size() < limits::kDurableWaiting; }
  /// This site has numbered a durable update to the group; on_outcome follows.
  void await(const wire::MessageId& id, std::uint64_t epoch, ProcessId sender, const Group& group);

  /// A local member begins to log. From now on the group's durable updates are written.
  void begin(ProcessId member, GroupId id, const Group& group);
  /// The number of the beginning that is under way, during which the member has not left the group.
  /// None: it has not begun, or counts as a logger already.
  std::optional<std::uint64_t> begun(ProcessId member, const std::string& group) const;
  /// Writes a part of the member's state, as it was when it began. `durable` is called when the
  /// part is on the disk.
  void checkpoint(ProcessId member, const std::string& group, bool more, Bytes state,
                  std::function<void()> durable);
  /// The change that makes it a logging member is submitted. Its log now goes on until the group
  /// table no longer lists it as a member.
  void on_counts_soon(ProcessId member, const std::string& group);
  void on_member_gone(ProcessId member);
  /// The member has asked to leave, so what it has begun ends.
  void on_member_leaves(ProcessId member, const std::string& group);

  void on_log_done(std::uint64_t token);
  void on_logged(std::size_t rank, const wire::Logged& logged);
  /// At the end of a step: reports to other sites what has become durable here, and checks the
  /// updates that wait. `lease`: this site may act. Without the lease the others may have gone on
  /// without this site and without logs that only it still counts.
  void flush(bool lease);

  /// Adds all state that affects future behaviour to the digest.
  void add_to(StateDigest& digest) const;

 private:
  /// What one site has on its disk, as it last said.
  struct SiteLog {
    /// The markers of the view's epochs in [from, markers) are on disk. A site has none of the
    /// epochs before its table came.
    std::uint64_t markers_from = 0;
    std::uint64_t markers = 0;
    bool has_marker(std::uint64_t epoch) const { return markers_from <= epoch && epoch < markers; }
    wire::SiteVector logged;  ///< by origin: updates up to this number are delivered, on disk
  };
  struct Waiting {
    std::uint64_t epoch = 0;
    ProcessId sender;
    wire::MessageId id;
    std::vector<std::size_t> loggers;  ///< ranks, one entry a logging member
  };
  struct Beginning {
    std::uint64_t number = 0;
    bool counts_soon = false;  ///< the change is submitted and cannot be withdrawn
  };
  /// An update that is written before it is delivered.
  struct Ahead {
    std::string group;
    bool on_disk = false;
  };
  void write(const std::string& group, const wire::GroupLogRecord& record,
             std::function<void()> done);
  const Group* logged_group(const StreamEntry& entry, const GroupTable& table) const;
  void write_update(const wire::MessageId& id, const StreamEntry& entry, const Group& group);
  void on_written(const wire::MessageId& id);
  void note_logged(const wire::MessageId& id);
  std::optional<std::size_t> rank_of(SiteLife life) const;
  void mark(std::uint64_t epoch, const GroupTable& table, bool all);
  void forget_begun(const GroupTable& table);
  bool logs_here(const Group& group) const;
  bool durable(const Waiting& waiting) const;
  void update_markers();

  Context& context_;
  Sessions& sessions_;
  std::uint64_t view_ = 0;
  std::vector<SiteLife> members_;
  std::size_t rank_ = 0;
  std::vector<SiteLog> site_logs_;  ///< by rank
  std::uint64_t delivered_epoch_ = 0;
  std::map<std::uint64_t, std::size_t> marking_;       ///< epoch -> markers that are being written
  std::map<std::string, std::vector<SiteId>> marked_;  ///< group -> sites, as written last
  std::map<std::uint64_t, Waiting> waiting_;           ///< own updates by number
  std::map<wire::MessageId, Ahead> ahead_;             ///< undelivered updates in the logs
  /// Members that log and do not count yet. Each beginning has a number of its own.
  std::map<std::pair<std::string, ProcessId>, Beginning> beginning_;
  std::uint64_t next_beginning_ = 1;
  std::map<std::uint64_t, std::function<void()>> writing_;
  std::uint64_t next_token_ = 1;
  std::set<GroupId> found_;  ///< groups that lived when this site came
  bool table_awaited_ = false;
  wire::SiteSet news_for_ = 0;  ///< sites that wait to hear what is on the disk here
};

}  // namespace cohort::core
