#include "services/running/news/service.h"

#include "services/catalog/failure_story.h"

#include <utility>

namespace cohort::services::news {

NewsService::NewsService(client::Process& process, MemberOptions options)
    : desk_(process, options.log),
      member_(process, std::move(options), {tools::domain_of("news board", desk_)}) {}

task::Task<Result<void>> NewsService::start() {
  const Result<GroupId> joined = co_await member_.join();
  if (!joined) co_return std::unexpected(joined.error());
  sites_ =
      member_.process().on_sites([this](const wire::Sites& change) { post_departures(change); });
  co_return Result<void>{};
}

void NewsService::post_departures(const wire::Sites& change) {
  if (!member_.oldest()) return;
  for (const auto& [life, reason] : change.departed) {
    client::Message body;
    body.set("site", int{life.site.value}).set("reason", reason);
    member_.post(catalog::kSiteDeparted, std::move(body));
  }
}

}  // namespace cohort::services::news
