// Goal: the Operate screen never claims more than the plant has confirmed, and keeps what was
// typed. Method: the real window; the test supplies the replies, late or not at all.
// tst_console_operator runs the usual tasks against real services.
#include <QtTest>

#include "console/models/lots/route_progress.h"
#include "console/models/operate/value_sheet.h"
#include "console/operator_hands.h"
#include "console/pages/common/click_guard.h"
#include "console/pages/style/theme.h"
#include "console/window_fixture.h"

using namespace cohort::console;
using namespace cohort::console::fixture;

namespace {

QString u(const char* text) {
  return QString::fromUtf8(text);
}

PlannedValue thickness(int wafers, int sites) {
  return {u("t"), u("nm"), false, std::nullopt, 11.0, std::nullopt, wafers, sites};
}

/// A terminal at which the tool T and the lot L have been scanned.
struct Terminal : Bench {
  Terminal() {
    data.station.name = u("T");
    data.station.isManual = data.station.needsTrackIn = true;
    lot.name = u("L");
    lot.position = {3, 1, u("30"), u("OX")};
    lot.canTrackIn = true;
    lot.waferSlots = {{4, u("W4")}};
    hands.arrive();
    hands.enter("T");
    hands.enter("L");
    answerAll();
  }

  void answerAll() {
    while (!source.questions.isEmpty()) {
      const HistoryQuestion question = source.questions.takeFirst();
      if (const auto* const scan = std::get_if<ScanQuery>(&question.body)) {
        const ScanResult result{scan->text == u"T" ? scan->text : QString(),
                                scan->text.startsWith(u'L') ? scan->text : QString()};
        emit source.answered({question.number, {}, result});
      } else if (const auto* const query = std::get_if<OperateQuery>(&question.body)) {
        data.lots.clear();
        for (const QString& name : query->lots) data.lots.emplace_back(lot).name = name;
        emit source.answered({question.number, {}, data});
      }
    }
  }
  void pass(qint64 ms) {
    now += ms;
    window.apply({{now, Heard{}}});
    answerAll();
  }
  void reply(CommandPhase phase, const char* text = "") {
    CommandRecord record;
    record.id = QString::number(source.submitted.last().requestId);
    record.action = source.submitted.last().action;
    record.answer = u(text);
    window.apply({{++now, CommandChange{record}}});
    record.phase = phase;
    window.apply({{++now, CommandChange{record}}});
    answerAll();
  }
  void setLinked(bool isLinked) { window.apply({{++now, LinkChange{isLinked, 1, {}}}}); }
  void putInProcess() {
    lot.canTrackIn = false;
    lot.canTrackOut = true;
    lot.job = JobEntry{lot.name, u("T"), lot.position, {}};
    pass(1'000);
    pass(ClickGuard::kSettleMs);
  }

  OperatorHands hands{window};
  OperateData data;
  OperateLot lot;
};

}  // namespace

class TstConsoleOperate : public QObject {
  Q_OBJECT

 private slots:
  void initTestCase() { applyTheme(*qApp, false); }

  void numbers_mayHaveADecimalComma_andNothingElse() {
    QCOMPARE(parseTypedNumber(u(" 10,5 ")).value_or(0), 10.5);
    QCOMPARE(parseTypedNumber(u("-1.5e3")).value_or(0), -1500.0);
    for (const char* text : {"", "1,800.5", "1 800", "2649-01", "nan", "inf", "1e200", "10 nm"}) {
      QVERIFY2(!parseTypedNumber(u(text)), text);
    }
  }

