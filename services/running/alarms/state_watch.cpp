#include "services/running/alarms/state_watch.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/tools/plant_level.h"
#include "sensors/api.h"
#include "services/clients/charts/api.h"
#include "services/clients/clock/api.h"
#include "services/clients/gateways/api.h"
#include "services/clients/gateways/forwarding/api.h"
#include "services/clients/operators/api.h"
#include "services/clients/operators/local_reads.h"
#include "services/clients/remote_execution/api.h"
#include "services/clients/scheduling/api.h"

namespace cohort::services::alarms {

namespace {

/// Minimum interval between two polls of a service.
constexpr Duration kMinPollInterval = millis(250);
/// Maximum number of alarm changes (causes) per update.
constexpr std::size_t kMaxCausesPerUpdate = 100;

std::set<std::string> all_watchers() {
  return {std::string(kSites),        std::string(kServices),
          scheduling::kGroup,         sensors::protocol::kGroup,
          gateways::kForwardingGroup, gateways::kNotificationGroup,
          remote_execution::kGroup,   clock::kGroup,
          operators::kGroup,          gateways::kMqttGroup};
}

/// Returns true for an alarm that must not be raised yet, because a member of release 0.3 could
/// become the oldest and would never clear it.
bool awaits_upgrade(std::string_view alarm, const FeatureSet& features) {
  if (alarm == "sensors.capacity") return !features.has(feature::kLongHistory);
  return !features.has(feature::kLongHistory) && alarm.starts_with("site.") &&
         (alarm.contains(".retention-") || alarm.contains(".certificate-"));
}

}  // namespace

struct StateWatch::Impl {
  Impl(ServiceMember& its_member, Options its_options)
      : member(its_member), options(std::move(its_options)) {}

  ServiceMember& member;
  Options options;
  bool is_stopped = false;
  FeatureSet features;
  bool has_polled = false;
  ConditionTracker tracker;
  scheduling::RowFollower rows{scheduling::RowFollower::Scope::kStationsOnly};
  std::set<std::string> due;
  MonotonicTime all_due{};
  std::map<std::string, std::map<ProcessId, news::Statement>> reports;  ///< Keyed by service.
  /// Time at which each site or service went missing.
  std::map<std::string, MonotonicTime> missed;

  MonotonicTime now() const { return member.process().scheduler().now(); }
  Rules rules() const;
  void reset();
  /// Builds the condition for a missing site or service. It remains undetermined until the grace
  /// period expires.
  Condition missing(Cause cause, Duration grace_period);
  void found(const std::string& alarm) { missed.erase(alarm); }

