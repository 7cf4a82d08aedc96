// Goal: after a full restart, no order key is reused, plant time includes the outage, and the
// applied model is preserved.
// Method: run the scheduling service on three in-memory hosts. Compatibility level 3 reproduces the
// behaviour of release 0.2.
#include <QtTest>

#include "scheduling_hosts.h"
#include "sensors/api.h"
#include "services/clients/commands/plant_origin.h"
#include "services/clients/operators/service_call.h"
#include "services/running/news/service.h"

using namespace cohort;
using namespace std::chrono_literals;
namespace dispatch = services::dispatch;
using test::SchedulingHosts;

namespace {

/// Runs three lots through their first step, which starts a queue-time limit of 100 hours. Then
/// restarts the plant in real time, without station services.
bool start_queue_timers(SchedulingHosts& hosts) {
  constexpr double kFastClock = 10'000;
  hosts.options.model.routes.front().queue_limits = {{1, 3, 100 * stations::kPlantHour}};
  hosts.options.clock_factor = kFastClock;
  test::Machines machines(hosts.plant, kFastClock);
  for (const auto& station : hosts.options.model.stations) machines.add(station.name);
  test::add_station_member(hosts.plant, machines, 1, "processing", {"Ma", "Mb", "Mc", "Md"});
  test::add_station_member(hosts.plant, machines, 1, "transport", {"T1"});
  const bool has_timer =
      hosts.serve() && hosts.start_lot("L1") && hosts.start_lot("L2") && hosts.start_lot("L3") &&
      hosts.plant.run_until([&] { return !hosts.book().active.at("L1").timers.empty(); }) &&
      hosts.start_lot("no-timer");
  hosts.options.clock_factor = 1;
  return hosts.restart() && has_timer;
}

/// Starts the news service at site 1. Returns its program, or null if it does not start.
test::App* start_news(SchedulingHosts& hosts) {
  using services::news::NewsService;
  const auto member = std::make_shared<test::Member<NewsService>>();
  test::App* const app = member->app = &hosts.plant.open(1, "news");
  member->service = app->keep(std::make_shared<NewsService>(
      app->process(), test::options_of(member, hosts.plant, "news", 1)));
  app->spawn(test::start_member(member));
  return hosts.plant.run_until([&] { return member->up(); }) ? app : nullptr;
}

/// Posts a condition of the station Ma, as the sensor service does.
bool post_condition(test::App* poster, const char* condition, WallTime posted) {
  const auto body = client::Message().set("station", "Ma").set("condition", condition);
  return poster != nullptr &&
         tools::post_news(poster->process(), sensors::protocol::kStationCondition, body, posted);
}

}  // namespace

class TstSchedulingRestart : public QObject {
  Q_OBJECT

 private slots:
  void holdKinds_dependOnTheSender_fromLevel5_andSurviveARestart() {
    namespace scheduling = services::scheduling;
    using dispatch::HoldLot;
    for (const std::uint32_t level : {4U, 5U}) {
      SchedulingHosts hosts(level);
      QVERIFY(hosts.serve() && hosts.start_lot("L"));
      const dispatch::HoldCause claimed{dispatch::HoldKind::kChart, "Ma"};
      QVERIFY(hosts.command(HoldLot{"L", "CD is not within spec", 0, claimed}));
      client::Message by_chart = scheduling::message_of(HoldLot{"L", "drift"});
      by_chart.set(HoldLot::kChartField, client::Message().set("station", "Me"));
      QVERIFY(hosts.run_client<client::Message>([&](client::Process& process) {
        return services::operators::change_service(process, scheduling::kGroup,
                                                   scheduling::kUpdateEntry, by_chart);
      }));
      QVERIFY(hosts.restart());
      const auto lot = hosts.run_client<scheduling::LotDetail>([](client::Process& process) {
        return scheduling::ask<scheduling::LotDetail>(process, {"L"});
      });
      QCOMPARE(lot.value().holds.at(0).kind, level >= 5 ? "user" : "out-of-spec");
      QCOMPARE(lot->holds.at(1).origin, level >= 5 ? "charts" : "user");
      QCOMPARE(lot->hold.station, level >= 5 ? "Me" : "");
      QCOMPARE(lot->hold.recommended.arguments.at("hold"), level >= 5 ? "2" : "1");
    }
  }

