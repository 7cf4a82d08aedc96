// Goal: the console shows each count, priority and time consistently, never presents past data as
// live, and never presents missing data as zero. Method: apply short event sequences to the models,
// and to the real window where wiring matters.
#include <QComboBox>
#include <QDateTime>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QScopeGuard>
#include <QSpinBox>
#include <QTabBar>
#include <QTest>
#include <cmath>
#include <ctime>
#include <ranges>

#include "console/lots_fixture.h"
#include "console/models/common/moment_input.h"
#include "console/models/groups/group_rows.h"
#include "console/models/incidents/incident_actions.h"
#include "console/models/incidents/incident_advice.h"
#include "console/models/incidents/incident_rows.h"
#include "console/models/incidents/incident_text.h"
#include "console/models/lots/flow_figures.h"
#include "console/models/lots/late_lots.h"
#include "console/models/lots/lot_tables.h"
#include "console/models/shell/missed_text.h"
#include "console/models/shell/screen_notes.h"
#include "console/models/shell/time_marks.h"
#include "console/models/state/plan_time.h"
#include "console/models/stations/station_plan.h"
#include "console/models/stations/station_text.h"
#include "console/pages/commands/command_dialog.h"
#include "console/pages/common/data_table.h"
#include "console/pages/common/elided_label.h"
#include "console/pages/common/lot_label.h"
#include "console/pages/incidents/alarm_strip.h"
#include "console/pages/shell/preferences.h"
#include "console/pages/shell/state_banner.h"
#include "console/pages/stations/day_lane.h"
#include "console/pages/stations/plant_painter.h"
#include "console/pages/stations/station_gantt.h"
#include "console/pages/style/theme.h"
#include "console/pages/timeline/timeline_controller.h"
#include "console/window_fixture.h"
#include "services/clients/recorder/limits.h"

using namespace cohort::console;
using namespace cohort::console::fixture;

namespace {

PlantAlarm breakdown(qint64 afterMs, int times = 1) {
  PlantAlarm alarm;
  alarm.name = QStringLiteral("station.ETC1.1");
  alarm.source = QStringLiteral("ETC1");
  alarm.text = QStringLiteral("stage stuck");
  alarm.priority = 2;
  alarm.times = times;
  alarm.raisedMs = kStartMs + afterMs;
  return alarm;
}

PlantEvent alarmsAt(qint64 afterMs, const QList<PlantAlarm>& alarms) {
  return heardAt(afterMs, AlarmTable{true, false, alarms});
}

QList<PlantEvent> gammaFails(const char* reason) {
  return {heardAt(90, view(4, {QStringLiteral("1.1/1"), QStringLiteral("2.1/1")},
                           {{QStringLiteral("3.1/1"), Departure::kSiteFailed}})),
          heardAt(91, SitesChange{2, {{1, 1}, {2, 1}}, {{3, QString::fromLatin1(reason)}}})};
}

TileData tileOf(const PlantState& state, const QString& station) {
  PlantMapModel map;
  map.setState(std::make_shared<const PlantState>(state));
  return map.tile(map.rowOf(station));
}

template <typename Widget>
QStringList visibleTexts(const QWidget& parent) {
  QStringList texts;
  for (const auto* widget : parent.findChildren<Widget*>()) {
    if (widget->isVisible()) texts += widget->text();
  }
  return texts;
}

}  // namespace

class TstConsoleConsistency : public QObject {
  Q_OBJECT

 private slots:
  void initTestCase() { applyTheme(*qApp, false); }

