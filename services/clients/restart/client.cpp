#include <fmt/format.h>

#include "platform/tools/group_rpc.h"
#include "services/clients/operators/question.h"
#include "services/clients/restart/api.h"

namespace cohort::services::restart {

namespace {

Result<ProcessId> member_at(const client::GroupView& view, SiteId site) {
  std::string present;
  for (const ProcessId member : view.members) {
    if (member.site() == site) return member;
    present += fmt::format("{}{}", present.empty() ? "" : ", ", member.site().value);
  }
  return make_error(Errc::kInvalidArgument,
                    fmt::format("remote execution is not running at site {}; it runs at site {}",
                                site.value, present.empty() ? "none" : present));
}

}  // namespace

task::Task<Result<client::Message>> ask_member_at(client::Process& process, SiteId site,
                                                  std::uint8_t entry, client::Message question,
                                                  Duration within) {
  const Result<client::GroupView> view = co_await operators::find_service(process, kGroup);
  if (!view) co_return std::unexpected(view.error());
  const Result<ProcessId> member = member_at(*view, site);
  if (!member) co_return std::unexpected(member.error());
  client::Destinations to;
  to.processes.push_back(*member);
  tools::CallOptions options;
  options.timeout = within;
  Result<std::vector<tools::Reply>> replies =
      co_await tools::call(process, std::move(to), entry, std::move(question), options);
  if (!replies) co_return std::unexpected(replies.error());
  co_return std::move(replies->front().message);
}

task::Task<Result<Started>> restart(client::Process& process, SiteId site, std::string service) {
  const StartRequest request{std::move(service), true};
  return ask_at<Started>(process, site, kStartEntry, wire::to_message(request));
}

}  // namespace cohort::services::restart
