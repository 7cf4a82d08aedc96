// The Equipment screen, and what keeps a large fab readable: the area filter, searchable pickers,
// Latest news and the alarm sound.
#include <QApplication>
#include <QFile>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScopeGuard>
#include <QSettings>
#include <QSignalSpy>
#include <QTabBar>
#include <QTemporaryDir>
#include <QTest>

#include "console/lots_fixture.h"
#include "console/models/common/sorted_index_model.h"
#include "console/models/incidents/annunciator.h"
#include "console/models/news/latest_news.h"
#include "console/pages/commands/command_dialog.h"
#include "console/pages/commands/command_strip.h"
#include "console/pages/common/data_table.h"
#include "console/pages/common/label.h"
#include "console/pages/incidents/alarm_strip.h"
#include "console/pages/shell/alarm_sound.h"
#include "console/pages/shell/area_picker.h"
#include "console/pages/style/theme.h"
#include "console/window_fixture.h"

using namespace cohort::console;
using namespace cohort::console::fixture;
using namespace Qt::StringLiterals;

namespace {

PlantAlarm toolAlarm(const QString& tool, int priority) {
  PlantAlarm alarm;
  alarm.name = u"station.%1.1"_s.arg(tool);
  alarm.source = tool;
  alarm.text = u"stage stuck"_s;
  alarm.priority = priority;
  alarm.raisedMs = kStartMs;
  return alarm;
}

NewsRow posting(quint64 number, const QString& subject,
                const QList<std::pair<QString, QString>>& fields = {}) {
  return {number, 0, kStartMs + qint64(number), subject, {}, fields};
}

/// Writes a shell script that stands in for an audio player.
void writePlayer(const QTemporaryDir& folder, const QString& name, const QString& body) {
  QFile file(folder.filePath(name));
  QVERIFY(file.open(QIODevice::WriteOnly));
  file.write(u"#!/bin/sh\n%1\n"_s.arg(body).toUtf8());
  QVERIFY(file.setPermissions(QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner));
}

/// TRK1 in Coat, and ETC1 and ETC2 in Etch. ETC2 awaits the sign-off of a PM.
struct EquipmentBench : Bench {
  EquipmentBench() {
    window.apply(plantWith({lot("A-1", 9)}));
    Figures figures = window.snapshot().state->figures;
    figures.stations[0].nextPm = u"filters"_s;
    figures.stations[0].nextPmMs = kPlantNowMs + 3 * kHourMs;
    figures.stations[2].state = u"scheduled-down"_s;
    figures.stations[2].pmDue = u"clean"_s;
    figures.stations[2].awaitsSignOff = true;
    figures.families = {{u"etcher"_s, u"etcher"_s, u"Etch"_s, 2, 1, 9, 6, 1, 2, true, 41, 0.625,
                         90 * kMinuteMs, u"A-1"_s}};
    window.apply({heardAt(60, figures)});
    window.goTo(u"equipment"_s);
    QCoreApplication::processEvents();
  }

