#include "services/programs/cli/simulate/replications.h"

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <thread>
#include <utility>

namespace cohort::cli {

using services::simulation::Engine;
using services::simulation::RunOptions;
using services::simulation::RunResult;
using services::simulation::Scenario;

namespace {

constexpr std::chrono::milliseconds kProgressInterval{200};

}  // namespace

/// State shared by the local threads and the remote workers.
class ReplicationWork {
 public:
  ReplicationWork(std::span<const Scenario> scenarios, const Replications& request,
                  const std::atomic<bool>& stop)
      : scenarios_(scenarios),
        request_(request),
        stop_(stop),
        runs_(scenarios.size() * request.seeds) {
    if (request_.queue == nullptr) return;
    const std::lock_guard lock(request_.queue->mutex_);
    number_ = ++request_.queue->number_;
    request_.queue->work_ = this;
  }
  ~ReplicationWork() {
    if (request_.queue == nullptr) return;
    const std::lock_guard lock(request_.queue->mutex_);
    request_.queue->work_ = nullptr;
  }
  ReplicationWork(const ReplicationWork&) = delete;
  ReplicationWork& operator=(const ReplicationWork&) = delete;

  /// Runs replications until each is complete or claimed by another thread. Called by every thread.
  void run() {
    while (!stop_ && !failed_) {
      const std::optional<std::uint32_t> index = claim_local();
      if (!index) break;
      store_result(*index, run_one(*index));
    }
    const std::lock_guard lock(mutex_);
    ++ended_;
    changed_.notify_one();
  }

  std::optional<RemoteRun> claim_remote() {
    const std::lock_guard lock(mutex_);
    if (next_ == runs_.size()) return std::nullopt;
    const std::uint32_t index = next_++;
    return RemoteRun{.work = number_,
                     .index = index,
                     .options = options_of(index),
                     .fab = scenario_of(index).fab};
  }
  void complete_remote(const RemoteRun& run, RunResult result) {
    if (run.work == number_) store_result(run.index, std::optional(std::move(result)));
  }

  /// Waits up to one progress interval. Returns true once all `threads` have finished.
  bool wait(unsigned threads) {
    std::unique_lock lock(mutex_);
    return changed_.wait_for(lock, kProgressInterval, [&] { return ended_ == threads; });
  }

  double fraction_done() {
    const std::lock_guard lock(mutex_);
    std::uint64_t days = 0;
    for (const Run& run : runs_) days += run.result ? request_.run.days : run.days;
    return static_cast<double>(days) / request_.run.days / static_cast<double>(runs_.size());
  }

  /// Moves out the completed results. Requires: every thread has finished.
  Result<ScenarioRuns> take() {
    const std::lock_guard lock(mutex_);
    if (error_) return std::unexpected(*error_);
    ScenarioRuns complete(scenarios_.size());
    for (std::size_t at = 0; at < runs_.size(); ++at) {
      if (runs_[at].result) complete[at / request_.seeds].push_back(std::move(*runs_[at].result));
    }
    return complete;
  }

 private:
  struct Run {
    bool is_local = false;
    std::uint32_t days = 0;  ///< Days simulated locally so far.
    std::optional<RunResult> result;
  };

  const Scenario& scenario_of(std::uint32_t index) const {
    return scenarios_[index / request_.seeds];
  }

  RunOptions options_of(std::uint32_t index) const {
    RunOptions options = request_.run;
    options.seed += index % request_.seeds;
    options.rule = scenario_of(index).rule;
    options.records_last_day &= index % request_.seeds == 0;
    return options;
  }

  /// Claims a run that has not started. If none is left, claims a run that is already assigned to a
  /// remote host, in case that host has failed.
  std::optional<std::uint32_t> claim_local() {
    const std::lock_guard lock(mutex_);
    const auto is_remote = [](const Run& run) { return !run.is_local && !run.result; };
    const auto found =
        next_ < runs_.size() ? runs_.begin() + next_++ : std::ranges::find_if(runs_, is_remote);
    if (found == runs_.end()) return std::nullopt;
    found->is_local = true;
    return static_cast<std::uint32_t>(found - runs_.begin());
  }

  /// Records progress. Returns false if a remote host has already completed the run.
  bool update_progress(std::uint32_t index, std::uint32_t day) {
    const std::lock_guard lock(mutex_);
    runs_[index].days = day;
    return !runs_[index].result;
  }

  /// Simulates one run. Returns nullopt if it was stopped early.
  Result<std::optional<RunResult>> run_one(std::uint32_t index) {
    const RunOptions options = options_of(index);
    Engine engine(*scenario_of(index).fab, options);
    for (std::uint32_t day = 1; day <= options.days; ++day) {
      if (stop_ || failed_ || !update_progress(index, day - 1)) return std::optional<RunResult>();
      if (auto ran = engine.run_until(day); !ran) return std::unexpected(ran.error());
    }
    return engine.result();
  }

  void store_result(std::uint32_t index, Result<std::optional<RunResult>> result) {
    const std::lock_guard lock(mutex_);
    if (!result) {
      failed_ = true;
      if (scenarios_.size() > 1) result.error().text.insert(0, scenario_of(index).name + ": ");
      if (!error_) error_ = std::move(result.error());
    } else if (!runs_[index].result) {
      runs_[index].result = std::move(*result);
    }
  }

  std::span<const Scenario> scenarios_;
  const Replications& request_;
  const std::atomic<bool>& stop_;
  std::atomic<bool> failed_ = false;
  std::uint64_t number_ = 0;

  std::mutex mutex_;
  std::condition_variable changed_;
  std::uint32_t next_ = 0;  ///< Index of the first unclaimed run.
  unsigned ended_ = 0;
  std::optional<Error> error_;
  std::vector<Run> runs_;
};

std::optional<RemoteRun> RemoteRunQueue::take() {
  const std::lock_guard lock(mutex_);
  return work_ == nullptr ? std::nullopt : work_->claim_remote();
}

void RemoteRunQueue::submit(const RemoteRun& run, RunResult result) {
  const std::lock_guard lock(mutex_);
  if (work_ != nullptr) work_->complete_remote(run, std::move(result));
}

Result<ScenarioRuns> run_replications(std::span<const Scenario> scenarios,
                                      const Replications& request, const std::atomic<bool>& stop,
                                      const Progress& progress) {
  ReplicationWork work(scenarios, request, stop);
  const unsigned processors = std::max(1U, std::thread::hardware_concurrency());
  const unsigned count = std::min(request.threads > 0 ? request.threads : processors,
                                  static_cast<unsigned>(scenarios.size()) * request.seeds);
  {
    std::vector<std::jthread> threads;
    threads.reserve(count);
    for (unsigned at = 0; at < count; ++at) threads.emplace_back(&ReplicationWork::run, &work);
    while (!work.wait(count)) progress(work.fraction_done());
  }
  return work.take();
}

}  // namespace cohort::cli