  void sampledValue_needsItsWafers_andSendsOnlyThose() {
    ValueSheet sheet;
    sheet.setPlan({thickness(1, 2)}, {{1, {}}, {6, {}}});
    QVERIFY(sheet.missing().startsWith(u"Tap the slot"));
    sheet.setText({u("t"), 1, 1}, u("99"));
    sheet.toggleWafer(u("t"), 6);
    sheet.setText({u("t"), 6, 1}, u("11"));
    QCOMPARE(sheet.missing(), u("Enter t for slot 6, site 2."));
    QCOMPARE(sheet.countViolations(), 0);
    sheet.setText({u("t"), 6, 2}, u("11,01"));
    QCOMPARE(sheet.missing(), QString());
    QCOMPARE(sheet.countViolations(), 1);
    QCOMPARE(sheet.items(), QStringList{u("t@6=11,11.01")});
  }

  void anyNumberOfSites_growsByALine_andAllowsNoGap() {
    ValueSheet sheet;
    sheet.setPlan({thickness(1, 0)}, {{1, {}}});
    sheet.setText({u("t"), 1, 1}, u("1"));
    QCOMPARE(sheet.items(), QStringList{u("t@1=1")});
    sheet.setText({u("t"), 1, 5}, u("5"));
    QCOMPARE(sheet.siteCount(thickness(1, 0), 1), 10);
    QCOMPARE(sheet.missing(), u("Enter t for slot 1, site 2."));
  }

  void scannerKeys_neverSendACommand() {
    Terminal terminal;
    QVERIFY(terminal.hands.canTap("Track in"));
    for (const char* text : {"L", "", " ", "T", "gl", "L"}) {
      terminal.hands.enter(text);
      terminal.answerAll();
      terminal.hands.press(Qt::Key_Tab);
    }
    QVERIFY(terminal.source.submitted.isEmpty());
    QCOMPARE(terminal.window.currentScreen(), u("operate"));
    QCOMPARE(terminal.hands.focusName(), u("Scan"));
    QVERIFY(terminal.hands.canTap("Track in"));
  }

  void trackIn_namesStepAndPass_andIsConfirmedOnlyByTheReply() {
    Terminal terminal;
    terminal.hands.tap("Track in");
    terminal.hands.tap("Track in");
    QCOMPARE(terminal.source.submitted.size(), 1);
    const catalog::Arguments expected{{"station", "T"}, {"steps", "3"}, {"passes", "1"}};
    QVERIFY(terminal.source.submitted.first().arguments == expected);
    terminal.putInProcess();
    QVERIFY(terminal.hands.says("waiting for the reply"));
    QVERIFY(!terminal.hands.canTap("Track out"));
    terminal.reply(CommandPhase::kReported, "lot L may exceed a limit");
    QCOMPARE(terminal.hands.message(),
             u("Start processing L on T, recipe OX. Lot L may exceed a limit."));
  }

