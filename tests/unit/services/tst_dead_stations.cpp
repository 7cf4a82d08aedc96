// Goal: the services honor holds at unreachable tools, abandon jobs at failed stations, and keep
// stocker inventories consistent with the book.
// Method: run the scheduling and station services on one site in virtual time.
#include <QtTest>

#include "platform/store/memory_store.h"
#include "service_plant.h"
#include "services/clients/station_service/station_owner.h"
#include "services/running/scheduling/member/service.h"

using namespace cohort;
using namespace cohort::services::dispatch;
namespace scheduling = services::scheduling;

namespace {

constexpr double kFactor = 6'000;
using Names = std::vector<std::string>;

task::Task<void> give(test::App* app, Command command, bool* is_done) {
  const auto answer = co_await scheduling::command(app->process(), std::move(command));
  if (!answer) qFatal("%s", answer.error().text.c_str());
  *is_done = true;
}

/// Fixture that reduces the bay model's route to a single furnace step. A stocker supplies the
/// furnace.
struct FurnaceBay {
  FurnaceBay() {
    stations::PlantModel model = test::bay();
    model.routes.front().steps = {model.routes.front().steps.at(4)};
    model.routes.front().queue_limits.clear();
    std::map<std::string, Names> owned;
    for (const stations::Station& station : model.stations) {
      const auto kind = model.family_of(station).kind;
      const std::string owner = services::station_service::owner_of(kind);
      const bool stores = kind == stations::EquipmentKind::kStocker;
      (stores                 ? stockers
       : owner == "transport" ? vehicles
                              : tools)
          .add(station_model(model, station));
      if (!stores) owned[owner].push_back(station.name);
    }
    test::App& app = plant.open(1, "scheduling");
    services::station_service::StationService::Options links;
    links.stockers["STK1"] =
        app.keep(std::make_shared<test::MachineLink>(app, stockers, "STK1")).get();
    processing = test::add_station_member(plant, tools, 1, "processing", owned["processing"], false,
                                          {}, links);
    transport = test::add_station_member(plant, vehicles, 1, "transport", owned["transport"], false,
                                         {}, links);
    const auto log = app.keep(std::make_shared<store::MemoryStore>(
        std::make_shared<store::MemoryStore::Disk>(),
        [&app](const std::function<void()>& function) { app.scheduler().post(function); }));
    scheduling::SchedulingService::Options options;
    options.member = test::options_of(scheduler, plant, "scheduling", 1);
    options.member.sites = {SiteId{1}};
    options.model = model;
    options.clock_factor = kFactor;
    scheduler->app = &app;
    scheduler->service = app.keep(
        std::make_shared<scheduling::SchedulingService>(app.process(), std::move(options), *log));
    app.spawn(test::start_member(scheduler));
    if (!until([this] { return book().level == kNewestLevel; })) qFatal("the plant does not start");
  }
  const Book& book() const { return scheduler->service->state().book().book(); }
  bool until(const std::function<bool()>& is_met) { return plant.run_until(is_met, seconds(60)); }
  bool reaches(LotState state) {
    return until([&] { return book().lot("L")->state == state; });
  }
  bool stores(const Names& lots) {
    return until([&] { return stockers.at("STK1").carriers() == lots; });
  }
  void command(Command given) {
    bool is_done = false;
    transport->app->spawn(give(transport->app, std::move(given), &is_done));
    if (!until([&] { return is_done; })) qFatal("the command is not answered");
  }
  void set_down(const char* station) {
    command(SetStation{station, EquipmentState::kUnscheduledDown, "dead"});
  }

  using Scheduler = test::Member<scheduling::SchedulingService>;
  test::Plant plant{1};
  test::Machines tools{plant, kFactor};
  test::Machines vehicles{plant, kFactor};
  test::Machines stockers{plant, kFactor};
  std::shared_ptr<test::StationMember> processing;
  std::shared_ptr<test::StationMember> transport;
  std::shared_ptr<Scheduler> scheduler = std::make_shared<Scheduler>();
};

}  // namespace

class TstDeadStations : public QObject {
  Q_OBJECT
 private slots:
  void toolThatComesBackAfterAHold_doesNotStart() {
    FurnaceBay bay;
    bay.tools.trouble = "switched off";
    bay.command(ReleaseLots{"A", 1, "L"});
    QVERIFY(bay.reaches(LotState::kReserved));
    bay.plant.run(millis(100));
    bay.command(HoldLot{"L", "stop"});
    bay.tools.trouble.clear();
    bay.plant.run(seconds(15));
    QCOMPARE(bay.tools.at("FUR1").jobs_started(), 0U);
    QVERIFY(bay.stores({"L"}));
    bay.command(ReleaseHold{"L"});
    QVERIFY(bay.reaches(LotState::kFinished));
  }

  void toolThatDiesInAJob_isAbandoned() {
    FurnaceBay bay;
    bay.command(ReleaseLots{"A", 1, "L"});
    QVERIFY(bay.reaches(LotState::kProcessing));
    bay.tools.at("FUR1").fail(bay.tools.plant_now());
    bay.set_down("FUR1");
    QVERIFY(bay.until([&] { return bay.processing->service->table().running().empty(); }));
    bay.command(ResolveLot{"L", false, "untouched"});
    QVERIFY(bay.reaches(LotState::kFinished));
  }

  void deadStocker_isBypassedOnceSetDown() {
    FurnaceBay bay;
    bay.stockers.trouble = "switched off";
    bay.command(ReleaseLots{"A", 1, "L"});
    bay.plant.run(seconds(5));
    QCOMPARE(bay.book().lot("L")->state, LotState::kMoving);
    QCOMPARE(bay.book().obstacles.size(), 1U);
    QCOMPARE(bay.book().obstacles.begin()->second.cause, "stocker-blocked");
    bay.set_down("STK1");
    QVERIFY(bay.reaches(LotState::kFinished));
  }

  void stocker_followsSplitMergeAndScrap() {
    FurnaceBay bay;
    bay.command(SetRecipe{"anneal-1000", RecipeState::kOnHold, "review"});
    bay.command(ReleaseLots{"A", 1, "L"});
    QVERIFY(bay.reaches(LotState::kWaiting));
    bay.command(SplitLot{"L", 5, "M", "test"});
    QVERIFY(bay.stores({"L", "M"}));
    bay.command(MergeLot{"L", "M", "test"});
    QVERIFY(bay.stores({"M"}));
    bay.command(ScrapWafers{"M", 25, "test"});
    QVERIFY(bay.stores({}));
  }
};

QTEST_GUILESS_MAIN(TstDeadStations)
#include "tst_dead_stations.moc"
