// Goal: the console describes batches, cascading tools, skipped steps and timed waits correctly,
// and its screens agree with each other. Method: build small states and read the models'
// texts.
#include <QTest>

#include "console/bridge/convert/fab_conversion.h"
#include "console/bridge/live/model_follower.h"
#include "console/lots_fixture.h"
#include "console/models/lots/flow_figures.h"
#include "console/models/lots/lot_status.h"
#include "console/models/lots/route_progress.h"
#include "console/models/news/news_text.h"
#include "console/models/stations/job_sequencer.h"
#include "console/models/stations/plant_map_model.h"
#include "console/models/stations/station_day.h"
#include "console/models/stations/station_text.h"
#include "unit/stations/mini_fab.h"

using namespace cohort::console;
using namespace cohort::console::fixture;

namespace {

/// Returns a posting. `fields` has the form "name=value;name=value".
NewsRow postingAt(int minutesAgo, const char* subject, const char* fields = "") {
  NewsRow row{1, 0, kStartMs + 51 - minutesAgo * kMinuteMs, QLatin1String(subject), {}, {}};
  row.fields.append(
      {QStringLiteral("plant_time_ms"), QString::number(kPlantNowMs - minutesAgo * kMinuteMs)});
  for (const QString& field : QString::fromLatin1(fields).split(u';')) {
    row.fields.append({field.section(u'=', 0, 0), field.section(u'=', 1)});
  }
  return row;
}

/// Returns a plant in which A-1 entered ETC1 an hour ago, and A-2 just now.
PlantState busyEtcher() {
  QList<Lot> lots{lot("A-1", 9, 1), lot("A-2", 9, 0)};
  for (Lot& each : lots) each.stage = LotStage::kProcessing;
  PlantState state = *fold(plantWith(lots));
  StationState& etcher = state.figures.stations[1];
  etcher.lots = {lots.first().name};
  etcher.step = 2;
  etcher.sinceMs = lots.first().sinceMs;
  return state;
}

}  // namespace

class TstConsoleJobsAndRules : public QObject {
  Q_OBJECT

 private slots:
  void stationDay_isKnownOnlyForUnbrokenNews() {
    PlantState state = *fold(plantWith({}));
    const auto knownMinutes = [&state] {
      return (kPlantNowMs - dayOf(state, QStringLiteral("ETC1"), {}).knownFromMs) / kMinuteMs;
    };
    QCOMPARE(knownMinutes(), 0);
    state.news = {postingAt(300, "lot.step-started", "station=ETC1;order=1"),
                  postingAt(180, "lot.step-started", "station=ETC1;order=2"),
                  postingAt(120, "lot.step-finished", "station=ETC1;order=1"),
                  postingAt(60, "lot.step-finished", "station=ETC1;order=2")};
    QCOMPARE(knownMinutes(), 300);
    state.news.removeFirst();
    QCOMPARE(knownMinutes(), 120);
    state.news += postingAt(30, "record.hole");
    QCOMPARE(knownMinutes(), 30);
  }

  /// The plant started at 20:00 yesterday or today, and no station has changed its state since.
  void today_isTheCalendarDay() {
    Lot out = lot("A-1", 9);
    out.stage = LotStage::kFinished;
    out.finishedMs = kHourMs;
    PlantState state = *fold(plantWith({out}));
    state.plantBeganMs = state.figures.originMs = 20'000 * kDayMs + 20 * kHourMs;
    QCOMPARE(downtimeText(dayOf(state, QStringLiteral("ETC1"), {})), u"Downtime unknown");
    state.figures.families.resize(1);
    for (const int hours : {2, 5}) {
      state.figures.plantMs = hours * kHourMs;
      QCOMPARE(downtimeText(dayOf(state, QStringLiteral("ETC1"), {})), u"Downtime 0 min");
      PlantMapModel map;
      map.setState(std::make_shared<const PlantState>(state));
      QCOMPARE(map.areas().last().finished, hours == 2 ? 1 : 0);
    }
  }

