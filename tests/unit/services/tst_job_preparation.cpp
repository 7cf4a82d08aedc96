// Goal: at a tool that forgets jobs, an interrupted preparation is resumed, but never a job that
// may have started. Method: run the scheduling and station services in virtual time. The test ends
// the preparations.
#include <QtTest>

#include "platform/store/memory_store.h"
#include "service_plant.h"
#include "services/clients/station_service/station_owner.h"
#include "services/plant_book/rules/obstacles.h"
#include "services/running/scheduling/member/service.h"

using namespace cohort;
using namespace cohort::services::dispatch;
namespace scheduling = services::scheduling;
namespace station_service = services::station_service;

namespace {

/// The calls of all members to all tools.
struct ToolCalls {
  std::vector<bool> preparations;  ///< The value of `is_resumed` in each call.
  std::function<void(Result<void>)> end_preparation;
  std::function<void(const std::string&)> block_job;
  std::function<void(stations::JobStatus)> end_job;  ///< Set only with `holds_end`.
  bool holds_end = false;  ///< True if the test reports the end of the job.
  bool fails_preparation = false;
  bool swallows_start = false;  ///< True if a start gets no reply and leaves no record.
  int starts = 0;
  int takeovers = 0;
  int abandons = 0;
};

struct PreparingLink : test::MachineLink {
  PreparingLink(test::App& app, test::Machines& machines, const std::string& name, ToolCalls& log)
      : MachineLink(app, machines, name), scheduler(app.scheduler()), calls(log) {}
  void listen(stations::StationHandlers all) override { on_obstacle = all.on_obstacle; }
  bool prepare(const stations::Job& job, bool is_resumed,
               std::function<void(Result<void>)> done) override {
    calls.preparations.push_back(is_resumed);
    if (calls.fails_preparation) scheduler.post([done] { done(make_error(Errc::kLimit, "busy")); });
    calls.block_job = [this, key = job.key](const std::string& text) { on_obstacle({key, text}); };
    calls.end_preparation = std::move(done);
    return true;
  }
  void start(const stations::Job& job,
             std::function<void(Result<stations::StartReply>)> done) override {
    ++calls.starts;
    if (!calls.swallows_start) MachineLink::start(job, std::move(done));
  }
  std::uint64_t await_completion(const std::string& key,
                                 std::function<void(stations::JobStatus)> done) override {
    if (!calls.holds_end) return MachineLink::await_completion(key, std::move(done));
    calls.end_job = std::move(done);
    return 1;
  }
  void take_over(const stations::Job&) override { ++calls.takeovers; }
  void abandon(const std::string&) override { ++calls.abandons; }
  task::Scheduler& scheduler;
  ToolCalls& calls;
  std::function<void(const stations::Obstacle&)> on_obstacle;
};

task::Task<void> submit(test::App* app, Command command) {
  const auto answer = co_await scheduling::command(app->process(), std::move(command));
  if (!answer) qFatal("%s", answer.error().text.c_str());
}

/// A route of one furnace step, for which the member on site 1 is preparing lot L.
struct PreparingBay {
  static constexpr double kClockFactor = 6'000;

