#include "platform/tools/group_rpc.h"
#include "platform/tools/news.h"
#include "platform/tools/news_protocol.h"
#include "services/clients/news/api.h"
#include "services/clients/operators/question.h"

namespace cohort::services::news {

namespace {

struct Page {
  std::vector<Item> items;
  std::int64_t next_offset = 0;  ///< Offset of the next page; zero on the last page.
  static void fields(auto& io, auto& x) { io("items", x.items), io("next_offset", x.next_offset); }
};

}  // namespace

task::Task<Result<std::vector<Item>>> read(client::Process& process, std::string pattern,
                                           std::int64_t last) {
  const auto view = co_await operators::find_service(process, tools::kNewsGroup);
  if (!view) co_return std::unexpected(view.error());
  client::Destinations to;
  to.groups.push_back(view->group);
  std::vector<Item> items;
  std::int64_t offset = 0;
  while (true) {
    client::Message question;
    question.set("pattern", pattern).set("last", last).set("offset", offset);
    const auto replies =
        co_await tools::call(process, to, tools::news_protocol::kReadEntry, question);
    if (!replies) co_return std::unexpected(replies.error());
    const Result<Page> page = wire::from_message<Page>(replies->front().message);
    if (!page) co_return std::unexpected(page.error());
    items.insert(items.end(), page->items.begin(), page->items.end());
    // Stop if the offset does not advance, to rule out an endless loop.
    if (page->next_offset <= offset) co_return items;
    offset = page->next_offset;
  }
}

}  // namespace cohort::services::news
