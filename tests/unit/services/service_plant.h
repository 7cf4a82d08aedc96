/// A plant in memory with the real services on it: real protocols processes and tools
/// (unit/tools/plant_harness.h), the Mini-Fab's machines as equipment that outlives every site.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "services/clients/station_service/protocol.h"
#include "services/running/member/service_member.h"
#include "services/running/station_service/service.h"
#include "stations/host/tool_profile.h"
#include "stations/model/plant_clock.h"
#include "stations/simulated/machine.h"
#include "unit/stations/mini_fab.h"
#include "unit/tools/plant_harness.h"

namespace cohort::test {

/// Kills the daemons of a plant of three sites with all their clients, and starts them again.
inline void restart_daemons(Plant& plant) {
  for (std::uint16_t site = 1; site <= 3; ++site) plant.kill_site(site);
  for (std::uint16_t site = 1; site <= 3; ++site) plant.start(site);
  plant.run(seconds(2));
}

/// The world's machines on the plant clock; nothing that happens to a site touches them.
class Machines {
 public:
  Machines(Plant& plant, double factor) : plant_(&plant), clock_(WallTime{}, 0, factor) {}

  stations::Machine& add(const std::string& name) { return add(mini_fab_station(name)); }
  stations::Machine& add(const stations::StationModel& station) {
    return machines_.emplace(station.name, stations::Machine(station)).first->second;
  }
  stations::Machine& at(const std::string& name) {
    stations::Machine& machine = machines_.at(name);
    machine.advance(plant_now());
    return machine;
  }
  /// The machine begins a new life that remembers nothing.
  void forget(const std::string& name) {
    machines_.erase(name);
    add(name);
    ++memories_[name];
  }
  std::int64_t memory_of(const std::string& name) { return 1 + memories_[name]; }
  stations::PlantTime plant_now() const {
    return clock_.at(WallTime{plant_->now().time_since_epoch().count()});
  }
  const std::map<std::string, stations::Machine>& all() const { return machines_; }

  /// What each station holds under a recipe's name; it takes no text with "bad" in it.
  std::map<std::pair<std::string, std::string>, std::string> recipes;
  int recipes_given = 0;
  bool without_recipes = false;  ///< it knows no stream 7
  stations::ToolProfile profile = stations::cohort_profile();
  /// Of jobs that are over; none: as the machine says.
  std::optional<stations::JobState> ends_by;
  std::vector<stations::WaferValue> wafer_values;  ///< Values reported for every completed job.
  bool forgets = false;                            ///< jobs that are over, and says so
  stations::Progress progress = stations::Progress::kUnclear;
  std::string trouble;  ///< why it does not answer; empty: it does
  int strangers = 0;    ///< calls of members that do not keep its link, where one has to

  /// The carriers that stations expect, by station and load port, and what they were told.
  std::map<std::string, std::map<std::string, std::uint8_t>> expected;
  std::vector<std::string> words;  ///< "Me +C0001:2", "Me -C0001": in their order
  std::string refusal;             ///< why they take no carrier; empty: they do
  bool says_what_it_expects = true;
  std::vector<std::string> decisions;  ///< on carriers: "Me C0001 accepted"

 private:
  Plant* plant_;
  stations::PlantClock clock_;
  std::map<std::string, stations::Machine> machines_;
  std::map<std::string, std::int64_t> memories_;
};

/// One process's connection to one machine: a millisecond each way; it dies with the process, what
/// it asked for does not.
class MachineLink : public stations::Equipment {
 public:
  MachineLink(App& app, Machines& machines, std::string name)
      : app_(app), machines_(machines), name_(std::move(name)) {}

