#include "services/running/news/service.h"

#include <utility>

namespace cohort::services::news {

NewsService::NewsService(client::Process& process, MemberOptions options)
    : desk_(process, options.log),
      member_(process, std::move(options), {tools::domain_of("news board", desk_)}) {}

task::Task<Result<void>> NewsService::start() {
  const Result<GroupId> joined = co_await member_.join();
  if (!joined) co_return std::unexpected(joined.error());
  co_return Result<void>{};
}

}  // namespace cohort::services::news
