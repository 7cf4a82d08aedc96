#include "services/running/scheduling/state/journal.h"

#include <algorithm>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "services/running/scheduling/state/log_records.h"

namespace cohort::services::scheduling {

namespace {

/// How long the other members leave the pending records to the oldest one.
constexpr Duration kBackupFlushDelay = millis(200);
constexpr Duration kBatchRetryDelay = millis(10);
constexpr Duration kCheckpointPollInterval = millis(500);
/// A checkpoint is at most this many times as large as the records that it replaces, plus the
/// allowance.
constexpr std::size_t kCheckpointRatio = 8;
constexpr std::size_t kCheckpointAllowanceBytes = std::size_t{256} * 1024;
/// Minimum time between the batches of a busy plant, so that jobs share disk syncs.
constexpr Duration kCommitInterval = millis(15);
/// Maximum number of idle ticks that wait to be written. An idle plant has one tick per second.
constexpr std::size_t kMaxLazyRecords = 300;

}  // namespace

Journal::Journal(client::Process& process, SchedulingState& state, store::Store& legacy_store,
                 Options options)
    : process_(process),
      state_(state),
      options_(std::move(options)),
      legacy_(legacy_store, process.scheduler()),
      batches_(process,
               {.update_entry = kLogBatchEntry,
                .mode = tools::UpdateMode::kDurable,
                .apply = [this](const client::Delivery& batch) { return on_batch(batch); }}),
      group_(process, group_options()),
      changed_(process.scheduler()),
      on_closed_(process.on_closed([this](const std::string&) { changed_.pulse(); })) {
  legacy_.set_before_snapshot(options_.sync_archive);
  legacy_.set_failure_handler(options_.on_failure);
  group_.on_step = [this](const tools::RestartStep& step) { on_restart_step(step); };
}

tools::LoggedGroup::Options Journal::group_options() {
  tools::Domain book;
  book.name = "plant book";
  book.encode = [this] {
    // Include the unsynced archive entries. Once this member or a joiner writes this state as a
    // checkpoint, a log replay can no longer regenerate them after a power failure.
    const bool omits_entries =
        COHORT_MUTANT("checkpoint_before_archive") || COHORT_MUTANT("unsynced_entries_omitted");
    Bytes bytes = omits_entries ? state_.encode() : state_.encode(options_.unsynced_entries());
    state_bytes_ = bytes.size();
    return bytes;
  };
  book.decode = [this](ByteView bytes) {
    const Result<void> decoded = state_.decode(bytes);
    if (decoded && state_.is_open()) checkpoint_legacy();
    return decoded;
  };
  return {.logged = {std::move(book)},
          .others = options_.unlogged,
          .entries = {kLogBatchEntry},
          .manual = true};
}

void Journal::on_restart_step(const tools::RestartStep& step) {
  using Kind = tools::RestartStep::Kind;
  // A group that was never logged starts from the legacy journals.
  if (step.kind == Kind::kRejoins || (step.kind == Kind::kBegins && !step.by_operator)) return;
  options_.log(step.why);
  if (step.kind == Kind::kWaits) return;
  state_.close();
  state_.log_tail().is_active = true;
  if (step.by_operator) state_.log_tail().may_be_incomplete = true;
}

client::Message Journal::on_batch(const client::Delivery& batch) {
  const std::vector<ProcessId>& members = batch.view.members;
  if (std::ranges::find(members, batch.sender) == members.end()) {
    return client::Message().set("ok", false).set("error", "only members may write the log");
  }
  const Result<void> applied = apply_batch(batch.message, state_);
  if (!applied) {
    state_.log_tail().may_be_incomplete = true;
    options_.on_failure(applied.error());
  }
  return {};
}

void Journal::start(GroupId group) {
  batches_.attach(group);
  process_.scheduler().spawn(write_checkpoints());
  process_.scheduler().spawn(write_batches());
}

void Journal::checkpoint_legacy() {
  if (!state_.log_tail().is_active) legacy_.checkpoint(state_);
}

void Journal::append(const dispatch::Command& command, dispatch::PlantTime at_ms,
                     const Author& author, bool is_idle_tick) {
  if (state_.log_tail().is_active || state_.book().book().rules().has(feature::kGroupLog)) {
    // These are sent again after a restart, and any job that they create waits for durable().
    const bool is_repeatable = std::holds_alternative<dispatch::Tick>(command) ||
                               std::holds_alternative<dispatch::OrderStarted>(command);
    const Urgency urgency = is_idle_tick                        ? Urgency::kLazy
                            : is_repeatable && state_.is_busy() ? Urgency::kSoon
                                                                : Urgency::kAtOnce;
    append_record(encode_command_record(state_, command, at_ms, author), urgency);
  } else {
    legacy_.append(state_, command, at_ms);
  }
}

void Journal::append_restart_info() {
  append_record(encode_restart_record(state_));
}

void Journal::append_record(Bytes record, Urgency urgency) {
  lazy_records_ = urgency == Urgency::kLazy ? lazy_records_ + 1 : 0;
  logged_bytes_ += record.size();
  state_.log_tail().is_active = true;
  state_.log_tail().pending.push_back(std::move(record));
  if ((urgency == Urgency::kAtOnce && is_oldest()) || !checkpoint_length_) request_flush();
}

std::uint64_t Journal::request_flush() {
  requested_length_ = state_.log_tail().length();
  changed_.pulse();
  return requested_length_;
}

task::Task<bool> Journal::durable() {
  // Records that arrive during the flush are not waited for.
  std::uint64_t length = state_.log_tail().is_active ? request_flush() : 0;
  const Result<void> flushed = co_await process_.flush();
  if (!flushed) co_return false;
  if (!state_.log_tail().is_active) co_return co_await legacy_.durable();
  if (COHORT_MUTANT("order_before_durable")) co_return true;
  if (length == 0) length = request_flush();
  while (durable_length_ < length && !process_.closed()) co_await changed_.wait();
  co_return durable_length_ >= length;
}

std::optional<client::Message> Journal::answer_when_durable(const client::Delivery& request,
                                                            client::Message answer) {
  const bool is_durable = durable_length_ >= state_.log_tail().length();
  if (request.call == 0 || is_durable || COHORT_MUTANT("confirm_before_durable")) return answer;
  answers_.push_back({request_flush(), tools::asker_of(request), std::move(answer)});
  if (answers_.size() > kMaxBacklog) {
    batches_.decline(answers_.front().asker);
    answers_.pop_front();
  }
  return std::nullopt;
}

bool Journal::is_oldest() const {
  const client::GroupView* const view = process_.view_of(batches_.group());
  return view != nullptr && !view->members.empty() && view->members.front() == process_.id();
}

/// Only its sender learns that an update is durable. So a member that waits sends a batch even if
/// no record is pending: once that batch is durable, all earlier ones are.
task::Task<void> Journal::write_batches() {
  while (!process_.closed()) {
    if (requested_length_ <= durable_length_) {
      co_await changed_.wait();
      continue;
    }
    if (!is_oldest()) co_await process_.scheduler().sleep_for(kBackupFlushDelay);
    const MonotonicTime next_batch_at = process_.scheduler().now() + kCommitInterval;
    LogBatch batch = make_batch(state_.log_tail());
    const Result<client::Message> written = co_await batches_.update(std::move(batch.message));
    if (!written) {  // no member has finished its first checkpoint
      co_await process_.scheduler().sleep_for(kBatchRetryDelay);
      continue;
    }
    durable_length_ = batch.end;
    const bool has_clients = !answers_.empty();
    while (!answers_.empty() && answers_.front().log_length <= durable_length_) {
      batches_.answer(answers_.front().asker, answers_.front().answer);
      answers_.pop_front();
    }
    changed_.pulse();
    // A pause would slow down a client that sends its commands one by one.
    if (state_.is_busy() && !has_clients) co_await process_.scheduler().sleep_until(next_batch_at);
  }
}

bool Journal::is_checkpoint_due() const {
  if (!checkpoint_length_) return true;
  if (state_.log_tail().length() - *checkpoint_length_ < options_.min_checkpoint_records)
    return false;
  if (state_bytes_ > (kCheckpointRatio * logged_bytes_) + kCheckpointAllowanceBytes) return false;
  return COHORT_MUTANT("checkpoint_before_archive") || options_.sync_archive();
}

task::Task<void> Journal::write_checkpoints() {
  while (!state_.log_tail().is_active && !process_.closed()) co_await changed_.wait();
  while (!process_.closed()) {
    if (is_checkpoint_due()) {
      const std::uint64_t length = state_.log_tail().length();
      const std::size_t bytes = logged_bytes_;
      const Result<void> written = co_await group_.checkpoint();
      if (written) checkpoint_length_ = length;
      if (written) logged_bytes_ -= bytes;
      if (!written) options_.log("cannot write a checkpoint: " + written.error().text);
    }
    const std::size_t pending = state_.log_tail().pending.size();
    if (is_oldest() && pending > std::min(lazy_records_, kMaxLazyRecords)) request_flush();
    if (checkpoint_length_ && !legacy_.is_empty()) {
      request_flush();
      // A durable batch proves that every later restart finds the group log.
      if (durable_length_ > 0 && options_.sync_archive()) legacy_.clear();
    }
    co_await process_.scheduler().sleep_for(
        state_.is_busy() ? kCheckpointPollInterval : state_.poll_interval(kCheckpointPollInterval));
  }
}

}  // namespace cohort::services::scheduling