  explicit PreparingBay(std::uint32_t level = kNewestLevel) : plant(3, level) {
    model.routes.front().steps = {model.routes.front().steps.at(4)};
    model.routes.front().queue_limits.clear();
    std::vector<std::string> moving;
    for (const stations::Station& station : model.stations) {
      const std::string owner = station_service::owner_of(model.family_of(station).kind);
      if (owner == "transport") moving.push_back(station.name);
      (owner == "transport" ? vehicles : tools).add(station_model(model, station));
    }
    tools.forgets = true;
    tools.profile.job.keeps_history = false;
    transport = test::add_station_member(plant, vehicles, 3, "transport", moving);
    for (std::uint16_t site = 1; site <= 2; ++site) join(site);
    start_scheduling();
    if (!until([&] { return book().level == level; })) qFatal("the plant does not start");
    command(ReleaseLots{"A", 1, "L"});
    if (!prepares(1)) qFatal("the job is not prepared");
  }
  void join(std::uint16_t site) {
    station_service::StationService::Options options;
    for (const auto& [name, machine] : tools.all()) {
      test::App& app = *transport->app;
      options.stations[name] =
          app.keep(std::make_shared<PreparingLink>(app, tools, name, calls)).get();
    }
    members[site] =
        test::add_station_member(plant, tools, site, "processing", {}, false, {}, options);
    if (!until([&] { return members[site]->up(); })) qFatal("no member");
  }
  void start_scheduling() {
    test::App& app = plant.open(1, "scheduling");
    const auto log = app.keep(std::make_shared<store::MemoryStore>(
        disk, [&app](const std::function<void()>& function) { app.scheduler().post(function); }));
    scheduler = std::make_shared<test::Member<scheduling::SchedulingService>>();
    scheduling::SchedulingService::Options options;
    options.member = test::options_of(scheduler, plant, "scheduling", 1);
    options.member.sites = {SiteId{1}};
    options.model = model;
    options.clock_factor = kClockFactor;
    scheduler->app = &app;
    scheduler->service = app.keep(
        std::make_shared<scheduling::SchedulingService>(app.process(), std::move(options), *log));
    app.spawn(test::start_member(scheduler));
    if (!until([this] { return scheduler->service->state().is_open(); })) qFatal("no book");
  }
  const Book& book() const { return scheduler->service->state().book().book(); }
  bool until(const std::function<bool()>& is_met) { return plant.run_until(is_met, seconds(60)); }
  bool prepares(std::size_t count) {
    return until([&] { return calls.preparations.size() == count; });
  }
  bool reaches(LotState state) {
    return until([&] { return book().lot("L")->state == state; });
  }
  void command(Command given) const {
    transport->app->spawn(submit(transport->app, std::move(given)));
  }
  void kill_member(int site) { plant.kill(*members.at(site)->app); }

  test::Plant plant;
  ToolCalls calls;
  stations::PlantModel model = test::bay();
  test::Machines tools{plant, kClockFactor};
  test::Machines vehicles{plant, kClockFactor};
  std::shared_ptr<store::MemoryStore::Disk> disk = std::make_shared<store::MemoryStore::Disk>();
  std::shared_ptr<test::StationMember> transport;
  std::map<int, std::shared_ptr<test::StationMember>> members;
  std::shared_ptr<test::Member<scheduling::SchedulingService>> scheduler;
};

}  // namespace

class TstJobPreparation : public QObject {
  Q_OBJECT
 private slots:
  void obstacleDuringPreparation_outlastsStart() {
    PreparingBay bay;
    const std::string tool = bay.book().orders.begin()->second.station;
    const auto is_blocked = [&] { return obstacle_at(bay.book(), tool) != nullptr; };
    bay.calls.block_job("operator decision required");
    QVERIFY(bay.until(is_blocked));
    bay.calls.end_preparation({});
    QVERIFY(bay.reaches(LotState::kProcessing));
    QVERIFY(bay.until(is_blocked));
  }

  void endThatIsFoundLate_doesNotExtendTheJob() {
    PreparingBay bay;
    bay.calls.holds_end = true;
    bay.calls.end_preparation({});
    QVERIFY(bay.until([&] { return bay.calls.end_job != nullptr; }));
    bay.plant.run(seconds(1));  // 100 minutes of plant time
    stations::JobStatus status;
    status.state = stations::JobState::kCompleted;
    status.max_end_age = millis(500);
    bay.calls.end_job(status);
    QVERIFY(bay.until([&] { return !bay.book().lot("L")->history.empty(); }));
    const StepRecord& job = bay.book().lot("L")->history.front();
    const PlantTime minutes = (job.completed_ms - job.started_ms) / stations::kPlantMinute;
    QVERIFY2(minutes >= 50 && minutes < 60, std::to_string(minutes).c_str());
  }

  void failover_beforeThePermit_resumesTheJob() {
    PreparingBay bay;
    bay.kill_member(1);
    QVERIFY(bay.prepares(2));
    QVERIFY(bay.calls.preparations.back());
    bay.calls.end_preparation({});
    QVERIFY(bay.reaches(LotState::kProcessing));
    QCOMPARE(bay.calls.starts, 1);
    QCOMPARE(bay.calls.takeovers, 0);
  }