  static task::Task<void> run(std::shared_ptr<Impl> impl);
  static task::Task<void> poll(std::shared_ptr<Impl> impl);
  static task::Task<void> poll_sites(std::shared_ptr<Impl> impl);
  static task::Task<void> poll_services(std::shared_ptr<Impl> impl);
  static task::Task<void> poll_stations(std::shared_ptr<Impl> impl);
  static task::Task<void> ask(std::shared_ptr<Impl> impl, std::string service);
  static task::Task<void> compare(std::shared_ptr<Impl> impl);
};

Rules StateWatch::Impl::rules() const {
  if (features.has(feature::kAlarmFacts)) return Rules::kFacts;
  if (features.has(feature::kKeptShelves)) return Rules::kKeptShelves;
  return features.has(feature::kPolledAlarms) ? Rules::kPresent : Rules::kFirstRelease;
}

void StateWatch::Impl::reset() {
  has_polled = false;
  tracker = {};
  rows.reset();
  all_due = {};
  reports.clear();
  missed.clear();
}

Condition StateWatch::Impl::missing(Cause cause, Duration grace_period) {
  const MonotonicTime since = missed.try_emplace(cause.alarm, now()).first->second;
  return {std::move(cause), now() - since < grace_period};
}

task::Task<void> StateWatch::Impl::run(std::shared_ptr<Impl> impl) {
  client::Process& process = impl->member.process();
  while (!impl->is_stopped && !process.closed()) {
    if (!impl->member.oldest()) {
      impl->reset();
    } else if (!impl->features.has(feature::kPolledAlarms)) {
      impl->features = co_await tools::plant_features(process);
      if (impl->is_stopped) co_return;
      if (!impl->features.has(feature::kPolledAlarms)) {
        // At compatibility level 1, alarms are driven only by news events.
        impl->has_polled = true;
        co_await process.scheduler().sleep_for(kMinPollInterval);
      }
      continue;
    } else {
      co_await poll(impl);
    }
    if (!impl->is_stopped) co_await process.scheduler().sleep_for(kMinPollInterval);
  }
}

task::Task<void> StateWatch::Impl::poll(std::shared_ptr<Impl> impl) {
  if (impl->now() >= impl->all_due) {
    impl->due = all_watchers();
    if (impl->options.minimums.contains(charts::kGroup)) impl->due.insert(charts::kGroup);
    if (impl->options.minimums.contains(kRecorderGroup)) impl->due.insert(kRecorderGroup);
    impl->all_due = impl->now() + kPeriod;
  }
  if (impl->due.empty()) co_return;
  for (const std::string& watcher : std::exchange(impl->due, {})) {
    if (watcher == kSites) {
      co_await poll_sites(impl);
    } else if (watcher == kServices) {
      co_await poll_services(impl);
    } else {
      co_await ask(impl, watcher);
    }
    if (watcher == scheduling::kGroup) co_await poll_stations(impl);
    if (impl->is_stopped || !impl->member.oldest()) co_return;
  }
  impl->has_polled = true;
  co_await compare(impl);
}

task::Task<void> StateWatch::Impl::poll_sites(std::shared_ptr<Impl> impl) {
  impl->features = co_await tools::plant_features(impl->member.process());
  if (impl->is_stopped) co_return;
  const Result<client::Message> plant = co_await impl->member.process().inspect("sites");
  if (impl->is_stopped || !plant || !plant->flag("serving")) co_return;
  std::set<std::int64_t> present;
  for (const client::Message& member : plant->list("members"))
    present.insert(member.integer("site"));
  std::set<std::uint16_t> sites;
  std::vector<Condition> lost;
  for (const client::Message& host : plant->list("hosts")) {
    const std::int64_t site = host.integer("site");
    sites.insert(static_cast<std::uint16_t>(site));
    const std::string alarm = fmt::format("site.{}.lost", site);
    if (present.contains(site)) {
      impl->found(alarm);
      continue;
    }
    const std::string text = fmt::format(
        "is unreachable: check host '{}', its daemon and its network", host.text("name"));
    lost.push_back(impl->missing(fitting({alarm, fmt::format("site {}", site), text, 1, true}),
                                 kSiteGracePeriod));
  }
  impl->tracker.set_sites(std::move(sites));
  impl->tracker.set_local_conditions(kSites, lost);
}

task::Task<void> StateWatch::Impl::poll_services(std::shared_ptr<Impl> impl) {
  std::vector<Condition> conditions;
  /// Names of the restart alarms for sites where the service is running again.
  std::set<std::string> filled;
  for (const auto& [service, minimum] : impl->options.minimums) {
    const auto view = co_await impl->member.process().look_up(service);
    if (impl->is_stopped) co_return;
    if (!view && view.error().code != Errc::kUnknownGroup) co_return;
    const std::size_t members = view ? view->members.size() : 0;
    Cause cause = members_of(service, members, minimum);
    for (const ProcessId member : view ? view->members : std::vector<ProcessId>()) {
      filled.insert(given_up_at(service, member.site().value));
    }
    if (cause.raises) {
      conditions.push_back(impl->missing(std::move(cause), kServiceGracePeriod));
    } else {
      impl->found(cause.alarm);
    }
  }
  // A news event raises an alarm when attempts to restart a service are abandoned. The alarm stays
  // active until the service is running on that site again.
  for (const auto& [name, alarm] : impl->options.table->alarms()) {
    const bool is_empty = name.find(".restart-") != std::string::npos && !filled.contains(name) &&
                          impl->options.minimums.contains(alarm.source);
    if (is_empty) conditions.push_back({{name, alarm.source, alarm.text, alarm.priority}, true});
  }
  impl->tracker.set_local_conditions(kServices, conditions);
}

/// Refreshes the station list, so that the alarms of removed stations can be cleared. A removed
/// station cannot clear them itself.
task::Task<void> StateWatch::Impl::poll_stations(std::shared_ptr<Impl> impl) {
  const bool is_any_active = std::ranges::any_of(
      impl->options.table->alarms(),
      [](const auto& each) { return each.second.active && each.first.starts_with("station."); });
  if (!is_any_active || impl->is_stopped) co_return;
  const auto changes = co_await impl->rows.update(impl->member.process());
  if (impl->is_stopped || !changes || !changes->is_snapshot) co_return;
  std::set<std::string> stations;
  for (const scheduling::StationRow& row : impl->rows.stations()) stations.insert(row.station);
  impl->tracker.set_stations(std::move(stations));
}

task::Task<void> StateWatch::Impl::ask(std::shared_ptr<Impl> impl, std::string service) {
  // Recorders and MQTT gateways of release 0.3 do not answer this query.
  if (service == gateways::kMqttGroup && !impl->features.has(feature::kLongHistory)) co_return;
  if (service == kRecorderGroup && !impl->features.has(feature::kPackedRecord)) co_return;
  auto reports =
      co_await news::ask_standing(impl->member.process(), service, impl->reports[service]);
  if (impl->is_stopped) co_return;
  impl->reports[service] = reports ? std::move(*reports) : std::map<ProcessId, news::Statement>();
  impl->tracker.set_reports(service, impl->reports[service]);
}

task::Task<void> StateWatch::Impl::compare(std::shared_ptr<Impl> impl) {
  const AlarmTable& table = *impl->options.table;
  const bool has_old_rules = impl->features.has(feature::kKeptShelves) && !table.keeps_shelves() &&
                             !table.alarms().empty();
  if (has_old_rules || impl->options.has_unfinished_update()) {
    // An empty update applies the new rules to alarms that were raised before the upgrade. It also
    // discards a failed member's unfinished update, which a restart would apply much too late.
    std::vector<Cause> none;
    const bool taken = co_await impl->options.hand_in(std::move(none));
    if (impl->is_stopped || !taken) co_return;
  }
  std::vector<Cause> all = impl->tracker.differences(table, impl->rules());
  const FeatureSet features = impl->features;
  std::erase_if(all,
                [&features](const Cause& cause) { return awaits_upgrade(cause.alarm, features); });
  for (std::size_t from = 0; from < all.size(); from += kMaxCausesPerUpdate) {
    const auto first = all.begin() + static_cast<std::ptrdiff_t>(from);
    const auto last =
        all.begin() + static_cast<std::ptrdiff_t>(std::min(all.size(), from + kMaxCausesPerUpdate));
    const bool taken = co_await impl->options.hand_in(std::vector<Cause>(first, last));
    if (impl->is_stopped || !taken || !impl->member.oldest()) co_return;
  }
}

StateWatch::StateWatch(ServiceMember& member, Options options)
    : impl_(std::make_shared<Impl>(member, std::move(options))) {}

StateWatch::~StateWatch() {
  impl_->is_stopped = true;
}

void StateWatch::start() {
  operators::prefer_local_reads(impl_->member.process());
  impl_->member.process().scheduler().spawn(Impl::run(impl_));
}

void StateWatch::poll_soon(std::string_view alarm) {
  if (const auto watcher = watcher_of(alarm)) impl_->due.insert(watcher->service);
}

bool StateWatch::has_polled() const {
  return impl_->has_polled;
}

bool StateWatch::decides(const std::string& alarm) const {
  // The remote execution service cannot report that it is hung, so its child processes post this
  // alarm.
  if (alarm.ends_with(std::string(".hung-") + remote_execution::kGroup)) return false;
  if (awaits_upgrade(alarm, impl_->features)) return true;
  const auto watcher = watcher_of(alarm);
  return impl_->tracker.covers(alarm) && !(watcher && watcher->service == kServices);
}

Rules StateWatch::rules() const {
  return impl_->rules();
}

}  // namespace cohort::services::alarms
