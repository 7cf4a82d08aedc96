/// Starts jobs at most once. The steps before the one marked `starts_processing` may be undone and
/// repeated freely. The marked step is sent again only if the tool has explicitly rejected it.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "stations/adapters/carrier_watch.h"
#include "stations/adapters/job_watch.h"
#include "stations/adapters/optional_query.h"
#include "stations/adapters/tool_listener.h"

namespace cohort::stations {

/// Not thread-safe; use only on the event loop.
class JobStarter {
 public:
  /// The collaborators, which must outlive the starter.
  struct Parts {
    ToolLink& link;
    ToolListener& listener;
    CarrierWatch& carriers;
    JobLedger& ledger;
    JobWatch& jobs;
    std::function<void(const Job& job)> on_preparing;
    /// Called just before the marked step is sent.
    std::function<void(const Job& job)> on_sending;
    /// Called when a job that was being prepared will not be started.
    std::function<void(const std::string& key)> on_abandoned;
    std::function<void(const std::string& text)> on_malformed;
  };
  using Prepared = std::function<void(Result<void>)>;
  using Started = std::function<void(Result<StartReply>)>;

  explicit JobStarter(Parts parts);

  /// These methods implement the corresponding Equipment methods. prepare() and start() require
  /// that the link is up. start() prepares the job itself if prepare() was never called for it.
  /// prepare() fails with kRefused if the lots must be held: the tool has another unfinished job
  /// for them, or an operator has rejected a carrier.
  void prepare(const Job& job, bool is_resumed, Prepared done);
  void start(const Job& job, const Started& done);
  void abandon(const std::string& key);
  /// Returns true if the link must stay open for a prepared job.
  bool has_work() const;

 private:
  struct Preparation {
    Job job;
    bool is_explicit = false;  ///< True if the caller uses prepare().
    bool is_running = false;
    bool is_abandoned = false;
    MonotonicTime received_at{};
    std::optional<MonotonicTime> valid_until;
    std::uint64_t session = 0;      ///< ToolListener::session() before the first step.
    std::uint64_t run_changes = 0;  ///< JobLedger::run_changes() before the first step.
    TakenValues taken;
    std::string carrier_error;  ///< The tool's reason for rejecting an announcement.
    Prepared done;
  };
  using Handle = std::shared_ptr<Preparation>;

  Handle preparation_of(const Job& job);
  bool is_valid(const Preparation& preparation) const;
  void begin(const Handle& preparation, Prepared done);
  void on_synchronized(const Handle& preparation, const Result<void>& synchronized);
  /// Undoes the half-made job, if there is one. Calls `then` even if the link breaks.
  void undo(const std::function<void()>& then);
  /// Ends the preparation and returns true if the session that it began in is over.
  bool end_if_session_lost(const Handle& preparation);
  void check_other_jobs(const Handle& preparation);
  void check_carriers(const Handle& preparation);
  void announce(const Handle& preparation, std::size_t index);
  void read_baseline(const Handle& preparation);
  void read_old_results(const Handle& preparation);
  void run_steps(const Handle& preparation);
  void end_preparation(const Handle& preparation, Result<void> result);
  void send_start(const Handle& preparation, const Started& done);
  void on_sent(const Job& job, const ConversationResult& result, const Started& done);
  void on_rejected(const Handle& preparation, const ConversationResult& result,
                   const Started& done);
  ConversationRequest request_for(const Preparation& preparation, Steps steps);

  Parts parts_;
  OptionalQuery job_list_query_;
  std::map<std::string, Handle> preparations_;
  std::optional<Job> half_made_;  ///< The job whose preparation may still affect the tool.
  bool is_undoing_ = false;
};

/// Returns false if a job needs nothing but announcements and its start command, as on Cohort's own
/// stations.
bool needs_preparation(const ToolProfile& profile);

}  // namespace cohort::stations
