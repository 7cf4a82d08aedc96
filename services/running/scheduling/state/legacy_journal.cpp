#include "services/running/scheduling/state/legacy_journal.h"

#include <algorithm>
#include <utility>

#include "platform/wire/codec.h"
#include "services/running/scheduling/state/log_records.h"

namespace cohort::services::scheduling {

namespace {

/// Applies one record. `partial` accumulates the parts of a snapshot.
Result<void> replay(ByteView record, SchedulingState& state, Bytes& partial) {
  wire::Decoder in(record);
  const auto kind = static_cast<RecordKind>(in.u8());
  if (kind == RecordKind::kSnapshot && partial.empty()) return state.decode_snapshot(in.rest());
  if (kind == RecordKind::kSnapshot || kind == RecordKind::kSnapshotPart) {
    const ByteView part = in.rest();
    partial.insert(partial.end(), part.begin(), part.end());
    if (kind == RecordKind::kSnapshotPart) return {};
    return state.decode_snapshot(std::exchange(partial, {}));
  }
  if (kind != RecordKind::kCommand || !partial.empty()) {
    return make_error(Errc::kCorrupt, "unexpected record in the scheduling log");
  }
  return replay_record(record, state);
}

}  // namespace

LegacyJournal::LegacyJournal(store::Store& store, task::Scheduler& scheduler)
    : store_(store), progress_(std::make_shared<Progress>(scheduler)) {}

Result<bool> LegacyJournal::load(SchedulingState& state) {
  const Result<std::vector<Bytes>> records = store_.read_all();
  if (!records) return std::unexpected(records.error());
  Bytes partial;
  for (const Bytes& record : *records) {
    const Result<void> replayed = replay(record, state, partial);
    if (!replayed) return std::unexpected(replayed.error());
  }
  if (!partial.empty())
    return make_error(Errc::kCorrupt, "the scheduling log ends with an incomplete snapshot");
  is_empty_ = records->empty();
  return !is_empty_;
}

void LegacyJournal::set_failure_handler(std::function<void(const Error&)> handler) {
  progress_->on_failure = std::move(handler);
}

store::Store::Done LegacyJournal::done() {
  progress_->written += 1;
  return [progress = progress_](Result<void> result) {
    progress->durable += 1;
    if (!result && !progress->failed) {
      progress->failed = true;
      if (progress->on_failure) progress->on_failure(result.error());
    }
    progress->moved.pulse();
  };
}

void LegacyJournal::checkpoint(const SchedulingState& state) {
  const Bytes snapshot = state.encode_snapshot();
  std::vector<Bytes> records;
  std::size_t at = 0;
  do {
    const std::size_t length = std::min(kSnapshotPartBytes, snapshot.size() - at);
    const bool is_last = at + length == snapshot.size();
    const ByteView part = ByteView(snapshot).subspan(at, length);
    Bytes& record = records.emplace_back();
    record.reserve(1 + length);
    const RecordKind kind = is_last ? RecordKind::kSnapshot : RecordKind::kSnapshotPart;
    record.push_back(static_cast<std::uint8_t>(kind));
    record.insert(record.end(), part.begin(), part.end());
    at += length;
  } while (at < snapshot.size());
  store_.replace_all(std::move(records), done());
  is_empty_ = false;
  since_snapshot_ = 0;
  snapshot_bytes_ = snapshot.size();
}

void LegacyJournal::append(const SchedulingState& state, const dispatch::Command& command,
                           dispatch::PlantTime at_ms) {
  const std::uint64_t enough = snapshot_bytes_ / kSnapshotBytesPerCommand;
  if (++since_snapshot_ > std::max(kCommandsPerSnapshot, enough) && may_truncate_()) {
    checkpoint(state);
    return;
  }
  store_.append(encode_command_record(state, command, at_ms), done());
}

void LegacyJournal::clear() {
  store_.replace_all({}, done());
  is_empty_ = true;
}

task::Task<bool> LegacyJournal::durable() {
  const std::shared_ptr<Progress> progress = progress_;
  const std::uint64_t target = progress->written;
  while (progress->durable < target && !progress->failed) co_await progress->moved.wait();
  co_return !progress->failed;
}

}  // namespace cohort::services::scheduling
