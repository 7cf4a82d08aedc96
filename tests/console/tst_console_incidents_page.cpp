// Goal: the Incidents screen and the alarm strip show the root cause and keep a stable layout, even
// with thousands of alarms. User actions apply to the displayed state.
// Method: send events to the real window.
#include <QFile>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QSignalSpy>
#include <QTabBar>
#include <QTest>

#include "console/bridge/recording/recorded_source.h"
#include "console/models/feed/recording.h"
#include "console/models/incidents/incident_text.h"
#include "console/models/shell/screen_notes.h"
#include "console/pages/common/data_table.h"
#include "console/pages/incidents/alarm_strip.h"
#include "console/pages/incidents/incidents_page.h"
#include "console/pages/style/theme.h"
#include "console/window_fixture.h"
#include "console/workloads.h"
#include "program/paths.h"

using namespace cohort::console;
using namespace cohort::console::fixture;

namespace {

struct IncidentsBench : Bench {
  IncidentsBench() {
    window.resize(1920, 1080);
    window.goTo(QStringLiteral("incidents"));
    page = qobject_cast<IncidentsPage*>(window.page(QStringLiteral("incidents")));
    strip = window.findChild<AlarmStrip*>();
    for (auto* one : page->findChildren<DataTable*>()) {
      if (one->accessibleName() == QStringLiteral("Incidents")) list = one;
    }
  }
  QPushButton* button(const QWidget* parent, const char* begin) const {
    for (auto* one : parent->findChildren<QPushButton*>()) {
      if (one->text().startsWith(QLatin1String(begin))) return one;
    }
    return nullptr;
  }
  void loseGamma() {
    window.apply(
        {heardAt(1'000, view(4, {QStringLiteral("1.1/1"), QStringLiteral("2.1/1")},
                             {{QStringLiteral("3.1/1"), Departure::kSiteFailed}})),
         heardAt(1'001, SitesChange{2, {{1, 1}, {2, 1}}, {{3, QStringLiteral("silent")}}})});
  }
  IncidentsPage* page = nullptr;
  AlarmStrip* strip = nullptr;
  DataTable* list = nullptr;
};

/// Returns all visible text on the screen, excluding tooltips.
QStringList textsOn(const QWidget& screen) {
  QStringList texts;
  for (const auto* label : screen.findChildren<QLabel*>()) {
    if (label->isVisible()) texts += label->text();
  }
  for (const auto* button : screen.findChildren<QAbstractButton*>()) {
    if (button->isVisible()) texts += button->text();
  }
  for (const auto* view : screen.findChildren<QTableView*>()) {
    if (!view->isVisible()) continue;
    for (int row = 0; row < view->model()->rowCount(); ++row) {
      QStringList cells;
      for (int column = 0; column < view->model()->columnCount(); ++column) {
        cells += view->model()->index(row, column).data().toString();
      }
      const bool isNameAndValue = cells.size() == 2;
      texts += isNameAndValue ? QStringList{cells.join(QLatin1Char(' '))} : cells;
    }
  }
  return texts;
}

/// Returns the visible text, including the fields of each recent posting.
QStringList textsWithDetails(const MainWindow& window) {
  constexpr int kPostings = 300;
  QStringList texts = textsOn(window);
  if (window.currentScreen() != u"news") return texts;
  const QList<DataTable*> tables = window.page(window.currentScreen())->findChildren<DataTable*>();
  DataTable& postings = *tables.at(1);
  QTest::keyClick(&postings, Qt::Key_Up);
  const int rows = postings.model()->rowCount();
  for (int row = std::max(0, rows - kPostings); row < rows; ++row) {
    postings.setCurrentIndex(postings.model()->index(row, 0));
    const QAbstractItemModel& fields = *tables.at(2)->model();
    for (int field = 0; field < fields.rowCount(); ++field) {
      texts += fields.index(field, 0).data().toString() + QLatin1Char(' ') +
               fields.index(field, 1).data().toString();
    }
  }
  return texts;
}

struct BannerRow {
  const char* kind;
  const char* alarm;
  bool isShownDuringPm = true;  ///< True if the banner shows the alarm while ETC1 is in PM.
};

/// One alarm of every kind. Wherever an alarm can name a station, it names ETC1.
constexpr BannerRow kBannerRows[] = {
    {"host-lost", "site.1.lost"},
    {"disk-filling", "site.1.disk"},
    {"disk-low", "site.1.disk-short"},
    {"sensor-store", "site.1.sensors"},
    {"record-retention", "site.1.retention-record"},
    {"history-retention", "site.1.retention-readings"},
    {"audit-trail", "site.1.audit"},
    {"lot-archive", "site.1.archive"},
    {"backup-failed", "site.1.backup"},
    {"certificate", "site.1.certificate-site"},
    {"no-time-source", "site.1.clock"},
    {"news-dropped", "site.1.news"},
    {"clock-suspect", "site.1.clock-suspects ETC1"},
    {"network-path", "site.1.path-1-to-2"},
    {"member-hung", "site.1.hung-news"},
    {"too-few-members", "service.ETC1.members"},
    {"restart-abandoned", "service.ETC1.restart-1"},
    {"station-silent", "station.ETC1.silent", false},
    {"station-obstacle", "station.ETC1.obstacle"},
    {"station-messages", "station.ETC1.messages", false},
    {"station-profile", "station.ETC1.profile"},
    {"station-readings", "station.ETC1.readings", false},
    {"station-alarm", "station.ETC1.4", false},
    {"sensor-limit", "sensor.ETC1.flow.high", false},
    {"sensor-capacity", "sensors.capacity"},
    {"device-silent", "device.ETC1.silent"},
    {"lot-held", "lot.L1.held"},
    {"queue-time", "lot.L1.queue-1-2"},
    {"chart-violation", "chart.ETC1.violation"},
    {"chart-hold-failed", "chart.ETC1.hold-failed"},
    {"chart-stalled", "chart.ETC1.stalled"},
    {"lot-limit", "plant.lots"},
    {"plant-file", "plant.file"},
    {"outage-unknown", "plant.clock"},
    {"forced-recovery", "plant.log"},
    {"plant-paused", "plant.paused"},
    {"restored", "plant.restored"},
    {"lost-period", "plant.lost-period-1"},
    {"clock-behind", "plant.clock-behind"},
    {"job-stalled", "plant.stalled.ETC1"},
    {"jobs-unverified", "plant.unverified.ETC1"},
    {"stocker-inventory", "plant.inventory.ETC1"},
    {"pm-sign-off", "plant.pm-sign-off.ETC1"},
    {"blocked-by-pm", "plant.pm.ETC1"},
    {"blocked-by-station", "plant.station.ETC1"},
    {"blocked-by-vehicle", "plant.vehicle.ETC1"},
    {"blocked-by-stocker", "plant.full-stocker.ETC1"},
    {"blocked-by-ports", "plant.ports.ETC1"},
    {"blocked-by-dedication", "plant.dedication.ETC1"},
    {"blocked-by-qualification", "plant.qualification.ETC1"},
    {"blocked-by-recipe", "plant.recipe.ETC1"},
    {"blocked-by-reticle", "plant.reticle.ETC1"},
    {"blocked-by-resist", "plant.resist.ETC1"},
    {"long-wait", "plant.long-wait.ETC1"},
    {"blocked-by-chart", "plant.chart.ETC1"},
    {"forwarding-rejected", "forwarding.ETC1.rejected"},
    {"forwarding-failed", "forwarding.ETC1"},
    {"notification-failed", "notification.ETC1"},
    {"forwarding-degraded", "forwarding.ETC1.degraded"},
    {"mqtt-failed", "mqtt.broker"},
    {"mqtt-rejected", "mqtt.rejected"},
    {"alarms-full", "alarms.full"},
    {"news-skipped", "alarms.news"},
};

PlantAlarm activeAlarm(const char* name) {
  PlantAlarm alarm;
  alarm.name = QString::fromLatin1(name);
  alarm.source = QStringLiteral("ETC1");
  alarm.text = QStringLiteral("is held: CD is not within spec");
  alarm.raisedMs = kStartMs;
  alarm.facts = catalog::alarm_facts_of(name);
  return alarm;
}

/// Makes `alarms` the only alarms, and returns true if the banner asks for attention.
bool isOnBanner(IncidentsBench& bench, const QList<PlantAlarm>& alarms, const char* stationState) {
  Figures figures;
  figures.stations.resize(1);
  figures.stations[0].name = QStringLiteral("ETC1");
  figures.stations[0].state = QString::fromLatin1(stationState);
  bench.window.apply({heardAt(10, figures), heardAt(11, AlarmTable{true, false, alarms})});
  return !bench.strip->spokenText().startsWith(u"Nothing needs attention");
}

}  // namespace

class TstConsoleIncidentsPage : public QObject {
  Q_OBJECT