  void orderKeys_afterARestoreWithTheClockSetBack_areNew() {
    for (const std::uint32_t level : {3U, 4U}) {
      SchedulingHosts hosts(level);
      QVERIFY(hosts.serve() && hosts.start_lot("L1"));
      const std::uint64_t last = hosts.book().counters.orders_created;
      QVERIFY(last > 0);
      const std::string outstanding = hosts.state().key_of(last);
      const auto backup = hosts.back_up();
      std::set<std::string> keys;
      for (std::uint64_t round = 1; round <= 2; ++round) {
        SchedulingHosts restored(level);
        restored.restore(backup);
        restored.options.random_seed = 100 * round;
        QVERIFY(restored.serve());
        QCOMPARE(restored.state().key_of(last), outstanding);
        keys.insert(restored.state().key_of(last + 1));
      }
      QCOMPARE(keys.size(), level == 3 ? 1U : 2U);
    }
  }

  void orderKeys_onEmptyDisks_areNew() {
    SchedulingHosts first;
    SchedulingHosts second;
    second.options.random_seed = 100;
    QVERIFY(first.serve() && second.serve());
    QVERIFY(first.state().key_of(1) != second.state().key_of(1));
    QCOMPARE(first.state().key_of(1).size(), 10U);
  }

  void plantClock_countsTheOutage() {
    for (const std::uint32_t level : {3U, 4U}) {
      SchedulingHosts hosts(level);
      QVERIFY(hosts.serve() && hosts.restart(2h));
      QCOMPARE(hosts.book().now_ms / stations::kPlantMinute, level == 3 ? 0 : 120);
      QVERIFY(!hosts.has_alarm("plant.clock"));
    }
  }

  void dates_stayTheSameAfterAWeekend() {
    SchedulingHosts hosts;
    const auto origin = [&hosts] {
      // The client's clock must not matter.
      const auto ask = [](client::Process& p) { return services::commands::ask_origin(p, {}); };
      return hosts.run_client<std::optional<WallTime>>(ask).value();
    };
    QVERIFY(hosts.serve() && hosts.start_lot("L"));
    QVERIFY(hosts.plant.run_until([&] { return hosts.state().restart_info().has_value(); }));
    constexpr dispatch::PlantTime kDueMs = 100 * stations::kPlantHour;
    QVERIFY(hosts.command(dispatch::ExpediteLot{"L", {}, 0, kDueMs}));
    dispatch::ReleaseLots overdue{"Pa", 1, "overdue"};
    overdue.due_ms = -kDueMs;
    QVERIFY(hosts.command(overdue));
    const WallTime before = origin().value();
    QVERIFY(hosts.restart(62h));
    QVERIFY(std::chrono::abs(Duration(origin().value().ns - before.ns)) <= 2ms);
    QVERIFY(std::chrono::abs(Duration(hosts.wall(1).ns - before.ns) - millis(hosts.book().now_ms)) <
            2s);
    QCOMPARE(hosts.book().active.at("L").due_ms, kDueMs);
    QCOMPARE(hosts.book().active.at("overdue").due_ms, -kDueMs);
    hosts.options.clock_factor = 60;
    QVERIFY(hosts.restart() && !origin());
  }

  void dueDate_needsLevel5() {
    SchedulingHosts hosts(4);
    QVERIFY(hosts.serve() && hosts.start_lot("L"));
    QVERIFY(!hosts.command(dispatch::ExpediteLot{"L", {}, 0, stations::kPlantHour}));
  }

  void fastClock_countsTheOutageInRealTime() {
    SchedulingHosts hosts;
    hosts.options.clock_factor = 600;
    QVERIFY(hosts.serve() && hosts.restart(12h));
    QCOMPARE(hosts.book().now_ms / stations::kPlantHour, 12);
  }

