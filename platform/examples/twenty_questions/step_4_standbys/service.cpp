// Twenty questions, step 4: a standby member replaces a failed one at once.
#include <fstream>

#include "platform/client/adapters/service_main.h"
#include "platform/tools/group_rpc.h"
#include "platform/tools/state_transfer.h"
#include "protocol.h"
#include "services/clients/remote_execution/api.h"
#include "table.h"

using namespace cohort;

namespace twenty {

class Service {
 public:
  explicit Service(client::Host& host)
      : host_(host), transfer_(host.process(), {tools::domain_of("table", table_)}) {
    host.process().bind_update(kQueryEntry, {},
                               [this](const client::Delivery& request) { return answer(request); });
  }

  task::Task<Result<client::GroupView>> start() {
    std::ifstream file(host_.plant().path.parent_path() / "cars.txt");
    const Result<void> read = table_.read(file);
    if (!read) co_return std::unexpected(read.error());
    const auto joined = co_await transfer_.join(kGroup, true);
    if (joined) host_.scheduler().spawn(keep_members(joined->group));
    co_return joined;
  }

 private:
  task::Task<void> keep_members(GroupId group) {
    while (const client::GroupView* view = host_.process().view_of(group)) {
      const bool oldest = rank(*view) == 0;
      if (oldest && view->members.size() < kMembers + kStandbys) co_await start_member(*view);
      co_await host_.scheduler().sleep_for(seconds(1));
    }
  }

  /// Starts a member at the first site that has none and can run one.
  task::Task<void> start_member(client::GroupView view) {
    const client::SiteView sites = host_.process().sites();
    for (const SiteLife site : sites.members) {
      const auto is_there = [site](ProcessId member) { return member.life() == site; };
      if (std::ranges::any_of(view.members, is_there)) continue;
      const auto started =
          co_await services::remote_execution::restart(host_.process(), site.site, kGroup);
      if (started && !started->stopped) co_return;
    }
  }

  /// This member's rank by age. All members see the same view when they handle a request.
  std::size_t rank(const client::GroupView& view) const {
    const auto self = std::ranges::find(view.members, host_.process().id());
    return static_cast<std::size_t>(self - view.members.begin());
  }

  /// Member M answers for each column C with C modulo kMembers = M; if the query begins with *, for
  /// the rows with such numbers.
  std::optional<client::Message> answer(const client::Delivery& request) {
    const std::string text = request.message.text("query");
    const bool horizontal = text.starts_with('*');
    const Result<Query> query = table_.parse(text.substr(horizontal ? 1 : 0));
    if (!query) return tools::refuse(host_.process(), request, query.error().text);
    const std::size_t member = rank(request.view);
    const bool mine = horizontal ? member < kMembers : member == query->column % kMembers;
    if (!mine) return tools::decline(host_.process(), request);
    client::Message reply;
    reply.set("answer",
              horizontal ? table_.answer(*query, member, kMembers) : table_.answer(*query));
    return reply;
  }

  client::Host& host_;
  Table table_;
  tools::StateTransfer transfer_;
};

}  // namespace twenty

int main(int argc, char** argv) {
  return client::run_service<twenty::Service>(
      argc, argv, {.program = "twenty", .description = "Answers questions about a table of cars."});
}