 private slots:
  void initTestCase() { applyTheme(*qApp, false); }

  void banner_showsEveryKindOfAlarm_exceptThoseThatAPmCauses() {
    IncidentsBench bench;
    QVERIFY(!isOnBanner(bench, {}, "standby"));
    for (const catalog::AlarmKindInfo& kind : catalog::alarm_kinds()) {
      const auto* const row = std::ranges::find(kBannerRows, kind.name, &BannerRow::kind);
      QVERIFY2(row != std::end(kBannerRows), ("add a row for " + std::string(kind.name)).c_str());
      PlantAlarm alarm = activeAlarm(row->alarm);
      QCOMPARE(alarm.facts.kind, row->kind);
      for (const bool isReleased : {false, true}) {
        if (isReleased) alarm.facts = {};
        QVERIFY2(isOnBanner(bench, {alarm}, "standby"), row->alarm);
        QVERIFY2(isOnBanner(bench, {alarm}, "scheduled-down") == row->isShownDuringPm, row->alarm);
      }
    }
  }

  void banner_showsUnknownKinds() {
    IncidentsBench bench;
    QVERIFY(isOnBanner(bench, {activeAlarm("crane.ETC1.stuck")}, "scheduled-down"));
    PlantAlarm later = activeAlarm("station.ETC1.leak");
    later.facts.kind = "gas-leak";
    QVERIFY(isOnBanner(bench, {later}, "scheduled-down"));
  }

