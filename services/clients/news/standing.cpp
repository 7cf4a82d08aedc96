#include "services/clients/news/standing.h"

#include <utility>

#include "platform/tools/group_rpc.h"
#include "platform/wire/history.h"
#include "platform/wire/message_fields.h"

namespace cohort::services::news {

namespace {

constexpr Duration kStandingTimeout = seconds(5);

struct Postings {
  std::vector<Standing> postings = {};
  static void fields(auto& io, auto& x) { io("postings", x.postings); }
};

}  // namespace

client::Message statement_of(ProcessId member, bool is_oldest, const std::vector<Standing>& all,
                             const client::Message& question) {
  client::Message answer = wire::to_message(Postings{all});
  const std::uint64_t digest = wire::history_digest(answer.encode());
  const std::string name = to_string(member);
  const bool is_known =
      question.has(name) && question.integer(name) == static_cast<std::int64_t>(digest);
  if (is_known) answer = {};
  return answer.set("digest", digest).set("oldest", is_oldest);
}

task::Task<Result<std::map<ProcessId, Statement>>> ask_standing(
    client::Process& process, std::string service, std::map<ProcessId, Statement> known) {
  const Result<client::GroupView> view = co_await process.look_up(std::move(service));
  if (!view) co_return std::unexpected(view.error());
  client::Message question;
  for (const auto& [member, statement] : known) question.set(to_string(member), statement.digest);
  client::Destinations to;
  to.groups.push_back(view->group);
  tools::CallOptions options;
  options.want = tools::kAll;
  options.timeout = kStandingTimeout;
  const auto replies =
      co_await tools::call(process, std::move(to), kStandingEntry, std::move(question), options);
  if (!replies) co_return std::unexpected(replies.error());
  std::map<ProcessId, Statement> statements;
  for (const tools::Reply& reply : *replies) {
    Statement& statement = statements[reply.from];
    if (reply.message.has("postings")) {
      auto decoded = wire::from_message<Postings>(reply.message);
      if (!decoded) co_return std::unexpected(decoded.error());
      statement.standing = std::move(decoded->postings);
    } else {
      statement = std::move(known[reply.from]);
    }
    statement.digest = static_cast<std::uint64_t>(reply.message.integer("digest"));
    statement.is_oldest = reply.message.flag("oldest");
  }
  co_return statements;
}

}  // namespace cohort::services::news
