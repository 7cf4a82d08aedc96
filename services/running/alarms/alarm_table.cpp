#include "services/running/alarms/alarm_table.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "platform/base/dated.h"
#include "platform/base/instrument.h"
#include "platform/base/text.h"
#include "platform/wire/codec.h"
#include "platform/wire/history.h"
#include "platform/wire/message_fields.h"
#include "services/catalog/causes.h"

namespace cohort::services::alarms {
namespace {

std::unexpected<Error> invalid(std::string text) {
  return make_error(Errc::kInvalidArgument, std::move(text));
}

bool is_word(const std::string& text) {
  return !text.empty() && text.size() <= AlarmTable::kWords;
}

catalog::AlarmFacts decode_facts(wire::Decoder& in) {
  const auto message = wire::Message::decode(in.bytes(in.left()));
  auto facts = wire::from_message<catalog::AlarmFacts>(message.value_or(wire::Message()));
  if (!message || !facts) in.fail("invalid alarm facts");
  return std::move(facts).value_or(catalog::AlarmFacts());
}

}  // namespace

std::string_view to_string(AlarmState state) {
  constexpr std::array<std::string_view, 4> kNames{"unacknowledged", "acknowledged", "returned",
                                                   "shelved"};
  return kNames.at(static_cast<std::size_t>(state));
}

bool Alarm::is_shelved(WallTime now) const {
  return now < shelved_until && shelved_until.ns - now.ns <= AlarmTable::kMaxShelveTime.count();
}

AlarmState state_of(const Alarm& alarm, WallTime now) {
  if (alarm.is_shelved(now)) return AlarmState::kShelved;
  if (!alarm.active) return AlarmState::kReturned;
  return alarm.acknowledged_by.empty() ? AlarmState::kUnacknowledged : AlarmState::kAcknowledged;
}

Cause fitting(Cause cause) {
  constexpr std::size_t kMost = AlarmTable::kWords;
  constexpr std::size_t kDigits = 16;
  if (cause.alarm.size() > kMost) {
    const Bytes whole(cause.alarm.begin(), cause.alarm.end());
    cause.alarm = fmt::format("{}{:0{}x}", cut_text(std::move(cause.alarm), kMost - kDigits),
                              wire::history_digest(whole), kDigits);
  }
  cause.source = cut_text(std::move(cause.source), kMost);
  cause.text = cut_text(std::move(cause.text), kMost);
  if (cause.source.empty()) cause.source = "unknown";
  if (cause.text.empty()) cause.text = "has an alarm with no description";
  return cause;
}

Result<void> AlarmTable::apply(const Cause& cause, WallTime at, Rules rules) {
  if (!is_word(cause.alarm) || !is_word(cause.source) || !is_word(cause.text)) {
    return invalid(
        fmt::format("an alarm's name, source and text must each be 1 to {} bytes long", kWords));
  }
  if (rules >= Rules::kKeptShelves) keep_shelves();
  const auto found = alarms_.find(cause.alarm);
  if (!cause.raises) {
    if (found == alarms_.end() || !found->second.active) return {};
    found->second.active = false;
    found->second.cleared = at;
    forget_if_over(cause.alarm);
    return {};
  }
  if (found != alarms_.end() && found->second.active) {
    if (rules < Rules::kPresent) return {};
    found->second.text = cause.text;
    found->second.priority = cause.priority;
    if (rules >= Rules::kFacts) found->second.facts = cause.facts;
    return {};
  }
  if (found == alarms_.end() && rules >= Rules::kPresent) make_room();
  if (found == alarms_.end() && alarms_.size() >= kAlarms) {
    return make_error(Errc::kLimit, fmt::format("the alarm table is full ({} alarms)", kAlarms));
  }
  const bool first = std::none_of(alarms_.begin(), alarms_.end(), [&](const auto& entry) {
    return entry.second.active && entry.second.source == cause.source;
  });
  Alarm& alarm = alarms_[cause.alarm];
  const std::uint32_t times = found == alarms_.end() ? 1 : alarm.times + 1;
  const WallTime shelved_until = alarm.shelved_until;
  std::string shelved_by = std::move(alarm.shelved_by);
  alarm = {cause.source, cause.text, cause.priority, true, first, times, at, {}, {}, {}, {}};
  if (rules >= Rules::kFacts) alarm.facts = cause.facts;
  alarm.shelved_until = shelved_until;
  alarm.shelved_by = std::move(shelved_by);
  if (auto shelf = shelves_.extract(cause.alarm)) {
    alarm.shelved_until = shelf.mapped().until;
    alarm.shelved_by = std::move(shelf.mapped().by);
  }
  raises_.push_back(at);
  if (raises_.size() > kFloodRaises + 1) raises_.pop_front();
  return {};
}

void AlarmTable::look_at_shelved(WallTime at) {
  std::erase_if(shelves_, [at](const auto& entry) {
    const WallTime until = entry.second.until;
    return until <= at || until.ns - at.ns > kMaxShelveTime.count();
  });
  for (auto& [name, alarm] : alarms_) {
    const bool is_ahead = at < alarm.shelved_until && !alarm.is_shelved(at);
    if (!is_ahead) continue;
    alarm.shelved_until = {};
    alarm.shelved_by.clear();
  }
}

Result<Alarm*> AlarmTable::find(const std::string& alarm, const std::string& who) {
  if (!is_word(who)) return invalid(fmt::format("a name of 1 to {} bytes is needed", kWords));
  const auto found = alarms_.find(alarm);
  if (found == alarms_.end()) {
    return make_error(Errc::kInvalidArgument, fmt::format("there is no active alarm '{}'", alarm),
                      catalog::cause::kAlarmUnknown);
  }
  return &found->second;
}

Result<void> AlarmTable::acknowledge(const std::string& alarm, const std::string& who) {
  const auto found = find(alarm, who);
  if (!found) return std::unexpected(found.error());
  if (!(*found)->acknowledged_by.empty()) {
    return make_error(Errc::kRefused,
                      fmt::format("{} has acknowledged it already", (*found)->acknowledged_by),
                      catalog::cause::kAlarmAcknowledged);
  }
  (*found)->acknowledged_by = who;
  forget_if_over(alarm);
  return {};
}

Result<void> AlarmTable::shelve(const std::string& alarm, const std::string& who,
                                const std::string& reason, WallTime until, WallTime at) {
  const auto found = find(alarm, who);
  if (!found) return std::unexpected(found.error());
  if (!is_word(reason)) return invalid(fmt::format("a reason of 1 to {} bytes is needed", kWords));
  if (until <= at || until.ns - at.ns > kMaxShelveTime.count()) {
    return invalid("an alarm can be shelved for at most twelve hours");
  }
  (*found)->shelved_until = until;
  (*found)->shelved_by = fmt::format("{}: {}", who, reason);
  return {};
}

Result<void> AlarmTable::unshelve(const std::string& alarm, const std::string& who, WallTime at) {
  const auto found = find(alarm, who);
  if (!found) return std::unexpected(found.error());
  if (at >= (*found)->shelved_until) {
    return make_error(Errc::kRefused, fmt::format("alarm {} is not shelved", alarm));
  }
  (*found)->shelved_until = {};
  (*found)->shelved_by.clear();
  return {};
}

/// Alarms that are over and that nobody looks at must not keep new ones out.
void AlarmTable::make_room() {
  if (alarms_.size() < kAlarms) return;
  auto oldest = alarms_.end();
  for (auto each = alarms_.begin(); each != alarms_.end(); ++each) {
    if (each->second.active) continue;
    if (oldest == alarms_.end() || each->second.cleared < oldest->second.cleared) oldest = each;
  }
  if (oldest == alarms_.end()) return;
  dropped_.push_back(oldest->first);
  remove(oldest);
}

void AlarmTable::remove(std::map<std::string, Alarm>::iterator alarm) {
  const bool keeps_shelf = keeps_shelves_ && !alarm->second.shelved_by.empty() &&
                           shelves_.size() < kAlarms && !COHORT_MUTANT("shelf_forgotten");
  if (keeps_shelf) shelves_[alarm->first] = {alarm->second.shelved_until, alarm->second.shelved_by};
  alarms_.erase(alarm);
}

/// Over and seen: it is normal again.
void AlarmTable::forget_if_over(const std::string& alarm) {
  const Alarm& known = alarms_.at(alarm);
  if (!known.active && !known.acknowledged_by.empty()) remove(alarms_.find(alarm));
}

bool AlarmTable::knows_news(GroupId group, std::uint64_t number) const {
  return group == news_group_ && number <= last_news_;
}

bool AlarmTable::take_news(GroupId group, std::uint64_t number) {
  if (knows_news(group, number)) return false;
  news_group_ = group;
  last_news_ = number;
  return true;
}

bool AlarmTable::is_flood(WallTime now) const {
  return raises_.size() > kFloodRaises && !may_have_passed(kFloodTime, raises_.front(), now);
}

Bytes AlarmTable::encode() const {
  wire::Encoder out;
  out.varint(alarms_.size());
  for (const auto& [name, alarm] : alarms_) {
    out.text(name);
    out.text(alarm.source);
    out.text(alarm.text);
    out.u8(alarm.priority);
    out.boolean(alarm.active);
    out.boolean(alarm.first);
    out.varint(alarm.times);
    out.zigzag(alarm.raised.ns);
    out.zigzag(alarm.cleared.ns);
    out.text(alarm.acknowledged_by);
    out.zigzag(alarm.shelved_until.ns);
    out.text(alarm.shelved_by);
  }
  out.varint(raises_.size());
  for (const WallTime at : raises_) out.zigzag(at.ns);
  out.group(news_group_);
  out.varint(last_news_);
  const bool has_facts = std::ranges::any_of(
      alarms_, [](const auto& entry) { return !entry.second.facts.kind.empty(); });
  if (keeps_shelves_) {
    out.u8(static_cast<std::uint8_t>(has_facts ? Rules::kFacts : Rules::kKeptShelves));
    out.varint(shelves_.size());
    for (const auto& [name, shelf] : shelves_) {
      out.text(name);
      out.zigzag(shelf.until.ns);
      out.text(shelf.by);
    }
  }
  if (has_facts) {
    for (const auto& [name, alarm] : alarms_) out.bytes(wire::to_message(alarm.facts).encode());
  }
  return out.take();
}

Result<void> AlarmTable::decode(ByteView bytes) {
  wire::Decoder in(bytes);
  AlarmTable next;
  const std::size_t count = in.count(kAlarms);
  for (std::size_t i = 0; i < count && !in.failed(); ++i) {
    std::string name = in.text(kWords);
    Alarm alarm;
    alarm.source = in.text(kWords);
    alarm.text = in.text(kWords);
    alarm.priority = in.u8();
    alarm.active = in.boolean();
    alarm.first = in.boolean();
    alarm.times = static_cast<std::uint32_t>(in.varint());
    alarm.raised.ns = in.zigzag();
    alarm.cleared.ns = in.zigzag();
    alarm.acknowledged_by = in.text(kWords);
    alarm.shelved_until.ns = in.zigzag();
    alarm.shelved_by = in.text(2 * kWords + 2);
    if (!next.alarms_.emplace(std::move(name), std::move(alarm)).second) in.fail("duplicate alarm");
  }
  const std::size_t raises = in.count(kFloodRaises + 1);
  for (std::size_t i = 0; i < raises; ++i) next.raises_.push_back(WallTime{in.zigzag()});
  next.news_group_ = in.group();
  next.last_news_ = in.varint();
  next.keeps_shelves_ = in.left() > 0;
  if (next.keeps_shelves_) {
    const Rules rules{in.u8()};
    if (rules != Rules::kKeptShelves && rules != Rules::kFacts) in.fail("unknown alarm rules");
    for (std::size_t left = in.count(kAlarms); left > 0 && !in.failed(); --left) {
      std::string name = in.text(kWords);
      Shelf shelf{WallTime{in.zigzag()}, in.text(2 * kWords + 2)};
      if (!next.shelves_.emplace(std::move(name), std::move(shelf)).second)
        in.fail("duplicate shelved alarm");
    }
    if (rules == Rules::kFacts) {
      for (auto& [name, alarm] : next.alarms_) alarm.facts = decode_facts(in);
    }
  }
  const Result<void> finished = in.finish();
  if (finished) *this = std::move(next);
  return finished;
}

wire::Values values_of(const AlarmTable& table, const wire::Message& change) {
  wire::Values values;
  const auto found = table.alarms().find(change.text("alarm"));
  if (found == table.alarms().end()) return values;
  const Alarm& alarm = found->second;
  // By the time of the command, so that all members say the same.
  const WallTime now{change.integer("at_ns")};
  values.set("state", std::string(to_string(state_of(alarm, now))));
  values.set("acknowledged by", alarm.acknowledged_by);
  if (now >= alarm.shelved_until) return values;
  values.set("shelved until", wire::format_timestamp(alarm.shelved_until));
  return values.set("shelved by", alarm.shelved_by);
}

}  // namespace cohort::services::alarms
