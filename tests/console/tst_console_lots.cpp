// Goal: each lot shows its ETA, its lateness and its reason for waiting.
// Method: check the tables and the real window with a small plant, and simulate a plant's book.
#include <QTest>

#include "console/bridge/live/forecaster.h"
#include "console/lots_fixture.h"
#include "console/models/feed/recording.h"
#include "console/models/lots/late_lots.h"
#include "console/models/lots/lot_actions.h"
#include "console/models/lots/lot_status.h"
#include "console/models/lots/lot_tables.h"
#include "console/models/lots/route_progress.h"
#include "console/models/shell/screen_notes.h"
#include "console/models/stations/station_plan.h"
#include "console/pages/common/data_table.h"
#include "console/pages/lots/lots_page.h"
#include "console/pages/lots/route_line.h"
#include "console/pages/stations/station_gantt.h"
#include "console/pages/style/theme.h"
#include "console/window_fixture.h"
#include "console/workloads.h"
#include "unit/stations/mini_fab.h"

using namespace cohort::console;
using namespace cohort::console::fixture;
namespace planning = cohort::services::planning;

namespace {

QStringList names(const QList<TableRow>& rows) {
  QStringList names;
  for (const TableRow& row : rows) names += row.id;
  return names;
}

QString placeOf(const PlantStatePtr& state, int lot) {
  return LotStatusFormatter(*state, Zone::kUtc).textOf(state->lots.at(lot));
}

NewsRow stepNews(quint64 number, const char* subject, qint64 plantMs) {
  NewsRow row;
  row.number = number;
  row.subject = QString::fromLatin1(subject);
  row.fields = {{QStringLiteral("order"), QStringLiteral("7")},
                {QStringLiteral("station"), QStringLiteral("TRK1")},
                {QStringLiteral("step"), QStringLiteral("1")},
                {QStringLiteral("lots"), QStringLiteral("A-1")},
                {QStringLiteral("plant_time_ms"), QString::number(plantMs)}};
  return row;
}

/// Returns the bay plant after simulating the first few hours of its weekly plan.
planning::OfflinePlant begunWeek() {
  planning::PlanOptions options;
  options.model = cohort::test::bay();
  planning::OfflinePlant plant(options);
  [[maybe_unused]] const auto planned = plant.command(cohort::services::dispatch::ReleasePlan{});
  while (plant.now_ms() < 8 * kHourMs) {
    if (const auto went_on = plant.next(); !went_on || !*went_on) break;
  }
  return plant;
}

}  // namespace

class TstConsoleLots : public QObject {
  Q_OBJECT

 private slots:
  void initTestCase() { applyTheme(*qApp, false); }

  void lots_areSortedBySlack() {
    Lot unknown = lot("A-4", 0);
    unknown.dueMs = 0;
    const PlantStatePtr state =
        fold(plantWith({lot("A-1", 9), lot("A-2", 1), lot("A-3", 5), unknown, lot("A-5", 3)}));
    QStringList all;
    for (const Lot& one : state->lots) all += one.name;
    const QList<TableRow> rows = lotRows(*state, all, Zone::kUtc);
    QCOMPARE(names(rows),
             QStringList({QStringLiteral("A-2"), QStringLiteral("A-5"), QStringLiteral("A-3"),
                          QStringLiteral("A-1"), QStringLiteral("A-4")}));
    QCOMPARE(rows.first().cells.last().text, QStringLiteral("3.0 h late"));
    QCOMPARE(rows.first().cells.last().mark, CellMark::kLate);
    QCOMPARE(rows.at(2).cells.last().mark, CellMark::kNone);
    QCOMPARE(lateText(lateLots(*state)), QStringLiteral("At risk: 2 lots, 0 overdue, worst 3.0 h"));
  }

  void equalLots_shareMemory_whileReferenced() {
    auto earlier = std::make_unique<LotList>(LotList{lot("A-1", 9), lot("A-2", 1)});
    const LotList later{lot("A-1", 9), lot("A-2", 2)};
    QCOMPARE(&later.first(), &earlier->first());
    QVERIFY(later != *earlier);
    LotList longer = later;
    longer.append(lot("A-3", 1));
    earlier.reset();
    QCOMPARE(later, LotList({lot("A-1", 9), lot("A-2", 2)}));
    QCOMPARE(longer.size(), 3);
    QCOMPARE(longer.first().name, QStringLiteral("A-1"));
  }

  void queuedLot_showsThePlaceThatSchedulingReports() {
    QList<PlantEvent> events = plantWith({lot("A-1", 9, 3), lot("A-2", 9, 1)});
    QList<QueuePlace>& places = std::get<Figures>(events[1].body).queuePlaces;
    places = {{QStringLiteral("A-1"), 2, 2, QStringLiteral("ETC1 is busy")},
              {QStringLiteral("A-2"), 2, 0, QStringLiteral("no qualified tool")}};
    QCOMPARE(placeOf(fold(events), 0), QStringLiteral("Etch, position 2: ETC1 is busy"));
    QCOMPARE(placeOf(fold(events), 1), QStringLiteral("Etch, queued: no qualified tool"));
    places[0].step = 1;  // The lot has moved on since the places were fetched.
    QCOMPARE(placeOf(fold(events), 0), QStringLiteral("Etch, queued"));
  }

