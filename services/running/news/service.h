/// One member of the news service (paper section 3.9): the plant's news desk (platform/tools) as a
/// program that is kept running.
#pragma once

#include "platform/client/process.h"
#include "platform/tools/news_desk.h"
#include "services/running/member/service_member.h"

namespace cohort::services::news {

class NewsService {
 public:
  /// Requires: before process.connect(); `process` outlives the service.
  NewsService(client::Process& process, MemberOptions options);

  /// Joins the group with the board's state. Errors: those of ServiceMember::join.
  task::Task<Result<void>> start();

  const tools::NewsBoard& board() const { return desk_.board(); }

 private:
  /// Posts why each site has left, if this member is the oldest.
  void post_departures(const wire::Sites& change);

  tools::NewsDesk desk_;
  ServiceMember member_;
  client::Process::Subscription sites_;
};

}  // namespace cohort::services::news
