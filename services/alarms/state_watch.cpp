#include "services/alarms/state_watch.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "platform/base/levels.h"
#include "platform/tools/plant_level.h"
#include "sensors/api.h"
#include "services/clock/api.h"
#include "services/gateways/forwarding/protocol.h"
#include "services/gateways/notices.h"
#include "services/operators/api.h"
#include "services/remote_execution/api.h"
#include "services/scheduling/api.h"

namespace cohort::services::alarms {

namespace {

/// At most so often is one service asked, and the level of a plant with old hosts.
constexpr Duration kPause = millis(250);
constexpr Duration kLevelPause = seconds(1);
/// Of one update.
constexpr std::size_t kCauses = 100;
constexpr std::uint32_t kLevelOfKeptShelves = 4;

std::set<std::string> all_watchers() {
  return {std::string(kSites),        std::string(kServices),
          scheduling::kGroup,         sensors::protocol::kGroup,
          gateways::kForwardingGroup, gateways::kNotificationGroup,
          remote_execution::kGroup,   clock::kGroup,
          operators::kGroup};
}

}  // namespace

struct StateWatch::Parts {
  Parts(ServiceMember& its_member, Options its_options)
      : member(its_member), options(std::move(its_options)) {}

  ServiceMember& member;
  Options options;
  bool is_over = false;
  std::uint32_t level = kFirstLevel;
  bool has_looked = false;
  Picture picture;
  std::set<std::string> due;
  MonotonicTime all_due{};
  std::map<std::string, std::map<ProcessId, news::Statement>> said;  ///< by service
  std::map<std::string, MonotonicTime> missed;  ///< lost sites, services: since when

  MonotonicTime now() const { return member.process().scheduler().now(); }
  void begin_anew();
  /// Whether something that is missing has been so for long enough.
  Condition missing(Cause cause, Duration patience);
  void found(const std::string& alarm) { missed.erase(alarm); }

