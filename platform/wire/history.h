/// A record of a history: one event that a process saw at its interface to the platform. The
/// simulator and real processes write the same records, and the same checkers read them
/// (platform/wire/history.md).
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/result.h"
#include "platform/wire/client_protocol.h"

namespace cohort::wire {

enum class HistoryKind : std::uint8_t {
  kBegin = 1,  ///< the process has its address (Welcome); `sites` is the site view
  /// Its session ended; `text` has the reason. A process that crashed has no such record.
  kEnd = 2,
  kSend = 3,  ///< it sent a multicast; `token`, `order`, `safety`, `destinations`
  kSent = 4,  ///< the multicast has its number; `token`, `id`, `members` = recipients
  kDeliver =
      5,  ///< `id`, `peer` = sender, `order`, `group`, `view`, `destinations`, `entry`, `digest`
  kView = 6,   ///< `group`, `view`, `members`; `peers` = departed members, `text` = their reasons
  kGone = 7,   ///< `peer` failed; `text` = reason
  kSites = 8,  ///< `view`, `sites`
  kFlushBegin = 9,  ///< `token`
  kFlushEnd = 10,   ///< `token`
  kServing = 11,    ///< `view` = 1 serving, 0 not
  /// Written by a tool: `text` names the event ("cc.act", "cc.result", "transfer.done" ...);
  /// platform/wire/history.md explains `token` and `digest` for each.
  kNote = 12,
  /// It asks to create, join, leave or kill a group: `text` names the request, `group` the group of
  /// the last two.
  kAsk = 13,
};

struct HistoryRecord {
  HistoryKind kind = HistoryKind::kNote;
  /// The recording host's clock; does not order events of different hosts.
  std::int64_t time_ns = 0;
  ProcessId process;           ///< the process that recorded it
  std::uint64_t sequence = 0;  ///< from 1 at each process: program order
  std::uint64_t token = 0;
  MessageId id;
  ProcessId peer;
  Order order = Order::kCausal;
  Safety safety = Safety::kAgreed;
  GroupId group;
  std::uint64_t view = 0;
  std::uint8_t entry = 0;
  std::uint64_t digest = 0;  ///< digest of the payload, or of a state
  Destinations destinations;
  std::vector<ProcessId> members;
  std::vector<ProcessId> peers;
  std::vector<SiteLife> sites;
  std::string text;
  bool operator==(const HistoryRecord&) const = default;
};

/// One line of text without its end, with key=value pairs in a fixed order. A key with a zero value
/// is left out.
std::string to_line(const HistoryRecord& record);
/// Errors: kMalformed, with the key in the text.
Result<HistoryRecord> parse_history_line(std::string_view line);

/// The hash that histories use for payloads and states: FNV-1a, 64 bits.
std::uint64_t history_digest(ByteView bytes);

}  // namespace cohort::wire