  Page& page() const { return *window.page(window.currentScreen()); }
  DataTable& table(const QString& name) const {
    for (auto* const one : page().findChildren<DataTable*>()) {
      if (one->accessibleName() == name) return *one;
    }
    qFatal("no table %s", qPrintable(name));
  }
  QStringList ids(const QString& name) const {
    QStringList all;
    const SortedIndexModel& rows = *table(name).rows();
    for (int row = 0; row < rows.rowCount(); ++row) all += rows.idAt(row);
    return all;
  }
  QString row(const QString& name, int index) const {
    return table(name).rows()->textsAt(index).join(u'|');
  }
  void clickRow(const QString& name, const QString& id) const {
    const DataTable& list = table(name);
    const QRect cell = list.visualRect(list.rows()->index(list.rows()->rowOf(id), 0));
    QTest::mouseClick(list.viewport(), Qt::LeftButton, {}, cell.center());
  }
  void clickTab(int tab) const {
    auto* const tabs = page().findChild<QTabBar*>();
    QTest::mouseClick(tabs, Qt::LeftButton, {}, tabs->tabRect(tab).center());
    QCoreApplication::processEvents();
  }
  QPushButton* button(const QString& text) const {
    for (auto* const one : page().findChildren<QPushButton*>()) {
      if (one->isVisible() && one->text() == text) return one;
    }
    return nullptr;
  }
  /// Clicks the button, and returns its dialog's command as text.
  QString draftFrom(const QString& text) {
    QPushButton* const found = button(text);
    if (found == nullptr || !found->isEnabled()) return u"unavailable"_s;
    found->click();
    CommandDialog* const dialog = window.findChildren<CommandDialog*>().last();
    QString words = toQString(commandOf(dialog->draft().action).name);
    for (const auto& [name, value] : argumentsOf(dialog->draft())) {
      words += u" %1=%2"_s.arg(toQString(name), toQString(value));
    }
    dialog->reject();
    return words;
  }
  void answer(const decltype(HistoryAnswer::body)& body, const QString& fault = {}) {
    emit source.answered({source.questions.last().number, fault, body});
  }
  void pass(qint64 ms) {
    now += ms;
    window.apply({{now, Heard{}}});
  }
  Picker& areas() const { return *window.findChild<AreaPicker*>()->findChild<Picker*>(); }
  void chooseArea(const QString& area) const { QTest::keyClicks(&areas(), area.left(1)); }
};

}  // namespace

class TstConsoleEquipment : public QObject {
  Q_OBJECT

 private slots:
  void initTestCase() { applyTheme(*qApp, false); }

  void queueTab_listsLotsInDispatchOrder_andOpensThem() {
    EquipmentBench bench;
    Figures figures = bench.window.snapshot().state->figures;
    figures.stations[0].waiting = 0;
    figures.stations[1].waiting = 1;
    bench.window.apply({heardAt(70, figures)});
    bench.window.goTo(u"overview"_s, u"TRK1"_s);
    QVERIFY(bench.button(u"Show lots"_s) == nullptr);
    bench.window.goTo(u"overview"_s, u"ETC1"_s);
    QVERIFY(bench.button(u"Show lots"_s) != nullptr);
    bench.button(u"Show lots"_s)->click();
    QCOMPARE(bench.window.currentScreen(), u"equipment"_s);
    QVERIFY(bench.table(u"Queued lots"_s).isVisible());
    QCOMPARE(std::get<OperateQuery>(bench.source.questions.last().body).station, u"ETC1"_s);
    scheduling::OperateView data;
    data.station.emplace().station = "ETC1";
    for (const char* name : {"B-7", "A-1"}) data.station->queue.emplace_back().lot = name;
    bench.answer(data);
    QVERIFY(bench.row(u"Queued lots"_s, 0).startsWith(u"1|B-7|"));
    QVERIFY(bench.row(u"Queued lots"_s, 1).startsWith(u"–|A-1|"));
    emit bench.table(u"Queued lots"_s).openRequested(u"A-1"_s);
    QCOMPARE(bench.window.currentScreen(), u"lots"_s);
    QCOMPARE(bench.page().selectedId(), u"A-1"_s);
  }

  void lotList_hidesCarrier_onlyBesideDetailsInANarrowWindow() {
    EquipmentBench bench;
    bench.window.goTo(u"lots"_s, u"A-1"_s);
    for (const int width : {1920, 1366}) {
      bench.window.resize(width, 768);
      QCoreApplication::processEvents();
      bench.page().open(u"A-1"_s);
      QTRY_COMPARE(bench.table(u"WIP"_s).isColumnHidden(1), width == 1366);
    }
  }

  void resultLine_namesAllLotsOfABulkCommand() {
    EquipmentBench bench;
    for (int number = 1; number <= 4; ++number) {
      CommandRecord record;
      record.id = QString::number(number);
      record.action = CommandAction::kHoldLot;
      record.target = u"A-%1"_s.arg(number);
      record.batchId = number == 1 ? 7 : 8;
      record.phase = number == 4 ? CommandPhase::kSent : CommandPhase::kReported;
      record.sentMs = bench.now;
      bench.window.apply({{bench.now, CommandChange{record}}});
    }
    const QString text = bench.window.findChild<CommandStrip*>()->text();
    QVERIFY2(text.endsWith(u"3 lots: done, confirmed by the plant (A-2, A-3); sent (A-4)"),
             qPrintable(text));
  }

