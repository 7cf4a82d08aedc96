// The part of ToolLink that detects the end of a GEM session on an open connection
// (stations/adapters/README.md).
#include <fmt/format.h>

#include <utility>

#include "platform/base/instrument.h"
#include "stations/adapters/tool_link.h"
#include "stations/gem/adapters/host_link.h"
#include "stations/secs/tool_causes.h"

namespace cohort::stations {

namespace {

/// Delay before the first check of a tool that has gone off-line.
constexpr Duration kFirstOfflineCheck = seconds(1);
/// Time that a tool needs to go on-line after the host has answered its S1F1.
constexpr Duration kOnlineDelay = millis(200);

bool is_aborted(const ToolLink::Reply& reply) {
  return !reply && reply.error().cause == tool_cause::kMessageAborted;
}

bool is_timed_out(const ToolLink::Reply& reply) {
  return !reply && reply.error().code == Errc::kTimedOut;
}

}  // namespace

Error offline_error() {
  return {Errc::kClosed, "the tool is off-line; switch it on-line at its panel",
          tool_cause::kOffline};
}

bool ToolLink::has_session() const {
  return is_up() && profile_ && profile_->link.persistent;
}

bool ToolLink::is_offline() const {
  return link_ && link_->is_ready() && down_reason_ && down_reason_->cause == tool_cause::kOffline;
}

bool ToolLink::announces_restarts() const {
  return !link_ || link_->uses_s1f13();
}

void ToolLink::restart_session(const Error& reason) {
  if (!has_session() || COHORT_MUTANT("session_change_ignored")) return;
  const auto alive = is_alive_;  // A callback may destroy this object.
  mark_down(reason);
  if (*alive) retry_timer_.set_in(is_offline() ? kFirstOfflineCheck : Duration(0));
}

void ToolLink::on_tool_activity() {
  ++received_count_;
  if (stage_ != Stage::kDown || !is_offline() || io_->now() < early_retry_at_) return;
  early_retry_at_ = io_->now() + kOnlineDelay;
  retry_timer_.set(early_retry_at_);
}

void ToolLink::on_reestablished() {
  on_tool_activity();
  restart_session({Errc::kClosed, "the tool has restarted its communication (S1F13)",
                   tool_cause::kNotSynchronized});
}

void ToolLink::check_online(std::function<void(const Reply&)> done) {
  if (!has_session()) return;
  link_->ask({1, 1, true}, [this, alive = is_alive_, done = std::move(done)](const Reply& reply) {
    if (*alive && is_aborted(reply)) restart_session(offline_error());
    if (*alive && done) done(reply);
  });
}

void ToolLink::confirm_online() {
  link_->ask({1, 1, true}, [this, alive = is_alive_](const Reply& reply) {
    if (!*alive || stage_ != Stage::kIdentifying) return;
    if (is_aborted(reply)) return mark_down(offline_error());
    down_reason_.reset();
    run_connect_steps();
  });
}

void ToolLink::on_reply(std::uint64_t id, MessageType type, const Reply& reply) {
  if (!is_timed_out(reply)) ++received_count_;
  if (reply) answered_types_.insert(type);
  if (is_aborted(reply) && stage_ == Stage::kDown && is_offline())
    return finish(id, std::unexpected(offline_error()));
  if (is_aborted(reply) && has_session()) {
    // Some tools also abort requests that they do not support. Callers skip those for good.
    return check_online([this, id, reply](const Reply& check) {
      const bool is_checked = check || check.error().code == Errc::kRefused || is_timed_out(check);
      if (!is_checked)
        return finish(id, make_error(Errc::kClosed, check.error().text, check.error().cause));
      if (!is_up()) return finish(id, std::unexpected(offline_error()));
      finish(id, reply);
    });
  }
  if (is_timed_out(reply) && answered_types_.contains(type)) reconnect_if_silent();
  finish(id, reply);
}

/// A tool that has restarted behind a converter may ignore everything until it receives S1F13.
void ToolLink::reconnect_if_silent() {
  // One check serves all timeouts, so that a tool that is merely busy gets no further backlog.
  if (!has_session() || std::exchange(is_checking_silence_, true)) return;
  check_online([this, count = received_count_](const Reply& reply) {
    is_checking_silence_ = false;
    if (!is_timed_out(reply) || count != received_count_ || !is_up()) return;
    const auto alive = is_alive_;  // A callback may destroy this object.
    drop({Errc::kClosed, fmt::format("the tool has stopped answering ({})", reply.error().text),
          tool_cause::kReplyTimeout});
    if (*alive) connect_if_needed();
  });
}

void ToolLink::finish(std::uint64_t id, const Reply& reply) {
  const auto alive = is_alive_;  // The callback may destroy this object.
  const auto finished = in_flight_.extract(id);
  if (!finished.empty()) finished.mapped()(reply);
  if (*alive) reset_idle_timer();
}

}  // namespace cohort::stations
