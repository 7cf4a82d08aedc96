/// Fixture with three in-memory hosts that run only the scheduling service. Tests can copy the
/// disks and set the clocks. A simulated power failure discards unsynced writes.
#pragma once

#include "platform/store/memory_store.h"
#include "service_plant.h"
#include "services/running/scheduling/member/service.h"

namespace cohort::test {

class SchedulingHosts {
 public:
  using Service = services::scheduling::SchedulingService;
  using Sites = std::vector<std::uint16_t>;
  using Disk = store::MemoryStore::Disk;
  using Backup = std::map<std::uint16_t, std::pair<Disk, wire::KeptLog>>;
  static constexpr const char* kGroup = services::scheduling::kGroup;
  static inline const Sites kAll{1, 2, 3};

  explicit SchedulingHosts(std::uint32_t level = kNewestLevel) : plant(3, level) {
    options.model = mini_fab();
    for (const std::uint16_t site : kAll) disks[site] = std::make_shared<Disk>();
  }

  WallTime wall(std::uint16_t site) {
    constexpr Duration kEpoch = std::chrono::days(20'000);
    return WallTime{(kEpoch + plant.now().time_since_epoch() + clock_offsets[site]).count()};
  }
  void shift_clocks(Duration by) {
    for (const std::uint16_t site : kAll) clock_offsets[site] += by;
  }

  void start_members(const Sites& sites = kAll) {
    for (const std::uint16_t site : sites) {
      const auto member = std::make_shared<Member<Service>>();
      App* const app = member->app = &plant.open(site, kGroup);
      const auto store = app->keep(std::make_shared<store::MemoryStore>(
          disks[site], [app](std::function<void()> done) { app->scheduler().post(done); }));
      options.member = options_of(member, plant, kGroup, site);
      options.member.sites = {SiteId{1}, SiteId{2}, SiteId{3}};
      options.member.wall_now = [this, site] { return wall(site); };
      ++options.random_seed;
      member->service = app->keep(std::make_shared<Service>(app->process(), options, *store));
      app->spawn(start_member(member));
      members[site] = member;
    }
  }
  bool wait_until_open() {
    const auto is_open = [](const auto& entry) {
      return entry.second->up() && entry.second->service->state().is_open();
    };
    return plant.run_until([&] { return std::ranges::all_of(members, is_open); });
  }
  /// Starts the members, and returns true once they have been in service for one second.
  bool serve(const Sites& sites = kAll) {
    start_members(sites);
    const bool is_open = wait_until_open();
    plant.run(seconds(1));
    return is_open;
  }
  void kill_member(std::uint16_t site) {
    plant.kill(*members.at(site)->app);
    members.erase(site);
  }
  void power_off() {
    for (const std::uint16_t site : kAll) {
      std::vector<Bytes>& records = plant.group_log(site, kGroup).records;
      if (!records.empty()) records = plant.group_log(site, kGroup, false);
    }
    for (const std::uint16_t site : kAll) plant.kill_site(site);
    members.clear();
  }
  void power_on(const Sites& sites = kAll) {
    for (const std::uint16_t site : sites) plant.start(site);
    plant.run(seconds(3));
  }
  /// Restarts all hosts, with their clocks shifted by `outage`.
  bool restart(Duration outage = {}) {
    power_off();
    shift_clocks(outage);
    power_on();
    return serve();
  }
  Backup back_up() {
    Backup backup;
    for (const auto& [site, disk] : disks) backup[site] = {*disk, plant.group_log(site, kGroup)};
    return backup;
  }
  void restore(const Backup& backup) {
    for (const auto& [site, copy] : backup) {
      *disks[site] = copy.first;
      plant.group_log(site, kGroup) = copy.second;
    }
  }

  /// Creates a client at the first member's site, and runs the task that `make` returns for that
  /// client.
  template <typename T, typename Make>
  Result<T> run_client(Make make) {
    App& app = plant.open(members.begin()->first);
    const auto result = std::make_shared<std::optional<Result<T>>>();
    app.spawn(connect_and_run<T>(&app, std::move(make), result));
    plant.run_until([&] { return result->has_value(); });
    plant.kill(app);
    return result->value_or(make_error(Errc::kTimedOut, "no answer"));
  }
  /// Sends a command by plain ABCAST, as clients of all releases do. Returns true as soon as the
  /// command is confirmed.
  bool command(const services::dispatch::Command& given) {
    const auto send = [&](client::Process& p) { return services::scheduling::command(p, given); };
    return run_client<client::Message>(send).has_value();
  }
  bool start_lot(const std::string& lot) {
    return command(services::dispatch::ReleaseLots{"Pa", 1, lot});
  }
  /// Returns true if the scheduling service reports an active alarm with this name or subject.
  bool has_alarm(const std::string& name) {
    namespace news = services::news;
    const auto statements = run_client<std::map<ProcessId, news::Statement>>(
        [](client::Process& process) { return news::ask_standing(process, kGroup, {}); });
    for (const auto& [member, statement] : statements.value()) {
      for (const news::Standing& each : statement.standing) {
        if (each.subject == name || each.body.text("alarm") == name) return true;
      }
    }
    return false;
  }
  const services::scheduling::SchedulingState& state() const {
    return members.begin()->second->service->state();
  }
  const services::dispatch::Book& book() const { return state().book().book(); }

  Plant plant;
  Service::Options options;
  std::map<std::uint16_t, Duration> clock_offsets;
  std::map<std::uint16_t, std::shared_ptr<Disk>> disks;
  std::map<std::uint16_t, std::shared_ptr<Member<Service>>> members;

 private:
  template <typename T, typename Make>
  static task::Task<void> connect_and_run(App* app, Make make,
                                          std::shared_ptr<std::optional<Result<T>>> result) {
    const Result<void> connected = co_await app->process().connect();
    if (connected) result->emplace(co_await make(app->process()));
  }
};

}  // namespace cohort::test