  void route_isNotElided_inWidePane() {
    StepProgress step;
    step.kind = StepProgress::Kind::kDone;
    step.step = 2;
    step.recipe = QStringLiteral("etch-oxide");
    step.station = QStringLiteral("DRY_ETCH_104");
    step.beginMs = 22 * kHourMs;
    step.endMs = 26 * kHourMs;
    QList<PlantEvent> events = plantWith({});
    std::get<PlantInfo>(events[0].body).clockFactor = 120;
    RouteLine line;
    line.setSteps(fold(events), {step}, Zone::kUtc);
    QVERIFY(line.lines().first().contains(u"0 d 22:00 to 1 d 02:00"));
    line.resize(600, kRowHeight);
    QVERIFY(!line.isTruncated());
    line.resize(300, kRowHeight);
    QVERIFY(line.isTruncated());
  }

  void stockers_areExcludedFromStationCount() {
    QList<PlantEvent> events = plantWith({});
    std::get<Figures>(events[1].body).stations[0].kind = QStringLiteral("stocker");
    QCOMPARE(screenNotes(*fold(events), {}, Zone::kUtc).value(QStringLiteral("overview")),
             QStringLiteral("0/2 running"));
  }

  void pendingHold_isShown_andCanBeReleased() {
    Lot works = lot("A-1", 9);
    works.stage = LotStage::kProcessing;
    works.word = QStringLiteral("processing");
    works.station = QStringLiteral("ETC1");
    QVERIFY(!lotActionRefusal(CommandAction::kResumeLot, &works, {}).isEmpty());
    works.holdReason = QStringLiteral("recipe check");
    const PlantStatePtr state = fold(plantWith({works}));
    QCOMPARE(placeOf(state, 0), QStringLiteral("ETC1 until 15:00, then on hold: recipe check"));
    QCOMPARE(holdLines(state->plant.fab, works, {}),
             QStringList(QStringLiteral("Hold after current job: recipe check")));
    QCOMPARE(lotActionRefusal(CommandAction::kResumeLot, &works, {}), QString());
  }

  void route_listsCompletedAndPlannedSteps() {
    QList<PlantEvent> events = plantWith({lot("A-1", 3)});
    auto& outlook = std::get<Forecast>(events[3].body);
    outlook.jobs = {{QStringLiteral("ETC2"),
                     {QStringLiteral("A-1")},
                     2,
                     kPlantNowMs + kHourMs,
                     kPlantNowMs + 3 * kHourMs},
                    {QStringLiteral("TRK1"),
                     {QStringLiteral("A-1")},
                     3,
                     kPlantNowMs + 3 * kHourMs,
                     kPlantNowMs + 4 * kHourMs}};
    events += heardAt(60, NewsItem{stepNews(1, "lot.step-started", kPlantNowMs - 3 * kHourMs)});
    events += heardAt(61, NewsItem{stepNews(2, "lot.step-finished", kPlantNowMs - 2 * kHourMs)});
    const PlantStatePtr state = fold(events);
    const QList<StepProgress> course = routeProgress(*state, state->lots.first(), {});
    QCOMPARE(course.size(), 3);
    QCOMPARE(course.at(0).kind, StepProgress::Kind::kDone);
    QCOMPARE(stepTimesText(*state, course.at(0), Zone::kUtc), QStringLiteral("11:00 to 12:00"));
    QCOMPARE(course.at(1).kind, StepProgress::Kind::kNow);
    QCOMPARE(course.at(1).station, QStringLiteral("ETC2"));
    QCOMPARE(stepTimesText(*state, course.at(2), Zone::kUtc), QStringLiteral("~17:00 to ~18:00"));
    QVERIFY(course.at(2).isLate && !course.at(1).isLate);
    const QList<StationTrack> plan =
        stationPlan(*state, {kPlantNowMs - 4 * kHourMs, kPlantNowMs + 8 * kHourMs});
    QCOMPARE(plan.size(), 3);
    QCOMPARE(plan.at(0).bars.size(), 2);
    QCOMPARE(plan.at(0).bars.at(0).kind, PlanBar::Kind::kDone);
    QCOMPARE(plan.at(0).bars.at(1).kind, PlanBar::Kind::kPlanned);
    QCOMPARE(plan.at(0).bars.at(1).lateFromMs, kPlantNowMs + 3 * kHourMs);
  }