  void banner_showsEveryKindOfHold_exceptAUsers() {
    const std::map<std::string_view, bool> isShown{
        {"user", false},           {"chart", true},           {"out-of-spec", true},
        {"missing-values", true},  {"rework-limit", true},    {"queue-time", true},
        {"outcome-unknown", true}, {"suspect-wafers", true},  {"resist-expired", true},
        {"lot-name", true},        {"recipe-mismatch", true}, {"records-lost", true},
        {"result-owed", true},     {"late-entry", true},      {"wafer-results", true},
        {"correction", true},      {"recall", false}};
    IncidentsBench bench;
    for (std::size_t number = 0; number < catalog::kHoldKindNames.size(); ++number) {
      const auto kind = catalog::HoldKind(number);
      const std::string name(name_of(kind));
      QVERIFY2(isShown.contains(name), ("add a row for " + name).c_str());
      PlantAlarm held = activeAlarm("lot.L1.held");
      held.facts.origin = origin_of(kind);
      held.facts.station = "ETC1";
      held.facts.holds = {{1, name}};
      for (const char* text : {"is held: CD is not within spec", "is held: waiting for the lab"}) {
        held.text = QString::fromLatin1(text);
        QVERIFY2(isOnBanner(bench, {held}, "scheduled-down") == isShown.at(name), name.c_str());
      }
    }
  }

