// Goal: the extra content on a large screen is present and correct.
// Method: check the real window at 1920x1080, and its models, with generated plants and events.
#include <QTest>
#include <limits>

#include "console/made_plant.h"
#include "console/models/groups/group_rows.h"
#include "console/models/groups/service_matrix.h"
#include "console/models/operations/host_rows.h"
#include "console/models/shell/screen_notes.h"
#include "console/models/stations/station_plan.h"
#include "console/models/stations/station_text.h"
#include "console/pages/common/data_table.h"
#include "console/pages/stations/overview_page.h"
#include "console/pages/stations/plant_view.h"
#include "console/pages/style/theme.h"
#include "console/window_fixture.h"

using namespace cohort::console;
using namespace cohort::console::fixture;

namespace {

struct WideBench : Bench {
  explicit WideBench(const char* screen) {
    window.resize(1920, 1080);
    window.goTo(QString::fromLatin1(screen));
    QCoreApplication::processEvents();
  }
  DataTable* table(const char* name) const {
    for (auto* one : window.page(window.currentScreen())->findChildren<DataTable*>()) {
      if (one->accessibleName() == QLatin1String(name)) return one;
    }
    return nullptr;
  }
  QString cell(const char* tableName, const char* row, int column) const {
    const SortedIndexModel* const rows = table(tableName)->rows();
    return rows->cellAt(rows->rowOf(QString::fromLatin1(row)), column).text;
  }
};

PlantEvent posted(quint64 number, const char* subject, qint64 afterMs) {
  NewsRow row;
  row.number = number;
  row.subject = QString::fromLatin1(subject);
  row.atMs = kStartMs + afterMs;
  return heardAt(afterMs, NewsItem{row});
}

}  // namespace

class TstConsoleWide : public QObject {
  Q_OBJECT

 private slots:
  void initTestCase() { applyTheme(*qApp, false); }

  void tile_showsNextJobs_ifSpaceAllows() {
    WideBench bench("overview");
    bench.window.apply(madeEvents({8, 16, 3, 110}));
    auto* const plant =
        qobject_cast<OverviewPage*>(bench.window.page(QStringLiteral("overview")))->plant();
    QVERIFY(plant->places().jobLines >= 2);
    const auto* const picture = qobject_cast<const PlantMapModel*>(plant->model());
    const QString station = picture->nameAt(0);
    Forecast outlook;
    outlook.plantMs = kMadePlantMs;
    outlook.jobs = {{station,
                     {QStringLiteral("N-1"), QStringLiteral("N-2")},
                     1,
                     kMadePlantMs + 3 * kHourMs,
                     kMadePlantMs + 4 * kHourMs}};
    bench.window.apply({heardAt(50, outlook)});
    const QList<ExpectedJob> next = picture->tile(0).next;
    QCOMPARE(next.size(), 1);
    QCOMPARE(next.first().lots, QStringLiteral("N-1 +1"));
    QCOMPARE(next.first().at, QStringLiteral("3 d 08:00"));
    bench.window.resize(960, 540);
    QCoreApplication::processEvents();
    QCOMPARE(plant->places().jobLines, 0);
  }

  void nextJobs_startInSequence_afterCurrentJob() {
    PlantState state = *fold(madeEvents({8, 16, 3, 110}));
    Lot lot = state.lots.first();
    lot.stage = LotStage::kProcessing;
    lot.step = 1;
    lot.sinceMs = kMadePlantMs;  // The step starts at 05:00 and takes two hours.
    LotList lots{lot};
    for (qsizetype at = 1; at < state.lots.size(); ++at) lots.append(state.lots.at(at));
    state.lots = lots;
    StationState& station = state.figures.stations.first();
    station.state = QStringLiteral("productive");
    station.lots = {lot.name};
    station.product = lot.product;
    station.step = lot.step;
    station.sinceMs = lot.sinceMs;
    const auto hour = [](int after) { return kMadePlantMs + after * kHourMs; };
    state.outlook.plantMs = hour(-1);
    state.outlook.jobs = {{station.name, {QStringLiteral("N-1")}, 1, hour(1), hour(2)},
                          {station.name, {QStringLiteral("N-2")}, 1, hour(2), hour(3)},
                          {station.name, {QStringLiteral("N-3")}, 1, hour(6), hour(7)}};
    PlantMapModel picture;
    picture.setState(std::make_shared<const PlantState>(state));
    QStringList begins;
    for (const ExpectedJob& job : picture.tile(picture.rowOf(station.name)).next) begins += job.at;
    QCOMPARE(begins.join(u' '), QStringLiteral("3 d 07:00 3 d 08:00 3 d 11:00"));
    const StationTrack track = stationPlan(state, {hour(0), hour(9)}).first();
    QList<PlanSpan> bars;
    for (const PlanBar& bar : track.bars) bars += bar.span;
    const QList<PlanSpan> expected = {
        {hour(0), hour(2)}, {hour(2), hour(3)}, {hour(3), hour(4)}, {hour(6), hour(7)}};
    QCOMPARE(bars, expected);
  }

