/// The postings that a news member can still send: those on the replicated board, and older ones
/// that only this member keeps, so that subscribers can catch up after a burst. Does no I/O.
/// Private to platform/tools.
#pragma once

#include <algorithm>
#include <deque>
#include <optional>
#include <string>
#include <utility>

#include "platform/tools/news_board.h"
#include "platform/tools/news_protocol.h"

namespace cohort::tools {

class NewsBacklog {
 public:
  using Posting = NewsBoard::Posting;
  /// Limits on the postings that have left the board.
  static constexpr std::size_t kMaxPostings = 10'000;
  static constexpr std::size_t kMaxBytes = std::size_t{8} * 1024 * 1024;

  /// Requires: the board outlives the backlog.
  explicit NewsBacklog(NewsBoard& board) : board_(board) {}

  /// Calls NewsBoard::post(), and keeps the posting that this drops from the board.
  Result<std::uint64_t> post(Posting posting) {
    std::optional<Posting> oldest;
    if (board_.postings().size() == news_protocol::kBackIssues) oldest = board_.postings().front();
    Result<std::uint64_t> number = board_.post(std::move(posting));
    if (!number || !oldest) return number;
    bytes_ += older_.emplace_back(std::move(*oldest)).body.size();
    for (; older_.size() > kMaxPostings || bytes_ > kMaxBytes; older_.pop_front()) {
      bytes_ -= older_.front().body.size();
    }
    return number;
  }

  /// Drops the older postings. Call this when the board is replaced.
  void clear() {
    older_.clear();
    bytes_ = 0;
  }

  /// Returns the first available posting after `number` that matches, or null.
  const Posting* next_after(std::uint64_t number, const std::string& pattern) const {
    auto each = std::ranges::upper_bound(older_, number, {}, &Posting::number);
    while (each != older_.end() && !news_protocol::matches(pattern, each->subject)) ++each;
    return each == older_.end() ? board_.next_after(number, pattern) : &*each;
  }

  /// Counts the postings after `number`, of any subject, that are no longer available.
  std::uint64_t dropped_after(std::uint64_t number) const {
    return board_.dropped_after(number + older_.size());
  }

 private:
  NewsBoard& board_;
  std::deque<Posting> older_;  ///< The postings directly before the board's, without gaps.
  std::size_t bytes_ = 0;
};

}  // namespace cohort::tools
