#include "services/running/alarms/condition_tracker.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <iterator>
#include <utility>

#include "sensors/api.h"
#include "services/catalog/released_texts.h"
#include "services/clients/charts/api.h"
#include "services/clients/clock/api.h"
#include "services/clients/gateways/api.h"
#include "services/clients/gateways/forwarding/api.h"
#include "services/clients/operators/api.h"
#include "services/clients/remote_execution/api.h"
#include "services/clients/scheduling/api.h"

namespace cohort::services::alarms {

namespace {

/// Number of table slots reserved for alarms that are driven only by news events.
constexpr std::size_t kReserve = 100;
constexpr const char* kFull = "alarms.full";

/// Splits a name such as "site.3.disk" into the site number and the remainder.
std::optional<std::pair<std::uint16_t, std::string_view>> site_of(std::string_view alarm) {
  constexpr std::string_view kPrefix = "site.";
  if (!alarm.starts_with(kPrefix)) return std::nullopt;
  std::uint16_t site = 0;
  const char* const end = alarm.data() + alarm.size();
  const auto read = std::from_chars(alarm.data() + kPrefix.size(), end, site);
  if (read.ec != std::errc() || read.ptr == end || *read.ptr != '.') return std::nullopt;
  return std::pair(site, std::string_view(read.ptr + 1, end));
}

std::optional<Watcher> watcher_at(std::uint16_t site, std::string_view what) {
  if (what == "lost") return Watcher{std::string(kSites)};
  if (what.starts_with("disk") || what.starts_with("path-") || what.starts_with("hung-") ||
      what.starts_with("certificate-")) {
    return Watcher{remote_execution::kGroup, site};
  }
  if (what.starts_with("clock")) return Watcher{clock::kGroup, site};
  if (what == "archive") return Watcher{scheduling::kGroup, site};
  if (what == "audit") return Watcher{operators::kGroup, site};
  if (what == "retention-record") return Watcher{kRecorderGroup, site};
  if (what == "sensors" || what.starts_with("retention-")) {
    return Watcher{sensors::protocol::kGroup, site};
  }
  return std::nullopt;
}

/// Returns true if the lot has a hold that the alarm did not report.
bool has_new_hold(const Cause& cause, const Alarm& alarm) {
  const std::vector<catalog::HoldEntry>& known = alarm.facts.holds;
  const std::vector<catalog::HoldEntry>& holds = cause.facts.holds;
  if (known.empty() || holds.empty() || known.front().hold == 0) {
    return catalog::released_alarm_has_new_hold(cause.text, alarm.text);
  }
  // Hold numbers are reused, so the same numbers with another reason are a new hold.
  if (holds == known) return cause.text != alarm.text;
  return std::ranges::any_of(
      holds, [&known](const auto& hold) { return std::ranges::count(known, hold) == 0; });
}

Cause ended(const std::string& name, const Alarm& alarm) {
  return {name, alarm.source, alarm.text, alarm.priority, false};
}

/// Drops the least urgent new alarms if the table cannot hold them all.
void limit_new_alarms(std::vector<Cause>& raised, const AlarmTable& table,
                      std::vector<Cause>& causes) {
  const auto active = static_cast<std::size_t>(
      std::ranges::count_if(table.alarms(), [](const auto& each) { return each.second.active; }));
  const std::size_t room = AlarmTable::kAlarms - kReserve;
  const std::size_t max = room - std::min(room, active);
  const auto known = table.alarms().find(kFull);
  const bool is_reported = known != table.alarms().end() && known->second.active;
  if (raised.size() > max) {
    std::ranges::sort(raised, {}, [](const Cause& cause) {
      return std::pair(cause.priority, std::string_view(cause.alarm));
    });
    raised.resize(max);
    const std::string text =
        fmt::format("is at its limit of {} active alarms; the least urgent are not shown", room);
    if (!is_reported) causes.push_back({kFull, "alarms", text, 1, true});
  } else if (is_reported) {
    causes.push_back(ended(kFull, known->second));
  }
}

}  // namespace

std::optional<Watcher> watcher_of(std::string_view alarm) {
  if (const auto site = site_of(alarm)) return watcher_at(site->first, site->second);
  const bool is_of_plant =
      alarm.starts_with("station.") && (alarm.ends_with(".silent") || alarm.ends_with(".obstacle"));
  const bool is_lot_alarm = alarm.starts_with("lot.") || alarm.starts_with("plant.");
  if (is_lot_alarm || is_of_plant) return Watcher{scheduling::kGroup};
  const bool is_drop_alarm = alarm.starts_with("station.") && alarm.ends_with(".readings");
  if (is_drop_alarm || alarm.starts_with("sensor.") || alarm.starts_with("device.") ||
      alarm == "sensors.capacity") {
    return Watcher{sensors::protocol::kGroup};
  }
  if (alarm.starts_with("chart.")) return Watcher{charts::kGroup};
  if (alarm.starts_with("forwarding.")) return Watcher{gateways::kForwardingGroup};
  if (alarm.starts_with("notification.")) return Watcher{gateways::kNotificationGroup};
  if (alarm.starts_with("mqtt.")) return Watcher{gateways::kMqttGroup};
  const bool is_service =
      alarm.starts_with("service.") &&
      (alarm.ends_with(".members") || alarm.find(".restart-") != std::string_view::npos);
  return is_service ? std::optional(Watcher{std::string(kServices)}) : std::nullopt;
}

void ConditionTracker::set_reports(const std::string& service,
                                   const std::map<ProcessId, news::Statement>& reports) {
  Part part;
  for (const auto& [member, statement] : reports) {
    part.watchers.insert({service, member.site().value});
    if (statement.is_oldest) part.watchers.insert({service});
  }
  for (const auto& [member, statement] : reports) {
    for (const news::Standing& standing : statement.standing) {
      add(part, {service, member.site().value}, standing);
    }
  }
  parts_[service] = std::move(part);
}

void ConditionTracker::add(Part& part, const Watcher& watcher,
                           const news::Standing& standing) const {
  for (Cause& cause : causes_of(standing.subject, standing.body, {})) {
    const auto owner = watcher_of(cause.alarm);
    const bool belongs_to_watcher = owner && owner->service == watcher.service &&
                                    (owner->site == 0 || owner->site == watcher.site);
    if (!belongs_to_watcher || !cause.raises) continue;
    std::string alarm = cause.alarm;
    part.conditions.insert_or_assign(std::move(alarm),
                                     Condition{std::move(cause), standing.is_open});
  }
}

void ConditionTracker::set_local_conditions(std::string_view part,
                                            const std::vector<Condition>& conditions) {
  Part seen;
  seen.watchers.insert({std::string(part)});
  for (const Condition& condition : conditions) {
    seen.conditions.insert_or_assign(condition.cause.alarm, condition);
  }
  parts_[std::string(part)] = std::move(seen);
}

bool ConditionTracker::belongs_to_removed_station(std::string_view alarm) const {
  constexpr std::string_view kPrefix = "station.";
  if (stations_.empty() || !alarm.starts_with(kPrefix)) return false;
  const std::string_view rest = alarm.substr(kPrefix.size());
  return !stations_.contains(std::string(rest.substr(0, rest.find('.'))));
}

bool ConditionTracker::covers(std::string_view alarm) const {
  const auto site = site_of(alarm);
  if (site && !sites_.empty() && !sites_.contains(site->first)) return true;
  if (belongs_to_removed_station(alarm)) return true;
  const auto watcher = watcher_of(alarm);
  if (!watcher) return alarm == kFull;
  const auto part = parts_.find(watcher->service);
  return part != parts_.end() && part->second.watchers.contains(*watcher);
}

const Condition* ConditionTracker::find(const std::string& alarm) const {
  for (const auto& [service, part] : parts_) {
    const auto found = part.conditions.find(alarm);
    if (found != part.conditions.end()) return &found->second;
  }
  return nullptr;
}

std::vector<Cause> ConditionTracker::differences(const AlarmTable& table, Rules rules) const {
  std::vector<Cause> causes;
  for (const auto& [name, alarm] : table.alarms()) {
    const bool is_cleared = alarm.active && name != kFull && covers(name) && find(name) == nullptr;
    if (is_cleared) causes.push_back(ended(name, alarm));
  }
  std::vector<Cause> raised;
  for (const auto& [service, part] : parts_) {
    for (const auto& [name, condition] : part.conditions) {
      if (condition.is_open || !covers(name)) continue;
      const Cause& cause = condition.cause;
      const auto known = table.alarms().find(name);
      if (known == table.alarms().end() || !known->second.active) {
        raised.push_back(cause);
        continue;
      }
      const Alarm& alarm = known->second;
      const bool has_same_facts = rules < Rules::kFacts || alarm.facts == cause.facts;
      if (alarm.text == cause.text && alarm.priority == cause.priority && has_same_facts) continue;
      const bool was_acknowledged = !alarm.acknowledged_by.empty();
      if (was_acknowledged && has_new_hold(cause, alarm)) causes.push_back(ended(name, alarm));
      causes.push_back(cause);
    }
  }
  limit_new_alarms(raised, table, causes);
  std::ranges::move(raised, std::back_inserter(causes));
  return causes;
}

}  // namespace cohort::services::alarms
