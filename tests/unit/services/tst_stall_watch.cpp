// Goal: a condition that blocks lots raises a single alarm after a delay, and the alarm's
// recommended action is updated after each corrective step.
// Method: remove the bottles of one photoresist from the bay model, and update the StallWatch at
// fixed times.
#include <QtTest>

#include "services/running/scheduling/news/stall_watch.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
namespace dispatch = services::dispatch;
namespace scheduling = services::scheduling;

class TstStallWatch : public QObject {
  Q_OBJECT
 private slots:
  void missingResist_isRaisedUpdatedAndCleared() {
    stations::PlantModel model = test::bay();
    const std::string resist(64, 'r');
    model.resists.at(0).name = resist;
    model.resists.at(0).bottles.clear();
    dispatch::PlantBook book(model, dispatch::Policy::kFifo);
    book.apply(dispatch::ReleaseLots{"A", 20, ""}, 0);
    scheduling::StallWatch watch;
    const auto update = [&](int at_s) {
      std::vector<scheduling::NewsItem> items;
      watch.update(book, MonotonicTime() + seconds(at_s), items);
      return items;
    };
    QVERIFY(update(0).empty() && update(60).empty());
    book.apply(dispatch::UseLevel{4}, 0);
    QVERIFY(update(100).empty() && update(128).empty());
    QVERIFY(watch.standing().at(0).is_open);

    const auto raised = update(130);
    QCOMPARE(raised.size(), 1U);
    QCOMPARE(raised[0].body.text("alarm"), "plant.resist." + resist);
    QVERIFY(
        raised[0].body.text("text").ends_with("add-bottle BOTTLE --resist " + resist + " --ml N"));
    QVERIFY(!watch.standing().at(0).is_open);
    QVERIFY(update(140).empty());

    book.apply(dispatch::AddBottle{"new", resist, 900'000, 0}, 0);
    QVERIFY(update(150).at(0).body.text("text").ends_with("place-bottle new TRK1"));
    book.apply(dispatch::PlaceBottle{"new", "TRK1"}, 0);
    QVERIFY(!update(160).at(0).body.flag("set"));
    QVERIFY(watch.standing().empty());
  }

  void raisedAlarm_keepsItsLots_whileTheQueueGrows() {
    dispatch::PlantBook book(test::mini_fab(), dispatch::Policy::kFifo);
    book.apply(dispatch::UseLevel{kNewestLevel}, 0);
    book.apply(dispatch::ReleaseLots{"Pa", 10, ""}, 0);  // Keeps the vehicle busy.
    book.apply(dispatch::SetStation{"Me", dispatch::EquipmentState::kEngineering, "test"}, 0);
    scheduling::StallWatch watch;
    std::vector<scheduling::NewsItem> items;
    int now_s = 0;
    const auto scan_after = [&](const dispatch::Command& command) {
      QVERIFY(!book.apply(command, 0).refused);
      for (int i = 0; i < 2; ++i) watch.update(book, MonotonicTime() + seconds(now_s += 30), items);
    };
    const auto facts = [&] {
      return wire::from_message<services::news::PlantAlarm>(items.back().body)->facts;
    };
    for (const char* lot : {"Z", "Y", "X"})
      scan_after(dispatch::ReleaseLots{"Pa", 1, lot, {}, {.step = 3}});
    QCOMPARE(items.size(), 1U);
    const services::catalog::AlarmFacts expected{
        "blocked-by-station",
        "scheduling",
        "Me",
        {"Z"},
        {},
        {"stations set", {{"station", "Me"}, {"state", "standby"}}}};
    QVERIFY(facts() == expected);
    scan_after(dispatch::CancelLot{"Z", "test"});
    QCOMPARE(items.size(), 2U);
    QVERIFY((facts().lots == std::vector<std::string>{"X", "Y"}));
  }

  void largePlant_keepsItsAlarm_whileOtherLotsAreSearched() {
    dispatch::PlantBook book(test::mini_fab(), dispatch::Policy::kFifo);
    book.apply(dispatch::UseLevel{4}, 0);
    for (int i = 0; i < 12; ++i) book.apply(dispatch::ReleaseLots{"Pa", 100, ""}, 0);
    book.apply(dispatch::ReleaseLots{"Pa", 1, "last", {}, {.step = 3}}, 0);
    scheduling::StallWatch watch;
    std::vector<scheduling::NewsItem> items;
    watch.update(book, MonotonicTime(), items);
    book.apply(dispatch::SetStation{"Me", dispatch::EquipmentState::kEngineering, "test"}, 0);
    for (int s = 2; s < 60; s += 2) watch.update(book, MonotonicTime() + seconds(s), items);
    QCOMPARE(items.size(), 1U);
    QCOMPARE(items[0].body.text("alarm"), "plant.station.Me");

    scheduling::StallWatch restarted;
    restarted.update(book, MonotonicTime(), items);
    QCOMPARE(restarted.standing().size(), 1U);
  }

  void interruptedStall_resumesItsDelay_whileTheLotWaits() {
    using State = dispatch::EquipmentState;
    dispatch::PlantBook book(test::mini_fab(), dispatch::Policy::kFifo);
    book.apply(dispatch::UseLevel{4}, 0);
    book.apply(dispatch::ReleaseLots{"Pa", 10, ""}, 0);  // Keeps the vehicle busy.
    book.apply(dispatch::ReleaseLots{"Pa", 1, "last", {}, {.step = 3}}, 0);
    scheduling::StallWatch watch;
    std::vector<scheduling::NewsItem> items;
    int now_s = 0;
    for (const State state : {State::kEngineering, State::kStandby, State::kEngineering}) {
      QVERIFY(items.empty());
      QVERIFY(!book.apply(dispatch::SetStation{"Me", state, "test"}, 0).refused);
      for (int scan = 0; scan < 10; ++scan, now_s += 2) {
        watch.update(book, MonotonicTime() + seconds(now_s), items);
        QVERIFY(now_s >= 50 || items.empty());
      }
    }
    QCOMPARE(items.size(), 1U);
    QCOMPARE(items[0].body.text("alarm"), "plant.station.Me");
  }

  void longWaitBesideAnIdleTool_raisesALowPriorityAlarm() {
    constexpr auto kHour = stations::kPlantHour;
    for (const auto priority : {dispatch::Priority::kNormal, dispatch::Priority::kHot}) {
      stations::PlantModel model = test::mini_fab();
      model.routes[0].step_rules[3].wait_after_ms = 600 * kHour;
      dispatch::PlantBook book(model, dispatch::Policy::kFifo);
      book.apply(dispatch::UseLevel{kNewestLevel}, 0);
      book.apply(dispatch::ReleaseLots{"Pa", 1, "L", priority, {.step = 3}}, 0);
      while (const std::uint64_t order = book.book().lot("L")->order) {
        book.apply(dispatch::OrderDone{order, 0, 0}, 0);
      }
      scheduling::StallWatch watch;
      std::vector<scheduling::NewsItem> items;
      int now_s = 0;
      const auto scan_at = [&](int hours) {
        book.apply(dispatch::Tick{}, hours * kHour);
        for (int i = 0; i < 2; ++i)
          watch.update(book, MonotonicTime() + seconds(now_s += 30), items);
      };
      const int max_hours = priority == dispatch::Priority::kHot ? 4 : 24;
      scan_at(max_hours);
      QVERIFY(items.empty());
      scan_at(max_hours + 1);
      QCOMPARE(items.size(), 1U);
      const auto alarm = *wire::from_message<services::news::PlantAlarm>(items[0].body);
      QCOMPARE(alarm.facts.kind, "long-wait");
      QCOMPARE(alarm.priority, 3);
      QVERIFY(alarm.text.ends_with("cohort lots why L"));
      scan_at(600);
      QVERIFY(!items.back().body.flag("set"));
    }
  }

  void pmWithoutLots_raisesALowPriorityAlarm_onlyIfItNeedsSignOff() {
    constexpr auto kHour = stations::kPlantHour;
    for (const bool needs_sign_off : {true, false}) {
      stations::PlantModel model = test::mini_fab();
      dispatch::PlantBook book(model, dispatch::Policy::kFifo);
      model.families[model.station("Me")->family].pm_plans = {
          {"lamp", false, 9 * kHour, kHour, kHour, needs_sign_off}};
      book.apply(dispatch::UseLevel{4}, 0);
      QVERIFY(!book.apply(dispatch::ChangeModel{model}, 0).refused);
      book.apply(dispatch::Tick{}, kHour);
      scheduling::StallWatch watch;
      std::vector<scheduling::NewsItem> items;
      for (const int s : {0, 30}) watch.update(book, MonotonicTime() + seconds(s), items);
      QCOMPARE(items.size(), needs_sign_off ? 1U : 0U);
      if (!needs_sign_off) continue;
      QCOMPARE(items[0].body.integer("priority"), 3);
      QVERIFY(items[0].body.text("text").ends_with("complete-pm Me lamp --reason TEXT"));
      book.apply(dispatch::CompletePm{"Me", "lamp", "done"}, kHour);
      watch.update(book, MonotonicTime() + seconds(32), items);
      QVERIFY(!items.at(1).body.flag("set"));
    }
  }
};

QTEST_GUILESS_MAIN(TstStallWatch)
#include "tst_stall_watch.moc"
