#include "services/running/gateways/notification/notice_table.h"

#include <fmt/format.h>

#include <algorithm>

#include "platform/base/dated.h"
#include "platform/tools/news_protocol.h"
#include "platform/wire/codec.h"

namespace cohort::services::gateways {
namespace {

bool is_sound(const NoticedAlarm& alarm) {
  return !alarm.alarm.empty() && alarm.alarm.size() <= NoticeTable::kWords &&
         alarm.source.size() <= NoticeTable::kWords && alarm.text.size() <= NoticeTable::kWords;
}

void encode(const Notice& notice, wire::Encoder& out) {
  out.varint(notice.number);
  out.varint(notice.alarms.size());
  for (const NoticedAlarm& alarm : notice.alarms) {
    out.text(alarm.alarm);
    out.text(alarm.source);
    out.text(alarm.text);
    out.u8(alarm.priority);
    out.zigzag(alarm.raised.ns);
  }
}

Notice decode_notice(wire::Decoder& in) {
  Notice notice;
  notice.number = in.varint();
  const std::size_t count = in.count(NoticeTable::kAlarmsPerNotice);
  for (std::size_t i = 0; i < count && !in.failed(); ++i) {
    NoticedAlarm alarm;
    alarm.alarm = in.text(NoticeTable::kWords);
    alarm.source = in.text(NoticeTable::kWords);
    alarm.text = in.text(NoticeTable::kWords);
    alarm.priority = in.u8();
    alarm.raised.ns = in.zigzag();
    notice.alarms.push_back(std::move(alarm));
  }
  if (notice.alarms.empty()) in.fail("the notification contains no alarms");
  return notice;
}

}  // namespace

std::vector<NoticedAlarm> NoticeTable::due(const NotificationRule& rule,
                                           const std::vector<NoticedAlarm>& open,
                                           WallTime now) const {
  const auto known = rules_.find(rule.name);
  std::vector<NoticedAlarm> due;
  if (known != rules_.end() && known->second.pending) return due;
  for (const NoticedAlarm& alarm : open) {
    if (due.size() == kAlarmsPerNotice) break;
    if (alarm.priority > rule.priority ||
        !tools::news_protocol::matches(rule.alarms, alarm.alarm)) {
      continue;
    }
    if (known != rules_.end()) {
      const auto told = known->second.alarms.find(alarm.alarm);
      const bool is_told = told != known->second.alarms.end();
      if (is_told && told->second == kRejected) continue;
      const bool again =
          rule.repeat > Duration{0} && is_told && may_have_passed(rule.repeat, told->second, now);
      if (is_told && !again) continue;
    }
    due.push_back(alarm);
  }
  return due;
}

Result<void> NoticeTable::begin(const std::string& rule, std::vector<NoticedAlarm> alarms,
                                const std::set<std::string>& rules) {
  const bool sound = !rule.empty() && rule.size() <= kWords && !alarms.empty() &&
                     alarms.size() <= kAlarmsPerNotice && std::ranges::all_of(alarms, is_sound);
  if (!sound) return make_error(Errc::kInvalidArgument, "invalid notification");
  if (!rules_.contains(rule) && rules_.size() == kRules) {
    std::erase_if(rules_, [&rules](const auto& known) { return !rules.contains(known.first); });
  }
  if (!rules_.contains(rule) && rules_.size() == kRules) {
    return make_error(Errc::kLimit, fmt::format("too many rules; the maximum is {}", kRules));
  }
  Told& told = rules_[rule];
  if (told.pending) return make_error(Errc::kRefused, "the previous notification is still pending");
  told.pending = Notice{++told.last_number, std::move(alarms)};
  return {};
}

void NoticeTable::end(const std::string& rule, std::uint64_t number, WallTime at) {
  const auto known = rules_.find(rule);
  if (known == rules_.end() || !known->second.pending) return;
  Told& told = known->second;
  if (told.pending->number != number) return;
  for (const NoticedAlarm& alarm : told.pending->alarms) {
    if (told.alarms.size() < kAlarms || told.alarms.contains(alarm.alarm)) {
      told.alarms[alarm.alarm] = at;
    }
  }
  told.pending.reset();
}

void NoticeTable::forget(const std::string& alarm) {
  for (auto& [rule, told] : rules_) told.alarms.erase(alarm);
}

const Notice* NoticeTable::pending(const std::string& rule) const {
  const auto known = rules_.find(rule);
  return known != rules_.end() && known->second.pending ? &*known->second.pending : nullptr;
}

std::set<std::string> NoticeTable::rejected(const std::string& rule) const {
  std::set<std::string> names;
  const auto known = rules_.find(rule);
  if (known == rules_.end()) return names;
  for (const auto& [alarm, at] : known->second.alarms) {
    if (at == kRejected) names.insert(alarm);
  }
  return names;
}

std::vector<std::string> NoticeTable::settled(const std::vector<NoticedAlarm>& open) const {
  std::set<std::string> names;
  for (const NoticedAlarm& alarm : open) names.insert(alarm.alarm);
  std::set<std::string> settled;
  for (const auto& [rule, told] : rules_) {
    for (const auto& [alarm, at] : told.alarms) {
      if (!names.contains(alarm)) settled.insert(alarm);
    }
  }
  return {settled.begin(), settled.end()};
}

Bytes NoticeTable::encode() const {
  wire::Encoder out;
  out.varint(rules_.size());
  for (const auto& [rule, told] : rules_) {
    out.text(rule);
    out.varint(told.last_number);
    out.boolean(told.pending.has_value());
    if (told.pending) gateways::encode(*told.pending, out);
    out.varint(told.alarms.size());
    for (const auto& [alarm, at] : told.alarms) {
      out.text(alarm);
      out.zigzag(at.ns);
    }
  }
  return out.take();
}

Result<void> NoticeTable::decode(ByteView bytes) {
  wire::Decoder in(bytes);
  NoticeTable next;
  const std::size_t rules = in.count(kRules);
  for (std::size_t i = 0; i < rules && !in.failed(); ++i) {
    std::string rule = in.text(kWords);
    Told told;
    told.last_number = in.varint();
    if (in.boolean()) told.pending = decode_notice(in);
    const std::size_t alarms = in.count(kAlarms);
    for (std::size_t j = 0; j < alarms && !in.failed(); ++j) {
      std::string alarm = in.text(kWords);
      const WallTime at{in.zigzag()};
      if (!told.alarms.emplace(std::move(alarm), at).second) in.fail("duplicate alarm");
    }
    if (!next.rules_.emplace(std::move(rule), std::move(told)).second) in.fail("duplicate rule");
  }
  const Result<void> finished = in.finish();
  if (finished) *this = std::move(next);
  return finished;
}

}  // namespace cohort::services::gateways