  void tile_showsTheDispatchList_notTheForecast() {
    PlantState state = *fold(plantWith({lot("A-1", 9), lot("A-2", 9), lot("A-3", 9)}));
    state.figures.queuePlaces = {{QStringLiteral("A-1"), 2, 2, {}},
                                 {QStringLiteral("A-2"), 2, 1, {}}};
    state.figures.stations[1].queueHead = {QStringLiteral("A-3"), QStringLiteral("A-2"),
                                           QStringLiteral("A-1")};
    for (const char* station : {"ETC1", "ETC2", "TRK1"}) {
      state.outlook.jobs.append({QLatin1String(station),
                                 {QStringLiteral("A-1")},
                                 station[0] == 'E' ? 2 : 3,
                                 kPlantNowMs,
                                 kPlantNowMs + kHourMs});
    }
    PlantMapModel map;
    map.setState(std::make_shared<const PlantState>(state));
    const auto next = [&map](const char* station) {
      QString text;
      for (const ExpectedJob& job : map.tile(map.rowOf(QLatin1String(station))).next)
        text += job.lots + u'@' + job.at + u' ';
      return text;
    };
    QCOMPARE(next("ETC1"), u"A-2@ A-1@ ");  // A-3 has left the queue.
    QCOMPARE(next("ETC2"), u"");
    QCOMPARE(next("TRK1"), u"A-1@14:00 ");
  }

  void route_showsNoTimeAfterTheEta_andNoPlanForAHeldLot() {
    PlantState state = *fold(plantWith({lot("A-1", 9)}));
    const QStringList lots{QStringLiteral("A-1")};
    state.outlook.jobs = {
        {QStringLiteral("ETC1"), lots, 2, kPlantNowMs, kPlantNowMs + 2 * kHourMs},
        {QStringLiteral("TRK1"), lots, 3, kPlantNowMs + 4 * kHourMs, kPlantNowMs + 5 * kHourMs}};
    const auto times = [&state] {
      QString text;
      for (const StepProgress& step : routeProgress(state, state.lots.first(), {}))
        text += stepTimesText(state, step, Zone::kUtc) + u'|';
      return text;
    };
    QCOMPARE(times(), u"~14:00 to ~16:00||");
    Lot held = state.lots.first();
    held.stage = LotStage::kHeld;
    state.lots = {held};
    QCOMPARE(times(), u"||");
    QVERIFY(nextJobs(state, 4).isEmpty());
  }

  void jobEnd_countsFromTheTrackIn_onTheToolToo() {
    PlantState state = busyEtcher();
    StationState& etcher = state.figures.stations[1];
    etcher.product = QStringLiteral("A");
    etcher.sinceMs -= 20 * kMinuteMs;
    QCOMPARE(LotStatusFormatter(state, Zone::kUtc).textOf(state.lots.first()), u" until 15:00");
    QCOMPARE(stationFacts(state, etcher, Zone::kUtc).at(3).text, u"at 15:00, in 1.0 h");
  }

  void newsCounts_addUpToTheLastNumber() {
    QList<NewsRow> news{postingAt(3, "lot.released"), postingAt(2, "lot.all"),
                        postingAt(1, "station.all")};
    QCOMPARE(unlistedNewsText(news.first(1)), u"");
    for (qsizetype at = 0; at < news.size(); ++at) news[at].number = quint64(at + 8);
    QCOMPARE(displayableNews(news).size(), 1);
    QCOMPARE(unlistedNewsText(news), u"Not listed: 2 internal, 7 earlier");
  }

  void newsRestart_isDetectedWithoutItsFirstPosting() {
    NewsRow before = postingAt(300, "lot.released");
    NewsRow after = postingAt(60, "lot.released");
    before.number = 90'000;
    after.number = 400;
    const PlantStatePtr state =
        fold(plantWith({}) << heardAt(60, NewsItem{before}) << heardAt(61, NewsItem{after}));
    QCOMPARE(state->news.size(), 2);
    QCOMPARE(dayOf(*state, QStringLiteral("ETC1"), {}).knownFromMs, kPlantNowMs - kHourMs);
  }

  void lastJob_namesItsLots() {
    PlantState state = busyEtcher();
    state.news = {postingAt(300, "lot.step-started", "station=ETC1;order=1;lots=A-7;step=2"),
                  postingAt(240, "lot.step-finished", "station=ETC1;order=1"),
                  postingAt(180, "lot.step-started", "station=ETC1;order=2;lots=A-8;step=2"),
                  postingAt(120, "lot.step-finished", "station=ETC1;order=2")};
    QCOMPARE(stationFacts(state, state.figures.stations[1], Zone::kUtc).last().text,
             u"A-8: S2, ended 12:00");
  }

