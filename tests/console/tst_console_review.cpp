// Goal: what the history screen shows is what the store has: no spike lost, no line across a gap,
// no reading left out or told twice, and the newest only while nobody looks back. Method: the
// screen's models over a recorded plant that answers with the store's own arithmetic.
#include "console/models/history/review.h"

#include <QBuffer>
#include <QSignalSpy>
#include <QtTest/QTest>
#include <cmath>

#include "console/bridge/history/history_answers.h"
#include "console/bridge/recording/recorded_source.h"
#include "console/models/history/event_lanes.h"
#include "console/models/history/readings_export.h"
#include "console/models/history/readings_table.h"
#include "console/plant_fixture.h"
#include "platform/task/scheduler.h"
#include "sensors/store/memory_store.h"

using namespace cohort::console;
using namespace cohort::console::fixture;

namespace {

constexpr qint64 kStartNs = kStartMs * kNsPerMs;
constexpr qint64 kSecond = kNsPerSecond;

SensorInfo flow() {
  SensorInfo sensor;
  sensor.name = QStringLiteral("Ma.flow");
  sensor.station = QStringLiteral("Ma");
  sensor.quantity = QStringLiteral("flow");
  sensor.unit = QStringLiteral("l/min");
  return sensor;
}

Sample at(double seconds, double value, Quality quality = Quality::kGood) {
  return {kStartNs + qint64(std::llround(seconds * 1e9)), value, 0.1, kNsPerMs, quality};
}

/// A recorded plant that has told these readings, and a review that asks it.
struct Bench {
  explicit Bench(const QList<Sample>& samples)
      : source(QList<PlantEvent>{heardAt(0, SensorCatalogue{{flow()}}),
                                 heardAt(1, SampleBlock{flow().name, samples})}) {
    QObject::connect(&review, &Review::asked, &source, &PlantSource::ask);
    QObject::connect(&source, &PlantSource::answered, &review, &Review::take);
    source.playToEnd();
    nowNs = samples.isEmpty() ? kStartNs : samples.last().atNs;
    review.setNow(nowNs);
    review.setSensors({flow()});
    settle();
  }
  void settle() {
    while (review.waiting()) QCoreApplication::processEvents();
  }
  const Review::Run& run() const { return review.panels().first().run; }

  RecordedSource source;
  Review review;
  qint64 nowNs = 0;
};

cohort::task::Task<void> storeAnswer(Past past, HistoryQuestion query, HistoryAnswer* answer) {
  *answer = co_await answerHistory(std::move(past), std::move(query));
}

/// Answers a query from a store with the readings 0 to 99 s, of which the first 50 s have expired.
template <typename Answer, typename Query>
Answer answerWithHorizon(const Query& query) {
  namespace sensors = cohort::sensors;
  const auto store = std::make_shared<sensors::MemoryStore>();
  const sensors::SensorId sensor = store->declare({"Ma.flow", "Ma", "flow", "l/min"}).value();
  for (qint64 second = 50; second < 100; ++second)
    store->append(sensor, {.time = {kStartNs + second * kSecond}}).value();
  store->adopt_horizon(sensors::DataClass::kReadings, {kStartNs + 50 * kSecond}, 0);
  HistoryAnswer answer;
  cohort::task::Scheduler scheduler;
  scheduler.spawn(storeAnswer({sensors::Client(nullptr, {.store = store})}, {1, query}, &answer));
  scheduler.run({});
  return std::get<Answer>(answer.body);
}

QList<Sample> everySecond(int count) {
  QList<Sample> samples;
  for (int second = 0; second < count; ++second) samples.append(at(second, second % 7));
  return samples;
}

NewsRow news(quint64 number, qint64 afterMs, const char* subject, const char* lots) {
  NewsRow row;
  row.number = number;
  row.atMs = kStartMs + afterMs;
  row.subject = QString::fromLatin1(subject);
  row.fields = {{QStringLiteral("station"), QStringLiteral("Ma")},
                {QStringLiteral("lots"), QString::fromLatin1(lots)}};
  return row;
}

}  // namespace

class TstConsoleReview : public QObject {
  Q_OBJECT