  void keep_link(bool is_kept) override { is_kept_ = is_kept; }
  void start(const stations::Job& job,
             std::function<void(Result<stations::StartReply>)> done) override {
    note_caller();
    later([this, job, done] {
      stations::StartReply reply = machines_.at(name_).start(job, machines_.plant_now());
      later([reply, done] { done(reply); });
    });
  }
  void hold_recipe(const std::string& name, const std::string& text,
                   std::function<void(Result<void>)> done) override {
    later([this, name, text, done] {
      if (machines_.without_recipes) {
        return done(make_error(Errc::kRefused, "it manages no recipes"));
      }
      if (text.find("bad") != std::string::npos) {
        return done(make_error(Errc::kInvalidArgument, "it refuses recipe " + name));
      }
      std::string& held = machines_.recipes[{name_, name}];
      if (std::exchange(held, text) != text) ++machines_.recipes_given;
      later([done] { done({}); });
    });
  }
  void read_recipe(const std::string& name,
                   std::function<void(Result<std::optional<std::string>>)> done) override {
    later([this, name, done] {
      const auto found = machines_.recipes.find({name_, name});
      done(found == machines_.recipes.end() ? std::nullopt : std::optional(found->second));
    });
  }
  void query(const std::string& key,
             std::function<void(Result<stations::JobStatus>)> done) override {
    note_caller();
    later([this, key, done] {
      if (!machines_.trouble.empty()) return done(make_error(Errc::kClosed, machines_.trouble));
      const stations::JobStatus status = status_of(key);
      later([status, done] { done(status); });
    });
  }
  std::uint64_t await_completion(const std::string& key,
                                 std::function<void(stations::JobStatus)> done) override {
    later([this, key, done] {
      const stations::JobStatus status = status_of(key);
      if (status.state != stations::JobState::kRunning) return done(status);
      await_completion(key, done);
    });
    return ++next_id_;
  }
  void stop_waiting(std::uint64_t) override {}
  bool read_records(std::function<void(Result<stations::StationRecords>)> done) override {
    if (machines_.forgets) return false;
    later([this, done] {
      if (!machines_.trouble.empty()) return done(make_error(Errc::kClosed, machines_.trouble));
      stations::StationRecords records = machines_.at(name_).export_records();
      records.memory_since_ns = machines_.memory_of(name_);
      done(records);
    });
    return true;
  }
  const stations::ToolProfile* profile() const override { return &machines_.profile; }
  void look_at_materials(const stations::Job&,
                         std::function<void(Result<stations::Materials>)> done) override {
    later([this, done] { done(stations::Materials{machines_.progress}); });
  }
  /// As a tool that counts a second announcement as a fault.
  void announce(const stations::LotCarrier& carrier, bool comes,
                std::function<void(Result<void>)> done) override {
    note_caller();
    later([this, carrier, comes, done] {
      if (!machines_.trouble.empty()) return done(make_error(Errc::kClosed, machines_.trouble));
      auto& expected = machines_.expected[name_];
      const bool is_known =
          machines_.says_what_it_expects ? expected.contains(carrier.id) : carrier.is_announced;
      if (is_known == comes) return later([done] { done({}); });
      machines_.words.push_back(name_ + (comes ? " +" : " -") + carrier.id +
                                (comes ? ":" + std::to_string(carrier.port) : ""));
      if (comes && !machines_.refusal.empty()) {
        return later([this, done] { done(make_error(Errc::kInvalidArgument, machines_.refusal)); });
      }
      if (comes) expected[carrier.id] = carrier.port;
      if (!comes) expected.erase(carrier.id);
      later([done] { done({}); });
    });
  }
  void decide(const std::string& carrier, bool is_accepted,
              std::function<void(Result<void>)> done) override {
    note_caller();
    machines_.decisions.push_back(name_ + " " + carrier + (is_accepted ? " accepted" : " refused"));
    later([done] { done({}); });
  }
  void locate(std::function<void(Result<std::string>)> done) override {
    later([this, done] {
      const std::string area = machines_.at(name_).position();
      later([area, done] { done(area); });
    });
  }
  std::uint64_t follow(const std::string& key,
                       std::function<void(const std::vector<std::string>&)> on_area) override {
    const std::uint64_t id = ++next_id_;
    look_where(key, 0, std::move(on_area));
    return id;
  }
  void withdraw(const std::string& key, std::function<void(Result<void>)> done) override {
    later([this, key, done] {
      machines_.at(name_).withdraw(key, machines_.plant_now());
      later([done] { done({}); });
    });
  }

 private:
  stations::JobStatus status_of(const std::string& key) {
    stations::JobStatus status = machines_.at(name_).query(key);
    const bool is_over = status.state == stations::JobState::kCompleted;
    if (is_over) status.wafer_values = machines_.wafer_values;
    if (is_over && machines_.ends_by) status.state = *machines_.ends_by;
    if (is_over && machines_.forgets) status = {.key = key};
    status.forgets = machines_.forgets;
    if (!machines_.forgets) status.memory_since_ns = machines_.memory_of(name_);
    return status;
  }
  void note_caller() {
    if (machines_.profile.link.persistent && !is_kept_) ++machines_.strangers;
  }
  void look_where(const std::string& key, std::size_t known,
                  std::function<void(const std::vector<std::string>&)> on_area) {
    later([this, key, known, on_area] {
      const stations::Machine& vehicle = machines_.at(name_);
      if (vehicle.running() == nullptr || vehicle.running()->job.key != key) return;
      const std::vector<std::string> areas = vehicle.areas_reached(machines_.plant_now());
      if (areas.size() > known) on_area(areas);
      look_where(key, areas.size(), on_area);
    });
  }
  void later(std::function<void()> function) {
    app_.scheduler().call_at(app_.scheduler().now() + millis(1), std::move(function));
  }