  void interruptedJobs_areDrawn_andCountAsTheLastJob() {
    PlantState state = *fold(plantWith({}));
    const auto bars = [&state] {
      QStringList texts;
      for (const PlanBar& bar : dayOf(state, QStringLiteral("ETC1"), {}).bars)
        texts += planBarText(state, bar, Zone::kUtc);
      return texts.join(u'|');
    };
    const QString aborted = QStringLiteral("A-6, S2: 10:10 to 10:20, interrupted");
    // The job of A-7 has lost its track-out. The lot's hold belongs to its job at another tool.
    state.news = {postingAt(230, "lot.step-started", "station=ETC1;order=1;lots=A-6;step=2"),
                  postingAt(220, "lot.step-aborted", "station=ETC1;order=1;lots=A-6"),
                  postingAt(215, "lot.step-started", "station=ETC1;order=2;lots=A-7;step=2"),
                  postingAt(210, "lot.step-started", "station=X;order=3;lots=A-7;step=3"),
                  postingAt(200, "lot.held", "lot=A-7;hold_kind=outcome-unknown"),
                  postingAt(180, "lot.step-started", "station=ETC1;order=4;lots=A-8;step=2"),
                  postingAt(120, "lot.held", "lot=A-8;hold_kind=outcome-unknown")};
    QCOMPARE(bars(), aborted + QStringLiteral("|A-8, S2: 11:00 to 12:00, interrupted"));
    QCOMPARE(stationFacts(state, state.figures.stations[1], Zone::kUtc).last().text,
             u"A-8: S2, interrupted 12:00");
    state.news.insert(6, postingAt(150, "record.hole"));
    QCOMPARE(bars(), aborted);
  }

  void plannedLots_areThoseNotYetStarted() {
    PlantState state = *fold(plantWith({}));
    state.figures.released = 100;
    state.figures.planned = 240;
    QCOMPARE(flowFigures(state).at(4).context, u"140 to start");
  }

  void mixedBatch_hasAnEndWithoutAForecast() {
    PlantState state = busyEtcher();
    StationState& etcher = state.figures.stations[1];
    etcher.lots += QStringLiteral("B-1");
    QCOMPARE(stationFacts(state, etcher, Zone::kUtc).at(3).text, u"at 15:00, in 1.0 h");
  }

  void cascadingTool_showsBothJobs() {
    PlantState state = busyEtcher();
    StationState& etcher = state.figures.stations[1];
    etcher.product = QStringLiteral("A");
    etcher.secondLots = {QStringLiteral("A-2")};
    QCOMPARE(stationFacts(state, etcher, Zone::kUtc).at(2).text,
             u"A-1: S2, etch-oxide; second job: A-2");
    QStringList bars;
    for (const PlanBar& bar : dayOf(state, etcher.name, {}).bars)
      bars += planBarText(state, bar, Zone::kUtc);
    QCOMPARE(bars.join(u'|'), u"A-1, S2: 13:00 to 15:00, running|A-2, S2: 14:00 to 16:00, running");
  }

  void plannedCascade_keepsItsOverlap() {
    JobSequencer sequencer(15, 0);
    QCOMPARE(sequencer.next({{}, {}, 1, 10, 30}).fromMs, 15);
    QCOMPARE(sequencer.next({{}, {}, 1, 20, 40}).fromMs, 25);
  }

  void lotInTimedWait_isNotQueued() {
    Lot cooling = lot("A-1", 9, 2);
    cooling.waitUntilMs = kPlantNowMs + kHourMs;
    const PlantStatePtr state = fold(plantWith({cooling, lot("A-2", 9)}));
    const LotStatusFormatter status(*state, Zone::kUtc);
    QCOMPARE(status.textOf(cooling), u"Etch, timed wait until 15:00");
    QCOMPARE(status.textOf(state->lots.last()), u"Etch, queued");
  }