 private slots:
  void spike_isSeenAtEveryZoom() {
    QList<Sample> samples = everySecond(10'000);
    samples[7'333].value = 99;
    Bench bench(samples);
    for (const int seconds : {10'000, 3'000, 60}) {
      bench.review.show({kStartNs + (7'340 - seconds) * kSecond, kStartNs + 7'340 * kSecond});
      bench.settle();
      const ValueRange seen = valuesOf(bench.run().trend, bench.review.time().span());
      QVERIFY2(seen.high >= 99, qPrintable(QString::number(seconds)));
      QVERIFY(bench.run().trend.points.size() <= kTrendPoints);
    }
  }

  void missingReadings_areASilenceAndNotALine() {
    QList<Sample> samples = everySecond(300);
    samples.remove(100, 50);
    Bench bench(samples);
    bench.review.show({kStartNs + 50 * kSecond, kStartNs + 250 * kSecond});
    bench.settle();
    QCOMPARE(bench.run().silences.size(), 1);
    const TimeSpan silent = bench.run().silences.first().span;
    QCOMPARE(silent.fromNs, kStartNs + 99 * kSecond);
    QCOMPARE(silent.toNs, kStartNs + 150 * kSecond);
    QVERIFY(pointAt(bench.run().trend, bench.run().silences, kStartNs + 120 * kSecond) == nullptr);
    QVERIFY(pointAt(bench.run().trend, bench.run().silences, kStartNs + 90 * kSecond) != nullptr);
  }

  void gapOfTheStore_breaksTheLineHoweverShort() {
    Trend trend;
    trend.span = {0, 10 * kSecond};
    trend.gaps = {{{4 * kSecond, 5 * kSecond}, QStringLiteral("no link to Ma")}};
    QList<Sample> samples;
    for (int second = 0; second <= 10; ++second) {
      Sample one;
      one.atNs = second * kSecond;
      samples.append(one);
    }
    trend.points = pointsOf(samples, trend.gaps);
    const QList<Silence> silences = silencesOf(trend, cadenceOf(trend));
    QCOMPARE(silences.size(), 1);
    QCOMPARE(silences.first().reason, QStringLiteral("no link to Ma"));
    QCOMPARE(silences.first().span, trend.gaps.first().span);
  }

  void expiredPeriod_isNamedInTrendsStatisticsAndReadings() {
    const TimeSpan span{kStartNs, kStartNs + 90 * kSecond};
    const qint64 horizonNs = kStartNs + 50 * kSecond;
    const QString name = flow().name;
    QCOMPARE(answerWithHorizon<Trend>(TrendQuestion{name, span}).expiredBeforeNs, horizonNs);
    QCOMPARE(answerWithHorizon<ReadingsPage>(PageQuestion{name, span}).expiredBeforeNs, horizonNs);
    const auto readings = answerWithHorizon<Readings>(ReadingsQuestion{{name}, span});
    QVERIFY(readingsSummary(readings, span, Zone::kUtc).endsWith(u"have expired."));
    const auto statistics = answerWithHorizon<Statistics>(StatisticsQuestion{name, span});
    const QList<Cell> cells =
        statisticsRows({{name, {}, {}, statistics, {}}}, true, Zone::kUtc).first().cells;
    QCOMPARE(cells.at(2).text, QStringLiteral("expired"));
    QCOMPARE(cells.last().text, QStringLiteral("partly expired"));
  }

  void zoomBetweenTwoReadings_stillHasTheLine() {
    Bench bench(everySecond(300));
    bench.review.show(
        {kStartNs + 100 * kSecond + 200'000'000, kStartNs + 100 * kSecond + 600'000'000});
    bench.settle();
    QVERIFY(bench.run().silences.isEmpty());
    QVERIFY(bench.run().trend.points.first().span.fromNs <= kStartNs + 100 * kSecond);
    QVERIFY(bench.run().trend.points.last().span.toNs >= kStartNs + 101 * kSecond);
    QCOMPARE(bench.run().trend.points.first().timeErrorNs, kNsPerMs);
  }

  void mean_isWeighedByTime() {
    QList<Sample> samples = everySecond(300);
    samples.remove(101, 98);
    for (Sample& one : samples) one.value = one.atNs < kStartNs + 150 * kSecond ? 10 : 20;
    Bench bench(samples);
    // 10 for 50 s, then up to 20 along a line for 99 s, then 20 for 51 s.
    bench.review.dropCursor(kStartNs + 50 * kSecond);
    bench.review.dropCursor(kStartNs + 250 * kSecond);
    bench.settle();
    const Statistics between = *bench.review.statistics().first().statistics;
    QCOMPARE(between.count, 103);
    QVERIFY(std::abs(*between.mean - (50 * 10 + 99 * 15 + 51 * 20) / 200.0) < 1e-6);
    QCOMPARE(*between.goodShare, 1.0);
  }

  void cursors_tellValuesAndWhatLiesBetween() {
    Bench bench(everySecond(2'000));
    bench.review.dropCursor(kStartNs + 10 * kSecond + 1);
    bench.settle();
    QCOMPARE(bench.review.statistics().first().statistics->atFrom.atNs, kStartNs + 10 * kSecond);
    bench.review.dropCursor(kStartNs + 1'509 * kSecond + 1);
    bench.settle();
    const Statistics between = *bench.review.statistics().first().statistics;
    QCOMPARE(between.count, 1'499);
    QCOMPARE(between.low, 0.0);
    QCOMPARE(between.high, 6.0);
    QCOMPARE(between.atTo.value, double(1'509 % 7));
    const QList<TableRow> rows = statisticsRows(bench.review.statistics(), true, Zone::kUtc);
    QCOMPARE(rows.first().cells.size(), statisticsColumns().size());
    QCOMPARE(rows.first().cells.last().text, QStringLiteral("100 %"));
  }

  void lookingBack_pausesTheTailUntilAskedToGoOn() {
    Bench bench(everySecond(300));
    Review& review = bench.review;
    review.setNow(bench.nowNs + 10 * kSecond);
    QCOMPARE(review.time().span().toNs, bench.nowNs + 10 * kSecond);
    review.move(-60 * kSecond);
    const TimeSpan past = review.time().span();
    review.setNow(bench.nowNs + 20 * kSecond);
    QCOMPARE(review.time().span(), past);
    QVERIFY(!review.time().live());
    review.goLive();
    QCOMPARE(review.time().span().toNs, bench.nowNs + 20 * kSecond);
    QVERIFY(review.back());
    QCOMPARE(review.time().span(), past);
  }

  void zoom_keepsTheMomentUnderThePointer() {
    TimeWindow window;
    window.show({0, 1'000 * kSecond});
    window.zoom(0.5, 250 * kSecond);
    QCOMPARE(window.span(), (TimeSpan{125 * kSecond, 625 * kSecond}));
    for (int times = 0; times < 200; ++times) window.zoom(0.5, 250 * kSecond);
    QCOMPARE(window.span().length(), kShortestSpanNs);
    for (int times = 0; times < 200; ++times) window.zoom(2, 250 * kSecond);
    QCOMPARE(window.span().length(), kLongestSpanNs);
    for (int times = 0; times < kStepsBack + 1; ++times) window.move(kSecond);
    int steps = 0;
    while (window.back()) ++steps;
    QCOMPARE(steps, kStepsBack);
  }

  void fastPanning_asksOnlyForWhereItEnds() {
    QList<HistoryQuestion> asked;
    QuestionDesk desk([&](const HistoryQuestion& question) { asked.append(question); });
    const QString key = QStringLiteral("run");
    for (qint64 step = 0; step < 50; ++step) {
      desk.want(key, TrendQuestion{flow().name, {step, step + 10}});
    }
    QCOMPARE(asked.size(), 1);
    HistoryAnswer answer;
    answer.number = asked.first().number;
    QCOMPARE(desk.take(answer).first, key);
    QCOMPARE(asked.size(), 2);
    QCOMPARE(std::get<TrendQuestion>(asked.last().body).span, (TimeSpan{49, 59}));
    QVERIFY(desk.take(answer).first.isEmpty());
  }

  void comparedRun_liesOnTheAxisOfTheOther() {
    QList<Sample> samples = everySecond(1'000);
    for (int second = 200; second < 210; ++second) samples[second].value = 50;
    for (int second = 700; second < 710; ++second) samples[second].value = 60;
    Bench bench(samples);
    QVERIFY(!bench.review.compareRuns());
    bench.review.dropCursor(kStartNs + 200 * kSecond);
    bench.review.dropCursor(kStartNs + 700 * kSecond);
    QVERIFY(bench.review.compareRuns());
    bench.settle();
    QCOMPARE(bench.review.shiftNs(), 500 * kSecond);
    const Review::Panel& panel = bench.review.panels().first();
    const qint64 within = kStartNs + 705 * kSecond;
    QCOMPARE(pointAt(panel.run.trend, panel.run.silences, within)->high, 60.0);
    QCOMPARE(pointAt(panel.other.trend, panel.other.silences, within)->high, 50.0);
    bench.review.dropCursor(within);
    bench.settle();
    QCOMPARE(bench.review.statistics().size(), 2);
    QCOMPARE(bench.review.statistics().last().statistics->atFrom.value, 50.0);
    QVERIFY(bench.review.clearMarks());
    QCOMPARE(bench.review.shiftNs(), qint64{0});
  }

  void interval_saysWhatIsSureAndWhoIsMissing() {
    Bench bench(everySecond(300));
    bench.review.dropCursor(kStartNs + 10 * kSecond);
    bench.review.dropCursor(kStartNs + 12 * kSecond);
    bench.review.setListing(true);
    bench.settle();
    const Readings readings = *bench.review.readings();
    QCOMPARE(readings.certain, 1);   // second 11
    QCOMPARE(readings.possible, 2);  // the two on the edges, within their errors
    const TimeSpan span = bench.review.interval();
    QVERIFY(readingsSummary(readings, span, Zone::kUtc).endsWith(QStringLiteral("Complete.")));
    QCOMPARE(readingRows(readings, {flow()}, Zone::kUtc).at(1).cells.last().text,
             QStringLiteral("certainly"));
    bench.review.setCursor(1, bench.nowNs + kSecond);
    bench.settle();
    QVERIFY(readingsSummary(*bench.review.readings(), span, Zone::kUtc)
                .contains(QStringLiteral("Readings may be missing: Ma.flow")));
  }

  void export_writesEveryReadingOnce() {
    QList<Sample> samples = everySecond(3'000);
    samples[5].quality = Quality::kBad;
    Bench bench(samples);
    QBuffer file;
    QVERIFY(file.open(QIODevice::WriteOnly));
    HistoryFile table(file);
    QCOMPARE(table.begin(QStringLiteral("all.csv"), HistoryFile::Table::kReadings), QString());
    ReadingsExport one({flow()}, {kStartNs, bench.nowNs}, table);
    connect(&one, &ReadingsExport::asked, &bench.source, &PlantSource::ask);
    connect(&bench.source, &PlantSource::answered, &one, &ReadingsExport::take);
    QSignalSpy finished(&one, &ReadingsExport::finished);
    one.start();
    QTRY_COMPARE(finished.size(), 1);
    QCOMPARE(finished.first().at(0).toString(), QString());
    QCOMPARE(finished.first().at(1).toLongLong(), 3'000);
    QVERIFY(table.finish());
    const QList<QByteArray> lines = file.data().split('\n');
    QCOMPARE(lines.size(), 3'002);  // with the header and what follows the last line's end
    QCOMPARE(lines.first(),
             "sensor,time,time_ns,time_error_ns,plant_ms,value,value_error,quality,unit,station,"
             "quantity\r");
    QVERIFY(lines.at(2).startsWith("Ma.flow,2026-11-23T14:00:01"));
    QVERIFY(
        lines.at(2).endsWith("+00:00,1795442401000000000,1000000,0,1,0.1,good,l/min,Ma,flow\r"));
    QVERIFY(lines.at(6).endsWith(",1000000,0,,,bad,l/min,Ma,flow\r"));
  }

  void exportOfAnUnknownKind_saysWhichThereAre() {
    QBuffer file;
    HistoryFile table(file);
    const QString wrong = table.begin(QStringLiteral("all.xls"), HistoryFile::Table::kReadings);
    QVERIFY2(wrong.contains(QStringLiteral(".csv")), qPrintable(wrong));
  }

  void lanes_showWhatWasAtTheStation() {
    QList<PlantEvent> events = healthy();
    events += heardAt(10, view(4, {QStringLiteral("1.1/1"), QStringLiteral("3.1/1")},
                               {{QStringLiteral("2.1/1"), Departure::kProcessFailed}}));
    events += heardAt(20, NewsItem{news(1, 20, "lot.step-started", "W-1")});
    events += heardAt(40, NewsItem{news(2, 40, "lot.step-finished", "W-1")});
    events += heardAt(50, NewsItem{news(3, 50, "lot.step-started", "W-2")});
    events += heardAt(60, NewsItem{news(4, 60, "service.restart", "")});
    const auto noted_at = [](qint64 afterMs, NotedKind kind, const char* station) {
      const qint64 at = kStartNs + afterMs * kNsPerMs;
      return Noted{{at, at}, kind, QString::fromLatin1(station), {}, QStringLiteral("text")};
    };
    const QList<Noted> noted = {
        noted_at(5, NotedKind::kAlarm, "Ma"), noted_at(7, NotedKind::kAlarmCleared, "Ma"),
        noted_at(8, NotedKind::kAnnotation, "Ma"), noted_at(9, NotedKind::kAnnotation, "Mb"),
        noted_at(9, NotedKind::kOther, "")};
    const QList<EventLane> lanes = eventLanes(*fold(events), {QStringLiteral("Ma")}, {noted, {}});
    QCOMPARE(lanes.size(), 4);
    QCOMPARE(lanes.at(0).marks.size(), 2);
    QCOMPARE(lanes.at(0).marks.first().span.length(), 2 * kNsPerMs);
    QVERIFY(!lanes.at(0).marks.first().still);
    QCOMPARE(lanes.at(0).marks.last().mark, CellMark::kPriority2);
    QVERIFY(lanes.at(0).marks.last().still);
    QCOMPARE(lanes.at(1).marks.size(), 2);
    QCOMPARE(lanes.at(1).marks.first().text, QStringLiteral("W-1"));
    QCOMPARE(lanes.at(1).marks.first().span.length(), 20 * kNsPerMs);
    QVERIFY(lanes.at(1).marks.last().still);
    QCOMPARE(lanes.at(2).marks.size(), 1);
    QCOMPARE(lanes.at(3).marks.size(), 2);
  }

  void standingAlarms_areThoseOfTheAlarmService() {
    PlantAlarm alarm;
    alarm.source = QStringLiteral("Ma");
    alarm.text = QStringLiteral("door open");
    alarm.priority = 2;
    alarm.raisedMs = kStartMs - 1'000;
    PlantAlarm elsewhere = alarm;
    elsewhere.source = QStringLiteral("Mb");
    AlarmTable table;
    table.known = true;
    table.alarms = {alarm, elsewhere};
    const PlantStatePtr state = fold(healthy() + QList<PlantEvent>{heardAt(10, table)});
    const QList<LaneMark> marks = eventLanes(*state, {QStringLiteral("Ma")}, {}).first().marks;
    QCOMPARE(marks.size(), 1);
    QCOMPARE(marks.first().mark, CellMark::kPriority2);
    QVERIFY(marks.first().still);
  }

  void newsOfThePast_areAddedOnce() {
    QList<PlantEvent> events = healthy();
    events += heardAt(50, NewsItem{news(70, 50, "lot.step-started", "W-2")});
    const PlantStatePtr state = fold(events);
    const QStringList stations{QStringLiteral("Ma")};
    QCOMPARE(eventLanes(*state, stations, {}).at(1).knownFromNs, kStartNs + 50 * kNsPerMs);
    PastNews past;
    past.knownFromNs = kStartNs;
    past.rows = {news(5, 10, "lot.step-started", "W-1"), news(6, 30, "lot.step-finished", "W-1"),
                 news(7, 50, "lot.step-started", "W-2")};
    const EventLane lane = eventLanes(*state, stations, {{}, past}).at(1);
    QCOMPARE(lane.knownFromNs, kStartNs);
    QCOMPARE(lane.marks.size(), 2);
    QCOMPARE(lane.marks.first().span.length(), 20 * kNsPerMs);
  }

  void unansweredQuestion_saysWhyAndIsAskedAgain() {
    Bench bench({});
    SensorInfo unknown = flow();
    unknown.name = QStringLiteral("Mz.flow");
    bench.review.setSensors({unknown});
    bench.review.move(-60 * kSecond);
    bench.settle();
    QVERIFY(bench.run().fault.contains(QStringLiteral("Mz.flow")));
    QSignalSpy asked(&bench.review, &Review::asked);
    bench.review.setNow(bench.nowNs + 1);
    QCOMPARE(asked.size(), 0);
    bench.review.setNow(bench.nowNs + 10 * kSecond);
    QCOMPARE(asked.size(), 1);
  }
};

QTEST_GUILESS_MAIN(TstConsoleReview)
#include "tst_console_review.moc"
