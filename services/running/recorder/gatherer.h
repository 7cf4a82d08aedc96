/// The duty of the oldest member of the recorder: follows the news and the site views, and hands
/// them in as durable updates; if a part is unknown, it asks the services to post it.
///
/// When the oldest dies, the next one asks the news for what they keep and hands in what is not in
/// the record yet.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <string>
#include <vector>

#include "platform/client/process.h"
#include "platform/task/event.h"
#include "platform/tools/news.h"
#include "platform/tools/replicated_data.h"
#include "services/clients/authorization/seal.h"
#include "services/running/member/service_member.h"
#include "services/running/recorder/record_state.h"

namespace cohort::services::recorder {

/// An update (api.h, kUpdateEntry): {taken_ns, clock_factor, group (of the news), renumbered
/// (the group's numbers may have been given before), may_go_back (the record's time, if the clock
/// was set back; from level 2 on), items: {kind, ...}..}.
///   news {number, subject, posted_ns, body}
///   sites {view, posted_ns, body}
///   services {posted_ns, body}
inline constexpr const char* kNewsItem = "news";
inline constexpr const char* kSitesItem = "sites";
inline constexpr const char* kServicesItem = "services";

class Gatherer {
 public:
  struct Options {
    double clock_factor = 1;
    std::vector<std::string> services;  ///< whose views are looked up
  };
  /// Requires: all outlive the gatherer.
  Gatherer(ServiceMember& member, const RecordState& state, tools::ReplicatedData& changes,
           Options options);

  /// Once this process is a member.
  void start();
  /// The group's view has changed.
  void look() { moved_.pulse(); }

 private:
  struct Waiting {
    client::Message item;
    std::uint64_t news_service = 0;  ///< counts those that this member has seen; 0: no news
  };
  task::Task<void> hand_in_all();
  task::Task<bool> hand_in_some();
  task::Task<void> ask_for_the_unknown();
  task::Task<void> ask_to_tell(std::string service, std::uint8_t entry, tools::UpdateMode mode);
  void subscribe();
  task::Task<void> enrol();
  task::Task<client::Message::List> look_up_services();
  void take(const tools::NewsItem& news);
  void take(const client::SiteView& view, const std::vector<SiteLife>& joined,
            const std::vector<std::pair<SiteLife, std::string>>& departed);
  void wait_in_line(Waiting waiting);
  /// What others have handed in, or will.
  void forget();

  ServiceMember& member_;
  const RecordState& state_;
  tools::ReplicatedData& changes_;
  Options options_;
  operators::Seal seal_;  ///< says that one of the plant's services asks
  task::Event moved_;
  std::deque<Waiting> waiting_;
  client::Process::Subscription sites_;
  std::unique_ptr<tools::NewsSubscription> subscription_;
  std::uint64_t last_number_ = 0;    ///< of the news, as they came
  std::uint64_t news_service_ = 1;   ///< the one that last_number_ is of
  std::uint64_t known_service_ = 0;  ///< the one that group_ is of
  GroupId group_;
  bool renumbered_ = false;
};

}  // namespace cohort::services::recorder
