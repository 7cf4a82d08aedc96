/// Group commit for the files of one piece of equipment. Worker threads do the writing, so a
/// process can serve many tools without any of them waiting for another's disk writes.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <future>
#include <memory>
#include <vector>

#include "platform/base/result.h"

namespace cohort::net {
class Runtime;
}

namespace cohort::gem {

/// A file whose changes become durable together.
class Committable {
 public:
  virtual ~Committable() = default;
  /// Blocks until all earlier changes are on disk.
  virtual Result<void> commit() = 0;
};

/// Use only on the event loop. Requires: the runtime outlives the queue.
class CommitQueue {
 public:
  /// Number of queued changes and callbacks above which calls block until the disk has responded.
  static constexpr std::size_t kMaxPending = 10'000;

  /// Calls `on_failure` once if a write fails. After that, no change or callback runs.
  CommitQueue(net::Runtime& runtime, std::function<void(const Error&)> on_failure);
  /// Blocks until the queued changes are written. Pending callbacks do not run.
  ~CommitQueue();
  CommitQueue(const CommitQueue&) = delete;
  CommitQueue& operator=(const CommitQueue&) = delete;

  /// Runs `change` on a worker thread and commits the file. Changes become durable in the order of
  /// these calls, and consecutive changes to one file can share a commit.
  void write(std::shared_ptr<Committable> file, std::function<Result<void>()> change);
  /// Runs `callback` once all earlier changes are on disk, which may be inside this call.
  /// Callbacks run in the order of these calls.
  void after_commit(std::function<void()> callback);

 private:
  struct Write {
    std::shared_ptr<Committable> file;
    std::function<Result<void>()> change;
  };
  struct Waiter {
    std::uint64_t write_count = 0;  ///< Number of writes that must be durable first.
    std::function<void()> callback;
  };

  static Result<void> execute(const std::vector<Write>& batch);
  void start_batch();
  void finish_batch(std::uint64_t write_count);
  void apply_backpressure() const;

  net::Runtime& runtime_;
  std::function<void(const Error&)> on_failure_;
  std::vector<Write> queued_;
  std::deque<Waiter> waiters_;
  std::future<Result<void>> batch_;  ///< Valid while a batch is in progress.
  std::uint64_t write_count_ = 0;
  std::uint64_t durable_count_ = 0;
  bool has_failed_ = false;
  std::shared_ptr<void> lifetime_ = std::make_shared<bool>();
};

}  // namespace cohort::gem