  App& app_;
  Machines& machines_;
  std::string name_;
  bool is_kept_ = false;
  std::uint64_t next_id_ = 0;
};

/// One member of a service: its process, what it said, the service itself.
template <typename Service>
struct Member {
  App* app = nullptr;
  std::shared_ptr<Service> service;
  std::vector<std::string> said;
  std::optional<Result<void>> started;

  bool up() const { return started && started->has_value(); }
  bool said_something_with(const std::string& part) const {
    for (const std::string& line : said) {
      if (line.find(part) != std::string::npos) return true;
    }
    return false;
  }
};

template <typename Service>
task::Task<void> start_member(std::shared_ptr<Member<Service>> member) {
  Result<void> connected = co_await member->app->process().connect();
  if (connected) connected = co_await member->service->start();
  member->started.emplace(std::move(connected));
}

using services::MemberOptions;

/// Options of a member at the app's site; its words go to `member`.
template <typename Service>
MemberOptions options_of(const std::shared_ptr<Member<Service>>& member, Plant& plant,
                         const std::string& service, std::uint16_t site) {
  MemberOptions options;
  options.service = service;
  options.site = SiteId{site};
  options.unix_pid = site;
  options.wall_now = [&plant] { return WallTime{plant.now().time_since_epoch().count()}; };
  options.log = [weak = std::weak_ptr(member)](std::string_view text) {
    if (const auto known = weak.lock()) known->said.emplace_back(text);
  };
  return options;
}

/// A group that hears why orders wait.
struct Watchers {
  GroupId group;
  std::vector<std::string> reasons;  ///< an empty one: the obstacle is gone
};

inline task::Task<void> create_watchers(App* app, std::shared_ptr<Watchers> watchers) {
  const auto connected = co_await app->process().connect();
  if (!connected) co_return;
  const auto view = co_await app->process().create_group("watchers");
  if (view) watchers->group = view->group;
}

inline task::Task<void> hear_reason(std::shared_ptr<Watchers> watchers, client::Delivery told) {
  watchers->reasons.push_back(told.message.text("reason"));
  co_return;
}

inline std::shared_ptr<Watchers> add_watchers(Plant& plant, std::uint16_t site) {
  const auto watchers = std::make_shared<Watchers>();
  App& app = plant.open(site, "watcher");
  app.process().bind_task(
      services::station_service::kWaitsEntry, client::EntryRule{},
      [watchers](client::Delivery told) { return hear_reason(watchers, std::move(told)); });
  app.spawn(create_watchers(&app, watchers));
  const bool is_there = plant.run_until([watchers] { return watchers->group.valid(); });
  COHORT_ASSERT(is_there, "the watchers' group is made");
  return watchers;
}

using StationMember = Member<services::station_service::StationService>;

/// Adds a member of a station service that owns the named machines. `options`: what it has besides.
inline std::shared_ptr<StationMember> add_station_member(
    Plant& plant, Machines& machines, std::uint16_t site, const std::string& service,
    const std::vector<std::string>& owned, bool drills = true, const Bytes& credentials = {},
    services::station_service::StationService::Options options = {}) {
  const auto member = std::make_shared<StationMember>();
  member->app = &plant.open(site, service);
  options.member = options_of(member, plant, service, site);
  options.member.credentials = credentials;
  options.member.closed = !credentials.empty();  // people's commands come through operators
  options.drills = drills;
  options.shares_blocks = service == "transport";
  for (const std::string& name : owned) {
    const auto link =
        member->app->keep(std::make_shared<MachineLink>(*member->app, machines, name));
    options.stations[name] = link.get();
  }
  auto made = std::make_shared<services::station_service::StationService>(member->app->process(),
                                                                          std::move(options));
  member->service = member->app->keep(made);
  member->app->spawn(start_member(member));
  return member;
}

}  // namespace cohort::test
