/// The replicated state of the news service: the latest postings and the subscriptions. Pure. All
/// members make the same calls in the same order (platform/tools/news.md). NewsDesk manages it for
/// them.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <string>
#include <utility>

#include "platform/base/bytes.h"
#include "platform/base/ids.h"
#include "platform/base/result.h"

namespace cohort::tools {

class NewsBoard {
 public:
  struct Posting {
    std::uint64_t number = 0;
    std::int64_t posted_ns = 0;  ///< UTC, by the poster's clock
    ProcessId poster;
    std::string subject;
    Bytes body;  ///< an encoded message
  };
  /// The subscriber, and its own number for the subscription.
  using Key = std::pair<ProcessId, std::uint64_t>;
  struct Subscription {
    std::string pattern;
    std::uint64_t acknowledged = 0;  ///< the subscriber has handled all postings up to this number
  };

  /// Assigns the next number to the posting. Errors: kLimit (subject or body too long),
  /// kInvalidArgument (empty subject, or one with a "*"). Drops the oldest postings if there are
  /// more than news_protocol::kBackIssues.
  Result<std::uint64_t> post(Posting posting);

  /// Adds a subscription that starts with the last `back_issues` matching postings. A repeated
  /// request means that the subscriber missed the answer, so the subscription keeps its position.
  /// Errors: kLimit, kInvalidArgument (the pattern).
  Result<std::uint64_t> subscribe(Key key, std::string pattern, std::uint64_t back_issues);
  void unsubscribe(Key key);
  /// Ends the subscriptions of all processes for which `gone` returns true.
  void remove_subscribers(const std::function<bool(ProcessId)>& gone);
  void acknowledge(Key key, std::uint64_t number);

  std::uint64_t last_number() const { return last_number_; }
  const std::deque<Posting>& postings() const { return postings_; }
  const std::map<Key, Subscription>& subscriptions() const { return subscriptions_; }

  /// The first available posting after `number` that matches; null if there is none.
  const Posting* next_after(std::uint64_t number, const std::string& pattern) const;
  /// The number of available postings in (after, up_to] that match.
  std::size_t count_between(std::uint64_t after, std::uint64_t up_to,
                            const std::string& pattern) const;
  /// How many postings after `number`, of any subject, are no longer available.
  std::uint64_t dropped_after(std::uint64_t number) const;

  Bytes encode() const;
  Result<void> decode(ByteView bytes);

 private:
  std::uint64_t last_number_ = 0;
  std::deque<Posting> postings_;  ///< numbered without gaps up to last_number_
  std::map<Key, Subscription> subscriptions_;
};

}  // namespace cohort::tools
