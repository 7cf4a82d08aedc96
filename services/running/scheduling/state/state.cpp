#include "services/running/scheduling/state/state.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <iterator>
#include <utility>

#include "platform/base/limits.h"
#include "platform/wire/byte_fields.h"

namespace cohort::services::scheduling {

SchedulingState::SchedulingState(dispatch::PlantBook empty, std::size_t min_busy_jobs)
    : book_(std::move(empty)), min_busy_jobs_(min_busy_jobs) {}

Result<bool> SchedulingState::offer(ProcessId sender, std::uint64_t part, std::uint64_t parts,
                                    ByteView bytes) {
  if (open_)
    return make_error(Errc::kRefused, "unexpected log chunk: scheduling has already started");
  const Result<std::optional<Bytes>> whole = comparison_.take(sender, part, parts, bytes);
  if (!whole) return std::unexpected(whole.error());
  if (!*whole) return false;
  if (const Result<void> taken = decode_snapshot(**whole); !taken) {
    return std::unexpected(taken.error());
  }
  comparison_.adopt();
  return true;
}

void SchedulingState::open(WallTime wall, double clock_factor, dispatch::PlantTime at_ms) {
  open_ = true;
  position_.life += 1;
  if (!restart_info_) set_key_prefix(position_.life);
  opened_ = wall;
  opened_at_ms_ = std::max(at_ms, book_.book().now_ms);
  clock_factor_ = clock_factor;
  clock_ = stations::PlantClock(opened_, opened_at_ms_, clock_factor);
  comparison_.end();
}

void SchedulingState::close() {
  open_ = false;
  comparison_ = {};
}

void SchedulingState::set_key_prefix(std::uint64_t tag_or_life) {
  lives_[book_.book().counters.orders_created + 1] = tag_or_life;
  if (lives_.size() > kLives) lives_.erase(lives_.begin());
}

void SchedulingState::set_restart_info(const RestartInfo& info) {
  if (!restart_info_ || restart_info_->key_tag != info.key_tag) set_key_prefix(info.key_tag);
  restart_info_ = info;
}

dispatch::Applied SchedulingState::apply(const dispatch::Command& command,
                                         dispatch::PlantTime at_ms, const Author& author) {
  position_.position += 1;
  const auto calendar = restart_info_ ? restart_info_->clock() : std::nullopt;
  dispatch::Applied applied = book_.apply(
      command, at_ms, {author.user, calendar, author.may_waive, author.has_two_person_rule});
  std::ranges::move(applied.archived, std::back_inserter(archived_));
  applied.archived.clear();
  if (restart_info_ && !applied.refused && std::holds_alternative<dispatch::ChangeModel>(command)) {
    // The file predates the change even if the clock has been set back since the file was written.
    restart_info_->model_changed =
        std::max(restart_info_->wall_at(at_ms), restart_info_->file_modified);
  }
  return applied;
}

std::string SchedulingState::key_of(std::uint64_t order) const {
  const auto after = lives_.upper_bound(order);
  const std::uint64_t life = after == lives_.begin() ? 0 : std::prev(after)->second;
  return fmt::format("{}-{}", format_key_prefix(life), order);
}

void SchedulingState::describe(auto& io, auto& x) {
  io(x.open_, x.opened_.ns, x.opened_at_ms_, x.clock_factor_);
  LogComparison::describe(io, x.comparison_);
}

/// Only one member replays the log. The resulting archive entries stay in the state until the group
/// opens, so that the other members and the first checkpoints have them too.
void SchedulingState::describe_log(auto& io, auto& x, auto& archived) {
  constexpr std::size_t kMax = LogComparison::kLogBytes;
  const auto record = [](auto& each, auto& bytes) { each(wire::at_most(kMax, bytes)); };
  const auto entry = [](auto& each, auto& value) {
    each(value.number, value.digest, wire::at_most(kMax, value.content));
  };
  io(x.log_tail_.may_be_incomplete, x.log_tail_.logged);
  io(wire::elements(kMax, x.log_tail_.pending, record), wire::elements(kMax, archived, entry));
}

Bytes SchedulingState::encode_snapshot() const {
  wire::Encoder out;
  wire::ByteWriter{out}(position_, wire::at_most(kLives, lives_));
  out.bytes(book_.encode());
  if (restart_info_) wire::ByteWriter{out}(*restart_info_);
  return out.take();
}

Result<void> SchedulingState::decode_snapshot(ByteView bytes) {
  wire::Decoder in(bytes);
  LogPosition position;
  std::map<std::uint64_t, std::uint64_t> lives;
  wire::ByteReader{in}(position, wire::at_most(kLives, lives));
  const ByteView encoded = in.bytes(LogComparison::kLogBytes);
  std::optional<RestartInfo> info;
  if (in.left() > 0) wire::ByteReader{in}(info.emplace());
  const Result<void> finished = in.finish();
  if (!finished) return finished;
  Result<dispatch::PlantBook> book = dispatch::PlantBook::decode(encoded);
  if (!book) return std::unexpected(book.error());
  book_ = std::move(*book);
  position_ = position;
  lives_ = std::move(lives);
  restart_info_ = info;
  return {};
}

Bytes SchedulingState::encode(std::vector<dispatch::ArchiveEntry> unsynced) const {
  unsynced.insert(unsynced.end(), archived_.begin(), archived_.end());
  wire::Encoder out;
  out.bytes(encode_snapshot());
  wire::ByteWriter io(out);
  describe(io, *this);
  if (log_tail_.is_active) describe_log(io, *this, std::as_const(unsynced));
  return out.take();
}

Result<void> SchedulingState::decode(ByteView bytes) {
  wire::Decoder in(bytes);
  const ByteView snapshot = in.bytes(LogComparison::kLogBytes);
  SchedulingState next(book_, min_busy_jobs_);
  wire::ByteReader io(in);
  describe(io, next);
  next.log_tail_.is_active = in.left() > 0;
  if (next.log_tail_.is_active) describe_log(io, next, next.archived_);
  if (!(next.clock_factor_ > 0 && std::isfinite(next.clock_factor_)) || next.opened_at_ms_ < 0)
    in.fail("invalid plant clock");
  if (const Result<void> finished = in.finish(); !finished) return finished;
  if (const Result<void> taken = next.decode_snapshot(snapshot); !taken) return taken;
  next.clock_ = stations::PlantClock(next.opened_, next.opened_at_ms_, next.clock_factor_);
  *this = std::move(next);
  return {};
}

}  // namespace cohort::services::scheduling