  static task::Task<void> run(std::shared_ptr<Parts> parts);
  static task::Task<void> look(std::shared_ptr<Parts> parts);
  static task::Task<void> look_at_sites(std::shared_ptr<Parts> parts);
  static task::Task<void> look_at_services(std::shared_ptr<Parts> parts);
  static task::Task<void> look_at_stations(std::shared_ptr<Parts> parts);
  static task::Task<void> ask(std::shared_ptr<Parts> parts, std::string service);
  static task::Task<void> compare(std::shared_ptr<Parts> parts);
};

void StateWatch::Parts::begin_anew() {
  has_looked = false;
  picture = {};
  all_due = {};
  said.clear();
  missed.clear();
}

Condition StateWatch::Parts::missing(Cause cause, Duration patience) {
  const MonotonicTime since = missed.try_emplace(cause.alarm, now()).first->second;
  return {std::move(cause), now() - since < patience};
}

task::Task<void> StateWatch::Parts::run(std::shared_ptr<Parts> parts) {
  client::Process& process = parts->member.process();
  while (!parts->is_over && !process.closed()) {
    if (!parts->member.oldest()) {
      parts->begin_anew();
    } else if (parts->level <= kFirstLevel) {
      parts->level = co_await tools::plant_level(process);
      if (parts->is_over) co_return;
      if (parts->level <= kFirstLevel) {
        parts->has_looked = true;  // alarms follow from news, as at the old hosts
        co_await process.scheduler().sleep_for(kLevelPause);
      }
      continue;
    } else {
      co_await look(parts);
    }
    if (!parts->is_over) co_await process.scheduler().sleep_for(kPause);
  }
}

task::Task<void> StateWatch::Parts::look(std::shared_ptr<Parts> parts) {
  if (parts->now() >= parts->all_due) {
    parts->due = all_watchers();
    parts->all_due = parts->now() + kPeriod;
  }
  if (parts->due.empty()) co_return;
  for (const std::string& watcher : std::exchange(parts->due, {})) {
    if (watcher == kSites) {
      co_await look_at_sites(parts);
    } else if (watcher == kServices) {
      co_await look_at_services(parts);
    } else {
      co_await ask(parts, watcher);
    }
    if (watcher == scheduling::kGroup) co_await look_at_stations(parts);
    if (parts->is_over || !parts->member.oldest()) co_return;
  }
  parts->has_looked = true;
  co_await compare(parts);
}

task::Task<void> StateWatch::Parts::look_at_sites(std::shared_ptr<Parts> parts) {
  const Result<client::Message> plant = co_await parts->member.process().inspect("sites");
  if (parts->is_over || !plant || !plant->flag("serving")) co_return;
  parts->level = std::max(parts->level, static_cast<std::uint32_t>(plant->integer("level")));
  std::set<std::int64_t> there;
  for (const client::Message& member : plant->list("members")) there.insert(member.integer("site"));
  std::set<std::uint16_t> sites;
  std::vector<Condition> lost;
  for (const client::Message& host : plant->list("hosts")) {
    const std::int64_t site = host.integer("site");
    sites.insert(static_cast<std::uint16_t>(site));
    const std::string alarm = fmt::format("site.{}.lost", site);
    if (there.contains(site)) {
      parts->found(alarm);
      continue;
    }
    const std::string text = fmt::format(
        "is lost: its host '{}', its daemon or its network does not work", host.text("name"));
    lost.push_back(parts->missing(fitting({alarm, fmt::format("site {}", site), text, 1, true}),
                                  kSitePatience));
  }
  parts->picture.set_sites(std::move(sites));
  parts->picture.see(kSites, lost);
}

task::Task<void> StateWatch::Parts::look_at_services(std::shared_ptr<Parts> parts) {
  std::vector<Condition> conditions;
  std::set<std::string> filled;  ///< alarms about places that have a member
  for (const auto& [service, minimum] : parts->options.minimums) {
    const auto view = co_await parts->member.process().look_up(service);
    if (parts->is_over) co_return;
    if (!view && view.error().code != Errc::kUnknownGroup) co_return;
    const std::size_t members = view ? view->members.size() : 0;
    Cause cause = members_of(service, members, minimum);
    for (const ProcessId member : view ? view->members : std::vector<ProcessId>()) {
      filled.insert(given_up_at(service, member.site().value));
    }
    if (cause.raises) {
      conditions.push_back(parts->missing(std::move(cause), kServicePatience));
    } else {
      parts->found(cause.alarm);
    }
  }
  // News say where a service was given up; that lasts until somebody is there.
  for (const auto& [name, alarm] : parts->options.table->alarms()) {
    const bool is_empty = name.find(".restart-") != std::string::npos && !filled.contains(name) &&
                          parts->options.minimums.contains(alarm.source);
    if (is_empty) conditions.push_back({{name, alarm.source, alarm.text, alarm.priority}, true});
  }
  parts->picture.see(kServices, conditions);
}

/// What stations report themselves ends by their own word, which those that were removed from the
/// plant do not give any more.
task::Task<void> StateWatch::Parts::look_at_stations(std::shared_ptr<Parts> parts) {
  const bool is_any_active = std::ranges::any_of(
      parts->options.table->alarms(),
      [](const auto& each) { return each.second.active && each.first.starts_with("station."); });
  if (!is_any_active || parts->is_over) co_return;
  const auto answer = co_await scheduling::ask<scheduling::Stations>(parts->member.process());
  if (parts->is_over || !answer) co_return;
  std::set<std::string> stations;
  for (const scheduling::StationRow& row : answer->stations) stations.insert(row.station);
  parts->picture.set_stations(std::move(stations));
}

task::Task<void> StateWatch::Parts::ask(std::shared_ptr<Parts> parts, std::string service) {
  auto said = co_await news::ask_standing(parts->member.process(), service, parts->said[service]);
  if (parts->is_over) co_return;
  parts->said[service] = said ? std::move(*said) : std::map<ProcessId, news::Statement>();
  parts->picture.hear(service, parts->said[service]);
}

task::Task<void> StateWatch::Parts::compare(std::shared_ptr<Parts> parts) {
  const AlarmTable& table = *parts->options.table;
  if (parts->level >= kLevelOfKeptShelves && !table.keeps_shelves() && !table.alarms().empty()) {
    // Alarms from before the upgrade get the new rules with an update that has no causes.
    std::vector<Cause> none;
    const bool taken = co_await parts->options.hand_in(std::move(none));
    if (parts->is_over || !taken) co_return;
  }
  const std::vector<Cause> all = parts->picture.differences(table);
  for (std::size_t from = 0; from < all.size(); from += kCauses) {
    const auto first = all.begin() + static_cast<std::ptrdiff_t>(from);
    const auto last =
        all.begin() + static_cast<std::ptrdiff_t>(std::min(all.size(), from + kCauses));
    const bool taken = co_await parts->options.hand_in(std::vector<Cause>(first, last));
    if (parts->is_over || !taken || !parts->member.oldest()) co_return;
  }
}

StateWatch::StateWatch(ServiceMember& member, Options options)
    : parts_(std::make_shared<Parts>(member, std::move(options))) {}

StateWatch::~StateWatch() {
  parts_->is_over = true;
}

void StateWatch::start() {
  parts_->member.process().scheduler().spawn(Parts::run(parts_));
}

void StateWatch::look_soon(std::string_view alarm) {
  if (const auto watcher = watcher_of(alarm)) parts_->due.insert(watcher->service);
}

bool StateWatch::has_looked() const {
  return parts_->has_looked;
}

bool StateWatch::decides(const std::string& alarm) const {
  // A hung watcher cannot report itself, so its children post this alarm.
  if (alarm.ends_with(std::string(".hung-") + remote_execution::kGroup)) return false;
  const auto watcher = watcher_of(alarm);
  return parts_->picture.covers(alarm) && !(watcher && watcher->service == kServices);
}

Rules StateWatch::rules() const {
  if (parts_->level >= kLevelOfKeptShelves) return Rules::kKeptShelves;
  return parts_->level > kFirstLevel ? Rules::kPresent : Rules::kFirstRelease;
}

}  // namespace cohort::services::alarms
