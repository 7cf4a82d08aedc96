#include <algorithm>
#include <iterator>
#include <ranges>

#include "platform/base/feature_table.h"
#include "platform/tools/group_rpc.h"
#include "platform/tools/plant_level.h"
#include "services/catalog/causes.h"
#include "services/clients/authorization/limits.h"
#include "services/clients/operators/service_call.h"
#include "services/clients/recorder/api.h"
#include "services/clients/recorder/limits.h"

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
  if (answer.flag("behind")) {
    co_return make_error(Errc::kNotServing,
                         "the recorder is starting: it is still fetching entries that it missed; "
                         "try again in a moment");
  }
  if (!answer.has("error")) co_return answer;
  const std::string_view expired = catalog::cause::kRecordExpired;
  co_return make_error(Errc::kRefused, answer.text("error"),
                       answer.text("cause") == expired ? expired : std::string_view());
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
    if (answer || answer.error().code == Errc::kRefused) break;
  }
  co_return answer;
}

task::Task<Result<Entries>> read_listing(client::Process& process, ListingQuery question,
                                         std::int64_t max, ProcessId member) {
  Entries all;
  all.more = true;
  while (all.more && std::ssize(all.entries) < max) {
    question.limit = max - std::ssize(all.entries);
    Result<Entries> page = co_await ask(process, question, member);
    if (!page) co_return std::unexpected(page.error());
    std::ranges::move(page->entries | std::views::reverse, std::back_inserter(all.entries));
    // A member whose cursor does not advance must not cause an endless loop.
    all.more =
        page->more && page->before > 0 && (question.before == 0 || page->before < question.before);
    all.before = question.before = page->before;
    all.expired_before = page->expired_before;
  }
  std::ranges::reverse(all.entries);
  co_return all;
}

task::Task<Result<std::vector<Entry>>> read_entries(client::Process& process, ListingQuery question,
                                                    std::int64_t max) {
  Result<Entries> all = co_await read_listing(process, std::move(question), max);
  if (!all) co_return std::unexpected(all.error());
  co_return std::move(all->entries);
}

task::Task<Result<std::vector<ChapterName>>> read_chapters(client::Process& process,
                                                           ProcessId member) {
  std::vector<ChapterName> names;
  ChaptersQuery query{.limit = limits::kAnswerChapters};
  while (true) {
    const Result<Chapters> page = co_await ask(process, query, member);
    if (!page) co_return std::unexpected(page.error());
    names.insert(names.end(), page->chapters.begin(), page->chapters.end());
    if (!page->more || names.empty() || names.back().first <= query.after) co_return names;
    query.after = names.back().first;
  }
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