  void failover_aroundThePermit_neverStartsTwice() {
    std::set<int> starts_before_failover;
    for (int delay_ms = 0; delay_ms < 30; ++delay_ms) {
      PreparingBay bay;
      bay.calls.swallows_start = true;
      bay.calls.end_preparation({});
      bay.plant.run(millis(delay_ms));
      bay.kill_member(1);
      starts_before_failover.insert(bay.calls.starts);
      bay.plant.run(seconds(2));
      const bool is_resumed = bay.calls.preparations.size() == 2;
      QCOMPARE(bay.book().lot("L")->state == LotState::kHeld, !is_resumed);
      QVERIFY(!is_resumed || bay.calls.starts == 0);
    }
    QCOMPARE(starts_before_failover, (std::set{0, 1}));
  }

  void failover_belowLevel4_holdsTheLot() {
    PreparingBay bay(3);
    bay.kill_member(1);
    QVERIFY(bay.reaches(LotState::kHeld));
  }

  void failover_afterTheBookWasReloaded_holdsTheLot() {
    PreparingBay bay;
    bay.plant.kill(*bay.scheduler->app);
    bay.start_scheduling();
    bay.plant.run(seconds(2));
    QCOMPARE(bay.book().lot("L")->state, LotState::kReserved);
    bay.kill_member(1);
    QVERIFY(bay.reaches(LotState::kHeld));
    QCOMPARE(bay.calls.preparations.size(), 1U);
  }

  void failover_withoutScheduling_assumesAStart() {
    PreparingBay bay;
    bay.plant.kill(*bay.scheduler->app);
    bay.kill_member(1);
    QVERIFY(bay.until([&] { return bay.calls.takeovers > 0; }));
    QCOMPARE(bay.calls.preparations.size(), 1U);
  }

  void lossOfAllMembers_beforeThePermit_resumesTheJob() {
    PreparingBay bay;
    bay.kill_member(2);
    bay.kill_member(1);
    bay.join(3);
    QVERIFY(bay.prepares(2));
    QVERIFY(bay.calls.preparations.back());
  }

  void hold_duringThePreparation_abandonsItWithoutWaiting() {
    PreparingBay bay;
    bay.command(HoldLot{"L", "stop"});
    bay.plant.run(seconds(3));
    QVERIFY(bay.members[1]->service->table().running().empty());
    QCOMPARE(bay.calls.abandons, 1);
    bay.calls.end_preparation({});
    QCOMPARE(bay.calls.abandons, 2);
    QCOMPARE(bay.calls.starts, 0);
  }

  void preparation_thatFails_isRetriedSlowly() {
    PreparingBay bay;
    bay.calls.fails_preparation = true;
    bay.calls.end_preparation(make_error(Errc::kLimit, "busy"));
    bay.plant.run(seconds(20));
    QCOMPARE(bay.calls.preparations.size(), 7U);  // After 0, 0.5, 1.5, 3.5, 7.5, 12.5 and 17.5 s.
  }

  void station_unlessItsLastJobCompleted_mayBeHalfPrepared() {
    const auto order = [](const char* key, const char* station = "FUR1") {
      station_service::Order made;
      made.key = key;
      made.station = station;
      return made;
    };
    station_service::OrderTable table;
    table.begun(order("next"), ProcessId{1}, 0);
    QVERIFY(table.may_be_half_prepared(order("next")));
    table.done(order("a"), wire::Message().set("outcome", "completed"));
    table.done(order("b", "FUR2"), wire::Message().set("outcome", "refused"));
    QVERIFY(!table.may_be_half_prepared(order("next")));
    table.begun(order("c"), ProcessId{2}, 0);
    QVERIFY(table.may_be_half_prepared(order("next")));
    table.done(order("c"), wire::Message().set("outcome", "refused"));
    QVERIFY(table.may_be_half_prepared(order("next")));
  }
};

QTEST_GUILESS_MAIN(TstJobPreparation)
#include "tst_job_preparation.moc"