  void families_showOnlyTheFiguresOfScheduling() {
    EquipmentBench bench;
    Figures reversed = bench.window.snapshot().state->figures;
    std::ranges::reverse(reversed.stations);
    bench.window.apply({heardAt(70, reversed)});
    bench.table(u"Families"_s).rows()->resort();
    QCOMPARE(bench.row(u"Families"_s, 0), u"track|Coat|– of 1|–|–|–|–|–|–|"_s);
    QCOMPARE(bench.row(u"Families"_s, 1), u"etcher|Etch|1 of 2|9|6|2|41|62.5 %|1.5 h|ETC2"_s);
  }

  void family_opensIntoItsTools_andTheFilterSearchesAll() {
    EquipmentBench bench;
    bench.clickRow(u"Families"_s, u"etcher"_s);
    QCOMPARE(bench.ids(u"Tools"_s), (QStringList{u"ETC1"_s, u"ETC2"_s}));
    QCOMPARE(bench.page().selectedId(), u"ETC1"_s);
    bench.page().setFilterText(u"trk"_s);
    QCOMPARE(bench.page().selectedId(), u"TRK1"_s);
    bench.window.goTo(u"equipment"_s, u"ETC2"_s);
    QCOMPARE(bench.page().selectedId(), u"ETC2"_s);
    QVERIFY(bench.page().escape());
    QCOMPARE(bench.ids(u"Tools"_s).size(), 3);
    QCOMPARE(bench.page().selectedId(), u"ETC2"_s);
  }

  void tools_sortByPm_andOfferTheSignOff() {
    EquipmentBench bench;
    constexpr int kPmColumn = 11;
    SortedIndexModel& tools = *bench.table(u"Tools"_s).rows();
    tools.sort(kPmColumn);
    QCOMPARE(bench.ids(u"Tools"_s), (QStringList{u"ETC2"_s, u"TRK1"_s, u"ETC1"_s}));
    QCOMPARE(tools.cellAt(1, kPmColumn).text, u"filters in 3.0 h"_s);
    Figures figures = bench.window.snapshot().state->figures;
    figures.stations[0].state = u"productive"_s;
    figures.stations[0].remark = u"disqualified for coat-2: streaks"_s;
    bench.window.apply({heardAt(70, figures)});
    QVERIFY(bench.button(u"Return to production…"_s) == nullptr);
    figures.stations[0].nextState = u"scheduled-down"_s;
    bench.window.apply({heardAt(71, figures)});
    QVERIFY(bench.button(u"Return to production…"_s) != nullptr);
    bench.clickRow(u"Tools"_s, u"ETC2"_s);
    QVERIFY(bench.button(u"Return to production…"_s) == nullptr);
    QVERIFY(bench.button(u"Log down…"_s) == nullptr);
    QCOMPARE(bench.draftFrom(u"Sign off PM…"_s), u"stations complete-pm plan=clean station=ETC2"_s);
  }

