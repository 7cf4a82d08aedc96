#include "services/running/scheduling/driver/command_sender.h"

#include <utility>
#include <vector>

#include "services/clients/scheduling/api.h"

namespace cohort::services::scheduling {
namespace {

constexpr Duration kCommandBatchInterval = millis(30);
constexpr std::size_t kMaxCommandBatchBytes = std::size_t{32} * 1024;

}  // namespace

task::Task<bool> CommandSender::apply(client::Message change) {
  if (should_batch()) {
    task::OneShot<bool> applied = enqueue(std::move(change));
    co_return co_await applied.wait();
  }
  const auto answer = co_await changes_.update(with_posted_end(std::move(change)));
  co_return answer.has_value();
}

bool CommandSender::send(client::Message change) {
  if (should_batch()) {
    enqueue(std::move(change));
    return true;
  }
  client::Destinations to;
  to.groups.push_back(member_.group());
  const Result<void> sent =
      member_.process().multicast(client::Order::kTotal, std::move(to), kUpdateEntry, change);
  if (!sent) member_.log("cannot send a job status update: " + sent.error().text);
  return sent.has_value();
}

client::Message CommandSender::with_posted_end(client::Message change) const {
  if (const EventId end = publisher_.posted_end(); end != 0) change.set(kPostedEndField, end);
  return change;
}

task::OneShot<bool> CommandSender::enqueue(client::Message change) {
  task::Scheduler& scheduler = member_.process().scheduler();
  task::OneShot<bool> applied(scheduler);
  pending_.push_back({std::move(change), applied});
  if (!std::exchange(is_batching_, true)) scheduler.spawn(send_batches());
  return applied;
}

task::Task<void> CommandSender::send_batches() {
  task::Scheduler& scheduler = member_.process().scheduler();
  while (!pending_.empty()) {
    const MonotonicTime next_batch_at = scheduler.now() + kCommandBatchInterval;
    client::Message::List changes;
    std::vector<task::OneShot<bool>> waiters;
    for (std::size_t bytes = 0; !pending_.empty() && bytes < kMaxCommandBatchBytes;
         pending_.pop_front()) {
      bytes += changes.emplace_back(std::move(pending_.front().change)).encoded_size();
      waiters.push_back(pending_.front().applied);
    }
    client::Message batch;
    batch.set(kBatchField, std::move(changes));
    const auto answer = co_await changes_.update(with_posted_end(std::move(batch)));
    for (task::OneShot<bool>& waiter : waiters) waiter.set(answer.has_value());
    co_await scheduler.sleep_until(next_batch_at);
  }
  is_batching_ = false;
}

}  // namespace cohort::services::scheduling