  void recommendedCommand_isOfferedAsAButton() {
    const std::vector<std::pair<const char*, catalog::Recommendation>> rows{
        {"Sign off PM", {"stations complete-pm", {{"station", "ETC1"}, {"plan", "clean"}}}},
        {"Return to production", {"stations set", {{"station", "ETC1"}, {"state", "standby"}}}},
        {"Log down", {"stations set", {{"station", "ETC1"}, {"state", "unscheduled-down"}}}},
        {"Release hold", {"lots release-hold", {{"lot", "L1"}, {"hold", "2"}}}},
        {"Resolve lot", {"lots resolve", {{"lot", "L1"}}}}};
    for (const auto& [label, recommended] : rows) {
      IncidentsBench bench;
      PlantAlarm alarm = activeAlarm("plant.ports.ETC1");
      alarm.facts.recommended = recommended;
      QVERIFY(isOnBanner(bench, {alarm}, "scheduled-down"));
      bench.window.goTo(QStringLiteral("incidents"), alarm.name);
      catalog::Arguments sent;
      bench.page->disconnect(&bench.window);
      connect(bench.page, &Page::commandWanted, this, [&sent](const CommandDraft& draft) {
        sent = argumentsOf(draft);
        for (const auto& [name, value] : commandOf(draft.action).presets) sent.emplace(name, value);
      });
      QPushButton* const button = bench.button(bench.page, label);
      QVERIFY2(button != nullptr && button->isVisible() && button->isEnabled(), label);
      button->click();
      QVERIFY2(sent == recommended.arguments, label);
    }
  }

  void banner_namesTheConsolesAction_insteadOfACommandLine() {
    IncidentsBench bench;
    const auto bannerFor = [&bench](const PlantAlarm& alarm) {
      isOnBanner(bench, {alarm}, "standby");
      return bench.strip->spokenText();
    };
    PlantAlarm held = activeAlarm("lot.L1.held");
    held.text = QStringLiteral("is held: job 7 at ETC1: aborted; run: cohort lots resolve L1");
    held.facts.station = "ETC1";
    held.facts.holds = {{1, "outcome-unknown"}};
    held.facts.recommended = {"lots resolve", {{"lot", "L1"}}};
    QVERIFY(bannerFor(held).contains(u"is held: job with an unknown outcome (ETC1), "));
    QVERIFY(bannerFor(held).endsWith(u"Action: Resolve lot L1"));
    // The kind decides, not the wording.
    held.facts.holds = {{1, "out-of-spec"}};
    QVERIFY(bannerFor(held).contains(held.text) && !bannerFor(held).contains(u"Action"));
    for (const BannerRow& row : kBannerRows) {
      if (!std::string_view(row.kind).starts_with("blocked-by")) continue;
      PlantAlarm alarm = activeAlarm(row.alarm);
      alarm.text = QStringLiteral("blocks lots; run: cohort stations set ETC1 standby");
      alarm.facts.lots = {"L1"};
      QVERIFY2(bannerFor(alarm).startsWith(u"ETC1 is blocking lots (L1): "), row.kind);
    }
  }

  void lotsBlockedByAPm_areAConsequenceOfItsSignOff() {
    IncidentsBench bench;
    QVERIFY(isOnBanner(bench, {activeAlarm("plant.pm.ETC1"), activeAlarm("plant.pm-sign-off.ETC1")},
                       "scheduled-down"));
    QCOMPARE(bench.list->model()->rowCount(), 1);
  }