  void tabs_listTheUrgentRowFirst_andActOnTheSelectedRow() {
    EquipmentBench bench;
    ToolDetails tool;
    tool.station.pm = {{"filters", 7 * kDayMs, kPlantNowMs + kHourMs, {}, {}, {}},
                       {"cup", {}, {}, 500, -3, {}, true}};
    tool.station.qualifications = {{"coat-1", true, {}, {}},
                                   {"coat-2", false, kHourMs, "<b>streaks"}};
    tool.materials.bottles = {{"B1", "AZ", {}, 900, {}, {}}, {"B2", "AZ", "TRK1", 40, {}, kHourMs}};
    bench.clickTab(1);
    bench.answer(tool);
    QCOMPARE(bench.row(u"PM plans"_s, 0), u"cup|due now|500 wafers|required"_s);
    QCOMPARE(bench.draftFrom(u"Sign off…"_s), u"stations complete-pm plan=cup station=TRK1"_s);
    bench.clickTab(2);
    QVERIFY(bench.row(u"Qualifications"_s, 0).endsWith(u"|<b>streaks"));
    QCOMPARE(bench.draftFrom(u"Disqualify…"_s), u"unavailable"_s);
    QCOMPARE(bench.draftFrom(u"Qualify…"_s), u"stations qualify recipe=coat-2 station=TRK1"_s);
    bench.clickTab(3);
    QCOMPARE(bench.row(u"Materials"_s, 0), u"B2 (AZ)|TRK1|40 ml|expired"_s);
    QVERIFY(bench.button(u"Quarantine…"_s) == nullptr);
    QCOMPARE(bench.draftFrom(u"Install here…"_s), u"unavailable"_s);
    bench.clickRow(u"Materials"_s, u"B1"_s);
    QCOMPARE(bench.draftFrom(u"Install here…"_s),
             u"materials place-bottle bottle=B1 station=TRK1"_s);
    catalog::Arguments recalled;
    connect(&bench.page(), &Page::recallWanted, this,
            [&recalled](const catalog::Arguments& filter) { recalled = filter; });
    bench.button(u"Recall…"_s)->click();
    QVERIFY(recalled == (catalog::Arguments{{"material", "B1"}}));
  }

