#include "services/running/scheduling/news/publisher.h"

#include <algorithm>
#include <iterator>
#include <memory>
#include <set>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "platform/task/one_shot.h"
#include "platform/tools/news.h"
#include "services/clients/recorder/api.h"

namespace cohort::services::scheduling {
namespace {

/// Time for which a busy plant collects postings, so that they share a multicast.
constexpr Duration kPostingDelay = millis(100);
constexpr Duration kReadBackTimeout = seconds(10);
/// A snapshot pauses while more postings than this wait for the news service.
constexpr std::size_t kMaxQueuedPostings = 64;

/// The events among the postings that the news service retains.
struct ReadBack {
  explicit ReadBack(task::Scheduler& scheduler) : done(scheduler) {}
  void take(const tools::NewsItem& item) {
    if (const EventId id = event_id_of(item.body); id != 0) events.insert(id);
    if (item.number >= last_number && !done.is_set()) done.set(true);
  }

  std::set<EventId> events;
  std::uint64_t last_number = 0;  ///< Number of the newest posting when the search began.
  task::OneShot<bool> done;
};

/// Uses a subscription, because the pages of news::read() shift while others post.
task::Task<void> read_back(client::Process& process, std::shared_ptr<ReadBack> result) {
  const auto newest = co_await news::read(process, "*", 1);
  if (!newest || newest->empty()) {
    result->done.set(true);
    co_return;
  }
  result->last_number = newest->back().number;
  tools::NewsSubscription subscription(
      process, "*", news::kMaxItems, {.is_batched = true},
      [result](const tools::NewsItem& item) { result->take(item); });
  const Result<void> enrolled = co_await subscription.enrol();
  const MonotonicTime deadline = process.scheduler().now() + kReadBackTimeout;
  while (enrolled && !result->done.is_set() && process.scheduler().now() < deadline) {
    co_await process.scheduler().sleep_for(kPostingDelay);
  }
}

}  // namespace

void Publisher::follow() {
  if (!state_.is_open() || std::exchange(is_following_, true)) return;
  if (book().rules().has(feature::kEventIds)) backup_.start_after(state_.position().position);
}

void Publisher::on_view() {
  follow();
  if (!has_snapshot_) publish_snapshot();
}

void Publisher::publish(std::vector<NewsItem> events, const dispatch::ChangedRows& changed) {
  const bool has_ids = book().rules().has(feature::kEventIds);
  if (has_ids) backup_.assign_ids(state_.position().position, events);
  if (member_.oldest()) {
    if (has_snapshot_) rows_.add_changes(book(), changed, events);
    enqueue(std::move(events));
    if (!has_snapshot_) publish_snapshot();
  } else if (has_ids && !COHORT_MUTANT("unposted_events_lost")) {
    for (NewsItem& event : events) backup_.keep(std::move(event));
  }
}

void Publisher::publish(NewsItem event) {
  publish({std::move(event)}, {.all = false, .lots = {}, .stations = {}});
}

void Publisher::publish_snapshot() {
  if (!member_.oldest() || !state_.is_open()) return;
  has_snapshot_ = true;
  enqueue(rows_.all(book()));
  if (rows_.has_next_part() && !std::exchange(is_posting_parts_, true)) {
    member_.process().scheduler().spawn(post_remaining_parts());
  }
}

task::Task<void> Publisher::post_remaining_parts() {
  client::Process& process = member_.process();
  while (true) {
    co_await process.scheduler().sleep_for(PostedRows::kPartInterval);
    if (process.closed() || !member_.oldest() || !rows_.has_next_part()) break;
    if (tools::queued_postings(process) <= kMaxQueuedPostings) enqueue(rows_.next_part(book()));
  }
  is_posting_parts_ = false;
}

void Publisher::take_over() {
  is_posting_ = true;
  if (backup_.empty() && backup_.is_complete()) return;
  is_flush_pending_ = true;
  member_.process().scheduler().spawn(recover_events());
}

task::Task<void> Publisher::recover_events() {
  task::Scheduler& scheduler = member_.process().scheduler();
  const auto posted = std::make_shared<ReadBack>(scheduler);
  scheduler.spawn(read_back(member_.process(), posted));
  const auto finished = co_await posted->done.wait_until(scheduler.now() + kReadBackTimeout);
  if (!finished) member_.log("the news service is not responding; some events may be posted twice");
  if (!COHORT_MUTANT("posted_events_repeated")) backup_.confirm_any_of(posted->events);
  // If the news service has restarted too, the recorder marks the gap.
  const bool is_news_restarted = finished && posted->events.empty() &&
                                 std::cmp_less_equal(posted->last_number, news::kMaxItems);
  if (!backup_.is_complete() && !is_news_restarted) {
    member_.post(
        recorder::kHole,
        wire::Message().set(
            "reason", "the scheduling service restarted, and its last events may be missing"));
  }
  for (NewsItem& event : backup_.take_events()) {
    member_.post(std::move(event.subject), std::move(event.body));
  }
  flush();
}

void Publisher::enqueue(std::vector<NewsItem> items) {
  if (!is_posting_) take_over();
  std::ranges::move(items, std::back_inserter(outbox_));
  if (is_flush_pending_) return;
  if (outbox_.empty() || !state_.is_busy()) return flush();
  is_flush_pending_ = true;
  member_.process().scheduler().spawn(flush_later());
}

task::Task<void> Publisher::flush_later() {
  co_await member_.process().scheduler().sleep_for(kPostingDelay);
  flush();
}

void Publisher::flush() {
  is_flush_pending_ = false;
  for (NewsItem& item : outbox_) member_.post(std::move(item.subject), std::move(item.body));
  outbox_.clear();
  flushed_end_ = backup_.next_id();
}

EventId Publisher::posted_end() const {
  return tools::queued_postings(member_.process()) == 0 ? flushed_end_ : 0;
}

}  // namespace cohort::services::scheduling