  void strip_showsRootCause_andLinksToIt() {
    IncidentsBench bench;
    QCOMPARE(bench.strip->spokenText(), QStringLiteral("Nothing needs attention."));
    const QPoint place = bench.button(bench.strip, "Acknowledge")->mapToGlobal(QPoint());
    bench.now = kStartMs + 12'000;
    bench.loseGamma();
    QVERIFY(
        bench.strip->spokenText().startsWith(QStringLiteral("gamma is down, 14:00:01 UTC, 11 s")));
    QCoreApplication::processEvents();
    QCOMPARE(bench.button(bench.strip, "Acknowledge")->mapToGlobal(QPoint()), place);
    bench.window.goTo(QStringLiteral("overview"));
    bench.now += 1'000;
    QTest::mouseClick(bench.button(bench.strip, "Show"), Qt::LeftButton);
    QCOMPARE(bench.window.currentScreen(), QStringLiteral("incidents"));
    QCOMPARE(bench.list->currentId(), QStringLiteral("host 3"));
  }

  void rootCause_expandsByKeyAndClick() {
    IncidentsBench bench;
    bench.loseGamma();
    QCOMPARE(bench.list->model()->rowCount(), 1);
    QTest::keyClick(bench.list, Qt::Key_Right);
    QCOMPARE(bench.list->model()->rowCount(), 2);
    QCOMPARE(bench.list->currentId(), QStringLiteral("host 3"));
    QTest::keyClick(bench.list, Qt::Key_Left);
    QCOMPARE(bench.list->model()->rowCount(), 1);
    const QRect cell = bench.list->visualRect(bench.list->model()->index(0, kFoldColumn));
    QTest::mouseClick(bench.list->viewport(), Qt::LeftButton, {}, cell.center());
    QCOMPARE(bench.list->model()->rowCount(), 2);
  }

  void impact_isElidedOnlyWhenRowIsFull() {
    constexpr int kWhatColumn = 3;
    constexpr int kMeaningColumn = 4;
    IncidentsBench bench;
    bench.loseGamma();
    QTest::keyClick(bench.list, Qt::Key_Right);
    const auto freeIn = [&bench](int column) {
      const QModelIndex cell = bench.list->model()->index(0, column);
      return bench.list->columnWidth(column) -
             bench.list->itemDelegate()->sizeHint({}, cell).width();
    };
    int cuts = 0;
    for (int width = 1'200; width > 500; width -= 20) {
      bench.list->setFixedWidth(width);
      if (freeIn(kMeaningColumn) >= 0) continue;
      ++cuts;
      QCOMPARE_LE(freeIn(kWhatColumn), 0);
    }
    QCOMPARE_GT(cuts, 0);
  }

  void advisedAction_requiresConfirmation() {
    IncidentsBench bench;
    bench.window.apply({heardAt(10, manyAlarms(1, 1))});
    QPushButton* down = bench.button(bench.page, "Log down");
    QVERIFY(down != nullptr && down->isEnabled());
    QVERIFY(down->toolTip().contains(QStringLiteral("ST0")));
    QVERIFY(!bench.button(bench.page, "Release hold")->isVisible());
    bench.now += 1'000;
    QSignalSpy spy(bench.page, &Page::commandWanted);
    QTest::mouseClick(down, Qt::LeftButton);
    QCOMPARE(spy.size(), 1);
    QCOMPARE(spy.first().first().value<CommandDraft>().target, QStringLiteral("ST0"));
  }

  void stripChangeDuringClick_neverAcknowledgesNewAlarm() {
    IncidentsBench bench;
    bench.window.apply({heardAt(10, manyAlarms(1, 1))});
    bench.now += 1'000;
    QPushButton* button = bench.button(bench.strip, "Acknowledge");
    QTest::mousePress(button, Qt::LeftButton);
    bench.loseGamma();  // A more urgent incident replaces the displayed incident during the click.
    QTest::mouseRelease(button, Qt::LeftButton);
    for (const CommandDraft& draft : std::as_const(bench.source.submitted)) {
      QCOMPARE(draft.target, QStringLiteral("station.ST0.4"));
    }
  }

