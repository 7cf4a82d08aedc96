#include "services/running/recorder/service.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "platform/base/instrument.h"
#include "platform/tools/group_rpc.h"
#include "services/clients/recorder/api.h"
#include "services/clients/recorder/limits.h"
#include "services/running/recorder/note_intake.h"
#include "services/running/recorder/record_files.h"

namespace cohort::services::recorder {

namespace {

constexpr Duration kFetchPause = millis(200);

std::uint64_t unsigned_of(const client::Message& message, std::string_view field) {
  return static_cast<std::uint64_t>(std::max<std::int64_t>(0, message.integer(field)));
}

}  // namespace

RecorderService::RecorderService(client::Process& process, Options options, Shelf& shelf)
    : options_(std::move(options)),
      files_(
          shelf, [this](std::string_view text) { member_.log(text); },
          [this](const Error& error) {
            member_.log("cannot write the record to disk: " + error.text);
            if (options_.on_failure) options_.on_failure(error);
          }),
      keeper_(shelf, files_, options_.retention,
              [this](std::string_view text) { member_.log(text); }),
      changes_(process,
               {.update_entry = kUpdateEntry,
                .mode = tools::UpdateMode::kDurable,
                .apply = [this](const client::Delivery& change) { return apply(change); }}),
      logged_(process, logged()),
      member_(process, options_.member, logged_),
      gatherer_(member_, state_, changes_, {options_.clock_factor, options_.services}),
      upkeep_(member_, state_, files_, keeper_) {
  process.bind_task(kReadEntry, {},
                    [this](client::Delivery request) { return answer(std::move(request)); });
  process.bind_task(kNoteEntry, {}, [this](client::Delivery request) {
    return accept_note(member_, changes_, options_.clock_factor, std::move(request));
  });
  take_from_members_only(process, kUpdateEntry);
  member_.on_view = [this](const client::ViewChange&) { gatherer_.look(); };
}

tools::LoggedGroup::Options RecorderService::logged() {
  tools::Domain domain;
  domain.name = "record";
  domain.encode = [this] { return state_.encode(); };
  domain.decode = [this](ByteView bytes) -> Result<void> {
    Result<RecordState> state = RecordState::decode(bytes);
    if (!state) return std::unexpected(state.error());
    state_ = std::move(*state);
    base_ = state_;
    waiting_.clear();
    return {};
  };
  tools::LoggedGroup::Options options;
  options.logged.push_back(std::move(domain));
  options.entries = {kUpdateEntry};
  return options;
}

task::Task<Result<void>> RecorderService::start() {
  files_.load();
  keeper_.load();
  const Result<GroupId> joined = co_await member_.join();
  if (!joined) co_return std::unexpected(joined.error());
  changes_.attach(*joined);
  member_.process().scheduler().spawn(catch_up());
  gatherer_.start();
  co_return Result<void>{};
}

// ---- the record

client::Message RecorderService::apply(const client::Delivery& delivery) {
  files_.commit_together([&] { apply_items(delivery.message); });
  keeper_.poll();
  return {};
}

void RecorderService::apply_items(const client::Message& change) {
  if (change.flag("renumbered")) state_.forget_news();
  for (const client::Message& item : change.list_ref("items")) {
    const std::string kind = item.text("kind");
    if (kind == kNewsItem) apply_news(change, item);
    if (kind == kServicesItem) add(kServicesSnapshot, change, item);
    if (kind == kNoteItem &&
        (state_.register_note(item.text("id")) || COHORT_MUTANT("note_recorded_by_each_member"))) {
      add(kShiftNote, change, item);
    }
    if (kind != kSitesItem) continue;
    const auto missed = state_.take_site_view(unsigned_of(item, "view"));
    if (missed && *missed > 0) add_hole(change, item, "site views came and went", *missed);
    if (missed) add(kSiteView, change, item);
  }
}

void RecorderService::apply_news(const client::Message& change, const client::Message& item) {
  const GroupId group = change.group("group");
  const bool is_new = state_.is_new_news_service(group);
  const auto missed = state_.take_news(group, unsigned_of(item, "number"));
  if (!missed) return;
  if (is_new) {
    add_hole(change, item, "all members of news had failed; what only they had is lost", *missed);
  } else if (*missed > 0) {
    add_hole(change, item, "the news did not keep these postings long enough", *missed);
  }
  add(item.text("subject"), change, item);
}

void RecorderService::add_hole(const client::Message& change, const client::Message& item,
                               std::string_view reason, std::uint64_t missed) {
  client::Message body;
  body.set("reason", reason);
  if (missed > 0) body.set("missed", missed);
  client::Message hole;
  hole.set("posted_ns", item.integer("posted_ns")).set("body", std::move(body));
  add(kHole, change, hole);
}

void RecorderService::add(std::string subject, const client::Message& change,
                          const client::Message& item) {
  WallTime taken{change.integer("taken_ns")};
  if (!change.flag("may_go_back")) taken = std::max(taken, state_.moment().at());
  const double factor = change.real("clock_factor", 1);
  if (state_.was_ahead(taken)) {
    client::Message body;
    body.set("reason", "the entries before are dated ahead of the clock");
    body.set("ahead_ns", state_.moment().at().ns - taken.ns);
    keep(state_.add(kClockSet, std::move(body), taken, taken, factor));
  }
  keep(state_.add(std::move(subject), item.message("body"), WallTime{item.integer("posted_ns")},
                  taken, factor));
}

void RecorderService::keep(const Added& added) {
  if (!is_behind_) return write(added);
  waiting_.push_back(added);
  if (waiting_.size() < limits::kWaitingEntries) return;
  waiting_.clear();  // the others have these too
  base_ = state_;
}

void RecorderService::write(const Added& added) {
  if (added.chapter) files_.begin(*added.chapter);
  if (added.entry.number == files_.last() + 1) files_.add(added.entry);
}

task::Task<void> RecorderService::answer(client::Delivery request) {
  client::Process& process = member_.process();
  const std::string question = request.message.text("question");
  client::Message answer;
  if (is_behind() && (question == ListingQuery::kQuestion ||
                      question == PointInTimeQuery::kQuestion || request.message.flag("current"))) {
    answer.set("behind", true);
  } else if (question == UsageQuery::kQuestion) {
    answer = wire::to_message(keeper_.usage());
  } else {
    answer = answer_from(files_, request.message);
    // This member's entries have not been compared with the group's yet.
    if (is_behind_ && question == FetchQuery::kQuestion) answer.erase("digest");
  }
  const Result<void> sent = tools::reply(process, request, answer);
  if (!sent) member_.log(fmt::format("reply not sent: {}", sent.error().text));
  co_return;
}

// ---- after the join

task::Task<void> RecorderService::catch_up() {
  client::Process& process = member_.process();
  files_.cut_after(base_.last());
  const bool is_new = files_.last() == 0;
  co_await upkeep_.tick();
  const bool is_alone = options_.member.sites.size() == 1;  // No member can come to help.
  const MonotonicTime begin = process.scheduler().now();
  while (!process.closed() && (files_.last() < base_.last() || files_.digest() != base_.digest())) {
    const bool is_late = is_alone || process.scheduler().now() - begin > limits::kFetchPatience;
    const bool has_changed = co_await fetch(is_late);
    keeper_.poll();
    if (has_changed) continue;
    if (is_late || files_.last() == base_.last()) break;
    co_await process.scheduler().sleep_for(kFetchPause);
  }
  if (process.closed()) co_return;
  const bool had_chapters = !files_.chapters().empty();
  if (files_.last() < base_.last() && options_.on_loss) {
    options_.on_loss(had_chapters ? files_.chapters().back().name.from : WallTime(),
                     base_.to_item().at);
  }
  if (files_.last() < base_.last() || files_.digest() != base_.digest()) {
    files_.begin(base_.to_item());
  }
  if (options_.on_loss && keeper_.notice_lost_chapters() && had_chapters) {
    options_.on_loss(WallTime(), files_.horizon());
  }
  for (const Added& added : waiting_) write(added);
  waiting_.clear();
  is_behind_ = false;
  base_ = RecordState();
  member_.log(fmt::format("caught up to entry {}", files_.last()));
  keeper_.poll();
  co_await upkeep_.run(is_new);
}

task::Task<bool> RecorderService::fetch(bool is_late) {
  client::Process& process = member_.process();
  const std::vector<ProcessId> members = member_.view().members;
  for (const ProcessId member : members) {
    if (member == process.id()) continue;
    // A member that is still catching up may have the same wrong entries.
    const FetchQuery query{
        .after = files_.last(), .current = has_diverged_ && !is_late, .joined_after = base_.last()};
    const Result<Fetched> answer = co_await ask(process, query, member);
    if (!answer) continue;
    if (!is_late && files_.last() > 0 && answer->digest && *answer->digest != files_.digest()) {
      has_diverged_ = true;
      files_.discard_newest("the other members recorded different entries while this one was away");
      co_return true;
    }
    if (take_items(answer->items, is_late || files_.last() == 0)) co_return true;
  }
  co_return false;
}

bool RecorderService::take_items(const std::vector<Bytes>& items, bool over_a_hole) {
  const std::uint64_t before = files_.last();
  files_.commit_together([&] {
    for (const Bytes& bytes : items) {
      const Result<RecordState> state = RecordState::decode(bytes);
      if (state) {
        const bool follows = state->last() == files_.last();
        const bool is_ahead = state->last() > files_.last() && state->last() <= base_.last();
        if (follows || (is_ahead && over_a_hole)) files_.begin(state->to_item());
      } else if (number_of(bytes) == files_.last() + 1 && files_.last() < base_.last()) {
        files_.add({number_of(bytes), {}, bytes});
      }
    }
  });
  return files_.last() > before;
}

}  // namespace cohort::services::recorder