  void completedSteps_areDescribedFromTheirRecords() {
    LotDetails details;
    details.lot = "A-1";
    scheduling::StepRow& done = details.history.emplace_back();
    done.step = 1;
    done.station = "MET1";
    done.measured = 9.5;
    done.details = {.operation = "1090", .recipe = "old-cd", .materials = {{"bottle", "PR-1"}}};
    done.quantities = {{"cd", "nm", 9.0, 10.0, 49, 9.5, 8.0, 9.9, 2}};
    const StepProgress step = routeProgress(PlantState(), lot("A-1", 2), details).first();
    QCOMPARE(stepTitle(step), u"op 1090 old-cd");
    QCOMPARE(step.remark, u"cd 9.5 nm, 2 of 49 values outside 9 to 10, PR-1");
    const ListedNote waiver{
        {.kind = "waiver", .hold = 3, .text = "50 %1", .reason = "gauge drift"}};
    QCOMPARE(noteText(waiver), u"Hold 3 waived: 50 %1; reason: gauge drift");
  }

  void queueTimes_thatEndWithinAnHour_areListed() {
    Lot soon = lot("A-1", 9);
    soon.deadlineMs = kPlantNowMs + kHourMs / 2;
    Lot later = lot("A-2", 9);
    later.deadlineMs = kPlantNowMs + 2 * kHourMs;
    const QList<QueueTimeEnd> ends = queueTimesEnding(*fold(plantWith({later, soon})));
    QCOMPARE(ends.size(), 1);
    QCOMPARE(ends.first().lot, QStringLiteral("A-1"));
    QCOMPARE(ends.first().leftMs, kHourMs / 2);
  }

  void recordings_keepTheWholeLot() {
    Lot whole = lot("A-1", 9);
    whole.priority = QStringLiteral("hot");
    whole.outcomeUnknown = true;
    QString wrong;
    for (const PlantEvent& event : plantWith({whole})) {
      const PlantEvent read = parseLine(toLine(event), wrong);
      QCOMPARE(wrong, QString());
      QCOMPARE(toLine(read), toLine(event));
      if (const auto* table = std::get_if<LotTable>(&read.body))
        QCOMPARE(table->lots.first(), whole);
      if (const auto* info = std::get_if<PlantInfo>(&read.body)) QCOMPARE(info->fab, fab());
    }
  }

  /// Without further failures, the forecast must match the actual outcome.
  void forecast_matchesActualOutcome() {
    planning::OfflinePlant plant = begunWeek();
    const cohort::services::scheduling::Cut cut{plant.book().encode(), plant.now_ms()};
    const auto outlook = computeForecast(cut, 1, {}, {});
    QVERIFY2(outlook, outlook ? "" : outlook.error().text.c_str());
    QCOMPARE(std::size_t(outlook->lots.size()), plant.book().book().active.size());
    QVERIFY(!outlook->jobs.isEmpty());
    auto future = planning::OfflinePlant::go_on({plant.book(), plant.now_ms()}, 1);
    const std::string lot = outlook->lots.first().lot.toStdString();
    while (future->book().book().active.contains(lot)) QVERIFY(future->next().value_or(false));
    QCOMPARE(outlook->lots.first().meanMs, future->book().book().past.at(lot).finished_ms);
    std::stop_source stopped;
    stopped.request_stop();
    QVERIFY(!computeForecast(cut, 1, {}, stopped.get_token()));
  }

  void tenThousandLots_areListedAndFiltered() {
    QList<Lot> lots = tenThousandLots();
    Bench bench;
    bench.window.goTo(QStringLiteral("lots"));
    const QList<PlantEvent> before = plantWith(lots);
    lots[17].sinceMs += 1;
    const QList<PlantEvent> after = plantWith(lots);
    DataTable* table = nullptr;
    for (auto* one : bench.window.page(QStringLiteral("lots"))->findChildren<DataTable*>()) {
      if (one->accessibleName() == QStringLiteral("Completed lots")) table = one;
    }
    QVERIFY(table != nullptr);
    bench.window.apply(before);
    bench.window.apply(after);
    QCOMPARE(table->rows()->totalCount(), 8'000);
    table->rows()->setFilter(QStringLiteral("a-012"));
    QCOMPARE(table->model()->rowCount(), 80);
  }

  void gantt_picksTheLotUnderThePointer() {
    QList<PlantEvent> events = plantWith({lot("A-1", 3)});
    std::get<Forecast>(events[3].body).jobs = {{QStringLiteral("TRK1"),
                                                {QStringLiteral("A-1")},
                                                3,
                                                kPlantNowMs + kHourMs,
                                                kPlantNowMs + 7 * kHourMs}};
    Bench bench;
    bench.window.goTo(QStringLiteral("lots"));
    auto* page = qobject_cast<LotsPage*>(bench.window.page(QStringLiteral("lots")));
    page->toggleTwin();
    bench.window.apply(events);
    auto* gantt = page->findChild<StationGantt*>();
    QVERIFY(gantt->isVisible());
    QString picked;
    connect(gantt, &StationGantt::lotPicked, this, [&picked](const QString& lot) { picked = lot; });
    const QSize size = gantt->viewport()->size();
    QTest::mouseClick(gantt->viewport(), Qt::LeftButton, {}, {size.width() * 3 / 4, 32});
    QCOMPARE(picked, QStringLiteral("A-1"));
    page->toggleTwin();
    QVERIFY(!gantt->isVisible());
  }
};

QTEST_MAIN(TstConsoleLots)
#include "tst_console_lots.moc"
