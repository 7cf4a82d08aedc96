/// Keeps the host's knowledge of a tool on a persistent link current, and passes the tool's alarms,
/// states and readings to the link's owner (stations/adapters/README.md).
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "stations/adapters/tool_link.h"
#include "stations/adapters/tool_sampler.h"
#include "stations/host/subscription.h"
#include "stations/hsms/io.h"
#include "stations/station_words.h"

namespace cohort::stations {

/// Use it only on the event loop thread.
class ToolListener {
 public:
  using Done = std::function<void(Result<void>)>;
  struct Handlers {
    /// Called when a synchronization has succeeded, and all spooled messages have arrived.
    std::function<void()> on_synchronized;
    /// Called each time a synchronization fails. It is retried automatically.
    std::function<void(const Error& error)> on_failed;
    /// Called with reports_digest() when the tool is known to have the profile's reports.
    std::function<void(std::uint64_t digest)> on_reports_defined;
    /// Called for each sign that messages may have been lost although the session continues.
    std::function<void()> on_loss_sign;
  };
  /// Requires: `link`, `options` and `station_handlers` outlive this object.
  ToolListener(hsms::Io& io, ToolLink& link, const ClientOptions& options,
               const StationHandlers& station_handlers, Handlers handlers);
  void close();

  /// Synchronizes at the start of a session. Existing reports are kept, because a running job may
  /// need them, unless `known_digest` shows that they come from a different profile.
  void link_up(std::optional<std::uint64_t> known_digest);
  void link_down();
  /// Reads the tool's alarms, states and spool again after messages may have been lost. Does
  /// nothing while a synchronization is in progress.
  void catch_up();
  /// Catches up after a weak sign of message loss, unless the tool gives such signs all the time.
  void on_possible_loss();

  /// Calls `done` once the tool is synchronized. If `is_tool_free`, first repeats any setup that is
  /// in doubt. Errors: kClosed (the synchronization failed, or the session ended).
  void when_synchronized(bool is_tool_free, Done done);
  bool is_synchronized() const { return !subscription_ || is_synchronized_; }
  /// Checks whether a job that the host received at the given time may start now.
  /// Errors: kClosed (not synchronized), kLimit (the tool is down).
  Result<void> check_ready(MonotonicTime received_at) const;
  /// Returns a number that changes with each session of a persistent link.
  std::uint64_t session() const { return session_; }

  void on_message(const secs::Message& message);
  /// Handles a request from the tool. Call this before the reply is sent.
  void on_question(const secs::Message& message);
  void on_event(const ToolEvent& event);

 private:
  /// Returns false if no job can start before the current synchronization has succeeded.
  bool allows_jobs() const;
  void synchronize();
  void run(Subscription subscription);
  void send_next();
  /// Returns false if the synchronization has failed.
  bool on_reply(const ToolLink::Reply& reply);
  void fail(const std::string& reason);
  void on_subscribed();
  /// Waits until all spooled messages have arrived.
  void await_spool(bool has_more);
  void request_spool();
  void finish();
  void notify_waiters(const Result<void>& result);
  void on_states(const Result<std::uint8_t>& condition);
  void on_alarm(const AlarmUpdate& news);
  void report_condition();
  void remark(const std::string& text) const;
  void report_protocol_error(const std::string& text) const;

  ToolLink& link_;
  const ClientOptions& options_;
  const StationHandlers& handlers_;
  Handlers callbacks_;
  ToolSampler sampler_;
  hsms::Timer retry_timer_;
  hsms::Timer spool_timer_;  ///< Timer for checking the spool again when messages stop arriving.
  int spool_checks_ = 0;     ///< Number of spool checks since the last spooled message arrived.

  std::uint64_t session_ = 0;
  std::optional<MonotonicTime> first_synchronized_at_;  ///< Reset for each session.
  std::optional<Subscription> subscription_;            ///< Unset without a persistent session.
  std::uint64_t generation_ = 0;                        ///< Identifies the current subscription.
  bool is_synchronized_ = false;
  MonotonicTime synchronized_at_{};
  std::optional<Error> failure_;  ///< Set from a failure until the next success.
  MonotonicTime failing_since_{};
  std::set<std::string> accepted_actions_;  ///< Requests that the tool has accepted before.
  bool has_rejections_ = false;             ///< True if a required request was rejected.
  bool is_defining_reports_ = false;
  std::optional<std::uint64_t> reports_digest_;  ///< Digest of the tool's reports, if known.
  std::vector<Done> waiters_;

  bool is_local_ = false;  ///< True if the last control event of this session was `local`.
  int loss_sign_count_ = 0;
  MonotonicTime last_loss_sign_at_{};

  std::map<ToolId, std::string> active_alarms_;  ///< Texts by ID.
  /// Alarms that were active in an earlier session, and that the tool has not mentioned since.
  std::map<ToolId, std::string> stale_alarms_;
  bool has_alarm_in_spool_ = false;
  std::set<ToolId> down_alarms_;  ///< Active alarms that put the tool in the down state.
  /// Tool condition derived from the state variables. Unset while they are not known.
  std::optional<std::uint8_t> condition_ = kConditionUp;
  std::string state_error_;  ///< Why the state variables cannot be read. Empty if they can.
  std::optional<std::uint8_t> reported_condition_;
  MonotonicTime condition_reported_at_{};
};

}  // namespace cohort::stations
