#include "services/running/alarms/service.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "platform/wire/codec.h"
#include "services/catalog/causes.h"
#include "services/catalog/released_texts.h"
#include "services/clients/alarms/api.h"
#include "services/clients/alarms/legacy_sight.h"
#include "services/clients/news/api.h"

namespace cohort::services::alarms {

namespace {

constexpr std::uint32_t kBackIssues = 1000;   ///< what a member that starts looks at again
constexpr std::size_t kRowsBytes = 6 * 1024;  ///< of one posting, which has room for 8 KiB

/// From what the services' members say that holds: no member of the first release reads it.
constexpr const char* kFromStates = "states";
/// {change, announced}: logs a CausesChange without applying it. Sent from level 5.
constexpr const char* kAnnounce = "announce";
/// News of one update came within that time: their alarms get the time of the last.
constexpr std::int64_t kTogetherNs = 1'000'000'000;

AlarmRow describe(const std::string& name, const Alarm& alarm, WallTime now) {
  AlarmRow row{name, alarm.source, alarm.text, alarm.priority};
  row.state = to_string(state_of(alarm, now));
  row.facts =
      alarm.facts.kind.empty() ? catalog::released_alarm_facts(name, alarm.text) : alarm.facts;
  row.active = alarm.active;
  row.first = alarm.first;
  row.times = alarm.times;
  row.raised = alarm.raised;
  if (!alarm.active) row.cleared = alarm.cleared;
  row.acknowledged_by = alarm.acknowledged_by;
  if (alarm.is_shelved(now)) {
    row.shelved_until = alarm.shelved_until;
    row.shelved_by = alarm.shelved_by;
  }
  return row;
}

client::Message gone(const std::string& alarm) {
  return client::Message().set("alarm", alarm).set("state", "gone");
}

/// Both have the same alarms, in the same order.
client::Message::List changed_rows(const client::Message::List& before,
                                   const client::Message::List& after) {
  client::Message::List rows;
  for (std::size_t i = 0; i < after.size(); ++i) {
    if (after[i] != before[i]) rows.push_back(after[i]);
  }
  return rows;
}

/// Removes the change that came from `source`, which is kFromNews or kFromStates.
void discard_change(std::vector<CausesChange>& changes, std::string_view source) {
  std::erase_if(changes, [source](const CausesChange& each) { return each.change == source; });
}

/// Compares `seen` with the alarm in every UTC offset, because the clients of releases 0.1
/// and 0.2 give the alarm's time in their host's zone.
bool matches_in_any_zone(AlarmRow alarm, const std::string& seen) {
  const WallTime raised = alarm.raised;
  for (std::chrono::nanoseconds offset = std::chrono::hours(-12); offset <= std::chrono::hours(14);
       offset += std::chrono::minutes(15)) {
    if (__builtin_add_overflow(raised.ns, offset.count(), &alarm.raised.ns)) continue;
    if (sight_of(alarm) == seen) return true;
  }
  return false;
}

}  // namespace

AlarmService::AlarmService(client::Process& process, MemberOptions options, Minimums minimums)
    : minimums_(minimums),
      closed_(options.closed),
      seal_(operators::Seal::hashed(options.credentials)),
      changes_(process,
               {.update_entry = kUpdateEntry,
                .read_entry = kReadEntry,
                .mode = tools::UpdateMode::kDurable,
                .apply =
                    [this](const client::Delivery& delivery) {
                      return gate_.pass(delivery.message,
                                        [this](const client::Message& c) { return apply(c); });
                    },
                .read = [this](const client::Message&) { return wire::to_message(all()); }}),
      logged_(process, logged()),
      member_(process, std::move(options), logged_),
      states_(member_,
              {.table = &table_,
               .minimums = std::move(minimums),
               .hand_in =
                   [this](std::vector<Cause> causes) { return hand_in_states(std::move(causes)); },
               .has_unfinished_update = [this] { return is_announced(kFromStates); }}),
      news_(member_, {.pattern = "*",
                      .back_issues = kBackIssues,
                      .wants = [this](const tools::NewsItem& item) { return concerns(item); },
                      .hand_in = nullptr,
                      .hand_in_all =
                          [this](std::vector<tools::NewsItem> items) {
                            return hand_in_news(std::move(items));
                          }}) {
  member_.on_view = [this](const client::ViewChange&) {
    if (!has_told_) tell_all();
    news_.on_view();
  };
  logged_.on_step = [this](const tools::RestartStep& step) {
    using Kind = tools::RestartStep::Kind;
    const bool begins = step.kind != Kind::kRejoins && step.kind != Kind::kWaits;
    if (!begins) return;
    gate_.guard(closed_ ? ByteView(seal_.key()) : ByteView());
    // Users may have seen these changes before the failure.
    for (const CausesChange& change : std::exchange(announced_, {})) apply_causes(change);
  };
}

tools::LoggedGroup::Options AlarmService::logged() {
  tools::Domain domain;
  domain.name = "alarms";
  domain.encode = [this] {
    wire::Encoder out;
    out.bytes(table_.encode());
    out.bytes(gate_.encode());
    for (const CausesChange& change : announced_) out.bytes(wire::to_message(change).encode());
    return out.take();
  };
  domain.decode = [this](ByteView bytes) { return decode(bytes); };
  tools::LoggedGroup::Options options;
  options.logged.push_back(std::move(domain));
  options.entries = {kUpdateEntry};
  return options;
}

Result<void> AlarmService::decode(ByteView bytes) {
  wire::Decoder in(bytes);
  const ByteView table = in.bytes(in.left());
  const ByteView gate = in.bytes(in.left());
  std::vector<CausesChange> announced;
  while (in.left() > 0 && !in.failed()) {
    const auto message = wire::Message::decode(in.bytes(in.left()));
    if (!message) return std::unexpected(message.error());
    auto change = wire::from_message<CausesChange>(*message);
    if (!change) return std::unexpected(change.error());
    announced.push_back(std::move(*change));
  }
  if (auto whole = in.finish(); !whole) return whole;
  operators::Gate next;
  if (auto decoded = next.decode(gate); !decoded) return decoded;
  if (auto decoded = table_.decode(table); !decoded) return decoded;
  gate_ = std::move(next);
  announced_ = std::move(announced);
  return {};
}

task::Task<Result<void>> AlarmService::start() {
  const Result<GroupId> joined = co_await member_.join();
  if (!joined) co_return std::unexpected(joined.error());
  changes_.attach(*joined);
  states_.start();
  co_return co_await news_.start();
}

std::vector<Cause> AlarmService::causes_of_item(const tools::NewsItem& item) const {
  client::Message body = item.body;
  if (item.subject == tools::kNewsLost) body.set("site", int{item.poster.site().value});
  std::vector<Cause> causes = causes_of(item.subject, body, minimums_);
  if (item.missed == 0) return causes;
  const std::string text = fmt::format(
      "has skipped {} news items because of overload; alarms may be missing", item.missed);
  causes.push_back({"alarms.news", kGroup, text, 3, true});
  causes.push_back({"alarms.news", kGroup, text, 3, false});
  return causes;
}

bool AlarmService::concerns(const tools::NewsItem& item) {
  const std::vector<Cause> causes = causes_of_item(item);
  for (const Cause& cause : causes) states_.poll_soon(cause.alarm);
  if (may_change_holds(item.subject, item.body)) states_.poll_soon("lot.held");
  return !causes.empty();
}

/// One update has the news of a moment.
std::vector<CausesChange> AlarmService::changes_of(const std::vector<tools::NewsItem>& items,
                                                   GroupId group) const {
  std::vector<CausesChange> changes;
  std::int64_t first_ns = 0;
  for (const tools::NewsItem& item : items) {
    if (table_.knows_news(group, item.number)) continue;
    if (changes.empty() || std::abs(item.posted.ns - first_ns) > kTogetherNs) {
      changes.emplace_back().group = group;
      first_ns = item.posted.ns;
    }
    CausesChange& change = changes.back();
    change.number = item.number;
    change.at = item.posted;
    for (Cause& cause : causes_of_item(item)) {
      if (!states_.decides(cause.alarm)) change.causes.push_back(std::move(cause));
    }
  }
  return changes;
}

task::Task<bool> AlarmService::hand_in_news(std::vector<tools::NewsItem> items) {
  if (!states_.has_polled()) co_return false;
  const Result<client::GroupView> news = co_await member_.process().look_up(tools::kNewsGroup);
  if (!news) co_return false;
  for (const CausesChange& change : changes_of(items, news->group)) {
    const bool taken = co_await hand_in(change);
    if (!taken) co_return false;
  }
  co_return true;
}

task::Task<bool> AlarmService::hand_in_states(std::vector<Cause> causes) {
  CausesChange change;
  change.change = kFromStates;
  change.at = member_.options().wall_now();
  change.causes = std::move(causes);
  return hand_in(std::move(change));
}

task::Task<bool> AlarmService::hand_in(CausesChange change) {
  change.rules = states_.rules() == Rules::kFirstRelease ? 0 : static_cast<int>(states_.rules());
  for (Cause& cause : change.causes) {
    if (states_.rules() < Rules::kFacts || !cause.raises) cause.facts = {};
  }
  // Members apply an update before it is on disk. Logging the change first ensures that a power
  // failure cannot erase an alarm that users have seen (guarantee G6).
  if (states_.rules() >= Rules::kFacts && !change.causes.empty()) {
    client::Message announcement;
    announcement.set("change", kAnnounce).set("announced", wire::to_message(change));
    const bool is_stored = co_await send_update(std::move(announcement));
    if (!is_stored) co_return false;
  }
  co_return co_await send_update(wire::to_message(change));
}

task::Task<bool> AlarmService::send_update(client::Message update) {
  // A log is read again long after the sender has gone: the seal says that it was one of us.
  const client::Message ours = operators::passed_on(update, ProcessId{}, 0);
  const Result<client::Message> applied = co_await changes_.update(seal_.close(ours));
  if (applied && !applied->flag("ok"))
    member_.log("alarm update refused: " + applied->text("error"));
  co_return applied.has_value();
}

client::Message AlarmService::apply(const client::Message& message) {
  const client::Message::List before = named_by(message);
  const wire::Values values = values_of(table_, message);
  const Result<void> done = change(message);
  const std::vector<std::string> dropped = table_.take_dropped();
  client::Message answer;
  answer.set("ok", done.has_value());
  if (done) answer.set("changes", wire::changed_values(values, values_of(table_, message)));
  if (!done) answer.set("error", done.error().text).set("cause", cause_of(done.error()));
  if (!member_.oldest()) return answer;
  const std::string what = message.text("change");
  if (!has_told_ || what == "tell") {
    tell_all();
  } else {
    client::Message::List rows = changed_rows(before, named_by(message));
    for (const std::string& alarm : dropped) rows.push_back(gone(alarm));
    if (!rows.empty()) post_rows(news::kAlarmChanged, rows);
  }
  if (what != kFromNews && what != kFromStates && what != kAnnounce && what != "tell") {
    member_.post(news::kCommandDone, news::command_done(kGroup, message, answer));
  }
  return answer;
}

/// By the time of the change, so that all members see the same.
Result<void> AlarmService::is_as_seen(const AlarmChange& change) const {
  const auto alarm = table_.alarms().find(change.alarm);
  if (change.seen.empty() || change.alarm.empty()) return {};
  // The gate stores this refusal, so it changes only with the rules of level 4.
  const bool is_legacy = !table_.keeps_shelves();
  std::string now = is_legacy ? "over, and seen by somebody" : "cleared and acknowledged";
  if (alarm != table_.alarms().end()) {
    const AlarmRow row = describe(change.alarm, alarm->second, change.at);
    if (!is_legacy && matches_in_any_zone(row, change.seen)) return {};
    now = is_legacy ? to_legacy_sight(sight_of(row)) : sight_of(row);
  }
  if (now == change.seen) return {};
  return make_error(
      Errc::kRefused,
      fmt::format(
          "alarm {} has changed since you looked: it was {}, now it is {}; nothing was done",
          change.alarm, change.seen, now),
      catalog::cause::kTargetChanged);
}

client::Message::List AlarmService::named_by(const client::Message& change) const {
  client::Message::List named = change.list("causes");
  if (change.has("alarm")) named.push_back(change);
  client::Message::List rows;
  for (const client::Message& one : named) {
    const std::string name = one.text("alarm");
    const auto alarm = table_.alarms().find(name);
    const bool is_there = alarm != table_.alarms().end();
    const WallTime now = member_.options().wall_now();
    rows.push_back(is_there ? wire::to_message(describe(name, alarm->second, now)) : gone(name));
  }
  return rows;
}

void AlarmService::tell_all() {
  if (!member_.oldest()) return;
  has_told_ = true;
  const WallTime now = member_.options().wall_now();
  client::Message::List rows;
  for (const auto& [name, alarm] : table_.alarms()) {
    rows.push_back(wire::to_message(describe(name, alarm, now)));
  }
  post_rows(news::kAlarmsSnapshot, rows);
}

/// In as many postings as they need, at least one.
void AlarmService::post_rows(const char* subject, const client::Message::List& rows) {
  auto row = rows.begin();
  bool is_first = true;
  do {
    client::Message::List some;
    for (std::size_t bytes = 0; row != rows.end() && bytes < kRowsBytes; ++row) {
      some.push_back(*row);
      bytes += row->encoded_size();
    }
    client::Message body;
    if (subject == news::kAlarmsSnapshot) body.set("first", std::exchange(is_first, false));
    member_.post(subject, std::move(body.set("alarms", std::move(some))));
  } while (row != rows.end());
}

Result<void> AlarmService::change(const client::Message& message) {
  const std::string kind = message.text("change");
  if (kind == kFromNews || kind == kFromStates) return take_causes(message);
  if (kind == kAnnounce) return announce(message.message("announced"));
  const Result<AlarmChange> asked = wire::from_message<AlarmChange>(message);
  if (!asked) return std::unexpected(asked.error());
  if (auto same = is_as_seen(*asked); !same) return same;
  const auto& [what, alarm, who, reason, until, at, seen] = *asked;
  if (what == "tell") return {};
  if (what == "acknowledge") return table_.acknowledge(alarm, who);
  if (what == "unshelve") return table_.unshelve(alarm, who, at);
  if (what == "shelve") return table_.shelve(alarm, who, reason, until, at);
  return make_error(Errc::kInvalidArgument,
                    fmt::format("no change '{}'; allowed: acknowledge, shelve, unshelve", what));
}

Result<void> AlarmService::take_causes(const client::Message& message) {
  const Result<CausesChange> change = wire::from_message<CausesChange>(message);
  if (!change) return std::unexpected(change.error());
  discard_change(announced_, change->change);
  apply_causes(*change);
  return {};
}

void AlarmService::apply_causes(const CausesChange& change) {
  const bool are_news = change.change == kFromNews;
  if (are_news && !table_.take_news(change.group, change.number)) return;
  const auto rules = static_cast<Rules>(std::clamp(
      change.rules, static_cast<int>(Rules::kFirstRelease), static_cast<int>(Rules::kFacts)));
  if (rules >= Rules::kKeptShelves) table_.keep_shelves();
  if (rules >= Rules::kPresent) table_.look_at_shelved(change.at);
  for (const Cause& cause : change.causes) {
    const Result<void> applied = table_.apply(cause, change.at, rules);
    if (!applied) member_.log(fmt::format("alarm dropped: {}", applied.error().text));
  }
}

Result<void> AlarmService::announce(const client::Message& message) {
  Result<CausesChange> change = wire::from_message<CausesChange>(message);
  if (!change) return std::unexpected(change.error());
  if (change->change != kFromNews && change->change != kFromStates) {
    return make_error(Errc::kInvalidArgument,
                      fmt::format("cannot announce the change '{}'", change->change));
  }
  discard_change(announced_, change->change);
  announced_.push_back(std::move(*change));
  return {};
}

bool AlarmService::is_announced(std::string_view source) const {
  return std::ranges::find(announced_, source, &CausesChange::change) != announced_.end();
}

Alarms AlarmService::all() const {
  const WallTime now = member_.options().wall_now();
  Alarms all;
  all.flood = table_.is_flood(now);
  for (const auto& [name, alarm] : table_.alarms())
    all.alarms.push_back(describe(name, alarm, now));
  std::ranges::sort(all.alarms, {}, [](const AlarmRow& row) {
    return std::tuple(row.state != "unacknowledged", row.priority, -row.raised.ns, row.alarm);
  });
  return all;
}

}  // namespace cohort::services::alarms
