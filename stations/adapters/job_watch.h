/// Polls the jobs at one tool, and reports each end once the evidence in the ledger is complete.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "stations/adapters/shared_query.h"
#include "stations/adapters/tool_link.h"
#include "stations/host/job_ledger.h"
#include "stations/hsms/io.h"

namespace cohort::stations {

/// Not thread-safe; use only on the event loop.
class JobWatch {
 public:
  struct Handlers {
    /// Called when the result of obstacle_of() changes for a job.
    std::function<void(const std::string& key)> on_obstacle;
    /// Called when a job is still in the tool's queue, possibly waiting for its carriers.
    std::function<void()> on_queued;
    /// Called when a job has ended, or is no longer awaited.
    std::function<void(const std::string& key, bool is_awaited)> on_ended;
    /// Reports a malformed reply or a failed step.
    std::function<void(const std::string& text)> on_malformed;
  };
  using OnSnapshot = std::function<void(Result<JobSnapshot>)>;

  /// Requires: `link` and `ledger` outlive this object.
  JobWatch(hsms::Io& io, ToolLink& link, JobLedger& ledger, const ClientOptions& options,
           Handlers handlers);
  void close() { timer_.cancel(); }

  void query(const std::string& key, std::function<void(Result<JobStatus>)> done);
  /// Calls `done` when the job ends. Returns an ID for stop_waiting(), which is always even.
  std::uint64_t await(const std::string& key, std::function<void(JobStatus)> done);
  void stop_waiting(std::uint64_t id);
  bool has_work() const { return !waiters_.empty() || !deferred_.empty(); }
  /// Returns why the job is blocked, or an empty string if it is not.
  std::string obstacle_of(const std::string& key) const;
  void set_obstacle(const std::string& key, const std::string& text);

  /// Queries the tool once, without waiting for the spool. Requires: the profile is known.
  void read_status(const std::string& key, const OnSnapshot& done);
  /// Returns the status of a job that the tool has just accepted.
  void started(const std::string& key, const std::function<void(Result<JobStatus>)>& done);
  /// Removes a blocked job from the tool's queue and reports it as stopped with `reason`. If the
  /// tool rejects the request, the rejection is reported as the job's obstacle.
  void cancel(const std::string& key, const std::string& reason);
  void link_up();
  void link_down();
  /// Signals that missing events may still arrive. No job is reported as unknown until
  /// on_spool_drained() is called.
  void expect_spool() { is_spool_drained_ = false; }
  /// Signals that all spooled messages have arrived on this link. Until then, the result of a job
  /// that the tool has deleted cannot be determined.
  void on_spool_drained();
  /// Handles an event. `transfer` is the result of reported_transfer() for a controller.
  void on_event(const ToolEvent& event, const std::string& transfer);

 private:
  struct CachedStatus {
    JobStatus status;
    MonotonicTime at;
  };
  struct Waiter {
    std::string key;
    std::function<void(JobStatus)> done;
  };
  struct PendingQuery {
    std::string key;
    std::function<void(Result<JobStatus>)> done;
  };
  /// Polling schedule of an awaited job.
  struct PollSchedule {
    MonotonicTime since;
    MonotonicTime next = kNever;
    std::optional<MonotonicTime> queued_since = {};
    MonotonicTime last_seen_running = since;
    /// Arrival of the first event since `last_seen_running` that may signal the job's end.
    std::optional<MonotonicTime> end_event_at = {};
    /// The final status, while the job's measurements are collected and `finish` runs.
    std::optional<JobStatus> end = {};
    MonotonicTime values_due = {};
    bool was_missing = false;  ///< True once the tool has reported the job as unknown.
    bool has_read_results = false;
    bool has_finished = false;
    bool is_conversing = false;
    bool is_polling = false;  ///< True while a status query is unanswered.
  };

  bool uses_remote_commands() const;
  secs::Message status_query(const std::string& key) const;
  Result<JobSnapshot> parse_status(const std::string& key, const secs::Message& reply);
  /// Queries one transfer, and falls back to the list if the controller cannot answer that.
  void read_transfer(const std::string& key, const OnSnapshot& done);
  /// Reads the job's status, and runs `recover` if the status is inconclusive.
  void inspect(const std::string& key, const OnSnapshot& done);
  bool may_still_end(const JobStatus& status) const;
  void answer(PendingQuery pending, const Result<JobSnapshot>& snapshot);
  void poll_all();
  void poll_jobs(const std::set<std::string>& keys);
  /// Returns the cached status if it is still valid, or null if the tool must be queried.
  const JobStatus* cached_status(const std::string& key) const;
  void poll_job(const std::string& key);
  void on_status(const std::string& key, const Result<JobSnapshot>& snapshot);
  void on_queued(const JobSnapshot& snapshot);
  void run_queued_steps(const JobSnapshot& snapshot);
  void on_end(const JobStatus& status);
  /// Takes the next action for a job that has ended.
  void conclude(const std::string& key);
  /// Runs a conversation for a job that has ended, and sets `flag` unless the link breaks.
  void run_end_steps(const std::string& key, std::string_view name, bool PollSchedule::* flag);
  void report_end(JobStatus status);
  /// Schedules a poll at `at`, unless an earlier poll is already scheduled.
  void schedule_poll(const std::string& key, MonotonicTime at);
  /// Returns the time of the next poll, or kNever if the profile disables polling.
  MonotonicTime next_poll_time(const PollSchedule& schedule) const;
  void on_timer();
  void set_timer();

  ToolLink& link_;
  JobLedger& ledger_;
  bool is_controller_;
  Duration queue_timeout_;
  Handlers handlers_;
  hsms::Timer timer_;
  SharedQuery transfer_list_;          ///< A controller reports all its transfers in one reply.
  bool has_transfer_objects_ = false;  ///< True if transfers can be queried one by one.
  std::uint64_t last_id_ = 0;
  std::optional<CachedStatus> cached_;
  std::map<std::uint64_t, Waiter> waiters_;
  std::map<std::string, PollSchedule> polls_;
  bool is_spool_drained_ = false;
  /// Job queries that are deferred until the spool is drained, because the tool has no record of
  /// the job.
  std::vector<PendingQuery> deferred_;
  std::map<std::string, std::string> obstacles_;
  std::set<std::string> in_queued_steps_;
  std::set<std::string> cancelling_;
};

}  // namespace cohort::stations
