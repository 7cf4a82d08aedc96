// Goal: between the plant's thread and the window states are conflated, events never are.
// Method: fill the queue from another thread and take what waits.
#include "console/bridge/live/conflation.h"

#include <QSignalSpy>
#include <QTemporaryFile>
#include <QtTest/QTest>
#include <thread>

#include "console/bridge/convert/plant_reading.h"
#include "console/bridge/history/record_conversion.h"
#include "console/bridge/live/lot_cache.h"
#include "console/bridge/recording/recorded_source.h"
#include "console/bridge/recording/recording_file.h"
#include "console/models/feed/recording.h"
#include "console/models/lots/lot_status.h"
#include "console/models/stations/station_text.h"

using namespace cohort::console;
using cohort::wire::Message;
namespace scheduling = cohort::services::scheduling;

namespace {

PlantEvent news(quint64 number) {
  NewsRow row;
  row.number = number;
  return {0, NewsItem{row}};
}

PlantEvent figures(int finished) {
  Figures one;
  one.finished = finished;
  return {0, one};
}

}  // namespace

class TstConsoleBridge : public QObject {
  Q_OBJECT

 private slots:
  void states_keepOnlyTheLatest() {
    Conflation queue;
    for (int at = 0; at < 1'000; ++at) queue.put(figures(at));
    const QList<PlantEvent> taken = queue.take();
    QCOMPARE(taken.size(), 1);
    QCOMPARE(std::get<Figures>(taken.first().body).finished, 999);
    QVERIFY(queue.take().isEmpty());
  }

  void lotCache_followsChangesAndSnapshots() {
    const auto row = [](const char* name, int startMs, bool isClosed = false) {
      scheduling::LotRow lot;
      lot.lot = name;
      lot.released_ms = startMs;
      if (isClosed) lot.finished_ms = 9;
      return lot;
    };
    scheduling::RowFollower follower;
    LotCache cache;
    const auto apply = [&](bool isSnapshot, std::vector<scheduling::LotRow> rows) {
      scheduling::RowUpdate update;
      update.is_snapshot = isSnapshot;
      update.lots = std::move(rows);
      cache.apply(follower.apply(std::move(update)));
      QString names;  // Closed lots are in lower case.
      for (const Lot& lot : cache.all())
        names += lot.finishedMs == 0 ? lot.name : lot.name.toLower();
      return names;
    };
    QCOMPARE(apply(true, {row("A", 3), row("B", 2), row("C", 4)}), u"BAC");
    QCOMPARE(apply(false, {row("B", 2, true), row("C", 1)}), u"CbA");
    QCOMPARE(apply(true, {row("C", 1), row("D", 5)}), u"CbD");
    cache.addCompleted(row("A", 3, true));
    QCOMPARE(apply(true, {row("B", 2)}), u"Ba");  // The plant was restored from a backup.
  }

  void transferController_isOneStationWithAllItsLots() {
    std::vector<scheduling::StationRow> rows(4);
    scheduling::Report report;
    for (std::size_t i = 0; i < rows.size(); ++i) {
      const bool isBusy = i == 1 || i == 2;
      rows[i].station = report.stations.emplace_back().station = "OHT1";
      report.stations.back().jobs = i;
      rows[i].state = isBusy ? "productive" : "standby";
      if (isBusy) rows[i].lots = std::vector{std::to_string(i)};
    }
    const QList<StationState> stations = figuresFrom(report, rows).stations;
    QCOMPARE(stations.size(), 1);
    QCOMPARE(stations.first().state, u"productive");
    QCOMPARE(stations.first().lots.join(u' '), u"1 2");
    QCOMPARE(stations.first().jobs, 6);
  }

  void productionNews_waitsForTheNextTable() {
    Conflation queue;
    PlantEvent trackIn = news(1);
    std::get<NewsItem>(trackIn.body).row.subject = QStringLiteral("lot.step-started");
    for (const PlantEvent& other : {figures(1), news(2)}) {
      QVERIFY(!queue.put(trackIn));
      QVERIFY(queue.put(other));
      QCOMPARE(queue.take().size(), 2);
    }
  }

  void events_keepTheirOrderAcrossThreads() {
    Conflation queue;
    QList<PlantEvent> taken;
    std::thread writer([&queue] {
      for (quint64 number = 1; number <= 20'000; ++number) {
        queue.put(news(number));
        queue.put(figures(int(number)));
      }
    });
    while (taken.isEmpty() || std::get<NewsItem>(taken.last().body).row.number < quint64(20'000)) {
      for (const PlantEvent& one : queue.take()) {
        if (std::holds_alternative<NewsItem>(one.body)) taken.append(one);
      }
    }
    writer.join();
    QCOMPARE(taken.size(), 20'000);
    for (int at = 0; at < taken.size(); ++at) {
      QCOMPARE(std::get<NewsItem>(taken.at(at).body).row.number, quint64(at + 1));
    }
  }

  void fullQueue_saysHowManyItDropped() {
    Conflation queue;
    for (qsizetype at = 0; at < kEventsQueued; ++at) queue.put(news(quint64(at + 1)));
    QList<PlantEvent> taken = queue.take();
    QCOMPARE(taken.size(), kEventsQueued);
    for (qsizetype at = 0; at < kEventsQueued + 3; ++at) queue.put(news(quint64(at + 1)));
    taken = queue.take();
    QCOMPARE(taken.size(), kEventsQueued + 1);
    QCOMPARE(std::get<EventGap>(taken.last().body).count, quint64(3));
  }

  void reader_isWokenOncePerBatch() {
    Conflation queue;
    QVERIFY(queue.put(news(1)));
    QVERIFY(!queue.put(news(2)));
    queue.take();
    QVERIFY(queue.put(figures(1)));
  }

  void recording_playsToItsMarks() {
    QList<PlantEvent> events = {news(1), {5, Mark{QStringLiteral("here")}}, news(2)};
    RecordedSource source(events);
    QSignalSpy batches(&source, &PlantSource::batch);
    QVERIFY(!source.playTo(QStringLiteral("elsewhere")));
    QVERIFY(source.playTo(QStringLiteral("here")));
    QCOMPARE(batches.size(), 1);
    QCOMPARE(source.nowMs(), qint64(5));
    source.playToEnd();
    QCOMPARE(batches.size(), 2);
  }

  /// It may have ended in the middle of a line, or been damaged.
  void recordingThatBreaksOff_isShownUpToThere_withTheReason() {
    QTemporaryFile file;
    QVERIFY(file.open());
    for (int number = 1; number <= 30; ++number) {
      file.write(toLine({number * 1'000, Heard{}}) + (number == 20 ? "}\n" : "\n"));
    }
    file.write("{\"at\":31000,\"ki");
    file.flush();
    RecordedSource source({});
    source.read(std::make_unique<RecordingFile>(file.fileName()), 5);
    QCOMPARE(source.readMs(), qint64{5'000});
    QCOMPARE(source.endMs(), qint64{30'000});
    QTRY_VERIFY(source.fault().startsWith(QStringLiteral("line 20: ")));
    QCOMPARE(source.readMs(), qint64{19'000});
    source.seek(source.endMs());
    QCOMPARE(source.nowMs(), qint64{19'000});
  }

  void recording_refusesCommands() {
    RecordedSource source({});
    QSignalSpy batches(&source, &PlantSource::batch);
    source.submit({}, QStringLiteral("rivera"), {});
    const auto told = batches.first().at(0).value<QList<PlantEvent>>();
    QCOMPARE(std::get<CommandChange>(told.first().body).record.phase, CommandPhase::kRejected);
  }

  void lots_areReadFromSchedulingsAnswer() {
    cohort::wire::Message lot;
    lot.set("lot", "W-7").set("product", "Pa").set("state", "held").set("step", 3);
    lot.set("hold_reason", "recipe").set("due_ms", 7'200'000).set("deadline_ms", 3'600'000);
    lot.set("priority", "hot").set("carrier", "C12").set("wafers", 25).set("steps", 6);
    cohort::wire::Message answer;
    answer.set("total", 1).set("lots", cohort::wire::Message::List{lot});
    const LotList lots = lotsFrom(*cohort::wire::from_message<scheduling::Lots>(answer));
    QCOMPARE(lots.size(), 1);
    QCOMPARE(lots.first().stage, LotStage::kHeld);
    QCOMPARE(lots.first().holdReason, QStringLiteral("recipe"));
    QCOMPARE(lots.first().priority, QStringLiteral("hot"));
    QCOMPARE(lots.first().dueMs, qint64{7'200'000});
    QCOMPARE(lots.first().deadlineMs, qint64{3'600'000});
    QCOMPARE(lots.first().carrier, QStringLiteral("C12"));
    QCOMPARE(lots.first().wafers, 25);
    QCOMPARE(lots.first().steps, 6);
  }

  void lotInAStateOfALaterVersion_isShownWithItsWord() {
    cohort::wire::Message lot;
    lot.set("lot", "W-7").set("state", "quarantined").set("area", "Etch").set("step", 3);
    cohort::wire::Message answer;
    answer.set("total", 1).set("lots", cohort::wire::Message::List{lot});
    PlantState state;
    state.lots = lotsFrom(*cohort::wire::from_message<scheduling::Lots>(answer));
    QCOMPARE(LotStatusFormatter(state, Zone::kUtc).textOf(state.lots.first()),
             QStringLiteral("Etch, quarantined"));
  }

  void stockersAndVehicles_areReadWithWhatIsInThem() {
    const auto named = [](const char* name) { return Message().set("name", name); };
    Message stocker;
    stocker.set("station", "STK1").set("places", 40).set("coming", 3);
    stocker.set("lots", Message::List{named("L1"), named("L2")});
    Message move;
    move.set("station", "TSC1").set("state", "ordered").set("from", "Litho").set("to", "Etch");
    move.set("lots", Message::List{named("L3")}).set("late", true);
    Message lost = move;
    lost.set("state", "stranded").set("lots", Message::List{named("L4")});
    Message transport;
    transport.set("stockers", Message::List{stocker}).set("moves", Message::List{move, lost});
    Figures figures;
    for (const char* name : {"STK1", "TSC1"}) {
      StationState station;
      station.name = QString::fromLatin1(name);
      if (station.name == QStringLiteral("TSC1")) station.lots = {QStringLiteral("L3")};
      figures.stations.append(station);
    }
    addTransport(*cohort::wire::from_message<scheduling::Transport>(transport), figures);
    PlantState state;
    state.figures = figures;
    const QList<TableRow> rows = stationRows(state);
    QCOMPARE(rows.at(0).cells.at(4).text, QStringLiteral("2 of 40 slots, 3 inbound: L1, L2"));
    QCOMPARE(rows.at(1).cells.at(4).text,
             QStringLiteral("stranded, location unknown: L4; L3: Litho > Etch, overdue"));
    QCOMPARE(rows.at(1).cells.at(4).mark, CellMark::kPriority2);
  }

  void stationThatWasSetToStandby_isNoStationSetDown_inTheRecord() {
    cohort::services::recorder::Entry entry;
    entry.subject = "command.done";
    entry.body.set("service", "scheduling").set("command", "set-station").set("ok", true);
    entry.body.set("station", "TRK1").set("state", "standby");
    const QList<PlantEvent> events = eventsFrom(entry);
    QCOMPARE(events.size(), 1);
    const CommandRecord record = std::get<CommandChange>(events.first().body).record;
    QCOMPARE(record.action, CommandAction::kSetStationStandby);
    QCOMPARE(record.target, QStringLiteral("TRK1"));
  }

  void views_areReadWithTheirDepartures() {
    const auto a = cohort::ProcessId::make({{1}, {1}}, 4);
    const auto b = cohort::ProcessId::make({{2}, {3}}, 5);
    cohort::client::ViewChange change;
    change.view.name = "emulsion";
    change.view.number = 9;
    change.view.members = {a};
    change.departed = {{b, cohort::client::Departure::kSiteFailed}};
    const GroupChange read = groupChangeFrom(change);
    QCOMPARE(read.members, QStringList{QStringLiteral("1.1/4")});
    QCOMPARE(read.departed.first().first, QStringLiteral("2.3/5"));
    QCOMPARE(read.departed.first().second, Departure::kSiteFailed);
  }
};

QTEST_GUILESS_MAIN(TstConsoleBridge)
#include "tst_console_bridge.moc"
