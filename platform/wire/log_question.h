/// A process's question about a group's log to a site's daemon, and the answer. Both are sent as
/// the bytes of a Direct record, to the daemon's own address (platform/wire/group-log.md).
#pragma once

#include <cstdint>
#include <string>

#include "platform/base/bytes.h"
#include "platform/base/ids.h"
#include "platform/base/result.h"
#include "platform/wire/group_log.h"

namespace cohort::wire {

/// The address of the daemon itself; no client gets it.
inline ProcessId daemon_address(SiteLife life) {
  return ProcessId::make(life, 0);
}

/// As `from` of a question: the answer has the markers that the site view carries, as records of
/// the kind kHeard. No log is that long, so a daemon of an earlier release answers with none.
inline constexpr std::uint64_t kCarriedMarkers = std::uint64_t{1} << 62;

struct LogQuestion {
  enum class Kind : std::uint8_t {
    kRecords = 1,  ///< the complete records
    kHeads = 2,    ///< the records without the contents of updates and checkpoints
    /// Replace old records by the last complete checkpoint; only for a process at the same site.
    kShorten = 3,
    kHear = 4,  ///< remember that other sites hold `marker`
    /// Makes this log hold `marker`, whatever other logs hold: the group restarts from the logs
    /// that it lists, or anew if it lists none. Only for an operator's process at the same site.
    kRely = 5,
  };
  std::uint64_t token = 0;
  Kind kind = Kind::kRecords;
  std::string log;  ///< the group's name
  /// If set, the daemon answers only after it has delivered the creation of this group. By then the
  /// log holds everything that was sent to earlier groups of the name. Otherwise it answers at
  /// once.
  GroupId founded;
  std::uint64_t from = 0;    ///< number of a record; 0: the first
  std::uint64_t offset = 0;  ///< this many bytes of it, its length included, are known already
  GroupLogMarker marker;
  bool operator==(const LogQuestion&) const = default;
};

struct LogAnswer {
  std::uint64_t token = 0;
  Errc code = Errc::kOk;
  std::string text;          ///< text of an error
  std::uint64_t first = 0;   ///< number of the log's first record
  std::uint64_t from = 0;    ///< the next question continues at this record ...
  std::uint64_t offset = 0;  ///< ... and at this byte of it
  bool more = false;
  Bytes data;  ///< records with their lengths (record_stream.h), cut at any byte
  bool operator==(const LogAnswer&) const = default;
};

/// The record for the log of a site that was only informed of the marker.
GroupLogRecord heard(const GroupLogMarker& marker);
/// The record for a log that holds the marker.
GroupLogRecord held(const GroupLogMarker& marker);

/// The greatest length of `data`: as much as a block of a state transfer, so that other traffic is
/// not held up.
inline constexpr std::size_t kLogAnswerBytes = 32 * 1024;

Bytes encode(const LogQuestion& question);
Bytes encode(const LogAnswer& answer);
/// Errors: kMalformed, kLimit.
Result<LogQuestion> decode_log_question(ByteView bytes);
Result<LogAnswer> decode_log_answer(ByteView bytes);

}  // namespace cohort::wire
