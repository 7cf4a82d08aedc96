/// News (paper section 3.9), for subscribers and posters. Subjects are dotted names. In a pattern,
/// "*" stands for any word, and at the end for one or more words: "lot.*", "*.held", "*". The
/// service keeps back issues. Members of the service use news_desk.h.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "platform/client/process.h"

namespace cohort::tools {

inline constexpr const char* kNewsGroup = "news";
/// Posted by the tool itself once there is room again: {postings (that its poster has lost), last
/// (the subject of the last one)}
inline constexpr const char* kNewsLost = "news.lost";

struct NewsItem {
  std::uint64_t number = 0;  ///< from 1, in the order of posting in the plant
  WallTime posted;           ///< by the poster's clock, for people
  ProcessId poster;
  std::string subject;
  client::Message body;
  /// How many earlier postings, of any subject, the service dropped before it could send them,
  /// because this subscriber had fallen behind by more than the back issues. Nearly always 0.
  std::uint64_t missed = 0;
};

/// Makes the process use the news of another group than "news"; the members of that group have a
/// NewsDesk. Call it before any other use of news.
void use_news_of(client::Process& process, std::string group);

/// Posts to all subscribers of the subject, which receive postings in the same order (guarantee
/// W1). If the service is not running, the posting waits for it. Errors: kInvalidArgument
/// (subject), kLimit (the body is too long, or too many postings wait), kClosed. What is lost by
/// kLimit is counted, and posted as kNewsLost.
/// Blocks: never. Costs: 1 safe ABCAST to the service, which has all postings that wait.
Result<void> post_news(client::Process& process, std::string subject, client::Message body,
                       WallTime posted);

/// Returns the number of this process's postings that have not been multicast yet.
std::size_t queued_postings(client::Process& process);

/// Optional settings of a subscription. Members of releases 0.1 and 0.2 ignore them.
struct NewsOptions {
  /// True if postings may be delayed by up to 100 ms, so that one message carries several.
  bool is_batched = false;
  /// Number of the posting after which to start, instead of with the back issues. This reaches
  /// further back (platform/tools/news.md). Earlier back issues may still arrive after a failover.
  std::optional<std::uint64_t> after = std::nullopt;
  /// The service that assigned that number. Any other service starts with its oldest posting.
  GroupId group = {};
};

/// Receives each later posting that matches its pattern, once and in the order of posting, even if
/// members of the service fail (guarantee W1). With `back_issues` it first receives the last N
/// earlier ones. If all members have failed, it enrols with the next service and receives
/// everything that is posted there.
class NewsSubscription {
 public:
  NewsSubscription(client::Process& process, std::string pattern, std::uint32_t back_issues,
                   std::function<void(const NewsItem&)> on_item);
  NewsSubscription(client::Process& process, std::string pattern, std::uint32_t back_issues,
                   NewsOptions options, std::function<void(const NewsItem&)> on_item);
  ~NewsSubscription();
  /// Enrols, after waiting until the news service exists. Errors: kRefused (the pattern, or too
  /// many subscriptions), kClosed. Costs: 1 ABCAST, and a reply from each member.
  task::Task<Result<void>> enrol();
  /// The number of the last posting received; 0: none.
  std::uint64_t last() const;

 private:
  struct Parts;
  std::shared_ptr<Parts> parts_;
};

}  // namespace cohort::tools
