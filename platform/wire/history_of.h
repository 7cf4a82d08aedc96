/// Converts the client protocol's records into history records. Recorders of real and of simulated
/// processes share it (platform/wire/history.md).
///
/// The recorder fills in process, sequence and time.
#pragma once

#include <optional>

#include "platform/wire/client_protocol.h"
#include "platform/wire/history.h"

namespace cohort::wire {

HistoryRecord history_of(const Welcome& welcome);
HistoryRecord history_of(const Goodbye& goodbye);
HistoryRecord history_of(const Sent& sent);
HistoryRecord history_of(const Deliver& deliver);
HistoryRecord history_of(const View& view);
HistoryRecord history_of(const ProcessGone& gone);
HistoryRecord history_of(const Sites& sites);
HistoryRecord history_of(const Serving& serving);
HistoryRecord history_of(const FlushDone& done);
/// No value for records that histories leave out: answers to look-ups and inspections, parts,
/// windows.
std::optional<HistoryRecord> history_of(const ClientEvent& event);

/// Requires: `multicast` has its whole payload.
HistoryRecord history_of(const Multicast& multicast);
HistoryRecord history_of(const Flush& flush);
HistoryRecord history_of(const CreateGroup& create);
HistoryRecord history_of(const JoinGroup& join);
HistoryRecord history_of(const LeaveGroup& leave);
HistoryRecord history_of(const KillGroup& kill);
/// No value for records that histories leave out, and for multicasts, whose payload may still lack
/// parts.
std::optional<HistoryRecord> history_of(const ClientRequest& request);

}  // namespace cohort::wire