  void mixedBatch_showsPlannedDuration() {
    PlantState state = *fold(madeEvents({8, 16, 3, 110}));
    StationState station;
    station.name = QStringLiteral("FUR");
    station.lots = {QStringLiteral("A-1"), QStringLiteral("B-1")};
    station.step = 1;
    station.sinceMs = kMadePlantMs;
    QCOMPARE(StationJobEnds(state).of(station), qint64{0});
    state.outlook.jobs = {{station.name,
                           {station.lots.last(), station.lots.first()},
                           1,
                           kMadePlantMs + kHourMs,
                           kMadePlantMs + 3 * kHourMs}};
    QCOMPARE(StationJobEnds(state).of(station), kMadePlantMs + 2 * kHourMs);
  }

  void exitArea_listsTodaysOuts_newestFirst() {
    PlantMapModel picture;
    picture.setState(fold(madeEvents({8, 16, 3, 110})));
    const AreaData& out = picture.areas().last();
    QCOMPARE(out.gone.size(), qsizetype(out.finished));
    QVERIFY(!out.gone.isEmpty());
    qint64 before = std::numeric_limits<qint64>::max();
    const PlantStatePtr state = fold(madeEvents({8, 16, 3, 110}));
    for (const CompletedLot& gone : out.gone) {
      for (const Lot& lot : state->lots) {
        if (lot.name != gone.name) continue;
        QVERIFY(lot.finishedMs <= before);
        QCOMPARE(gone.isLate, lot.finishedMs > lot.dueMs);
        before = lot.finishedMs;
      }
    }
  }

  void navigationRail_showsStatus() {
    QList<PlantEvent> events = madeEvents({8, 16, 3, 110});
    const QHash<QString, QString> well = screenNotes(*fold(events), {}, Zone::kUtc);
    QCOMPARE(well.value(QStringLiteral("groups")), QStringLiteral("healthy"));
    QVERIFY(well.value(QStringLiteral("lots")).startsWith(u"WIP "));  // There is no forecast.
    events.append(heardAt(90, view(4, {QStringLiteral("1.1/1")})));
    const QHash<QString, QString> ill = screenNotes(*fold(events), {}, Zone::kUtc);
    QCOMPARE(ill.value(QStringLiteral("groups")), QStringLiteral("1 at risk"));
  }

  void groups_showRunningJobs() {
    WideBench bench("groups");
    Request request;
    request.service = QStringLiteral("emulsion");
    request.order = QStringLiteral("7");
    request.station = QStringLiteral("MET1");
    request.coordinator = QStringLiteral("2.1/1");
    bench.window.apply({heardAt(22, RequestTable{{request}})});
    QCOMPARE(bench.cell("Jobs of all groups", "emulsion 7", 0), QStringLiteral("MET1"));
    QCOMPARE(bench.cell("Jobs of all groups", "emulsion 7", 3), QStringLiteral("beta"));
  }

  void suspectedHost_isMarked_untilItRespondsOrIsExcluded() {
    const QList<std::pair<int, QString>> silent = {{2, QStringLiteral("silent for 812 ms")}};
    QList<PlantEvent> events = healthy();
    events.append(heardAt(10, ServingChange{true, silent}));
    const PlantStatePtr state = fold(events);
    QCOMPARE(memberMark(*state, QStringLiteral("emulsion"), 2), CellMark::kSuspected);
    QCOMPARE(memberMark(*state, QStringLiteral("emulsion"), 3), CellMark::kMember);
    QCOMPARE(hostStatusText(*state, 2, Zone::kUtc), QStringLiteral("suspected: silent for 812 ms"));
    events.append(heardAt(11, ServingChange{true}));
    QCOMPARE(memberMark(*fold(events), QStringLiteral("emulsion"), 2), CellMark::kMember);
  }

  void subjects_countUnreadPostings_untilOpened() {
    WideBench bench("news");
    bench.window.apply({posted(1, "lot.finished", 20), posted(2, "lot.released", 21)});
    // The news screen is open, so this posting is marked as read immediately.
    bench.window.apply({posted(3, "lot.finished", 22)});
    QCOMPARE(bench.cell("Subjects", "lot.finished", 1), QString());
    bench.window.goTo(QStringLiteral("overview"));
    bench.window.apply({posted(4, "lot.finished", 23), posted(5, "lot.finished", 24),
                        posted(6, "lot.released", 25)});
    bench.window.goTo(QStringLiteral("news"));
    QCOMPARE(bench.cell("Subjects", "lot.finished", 1), QStringLiteral("2"));
    QCOMPARE(bench.cell("Subjects", "*", 1), QStringLiteral("3"));
    QVERIFY(bench.table("Subjects")->selectId(QStringLiteral("lot.finished")));
    bench.window.tick();
    QCOMPARE(bench.cell("Subjects", "lot.finished", 1), QString());
    // The subject filter hides this posting, so it stays unread.
    bench.window.apply({posted(7, "lot.released", 26)});
    QCOMPARE(bench.cell("Subjects", "lot.released", 1), QStringLiteral("2"));
    QVERIFY(bench.window.page(QStringLiteral("news"))->escape());
    bench.window.tick();
    QCOMPARE(bench.cell("Subjects", "lot.released", 1), QStringLiteral("2"));
  }

  void subjects_countOnlyDisplayablePostings() {
    WideBench bench("news");
    bench.window.apply({posted(1, "lot.finished", 20), posted(2, "lot.all", 21)});
    QCOMPARE(bench.cell("Subjects", "*", 2), QStringLiteral("1"));
  }
};

QTEST_MAIN(TstConsoleWide)
#include "tst_console_wide.moc"