  // The book's time lags the clock, so the last report can be later than the last command.
  void conditionReport_justBeforeAnOutage_doesNotHideTheNextOne_data() {
    QTest::addColumn<double>("clock_factor");
    QTest::addColumn<int>("outage_hours");
    QTest::addColumn<QByteArray>("condition");
    QTest::newRow("fast clock, silent") << 600.0 << 0 << QByteArray("silent");
    QTest::newRow("fast clock, failed") << 600.0 << 0 << QByteArray("failed");
    QTest::newRow("clocks set back") << 1.0 << -1 << QByteArray("silent");
  }
  void conditionReport_justBeforeAnOutage_doesNotHideTheNextOne() {
    QFETCH(const double, clock_factor);
    QFETCH(const int, outage_hours);
    QFETCH(const QByteArray, condition);
    SchedulingHosts hosts;
    hosts.options.clock_factor = clock_factor;
    const auto is_up = [&] {
      return hosts.book().station("Ma")->condition == dispatch::Condition::kUp;
    };
    test::App* const news = start_news(hosts);
    QVERIFY(hosts.serve());
    const dispatch::PlantTime before_ms = hosts.book().now_ms;
    QVERIFY(hosts.plant.run_until([&] { return hosts.book().now_ms > before_ms; }));
    hosts.plant.run(500ms);
    QVERIFY(post_condition(news, condition.constData(), hosts.wall(1)));
    QVERIFY(hosts.plant.run_until([&] { return !is_up(); }));
    hosts.plant.run(200ms);
    QVERIFY(hosts.book().station("Ma")->reported_ms > hosts.book().now_ms);

    hosts.power_off();
    hosts.shift_clocks(std::chrono::hours(outage_hours));
    hosts.power_on();
    QVERIFY(hosts.serve() && !is_up());
    const WallTime before_the_restart{hosts.wall(1).ns - Duration(2s).count()};
    QVERIFY(post_condition(start_news(hosts), "up", before_the_restart));
    QVERIFY(hosts.plant.run_until(is_up));
  }

  void conditionReport_fromAClockThatIsAhead_doesNotHideTheNextOne() {
    SchedulingHosts hosts;
    const auto is_up = [&] {
      return hosts.book().station("Ma")->condition == dispatch::Condition::kUp;
    };
    test::App* const news = start_news(hosts);
    QVERIFY(hosts.serve());
    QVERIFY(post_condition(news, "failed", WallTime{hosts.wall(1).ns + Duration(24h).count()}));
    QVERIFY(hosts.plant.run_until([&] { return !is_up(); }));
    QVERIFY(post_condition(news, "up", hosts.wall(1)));
    QVERIFY(hosts.plant.run_until(is_up));

    // The next oldest member replays both reports.
    hosts.kill_member(1);
    hosts.plant.run(5s);
    QVERIFY(is_up());
    QVERIFY(hosts.restart());
    QVERIFY(hosts.book().now_ms < stations::kPlantHour && !hosts.has_alarm("plant.clock"));
  }

  void clockSetBack_whileRunning_doesNotShortenALaterOutage() {
    SchedulingHosts hosts;
    QVERIFY(hosts.serve());
    hosts.shift_clocks(-5h);
    hosts.plant.run(1s);
    QVERIFY(hosts.restart(2h));
    QCOMPARE(hosts.book().now_ms / stations::kPlantMinute, 120);
  }

  void lotWithAQueueTimer_isHeld_data() {
    QTest::addColumn<int>("outage_hours");
    QTest::addColumn<int>("skew_hours");
    QTest::addColumn<bool>("is_unknown");
    QTest::newRow("limit exceeded") << 101 << 0 << false;
    QTest::newRow("clocks set back") << -1 << 0 << true;
    QTest::newRow("clocks decades ahead") << 300'000 << 0 << true;
    QTest::newRow("clocks disagree") << 1 << 1 << true;
  }
  void lotWithAQueueTimer_isHeld() {
    QFETCH(int, outage_hours);
    QFETCH(int, skew_hours);
    QFETCH(bool, is_unknown);
    SchedulingHosts hosts;
    QVERIFY(start_queue_timers(hosts));
    QVERIFY(hosts.book().active.at("L1").holds.empty());
    hosts.clock_offsets[3] = std::chrono::hours(skew_hours);
    QVERIFY(hosts.restart(std::chrono::hours(outage_hours)));
    const auto& holds = hosts.book().active.at("L1").holds;
    QCOMPARE(holds.size(), 1U);
    QVERIFY(holds.front().reason.contains("queue time"));
    QVERIFY(hosts.book().active.at("no-timer").holds.empty());
    QCOMPARE(hosts.has_alarm("plant.clock"), is_unknown);
  }

  void withTwoPersonApproval_aChangedFileOnlyRaisesTheAlarm() {
    for (const bool is_total : {true, false}) {
      SchedulingHosts hosts;
      hosts.options.needs_approval = true;
      QVERIFY(hosts.serve() && !hosts.has_alarm(services::news::kPlantFileRefused));
      hosts.options.model.routes.front().steps.pop_back();
      hosts.options.file_modified = hosts.wall(1);
      if (!is_total) hosts.kill_member(3);
      QVERIFY(is_total ? hosts.restart() : hosts.serve({3}));
      QVERIFY(hosts.book().model == test::mini_fab());
      QVERIFY(hosts.has_alarm(services::news::kPlantFileRefused));
      QVERIFY(hosts.command(dispatch::ChangeModel{hosts.options.model}));
      QVERIFY(!hosts.has_alarm(services::news::kPlantFileRefused));
    }
  }

