/// Brings news into a service's replicated state, each item once, through its oldest member. The
/// others keep what they have received, so that no item is lost when the oldest dies.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "platform/tools/news.h"
#include "services/running/member/service_member.h"

namespace cohort::services {

class NewsFollower {
 public:
  struct Options {
    std::string pattern = "*";
    std::uint32_t back_issues = 0;  ///< what a member that starts looks at again
    std::function<bool(const tools::NewsItem&)> wants;
    /// Gives one item to all members, by an ordered update that ignores an item which it has had
    /// already. False: it is tried again.
    std::function<task::Task<bool>(tools::NewsItem)> hand_in;
    /// Or the oldest of those that wait, at most kTogether, in their order.
    std::function<task::Task<bool>(std::vector<tools::NewsItem>)> hand_in_all = nullptr;
    /// True to start with all postings that the news service still has.
    bool reads_backlog = false;
  };
  static constexpr std::size_t kTogether = 100;
  /// Requires: the member outlives the follower.
  NewsFollower(ServiceMember& member, Options options);
  ~NewsFollower();

  /// After the member's join. Returns once the news service is there. Errors: those of
  /// tools::NewsSubscription::enrol.
  task::Task<Result<void>> start();
  /// Another member may be the oldest now.
  void on_view();

 private:
  struct Parts;
  std::shared_ptr<Parts> parts_;
};

}  // namespace cohort::services
