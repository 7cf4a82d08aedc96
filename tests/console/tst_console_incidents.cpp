// Goal: incidents identify the root cause, include every alarm, and recommend an action for every
// kind of alarm.
// Method: apply short event sequences that use alarm names from the product's own alarm lists.
#include <QFile>
#include <QRegularExpression>
#include <QtTest/QTest>

#include "console/bridge/history/past_alarms.h"
#include "console/models/feed/recording.h"
#include "console/models/incidents/evidence.h"
#include "console/models/incidents/incident_actions.h"
#include "console/models/incidents/incident_advice.h"
#include "console/models/incidents/incident_rows.h"
#include "console/models/incidents/incident_text.h"
#include "console/plant_fixture.h"
#include "program/paths.h"
#include "services/clients/alarms/api.h"
#include "services/clients/news/api.h"

using namespace cohort::console;
using namespace cohort::console::fixture;
namespace recorder = cohort::services::recorder;

namespace {

PlantAlarm alarm(const char* name, const char* source, const char* text, qint64 afterMs = 0) {
  PlantAlarm one;
  one.name = QString::fromLatin1(name);
  one.source = QString::fromLatin1(source);
  one.text = QString::fromLatin1(text);
  one.raisedMs = kStartMs + afterMs;
  one.sight = one.name;
  return one;
}

Incident incidentFor(const QString& name) {
  Incident incident;
  incident.facts = catalog::alarm_facts_of(name.toStdString());
  incident.subject = subjectOf(name, incident.facts);
  return incident;
}

PlantAlarm over(PlantAlarm one, qint64 afterMs) {
  one.state = PlantAlarmState::kReturned;
  one.clearedMs = kStartMs + afterMs;
  return one;
}

PlantEvent tableAt(qint64 afterMs, const QList<PlantAlarm>& alarms) {
  AlarmTable table;
  table.known = true;
  table.alarms = alarms;
  return heardAt(afterMs, table);
}

/// Returns the events for a failure of host gamma and its emulsion member.
QList<PlantEvent> withoutGamma() {
  QList<PlantEvent> events = healthy();
  events += heardAt(1'000, view(4, {QStringLiteral("1.1/1"), QStringLiteral("2.1/1")},
                                {{QStringLiteral("3.1/1"), Departure::kSiteFailed}}));
  events += heardAt(1'001, SitesChange{2, {{1, 1}, {2, 1}}, {{3, QStringLiteral("silent")}}});
  return events;
}

PlantAlarm gammaLost() {
  return alarm("site.3.lost", "site 3", "is lost: its host 'gamma', its daemon or its network",
               11'000);
}

QString contents(const char* path) {
  QFile file(QString::fromUtf8(cohort::tests::source_path(path)));
  return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

/// Returns the alarm names from the release list and the protocol page, with placeholders filled
/// in.
QStringList alarmNames() {
  const QString names = contents("tests/release/27fe7dc/names.txt");
  QStringList all = names.section(QStringLiteral("] alarms\n"), 1, 1)
                        .section(QStringLiteral("\n\n"), 0, 0)
                        .split(QLatin1Char('\n'), Qt::SkipEmptyParts);
  static const QRegularExpression kName(
      QStringLiteral("`((?:site|service|station|lot|plant|sensor|device|forwarding|notification|"
                     "mqtt|sensors|alarms|chart)\\.[^`]+)`"));
  for (const QString& line : contents("docs/reference/alarms.md").split(QLatin1Char('\n'))) {
    const QString cell =
        line.startsWith(QLatin1Char('|')) ? line.section(QLatin1Char('|'), 2, 2) : line;
    auto matches = kName.globalMatch(cell);
    while (matches.hasNext()) all += matches.next().captured(1);
  }
  for (QString& name : all) {
    name.replace(QStringLiteral("{}"), QStringLiteral("1"));
    name.replace(QRegularExpression(QStringLiteral("\\b(?:N|P|M|ID|FROM|TO|SITE)\\b")),
                 QStringLiteral("1"));
  }
  all.removeDuplicates();
  return all;
}

}  // namespace

class TstConsoleIncidents : public QObject {
  Q_OBJECT

 private slots:
  void hostOutage_isOneIncident_withImpact() {
    const QList<Incident> incidents = incidentsOf(*fold(withoutGamma()));
    QCOMPARE(incidents.size(), 2);
    const Incident& first = incidents.first();
    QCOMPARE(first.consequences, 1);
    QCOMPARE(incidents.last().cause, first.id);
    QCOMPARE(
        incidentHeadline(first, Zone::kUtc, kStartMs + 12'000),
        QStringLiteral("gamma is down, 14:00:01 UTC, 11 s ago · 1 service running with 2 members"));
  }

  void serviceBelowMinimum_isAttributedToHost() {
    QList<PlantEvent> events = withoutGamma();
    events += heardAt(2'000, view(5, {QStringLiteral("1.1/1")},
                                  {{QStringLiteral("2.1/1"), Departure::kSiteFailed}}));
    events += heardAt(2'001, SitesChange{3, {{1, 1}}, {{2, QStringLiteral("silent")}}});
    const QList<Incident> incidents = incidentsOf(*fold(events));
    QCOMPARE(incidents.first().about, QStringLiteral("gamma"));
    QVERIFY(incidents.first().impact.contains(QStringLiteral("emulsion is below its minimum")));
    // Expect two host incidents, two member incidents and one incident because the service has too
    // few members.
    QCOMPARE(incidents.size(), 5);
    QCOMPARE(countOpen(incidents), 2);
    const Incident* minimum = incidentOf(incidents, QStringLiteral("service emulsion"));
    QVERIFY(minimum != nullptr && !minimum->cause.isEmpty());
  }

  void serviceBelowMinimumAgain_isAttributedToNewCause() {
    QList<PlantEvent> events = healthy();
    std::get<PlantInfo>(events[0].body).services[0].minimum = 3;
    const QString alpha = QStringLiteral("1.1/1");
    const QString beta = QStringLiteral("2.1/2");
    const QString gamma = QStringLiteral("3.1/1");
    events +=
        {heardAt(100, view(4, {alpha, gamma}, {{QStringLiteral("2.1/1"), Departure::kKilled}})),
         heardAt(200, view(5, {alpha, gamma, beta})),
         heardAt(60'000, view(6, {alpha, beta}, {{gamma, Departure::kSiteFailed}}))};
    const QList<Incident> incidents = incidentsOf(*fold(events));
    const Incident* minimum = incidentOf(incidents, QStringLiteral("service emulsion"));
    QVERIFY(minimum != nullptr);
    QCOMPARE(minimum->cause, QStringLiteral("host 3"));
  }

  void failureAndItsAlarm_areOneIncident() {
    const QList<PlantEvent> events = withoutGamma();
    const QString before = incidentsOf(*fold(events)).first().id;
    const PlantStatePtr state = fold(events + QList<PlantEvent>{tableAt(11'100, {gammaLost()})});
    const QList<Incident> incidents = incidentsOf(*state);
    QCOMPARE(incidents.size(), 2);
    QCOMPARE(incidents.first().id, before);
    QCOMPARE(incidents.first().sinceMs, kStartMs + 1'000);
    QCOMPARE(incidents.first().unacknowledged, 1);
    QCOMPARE(incidentOf(incidents, QStringLiteral("site.3.lost"))->id, before);
  }

  void recoveredHost_usesPastTense_andSortsAfterActiveIncidents() {
    QList<PlantEvent> events = withoutGamma();
    events += tableAt(11'100, {gammaLost(), alarm("station.TRK1.4", "TRK1", "it is hot", 12'000)});
    events += heardAt(20'000, SitesChange{3, {{1, 1}, {2, 1}, {3, 2}}, {}});
    events += heardAt(20'001, view(5, {QStringLiteral("1.1/1"), QStringLiteral("2.1/1"),
                                       QStringLiteral("3.2/1")}));
    const QList<Incident> incidents = incidentsOf(*fold(events));
    QCOMPARE(incidents.size(), 2);
    QCOMPARE(incidentSentence(incidents.first()), QStringLiteral("TRK1 reports: it is hot"));
    QCOMPARE(incidentSentence(incidents.last()), QStringLiteral("gamma was down"));
    QCOMPARE(incidents.last().state, IncidentState::kReturned);
    QCOMPARE(firstRootCause(incidents), &incidents.first());
  }

  void clearedOutage_isListedOnce_beforeAndAfterAcknowledgement() {
    QList<PlantEvent> events = withoutGamma();
    events += tableAt(11'100, {gammaLost()});
    events += heardAt(20'000, SitesChange{3, {{1, 1}, {2, 1}, {3, 2}}, {}});
    events += heardAt(20'001, view(5, {QStringLiteral("1.1/1"), QStringLiteral("2.1/1"),
                                       QStringLiteral("3.2/1")}));
    events += tableAt(25'000, {over(gammaLost(), 24'000)});
    QCOMPARE(incidentsOf(*fold(events)).size(), 1);
    QCOMPARE(closedIncidents(*fold(events), {}).size(), 0);
    events += tableAt(30'000, {});
    QCOMPARE(incidentsOf(*fold(events)).size(), 0);
    QCOMPARE(closedIncidents(*fold(events), {}).size(), 1);
  }

  void briefOutage_isListedOnlyAsCauseOfOtherAlarms() {
    QList<PlantEvent> events = withoutGamma();
    events += heardAt(3'000, SitesChange{3, {{1, 1}, {2, 1}, {3, 2}}, {}});
    events += heardAt(3'001, view(5, {QStringLiteral("1.1/1"), QStringLiteral("2.1/1"),
                                      QStringLiteral("3.2/1")}));
    QVERIFY(incidentsOf(*fold(events)).isEmpty());
    const PlantAlarm members =
        alarm("service.emulsion.members", "emulsion", "has 1 of 2 members", 1'100);
    events += tableAt(4'000, {over(members, 3'100)});
    const QList<Incident> incidents = incidentsOf(*fold(events));
    QCOMPARE(incidents.size(), 2);
    QCOMPARE(incidentHeadline(incidents.first(), Zone::kUtc, kStartMs + 9'000),
             QStringLiteral("gamma was down, 14:00:01 UTC, for 2 s · emulsion had 1 of 2 members "
                            "(below its minimum)"));
  }

  void alarmsAtOneStation_areGroupedUnderEarliest() {
    const QList<Incident> incidents = incidentsOf(*fold(
        healthy() + QList<PlantEvent>{tableAt(
                        3'000, {alarm("station.TRK1.obstacle", "TRK1", "keeps A-1 waiting", 2'000),
                                alarm("station.TRK1.4", "TRK1", "it is hot", 1'000),
                                alarm("station.MET1.4", "MET1", "it is cold", 500)})}));
    QCOMPARE(incidents.size(), 3);
    const Incident* first = incidentOf(incidents, QStringLiteral("station.TRK1.4"));
    QCOMPARE(first->consequences, 1);
    QCOMPARE(first->unacknowledged, 2);
    QVERIFY(incidentOf(incidents, QStringLiteral("station.MET1.4"))->cause.isEmpty());
  }

  void manualHold_isSuppressed() {
    const QList<PlantAlarm> lots = {
        alarm("lot.A-1.held", "A-1", "is held: waits for the lab"),
        alarm("lot.A-2.held", "A-2", "is held: queue time from step 1 to step 2 exceeded"),
        alarm("lot.A-3.held", "A-3", "is held: lab; order 7 at TRK1: it does not answer"),
        alarm("lot.A-4.held", "A-4", "is held: job 8 at TRK1: not responding")};
    const QList<Incident> incidents =
        incidentsOf(*fold(healthy() + QList<PlantEvent>{tableAt(10, lots)}));
    QCOMPARE(countIn(incidents, IncidentScope::kOpen), 3);
    QCOMPARE(countIn(incidents, IncidentScope::kSuppressed), 1);
    QCOMPARE(incidents.last().about, QStringLiteral("A-1"));
  }

  void flood_groupsOnlyAlarmsOfOneKind() {
    QList<PlantAlarm> alarms;
    for (const char* name :
         {"plant.pm.ETC1", "chart.cd.violation", "plant.resist.R", "site.1.archive", "crane.1",
          "crane.2", "crane.3", "plant.recipe.a", "plant.recipe.b", "plant.recipe.c"}) {
      alarms += alarm(name, "x", "needs attention");
    }
    alarms += alarm("station.ETC7.1", "ETC7", "endpoint not detected");
    alarms += alarm("station.ETC8.1", "ETC8", "endpoint not detected");
    alarms += alarm("station.CVD1.1", "CVD1", "tube overtemperature");
    alarms += alarm("lot.A.held", "A", "is held: queue time from step 1 to step 2 exceeded");
    alarms += alarm("lot.B.held", "B", "is held: width 51 nm is not within 40 to 50");
    alarms += alarm("lot.C.held", "C", "is held: job 8 at TRK1: not responding");
    const PlantStatePtr state = fold(healthy() << tableAt(10, alarms));
    QVERIFY(state->alarmFlood.sinceMs != 0);
    QStringList grouped;
    for (const Incident& one : incidentsOf(*state)) {
      if (!one.cause.isEmpty()) grouped += one.alarm;
    }
    QCOMPARE(grouped.join(u' '), QStringLiteral("plant.recipe.b plant.recipe.c"));
  }

  void lostHostAdvice_followsTheCause_notItsWording() {
    QList<PlantEvent> events = withoutGamma();
    PastDepartures past{
        {{3, 1, 2, QStringLiteral("site 1: connection refused"), QStringLiteral("left")}}};
    const PlantStatePtr state = fold(events << heardAt(1'002, past));
    const QList<Incident> incidents = incidentsOf(*state);
    QVERIFY(adviceFor(*state, incidents.first()).sentences.first().contains(u"was shut down"));
  }

  void facts_surviveARecording() {
    PlantAlarm held = alarm("lot.L.held", "L", "is held: drift");
    held.facts = {"lot-held",
                  "charts",
                  "MET1",
                  {"L"},
                  {{2, "chart"}, {1, "user"}},
                  {"lots release-hold", {{"lot", "L"}, {"hold", "2"}}}};
    QString error;
    const PlantEvent read = parseLine(toLine(tableAt(10, {held})), error);
    QVERIFY(std::get<AlarmTable>(read.body).alarms.first().facts == held.facts);
  }

  void everyKind_isDocumented() {
    const QString alarms = contents("docs/reference/alarms.md");
    for (const catalog::AlarmKindInfo& kind : catalog::alarm_kinds()) {
      QVERIFY2(alarms.contains(QStringLiteral("| `%1` |").arg(toQString(kind.name))),
               std::string(kind.name).c_str());
    }
    const QString lots = contents("docs/rules/lots.md");
    for (const std::string_view kind : catalog::kHoldKindNames) {
      QVERIFY2(lots.contains(QStringLiteral("| `%1` |").arg(toQString(kind))),
               std::string(kind).c_str());
    }
  }

  void hiddenAlarms_areListedSeparately_andCountsAddUp() {
    PlantAlarm shelved = alarm("station.TRK1.4", "TRK1", "it is hot");
    shelved.state = PlantAlarmState::kShelved;
    Figures figures;
    StationState station;
    station.name = QStringLiteral("MET1");
    station.state = QStringLiteral("scheduled-down");
    figures.stations = {station};
    const QList<PlantAlarm> all = {shelved, alarm("station.MET1.4", "MET1", "it is cold"),
                                   alarm("lot.A-1.held", "A-1", "is held: lab"),
                                   over(alarm("plant.lots", "plant", "has 9 lots"), 5)};
    const QList<Incident> incidents =
        incidentsOf(*fold(healthy() + QList<PlantEvent>{heardAt(9, figures), tableAt(10, all)}));
    QCOMPARE(countIn(incidents, IncidentScope::kOpen), 1);
    QCOMPARE(countIn(incidents, IncidentScope::kSuppressed), 3);
    QCOMPARE(incidents.size(), 4);
  }

  void everyAlarmKind_hasSpecificAdvice() {
    const QStringList names = alarmNames();
    QVERIFY2(names.size() >= 25, qPrintable(names.join(QLatin1Char(' '))));
    const PlantStatePtr state = fold(healthy());
    QSet<int> kinds;
    for (const QString& name : names) {
      const Incident incident = incidentFor(name);
      const Advice advice = adviceFor(*state, incident);
      QVERIFY2(advice.isKnown && !advice.sentences.isEmpty(), qPrintable(name));
      for (const AdvisedAction& act : advice.acts) {  // Each action needs a button on the screen.
        const auto command = act.draft ? std::optional(act.draft->action) : std::nullopt;
        QCOMPARE(findAdvisedAction(advice, command).text, act.text);
        QVERIFY(!command ||
                std::ranges::find(kAdvisedCommands, *command) != kAdvisedCommands.end());
      }
      for (const QString& sentence : advice.sentences) {
        QVERIFY2(!sentence.contains(QStringLiteral("cohort ")), qPrintable(sentence));
      }
      kinds.insert(int(incident.subject.kind));
    }
    // Expect every kind except kUnknown and the two kinds that have no corresponding alarm.
    QCOMPARE(kinds.size(), int(AlarmKind::kMemberFailed) - 1);
    const Incident other = incidentFor(QStringLiteral("crane.7.stuck"));
    QVERIFY(!adviceFor(*state, other).isKnown);
  }

  void advice_followsTheState_notTheAlarm() {
    QList<PlantEvent> events = withoutGamma() + QList<PlantEvent>{tableAt(12'000, {gammaLost()})};
    const auto advised = [&events](const char* id) {
      const PlantStatePtr state = fold(events);
      const QList<Incident> incidents = incidentsOf(*state);
      return adviceFor(*state, *incidentOf(incidents, QLatin1String(id))).sentences.first();
    };
    QVERIFY(advised("host 3").startsWith(QStringLiteral("Check the power")));
    events += heardAt(20'000, SitesChange{3, {{1, 1}, {2, 1}, {3, 2}}, {}});
    QVERIFY(advised("host 3").startsWith(QStringLiteral("Cleared. Review and acknowledge")));
    events += heardAt(20'001, view(5, {QStringLiteral("1.1/1"), QStringLiteral("2.1/1"),
                                       QStringLiteral("3.2/1")}));
    events +=
        tableAt(20'002, {alarm("service.emulsion.members", "emulsion", "has 1 of 2 members")});
    QVERIFY(
        advised("service emulsion").startsWith(QStringLiteral("All members are running again")));
  }

  void advice_offersServiceStart_orExplainsWhyNot() {
    const PlantStatePtr state = fold(withoutGamma());
    const Incident incident = incidentFor(QStringLiteral("service.emulsion.members"));
    const AdvisedAction act = adviceFor(*state, incident).acts.first();
    QCOMPARE(act.text, QStringLiteral("Start emulsion on gamma…"));
    QCOMPARE(act.draft->site, 3);
    QCOMPARE(act.refused, QStringLiteral("gamma has been down since 14:00:01 UTC."));
    QVERIFY(
        startRefused(*state, QStringLiteral("emulsion"), 1).contains(QStringLiteral("running")));
  }

  void hostInMaintenance_refusesStart() {
    PlantState state = *fold(healthy() << heardAt(9, view(4, {QStringLiteral("1.1/1")})));
    HostReport beta;
    beta.site = 2;
    beta.absence.sinceMs = kStartMs;
    state.hosts.hosts = {beta};
    const Incident incident = incidentFor(QStringLiteral("service.emulsion.members"));
    QCOMPARE(adviceFor(state, incident).acts.first().draft->site, 3);
    QCOMPARE(startRefused(state, QStringLiteral("emulsion"), 2),
             QStringLiteral("beta is out for maintenance. Return it to service first."));
  }

  void evidence_listsRelevantSensorsFirst() {
    PlantState state;
    for (int at = 0; at < 30; ++at) {
      SensorInfo sensor;
      sensor.station = at < 15 ? QStringLiteral("TRK1") : QStringLiteral("MET1");
      sensor.name = QStringLiteral("%1.%2").arg(sensor.station).arg(at);
      sensor.high = 10;
      sensor.newest = {1, at == 14 ? 11.0 : 5.0};
      state.sensors.append(sensor);
    }
    EvidenceSubject subject;
    subject.stations = {QStringLiteral("TRK1"), QStringLiteral("MET1")};
    subject.sensors = {QStringLiteral("MET1.29")};
    const QList<SensorInfo> chosen = sensorsOf(state, subject);
    QCOMPARE(chosen.size(), kEvidenceSensors);
    QCOMPARE(chosen.at(0).name, QStringLiteral("MET1.29"));
    QCOMPARE(chosen.at(1).name, QStringLiteral("TRK1.14"));
    QVERIFY(chosen.at(2).station != chosen.at(3).station);
  }

  void floodReportedByService_isShown() {
    AlarmTable table;
    table.known = table.flood = true;
    QVERIFY(fold(healthy() + QList<PlantEvent>{heardAt(10, table)})->alarmFlood.sinceMs != 0);
  }

  void flood_beginsAboveTen_andEndsBelowFive() {
    QList<PlantAlarm> alarms;
    QList<PlantEvent> events = healthy();
    for (int at = 0; at < 11; ++at) {
      const QByteArray name = "station.S" + QByteArray::number(at) + ".silent";
      alarms += alarm(name, "S", "does not answer", at * 60'000 / 2);
      events += tableAt(at * 60'000 / 2 + 1, alarms);
      QCOMPARE(fold(events)->alarmFlood.sinceMs != 0, at == 10);
    }
    const QList<Incident> incidents = incidentsOf(*fold(events));
    QCOMPARE(incidents.size(), 11);
    QCOMPARE(incidents.first().consequences, 10);  // Similar alarms are grouped.
    QCOMPARE(incidentRows(incidents, IncidentScope::kOpen, {}, false).size(), 1);
    // By 13:01, the alarms raised from 0:00 to 3:00 are outside the time window, which leaves four
    // alarms.
    events += tableAt(12 * 60'000 + 59'000, alarms);
    QVERIFY(fold(events)->alarmFlood.sinceMs != 0);
    events += tableAt(13 * 60'000 + 1, alarms);
    QCOMPARE(fold(events)->alarmFlood.sinceMs, 0);
  }

  void closedAlarm_keepsAcknowledgement() {
    PlantAlarm hot = alarm("station.TRK1.4", "TRK1", "it is hot");
    QList<PlantEvent> events = healthy();
    events += tableAt(10, {hot});
    hot.state = PlantAlarmState::kAcknowledged;
    hot.acknowledgedBy = QStringLiteral("anna");
    events += tableAt(5'000, {hot});
    events += tableAt(9'000, {});
    const QList<Incident> earlier = closedIncidents(*fold(events), {hot});
    QCOMPARE(earlier.size(), 1);
    QCOMPARE(handledByText(earlier.first(), Zone::kUtc), QStringLiteral("anna, 14:00:05 UTC"));
    QCOMPARE(earlier.first().clearedMs, kStartMs + 9'000);
    QCOMPARE(incidentSentence(earlier.first()), QStringLiteral("TRK1 reported: it is hot"));
  }

  void closedIncidents_areGroupedByCause() {
    QList<PlantEvent> events = withoutGamma();
    const PlantAlarm clock = alarm("site.3.clock", "site 3", "has no source", 12'000);
    events += tableAt(12'100, {gammaLost(), clock});
    events += heardAt(20'000, SitesChange{3, {{1, 1}, {2, 1}, {3, 2}}, {}});
    events += heardAt(20'001, view(5, {QStringLiteral("1.1/1"), QStringLiteral("2.1/1"),
                                       QStringLiteral("3.2/1")}));
    events += tableAt(30'000, {});
    const PlantAlarm longAgo = alarm("site.3.clock", "site 3", "has no source", -900'000);
    const QList<Incident> earlier = closedIncidents(*fold(events), {over(longAgo, -800'000)});
    QCOMPARE(earlier.size(), 3);
    QCOMPARE(earlier.at(0).sinceMs, kStartMs + 1'000);
    QCOMPARE(earlier.at(1).cause, earlier.at(0).id);
    QVERIFY(earlier.at(2).cause.isEmpty());
    QCOMPARE(incidentRows(earlier, IncidentScope::kEarlier, {}, false).size(), 2);
  }

  void recordedAlarms_includeAcknowledgingUser() {
    const auto entry = [](std::int64_t second, const char* subject, cohort::client::Message body) {
      recorder::Entry one;
      one.at = cohort::WallTime{second * 1'000'000'000};
      one.subject = subject;
      one.body = std::move(body);
      return one;
    };
    using cohort::client::Message;
    cohort::services::alarms::AlarmRow row{"plant.lots", "plant", "has 9 lots", 2, "returned"};
    row.raised = cohort::WallTime{1'000'000'000};
    row.cleared = cohort::WallTime{4'000'000'000};
    const Message gone = Message().set("alarm", "plant.lots").set("state", "gone");
    const char* const changed = cohort::services::news::kAlarmChanged;
    const Message seen = Message()
                             .set("command", "acknowledge")
                             .set("ok", true)
                             .set("alarm", "plant.lots")
                             .set("who", "anna");
    const PastAlarms past = pastAlarmsFrom(
        {entry(4, changed, Message().set("alarms", Message::List{cohort::wire::to_message(row)})),
         entry(6, changed, Message().set("alarms", Message::List{gone}))},
        {entry(6, cohort::services::news::kCommandDone, seen)});
    QCOMPARE(past.over.size(), 1);
    QCOMPARE(past.over.first().acknowledgedBy, QStringLiteral("anna"));
    QCOMPARE(past.over.first().acknowledgedMs, 6'000);
    QCOMPARE(past.over.first().clearedMs, 4'000);
    QCOMPARE(past.raises.size(), 1);

    // A recurrence closes the previous occurrence, which was never acknowledged.
    const Message first = cohort::wire::to_message(row);
    row.raised = cohort::WallTime{5'000'000'000};
    const Message::List changes{first, cohort::wire::to_message(row), gone};
    const PastAlarms repeated =
        pastAlarmsFrom({entry(6, changed, Message().set("alarms", changes))},
                       {entry(6, cohort::services::news::kCommandDone, seen)});
    QCOMPARE(repeated.over.size(), 2);
    QCOMPARE(repeated.over.first().acknowledgedBy, QString());
  }

  void acknowledge_appliesToDisplayedState() {
    const PlantStatePtr state =
        fold(withoutGamma() +
             QList<PlantEvent>{tableAt(
                 11'100, {gammaLost(), alarm("site.3.clock", "site 3", "has no source", 12'000)})});
    const QList<Incident> incidents = incidentsOf(*state);
    const QStringList first = {incidents.first().id};
    QCOMPARE(acknowledgements(*state, incidents, first, false).size(), 2);
    const QList<CommandDraft> alone = acknowledgements(*state, incidents, first, true);
    QCOMPARE(alone.size(), 1);
    QCOMPARE(alone.first().seen, QStringLiteral("site.3.lost"));
  }
};

QTEST_GUILESS_MAIN(TstConsoleIncidents)
#include "tst_console_incidents.moc"