  void selection_followsIncident() {
    IncidentsBench bench;
    bench.window.apply({heardAt(10, manyAlarms(9, 0))});
    QVERIFY(bench.list->selectId(QStringLiteral("station.ST5.4")));
    bench.loseGamma();
    bench.now += 2'000;
    bench.window.tick();
    QCOMPARE(bench.list->currentId(), QStringLiteral("station.ST5.4"));
  }

  void buttonsAndTabs_keepTheirPositions() {
    IncidentsBench bench;
    const auto places = [&bench] {
      QMap<QString, QRect> all;
      for (const char* name : {"Acknowledge", "Shelve", "Unshelve", "Show related"}) {
        all[QLatin1String(name)] = bench.button(bench.page, name)->geometry();
      }
      const auto* tabs = bench.page->findChild<QTabBar*>();
      all[QStringLiteral("last tab")] = tabs->tabRect(tabs->count() - 1);
      return all;
    };
    const auto before = places();
    bench.window.apply({heardAt(10, manyAlarms(3'000, 0))});
    bench.list->selectAll();
    bench.loseGamma();
    QTest::qWait(0);
    QCOMPARE(places(), before);
  }

  void tabAndSidebar_showSameUnacknowledgedCount() {
    Incident cause;
    cause.id = QStringLiteral("host 3");
    cause.state = IncidentState::kAcknowledged;
    cause.unacknowledged = 1;
    Incident consequences;
    consequences.cause = cause.id;
    consequences.unacknowledged = 1;
    QCOMPARE(countUnacknowledged({cause, consequences}), 1);
    QCOMPARE(screenNotes({}, {cause, consequences}, Zone::kUtc).value(QStringLiteral("incidents")),
             QStringLiteral("1 unacked"));
  }

  void hostsHaveNames_onEveryScreen() {
    QFile file(QString::fromUtf8(cohort::tests::source_path("console/demo/three-sites.jsonl")));
    QVERIFY(file.open(QIODevice::ReadOnly));
    QString wrong;
    RecordedSource source(parseRecording(file.readAll(), wrong));
    Preferences preferences(false);
    MainWindow window(&source, &preferences, true, [&source] { return source.nowMs(); });
    window.resize(1920, 1080);
    window.show();
    static const QRegularExpression kOurs(
        QStringLiteral("(site|group|pid|order|key|(?<!\\.)[Vv]iew) \\d+\\b|\\b\\d+\\.\\d+/\\d+"));
    QStringList found;
    for (const char* const mark : {"calm", "live", "blocked", "offline"}) {
      QVERIFY(source.playTo(QString::fromLatin1(mark)));
      for (const QString& screen : window.screens()) {
        window.goTo(screen);
        for (const QString& text : textsWithDetails(window)) {
          if (text.contains(kOurs)) found += screen + QStringLiteral(": ") + text;
        }
      }
    }
    found.removeDuplicates();
    QVERIFY2(found.isEmpty(), qPrintable(found.mid(0, 12).join(QLatin1Char('\n'))));
  }

  void threeThousandChangingAlarms_preserveFilterAndSelection() {
    IncidentsBench bench;
    bench.window.apply({heardAt(10, manyAlarms(3'000, 0))});
    auto* filter = bench.page->findChild<QLineEdit*>();
    QTest::keyClicks(filter, QStringLiteral("hot "));  // The filter also searches collapsed rows.
    QVERIFY(bench.list->selectId(QStringLiteral("station.ST1234.4")));
    const QString typed = QStringLiteral("ST1234");
    for (int at = 0; at < typed.size(); ++at) {
      bench.window.apply({heardAt(100 * at, manyAlarms(3'000, at))});
      QTest::keyClick(filter, typed.at(at).toLatin1());
    }
    QCOMPARE(bench.list->model()->rowCount(), 1);
    QCOMPARE(bench.list->currentId(), QStringLiteral("station.ST1234.4"));
  }
};

QTEST_MAIN(TstConsoleIncidentsPage)
#include "tst_console_incidents_page.moc"