  void fileThatMovesARule_isNotAppliedAtStartup() {
    SchedulingHosts hosts;
    stations::Route& route = hosts.options.model.routes.front();
    route.step_rules[3].sampling_ppm = 200'000;
    const stations::PlantModel applied = hosts.options.model;
    QVERIFY(hosts.serve());
    route.steps.erase(route.steps.begin());
    QVERIFY(hosts.restart() && hosts.book().model == applied);
    QVERIFY(hosts.has_alarm(services::news::kPlantFileRefused));
  }

  void operationLabel_namesAStepOfTheRightRouteVersion() {
    namespace scheduling = services::scheduling;
    SchedulingHosts hosts;
    const auto send = [&hosts](const dispatch::Command& command, const char* label) {
      client::Message message = scheduling::message_of(command);
      message.set(scheduling::kOperationField, label);
      const auto reply = hosts.run_client<client::Message>([&](client::Process& process) {
        return scheduling::send_message(process, message, {}, {});
      });
      return reply ? std::string("done") : reply.error().text;
    };
    stations::PlantModel model = hosts.options.model;
    stations::Route& route = model.routes.front();
    route.operations = {"a", "b", "c", "d", "e", "f"};
    QVERIFY(hosts.serve() && hosts.command(dispatch::ChangeModel{model}));
    QVERIFY(hosts.command(dispatch::SetVehicleLevel{"T1", "respected"}) && hosts.start_lot("old"));
    route.steps.insert(route.steps.begin(), route.steps.back());
    route.operations.insert(route.operations.begin(), "new");
    QVERIFY(hosts.command(dispatch::ChangeModel{model}));

    QCOMPARE(send(dispatch::ReleaseLots{"Pa", 1, "L"}, "c"), "done");
    QCOMPARE(hosts.book().lot("L")->step, 4);
    QCOMPARE(send(dispatch::HoldLot{"old", "check"}, "c"), "done");
    QCOMPARE(hosts.book().lot("old")->holds.at(0).at_step, 3);
    QVERIFY(send(dispatch::HoldLot{"old", "x"}, "new").contains("is not in route"));
    QVERIFY(send(dispatch::HoldLot{"old", "x", 4}, "d").contains("either a step number or"));
    QVERIFY(send(dispatch::HoldLot{"nobody", "x"}, "d").contains("lot 'nobody' is unknown"));
    QVERIFY(send(dispatch::ReleaseLots{"Px", 1, "M"}, "c").contains("Px"));
    QVERIFY(send(dispatch::CancelLot{"old", "x"}, "d").contains("does not take"));
    QCOMPARE(send(dispatch::ChangeRoute{"old", 0, "x"}, "a"), "done");
    QCOMPARE(hosts.book().lot("old")->step, 2);
  }

  void operationLabel_isNotSentBelowLevel5() {
    namespace scheduling = services::scheduling;
    SchedulingHosts hosts(4);
    QVERIFY(hosts.serve());
    client::Message message = scheduling::message_of(dispatch::ReleaseLots{"Pa", 1, "L"});
    message.set(scheduling::kOperationField, "a");
    QVERIFY(!hosts.run_client<client::Message>([&](client::Process& process) {
      return scheduling::send_message(process, message, {}, {});
    }));
    QVERIFY(hosts.book().active.empty());
  }

  void appliedModel_survivesARestart_untilTheFileIsEdited() {
    for (const std::uint32_t level : {3U, 4U}) {
      SchedulingHosts hosts(level);
      hosts.options.file_modified = hosts.wall(1);
      QVERIFY(hosts.serve());
      hosts.shift_clocks(-1h);
      hosts.plant.run(1s);
      dispatch::ChangeModel edit{hosts.options.model};
      edit.model.routes.front().steps.pop_back();
      QVERIFY(hosts.command(edit) && hosts.restart(2h));
      QCOMPARE(hosts.book().model == edit.model, level == 4);
      QCOMPARE(hosts.has_alarm(services::news::kPlantFileRefused), level == 4);

      hosts.options.file_modified = hosts.wall(1);
      QVERIFY(hosts.restart());
      QVERIFY(hosts.book().model == hosts.options.model);
      QVERIFY(!hosts.has_alarm(services::news::kPlantFileRefused));
    }
  }
};

QTEST_GUILESS_MAIN(TstSchedulingRestart)
#include "tst_scheduling_restart.moc"
