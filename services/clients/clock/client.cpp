#include <algorithm>
#include <utility>

#include "platform/tools/group_rpc.h"
#include "services/clients/clock/api.h"
#include "services/clients/operators/question.h"

namespace cohort::services::clock {

task::Task<Result<std::vector<SiteClock>>> ask_all(client::Process& process) {
  const Result<client::GroupView> view = co_await operators::find_service(process, kGroup);
  if (!view) co_return std::unexpected(view.error());
  client::Destinations to;
  to.groups.push_back(view->group);
  tools::CallOptions options;
  options.want = tools::kAll;
  client::Message question;
  const auto replies = co_await tools::call(process, to, kStateEntry, std::move(question), options);
  if (!replies) co_return std::unexpected(replies.error());
  std::vector<SiteClock> sites;
  for (const tools::Reply& reply : *replies) {
    Result<SiteClock> site = wire::from_message<SiteClock>(reply.message);
    if (!site) co_return std::unexpected(site.error());
    sites.push_back(std::move(*site));
  }
  std::ranges::sort(sites, {}, &SiteClock::site);
  co_return sites;
}

}  // namespace cohort::services::clock
