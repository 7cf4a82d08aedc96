// Goal: the plant map is stable and accurate. No event moves a tile, and every station shows its
// latest state and is reachable by mouse, keyboard and screen reader.
// Method: generate plants of 6 to 1,500 stations, random plans and random sizes, and use the real
// window. Set COHORT_PICTURES=FOLDER to save screenshots in all sizes.
#include <QAccessible>
#include <QApplication>
#include <QDir>
#include <QLabel>
#include <QPushButton>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include "console/made_plant.h"
#include "console/models/stations/plant_layout.h"
#include "console/models/stations/station_text.h"
#include "console/pages/common/data_table.h"
#include "console/pages/stations/overview_page.h"
#include "console/pages/stations/plant_view.h"
#include "console/pages/stations/station_pane.h"
#include "console/pages/style/theme.h"
#include "console/window_fixture.h"
#include "console/workloads.h"

using namespace cohort::console;
using namespace cohort::console::fixture;

namespace {

struct PlantBench : Bench {
  explicit PlantBench(const MadePlant& made) { window.apply(madeEvents(made)); }
  OverviewPage* page() {
    return qobject_cast<OverviewPage*>(window.page(QStringLiteral("overview")));
  }
  PlantView* plant() { return page()->plant(); }
  StationPane* station() { return page()->findChild<StationPane*>(); }
  QPushButton* button(const char* text) {
    for (auto* one : page()->findChildren<QPushButton*>()) {
      if (one->text() == QString::fromUtf8(text)) return one;
    }
    return nullptr;
  }
};

const QList<MadePlant>& sizes() {
  static const QList<MadePlant> kSizes = {
      {5, 6, 1, 40}, {8, 16, 3, 110}, {16, 200, 14, 900}, {40, 1'500, 90, 9'000}};
  return kSizes;
}

/// Describes the first empty, overlapping or out-of-bounds rectangle, if any.
QString faultOf(const QList<QRect>& places, const QRect& room) {
  for (int a = 0; a < places.size(); ++a) {
    if (places.at(a).isEmpty()) return QStringLiteral("%1 is empty").arg(a);
    if (!room.contains(places.at(a))) return QStringLiteral("%1 is outside").arg(a);
    for (int b = a + 1; b < places.size(); ++b) {
      if (places.at(a).intersects(places.at(b))) return QStringLiteral("%1 over %2").arg(a).arg(b);
    }
  }
  return {};
}

QString faultOf(const PlantLayout& layout, const QSize& room) {
  QList<AreaLayout> areas = layout.areas;
  if (!layout.fleet.box.isEmpty()) areas.append(layout.fleet);
  QList<QRect> boxes;
  for (const AreaLayout& area : areas) {
    boxes.append(area.box);
    QList<QRect> inside = area.tiles;
    if (!area.heading.isEmpty()) inside.append(area.heading);
    if (!area.queue.isEmpty()) inside.append(area.queue);
    const QString fault = faultOf(inside, area.box);
    if (!fault.isEmpty()) return QStringLiteral("area %1: %2").arg(boxes.size()).arg(fault);
  }
  return faultOf(boxes, QRect(QPoint(0, 0), room));
}

}  // namespace

class TstConsolePicture : public QObject {
  Q_OBJECT

 private slots:
  void initTestCase() { applyTheme(*qApp, false); }

  void layout_hasNoOverlapOrOverflow_forAnyPlanAndSize() {
    QRandomGenerator chance(7);
    for (int round = 0; round < 1'500; ++round) {
      PlantPlan plan;
      const int most = 1 << chance.bounded(8);
      for (int area = 1 + chance.bounded(50); area > 0; --area) {
        plan.areas.append({QString::number(area), QList<PlanStation>(chance.bounded(most))});
      }
      plan.vehicles.resize(chance.bounded(most));
      const QSize room(200 + chance.bounded(2'400), 120 + chance.bounded(1'600));
      const PlantLayout layout = layoutOf(plan, room);
      QCOMPARE(layout.areas.size(), plan.areas.size());
      const QString fault = faultOf(layout, room);
      QVERIFY2(fault.isEmpty(), qPrintable(QStringLiteral("round %1, form %2, %3x%4: %5")
                                               .arg(round)
                                               .arg(int(layout.form))
                                               .arg(room.width())
                                               .arg(room.height())
                                               .arg(fault)));
    }
  }

