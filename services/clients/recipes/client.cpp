#include <fmt/format.h>

#include "platform/tools/group_rpc.h"
#include "services/clients/authorization/seal.h"
#include "services/clients/recipes/api.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::recipes {

namespace {

using Replies = Result<std::vector<tools::Reply>>;

/// Timeout for recipe body transfers, long enough for several megabytes on a slow network.
constexpr Duration kBodyTimeout = seconds(60);

task::Task<Replies> ask_members(client::Process& process, client::Message question,
                                std::uint32_t wanted) {
  const Result<client::GroupView> view = co_await process.look_up(kStorageGroup);
  if (!view) co_return std::unexpected(view.error());
  client::Destinations to;
  to.groups.push_back(view->group);
  tools::CallOptions options;
  options.want = wanted;
  // Use total ordering so that the recipe body arrives after the approval command.
  options.order = client::Order::kTotal;
  options.timeout = kBodyTimeout;
  co_return co_await tools::call(process, std::move(to), kBodyEntry, std::move(question), options);
}

}  // namespace

Result<dispatch::BodyFacts> facts_of(std::string_view body) {
  const Result<stations::BodyContent> content = stations::content_of(body);
  if (!content) return std::unexpected(content.error());
  if (content->bytes.size() > dispatch::limits::kBodyBytes) {
    return make_error(Errc::kLimit,
                      fmt::format("the recipe body is too large: {} bytes (maximum {})",
                                  content->bytes.size(), dispatch::limits::kBodyBytes));
  }
  return dispatch::BodyFacts{content->format, content->bytes.size(),
                             operators::to_hex(operators::sha256(content->bytes))};
}

task::Task<Result<std::string>> read_body(client::Process& process, std::string sha256) {
  client::Message question;
  question.set("sha256", sha256);
  const Replies replies = co_await ask_members(process, std::move(question), 1);
  if (!replies) co_return std::unexpected(replies.error());
  std::string body = replies->front().message.text("body");
  const Result<dispatch::BodyFacts> facts = facts_of(body);
  if (facts && facts->sha256 == sha256) co_return body;
  co_return make_error(Errc::kCorrupt, "the stored recipe body does not match the approved digest");
}

task::Task<Result<void>> keep_body(client::Process& process, std::string body) {
  client::Message given;
  given.set("keep", body);
  const Replies replies = co_await ask_members(process, std::move(given), tools::kAll);
  if (!replies) co_return std::unexpected(replies.error());
  for (const tools::Reply& reply : *replies) {
    if (!reply.message.flag("ok")) {
      co_return make_error(Errc::kRefused, fmt::format("site {}: {}", reply.from.site().value,
                                                       reply.message.text("error")));
    }
  }
  co_return Result<void>{};
}

}  // namespace cohort::services::recipes