  void lostReply_isShownAsUnknown_andRepeatedWithTheSameRequestId() {
    Terminal terminal;
    terminal.hands.tap("Track in");
    terminal.setLinked(false);
    QVERIFY(terminal.hands.says("Do not start processing"));
    QVERIFY(!terminal.hands.canTap("Send again"));
    terminal.setLinked(true);
    terminal.reply(CommandPhase::kOutcomeUnknown);
    QVERIFY(!terminal.hands.canTap("Track in"));
    terminal.hands.tap("Send again");
    terminal.pass(1'000);
    QVERIFY(terminal.hands.says("waiting for the reply"));
    const QList<CommandDraft>& sent = terminal.source.submitted;
    QCOMPARE(sent.size(), 2);
    QVERIFY(sent.first().requestId != 0 && sent.first().requestId == sent.last().requestId);
    terminal.reply(CommandPhase::kReported);
    QVERIFY(terminal.hands.says("Start processing"));
  }

  void silentService_disablesTheButtons() {
    Terminal terminal;
    for (int second = 0; second < 5; ++second) {
      terminal.now += 1'000;
      terminal.window.apply({{terminal.now, Heard{}}});
    }
    QVERIFY(terminal.hands.says("not responding"));
    QVERIFY(!terminal.hands.canTap("Track in"));
    terminal.answerAll();
    QVERIFY(terminal.hands.canTap("Track in"));
  }

  void typedValues_surviveRefusalsAndOutages_butNotAnotherPass() {
    Terminal terminal;
    const char* const cell = "t, slot 4, site 1";
    terminal.lot.values = {thickness(1, 1)};
    terminal.putInProcess();
    terminal.hands.tap<QLineEdit>(cell);
    terminal.hands.enter("9,5");
    terminal.hands.tap("Track out");
    terminal.reply(CommandPhase::kRejected, "try again later");
    QCOMPARE(terminal.hands.message(), u("Refused. Try again later."));
    terminal.setLinked(false);
    terminal.setLinked(true);
    terminal.hands.tap("Deselect");
    terminal.hands.enter("L");
    terminal.pass(1'000);
    QCOMPARE(terminal.hands.textOf(cell), u("9,5"));
    ++terminal.lot.position.pass;
    terminal.pass(1'000);
    QCOMPARE(terminal.hands.textOf(cell), QString());
  }

  void scanAfterACommand_startsANewSelection() {
    Terminal terminal;
    terminal.lot.maxBatchLots = 2;
    terminal.putInProcess();
    terminal.hands.tap("Track out");
    terminal.lot.job.reset();
    terminal.lot.canTrackOut = false;
    terminal.lot.canTrackIn = true;
    terminal.reply(CommandPhase::kReported);
    terminal.hands.enter("L2");
    terminal.answerAll();
    QVERIFY(terminal.hands.canTap("Track in"));
    terminal.hands.enter("L");
    terminal.answerAll();
    QVERIFY(terminal.hands.canTap("Track in 2 lots"));
  }

  void lotThatChangesUnderTheFinger_ignoresTheTap() {
    Terminal terminal;
    ++terminal.lot.position.step;
    terminal.pass(1'000);
    terminal.hands.tap("Track in");
    QVERIFY(terminal.source.submitted.isEmpty());
    QVERIFY(terminal.hands.says("Status changed"));
  }

  void portAndTraveler_mustBeConfirmed() {
    Terminal terminal;
    terminal.data.station.loadPorts = 2;
    terminal.lot.needsTravelerCheck = true;
    terminal.pass(1'000);
    terminal.hands.tap("L on port 2");
    QVERIFY(!terminal.hands.canTap("Track in"));
    terminal.hands.tap("Traveler of L checked");
    terminal.hands.tap("Track in");
    QCOMPARE(terminal.source.submitted.size(), 1);
    QVERIFY(terminal.source.submitted.first().arguments.at("ports") == "2");
    QVERIFY(terminal.source.submitted.first().arguments.contains("traveler_checked"));
  }

  void route_showsOneSidedLimits_verdicts_andVoidRecords() {
    PlantState state;
    RouteStep step;
    step.quantities = {{u("left"), u("nm"), false, true, 0, 5}, {u("pattern"), u("pass/fail")}};
    state.plant.fab.routes = {{u("r"), {step}}};
    state.plant.fab.products = {{u("P"), u("r")}};
    Lot lot;
    lot.name = u("L");
    lot.product = u("P");
    lot.step = 1;
    LotStepDone done;
    done.step = 1;
    done.station = u("T");
    done.isVoid = true;
    done.quantities = {{u("left"), u("nm"), 7.0, std::nullopt, 5.0, 1, 1},
                       {u("pattern"), u("pass/fail"), 0.5, 1.0, 1.0, 4, 2}};
    LotDetails details;
    details.lot = lot.name;
    details.done = {done};
    const QList<StepProgress> route = routeProgress(state, lot, details);
    QCOMPARE(route.size(), 2);
    QVERIFY(route.first().kind != StepProgress::Kind::kDone);
    QCOMPARE(route.first().remark, u("void, left 7 nm, above 5, pattern fail (2 of 4)"));
    QCOMPARE(route.last().remark, u("measure left at most 5 nm, pattern pass/fail"));
  }
};

QTEST_MAIN(TstConsoleOperate)
#include "tst_console_operate.moc"
