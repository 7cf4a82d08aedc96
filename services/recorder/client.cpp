#include <algorithm>
#include <iterator>
#include <ranges>

#include "platform/tools/group_rpc.h"
#include "services/recorder/api.h"

namespace cohort::services::recorder {

namespace {

task::Task<Result<client::Message>> ask_one(client::Process& process, ProcessId member,
                                            client::Message question) {
  client::Destinations to;
  to.processes.push_back(member);
  const auto replies =
      co_await tools::call(process, std::move(to), kReadEntry, std::move(question));
  if (!replies) co_return std::unexpected(replies.error());
  const client::Message& answer = replies->front().message;
  if (answer.has("error")) co_return make_error(Errc::kRefused, answer.text("error"));
  co_return answer;
}

}  // namespace

Result<Entry> entry_of(const client::Message& message) {
  Result<Entry> entry = wire::from_message<Entry>(message);
  const bool is_one = entry && entry->number != 0 && !entry->subject.empty();
  if (!is_one) return make_error(Errc::kMalformed, "invalid record entry");
  return entry;
}

task::Task<Result<client::Message>> ask_untyped(client::Process& process, ProcessId member,
                                                client::Message question) {
  if (member.valid()) co_return co_await ask_one(process, member, std::move(question));
  const Result<client::GroupView> view = co_await operators::find_service(process, kGroup);
  if (!view) co_return std::unexpected(view.error());
  std::vector<ProcessId> members = view->members;
  const SiteId here = process.id().site();
  const auto at_home = std::ranges::find(members, here, &ProcessId::site);
  if (at_home != members.end()) std::rotate(members.begin(), at_home, at_home + 1);
  Result<client::Message> answer =
      make_error(Errc::kNoReplyPossible, "no recorder member responded");
  for (const ProcessId one : members) {
    answer = co_await ask_one(process, one, question);
    const bool is_last_word =
        answer ? !answer->flag("behind") : answer.error().code == Errc::kRefused;
    if (is_last_word) co_return answer;
  }
  if (answer)
    co_return make_error(
        Errc::kNotServing,
        "the recorder is starting: all members are still fetching entries that they "
        "missed; try again in a moment");
  co_return answer;
}

task::Task<Result<std::vector<Entry>>> read_entries(client::Process& process, ListingQuery question,
                                                    std::int64_t most) {
  std::vector<Entry> newest_first;
  bool more = true;
  while (more && std::ssize(newest_first) < most) {
    question.limit = most - std::ssize(newest_first);
    Result<Entries> page = co_await ask(process, question);
    if (!page) co_return std::unexpected(page.error());
    std::ranges::move(page->entries | std::views::reverse, std::back_inserter(newest_first));
    // A member that does not move on must not make this loop for ever.
    more =
        page->more && page->before > 0 && (question.before == 0 || page->before < question.before);
    question.before = page->before;
  }
  std::ranges::reverse(newest_first);
  co_return newest_first;
}

}  // namespace cohort::services::recorder
