#include <algorithm>
#include <iterator>
#include <ranges>

#include "platform/base/feature_table.h"
#include "platform/tools/group_rpc.h"
#include "platform/tools/plant_level.h"
#include "services/gate/limits.h"
#include "services/gate/service_call.h"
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

Result<void> validate_note(const ShiftNote& note, std::uint32_t level) {
  if (!FeatureSet(level).has(feature::kHandoverNotes)) {
    return make_error(Errc::kRefused,
                      "handover notes require version 0.3 on every host; finish the upgrade first");
  }
  const auto is_blank = [](const std::string& text) {
    return text.find_first_not_of(" \t\r\n") == std::string::npos;
  };
  if (is_blank(note.text)) return make_error(Errc::kInvalidArgument, "the note is empty");
  if (is_blank(note.who)) return make_error(Errc::kInvalidArgument, "the signer's name is empty");
  Result<void> valid = operators::check_characters("the note", note.text, kMaxNoteCharacters);
  if (valid) valid = operators::check_length("the note", note.text, 4 * kMaxNoteCharacters);
  if (valid) valid = operators::check_length("the name", note.who, operators::limits::kNameBytes);
  return valid;
}

task::Task<Result<client::Message>> sign_note(client::Process& process, ShiftNote note,
                                              operators::Person person) {
  const std::uint32_t level = co_await tools::plant_level(process);
  if (const auto valid = validate_note(note, level); !valid)
    co_return std::unexpected(valid.error());
  client::Message change = wire::to_message(note);
  change.set("command", "sign-note");
  auto audited = co_await operators::command(process, kGroup, change, std::move(person));
  if (audited) co_return std::move(*audited);
  const Result<client::GroupView> view = co_await operators::find_service(process, kGroup);
  if (!view) co_return std::unexpected(view.error());
  client::Destinations to;
  to.groups.push_back(view->group);
  const auto replies = co_await tools::call(process, std::move(to), kNoteEntry, std::move(change));
  if (!replies) co_return make_error(Errc::kOutcomeUnknown, replies.error().text);
  const client::Message& reply = replies->front().message;
  if (!reply.flag("ok")) co_return std::unexpected(operators::refusal_of(reply));
  co_return reply;
}

}  // namespace cohort::services::recorder
