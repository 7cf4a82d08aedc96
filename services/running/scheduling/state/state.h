/// The whole replicated state of scheduling: the plant's book, its place in the log, the plant
/// clock, and, after a start, the comparison of the members' logs
/// (services/running/scheduling/README.md). Pure; changed by the same calls in the same order at
/// all members.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/ids.h"
#include "platform/base/result.h"
#include "platform/base/time.h"
#include "services/plant_book/plant_book.h"
#include "services/running/scheduling/state/log_comparison.h"
#include "services/running/scheduling/state/restart_info.h"
#include "stations/model/plant_clock.h"

namespace cohort::services::scheduling {

/// The replicated part of the Journal.
struct LogTail {
  bool is_active = false;  ///< the group log has replaced the legacy journals
  /// The group restarted without some of its records, and has not raised the alarm yet.
  bool may_be_incomplete = false;
  std::uint64_t logged = 0;   ///< number of records in the batches delivered so far
  std::deque<Bytes> pending;  ///< later records, which are already applied

  std::uint64_t length() const { return logged + pending.size(); }
};

/// The person who gave a command. It is logged with the command; see dispatch::Origin.
struct Author {
  std::string user = {};
  bool may_waive = true;
  bool has_two_person_rule = false;
  bool operator==(const Author&) const = default;
};

class SchedulingState {
 public:
  static constexpr std::size_t kLives = 1000;
  static constexpr std::size_t kMinBusyJobs = 64;

  /// `min_busy_jobs` is the threshold of is_busy(). It is local to this member.
  explicit SchedulingState(dispatch::PlantBook empty, std::size_t min_busy_jobs = kMinBusyJobs);

  // ---- after a start: the longest log wins
  LogComparison& comparison() { return comparison_; }
  const LogComparison& comparison() const { return comparison_; }
  /// Takes one part of the donor's snapshot, in their order. True when the whole was taken over.
  /// Errors: kRefused (not the donor, not the next part), kLimit, kMalformed, kCorrupt.
  Result<bool> offer(ProcessId sender, std::uint64_t part, std::uint64_t parts, ByteView bytes);
  /// The group serves from now on; the plant clock goes on from `at_ms` or the book's time,
  /// whichever is later.
  void open(WallTime wall, double clock_factor, dispatch::PlantTime at_ms = 0);
  bool is_open() const { return open_; }
  /// No value without feature::kRestartInfo.
  const std::optional<RestartInfo>& restart_info() const { return restart_info_; }
  /// Replaces the restart information. Its key tag applies to orders created from now on.
  void set_restart_info(const RestartInfo& info);

  // ---- the group log
  LogTail& log_tail() { return log_tail_; }
  const LogTail& log_tail() const { return log_tail_; }
  /// Replays a start of the group.
  void set_life(std::uint64_t life) { position_.life = life; }
  /// Closes a state that was restored from the log, so that the group opens a new life.
  void close();

  // ---- the book
  /// Counts the command, also if it is refused: its place in the log is taken. The UTC times in lot
  /// histories follow from restart_info(), so that all members and every replay record the same.
  dispatch::Applied apply(const dispatch::Command& command, dispatch::PlantTime at_ms,
                          const Author& author = {});
  /// What has left the book since the last call, for the archive.
  std::vector<dispatch::ArchiveEntry> take_archived() { return std::exchange(archived_, {}); }
  const dispatch::PlantBook& book() const { return book_; }
  /// Returns true if so many jobs are open that the next command will follow shortly. Commands,
  /// log records and postings are then sent in batches, which requires level 4.
  bool is_busy() const {
    return log_tail_.is_active && book_.book().orders.size() >= min_busy_jobs_;
  }
  bool is_real_time() const { return clock_factor_ == 1; }
  /// Returns the time between two checks for work that is not urgent. A plant in real time can do
  /// without `fast_interval`, and then stays quiet while it is idle.
  Duration poll_interval(Duration fast_interval) const {
    return open_ && is_real_time() ? seconds(1) : fast_interval;
  }
  LogPosition position() const { return position_; }
  const stations::PlantClock& clock() const { return clock_; }
  /// Unique in the plant and the same for ever: the key prefix of the life that created the order,
  /// and its number.
  std::string key_of(std::uint64_t order) const;

  // ---- as bytes
  /// Encodes everything, for a joiner and for a checkpoint. `unsynced` are entries from earlier
  /// calls of take_archived(), which take_archived() returns again after decode().
  Bytes encode(std::vector<dispatch::ArchiveEntry> unsynced = {}) const;
  Result<void> decode(ByteView bytes);
  /// The book and its place in the log, for the disk and for an offer.
  Bytes encode_snapshot() const;
  Result<void> decode_snapshot(ByteView bytes);

 private:
  /// Its fields beside the snapshot as bytes, for both directions.
  static void describe(auto& io, auto& x);
  static void describe_log(auto& io, auto& x, auto& archived);
  void set_key_prefix(std::uint64_t tag_or_life);

  dispatch::PlantBook book_;
  std::vector<dispatch::ArchiveEntry> archived_;
  LogPosition position_;
  std::map<std::uint64_t, std::uint64_t> lives_;  ///< first order created in it -> key prefix
  std::optional<RestartInfo> restart_info_;
  bool open_ = false;
  stations::PlantClock clock_{WallTime{}, 0, 1};
  WallTime opened_;
  dispatch::PlantTime opened_at_ms_ = 0;
  double clock_factor_ = 1;
  LogComparison comparison_;
  LogTail log_tail_;
  std::size_t min_busy_jobs_;
};

}  // namespace cohort::services::scheduling