  void route_showsSkippedStepsAndRules() {
    cohort::stations::PlantModel model = cohort::test::bay();
    for (auto& route : model.routes) {
      route.step_rules[3] = {250'000, 0, kHourMs, {.to_step = 1, .route_steps = 1}};
    }
    PlantState state = *fold(plantWith({}));
    state.plant.fab = fabInfoFrom(model);
    LotDetails details;
    details.lot = "A-1";
    scheduling::StepRow& skipped = details.history.emplace_back();
    skipped.step = 1;
    skipped.skip_reason = "not sampled";
    details.dedications = {{2, "ETC2"}};
    Lot shown = lot("A-1", 9);
    shown.steps = int(routeOf(state.plant.fab, shown.product)->steps.size());
    const QList<StepProgress> steps = routeProgress(state, shown, details).first(4);
    QCOMPARE(steps.first().kind, StepProgress::Kind::kSkipped);
    QStringList remarks;
    for (const StepProgress& step : steps) remarks += step.remark;
    QCOMPARE(remarks.join(u'|'),
             u"skipped: not sampled|dedicated to ETC2|sampled (25.0 % of lots), then wait 1.0 "
             u"h|rework only");
  }

  void lot_isShownWithItsOwnRouteVersion() {
    PlantState state = *fold(plantWith({}));
    FabInfo& fab = state.plant.fab;
    const QString description = QStringLiteral("route well as it was until 0 d 00:00");
    for (const int version : {1, 2}) {
      FabRoute route = fab.routes.first();
      route.steps[1].recipe = QStringLiteral("old-%1").arg(version);
      fab.earlierRoutes.append({version, description, route});
    }
    Lot shown = lot("A-1", 9);
    QCOMPARE(stepText(state, shown), u"S2 of 3 etch-oxide");
    shown.route = description;
    shown.routeVersion = 2;
    QCOMPARE(stepText(state, shown), u"S2 of 3 old-2");
    QCOMPARE(routeProgress(state, shown, {}).first().recipe, u"old-2");
    state.lots.append(shown);
    StationState station;
    station.product = shown.product;
    station.step = 2;
    station.lots = {shown.name};
    QCOMPARE(jobStep(state, station)->recipe, u"old-2");

    shown.routeVersion = 0;  // Older releases send only the description.
    QCOMPARE(stepText(state, shown), u"S2 of 3");
    fab.earlierRoutes.removeLast();
    QCOMPARE(stepText(state, shown), u"S2 of 3 old-1");

    Lot longer = lot("A-2", 9);
    longer.steps = 4;
    QCOMPARE(stepText(state, longer), u"S2 of 4");
  }

  void modelThatCannotBeFetched_isNotShownWithLots() {
    using cohort::seconds;
    using cohort::services::scheduling::ModelVersions;
    const cohort::Result<ModelVersions> failure =
        cohort::make_error(cohort::Errc::kTimedOut, "no reply");
    const ModelVersions model{cohort::test::bay(), {}, 7, false, seconds(10)};
    const cohort::MonotonicTime now = cohort::MonotonicTime() + seconds(100);
    ModelFollower follower;
    QVERIFY(!follower.update(failure, false, now));  // The file's model stays while nothing runs.
    const FabInfo unknown = follower.update(failure, true, now).value();
    QVERIFY(unknown.routes.isEmpty() && unknown.error == u"no reply");
    QVERIFY(follower.isDue(now));

    QVERIFY(follower.update(model, true, now).value() == fabInfoFrom(cohort::test::bay()));
    QVERIFY(!follower.isDue(now + seconds(9)) && follower.isDue(now + seconds(10)));
    QVERIFY(!follower.update(ModelVersions{{}, {}, 7, true, seconds(10)}, true, now));
    QVERIFY(!follower.update(failure, true, now) && !follower.update(failure, true, now));
    QCOMPARE(follower.digest(), 7U);
    QVERIFY(follower.update(failure, true, now).value() == unknown);
    QCOMPARE(follower.digest(), 0U);
  }

  void ruleCommands_areDescribed() {
    const auto describe = [](const char* fields) {
      return newsSentence({}, postingAt(0, "command.done", fields))
          .section(QStringLiteral(": "), 1);
    };
    QCOMPARE(describe("command=skip-step;lot=A-1;step=3"), u"skip S3 of A-1");
    QCOMPARE(describe("command=dedicate;lot=A-1;step=3;station=T1"), u"dedicate S3 of A-1 to T1");
    QCOMPARE(describe("command=dedicate;lot=A-1;step=3"), u"remove the dedication of A-1 at S3");
    QCOMPARE(describe("command=qualify;station=T1;recipe=r;qualified=false"),
             u"disqualify T1 for r");
    QCOMPARE(describe("command=complete-pm;station=T1;plan=weekly"), u"sign off PM weekly on T1");
  }
};

QTEST_GUILESS_MAIN(TstConsoleJobsAndRules)
#include "tst_console_jobs_and_rules.moc"
