#include "services/running/gateways/notification/service.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/task/timeout.h"
#include "platform/tools/plant_level.h"
#include "services/clients/alarms/api.h"
#include "services/clients/news/api.h"
#include "services/running/gateways/notification/notice_text.h"

namespace cohort::services::gateways {
namespace {

constexpr Duration kStep = seconds(1);
constexpr Duration kPatience = seconds(10);

/// What the members do to their table of notices.
struct NoticeChange {
  std::string change;                     ///< "begin", "end" or "forget"
  std::string rule = {};                  ///< not of "forget"
  std::vector<NoticedAlarm> alarms = {};  ///< not of "end"
  std::vector<std::string> rules = {};    ///< that there are, of "begin"
  std::uint64_t number = 0;               ///< of the notice that ends
  WallTime at = {};
  static void fields(auto& io, auto& x) {
    io("change", x.change), io.unless_default("rule", x.rule);
    io.unless_default("alarms", x.alarms), io.each("rules", "name", x.rules);
    io.unless_default("number", x.number), io.unless_default("at_ns", x.at);
  }
};

}  // namespace

AlarmNotification::AlarmNotification(client::Process& process, Options options,
                                     Messenger& messenger)
    : options_(std::move(options)),
      messenger_(messenger),
      delivered_(options_.rules.size()),
      failures_(options_.rules.size()),
      changes_(process,
               {.update_entry = kNoticeEntry,
                .mode = tools::UpdateMode::kDurable,
                .apply = [this](const client::Delivery& change) { return apply(change); }}),
      logged_(process, logged()),
      member_(process, options_.member, logged_) {
  take_from_members_only(process, kNoticeEntry);
  member_.stand_by([this] { return standing(); });
}

tools::LoggedGroup::Options AlarmNotification::logged() {
  tools::Domain domain;
  domain.name = "notices";
  domain.encode = [this] { return table_.encode(); };
  domain.decode = [this](ByteView bytes) { return table_.decode(bytes); };
  tools::LoggedGroup::Options options;
  options.logged.push_back(std::move(domain));
  options.entries = {kNoticeEntry};
  return options;
}

task::Task<Result<void>> AlarmNotification::start() {
  const Result<GroupId> joined = co_await member_.join();
  if (!joined) co_return std::unexpected(joined.error());
  changes_.attach(*joined);
  task::Scheduler& scheduler = member_.process().scheduler();
  scheduler.spawn(watch_alarms());
  for (std::size_t rule = 0; rule < options_.rules.size(); ++rule) scheduler.spawn(follow(rule));
  co_return Result<void>();
}

client::Message AlarmNotification::apply(const client::Delivery& delivery) {
  const Result<NoticeChange> change = wire::from_message<NoticeChange>(delivery.message);
  Result<void> done;
  if (!change) {
    done = std::unexpected(change.error());
  } else if (change->change == "begin") {
    done = table_.begin(change->rule, change->alarms, {change->rules.begin(), change->rules.end()});
  } else if (change->change == "end") {
    table_.end(change->rule, change->number, change->at);
  } else if (change->change == "forget") {
    for (const NoticedAlarm& alarm : change->alarms) table_.forget(alarm.alarm);
  }
  client::Message answer;
  answer.set("ok", done.has_value());
  if (!done) answer.set("error", done.error().text);
  return answer;
}

task::Task<void> AlarmNotification::watch_alarms() {
  client::Process& process = member_.process();
  while (!process.closed()) {
    co_await process.scheduler().sleep_for(kStep);
    if (!member_.oldest() || !process.serving()) {
      open_.reset();
      continue;
    }
    const auto answer = co_await task::within(process.scheduler(), alarms::ask(process), kPatience);
    if (!answer || !*answer) continue;  // the last answer still holds, as far as is known
    std::vector<NoticedAlarm> open;
    for (const alarms::AlarmRow& row : (*answer)->alarms) {
      if (row.state != "unacknowledged" && row.state != "returned") continue;
      open.push_back(
          {row.alarm, row.source, row.text, static_cast<std::uint8_t>(row.priority), row.raised});
    }
    open_ = std::move(open);
    NoticeChange forget{"forget"};
    for (std::string& name : table_.settled(*open_)) {
      if (forget.alarms.size() < NoticeTable::kAlarmsPerNotice) {
        forget.alarms.push_back({std::move(name), "", "", 0, {}});
      }
    }
    if (forget.alarms.empty()) continue;
    // If it fails, the next look finds the same.
    static_cast<void>(co_await changes_.update(wire::to_message(forget)));
  }
}

task::Task<void> AlarmNotification::follow(std::size_t rule) {
  client::Process& process = member_.process();
  Duration pause = kFirstPause;
  while (!process.closed()) {
    co_await process.scheduler().sleep_for(pause);
    // Another rule with the same webhook may extend the delay during the sleep.
    const MonotonicTime& not_before = not_before_[options_.rules[rule].webhook];
    while (process.scheduler().now() < not_before) {
      co_await process.scheduler().sleep_for(not_before - process.scheduler().now());
    }
    if (!member_.oldest() || !open_) {
      pause = kFirstPause;
      continue;
    }
    const bool told = co_await tell(rule);
    pause = told ? kFirstPause : std::min(2 * pause, kLongestPause);
  }
}

bool AlarmNotification::is_needed(const Notice& notice) const {
  return std::ranges::any_of(notice.alarms, [this](const NoticedAlarm& alarm) {
    return std::ranges::find(*open_, alarm.alarm, &NoticedAlarm::alarm) != open_->end();
  });
}

void AlarmNotification::note(std::size_t rule, const SendResult& sent) {
  Failure& failure = failures_[rule];
  if (sent) {
    if (!table_.rejected(options_.rules[rule].name).empty()) return;
    const bool was_told = std::exchange(failure, {}).is_told;
    if (was_told) member_.post(kNoticesRestored, describe(rule));
    return;
  }
  const MonotonicTime now = member_.process().scheduler().now();
  failure.since = std::min(failure.since, now);
  failure.reason = sent.error().text;
  const MonotonicTime retry_at = now + sent.error().retry_after;
  MonotonicTime& not_before = not_before_[options_.rules[rule].webhook];
  not_before = std::max(not_before, retry_at);
  const bool may_be_brief =
      sent.error().code != Errc::kRefused && retry_at - failure.since < kTolerance;
  if (failure.is_told || may_be_brief) return;
  failure.is_told = true;
  member_.post(kNoticesLost, describe(rule));
}

client::Message AlarmNotification::describe(std::size_t rule) const {
  client::Message body;
  body.set("rule", options_.rules[rule].name);
  if (failures_[rule].is_told) body.set("reason", failures_[rule].reason);
  return body;
}

/// A member that has become the oldest has to try a notice before it can say anything of its rule.
std::vector<news::Standing> AlarmNotification::standing() const {
  std::vector<news::Standing> all;
  for (std::size_t rule = 0; member_.oldest() && rule < options_.rules.size(); ++rule) {
    const bool is_open = !failures_[rule].is_told;
    const std::string& name = options_.rules[rule].name;
    if (is_open && table_.pending(name) == nullptr && table_.rejected(name).empty()) continue;
    all.push_back({kNoticesLost, news::fitting(describe(rule)), is_open});
  }
  return all;
}

std::vector<NoticedAlarm> AlarmNotification::next_alarms(std::size_t index) {
  const NotificationRule& rule = options_.rules[index];
  auto due = table_.due(rule, *open_, options_.member.wall_now());
  if (!due.empty()) return fit_to_message(options_.plant, rule, std::move(due));

  const std::set<std::string> rejected = table_.rejected(rule.name);
  auto& retry_at = failures_[index].retry_at;
  std::erase_if(retry_at, [&](const auto& entry) { return !rejected.contains(entry.first); });
  const NoticedAlarm* next = nullptr;
  for (const NoticedAlarm& alarm : *open_) {
    if (!rejected.contains(alarm.alarm)) continue;
    if (next == nullptr || retry_at[alarm.alarm] < retry_at[next->alarm]) next = &alarm;
  }
  const MonotonicTime now = member_.process().scheduler().now();
  if (next == nullptr || retry_at[next->alarm] > now) return {};
  retry_at[next->alarm] = now + kRejectedRetryInterval;
  return {*next};
}

task::Task<bool> AlarmNotification::tell(std::size_t index) {
  const NotificationRule& rule = options_.rules[index];
  if (table_.pending(rule.name) == nullptr) {
    const auto due = next_alarms(index);
    if (due.empty()) {
      note(index, {});
      co_return true;
    }
    NoticeChange begin{"begin", rule.name, due};
    for (const NotificationRule& each : options_.rules) begin.rules.push_back(each.name);
    const auto begun = co_await changes_.update(wire::to_message(begin));
    if (!begun || !begun->flag("ok")) co_return false;
  }
  // No other member may still be sending the same.
  if (!co_await member_.process().until_may_act()) co_return false;
  const Notice* const pending = table_.pending(rule.name);
  if (pending == nullptr || !member_.oldest() || !open_) co_return true;
  const std::uint64_t number = pending->number;
  SendResult sent;
  if (delivered_[index] != number && is_needed(*pending)) {
    Letter letter{key_of(options_.plant, rule.name, *pending),
                  format_notice(options_.plant, rule, *pending)};
    sent = co_await messenger_.send(rule, std::move(letter));
    if (sent) delivered_[index] = number;
  }
  note(index, sent);
  if (!sent) {
    member_.log(fmt::format("cannot deliver notification {} of rule {}: {}", number, rule.name,
                            sent.error().text));
    if (sent.error().code != Errc::kRefused) co_return false;
    const FeatureSet features = co_await tools::plant_features(member_.process());
    // Older members would take NoticeTable::kRejected for a delivery time, and never retry.
    if (!features.has(feature::kRejectedNotifications)) co_return false;
  }
  NoticeChange end{"end", rule.name};
  end.number = number;
  end.at = sent ? options_.member.wall_now() : NoticeTable::kRejected;
  const auto ended = co_await changes_.update(wire::to_message(end));
  co_return ended.has_value();
}

}  // namespace cohort::services::gateways
