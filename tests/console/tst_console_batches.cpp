// Goal: batches report each lot's result, dispositions never repeat or release more than they say,
// and the history follows the wafers. Method: the models and the real window, with scripted
// replies.
#include <QLineEdit>
#include <QPushButton>
#include <QTabBar>
#include <QTest>

#include "console/lots_fixture.h"
#include "console/models/disposition/disposition.h"
#include "console/models/lots/lot_tables.h"
#include "console/models/lots/route_progress.h"
#include "console/models/lots/wafer_history.h"
#include "console/models/operations/lot_batches.h"
#include "console/pages/commands/batch_dialog.h"
#include "console/pages/common/data_table.h"
#include "console/pages/common/slot_map.h"
#include "console/window_fixture.h"
#include "services/clients/operate/value_sheet.h"
#include "stations/model/step_spec.h"
#include "stations/wafer_outcome.h"

using namespace cohort::console;
using namespace cohort::console::fixture;
using Status = BatchRun::Status;

namespace {

/// Returns a plant in which TRK1 is a metrology tool.
PlantStatePtr gaugePlant(const QList<Lot>& lots) {
  QList<PlantEvent> events = plantWith(lots);
  std::get<Figures>(events[1].body).stations[0].kind = "metrology";
  return fold(events);
}

scheduling::StepRow stepRecord(int step, const char* station, const char* recipe, qint64 endMs) {
  scheduling::StepRow record;
  record.step = step;
  record.station = station;
  record.details.recipe = recipe;
  record.completed_ms = record.completed_utc_ms = record.order = endMs;
  return record;
}

/// Returns the details of a lot that was etched, and then measured at `endMs`.
LotDetails measuredLot(const char* name, qint64 endMs) {
  LotDetails details;
  details.lot = name;
  details.state = "held";
  details.step = 3;
  details.history = {stepRecord(1, "ETC2", "etch", endMs - 1), stepRecord(2, "TRK1", "cd", endMs)};
  return details;
}

/// Returns a chart whose run "N" ends at 10 * N and has lot "A-N". Runs 2 and 4 are violations.
ControlChart driftingChart() {
  ControlChart chart;
  chart.name = chart.recipe = "cd";
  chart.sensor = "TRK1.cd";
  chart.station = "TRK1";
  for (int number = 1; number <= 5; ++number) {
    ChartRun& run = chart.runs.emplace_back();
    run.name = QString::number(number);
    run.endMs = 10LL * number;
    run.plantLots = {"A-" + run.name};
    if (number != 3) run.location.value = 1;
    run.location.isViolation = number % 2 == 0;
  }
  return chart;
}

QStringList commandLines(const BatchItem& item) {
  QStringList lines;
  for (const CommandDraft& draft : item.steps) {
    lines +=
        toQString(catalog::format_command_line(commandOf(draft.action), argumentsOf(draft, "R")));
  }
  return lines;
}

BatchItem planOne(const PlantStatePtr& state, const LotDetails& details, Disposition disposition) {
  RunReview review = reviewRun(driftingChart(), "2").value_or(RunReview());
  review.details = {details};
  return dispositionBatch(state, review, disposition, {details.name()}).plan({}).first();
}

void report(PlantState& state, const BatchRun::Outgoing& command, CommandPhase phase) {
  CommandRecord& record = state.commands.emplace_back();
  record.id = QString::number(command.draft.requestId);
  record.phase = phase;
  record.answer = phase == CommandPhase::kReported ? "" : "no";
}

template <typename Widget>
Widget* named(const QWidget& parent, const char* name) {
  for (Widget* const widget : parent.findChildren<Widget*>()) {
    if (widget->accessibleName() == name) return widget;
  }
  qFatal("no widget is named %s", name);
}

}  // namespace

class TstConsoleBatches : public QObject {
  Q_OBJECT