  void alarmStrip_staysLive_whilePastIsShown() {
    Bench bench;
    PlantAlarm cleared = breakdown(-3 * kMinuteMs);
    cleared.state = PlantAlarmState::kReturned;
    cleared.clearedMs = kStartMs - 2 * kMinuteMs;
    bench.window.time()->show(kStartMs - kMinuteMs);
    emit bench.source.answered(
        {bench.source.questions.last().number,
         {},
         PastPlant{fold(healthy() << alarmsAt(9, {cleared})), {kStartMs - kMinuteMs, 1}}});
    bench.window.apply({alarmsAt(50, {breakdown(50)})});
    const auto* strip = bench.window.findChild<AlarmStrip*>();
    QVERIFY(strip->spokenText().startsWith(u"LIVE: ETC1 reports"));
    QCOMPARE(bench.window.findChild<StateBanner*>()->text(),
             QStringLiteral("PAST 13:59:00 UTC: no active incidents at that time"));
    QTRY_VERIFY(!bench.window.findChild<StateBanner*>()->findChild<ElidedLabel*>()->isTruncated());
    const QList<QPushButton*> buttons = strip->findChildren<QPushButton*>();
    buttons.last()->click();  // Acknowledge.
    QCOMPARE(bench.source.submitted.size(), 1);
    bench.now += kMinuteMs;
    bench.window.tick();
    QVERIFY(strip->spokenText().startsWith(u"STALE: "));
    buttons.first()->click();  // Show.
    QVERIFY(!bench.window.snapshot().past);
    QCOMPARE(bench.window.page(QStringLiteral("incidents"))->selectedId(), breakdown(0).name);
  }