  void noEvent_movesATile() {
    for (const MadePlant& made : sizes()) {
      PlantBench bench(made);
      const PlantLayout before = bench.plant()->places();
      const FabInfo fab = madeFab(made);
      for (quint32 seed = 2; seed < 12; ++seed) {
        const Figures figures = madeFigures(fab, seed);
        bench.window.apply({heardAt(100 * seed, figures), heardAt(100 * seed, madeAlarms(figures)),
                            heardAt(100 * seed, madeLots(fab, int(seed) * 40, seed))});
        QVERIFY(bench.plant()->places() == before);
      }
    }
  }

  void areas_areInRouteOrder() {
    PlantState state;
    state.plant.fab.areas = {QStringLiteral("In"), QStringLiteral("C"), QStringLiteral("B"),
                             QStringLiteral("A"), QStringLiteral("Out")};
    FabRoute route;
    for (const char* area : {"A", "C", "A", "B"}) {
      route.steps.append({{}, {}, QString::fromLatin1(area), 1, {}, {}, 0, 0});
    }
    state.plant.fab.routes = {route};
    QStringList names;
    for (const PlanArea& area : planOf(state).areas) names += area.name;
    QCOMPARE(names.join(QLatin1Char(' ')), QStringLiteral("In A C B Out"));
  }

  void queues_countWaitingLots_andPeakAtBottleneck() {
    PlantBench bench(sizes().at(1));
    PlantMapModel picture;
    picture.setState(bench.window.snapshot().state);
    const QList<AreaData>& areas = picture.areas();
    int waiting = 0;
    for (const AreaData& area : areas) {
      waiting += area.waiting;
      QVERIFY(area.waiting <= areas.at(1).waiting);
    }
    int expected = 0;
    for (const Lot& lot : bench.window.snapshot().state->lots) {
      if (lot.stage != LotStage::kFinished) ++expected;
    }
    QCOMPARE(waiting, expected);
    QVERIFY(areas.at(1).late > 0 && areas.last().finished > 0);
  }

  void arrows_reachEveryStation_andReturnOpensIt() {
    PlantBench bench(sizes().at(1));
    PlantView* const plant = bench.plant();
    plant->setFocus();
    QStringList reached = {plant->model()->index(0, 0).data().toString()};
    for (int at = 0; at < reached.size(); ++at) {
      for (const Qt::Key key : {Qt::Key_Left, Qt::Key_Right, Qt::Key_Up, Qt::Key_Down}) {
        plant->select(QString(reached.at(at)));
        QTest::keyClick(plant, key);
        if (!reached.contains(plant->currentStation())) reached += plant->currentStation();
      }
    }
    QCOMPARE(int(reached.size()), plant->model()->rowCount());
    QTest::keyClick(plant, Qt::Key_Home);
    QTest::keyClick(plant, Qt::Key_Return);
    QCOMPARE(bench.station()->station(), plant->currentStation());
    QVERIFY(bench.station()->isVisible());
    QTest::keyClick(plant, Qt::Key_Down);
    QCOMPARE(bench.station()->station(), plant->currentStation());
    QVERIFY(bench.page()->escape());
    QVERIFY(!bench.station()->isVisible());
  }

  void click_opensStationUnderPointer() {
    PlantBench bench(sizes().at(2));
    PlantView* const plant = bench.plant();
    const QModelIndex tile = plant->model()->index(42, 0);
    QTest::mouseClick(plant->viewport(), Qt::LeftButton, {}, plant->visualRect(tile).center());
    QCOMPARE(bench.station()->station(), tile.data().toString());
  }

  void everyTile_hasANameForScreenReaders() {
    PlantBench bench(sizes().at(1));
    QAccessibleInterface* const spoken = QAccessible::queryAccessibleInterface(bench.plant());
    QVERIFY(spoken != nullptr && spoken->tableInterface() != nullptr);
    for (int row = 0; row < bench.plant()->model()->rowCount(); ++row) {
      const QString name = spoken->tableInterface()->cellAt(row, 0)->text(QAccessible::Name);
      QVERIFY2(name.contains(QStringLiteral(" in ")) && name.contains(QLatin1Char(':')),
               qPrintable(name));
    }
  }

