/// Real members of the group "sensors" on three sites of a plant in memory; stations that read once
/// in 20 ms; the stores outlive the processes.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sensors/api.h"
#include "sensors/app/sensor_service.h"
#include "sensors/store/limits.h"
#include "sensors/store/memory_store.h"
#include "unit/services/service_plant.h"

namespace cohort::sensors {

using SensorMember = test::Member<SensorService>;

inline const std::vector<std::string> kStations{"Ma", "Mb", "Mc", "Md"};

struct StoredPlant {
  explicit StoredPlant(std::uint32_t level = kNewestLevel) : plant(3, level) {}

  test::Plant plant;
  std::map<std::uint16_t, MemoryStore> stores;
  std::map<std::uint16_t, std::shared_ptr<SensorMember>> members;
  std::map<std::string, std::uint16_t> collectors;  ///< whose process has the station's one link
  bool reads = true;
  double value = 1;                   ///< that all sensors read
  std::vector<std::string> failures;  ///< Errors that would have stopped a member.

  void open(std::uint16_t site) { open(site, stores[site], nullptr); }
  /// Starts a member on the given store. `wall_now` replaces the host's clock, and may be empty.
  void open(std::uint16_t site, Store& store, std::function<WallTime()> wall_now) {
    const auto member = std::make_shared<SensorMember>();
    member->app = &plant.open(site, "sensors");
    SensorService::Options options;
    options.member = test::options_of(member, plant, "sensors", site);
    if (wall_now) options.member.wall_now = std::move(wall_now);
    options.on_failure = [this](const Error& error) { failures.push_back(error.text); };
    options.stations = kStations;
    options.on_stations = [this, site](const std::set<std::string>& own) { share(site, own); };
    member->service = member->app->keep(
        std::make_shared<SensorService>(member->app->process(), std::move(options), store));
    members[site] = member;
    member->app->spawn(test::start_member(member));
  }
  void share(std::uint16_t site, const std::set<std::string>& own) {
    Outbox& outbox = members.at(site)->service->outbox();
    for (const std::string& station : kStations) {
      const auto now = collectors.find(station);
      const bool has = now != collectors.end() && now->second == site;
      if (has && !own.contains(station)) {
        outbox.disconnected(station, "another member collects it");
        collectors.erase(now);
      }
    }
  }
  void kill(std::uint16_t site) {
    plant.kill(*members.at(site)->app);
    members.erase(site);
    std::erase_if(collectors, [site](const auto& each) { return each.second == site; });
  }

  /// Each station takes one link at a time, and reads over it.
  void read() {
    for (auto& [site, member] : members) {
      if (!member->up()) continue;
      for (const auto& [station, collector] : member->service->intake().shares()) {
        if (collector != member->app->process().id()) continue;
        if (!collectors.contains(station)) {
          collectors[station] = site;
          member->service->outbox().connected(station);
        }
        if (collectors.at(station) != site || !reads) continue;
        Reading reading;
        reading.time = WallTime{plant.now().time_since_epoch().count()};
        reading.value = value;
        const SensorInfo info{station + ".flow", station, "flow", "l/min"};
        member->service->outbox().add(info, reading, reading.time).value();
      }
    }
  }
  void run(Duration duration) {
    for (const MonotonicTime end = plant.now() + duration; plant.now() < end;) {
      read();
      plant.run(millis(20));
    }
  }
  bool is_equal() {
    const HourDigests hours = stores[members.begin()->first].digest().get()->hours;
    for (auto& [site, member] : members) {
      if (!member->up() || !member->service->is_whole()) return false;
      if (stores[site].digest().get()->hours != hours) return false;
    }
    return true;
  }
  /// With nothing new on its way.
  bool becomes_equal() {
    reads = false;
    run(millis(500));
    const bool found = plant.run_until([this] { return is_equal(); }, seconds(60));
    reads = true;
    return found;
  }
  /// What a person asks for, from a process of its own.
  client::Message command(client::Message change) {
    const auto answer = std::make_shared<std::optional<client::Message>>();
    test::App& person = plant.open(1, "person");
    person.spawn(send(&person, std::move(change), answer));
    plant.run_until([&] { return answer->has_value(); });
    return answer->value_or(client::Message());
  }
  static task::Task<void> send(test::App* person, client::Message change,
                               std::shared_ptr<std::optional<client::Message>> answer) {
    const auto connected = co_await person->process().connect();
    const auto group = co_await person->process().look_up("sensors");
    if (!connected || !group) co_return;
    const auto done =
        co_await tools::update_data(person->process(), group->group, protocol::kChange,
                                    std::move(change), tools::UpdateMode::kDurable);
    if (done) *answer = *done;
  }
  /// From a process that asks for the permission first, where there is one.
  client::Message import(const Batch& batch, client::Message permission) {
    const auto answer = std::make_shared<std::optional<client::Message>>();
    test::App& person = plant.open(1, "person");
    person.spawn(send_batch(&person, batch, std::move(permission), answer));
    plant.run_until([&] { return answer->has_value(); });
    return answer->value_or(client::Message());
  }
  static task::Task<void> send_batch(test::App* person, Batch batch, client::Message permission,
                                     std::shared_ptr<std::optional<client::Message>> answer) {
    const auto connected = co_await person->process().connect();
    const auto group = co_await person->process().look_up("sensors");
    if (!connected || !group) co_return;
    if (permission.has("change")) {
      permission.set("importer", person->process().id());
      co_await tools::update_data(person->process(), group->group, protocol::kChange,
                                  std::move(permission), tools::UpdateMode::kDurable);
    }
    client::Destinations to;
    to.groups.push_back(group->group);
    client::Message message;
    message.set("batch", wire::pack(batch));
    tools::CallOptions options;
    options.order = client::Order::kTotal;
    const auto replies = co_await tools::call(person->process(), std::move(to), protocol::kImport,
                                              std::move(message), options);
    if (replies) *answer = replies->front().message;
  }
  std::vector<std::string> alarms(std::uint16_t site) {
    const EventFilter filter{.kinds = {EventKind::kAlarm, EventKind::kAlarmCleared}};
    std::vector<std::string> found;
    const WallTime end{limits::kTimeNs};
    for (const Event& event : stores[site].events({0}, end, filter, 100).value()) {
      found.push_back(event.sensor + ": " + event.text);
    }
    return found;
  }
  std::uint64_t readings(std::uint16_t site) {
    return total(stores[site].digest().get()->hours).readings;
  }
};

}  // namespace cohort::sensors
