// Goal: overlapping jobs at one tool run once each over one member's link, whichever member fails,
// and group commit loses no permit.
// Method: run the scheduling and station services on three sites in virtual time.
#include <QtTest>

#include "scheduling_hosts.h"
#include "services/clients/station_service/api.h"

using namespace cohort;
using namespace cohort::services::dispatch;
using stations::kPlantMinute;

namespace {

/// The Mini-Fab, reduced to its first lithography step at the tool Me and its copies.
struct LithoBay {
  static constexpr double kFactor = 6'000;

  explicit LithoBay(PlantTime process_ms, PlantTime cascade_ms, int copies = 0) {
    stations::PlantModel& model = hosts.options.model;
    for (stations::Route& route : model.routes) route.steps = {route.steps.at(2)};
    stations::Recipe& recipe = model.recipes[model.routes.front().steps.front()];
    recipe.process_ms = process_ms;
    recipe.cascade_ms = cascade_ms;
    model.families[recipe.family].setup = {};
    for (int copy = 0; copy < copies; ++copy) {
      stations::Station station = *model.station("Me");
      station.name += std::to_string(copy);
      model.stations.push_back(station);
    }
    for (const stations::Station& station : model.stations) {
      const std::string owner = services::station_service::owner_of(model.family_of(station).kind);
      (owner == "transport" ? vehicles : tools).add(station_model(model, station));
      owned[owner].push_back(station.name);
    }
    hosts.options.clock_factor = kFactor;
    tools.profile.link.persistent = true;
    test::add_station_member(hosts.plant, vehicles, 3, "transport", owned["transport"], false);
    for (const std::uint16_t site : test::SchedulingHosts::kAll) add_member(site);
    if (!hosts.serve()) qFatal("the plant does not start");
  }
  void add_member(std::uint16_t site) {
    members[site] =
        test::add_station_member(hosts.plant, tools, site, "emulsion", owned["emulsion"], false);
    QVERIFY(until([&] { return members[site]->up(); }));
  }
  bool until(const std::function<bool()>& is_met) {
    return hosts.plant.run_until(is_met, seconds(120));
  }
  bool has_started(std::uint64_t jobs) {
    return until([&] { return tools.at("Me").jobs_started() == jobs; });
  }
  bool finishes() {
    return until([this] { return hosts.book().active.empty(); });
  }

  test::SchedulingHosts hosts;
  test::Machines tools{hosts.plant, kFactor};
  test::Machines vehicles{hosts.plant, kFactor};
  std::map<std::string, std::vector<std::string>> owned;
  std::map<std::uint16_t, std::shared_ptr<test::StationMember>> members;
};

}  // namespace

class TstConcurrentJobs : public QObject {
  Q_OBJECT

 private slots:
  void cascade_survivesAFailover_data() {
    QTest::addColumn<bool>("killsDriver");
    QTest::addColumn<uint>("jobs");
    QTest::newRow("driver, before it learns of the first start") << true << 1U;
    QTest::newRow("driver, with two jobs") << true << 2U;
    QTest::newRow("coordinator, with one job") << false << 1U;
    QTest::newRow("coordinator, with two jobs") << false << 2U;
  }
  void cascade_survivesAFailover() {
    QFETCH(bool, killsDriver);
    QFETCH(uint, jobs);
    LithoBay bay(400 * kPlantMinute, 200 * kPlantMinute);
    QVERIFY(bay.hosts.command(ReleaseLots{"Pa", 3, ""}));
    QVERIFY(bay.has_started(jobs));
    if (killsDriver) {
      bay.hosts.kill_member(1);
    } else {
      bay.hosts.plant.kill(*bay.members[1]->app);
      bay.add_member(1);
    }
    QVERIFY(bay.has_started(jobs + 1));
    QCOMPARE(bay.tools.at("Me").jobs_inside().size(), 2U);
    const auto running = bay.members[3]->service->table().running();
    QCOMPARE(running.front()->coordinator, running.back()->coordinator);
    QVERIFY(bay.finishes());
    QCOMPARE(bay.tools.at("Me").jobs_started(), 3U);
    QCOMPARE(bay.tools.at("Me").duplicates_refused(), 0U);
    QCOMPARE(bay.tools.strangers, 0);
  }

  void toolWithAmbiguousMessages_getsOneJobAtATime() {
    std::vector profiles(4, stations::cohort_profile());
    profiles[0].job.by = stations::JobMethod::kRemoteCommand;
    profiles[1].steps["results"] = {};
    profiles[2].events.push_back({.means = stations::Meaning::kJobComplete});
    profiles[3].events.push_back({.means = stations::Meaning::kMeasured});
    for (stations::ToolProfile& profile : profiles) {
      LithoBay bay(400 * kPlantMinute, 200 * kPlantMinute);
      profile.link.persistent = true;
      bay.tools.profile = profile;
      QVERIFY(bay.hosts.command(ReleaseLots{"Pa", 2, ""}));
      QVERIFY(bay.has_started(2));
      QCOMPARE(bay.tools.at("Me").jobs_inside().size(), 1U);
      QVERIFY(bay.finishes());
    }
  }

  void floodOfObstacles_takesFewCommands_andTheLastOneCounts() {
    namespace service = services::station_service;
    LithoBay bay(30 * stations::kPlantHour, 0);
    QVERIFY(bay.hosts.start_lot("L"));
    QVERIFY(bay.has_started(1));
    bay.hosts.plant.run(millis(100));
    const std::uint64_t before = bay.hosts.state().position().position;
    client::Destinations to;
    to.processes.push_back(bay.hosts.members[1]->app->process().id());
    service::ObstacleReport report;
    report.order = bay.hosts.book().station("Me")->order;
    for (int count = 1; count <= 500; ++count) {
      report.reason = std::to_string(count);
      QVERIFY(bay.members[2]->app->process().multicast(
          client::Order::kCausal, to, service::kWaitsEntry, wire::to_message(report)));
    }
    bay.hosts.plant.run(seconds(1));
    QCOMPARE(bay.hosts.book().obstacles.at("Me").reason, std::string("500"));
    QVERIFY(bay.hosts.state().position().position - before < 100);
  }

  void longJob_isNotResent() {
    LithoBay bay(30 * stations::kPlantHour, 0);
    QVERIFY(bay.hosts.start_lot("L"));
    QVERIFY(bay.finishes());
    QVERIFY(!bay.hosts.members[1]->said_something_with("resending job"));
  }

  void busyPlant_spreadsItsJobs_andLosesNoPermitInAPowerFailure() {
    LithoBay bay(100 * stations::kPlantHour, 0, 69);
    QVERIFY(bay.hosts.command(ReleaseLots{"Pa", 70, ""}));
    const auto has_job = [&](const std::string& tool) {
      return bay.tools.at(tool).jobs_started() == 1;
    };
    QVERIFY(bay.until([&] { return std::ranges::all_of(bay.owned["emulsion"], has_job); }));
    std::set<ProcessId> coordinators;
    for (const auto* row : bay.members[3]->service->table().running())
      coordinators.insert(row->coordinator);
    QCOMPARE(coordinators.size(), 3U);
    QCOMPARE(bay.tools.strangers, 0);
    QVERIFY(bay.hosts.restart());
    QCOMPARE(bay.hosts.book().orders.size(), 70U);
    for (const auto& [id, order] : bay.hosts.book().orders)
      QVERIFY(order.start.state == StartState::kPermitted);
  }
};

QTEST_GUILESS_MAIN(TstConcurrentJobs)
#include "tst_concurrent_jobs.moc"