 private slots:
  void run_reportsEachLot_andAnnotatesOnlyWhatWasDone() {
    QList<BatchItem> items;
    for (const char* name : {"A-1", "A-2", "A-3", "A-4"}) {
      items += BatchItem{
          name,
          {draftOf(CommandAction::kCommentLot, name), draftOf(CommandAction::kResumeLot, name)}};
    }
    items.last().refusal = "busy";
    BatchRun run(items, ChartDecision{"Use as is", "run 7", "T.cd", 70}, QString(200, u'ü'));
    PlantState state;
    const auto first = run.advance(state, 0);
    QCOMPARE(first.size(), 3);
    QVERIFY(first.at(0).draft.batchId != 0 &&
            first.at(0).draft.batchId == first.at(2).draft.batchId);
    QVERIFY(first.at(0).draft.arguments.at("text").starts_with("Use as is (run 7): ü"));
    report(state, first.at(0), CommandPhase::kReported);
    report(state, first.at(1), CommandPhase::kRejected);
    const auto second = run.advance(state, 29'000);
    QVERIFY(second.size() == 1 && second.first().draft.action == CommandAction::kResumeLot);
    report(state, second.first(), CommandPhase::kReported);
    const auto annotation = run.advance(state, 30'000);
    QVERIFY(annotation.size() == 1 && !run.isFinished());
    const catalog::Arguments& arguments = annotation.first().draft.arguments;
    QVERIFY(arguments.at("text").starts_with("Use as is (A-1): ü") &&
            arguments.at("text").size() <= 400);
    QVERIFY(arguments.at("from_ns") == "70" && arguments.at("sensor") == "T.cd");
    report(state, annotation.first(), CommandPhase::kReported);
    QVERIFY(run.advance(state, 30'001).isEmpty() && run.isFinished());
    const QList<Status> expected = {Status::kDone, Status::kFailed, Status::kUnknown,
                                    Status::kExcluded, Status::kDone};
    QVERIFY(std::ranges::equal(run.rows(), expected, {}, &BatchRun::Row::status));
  }

  void stoppedRun_sendsNoFurtherLots() {
    BatchRun run(QList<BatchItem>(20, {"A-1", {draftOf(CommandAction::kHoldLot, "A-1")}}), {}, {});
    PlantState state;
    const auto sent = run.advance(state, 0);
    QCOMPARE(sent.size(), 8);
    run.stop();
    QVERIFY(!run.isFinished());
    for (const auto& command : sent) report(state, command, CommandPhase::kReported);
    QVERIFY(run.advance(state, 1).isEmpty() && run.isFinished());
  }

  void stepNumber_appliesOnlyToLotsOnTheSameRoute() {
    Lot other = lot("A-3", 9);
    other.route = QString("private route");
    const PlantStatePtr state = fold(plantWith({lot("A-1", 9), lot("A-2", 9), other}));
    const CommandBatch batch =
        selectionBatch(state, CommandAction::kHoldLot, {"A-1", "A-2", "A-3"});
    QCOMPARE(batch.title, "Hold 3 lots");
    QVERIFY(batch.plan({}).last().refusal.isEmpty());
    const QList<BatchItem> items = batch.plan({{"step", "3"}});
    QVERIFY(items.at(1).refusal.isEmpty() && items.at(2).refusal.contains("route differs"));
  }

  void dialog_excludesALotThatMovedOn_andSendsWhatWasSeen() {
    Bench bench;
    bench.window.apply(plantWith({lot("A-1", 9), lot("A-2", 9)}));
    bench.window.goTo("lots", "A-1");
    named<DataTable>(bench.window, "WIP")->selectAll();
    QCoreApplication::processEvents();
    for (QPushButton* const button : bench.window.page("lots")->findChildren<QPushButton*>()) {
      if (button->text() == "Scrap…") button->click();
    }
    auto* const dialog = bench.window.findChild<BatchDialog*>();
    QCOMPARE(dialog->windowTitle(), "Scrap all wafers of 2 lots");
    named<QLineEdit>(*dialog, "Reason")->setText("dropped");
    QVERIFY(!dialog->confirmButton()->isEnabled());
    const auto preview = [&bench](const char* seen, const char* changed) {
      const HistoryQuestion question = bench.source.questions.last();
      emit bench.source.answered(
          {question.number,
           {},
           Previews{{{{}, "closed", "waiting at S2", {}, {}}, {{}, "closed", seen, changed, {}}}}});
      return std::get<PreviewQuery>(question.body);
    };
    preview("waiting at S2", "");
    QCOMPARE(dialog->confirmButton()->text(), "Scrap all wafers of 2 lots");
    Lot moved = lot("A-2", 9);
    moved.step = 3;
    bench.now += 2'000;
    bench.window.apply({heardAt(2'100, LotTable{{lot("A-1", 9), moved}, {}})});
    QCOMPARE(preview("waiting at S3", "the lot is now at S3").drafts.last().seen, "waiting at S2");
    QCOMPARE(dialog->confirmButton()->text(), "Apply to 1 of 2 lots");
    dialog->confirmButton()->click();
    QCOMPARE(bench.source.submitted.size(), 1);
    QVERIFY(bench.source.submitted.first().target == "A-1" &&
            bench.source.submitted.first().seen == "waiting at S2");
    dialog->reject();
    QVERIFY(dialog->isVisible() && !dialog->isFinished());
  }

  void review_listsTheLotsBetweenGoodRuns() {
    ControlChart chart = driftingChart();
    const auto review = [&chart](const char* run) {
      return reviewRun(chart, run).value_or(RunReview());
    };
    QCOMPARE(review("5").lots, QStringList("A-5"));
    QCOMPARE(review("4").lots, QStringList({"A-2", "A-3", "A-4"}));
    QVERIFY(review("4").lastGoodRun == "1" && review("4").caveat.contains("plotted"));
    chart.excursions = {{"4", "1", {"U-1", "A-2", "A-4"}, true}};
    QCOMPARE(review("2").lots, QStringList({"U-1", "A-2", "A-4", "A-3"}));
    QVERIFY(review("2").caveat.isEmpty());
  }

  void review_followsSplitsAfterTheMeasurement() {
    Lot early = lot("A-2.1", 9);
    Lot late = lot("A-2.2", 9);
    early.parent = late.parent = QString("A-2");
    const PlantStatePtr state = gaugePlant({lot("A-2", 9), early, late});
    RunReview review = reviewRun(driftingChart(), "2").value_or(RunReview());
    QVERIFY(lotsToRead(*state, review).contains("A-2.1"));
    review.details = {measuredLot("A-2", 20), measuredLot("A-2.1", 90), measuredLot("A-2.2", 20)};
    const QList<TableRow> rows = affectedLotRows(*state, review);
    QVERIFY(rows.size() == 4 && rows.last().id == "A-2.2");
    QCOMPARE(suspectTools(*state, review).last().name, "ETC2");
    QCOMPARE(upstreamRun(*state, review, "ETC2", {}).step, 1);
  }

  void useAsIs_releasesOnlyTheHoldsOfThatMeasurement() {
    const PlantStatePtr state = gaugePlant({lot("A-2", 9)});
    LotDetails details = measuredLot("A-2", 20);
    details.holds = {{1, "drift", 0, "chart", {}, "TRK1"},
                     {2, "scratch", 0, "user", {}},
                     {3, "flow", 0, "chart", {}, "ETC2"}};
    const BatchItem item = planOne(state, details, Disposition::kUseAsIs);
    QCOMPARE(commandLines(item), QStringList("cohort lots release-hold A-2 --hold 1 --reason R"));
    QVERIFY(item.remark.contains("hold 2 remains") && item.steps.first().seen == "held at S3");
    details.history.push_back(stepRecord(2, "TRK1", "cd", 99));
    QCOMPARE(planOne(state, details, Disposition::kUseAsIs).steps.first().action,
             CommandAction::kCommentLot);
  }

  void remeasure_neverRepeatsProcessing() {
    const PlantStatePtr state = gaugePlant({lot("A-2", 9)});
    LotDetails details = measuredLot("A-2", 20);
    QCOMPARE(commandLines(planOne(state, details, Disposition::kRemeasure)),
             QStringList("cohort lots rework A-2 --step 2 --reason R"));
    const PlantStatePtr withoutGauge = fold(plantWith({lot("A-2", 9)}));
    QVERIFY(planOne(withoutGauge, details, Disposition::kRemeasure)
                .refusal.contains("not a metrology"));
    details.history.push_back(stepRecord(3, "ETC1", "etch", 30));
    QVERIFY(planOne(state, details, Disposition::kRemeasure).refusal.contains("has run S3"));
  }

  void experiment_holdsBeforeItSplits() {
    const CommandBatch batch = experimentBatch(*fold(plantWith({lot("A-1", 9)})), "A-1", {4, 5});
    catalog::Arguments arguments = batch.draft.arguments;
    arguments.insert({{"step", "2"}, {"variant", "v"}, {"merge_step", "3"}});
    const QStringList lines = commandLines(batch.plan(arguments).first());
    QVERIFY2(lines.size() == 3 && lines.at(0).contains("hold A-1") &&
                 lines.at(1).contains("--slots 4,5 --child A-1-X1") &&
                 lines.at(2).contains("edit-route A-1-X1 replace"),
             qPrintable(lines.join(u'\n')));
    arguments["merge_step"] = "2";
    QVERIFY(!batch.plan(arguments).first().refusal.isEmpty());
  }

  void history_ordersStepsAndNotes_andFollowsMergedWafers() {
    const PlantStatePtr state = fold(plantWith({}));
    LotDetails details = measuredLot("A-1", 20);
    details.notes = {
        {.kind = "comment", .history_size = 1, .step = 2, .at_ms = 19, .text = "before"},
        {.kind = "comment", .history_size = 2, .step = 3, .at_ms = 20, .text = "after"}};
    details.wafer_groups = {{{"B.01"}, {"B"}, {stepRecord(1, "ETC1", "etch", 5)}}};
    const auto entries = [&](const QStringList& wafers) {
      QStringList texts;
      for (const TableRow& row :
           waferHistoryRows(*state, lot("A-1", 9), historyOfWafers(details, wafers), Zone::kUtc)) {
        texts += row.cells.at(1).text;
      }
      return texts;
    };
    QVERIFY(entries({}).first().contains("merged from B"));
    QCOMPARE(
        entries({"A-1.01", "B.01"}).mid(1),
        QStringList({"Comment: after", "S2 cd on TRK1", "Comment: before", "S1 etch on ETC2"}));
    QCOMPARE(entries({"B.01"}), QStringList("S1 etch on ETC1"));
    details.lost_periods = {{.number = 1, .cause = "restore"}};
    QVERIFY(entries({"B.01"}).first().contains("may be missing"));
  }

  void notes_ofMergedWafers_areListedOnce_beforeTheLotsOwn() {
    const scheduling::NoteRow shared{.kind = "comment", .history_size = 1, .text = "shared"};
    LotDetails details = measuredLot("A-1", 20);
    details.notes = {shared};
    details.wafer_groups = {
        {{"B.01"}, {"B"}, {}, false, {shared, {.kind = "comment", .text = "old"}}}};
    details.wafer_groups.front().notes.front().history_size = 0;
    QStringList texts;
    for (const ListedNote& note : listNotes(details)) texts += noteText(note);
    QCOMPARE(texts, QStringList({"Comment (wafers from B): old", "Comment: shared"}));
  }

  void values_listAbnormalOutcomes_andVerdicts_asTheServiceNamesThem() {
    scheduling::StepRow step;
    step.wafer_outcomes = {
        {"W1", 1, std::string(to_string(cohort::stations::WaferOutcome::kProcessed))},
        {"W2", 2, "aborted"}};
    const QList<TableRow> rows = waferValueRows(step, {});
    QCOMPARE(rows.size(), 1);
    QCOMPARE(rows.first().cells.at(1).text, "W2");
    QVERIFY(cohort::services::operate::is_pass_fail(
        {.unit = std::string(cohort::stations::kPassFailUnit)}));
  }

  void omittedValues_areFetchedForTheSelectedStep() {
    Bench bench;
    bench.window.apply(plantWith({lot("A-1", 9)}));
    bench.window.goTo("lots", "A-1");
    named<QTabBar>(bench.window, "Route or history")->setCurrentIndex(1);
    LotDetails details = measuredLot("A-1", 20);
    details.history.back().details_omitted = true;
    emit bench.source.answered({bench.source.questions.last().number, {}, details});
    QVERIFY(named<DataTable>(bench.window, "Wafer history")->selectId("step 1"));
    QCOMPARE(std::get<LotDetailsQuery>(bench.source.questions.last().body).job, 20);
    details.history.back().quantities = {
        {.name = "cd", .low = 8.0, .high = 10.0, .values = {{"W1", 1, 7}, {"W2", 2, 9}}}};
    emit bench.source.answered({bench.source.questions.last().number, {}, details});
    const SortedIndexModel& values = *named<DataTable>(bench.window, "Values of the op")->rows();
    QCOMPARE(values.rowCount(), 2);
    QVERIFY(values.cellAt(0, 3).mark != CellMark::kNone &&
            values.cellAt(1, 3).mark == CellMark::kNone);
  }

  void slotMap_dropsAPick_ifTheWaferChanges() {
    SlotMap map;
    map.setWafers({{1, "W1"}, {2, "W2"}, {3, "W3"}});
    for (const char* slot : {"Slot 1", "Slot 2", "Slot 3", "Slot 4"})
      named<QAbstractButton>(map, slot)->click();
    QCOMPARE(map.pickedSlots(), QList<int>({1, 2, 3}));
    map.setWafers({{1, "W1"}, {2, "X7"}}, {{"W3", 3, 0, 0, 0, "broken"}});
    QCOMPARE(map.pickedWafers(), QStringList("W1"));
  }

  void queueTime_sortsTheMostUrgentLotFirst() {
    Lot over = lot("A-2", 9);
    Lot later = lot("A-3", 9);
    over.deadlineMs = kPlantNowMs - (2 * kHourMs);
    later.deadlineMs = kPlantNowMs + (10 * kHourMs);
    WipTable table;
    table.setState(fold(plantWith({lot("A-1", 9), later, over})), Zone::kUtc);
    const QList<Column>& columns = table.columns();
    const auto column =
        int(std::ranges::find(columns, QString("qtime"), &Column::key) - columns.begin());
    table.sort(column);
    QVERIFY(table.idAt(0) == "A-2" && table.idAt(1) == "A-3");
    QCOMPARE(table.cellAt(0, column).text, "2.0 h over");
  }
};

QTEST_MAIN(TstConsoleBatches)
#include "tst_console_batches.moc"
