#include "services/running/scheduling/state/log_records.h"

#include <fmt/format.h>

#include "platform/wire/codec.h"

namespace cohort::services::scheduling {

namespace {

constexpr std::size_t kMaxBatchBytes = std::size_t{1024} * 1024;

Result<void> replay_command(wire::Decoder& in, SchedulingState& state) {
  LogPosition position;
  dispatch::PlantTime at_ms = 0;
  wire::ByteReader{in}(position, at_ms);
  const ByteView encoded = in.bytes(limits::kSnapshotFrameBytes);
  Author author;
  if (in.left() > 0) wire::ByteReader{in}(author.user, author.may_waive);
  if (in.left() > 0) wire::ByteReader{in}(author.has_two_person_rule);
  if (const Result<void> finished = in.finish(); !finished) return finished;
  const Result<dispatch::Command> command = dispatch::decode_command(encoded);
  if (!command) return std::unexpected(command.error());
  // Refused commands are logged too, and are refused again on replay.
  static_cast<void>(state.apply(*command, at_ms, author));
  if (state.position() == position) return {};
  return make_error(Errc::kCorrupt, fmt::format("the scheduling log jumps from command {} to {}",
                                                state.position().position - 1, position.position));
}

Result<void> replay_restart_info(wire::Decoder& in, SchedulingState& state) {
  std::uint64_t life = 0;
  RestartInfo info;
  wire::ByteReader{in}(life, info);
  if (const Result<void> finished = in.finish(); !finished) return finished;
  state.set_life(life);
  state.log_tail().may_be_incomplete = false;  // the alarm is already recorded in `info`
  state.set_restart_info(info);
  return {};
}

}  // namespace

Bytes encode_command_record(const SchedulingState& state, const dispatch::Command& command,
                            dispatch::PlantTime at_ms, const Author& author) {
  wire::Encoder out;
  wire::ByteWriter{out}(RecordKind::kCommand, state.position(), at_ms);
  out.bytes(dispatch::encode_command(command));
  if (author != Author()) wire::ByteWriter{out}(author.user, author.may_waive);
  if (author.has_two_person_rule) wire::ByteWriter{out}(author.has_two_person_rule);
  return out.take();
}

Bytes encode_restart_record(const SchedulingState& state) {
  wire::Encoder out;
  wire::ByteWriter{out}(RecordKind::kRestartInfo, state.position().life,
                        state.restart_info().value_or(RestartInfo()));
  return out.take();
}

Result<void> replay_record(ByteView record, SchedulingState& state) {
  wire::Decoder in(record);
  const auto kind = static_cast<RecordKind>(in.u8());
  if (kind == RecordKind::kCommand) return replay_command(in, state);
  if (kind == RecordKind::kRestartInfo) return replay_restart_info(in, state);
  return make_error(Errc::kCorrupt, "unknown record type in the scheduling log");
}

LogBatch make_batch(const LogTail& tail) {
  LogBatch batch{{}, tail.logged};
  wire::Encoder records;
  std::size_t bytes = 0;
  for (const Bytes& record : tail.pending) {
    if (bytes > 0 && bytes + record.size() > kMaxBatchBytes) break;
    bytes += record.size();
    records.bytes(record);
    ++batch.end;
  }
  batch.message.set("first", tail.logged).set("records", records.take());
  return batch;
}

Result<void> apply_batch(const wire::Message& batch, SchedulingState& state) {
  LogTail& tail = state.log_tail();
  auto number = static_cast<std::uint64_t>(batch.integer("first"));
  if (number > tail.logged) {
    return make_error(Errc::kCorrupt,
                      fmt::format("records {} to {} are missing from the scheduling log",
                                  tail.logged, number - 1));
  }
  const Bytes records = batch.bytes("records");
  wire::Decoder in(records);
  for (; in.left() > 0; ++number) {
    const ByteView record = in.bytes(limits::kPayloadBytes);
    if (in.failed()) break;
    // Skip duplicates, because batches from different members can overlap.
    if (number < tail.logged) continue;
    if (!tail.pending.empty()) {
      tail.pending.pop_front();
    } else if (const Result<void> replayed = replay_record(record, state); !replayed) {
      return replayed;
    }
    ++tail.logged;
  }
  return in.finish();
}

}  // namespace cohort::services::scheduling
