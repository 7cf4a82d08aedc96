#include "services/running/scheduling/news/stall_watch.h"

#include <algorithm>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "platform/base/text.h"
#include "platform/wire/message_fields.h"

namespace cohort::services::scheduling {
namespace {

std::string stall_name(const dispatch::Stall& stall) {
  return "plant." + stall.kind + "." + stall.source;
}

/// Builds an alarm. If the text is too long, the cause is truncated and the command is kept intact.
news::PlantAlarm make_alarm(std::string name, std::string source, const std::string& cause,
                            catalog::Recommendation recommended) {
  constexpr std::size_t kMaxTextBytes = 256;
  constexpr std::size_t kMaxAdviceBytes = 200;
  const std::string advice =
      recommended.command.empty()
          ? std::string()
          : cut_text("; run: " + format_command_line(recommended), kMaxAdviceBytes);
  news::PlantAlarm alarm{std::move(name), std::move(source),
                         cut_text(cause, kMaxTextBytes - advice.size()) + advice};
  alarm.facts.recommended = std::move(recommended);
  return alarm;
}

/// Returns the condition that blocks the lot. A long wait is reported only if it has no known
/// cause.
std::optional<dispatch::Stall> find_any_stall(dispatch::StallFinder& finder,
                                              const dispatch::Lot& lot) {
  std::optional<dispatch::Stall> stall = finder.find(lot);
  return stall ? stall : finder.find_long_wait(lot);
}

/// Returns the condition that blocks the lot, if it belongs to the named alarm.
std::optional<dispatch::Stall> find_stall(const dispatch::Book& book, dispatch::StallFinder& finder,
                                          const std::string& lot, const std::string& alarm) {
  const auto found = book.active.find(lot);
  auto stall = found == book.active.end() ? std::nullopt : find_any_stall(finder, found->second);
  return stall && stall_name(*stall) == alarm ? stall : std::nullopt;
}

void add_sign_off_alarms(const dispatch::Book& book, std::vector<news::PlantAlarm>& alarms) {
  for (std::size_t family = 0; family < book.model.families.size(); ++family) {
    for (const stations::PmPlan& plan : book.model.families[family].pm_plans) {
      if (!plan.needs_sign_off) continue;
      for (const std::size_t index : book.stations.of_family(family)) {
        const dispatch::BookStation& tool = book.stations[index];
        if (!tool.pm.started_ms || tool.pm.due_plan != plan.name) continue;
        alarms.push_back(make_alarm(
            "plant.pm-sign-off." + tool.name, tool.name, "is down until its PM is signed off",
            {"stations complete-pm", {{"station", tool.name}, {"plan", plan.name}}}));
        alarms.back().priority = 3;
      }
    }
  }
}

}  // namespace

void StallWatch::search_next_lots(const dispatch::Book& book, dispatch::StallFinder& finder) {
  const dispatch::LotTable::Map& lots = book.active.all();
  std::size_t count = last_searched_ ? std::min(kLotsPerScan, lots.size()) : lots.size();
  if (!last_searched_) last_searched_.emplace();
  for (auto lot = lots.upper_bound(*last_searched_); count > 0; --count, ++lot) {
    if (lot == lots.end()) lot = lots.begin();
    last_searched_ = lot->first;
    const auto stall = find_any_stall(finder, lot->second);
    if (!stall) continue;
    std::set<std::string>& blocked = blocked_lots_[stall_name(*stall)];
    blocked.insert(lot->first);
    if (blocked.size() > kLotsPerScan) blocked.erase(std::prev(blocked.end()));
  }
}

std::vector<std::string> StallWatch::list_lots(const dispatch::Book& book,
                                               dispatch::StallFinder& finder,
                                               const std::string& alarm) const {
  const auto is_blocked = [&](const std::string& lot) {
    return find_stall(book, finder, lot, alarm).has_value();
  };
  const auto entry = entries_.find(alarm);
  if (entry != entries_.end() && entry->second.is_raised) {
    const std::vector<std::string>& listed = entry->second.alarm.facts.lots;
    if (std::ranges::all_of(listed, is_blocked)) return listed;
  }
  std::vector<std::string> lots;
  for (const std::string& lot : blocked_lots_.at(alarm)) {
    if (lots.size() == catalog::AlarmFacts::kMaxLots) break;
    if (is_blocked(lot)) lots.push_back(lot);
  }
  return lots;
}

std::vector<news::PlantAlarm> StallWatch::find_alarms(const dispatch::PlantBook& plant) {
  const dispatch::Book& book = plant.book();
  dispatch::StallFinder finder(book, plant.queues());
  search_next_lots(book, finder);
  std::vector<news::PlantAlarm> alarms;
  for (auto& [name, lots] : blocked_lots_) {
    for (; !lots.empty(); lots.erase(lots.begin())) {
      const auto stall = find_stall(book, finder, *lots.begin(), name);
      if (!stall) continue;
      const bool is_long_wait = stall->kind == dispatch::kLongWait;
      const std::string cause = is_long_wait ? stall->cause : "blocks lots: " + stall->cause;
      alarms.push_back(make_alarm(name, stall->source, cause, stall->recommended));
      if (is_long_wait) alarms.back().priority = 3;
      alarms.back().facts.lots = list_lots(book, finder, name);
      break;
    }
  }
  std::erase_if(blocked_lots_, [](const auto& entry) { return entry.second.empty(); });
  add_sign_off_alarms(book, alarms);
  return alarms;
}

void StallWatch::update_suspended(const dispatch::Book& book) {
  std::erase_if(suspended_, [&book](const auto& stall) {
    const auto lot = book.active.find(stall.second.lot);
    return lot == book.active.end() || lot->second.since_ms != stall.second.lot_since_ms;
  });
  // The time without the stall does not count towards the delay.
  for (auto& [name, entry] : suspended_) entry.since = entry.since + kScanInterval;
}

void StallWatch::update(const dispatch::PlantBook& plant, MonotonicTime now,
                        std::vector<NewsItem>& items) {
  const dispatch::Book& book = plant.book();
  if (!book.rules().has(feature::kBoundedWaits) || now < next_scan_) return;
  if (COHORT_MUTANT("no_stall_alarm")) return;
  next_scan_ = now + kScanInterval;
  update_suspended(book);
  std::vector<news::PlantAlarm> alarms = find_alarms(plant);
  std::map<std::string, Entry> previous = std::exchange(entries_, {});
  for (news::PlantAlarm& alarm : alarms) {
    Entry entry{std::move(alarm), now};
    const auto before = previous.extract(entry.alarm.alarm);
    if (before) entry.since = before.mapped().since;
    if (const auto earlier = suspended_.extract(entry.alarm.alarm))
      entry.since = earlier.mapped().since;
    if (const auto lots = blocked_lots_.find(entry.alarm.alarm); lots != blocked_lots_.end()) {
      entry.lot = *lots->second.begin();
      entry.lot_since_ms = book.active.at(entry.lot).since_ms;
    }
    entry.is_raised = now - entry.since >= kAlarmDelay;
    const bool is_posted =
        before && before.mapped().is_raised && before.mapped().alarm == entry.alarm;
    if (entry.is_raised && !is_posted) {
      items.push_back({news::PlantAlarm::kSubject, wire::to_message(entry.alarm)});
    }
    entries_.emplace(entry.alarm.alarm, entry);
  }
  for (auto& [name, entry] : previous) {
    entry.alarm.set = false;
    if (entry.is_raised)
      items.push_back({news::PlantAlarm::kSubject, wire::to_message(entry.alarm)});
  }
  suspended_.merge(previous);
}

std::vector<news::Standing> StallWatch::standing() const {
  std::vector<news::Standing> all;
  all.reserve(entries_.size());
  for (const auto& [name, entry] : entries_) {
    all.push_back({news::PlantAlarm::kSubject, wire::to_message(entry.alarm), !entry.is_raised});
  }
  return all;
}

}  // namespace cohort::services::scheduling
