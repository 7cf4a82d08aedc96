/// Encodes the scheduling service's log records and batches them for the group log
/// (services/running/scheduling/log.md). Performs no I/O.
#pragma once

#include <cstdint>

#include "platform/wire/message.h"
#include "services/running/scheduling/state/state.h"

namespace cohort::services::scheduling {

enum class RecordKind : std::uint8_t {
  kSnapshot = 1,  ///< LegacyJournal only: a whole snapshot, or its last part
  kCommand = 2,
  kSnapshotPart = 3,  ///< LegacyJournal only: a non-final part of a multi-part snapshot
  kRestartInfo = 4,
};

/// Encodes the command that has just been applied to `state`.
Bytes encode_command_record(const SchedulingState& state, const dispatch::Command& command,
                            dispatch::PlantTime at_ms, const Author& author = {});
/// Encodes the incarnation number (`life`) and restart information from `state`.
Bytes encode_restart_record(const SchedulingState& state);
/// Applies a command record or a restart record. Errors: kCorrupt, kMalformed.
Result<void> replay_record(ByteView record, SchedulingState& state);

struct LogBatch {
  wire::Message message;
  std::uint64_t end = 0;  ///< Number of records in the log after this batch is appended.
};
/// Builds a batch of the oldest pending records, limited to 1 MiB unless a single record is larger.
/// The batch may be empty.
LogBatch make_batch(const LogTail& tail);
/// Marks the batch's records as logged and applies any that are missing from `state`. Records can
/// be missing only during log replay.
/// Errors: kCorrupt, kMalformed.
Result<void> apply_batch(const wire::Message& batch, SchedulingState& state);

}  // namespace cohort::services::scheduling
