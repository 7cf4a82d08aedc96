// Goal: a past moment on the console is the plant as the record has it.
// Method: a few entries written as a recording; the console's own reader and fold.
#include "services/programs/cli/console_recording.h"

#include <QtTest>

#include "console/models/feed/recording.h"
#include "console/models/feed/state_builder.h"
#include "services/clients/news/api.h"
#include "services/clients/recorder/api.h"
#include "services/running/recorder/record_state.h"

using namespace cohort;
using wire::Message;
namespace news = services::news;
namespace recorder = services::recorder;

namespace {

constexpr std::int64_t kSecond = 1'000'000'000;

config::PlantFile plant_file() {
  config::PlantFile plant;
  plant.plant.name = "small";
  plant.sites = {{SiteId{1}, "alpha", "127.0.0.1", 7401}, {SiteId{2}, "beta", "127.0.0.2", 7401}};
  plant.services = {{"emulsion", {SiteId{1}, SiteId{2}}, 1}};
  plant.stations = {{"TRK1", "track", "127.0.0.1", 7501}, {"TRK2", "track", "127.0.0.1", 7502}};
  return plant;
}

Message place(std::uint16_t site) {
  const SiteLife life{SiteId{site}, Incarnation{1}};
  Message message;
  message.set("site", int{site}).set("incarnation", 1);
  return message.set("process", ProcessId::make(life, 5));
}

Message view(std::uint64_t number, const Message::List& members) {
  Message body;
  body.set("service", "emulsion").set("group", GroupId::make(3)).set("view", number);
  return body.set("processes", members);
}

Message lot(const char* state, const char* station) {
  Message row;
  row.set("lot", "A-001").set("product", "A").set("state", state).set("step", 2);
  row.set("station", station).set("since_ms", 60'000).set("due_ms", 90'000);
  Message name;
  Message track;
  track.set("station", station).set("state", "productive").set("kind", "track");
  track.set("lots", Message::List{name.set("name", "A-001")});
  Message body;
  body.set("changed", Message::List{row}).set("changed_stations", Message::List{track});
  return body.set("plant_time_ms", 60'000);
}

/// Builds a command from "SERVICE COMMAND [FIELD VALUE]".
Message command_body(const char* text) {
  const QList<QByteArray> parts = QByteArray(text).split(' ');
  Message body;
  body.set("service", parts[0].toStdString()).set("command", parts[1].toStdString());
  if (parts.size() == 4) body.set(parts[2].toStdString(), parts[3].toStdString());
  return body;
}

/// A few entries, of which the first is in the moment that the recording begins with. The lot comes
/// into `state`, and a command about it is carried out.
console::PlantStatePtr played(const char* state_of_lot = "processing",
                              Message done = command_body("scheduling hold")) {
  const config::PlantFile plant = plant_file();
  QByteArray text;
  cli::ConsoleRecording recording(plant, [&text](std::string_view line) {
    text += QByteArray(line.data(), qsizetype(line.size())) + '\n';
  });
  recorder::RecordState state;
  Message sites;
  sites.set("view", 4).set("members", Message::List{place(1), place(2)});
  state.add(recorder::kSiteView, sites, WallTime{kSecond}, WallTime{kSecond}, 60);
  recording.begin(state.moment(), WallTime{2 * kSecond});
  const auto add = [&](const char* subject, Message body, std::int64_t at_s) {
    const recorder::Added added =
        state.add(subject, std::move(body), WallTime{at_s * kSecond}, WallTime{at_s * kSecond}, 60);
    recording.add(*recorder::entry_of(*Message::decode(added.entry.bytes)));
  };
  add(news::kServiceView, view(7, {place(1), place(2)}), 2);
  Message gone = view(8, {place(2)});
  gone.set("departed", Message::List{place(1)}).set("reason", "process failed");
  add(news::kServiceView, gone, 3);
  add(news::kLotStepStarted, lot(state_of_lot, "TRK2"), 4);
  add(news::kCommandDone, done.set("lot", "A-001").set("ok", true), 5);
  recording.end();
  QString wrong;
  console::StateBuilder builder(true);
  for (const auto& event : console::parseRecording(text, wrong)) builder.apply(event);
  if (!wrong.isEmpty()) qFatal("%s", qPrintable(wrong));
  return builder.publish();
}

}  // namespace

class TstRecordExport : public QObject {
  Q_OBJECT
 private slots:
  void console_showsThePlantOfTheRecord() {
    const console::PlantStatePtr state = played();
    QCOMPARE(state->plant.name, QStringLiteral("small"));
    QCOMPARE(state->siteView, quint64{4});
    const console::GroupState* const group = console::findGroup(*state, QStringLiteral("emulsion"));
    QVERIFY(group != nullptr);
    QCOMPARE(group->view, quint64{8});
    QCOMPARE(group->members.size(), 1);
    QCOMPARE(state->failures.size(), 1);
    QCOMPARE(state->failures.first().kind, console::FailureKind::kMemberFailed);
    QCOMPARE(state->lots.size(), 1);
    QCOMPARE(state->lots.first().stage, console::LotStage::kProcessing);
    QCOMPARE(state->lots.first().dueMs, qint64{90'000});
    QVERIFY(state->figures.totalsUnknown);
    QCOMPARE(state->figures.stations.size(), 1);
    QCOMPARE(state->figures.stations.last().state, QStringLiteral("productive"));
    QCOMPARE(state->figures.stations.last().lots, QStringList{QStringLiteral("A-001")});
    const auto started = state->news.at(state->news.size() - 2);
    QCOMPARE(started.subject, QStringLiteral("lot.step-started"));
    for (const auto& [name, value] : started.fields) QVERIFY(name != QStringLiteral("changed"));
  }

  /// The record's words and the console's enumerators are the same numbers in a recording.
  void statesOfLots_areTheConsolesStages_data() {
    QTest::addColumn<console::LotStage>("stage");
    QTest::newRow("waiting") << console::LotStage::kWaiting;
    QTest::newRow("reserved") << console::LotStage::kWaiting;
    QTest::newRow("awaiting-move") << console::LotStage::kMoving;
    QTest::newRow("moving") << console::LotStage::kMoving;
    QTest::newRow("processing") << console::LotStage::kProcessing;
    QTest::newRow("held") << console::LotStage::kHeld;
    QTest::newRow("finished") << console::LotStage::kFinished;
    QTest::newRow("cancelled") << console::LotStage::kCancelled;
    QTest::newRow("scrapped") << console::LotStage::kCancelled;
    QTest::newRow("of-a-later-release") << console::LotStage::kOther;
    QTest::newRow("merged") << console::LotStage::kCancelled;
  }
  void statesOfLots_areTheConsolesStages() {
    QFETCH(console::LotStage, stage);
    QCOMPARE(played(QTest::currentDataTag())->lots.first().stage, stage);
  }
  void commands_areTheConsolesActions_data() {
    QTest::addColumn<console::CommandAction>("action");
    using enum console::CommandAction;
    QTest::newRow("remote-execution start") << kStart;
    QTest::newRow("remote-execution stop") << kStop;
    QTest::newRow("remote-execution signal") << kKill;
    QTest::newRow("scheduling release") << kReleaseLots;
    QTest::newRow("scheduling hold") << kHoldLot;
    QTest::newRow("scheduling release-hold") << kResumeLot;
    QTest::newRow("scheduling cancel") << kCancelLot;
    QTest::newRow("alarms acknowledge") << kAcknowledgeAlarm;
    QTest::newRow("alarms shelve") << kShelveAlarm;
    QTest::newRow("alarms unshelve") << kUnshelveAlarm;
    QTest::newRow("scheduling set-station state scheduled-down") << kSetStationDown;
    QTest::newRow("scheduling set-station state standby") << kSetStationStandby;
    QTest::newRow("scheduling vehicle-level level respected") << kTakeVehicleOut;
    QTest::newRow("scheduling vehicle-level level utilized") << kBringVehicleBack;
    QTest::newRow("scheduling expedite") << kExpediteLot;
    QTest::newRow("scheduling rework") << kSendLotBack;
    QTest::newRow("scheduling resolve") << kResolveLot;
    QTest::newRow("scheduling split") << kSplitLot;
    QTest::newRow("scheduling merge") << kMergeLots;
    QTest::newRow("scheduling scrap") << kScrapWafers;
    QTest::newRow("scheduling start") << kReleaseLots;
    QTest::newRow("scheduling skip-step") << console::CommandAction(25);
    QTest::newRow("scheduling dedicate") << console::CommandAction(26);
    QTest::newRow("scheduling policy") << console::CommandAction(31);
    QTest::newRow("scheduling complete-pm") << console::CommandAction(28);
  }
  void commands_areTheConsolesActions() {
    QFETCH(console::CommandAction, action);
    const console::PlantStatePtr state =
        played("processing", command_body(QTest::currentDataTag()));
    QCOMPARE(state->commands.size(), 1);
    QCOMPARE(state->commands.first().action, action);
    QCOMPARE(state->commands.first().phase, console::CommandPhase::kReported);
  }
  void commandThatTheConsoleLacks_isSkipped() {
    QVERIFY(played("processing", command_body("scheduling change-plant"))->commands.isEmpty());
    QVERIFY(played("processing", command_body("alarms hold"))->commands.isEmpty());
  }
};

QTEST_GUILESS_MAIN(TstRecordExport)
#include "tst_record_export.moc"
