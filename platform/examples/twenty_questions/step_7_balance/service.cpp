// Twenty questions, step 7: members at busy sites get no work.
#include <fstream>

#include "platform/client/adapters/service_main.h"
#include "platform/tools/configuration.h"
#include "platform/tools/group_rpc.h"
#include "platform/tools/logged_group.h"
#include "platform/tools/replicated_data.h"
#include "protocol.h"
#include "services/clients/remote_execution/api.h"
#include "table.h"

using namespace cohort;

namespace twenty {

class Service {
 public:
  explicit Service(client::Host& host)
      : host_(host),
        data_(host.process(),
              {.update_entry = kUpdateEntry,
               .mode = tools::UpdateMode::kDurable,
               .apply = [this](const client::Delivery& request) { return update(request); }}),
        configuration_(host.process(), kConfigurationEntry),
        group_(host.process(), {.logged = {tools::domain_of("table", table_)},
                                .others = {tools::domain_of("configuration", configuration_)},
                                .entries = {kUpdateEntry}}) {
    host.process().bind_update(kQueryEntry, {client::Order::kTotal},
                               [this](const client::Delivery& request) { return answer(request); });
  }

  task::Task<Result<client::GroupView>> start() {
    std::ifstream file(host_.plant().path.parent_path() / "cars.txt");
    const Result<void> read = table_.read(file);
    if (!read) co_return std::unexpected(read.error());
    const auto joined = co_await group_.join(kGroup);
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

  /// This member's rank: by age, with the busy members last. All members see the same view when
  /// they handle a request.
  std::size_t rank(const client::GroupView& view) const {
    const auto busy = [this](ProcessId member) { return is_busy(member.site()); };
    std::vector<ProcessId> members;
    std::ranges::remove_copy_if(view.members, std::back_inserter(members), busy);
    std::ranges::copy_if(view.members, std::back_inserter(members), busy);
    const auto self = std::ranges::find(members, host_.process().id());
    return static_cast<std::size_t>(self - members.begin());
  }

  bool is_busy(SiteId site) const {
    const auto* item = configuration_.find("site " + std::to_string(site.value));
    return item != nullptr && item->value.flag("busy");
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

  /// All members apply the change between the same two queries, so no answer mixes old and new
  /// rows.
  std::optional<client::Message> update(const client::Delivery& request) {
    const Result<std::size_t> changed = table_.update(request.message.text("change"));
    if (!changed) return tools::refuse(host_.process(), request, changed.error().text);
    client::Message reply;
    reply.set("answer", std::to_string(*changed) + " changed");
    return reply;
  }

  client::Host& host_;
  Table table_;
  tools::ReplicatedData data_;
  tools::Configuration configuration_;
  tools::LoggedGroup group_;
};

}  // namespace twenty

int main(int argc, char** argv) {
  return client::run_service<twenty::Service>(
      argc, argv, {.program = "twenty", .description = "Answers questions about a table of cars."});
}
