#include "stations/gem/adapters/commit_queue.h"

#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>
#include <utility>

#include "platform/net/runtime.h"

namespace cohort::gem {
namespace {

/// Returns the threads that all queues share. The file system can combine concurrent syncs.
boost::asio::thread_pool& disk_threads() {
  constexpr std::size_t kThreadCount = 8;
  static boost::asio::thread_pool pool(kThreadCount);
  return pool;
}

}  // namespace

CommitQueue::CommitQueue(net::Runtime& runtime, std::function<void(const Error&)> on_failure)
    : runtime_(runtime), on_failure_(std::move(on_failure)) {}

CommitQueue::~CommitQueue() {
  // No host has been told of these changes, so an error here is equivalent to a crash.
  if (batch_.valid() && batch_.get()) static_cast<void>(execute(queued_));
}

void CommitQueue::write(std::shared_ptr<Committable> file, std::function<Result<void>()> change) {
  if (has_failed_) return;
  queued_.push_back({std::move(file), std::move(change)});
  ++write_count_;
  start_batch();
  apply_backpressure();
}

void CommitQueue::after_commit(std::function<void()> callback) {
  if (has_failed_) return;
  if (waiters_.empty() && durable_count_ == write_count_) return callback();
  waiters_.push_back({write_count_, std::move(callback)});
  apply_backpressure();
}

void CommitQueue::apply_backpressure() const {
  if (batch_.valid() && queued_.size() + waiters_.size() > kMaxPending) batch_.wait();
}

Result<void> CommitQueue::execute(const std::vector<Write>& batch) {
  for (std::size_t i = 0; i < batch.size(); ++i) {
    if (auto changed = batch[i].change(); !changed) return changed;
    if (i + 1 < batch.size() && batch[i + 1].file == batch[i].file) continue;
    if (auto committed = batch[i].file->commit(); !committed) return committed;
  }
  return {};
}

void CommitQueue::start_batch() {
  if (batch_.valid() || queued_.empty()) return;
  std::promise<Result<void>> promise;
  batch_ = promise.get_future();
  const auto finish = [this, alive = std::weak_ptr(lifetime_), count = write_count_] {
    if (!alive.expired()) finish_batch(count);
  };
  auto work = [&runtime = runtime_, finish, batch = std::exchange(queued_, {}),
               promise = std::move(promise)]() mutable {
    Result<void> result = execute(batch);
    // The destructor waits for the promise, so finish with the files and the runtime first.
    batch.clear();
    runtime.post(finish);
    promise.set_value(std::move(result));
  };
  boost::asio::post(disk_threads(), std::move(work));
}

void CommitQueue::finish_batch(std::uint64_t write_count) {
  if (const Result<void> result = batch_.get(); !result) {
    has_failed_ = true;
    return on_failure_(result.error());
  }
  durable_count_ = write_count;
  start_batch();
  const std::weak_ptr alive(lifetime_);
  while (!alive.expired() && !waiters_.empty() && waiters_.front().write_count <= write_count) {
    const std::function<void()> callback = std::move(waiters_.front().callback);
    waiters_.pop_front();
    callback();
  }
}

}  // namespace cohort::gem