  void filter_dimsTheOtherStations() {
    PlantBench bench(sizes().at(1));
    const QImage before = bench.plant()->grab().toImage();
    bench.page()->setFilterText(QStringLiteral("area:etch"));
    QVERIFY(bench.plant()->grab().toImage() != before);
    const QString count = QStringLiteral("2 of %1").arg(bench.plant()->model()->rowCount());
    QCOMPARE(std::ranges::count(bench.page()->findChildren<QLabel*>(), count, &QLabel::text), 1);
  }

  void faceplateButtons_matchTheKindOfStation() {
    PlantBench bench(sizes().at(1));
    const int machine = 0;
    const int vehicle = bench.plant()->model()->rowCount() - 1;
    const auto open = [&](int row) {
      bench.page()->open(bench.plant()->model()->index(row, 0).data().toString());
    };
    open(machine);
    QPushButton* const down = bench.button("Log down…");
    QPushButton* const out = bench.button("Take out…");
    const QRect place = down->geometry();
    QVERIFY(down->isEnabled());
    QVERIFY(!out->isVisible());
    open(vehicle);
    QVERIFY(out->isVisible() && out->isEnabled());
    QCOMPARE(down->geometry(), place);
    QTest::mouseClick(out, Qt::LeftButton);
    QCOMPARE(bench.source.asked.last().action, CommandAction::kTakeVehicleOut);
    QCOMPARE(bench.source.asked.last().target, bench.station()->station());
  }

  void whatIf_queriesPlant_andShowsBothScenarios() {
    PlantBench bench(sizes().at(1));
    bench.page()->open(QStringLiteral("TRA1"));
    bench.station()->requestWhatIf(8 * kHourMs);
    HistoryAnswer answer;
    answer.number = bench.source.questions.last().number;
    QVERIFY(std::holds_alternative<WhatIfQuery>(bench.source.questions.last().body));
    WhatIf found;
    found.question = {QStringLiteral("TRA1"), 8 * kHourMs};
    found.baseline.minLate = 12;
    found.baseline.maxLate = 14;
    found.withOutage.minLate = found.withOutage.maxLate = 25;
    answer.body = found;
    emit bench.source.answered(answer);
    QStringList texts;
    for (const auto* label : bench.station()->findChildren<QLabel*>()) texts += label->text();
    QVERIFY(texts.contains(QStringLiteral("12 to 14")) && texts.contains(QStringLiteral("25")));
  }

  void thousandChangesASecond_areAllShown() {
    const MadePlant& made = sizes().last();
    PlantBench bench(made);
    bench.window.resize(1920, 1080);
    QApplication::processEvents();
    Figures figures = madeFigures(madeFab(made), made.seed);
    constexpr int kSeconds = 10;
    constexpr int kBatches = 10;
    for (int batch = 0; batch < kSeconds * kBatches; ++batch) {
      toggleHundredStations(figures, batch);
      bench.window.apply({heardAt(1'000 + 100 * batch, figures)});
      QApplication::processEvents();
    }
    PlantMapModel latest;
    latest.setState(bench.window.snapshot().state);
    const auto* shown = qobject_cast<const PlantMapModel*>(bench.plant()->model());
    for (int row = 0; row < latest.rowCount(); ++row) {
      QVERIFY(shown->tile(row) == latest.tile(row));
    }
  }

  void everySize_isDrawnInBothThemes() {
    const QTemporaryDir scratch;
    const QString folder = qEnvironmentVariable("COHORT_PICTURES", scratch.path());
    QVERIFY(QDir().mkpath(folder));
    for (const bool dark : {false, true}) {
      applyTheme(*qApp, dark);
      for (const MadePlant& made : sizes()) {
        PlantBench bench(made);
        for (const QSize& size : {QSize(1366, 768), QSize(1920, 1080)}) {
          bench.window.resize(size);
          QApplication::processEvents();
          const QString name = QStringLiteral("%1/%2-%3-%4")
                                   .arg(folder)
                                   .arg(made.stations)
                                   .arg(size.width())
                                   .arg(dark ? QStringLiteral("dark") : QStringLiteral("light"));
          bench.page()->escape();
          QVERIFY(bench.window.grab().save(name + QStringLiteral(".png")));
          bench.page()->open(bench.plant()->model()->index(3, 0).data().toString());
          QApplication::processEvents();
          QVERIFY(bench.window.grab().save(name + QStringLiteral("-open.png")));
        }
      }
    }
    applyTheme(*qApp, false);
  }
};

QTEST_MAIN(TstConsolePicture)
#include "tst_console_picture.moc"