  void tabs_neverShowAnotherToolsOrOutdatedRows() {
    EquipmentBench bench;
    ToolDetails tool;
    tool.station.qualifications = {{"coat-1", true, {}, {}}};
    bench.clickTab(2);
    const quint64 forTrack = bench.source.questions.last().number;
    bench.clickRow(u"Tools"_s, u"ETC1"_s);
    emit bench.source.answered({forTrack, {}, tool});
    QVERIFY(bench.ids(u"Qualifications"_s).isEmpty());
    QCOMPARE(std::get<ToolDetailsQuery>(bench.source.questions.last().body).station, u"ETC1"_s);
    bench.answer(tool);
    QCOMPARE(bench.ids(u"Qualifications"_s).size(), 1);
    const qsizetype asked = bench.source.questions.size();
    bench.pass(1'000);
    QCOMPARE(bench.source.questions.size(), asked);
    bench.pass(1'000);
    bench.answer({}, u"timed out"_s);
    QVERIFY(bench.ids(u"Qualifications"_s).isEmpty());
    QVERIFY(bench.table(u"Qualifications"_s).emptyText().endsWith(u"ETC1: timed out"));
  }

  void messages_openInFull_andNameSilentHosts() {
    EquipmentBench bench;
    bench.clickTab(4);
    const QString sml = u"S1F3 W\n<L [0]>\n."_s;
    const ToolMessage message{u"1"_s, kStartMs, 1, ToolMessage::Direction::kSent, u"S1F3 W"_s, sml};
    bench.answer(ToolMessages{{message}, kStartMs - kMinuteMs, {3}});
    bench.clickRow(u"SECS messages"_s, u"1"_s);
    QCOMPARE(bench.page().findChild<QPlainTextEdit*>()->toPlainText(), sml);
    QVERIFY(std::ranges::any_of(bench.page().findChildren<QLabel*>(), [](const QLabel* label) {
      return label->text().contains(u"13:59:00 UTC may be missing. No answer from gamma");
    }));
  }

  void areaFilter_limitsTheLists_butNotTheBanner() {
    EquipmentBench bench;
    const auto obstacle = [](quint64 number, const QString& tool) {
      return heardAt(70, NewsItem{posting(number, u"station.obstacle"_s, {{u"station"_s, tool}})});
    };
    bench.window.apply({heardAt(70, AlarmTable{true, false, {toolAlarm(u"TRK1"_s, 2)}}),
                        obstacle(1, u"TRK1"_s), obstacle(2, u"ETC1"_s)});
    bench.chooseArea(u"Etch"_s);
    QCOMPARE(bench.ids(u"Families"_s), QStringList{u"etcher"_s});
    QCOMPARE(bench.ids(u"Tools"_s).size(), 2);
    bench.window.goTo(u"news"_s);
    QCOMPARE(bench.ids(u"Postings"_s), QStringList{u"2"_s});
    bench.window.goTo(u"overview"_s);
    QCOMPARE(bench.ids(u"Latest news"_s), QStringList{u"2"_s});
    QVERIFY(bench.ids(u"Needs attention"_s).isEmpty());
    QCOMPARE(bench.window.snapshot().incidentsElsewhere, 1);
    QVERIFY(bench.window.findChild<AlarmStrip*>()->spokenText().contains(u"TRK1"));
    bench.window.goTo(u"hosts"_s);
    QVERIFY(!bench.areas().isEnabled());
  }

  void areaFilter_isLifted_toOpenAnObjectElsewhere() {
    EquipmentBench bench;
    bench.chooseArea(u"Etch"_s);
    bench.window.goTo(u"equipment"_s, u"TRK1"_s);
    QCOMPARE(bench.page().selectedId(), u"TRK1"_s);
    QCOMPARE(bench.areas().currentText(), u"All areas"_s);
    bench.window.goTo(u"overview"_s);
    QCOMPARE(bench.areas().currentText(), u"Etch"_s);
  }

  void severalSelectedLots_offerNoEvidenceOfOne() {
    EquipmentBench bench;
    bench.window.apply(plantWith({lot("A-1", 9), lot("A-2", 9)}));
    bench.window.goTo(u"lots"_s, u"A-1"_s);
    bench.table(u"WIP"_s).selectAll();
    QCOMPARE(bench.page().selectedId(), QString());
  }

  void unscheduledDowntime_namesTheLotsThatItHolds() {
    PlantState state;
    StationState& tool = state.figures.stations.emplace_back();
    tool.name = u"FUR3"_s;
    tool.lots = {u"A-1"_s, u"A-2"_s};
    const CommandDraft draft =
        draftOf(CommandAction::kSetStationDown, tool.name, {{"state", "unscheduled-down"}});
    QVERIFY(commandConsequence(state, draft).contains(u"outcome: A-1, A-2."));
  }

  void areaFilter_closesALotOfAnotherArea() {
    EquipmentBench bench;
    bench.window.goTo(u"lots"_s, u"A-1"_s);
    bench.chooseArea(u"Etch"_s);
    QCOMPARE(bench.page().selectedId(), u"A-1"_s);
    bench.preferences.setArea(u"Coat"_s);
    QCOMPARE(bench.page().selectedId(), QString());
  }

  void areaFilter_keepsInboundLots_andIgnoresUnknownAreas() {
    Lot inbound = lot("A-1", 9);
    inbound.area = u"Coat"_s;
    QVERIFY(AreaFilter(fab(), u"Etch"_s).hasLot(fab(), inbound));
    QVERIFY(!AreaFilter(fab(), u"Coat"_s).hasLot(fab(), lot("A-2", 9)));
    QVERIFY(!AreaFilter(fab(), u"Polish"_s).isActive());
  }

  void areaAndSound_areSaved() {
    const QTemporaryDir folder;
    QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, folder.path());
    Preferences(true).setArea(u"Etch, north"_s);
    Preferences(true).setSoundPriority(2);
    const Preferences saved(true);
    QCOMPARE(saved.area(), u"Etch, north"_s);
    QCOMPARE(saved.soundPriority(), 2);
  }

  void picker_findsAnItemByAnyOfItsWords() {
    Picker picker(20);
    QList<Choice> choices;
    for (int tool = 1; tool <= 50; ++tool) {
      for (const QString& quantity : {u"flow"_s, u"pressure"_s}) {
        const QString name = u"ETC%1.%2"_s.arg(tool).arg(quantity);
        choices.append({name, name});
      }
    }
    picker.setChoices(choices);
    picker.show();
    const QSignalSpy activated(&picker, &QComboBox::activated);
    picker.showPopup();
    auto* const search = picker.findChild<QLineEdit*>();
    QTest::keyClicks(search, u"press etc4x"_s);
    QTest::keyClick(search, Qt::Key_Return);
    QVERIFY(picker.isOpen());
    QTest::keyClick(search, Qt::Key_Backspace);
    QTest::keyClick(search, Qt::Key_Down);
    picker.setChoices(choices.mid(2));
    QTest::keyClick(search, Qt::Key_Return);
    QVERIFY(!picker.isOpen());
    QCOMPARE(activated.size(), 1);
    QCOMPARE(picker.value(), u"ETC40.pressure"_s);
  }

  void latestNews_omitsRoutineMoves_andOutlastsThem() {
    PlantState state;
    state.news = {posting(1, u"lot.released"_s), posting(2, u"lot.held"_s),
                  posting(3, u"lot.changed"_s, {{u"stations"_s, u"TRK1 standby"_s}}),
                  posting(4, u"lot.changed"_s, {{u"stations"_s, u"ETC1 scheduled-down: PM"_s}}),
                  posting(5, u"lot.move-finished"_s)};
    LatestNews latest;
    const QList<NewsRow> notable = {state.news.at(1), state.news.at(3)};
    QVERIFY(latest.update(state));
    QVERIFY(latest.rows() == notable);
    const PlantState earlier = state;
    state.news = {state.news.last(), posting(6, u"lot.step-finished"_s)};
    QVERIFY(!latest.update(state));
    QVERIFY(latest.rows() == notable);
    state.news = earlier.news.mid(0, 2);
    QVERIFY(latest.update(state));
    QCOMPARE(latest.rows().size(), 1);
  }

  void annunciator_repeatsUntilAcknowledged_andReportsLostData() {
    Annunciator annunciator;
    QList<Incident> incidents(1);
    incidents[0].id = u"a"_s;
    incidents[0].priority = 2;
    const auto sounds = [&](int maxPriority, qint64 seconds, ShellState shell = ShellState::kLive) {
      return annunciator.update(incidents, shell, maxPriority, 1'000 * seconds);
    };
    QVERIFY(!sounds(0, 0) && !sounds(1, 0));
    QVERIFY(sounds(2, 1) && !sounds(2, 30) && sounds(2, 31));
    incidents.append(incidents.first());
    incidents[1].id = u"b"_s;
    QVERIFY(!sounds(2, 32) && sounds(2, 36));
    for (Incident& incident : incidents) incident.state = IncidentState::kAcknowledged;
    QVERIFY(!sounds(2, 100));
    QVERIFY(sounds(2, 101, ShellState::kOffline) && !sounds(2, 200, ShellState::kOffline));
  }

  void urgentAlarm_isPlayed_byTheFirstPlayerThatWorks() {
    const QTemporaryDir folder;
    const QByteArray path = qgetenv("PATH");
    const auto restore = qScopeGuard([&path] { qputenv("PATH", path); });
    qputenv("PATH", QFile::encodeName(folder.path()));
    writePlayer(folder, u"paplay"_s, u"exit 1"_s);
    writePlayer(folder, u"aplay"_s, u"/bin/cat > $0.raw"_s);
    EquipmentBench bench;
    bench.preferences.setSoundPriority(1);
    auto* const sound = bench.window.findChild<AlarmSound*>();
    QSignalSpy finished(sound, &AlarmSound::finished);
    bench.window.apply({heardAt(70, AlarmTable{true, false, {toolAlarm(u"TRK1"_s, 1)}})});
    QVERIFY(finished.wait());
    QCOMPARE(finished.last().first().toString(), QString());
    QVERIFY(QFile(folder.filePath(u"aplay.raw"_s)).size() > 40'000);
    QVERIFY(QFile::remove(folder.filePath(u"aplay"_s)));
    sound->play();
    QVERIFY(finished.wait());
    QVERIFY(finished.last().first().toString().contains(u"alsa-utils"));
  }
};

QTEST_MAIN(TstConsoleEquipment)
#include "tst_console_equipment.moc"
