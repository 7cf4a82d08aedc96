// Goal: the Operate screen never claims more than the plant has confirmed, and keeps what was
// typed. Method: the real window; the test supplies the replies, late or not at all.
// tst_console_operator runs the usual tasks against real services.
#include <QtTest>

#include "console/models/lots/route_progress.h"
#include "console/models/news/news_text.h"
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

scheduling::PlannedValueRow thickness(int wafers, int sites) {
  return {"t", "nm", std::nullopt, 11.0, std::nullopt, wafers, sites};
}

/// A terminal at which the tool T and the lot L have been scanned. The plant knows the tools T...,
/// the lots L... and 265101, the masks M..., and the batch R-1 of resist.
struct Terminal : Bench {
  Terminal() {
    data.station.emplace().station = "T";
    data.station->is_manual = data.station->needs_track_in = true;
    lot.lot = "L";
    lot.step = 3;
    lot.pass = 1;
    lot.operation = "30";
    lot.recipe = "OX";
    lot.can_track_in = true;
    lot.wafer_slots = {{4, "W4"}};
    hands.arrive();
    hands.enter("T");
    hands.enter("L");
    answerAll();
  }

  void answerAll() {
    while (!source.questions.isEmpty()) {
      const HistoryQuestion question = source.questions.takeFirst();
      if (const auto* const scan = std::get_if<ScanQuery>(&question.body)) {
        scheduling::ScanMatch result;
        if (scan->text.startsWith(u'T')) result.station = scan->text.toStdString();
        if (scan->text.startsWith(u'L') || scan->text == u"265101")
          result.lot = scan->text.toStdString();
        result.is_mask = scan->text.startsWith(u'M');
        if (scan->text == u"R-1") result.materials = {"resist"};
        emit source.answered({question.number, {}, result});
      } else if (const auto* const query = std::get_if<OperateQuery>(&question.body)) {
        data.lots.clear();
        for (const QString& name : query->lots)
          data.lots.emplace_back(lot).lot = name.toStdString();
        emit source.answered({question.number, {}, data});
      }
    }
  }
  void enter(const char* text) {
    hands.enter(text);
    answerAll();
  }
  /// Types a text without Enter, and then pauses.
  void typeAndPause(const QString& text) {
    for (const QChar letter : text) {
      QKeyEvent key(QEvent::KeyPress, Qt::Key_unknown, {}, QString(letter));
      key.setTimestamp(1'000'000'000);
      QCoreApplication::sendEvent(window.focusWidget(), &key);
    }
  }
  /// Makes the plant run in real time, since two hours ago.
  void startClock() {
    Figures figures;
    figures.plantMs = 120 * kMinuteMs;
    figures.originMs = now - figures.plantMs;
    window.apply({{now, figures}});
  }
  std::string sent(const char* argument) const {
    if (source.submitted.isEmpty()) return "no command";
    const catalog::Arguments& arguments = source.submitted.last().arguments;
    return arguments.contains(argument) ? arguments.at(argument) : "";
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
  scheduling::RunningLot runningJob() const {
    return {lot.lot, "T", lot.step, lot.pass, lot.operation, lot.recipe, {}};
  }
  void putInProcess() {
    lot.can_track_in = false;
    lot.next_step.awaits_track_out = true;
    lot.job = runningJob();
    pass(1'000);
    pass(ClickGuard::kSettleMs);
  }

  OperatorHands hands{window};
  scheduling::OperateView data;
  scheduling::LotStep lot;
};

}  // namespace

class TstConsoleOperate : public QObject {
  Q_OBJECT

 private slots:
  void initTestCase() { applyTheme(*qApp, false); }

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
    terminal.pass(ClickGuard::kSettleMs);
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
    terminal.lot.next_step.values = {thickness(1, 1)};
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
    ++terminal.lot.pass;
    terminal.pass(1'000);
    QCOMPARE(terminal.hands.textOf(cell), QString());
  }

  void scanAfterACommand_startsANewSelection() {
    Terminal terminal;
    terminal.lot.max_batch_lots = 2;
    terminal.putInProcess();
    terminal.hands.tap("Track out");
    terminal.lot.job.reset();
    terminal.lot.next_step.awaits_track_out = false;
    terminal.lot.can_track_in = true;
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
    ++terminal.lot.step;
    terminal.pass(1'000);
    terminal.hands.tap("Track in");
    QVERIFY(terminal.source.submitted.isEmpty());
    QVERIFY(terminal.hands.says("Status changed"));
  }

  void portAndTraveler_mustBeConfirmed() {
    Terminal terminal;
    terminal.data.station->load_ports = 2;
    terminal.lot.needs_traveler_check = true;
    terminal.pass(1'000);
    terminal.hands.tap("L on port 2");
    QVERIFY(!terminal.hands.canTap("Track in"));
    terminal.hands.tap("Traveler of L checked");
    terminal.hands.tap("Track in");
    QCOMPARE(terminal.source.submitted.size(), 1);
    QVERIFY(terminal.source.submitted.first().arguments.at("ports") == "2");
    QVERIFY(terminal.source.submitted.first().arguments.contains("traveler_checked"));
  }

  void prompt_namesTheCellThatHasTheCursor() {
    Terminal terminal;
    const OperatorHands& hands = terminal.hands;
    terminal.lot.next_step.values = {thickness(2, 1)};
    terminal.lot.wafer_slots = {{1, {}}, {2, {}}, {4, {}}};
    terminal.putInProcess();
    hands.tap("t on slot 1");
    hands.tap("t on slot 4");
    QCOMPARE(hands.focusName(), u("t, slot 1, site 1"));
    QVERIFY(hands.says("slot 1"));
    hands.tap<QLineEdit>("t, slot 4, site 1");
    QVERIFY(hands.says("slot 4"));
    terminal.enter("10");
    QCOMPARE(hands.focusName(), u("t, slot 1, site 1"));
    QVERIFY(hands.says("slot 1"));
    terminal.enter("9");
    hands.tap("Track out");
    QCOMPARE(terminal.sent("values"), "t@1=9\nt@4=10");
  }

  void wrongMask_blocksUntilTheRightOneIsScanned_orItIsCleared() {
    Terminal terminal;
    const OperatorHands& hands = terminal.hands;
    terminal.lot.next_step.mask = "M-1";
    terminal.pass(1'000);
    QVERIFY(hands.says("Scan mask M-1"));
    for (const char* text : {"M-1", "M-2", "L", "T"}) terminal.enter(text);
    QVERIFY(hands.says("Wrong mask: M-2") && !hands.canTap("Track in"));
    hands.tap("Clear mask");
    QVERIFY(hands.canTap("Track in"));
    terminal.enter("unlisted");
    QVERIFY(!hands.canTap("Track in"));
    terminal.enter("M-1");
    hands.tap("Track in");
    QCOMPARE(terminal.sent("mask"), "M-1");
  }

  void batchField_refusesOtherIds_andTakesARescan() {
    Terminal terminal;
    const OperatorHands& hands = terminal.hands;
    const char* const field = "Batch of developer";
    terminal.lot.next_step.materials = {"developer"};
    terminal.lot.last_batches = {{"developer", "D-1"}};
    terminal.pass(1'000);
    for (const char* text : {"M-1", "R-1"}) terminal.enter(text);
    QVERIFY(hands.says("R-1 is a batch of resist") && !hands.canTap("Track in"));
    terminal.enter("D-9");
    QVERIFY(hands.says("New batch of developer"));
    terminal.enter("D-1");
    QVERIFY(hands.says("D-1 replaces D-9") && !hands.says("New batch"));
    for (const char* text : {"L2", "T2", "M-1"}) {
      hands.tap<QLineEdit>(field);
      terminal.enter(text);
      QVERIFY(hands.says("not entered"));
      QCOMPARE(hands.textOf(field), u("D-1"));
    }
    hands.tap<QLineEdit>(field);
    terminal.typeAndPause(u("R-1"));
    QVERIFY(!hands.canTap("Track in"));
    terminal.enter("");
    QVERIFY(hands.says("only if the container"));
    hands.tap("Track in");
    QCOMPARE(terminal.sent("materials"), "developer=R-1");
  }

  void forgottenTrackOut_isPointedOut_andEnteredLate() {
    Terminal terminal;
    const OperatorHands& hands = terminal.hands;
    terminal.startClock();
    terminal.lot.started_ms = 90 * kMinuteMs;
    terminal.putInProcess();
    for (const char* text : {"T2", "L"}) terminal.enter(text);
    QVERIFY(hands.says("L has not been tracked out of T."));
    hands.tap("1 h ago");
    QVERIFY(hands.says("between the track-in") && !hands.canTap("Track out"));
    hands.tap<QLineEdit>("End time");
    terminal.enter("15");
    QVERIFY(hands.says("as 14:30") && !hands.canTap("Track out"));
    hands.tap("15 min ago");
    hands.tap("Track out");
    const QDateTime end = QDateTime::fromMSecsSinceEpoch(terminal.now - 15 * kMinuteMs, Qt::UTC);
    QCOMPARE(terminal.sent("at"), end.toString(Qt::ISODate).toStdString());
  }

  void undoneStep_keepsItsValues_andCanBeMarkedNotDone() {
    Terminal terminal;
    const OperatorHands& hands = terminal.hands;
    terminal.startClock();
    scheduling::LotStep& lot = terminal.lot;
    lot.next_step.values = {thickness(1, 2)};
    lot.wafer_slots = {{1, {}}, {4, {}}};
    lot.void_values = {{"t", 4, 1, 10.1}, {"t", 4, 2, 101}};
    lot.can_track_in = false;
    lot.next_step.awaits_track_out = lot.is_unresolved = true;
    lot.ended_ms = kMinuteMs;
    terminal.pass(1'000);
    terminal.pass(ClickGuard::kSettleMs);
    hands.tap<QLineEdit>("t, slot 4, site 2");
    terminal.enter("10,2");
    hands.tap("Track out");
    QCOMPARE(terminal.sent("values"), "t@4=10.1,10.2");
    QCOMPARE(terminal.sent("at"), "");
    terminal.reply(CommandPhase::kRejected);
    for (const char* button : {"Not done…", "Wrong lot", "Return to queue"}) hands.tap(button);
    QCOMPARE(terminal.source.submitted.last().action, CommandAction::kResolveLot);
    QCOMPARE(terminal.sent("not_done"), "true");
  }

  void stepFarFromItsPlan_needsAnEndTime() {
    Terminal terminal;
    terminal.startClock();
    terminal.lot.missed_plan_ms = 180 * kMinuteMs;
    terminal.putInProcess();
    terminal.enter("L");
    QVERIFY(terminal.hands.says("This op is planned for") && !terminal.hands.canTap("Track out"));
    terminal.hands.tap("Now");
    terminal.hands.tap("Track out");
    QVERIFY(terminal.sent("at").ends_with('Z'));
  }

  void abortedStep_needsAnEndTime() {
    Terminal terminal;
    terminal.startClock();
    terminal.lot.can_track_in = false;
    terminal.lot.next_step.awaits_track_out = terminal.lot.is_unresolved = true;
    terminal.pass(1'000);
    terminal.pass(ClickGuard::kSettleMs);
    QVERIFY(!terminal.hands.canTap("Track out"));
    terminal.hands.tap("Now");
    terminal.hands.tap("Track out");
    QVERIFY(terminal.sent("at").ends_with('Z'));
  }

  void barcodeInACellOrTheComment_isNeverSaved() {
    Terminal terminal;
    const OperatorHands& hands = terminal.hands;
    const char* const cell = "t, slot 4, site 1";
    terminal.lot.next_step.values = {thickness(1, 1)};
    terminal.putInProcess();
    hands.tap<QLineEdit>(cell);
    terminal.enter("B-77");
    QVERIFY(hands.says("\"B-77\" is not a number"));
    terminal.enter("9");
    QCOMPARE(hands.textOf(cell), u("9"));
    for (const char* text : {"M-1", "265101"}) {
      hands.tap<QLineEdit>(cell);
      terminal.enter(text);
      QVERIFY(hands.says("not entered as a value"));
      terminal.enter("L");
      QCOMPARE(hands.textOf(cell), u("9"));
    }
    hands.tap<QLineEdit>("Comment");
    terminal.typeAndPause(u("hazy"));
    terminal.enter("L2");
    QCOMPARE(hands.textOf(cell), QString());  // The second lot is selected.
    terminal.enter("L");
    QCOMPARE(hands.textOf("Comment"), u("hazy"));
  }

  void restOfABatch_isOfferedAfterATrackOut() {
    Terminal terminal;
    terminal.lot.other_job_lots = {"L2"};
    terminal.putInProcess();
    terminal.hands.tap("Track out");
    terminal.reply(CommandPhase::kReported);
    QVERIFY(terminal.hands.says("Still in the tool: L2"));
    terminal.hands.tap("Select L2");
    terminal.answerAll();
    terminal.hands.tap("Track out");
    QCOMPARE(terminal.source.submitted.last().target, u("L2"));
  }

  void connectedTool_startsAndEndsItsJobItself() {
    Terminal terminal;
    terminal.data.station->is_manual = false;
    terminal.pass(1'000);
    terminal.hands.tap("Track in");
    terminal.lot.can_track_in = false;
    terminal.lot.job = terminal.runningJob();
    terminal.reply(CommandPhase::kReported);
    QVERIFY(terminal.hands.says("T will start recipe OX by itself"));
    for (int second = 0; second < 12; ++second) terminal.pass(1'000);
    terminal.enter("L");
    QVERIFY(terminal.hands.says("reports the end") && !terminal.hands.canTap("Track out"));
  }

  void heldLot_showsItsHold_evenAtTheWrongTool() {
    Terminal terminal;
    terminal.lot.can_track_in = false;
    terminal.lot.refusal = "op 30 runs on T2";
    terminal.lot.hold = "scratch";
    terminal.lot.priority = "normal";
    terminal.pass(1'000);
    QVERIFY(terminal.hands.says("on hold: scratch"));
    terminal.data.station->queue = {terminal.lot};
    const operate::Row row = operate::queue_rows(*terminal.data.station, {}).front();
    QCOMPARE(row.status + row.note, "ON HOLDscratch");
  }

  void verdicts_areInSlotOrder_andApart() {
    Terminal terminal;
    terminal.lot.next_step.values = {thickness(2, 1)};
    terminal.lot.next_step.values.front().unit = "pass/fail";
    terminal.lot.wafer_slots = {{1, {}}, {2, {}}};
    terminal.putInProcess();
    OperatorHands::settle();
    const QRect pass = terminal.hands.find("t, slot 1, site 1: Pass")->geometry();
    QVERIFY(terminal.hands.find("t, slot 1, site 1: Fail")->x() - pass.right() >= 12);
    QCOMPARE(terminal.hands.find("t, slot 2, site 1: Pass")->y(), pass.y());
  }

  void news_namesTheOperation_andEachEventOnce() {
    NewsRow row;
    row.subject = u("lot.step-started");
    row.fields = {{u("station"), u("T")}, {u("lots"), u("L")}, {u("operation"), u("70")}};
    QCOMPARE(newsSentence({}, row), u("T: track-in of L at op 70"));
    row.subject = u("command.done");
    row.fields = {{u("command"), u("track-in")}};
    QVERIFY(!isTrackingCommand(row));
    row.fields.append({u("ok"), u("true")});
    QVERIFY(isTrackingCommand(row));
  }

  void route_showsAPassOnlyForARepeatedStep() {
    Lot lot;
    lot.name = u("L");
    LotDetails details;
    details.lot = "L";
    for (const int step : {1, 1, 2, 2}) {
      scheduling::StepRow& done = details.history.emplace_back();
      done.step = step;
      done.pass = 1;
      done.station = "T";
    }
    details.history.front().is_void = true;
    QStringList remarks;
    for (const StepProgress& step : routeProgress(PlantState(), lot, details))
      remarks += step.remark;
    QCOMPARE(remarks.mid(0, 4).join(u'|'), u("void|||repeated in pass 1"));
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
    scheduling::StepRow done;
    done.step = 1;
    done.station = "T";
    done.is_void = true;
    done.quantities = {
        {.name = "left", .unit = "nm", .high = 5.0, .count = 1, .mean = 7.0, .out_of_limits = 1},
        {"pattern", "pass/fail", 1.0, 1.0, 4, 0.5, 0.0, 1.0, 2}};
    LotDetails details;
    details.lot = "L";
    details.history = {done};
    const QList<StepProgress> route = routeProgress(state, lot, details);
    QCOMPARE(route.size(), 2);
    QVERIFY(route.first().kind != StepProgress::Kind::kDone);
    QCOMPARE(route.first().remark, u("void, left 7 nm, above 5, pattern fail (2 of 4)"));
    QCOMPARE(route.last().remark, u("measure left at most 5 nm, pattern pass/fail"));
  }
};

QTEST_MAIN(TstConsoleOperate)
#include "tst_console_operate.moc"
