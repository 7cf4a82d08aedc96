/// Reads the state and the updates from a group's log, so that the group can restart after all its
/// members have failed; and shortens logs (platform/wire/group-log.md). Pure.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "platform/wire/group_log.h"

namespace cohort::wire {

struct GroupLogReplay {
  Bytes state;                          ///< the last complete checkpoint, joined
  std::vector<GroupLogRecord> updates;  ///< to be applied to it, in this order
};
/// Errors: kMalformed, kLimit (a record); kCorrupt: the log has no complete checkpoint, or lacks
/// updates that the checkpoint needs.
Result<GroupLogReplay> replay(const std::vector<Bytes>& records);

/// Replace the first `replaced` records by `base`: neither a replay nor plan_restart() needs more
/// of them. No value: the log cannot be shortened.
struct ShorterLog {
  std::size_t replaced = 0;
  Bytes base;
  /// The removed records hold the state of a group whose successor started without this log. Keep
  /// them aside, for an operator.
  bool passed_over = false;
};
std::optional<ShorterLog> shorten(const std::vector<Bytes>& records);

/// This many logs of a name are kept aside, the newest ones.
inline constexpr std::size_t kLogsAside = 4;

/// The name under which removed records of a log are kept the n-th time.
std::string name_aside(const std::string& log, std::uint64_t number);
/// The number in such a name; no value if `name` is none of `log`.
std::optional<std::uint64_t> number_aside(const std::string& log, const std::string& name);
/// True for any name that name_aside() gives.
bool is_aside(const std::string& name);

/// Consecutive records of a log.
struct LogPart {
  std::uint64_t first = 1;  ///< number of the log's first record; grows as the log is shortened
  std::uint64_t from = 1;   ///< number of records.front()
  std::vector<Bytes> records;
  bool more = false;  ///< the log continues after them
};

/// A log in memory, as a store keeps it. Records are numbered from 1 and keep their numbers.
struct KeptLog {
  std::uint64_t first = 1;
  std::vector<Bytes> records;
  std::vector<std::vector<Bytes>> aside = {};  ///< at most kLogsAside, the newest last

  /// The records from number `from` (or from the first one left) that fit into `bytes`; at least
  /// one, if there is one.
  LogPart part(std::uint64_t from, std::size_t bytes) const;
  void shorten();
};
/// `logs`: by the group's name.
NewestMarkers newest_markers(const std::map<std::string, KeptLog>& logs);

}  // namespace cohort::wire
