#include "platform/tools/news_board.h"

#include <fmt/format.h>

#include <algorithm>

#include "platform/base/limits.h"
#include "platform/tools/news_protocol.h"
#include "platform/wire/codec.h"

namespace cohort::tools {

namespace protocol = news_protocol;

Result<std::uint64_t> NewsBoard::post(Posting posting) {
  if (posting.subject.empty() || posting.subject.find('*') != std::string::npos) {
    return make_error(Errc::kInvalidArgument, "a subject must be a dotted name without '*'");
  }
  if (posting.subject.size() > protocol::kSubjectBytes) {
    return make_error(Errc::kLimit,
                      fmt::format("a subject must not exceed {} bytes", protocol::kSubjectBytes));
  }
  if (posting.body.size() > protocol::kBodyBytes) {
    return make_error(Errc::kLimit,
                      fmt::format("a posting must not exceed {} bytes", protocol::kBodyBytes));
  }
  posting.number = ++last_number_;
  postings_.push_back(std::move(posting));
  if (postings_.size() > protocol::kBackIssues) postings_.pop_front();
  return last_number_;
}

Result<std::uint64_t> NewsBoard::subscribe(Key key, std::string pattern,
                                           std::uint64_t back_issues) {
  if (pattern.empty() || pattern.size() > protocol::kSubjectBytes) {
    return make_error(Errc::kInvalidArgument,
                      fmt::format("a pattern must be 1 to {} bytes long", protocol::kSubjectBytes));
  }
  const auto known = subscriptions_.find(key);
  if (known != subscriptions_.end() && known->second.pattern == pattern) return last_number_;
  if (known == subscriptions_.end() && subscriptions_.size() >= protocol::kSubscriptions) {
    return make_error(Errc::kLimit, fmt::format("the limit of {} subscriptions has been reached",
                                                protocol::kSubscriptions));
  }
  std::uint64_t from = last_number_;
  std::uint64_t found = 0;
  for (auto each = postings_.rbegin(); each != postings_.rend() && found < back_issues; ++each) {
    if (!protocol::matches(pattern, each->subject)) continue;
    from = each->number - 1;
    ++found;
  }
  subscriptions_[key] = Subscription{std::move(pattern), from};
  return last_number_;
}

void NewsBoard::unsubscribe(Key key) {
  subscriptions_.erase(key);
}

void NewsBoard::remove_subscribers(const std::function<bool(ProcessId)>& gone) {
  std::erase_if(subscriptions_, [&gone](const auto& row) { return gone(row.first.first); });
}

void NewsBoard::acknowledge(Key key, std::uint64_t number) {
  const auto found = subscriptions_.find(key);
  if (found == subscriptions_.end()) return;
  const std::uint64_t known = std::min(number, last_number_);
  found->second.acknowledged = std::max(found->second.acknowledged, known);
}

const NewsBoard::Posting* NewsBoard::next_after(std::uint64_t number,
                                                const std::string& pattern) const {
  auto each = std::ranges::upper_bound(postings_, number, {}, &Posting::number);
  while (each != postings_.end() && !protocol::matches(pattern, each->subject)) ++each;
  return each == postings_.end() ? nullptr : &*each;
}

std::uint64_t NewsBoard::dropped_after(std::uint64_t number) const {
  const std::uint64_t before = postings_.empty() ? last_number_ : postings_.front().number - 1;
  return before > number ? before - number : 0;
}

std::size_t NewsBoard::count_between(std::uint64_t after, std::uint64_t up_to,
                                     const std::string& pattern) const {
  std::size_t count = 0;
  for (const Posting& each : postings_) {
    if (each.number <= after || each.number > up_to) continue;
    if (protocol::matches(pattern, each.subject)) ++count;
  }
  return count;
}

Bytes NewsBoard::encode() const {
  wire::Encoder out;
  out.varint(last_number_);
  out.varint(postings_.size());
  for (const Posting& each : postings_) {
    out.varint(each.number);
    out.zigzag(each.posted_ns);
    out.process(each.poster);
    out.text(each.subject);
    out.bytes(each.body);
  }
  out.varint(subscriptions_.size());
  for (const auto& [key, subscription] : subscriptions_) {
    out.process(key.first);
    out.varint(key.second);
    out.text(subscription.pattern);
    out.varint(subscription.acknowledged);
  }
  return out.take();
}

Result<void> NewsBoard::decode(ByteView bytes) {
  wire::Decoder in(bytes);
  NewsBoard next;
  next.last_number_ = in.varint();
  const std::size_t postings = in.count(protocol::kBackIssues);
  for (std::size_t i = 0; i < postings && !in.failed(); ++i) {
    Posting posting;
    posting.number = in.varint();
    posting.posted_ns = in.zigzag();
    posting.poster = in.process();
    posting.subject = in.text(protocol::kSubjectBytes);
    const ByteView body = in.bytes(protocol::kBodyBytes);
    posting.body.assign(body.begin(), body.end());
    next.postings_.push_back(std::move(posting));
  }
  const std::size_t subscriptions = in.count(protocol::kSubscriptions);
  for (std::size_t i = 0; i < subscriptions && !in.failed(); ++i) {
    Key key;
    key.first = in.process();
    key.second = in.varint();
    Subscription subscription;
    subscription.pattern = in.text(protocol::kSubjectBytes);
    subscription.acknowledged = in.varint();
    next.subscriptions_.emplace(key, std::move(subscription));
  }
  const Result<void> finished = in.finish();
  if (finished) *this = std::move(next);
  return finished;
}

}  // namespace cohort::tools
