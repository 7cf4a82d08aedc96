#include "services/running/member/news_follower.h"

#include <algorithm>
#include <deque>

#include "platform/task/event.h"

namespace cohort::services {

namespace {

constexpr std::size_t kItemsKept = 10'000;
constexpr Duration kRetryPause = millis(200);

}  // namespace

struct NewsFollower::Parts {
  Parts(ServiceMember& its_member, Options its_options)
      : member(its_member),
        options(std::move(its_options)),
        moved(its_member.process().scheduler()) {}

  ServiceMember& member;
  Options options;
  task::Event moved;  ///< pulsed when there is news, or another member is the oldest
  std::deque<tools::NewsItem> items;
  std::unique_ptr<tools::NewsSubscription> subscription;
  bool is_over = false;
};

namespace {

/// The oldest items, to be handed in.
template <typename Parts>
std::vector<tools::NewsItem> take_out(Parts& parts) {
  const std::size_t most = parts.options.hand_in_all ? NewsFollower::kTogether : 1;
  const auto end =
      parts.items.begin() + static_cast<std::ptrdiff_t>(std::min(parts.items.size(), most));
  std::vector<tools::NewsItem> taken(parts.items.begin(), end);
  parts.items.erase(parts.items.begin(), end);
  return taken;
}

template <typename Parts>
task::Task<bool> hand_in(std::shared_ptr<Parts> parts, std::vector<tools::NewsItem> items) {
  if (parts->options.hand_in_all) co_return co_await parts->options.hand_in_all(std::move(items));
  co_return co_await parts->options.hand_in(std::move(items.front()));
}

template <typename Parts>
task::Task<void> follow(std::shared_ptr<Parts> parts) {
  client::Process& process = parts->member.process();
  while (!parts->is_over && !process.closed()) {
    if (parts->items.empty() || !parts->member.oldest()) {
      co_await parts->moved.wait();
      continue;
    }
    const std::vector<tools::NewsItem> items = take_out(*parts);
    const bool taken = co_await hand_in(parts, items);
    if (parts->is_over) co_return;
    if (taken) continue;
    parts->items.insert(parts->items.begin(), items.begin(), items.end());
    co_await process.scheduler().sleep_for(kRetryPause);
  }
}

}  // namespace

NewsFollower::NewsFollower(ServiceMember& member, Options options)
    : parts_(std::make_shared<Parts>(member, std::move(options))) {}

NewsFollower::~NewsFollower() {
  parts_->is_over = true;
  parts_->subscription.reset();
}

void NewsFollower::on_view() {
  parts_->moved.pulse();
}

task::Task<Result<void>> NewsFollower::start() {
  client::Process& process = parts_->member.process();
  const auto take = [parts = parts_.get()](const tools::NewsItem& item) {
    if (parts->options.wants && !parts->options.wants(item)) return;
    parts->items.push_back(item);
    if (parts->items.size() > kItemsKept) {
      // At the oldest member nobody has had it: the next item says that one more is missing.
      const std::uint64_t missed = parts->items.front().missed + 1;
      parts->items.pop_front();
      if (parts->member.oldest()) parts->items.front().missed += missed;
    }
    parts->moved.pulse();
  };
  tools::NewsOptions options;
  options.is_batched = parts_->options.hand_in_all != nullptr;
  if (parts_->options.reads_backlog) options.after = 0;
  parts_->subscription = std::make_unique<tools::NewsSubscription>(
      process, parts_->options.pattern, parts_->options.back_issues, options, take);
  process.scheduler().spawn(follow(parts_));
  co_return co_await parts_->subscription->enrol();
}

}  // namespace cohort::services