  void alarmsBeforeStartup_areCountedOnceEverywhere() {
    const PlantAlarm closed = superseded(breakdown(10'000), kStartMs + 15'000);
    const PlantAlarm active = breakdown(20'000, 2);
    EarlierRead read;
    read.alarms = {
        {closed}, {{closed.name, 2, closed.raisedMs}, {active.name, 2, active.raisedMs}}, kStartMs};
    const PlantEvent record{kStartMs + 30'000, read};
    const PlantEvent table = alarmsAt(30'000, {active});
    for (const QList<PlantEvent>& order : {QList{record, table}, QList{table, record, record}}) {
      const PlantStatePtr state = fold(healthy() + order);
      QCOMPARE(state->alarmFlood.alarms, 2);
      QCOMPARE(causeMarks(*state).size(), 2);
      QCOMPARE(closedIncidents(*state, {closed}).size(), 1);
    }
  }

  void everyOccurrence_hasRowAndTimelineMark() {
    QList<PlantEvent> events = healthy();
    for (int times = 1; times <= 4; ++times) {
      PlantAlarm alarm = breakdown(times * 10'000, times);
      events += alarmsAt(times * 10'000, {alarm});
      const PlantStatePtr state = fold(events);
      const QList<Incident> closed = closedIncidents(*state, {});
      QCOMPARE(incidentRows(closed, IncidentScope::kEarlier, {}, false).size(), times - 1);
      QVERIFY(std::ranges::none_of(closed, isActive));
      QVERIFY(std::ranges::is_sorted(closed, std::greater(), &Incident::sinceMs));
      QVERIFY(times == 1 || acknowledgements(*state, closed, {closed.first().id}, false).isEmpty());
      QCOMPARE(causeMarks(*state).size(), times);
      QCOMPARE(incidentSentence(incidentsOf(*state).first()).contains(u"occurrence"), times > 1);
      // An alarm can also clear and recur between two updates.
      alarm.state = PlantAlarmState::kReturned;
      if (times % 2 == 1) events += alarmsAt(times * 10'000 + 5'000, {alarm});
    }
  }

  void counts_equalTheListedRows() {
    PlantAlarm second = breakdown(60);
    second.name = QStringLiteral("station.ETC1.2");
    const PlantStatePtr state =
        fold(healthy() << gammaFails("silent") << alarmsAt(99, {breakdown(50), second}));
    const QList<Incident> incidents = incidentsOf(*state);
    QCOMPARE(incidents.size(), 4);
    for (const IncidentScope scope : {IncidentScope::kOpen, IncidentScope::kSuppressed}) {
      QCOMPARE(countIn(incidents, scope), incidentRows(incidents, scope, {}, false).size());
    }
    QCOMPARE(screenNotes(*state, incidents, Zone::kUtc).value(QStringLiteral("incidents")),
             QStringLiteral("1 unacked"));
  }

  void alarmRate_includesAlarmsBeforeConsoleStarted() {
    Bench bench;
    bench.window.apply({alarmsAt(50, {})});
    bench.window.goTo(QStringLiteral("incidents"));
    EarlierRead record;
    record.alarms = {{}, {{breakdown(0).name, 2, kStartMs - kMinuteMs}}, kStartMs - kMinuteMs};
    bench.window.apply({PlantEvent{kStartMs + 60, record}});
    QVERIFY(visibleTexts<ElidedLabel>(bench.window).contains(u"Alarms in the last 10 min: 1"));
    const auto* tabs = bench.window.page(QStringLiteral("incidents"))->findChild<QTabBar*>();
    QCOMPARE(tabs->tabText(int(IncidentScope::kSuppressed)), u"Suppressed 0");
  }

  void alarmPriority_isEqualOnAllScreens() {
    for (int priority = 1; priority <= 4; ++priority) {
      PlantAlarm alarm = breakdown(50);
      alarm.priority = priority;
      const PlantStatePtr state = fold(plantWith({}) << alarmsAt(60, {alarm}));
      QCOMPARE(incidentsOf(*state).first().urgency, priority);
      QCOMPARE(int(stationRows(*state).at(1).cells.at(3).mark),
               int(CellMark::kPriority1) + priority - 1);
    }
  }

  void group_hasPriorityMark_onlyWithIncident() {
    const auto markOf = [](const PlantState& state) {
      return groupRows(state, Zone::kUtc).first().cells.at(1).mark;
    };
    const PlantStatePtr belowMinimum =
        fold(healthy() << heardAt(9, view(4, {QStringLiteral("1.1/1")})));
    QCOMPARE(markOf(*belowMinimum), CellMark::kPriority2);
    QCOMPARE(incidentsOf(*belowMinimum).first().urgency, 2);
    const PlantStatePtr stopped =
        fold(healthy() << heardAt(9, view(4, {QStringLiteral("1.1/1"), QStringLiteral("2.1/1")})));
    QCOMPARE(markOf(*stopped), CellMark::kNone);
    PlantState failed = *fold(healthy() + gammaFails("silent"));
    QCOMPARE(markOf(failed), CellMark::kPriority2);
    HostReport& gamma = failed.hosts.hosts.emplace_back();
    gamma.site = 3;
    gamma.absence.sinceMs = kStartMs;
    QCOMPARE(markOf(failed), CellMark::kNone);
  }

  void lostHostAdvice_followsTheEvidence() {
    const auto advice = [](const char* reason) {
      const PlantStatePtr state = fold(healthy() + gammaFails(reason));
      return adviceFor(*state, incidentsOf(*state).first()).sentences.first();
    };
    QVERIFY(advice("site 1: its process has exited: the connection closed")
                .startsWith(u"The daemon on gamma has exited"));
    QVERIFY(advice("site 1: connection refused").contains(u"log of cohortd"));
    QVERIFY(advice("it asked to leave").contains(u"was shut down"));
    QVERIFY(advice("site 1: silent").startsWith(u"Check the power"));
  }

  void missedFailure_endsWhenTheHostReturns() {
    EarlierRead read;
    read.missed.toMs = kStartMs + 100;
    read.missed.sites = read.missed.absent = {3};
    QList<PlantEvent> events = healthy() + gammaFails("silent");
    events += heardAt(100, read);
    QVERIFY(missedText(*fold(events), Zone::kUtc).contains(u"gamma failed and is still down"));
    events += heardAt(200, SitesChange{3, {{1, 1}, {2, 1}, {3, 2}}, {}});
    QVERIFY(missedText(*fold(events), Zone::kUtc).contains(u"gamma failed and recovered"));
  }

  void releasedHold_isClosed() {
    PlantAlarm hold = breakdown(10);
    hold.name = QStringLiteral("lot.A-1.held");
    hold.text = QStringLiteral("is held: particles");
    hold.state = PlantAlarmState::kReturned;
    const PlantStatePtr state = fold(healthy() << alarmsAt(20, {hold}));
    QVERIFY(incidentsOf(*state).isEmpty());
    const QList<Incident> closed = closedIncidents(*state, {});
    QCOMPARE(acknowledgements(*state, closed, {closed.value(0).id}, false).size(), 1);
  }

  void unrecordedFigures_areUnknown() {
    PlantState state = *fold(plantWith({lot("A-1", 1), lot("A-2", -1)}) << heardAt(9'000, Heard{}));
    state.outlook = {};
    state.figures.totalsUnknown = true;
    const QString dash = QStringLiteral("–");
    QCOMPARE(flowFigures(state).at(1).value, u"≥ 1");
    QCOMPARE(flowFigures(state).at(1).context, u"forecast not recorded");
    QCOMPARE(lateText(lateLots(state)), QStringLiteral("At risk: at least 1, 1 overdue"));
    QCOMPARE(flowFigures(state).last().value, dash);
    QCOMPARE(screenNotes(state, {}, Zone::kUtc).value(QStringLiteral("lots")),
             QStringLiteral("WIP 2"));
    for (const Cell& total : stationRows(state).first().cells.mid(7, 4)) QCOMPARE(total.text, dash);
    for (const FlowFigure& figure : flowFigures({})) QCOMPARE(figure.value, dash);
    state.lots = LotList(QList{lot("A-1", 1)});
    QCOMPARE(flowFigures(state).at(1).value, dash);
    QCOMPARE(lateText(lateLots(state)), u"At risk: unknown, 0 overdue");
  }

  void totals_stateWhatTheyCount() {
    PlantState state = *fold(plantWith({}));
    state.figures.shortBatches = 1;
    state.figures.finished = int(cohort::services::recorder::limits::kPastLots);
    QCOMPARE(flowFigures(state).at(4).context, u"since plant start");
    QCOMPARE(flowFigures(state).last().context, u"0 refused, 1 partial batch");
    state.figures.totalsUnknown = true;
    QCOMPARE(flowFigures(state).at(4).context, u"last 500 lots only");
    --state.figures.finished;
    QCOMPARE(flowFigures(state).at(4).context, u"since plant start");
  }

  /// It is 04:00. The news begins at 01:00, during a job that ends at 02:00.
  void stationDay_marksUnknownTime() {
    Bench bench;
    const NewsRow first{70, 0, kStartMs - 3 * kHourMs, QStringLiteral("lot.released"), {}, {}};
    NewsRow trackOut{71, 0, kStartMs - 2 * kHourMs, QStringLiteral("lot.step-finished"), {}, {}};
    trackOut.fields = {{QStringLiteral("station"), QStringLiteral("ETC1")},
                       {QStringLiteral("plant_time_ms"), QString::number(98 * kHourMs)}};
    bench.window.apply(plantWith({})
                       << heardAt(60, NewsItem{first}) << heardAt(61, NewsItem{trackOut}));
    auto* const lane = bench.window.page(QStringLiteral("overview"))->findChild<DayLane*>();
    const auto hatchedHours = [&](const char* station) {
      bench.window.goTo(QStringLiteral("overview"), QLatin1String(station));
      const QImage image = lane->grab().toImage();
      int x = image.width() * 3 / 24;
      const auto isBlank = [&](int y) { return image.pixelColor(x, y) == theme().surface; };
      while (x > 0 && std::ranges::all_of(std::views::iota(0, 16), isBlank)) --x;
      return qRound(24.0 * x / image.width());
    };
    QCOMPARE(hatchedHours("ETC2"), 1);
    QCOMPARE(hatchedHours("ETC1"), 2);
    Figures figures = bench.window.snapshot().state->figures;
    figures.stations[1].stateSinceMs = 99 * kHourMs;
    bench.window.apply({heardAt(70, figures)});
    const StationStates states{
        {{{90 * kHourMs, 97 * kHourMs}, QStringLiteral("scheduled-down"), {}}}};
    emit bench.source.answered({bench.source.questions.last().number, {}, states});
    QCOMPARE(lane->accessibleName(), u"Downtime 1.0 h (state unknown for 2.0 h)");
    figures.plantMs += kHourMs;
    figures.stations[1].stateSinceMs = figures.plantMs;
    bench.window.apply({heardAt(80, figures)});
    QVERIFY(lane->accessibleName().endsWith(u"Downtime 1.0 h (state unknown for 2.0 h)"));
  }

  void lotsScreen_followsChangesAtOnce() {
    Bench bench;
    Lot shown = lot("A-1", 9);
    bench.window.apply(plantWith({shown}));
    bench.window.goTo(QStringLiteral("lots"), shown.name);
    const auto requests = [&bench] {
      return std::ranges::count_if(bench.source.questions, [](const HistoryQuestion& one) {
        return std::holds_alternative<LotDetailsQuery>(one.body);
      });
    };
    const auto before = requests();
    Figures figures = bench.window.snapshot().state->figures;
    figures.queuePlaces = {{shown.name, 2, 1, QStringLiteral("ETC1 is down")}};
    bench.window.apply({heardAt(60, figures)});
    const auto tables = bench.window.page(QStringLiteral("lots"))->findChildren<DataTable*>();
    const auto wip = std::ranges::find(tables, QStringLiteral("WIP"), &QWidget::accessibleName);
    QVERIFY((*wip)->rows()->textsAt(0).contains(u"Etch, position 1: ETC1 is down"));
    QCOMPARE(requests(), before);
    shown.wafers = 20;  // After a split, the slot map must not wait for the next poll.
    bench.window.apply({heardAt(61, LotTable{{shown}, {}})});
    QCOMPARE(requests(), before + 1);
  }

  void schedule_marksUnknownTime() {
    const auto picture = [](int hoursOfNews) {
      Bench bench;
      const NewsRow first{70, 0, kStartMs - hoursOfNews * kHourMs, QStringLiteral("lot.released"),
                          {}, {}};
      bench.window.apply(plantWith({}) << heardAt(60, NewsItem{first}));
      StationGantt schedule;
      schedule.resize(800, 300);
      schedule.present(bench.window.snapshot());
      return schedule.grab().toImage();
    };
    QVERIFY(picture(5) == picture(6));
    QVERIFY(picture(5) != picture(1));
  }

  void schedule_zoomsByKey() {
    Bench bench;
    bench.window.resize(1920, 1080);
    bench.window.apply(plantWith({}));
    bench.window.goTo(QStringLiteral("lots"));
    QVERIFY(QTest::qWaitForWindowActive(&bench.window));
    auto* const schedule = bench.window.page(QStringLiteral("lots"))->findChild<StationGantt*>();
    schedule->setFocus();
    const QImage before = schedule->grab().toImage();
    QTest::keyClick(schedule, Qt::Key_Minus);
    QVERIFY(schedule->grab().toImage() != before);
  }

  void jobPastItsExpectedEnd_hasNoTimeLeft() {
    PlantState state = *fold(plantWith({}));
    StationState& etcher = state.figures.stations[1];
    etcher.lots = {QStringLiteral("A-1")};
    etcher.product = QStringLiteral("A");
    etcher.step = 2;
    etcher.sinceMs = kPlantNowMs - 3 * kHourMs;
    QCOMPARE(tileOf(state, etcher.name).leftMinutes, -1);
    QCOMPARE(stationRows(state).at(1).cells.at(6).text, u"–");
    QVERIFY(!stationSentence(state, etcher).contains(u"left"));
  }

  void pastVehicle_pointsToNextStep() {
    PlantState state = *fold(plantWith({lot("A-1", 9)}));
    state.figures.totalsUnknown = true;
    StationState& vehicle = state.figures.stations.emplace_back();
    vehicle.name = QStringLiteral("VEH1");
    vehicle.kind = QStringLiteral("transporter");
    vehicle.lots = {QStringLiteral("A-1")};
    QCOMPARE(tileOf(state, vehicle.name).to, u"Etch");
  }

  void narrowTile_showsBatchSize() {
    const auto paint = [](int lots) {
      QImage image(107, 60, QImage::Format_RGB32);
      QPainter painter(&image);
      TileData tile;
      tile.work = StationWork::kWorking;
      tile.lots = QStringList(lots, QStringLiteral("A-025"));
      tile.leftMinutes = 32;
      paintTile(painter, image.rect(), QStringLiteral("FUR1"), tile, {TileForm::kFacts});
      return image.copy();
    };
    QVERIFY(paint(2) != paint(3));
  }

  void smallTile_showsNameAndState_despiteClearedAlarm() {
    const auto paint = [](const char* name, StationWork work) {
      QImage image(24, 24, QImage::Format_RGB32);
      QPainter painter(&image);
      TileData tile;
      tile.work = work;
      tile.mark = CellMark::kPriority2;
      tile.frame = CellFrame::kReturned;
      paintTile(painter, image.rect(), QLatin1String(name), tile, {TileForm::kMark});
      return image.copy();
    };
    QVERIFY(paint("TRK1", StationWork::kIdle) != paint("TRK2", StationWork::kIdle));
    QVERIFY(paint("TRK1", StationWork::kIdle) != paint("TRK1", StationWork::kWorking));
  }

  void holdDialog_followsLotToCompletion() {
    Lot shown = lot("A-1", 9);
    CommandDraft draft;
    draft.action = CommandAction::kHoldLot;
    draft.target = shown.name;
    CommandDialog dialog(fold(plantWith({shown})), draft, nullptr);
    dialog.show();
    const auto textAfter = [&](const Foresight& preview) {
      dialog.setState(fold(plantWith({shown}) << heardAt(60, preview)), {});
      return visibleTexts<QLabel>(dialog).join(u'|');
    };
    QString text = textAfter(
        {actId(draft), {}, QStringLiteral("waiting at S2"), QStringLiteral("now waiting"), {}});
    QVERIFY(text.contains(u"is in Etch, before S2") && text.contains(u"now waiting"));
    shown.stage = LotStage::kFinished;
    text = textAfter({actId(draft), {}, {}, {}, QStringLiteral("refused")});
    QVERIFY(text.contains(u"|The lot is no longer in WIP (completed).|"));
    QVERIFY(!text.contains(u"now waiting"));
    QCOMPARE(text.count(u"refused"), 1);
  }

  void logDown_mentionsOnlyARunningJob() {
    PlantState state = *fold(plantWith({}));
    CommandDraft draft;
    draft.action = CommandAction::kSetStationDown;
    draft.target = QStringLiteral("ETC1");
    QVERIFY(!commandConsequence(state, draft).contains(u"current job"));
    state.figures.stations[1].lots = {QStringLiteral("A-1")};
    QVERIFY(commandConsequence(state, draft).contains(u"current job"));
  }

  void lotsWithoutEta_areAtRiskOnAllScreens() {
    Lot held = lot("A-1", 9);
    held.stage = LotStage::kHeld;
    PlantState state = *fold(plantWith({held, lot("A-2", 9), lot("A-3", 9)}));
    state.outlook.lots[1] = {QStringLiteral("A-2"), 0, 0, 0};
    QCOMPARE(lateText(lateLots(state)), QStringLiteral("At risk: 2 lots, 0 overdue"));
    QCOMPARE(lotRows(state, {held.name}, Zone::kUtc).first().cells.last().mark, CellMark::kLate);
    PlantMapModel map;
    map.setState(std::make_shared<const PlantState>(state));
    const AreaData etch = map.areas().at(map.areaOf(map.rowOf(QStringLiteral("ETC1"))));
    QCOMPARE(etch.late, 2);
    QCOMPARE(etch.heldLate, 1);
    QCOMPARE(slackText(-1), QStringLiteral("1 min late"));
  }

  void loadedLot_isNotListedAsNext() {
    PlantState state = *fold(plantWith({lot("A-1", 9)}));
    state.outlook.jobs = {
        {QStringLiteral("ETC1"), {QStringLiteral("A-1")}, 2, kPlantNowMs, kPlantNowMs + kHourMs}};
    QCOMPARE(nextJobs(state, 4).size(), 1);
    state.figures.stations[1].lots = {QStringLiteral("A-1")};
    state.figures.stations[1].step = 2;
    QVERIFY(nextJobs(state, 4).isEmpty());
  }

  void plantTime_hasOneNotation() {
    PlantState state = *fold(plantWith({}));
    const QString message = QStringLiteral("queued since 4 d 03:00, due 5 d 04:00");
    QCOMPARE(withPlanTimes(state, message, Zone::kUtc),
             QStringLiteral("queued since 13:00, due 24 Nov 14:00"));
    state.plant.clockFactor = 120;
    QCOMPARE(withPlanTimes(state, message, Zone::kUtc), message);
  }

  void dates_followThePlantsOriginAndZone() {
    const auto restore = qScopeGuard([zone = qgetenv("TZ")] {
      zone.isNull() ? qunsetenv("TZ") : qputenv("TZ", zone);
      tzset();
    });
    Preferences preferences(false);
    preferences.usePlantZone(QStringLiteral("Europe/Berlin"));
    const Zone zone = preferences.zone();
    Figures figures = fold(plantWith({}))->figures;
    figures.originMs = 1'795'082'405'000;  // 2026-11-19 10:00:05 UTC
    const PlantStatePtr state = fold(plantWith({}) << heardAt(60, figures));
    QCOMPARE(fullPlanTimeText(*state, kDayMs, zone), u"2026-11-20 11:00:05 CET");
    QCOMPARE(dateTimeText(utcOfPlant(*state, dayOf(*state, {}, {}, zone).span.fromMs), zone),
             u"2026-11-23 00:00:00 CET");
    const auto due = parseDate(QStringLiteral("2026-07-01"), 0, zone, BareDate::kLastSecond);
    QCOMPARE(dateTimeText(due.value() / kNsPerMs, Zone::kUtc), u"2026-07-01 21:59:59 UTC");
    QVERIFY(!momentFrom(QStringLiteral("2026-10-25 02:30"), 0, zone));
  }

  void typedTime_survivesClockChanges() {
    const auto restore = qScopeGuard([zone = qgetenv("TZ")] {
      zone.isNull() ? qunsetenv("TZ") : qputenv("TZ", zone);
      tzset();
    });
    qputenv("TZ", "CET-1CEST,M3.5.0,M10.5.0/3");
    tzset();
    for (const QDate day : {QDate(2026, 3, 29), QDate(2026, 10, 25)}) {
      const qint64 nowNs = QDateTime(day, QTime(10, 0)).toMSecsSinceEpoch() * kNsPerMs;
      QCOMPARE(momentFrom(QStringLiteral("23:10"), nowNs, Zone::kLocal).value_or(0),
               QDateTime(day.addDays(-1), QTime(23, 10)).toMSecsSinceEpoch() * kNsPerMs);
    }
  }

  void lotLabel_keepsItsNumber_atEveryWidth() {
    const QFontMetrics metrics(textFont());
    for (int width = 0; width < 200; ++width) {
      const QString label = fitLotLabel(QStringLiteral("LOGIC-208 +2"), metrics, width);
      QCOMPARE_LE(metrics.horizontalAdvance(label), width);
      QCOMPARE(label.contains(u"208"), width >= metrics.horizontalAdvance(QStringLiteral("208")));
    }
  }

  void tile_hasTheColourOfItsLegend() {
    for (const StationWork work :
         {StationWork::kIdle, StationWork::kWorking, StationWork::kDown, StationWork::kOff}) {
      const auto fillOf = [work](TileForm form) {
        QImage image(160, 160, QImage::Format_RGB32);
        QPainter painter(&image);
        TileData tile;
        tile.work = work;
        paintTile(painter, image.rect(), {}, tile, {form});
        return image.pixel(120, 120);
      };
      QCOMPARE(fillOf(TileForm::kFacts), fillOf(TileForm::kMark));
    }
  }

  void downtimeDialog_showsForecastForChosenDuration() {
    Bench bench;
    CommandDraft draft;
    draft.action = CommandAction::kSetStationDown;
    draft.target = QStringLiteral("ETC1");
    CommandDialog* const dialog = bench.window.confirm(draft);
    const auto reply = [&bench](int lateLots) {
      const HistoryQuestion question = bench.source.questions.last();
      WhatIf forecast;
      forecast.question = std::get<WhatIfQuery>(question.body);
      forecast.withOutage.minLate = forecast.withOutage.maxLate = lateLots;
      emit bench.source.answered({question.number, {}, forecast});
      return forecast.question.downMs;
    };
    dialog->findChild<QSpinBox*>()->setValue(8);
    QCOMPARE(reply(9), 4 * kHourMs);
    QVERIFY(!visibleTexts<QLabel>(*dialog).contains(u"9"));
    QCOMPARE(reply(14), 8 * kHourMs);
    QVERIFY(visibleTexts<QLabel>(*dialog).contains(u"14"));
    QVERIFY(visibleTexts<QLabel>(*dialog).contains(u"WIP 0"));
    QVERIFY(!dialog->confirmButton()->isEnabled());  // The cause has no default.
    dialog->findChild<QComboBox*>()->setCurrentText(QStringLiteral("Breakdown (unscheduled)"));
    QVERIFY(visibleTexts<QLabel>(*dialog).join(u' ').contains(u"goes down immediately"));
    dialog->confirmButton()->click();
    QCOMPARE(bench.source.submitted.value(0).arguments["state"], "unscheduled-down");
  }

  void buttonsThatCannotApply_areHidden() {
    Bench bench;
    bench.window.resize(1920, 1080);
    Lot completed = lot("A-2", 9);
    completed.stage = LotStage::kFinished;
    bench.window.apply(plantWith({lot("A-1", 9), completed}) << alarmsAt(60, {breakdown(60)}));
    const auto offers = [&bench](const char* screen, const char* id, const char* button) {
      bench.window.goTo(QLatin1String(screen), QLatin1String(id));
      return visibleTexts<QPushButton>(bench.window).contains(QString::fromUtf8(button));
    };
    QVERIFY(offers("lots", "A-1", "Hold…"));
    QVERIFY(!offers("lots", "A-1", "Resolve…"));
    QVERIFY(!offers("lots", "A-1", "Release hold…"));
    QVERIFY(!offers("lots", "A-2", "Hold…"));
    QVERIFY(offers("overview", "ETC1", "Log down…"));
    QVERIFY(!offers("overview", "ETC1", "Take out…"));
    QVERIFY(offers("incidents", "station.ETC1.1", "Log down…"));
    QVERIFY(!offers("incidents", "station.ETC1.1", "Cancel lot…"));
    QVERIFY(!offers("overview", "ETC1", "Return to production…"));
    Figures figures = bench.window.snapshot().state->figures;
    figures.stations[1].state = QStringLiteral("scheduled-down");
    bench.window.apply({heardAt(70, figures)});
    QVERIFY(offers("overview", "ETC1", "Return to production…"));
    QVERIFY(offers("incidents", "station.ETC1.1", "Acknowledge"));
    PlantAlarm acknowledged = breakdown(60);
    acknowledged.state = PlantAlarmState::kAcknowledged;
    acknowledged.acknowledgedBy = QStringLiteral("anna");
    bench.window.apply({alarmsAt(80, {acknowledged})});
    QVERIFY(!offers("incidents", "station.ETC1.1", "Acknowledge"));
    QVERIFY(!offers("incidents", "station.ETC1.1", "Show related"));
  }
};

QTEST_MAIN(TstConsoleConsistency)
#include "tst_console_consistency.moc"
