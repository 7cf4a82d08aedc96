// Goal: every posting has a readable text, with host names instead of internal ids.
// Method: format postings as the services send them, with the subjects taken from their headers.
#include <QDirIterator>
#include <QFile>
#include <QRegularExpression>
#include <QtTest/QTest>

#include "console/bridge/convert/plant_reading.h"
#include "console/models/news/news_text.h"
#include "console/models/state/host_names.h"
#include "console/plant_fixture.h"
#include "program/paths.h"
#include "services/clients/news/api.h"

using namespace cohort::console;
using namespace cohort::console::fixture;
using cohort::client::Message;
using List = Message::List;

namespace {

struct Posting {
  const char* subject;
  Message body;
  const char* sentence;  ///< Expected text, or empty if the posting is not displayed.
};

Message place(int site) {
  return Message()
      .set("process", cohort::ProcessId::make({{std::uint16_t(site)}, {1}}, 11))
      .set("site", site);
}
List names(const char* name) {
  return {Message().set("name", name)};
}
Message at(const char* station) {
  return Message().set("station", station);
}
Message of(int site) {
  return Message().set("site", site);
}
Message step(const char* lot) {
  return at("TRK1").set("order", 7).set("step", 1).set("lots", names(lot)).set("plant_time_ms", 9);
}

QList<Posting> floorSamples() {
  const Message lot = Message().set("lot", "B-036");
  const auto withLot = [&lot](const char* field, const char* value) {
    return Message(lot).set(field, value);
  };
  Message down = at("MET1").set("state", "unscheduled-down");
  down.set("state_reason", "stage does not move, again");
  return {
      {"lot.released", withLot("product", "B"), "B-036 started (product B)"},
      {"lot.step-started", step("B-036"), "TRK1: track-in of B-036 at S1"},
      {"lot.step-finished", step("B-036"), "TRK1: track-out of B-036 at S1"},
      {"lot.step-aborted", step("B-036").set("reason", "wrong lot"),
       "TRK1: S1 of B-036 aborted: wrong lot"},
      {"lot.step-voided", step("B-036").set("reason", "typo"),
       "TRK1: track-out of B-036 at S1 undone: typo"},
      {"lot.move-finished",
       at("VEH1").set("from", "In").set("to", "Coat").set("lots", names("A-1")),
       "VEH1 transferred A-1 from In to Coat"},
      {"lot.finished", Message(lot).set("cycle_time_ms", 5'400'000),
       "B-036 completed, cycle time 1.5 h"},
      {"lot.held", withLot("reason", "lab"), "B-036 on hold: lab"},
      {"lot.sent-back", withLot("reason", "blur").set("step", 3),
       "B-036 sent to S3 for rework: blur"},
      {"lot.wafers-scrapped", withLot("reason", "broken").set("wafers", 2),
       "B-036: 2 wafers scrapped: broken"},
      {"lot.wafers-scrapped", withLot("reason", "broken").set("wafers", 1),
       "B-036: 1 wafer scrapped: broken"},
      {"lot.hold-released", lot, "B-036: hold released"},
      {"lot.cancelled", withLot("state", "scrapped"), "B-036 removed from WIP (scrapped)"},
      {"lot.queue-time", Message(lot).set("to_step", 4).set("set", true),
       "B-036: queue-time limit for S4 expires soon"},
      {"lot.changed",
       Message().set("changed_stations", List{down, at("TRK1").set("state", "standby")}),
       "MET1 is down: stage does not move, again, TRK1 is in standby"},
      {"lot.all", Message().set("first", true).set("changed", List{lot}), ""},
      {"station.alarm",
       at("MET1").set("alarm", 4).set("text", "stage does not move").set("set", true),
       "MET1 alarm: stage does not move"},
      {"station.alarm", at("ETC1").set("alarm", 1).set("text", "no end point").set("set", false),
       ""},
      {"station.condition", at("MET1").set("condition", "failed"), "MET1 has failed"},
      {"station.silent", at("MET1").set("set", true), "MET1 is not responding and was logged down"},
      {"station.obstacle",
       at("MET1").set("lots", names("A-1")).set("reason", "door open").set("set", true),
       "MET1 cannot proceed with A-1: door open"},
      {"station.duplicate-refused", step("A-1"), "TRK1 rejected a duplicate job for A-1 at S1"},
      {"sensor.limit",
       Message().set("sensor", "FUR1.temperature").set("text", "901, above 900").set("set", true),
       "FUR1.temperature is at 901, above 900"},
      {"device.silent", Message().set("device", "pump").set("set", false),
       "Device pump is responding again"},
      {"plant.alarm", Message().set("source", "PR-1").set("text", "is used up").set("set", true),
       "Alarm: PR-1 is used up"},
      {"plant.crowded", Message().set("lots", 950).set("most", 1'000).set("set", true),
       "WIP is near the limit: 950 of 1000 lots"},
      {"plant.file-refused", Message().set("reason", "no route").set("set", true),
       "Plant file change rejected: no route"}};
}

QList<Posting> serviceSamples() {
  const Message emulsion = Message().set("service", "emulsion");
  Message left = Message(emulsion).set("members", 2).set("departed", List{place(3)});
  left.set("reason", "site 3: its process has exited").set("group", cohort::GroupId::make(9));
  Message alarm = Message().set("source", "site 3").set("text", "is lost").set("state", "returned");
  return {
      {"service.view", left,
       "emulsion: member on gamma lost, 2 members left: gamma: its process has exited"},
      {"service.view", Message(emulsion).set("members", 3).set("joined", List{place(3)}),
       "emulsion: member on gamma joined, now 3 members (full strength)"},
      {"site.departed", Message().set("site", 3).set("reason", "silent"),
       "Host gamma went down (silent)"},
      {"service.all", Message().set("services", List{emulsion}), ""},
      {"service.restart", Message(emulsion).set("site", 3).set("attempt", 1),
       "Restarting emulsion on gamma, attempt 1"},
      {"service.restart-abandoned", Message(emulsion).set("site", 3).set("reason", "it ends"),
       "Gave up restarting emulsion on gamma: it ends"},
      {"service.takeover",
       step("A-1").set("kind", "step").set("from_site", 3).set("to_site", 1).set("service", "x"),
       "Failover from gamma to alpha: S1 of A-1 at TRK1"},
      {"program.started", of(3).set("program", "emulsion").set("unix_pid", 32'062),
       "emulsion started on gamma"},
      {"program.ended", of(3).set("program", "emulsion").set("signal", 9),
       "emulsion on gamma exited on signal 9"},
      {"drill.reached", of(3).set("service", "emulsion").set("step", 6).set("lots", names("A-1")),
       "emulsion on gamma paused for a drill at S6 of A-1"},
      {"command.done",
       Message()
           .set("service", "scheduling")
           .set("command", "hold")
           .set("ok", true)
           .set("lot", "A-1")
           .set("who", "anna")
           .set("reason", "lab"),
       "anna: hold A-1: lab"},
      {"command.done",
       Message()
           .set("service", "scheduling")
           .set("command", "hold")
           .set("lot", "A-1")
           .set("error", "lot A-1 is finished"),
       "Command (refused): hold A-1: lot A-1 is finished"},
      {"alarm.changed", Message().set("alarms", List{alarm}), "Cleared: gamma is lost"},
      {"alarm.changed", Message().set("alarms", List{Message().set("state", "gone")}), ""},
      {"alarm.all", Message().set("alarms", List{alarm}), ""},
      {"news.lost", Message().set("postings", 7).set("last", "lot.held"),
       "Postings lost: 7 (last subject: lot.held)"},
      {"history.sink-lost", Message().set("sink", "fab").set("reason", "refused"),
       "Cannot forward readings to fab: refused"},
      {"history.sink-back", Message().set("sink", "fab"), "Forwarding to fab resumed"},
      {"notification.lost", Message().set("rule", "night").set("reason", "refused"),
       "Cannot deliver notifications for rule night: refused"},
      {"notification.back", Message().set("rule", "night"),
       "Notifications for rule night resumed"}};
}

QList<Posting> hostSamples() {
  const Message path = of(1).set("peer", 3).set("path", 2);
  Message lost = Message().set("view", 7).set("joined", List{});
  lost.set("departed", List{of(3).set("incarnation", 2)});
  return {{"site.view", lost, "gamma is down"},
          {"site.disk", of(3).set("text", "full in 3 h").set("fills", true).set("short", false),
           "gamma: full in 3 h"},
          {"site.path-down", Message(path).set("reason", "silent"),
           "Network path 2 from alpha to gamma is down: silent"},
          {"site.path-up", path, "Network path 2 from alpha to gamma is restored"},
          {"sensors.disk", of(3).set("set", true).set("reason", "it is full"),
           "gamma cannot store readings: it is full"},
          {"history.retention", of(3).set("class", "record").set("set", false),
           "gamma has enough space for its record again"},
          {"audit.not-kept", of(3).set("reason", "it is full"),
           "gamma cannot write the audit trail: it is full"},
          {"audit.kept", of(3), "gamma is writing the audit trail again"},
          {"clock.state", of(3).set("state", "holdover").set("before", "synchronised"),
           "gamma: clock in holdover (time source lost)"},
          {"clock.suspect", of(1).set("suspect", "site 3").set("suspected", true),
           "gamma: clock out of sync (reported by alpha)"},
          {"record.hole", Message().set("reason", "all members were gone"),
           "Gap in the record: all members were gone"},
          {"record.note", Message().set("who", "otto"), "Handover note signed by otto"},
          {"record.clock", Message().set("reason", "it was ahead"),
           "Recorder clock set back: it was ahead"}};
}

NewsRow posted(const char* subject, const Message& body) {
  cohort::tools::NewsItem item;
  item.number = 1;
  item.subject = subject;
  item.body = body;
  return newsItemFrom(item).row;
}

/// Returns the news subjects declared in the services' headers.
QStringList subjectsOfTheProduct() {
  static const QRegularExpression kSubject(
      QStringLiteral("constexpr const char\\* k\\w+ =\\s*\"([a-z]+\\.[a-z-]+)\""));
  QStringList subjects;
  for (const char* folder : {"services", "sensors", "platform/tools"}) {
    QDirIterator files(QString::fromUtf8(cohort::tests::source_path(folder)),
                       {QStringLiteral("*.h")}, QDir::Files, QDirIterator::Subdirectories);
    while (files.hasNext()) {
      QFile file(files.next());
      if (!file.open(QIODevice::ReadOnly)) return {};
      auto matches = kSubject.globalMatch(QString::fromUtf8(file.readAll()));
      while (matches.hasNext()) subjects += matches.next().captured(1);
    }
  }
  return subjects;
}

}  // namespace

class TstConsoleWords : public QObject {
  Q_OBJECT

 private slots:
  void everySubject_hasFormatter() {
    QSet<QString> tried;
    for (const Posting& one : floorSamples() + serviceSamples() + hostSamples()) {
      tried.insert(QString::fromLatin1(one.subject));
    }
    const QStringList known = formattedSubjects();
    const QStringList subjects = subjectsOfTheProduct();
    QVERIFY2(subjects.size() >= 45, qPrintable(subjects.join(QLatin1Char(' '))));
    for (const QString& subject : subjects) {
      QVERIFY2(known.contains(subject), qPrintable(subject));
      QVERIFY2(tried.contains(subject), qPrintable(subject));
    }
  }

  void postings_readAsSentences() {
    const PlantInfo info = plant();
    for (const Posting& one : floorSamples() + serviceSamples() + hostSamples()) {
      const NewsRow row = posted(one.subject, one.body);
      QCOMPARE(newsSentence(info, row), QString::fromUtf8(one.sentence));
      QCOMPARE(isDisplayable(row), *one.sentence != '\0');
    }
  }

  void changedAlarms_comeFromFields_orFromTheSummaryInAnOlderRecording() {
    Message held = Message().set("source", "A-1").set("text", "is held: pin (gone), see (Meier)");
    held.set("state", "unacknowledged");
    NewsRow row = posted("alarm.changed", Message().set("alarms", List{held}));
    QCOMPARE(newsSentence(plant(), row),
             QStringLiteral("Alarm: A-1 is held: pin (gone), see (Meier)"));
    QVERIFY(newsSentence(plant(), posted("alarm.changed", Message().set("alarms", List(7, held))))
                .endsWith(QStringLiteral("; 2 more")));

    row.alarms.clear();
    row.fields = {{QStringLiteral("alarms"),
                   QStringLiteral("  (gone), MET2 stage (x), stuck (returned), 2 more")}};
    QCOMPARE(newsSentence(plant(), row), QStringLiteral("Cleared: MET2 stage (x), stuck"));
    row.fields.front().second = QStringLiteral("  (gone)");
    QVERIFY(!isDisplayable(row));
  }

  void unknownSubject_isShownWithRawFields() {
    const NewsRow row = posted("crane.moved", of(3).set("why", "site 3 asked"));
    QCOMPARE(newsSentence(plant(), row), QStringLiteral("crane.moved: gamma, why gamma asked"));
  }

  void internalIds_areReplacedByHostNames() {
    const PlantInfo info = plant();
    const auto said = [&info](const char* text) {
      return withHostNames(info, QLatin1String(text));
    };
    QCOMPARE(said("site 2: its process 2.1/7 has exited (unix pid 32062)"),
             QStringLiteral("beta: its process beta has exited"));
    QCOMPARE(said("S7 of 6/8 lots"), QStringLiteral("S7 of 6/8 lots"));
    QCOMPARE(said("site 77 is new"), QStringLiteral("site 77 is new"));
  }
};

QTEST_GUILESS_MAIN(TstConsoleWords)
#include "tst_console_words.moc"
