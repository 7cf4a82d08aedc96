// Goal: imported lots keep their slots, IDs, holds and queue times; an import is atomic and can be
// repeated; and no scan of a box or wafer ID is ambiguous.
#include <QtTest>
#include <functional>

#include "services/plant_book/consequence.h"
#include "services/plant_book/rules/wafers.h"
#include "unit/dispatch/manual_line.h"

using namespace cohort;
using namespace cohort::services::dispatch;

namespace {

using services::dispatch::manual_line::manual_model;
using services::dispatch::manual_line::ManualLine;
using stations::kPlantHour;
using stations::kPlantMinute;

/// Returns a row for a lot in slots 1, 2 and 6 whose last operation was an hour ago.
ImportedLot wip_row(const std::string& lot, const char* operation) {
  return {.lot = lot,
          .product = "P",
          .operation = operation,
          .wafer_slots = {6, 1, 2},
          .wafer_ids = fmt::format("{0}-w6\n{0}-w1\n{0}-w2", lot),
          .box = lot + "-box",
          .idle_ms = kPlantHour};
}

/// Returns the manual line with a limit of five hours from op 20 to op 50.
stations::PlantModel long_zone_model() {
  stations::PlantModel model = manual_model();
  model.routes[0].queue_limits.push_back({2, 5, 5 * kPlantHour});
  return model;
}

}  // namespace

class TstLotImport : public QObject {
  Q_OBJECT

 private slots:
  void row_keepsItsSlotsIdsAndHold_andGetsNoSteps() {
    ManualLine line;
    ImportedLot row = wip_row("A", "30");
    row.hold = "streaks";
    row.priority = Priority::kHot;
    QCOMPARE(line.apply(ImportLots{{row, wip_row("B", "10")}}), "ok");
    const Lot& lot = line.lot("A");
    QCOMPARE(lot.step, 3);
    QCOMPARE(format_slots(lot), "1-2 6");
    QCOMPARE(wafer_name(line.book(), lot, lot.wafers.back()), "A-w6");
    QCOMPARE(carrier_name(lot), "A-box");
    QCOMPARE(lot.priority, Priority::kHot);
    QVERIFY(lot.history.empty());
    QVERIFY(lot.notes.front().text.starts_with("imported at op 30"));
    QCOMPARE(line.track_in("A", "WET-1", "30"), "lot-held");
    QCOMPARE(line.apply(ReleaseHold{"A"}), "ok");
    QCOMPARE(line.track_in("A", "WET-1", "30"), "ok");
    QCOMPARE(line.track_in("B", "WET-2", "10"), "ok");
  }

  void queueTime_runsFromBeforeThePlantStarted() {
    ManualLine line;
    line.advance_to(kPlantMinute);
    QCOMPARE(line.apply(ImportLots{{wip_row("A", "20")}}), "ok");
    QCOMPARE(deadline_of(line.lot("A")), 61 * kPlantMinute);
    line.advance_to(61 * kPlantMinute);
    QCOMPARE(line.state("A"), "waiting");
    line.advance_to(62 * kPlantMinute);
    QCOMPARE(line.holds("A"), "queue-time ");
  }

  void dates_areConvertedWithTheOrigin() {
    constexpr std::int64_t kOrigin = 1'800'000'000'000;
    ManualLine line;
    ImportedLot row = wip_row("A", "20");
    row.idle_ms = 0;
    row.last_step_utc_ms = kOrigin - (90 * kPlantMinute);
    row.due_utc_ms = kOrigin + (48 * kPlantHour);
    QCOMPARE(line.apply(ImportLots{{row}}), "time-invalid");
    QCOMPARE(line.apply(ImportLots{{row}, kOrigin - (2 * kPlantHour)}), "time-invalid");
    QCOMPARE(line.apply(ImportLots{{row}, kOrigin}), "ok");
    QCOMPARE(deadline_of(line.lot("A")), 30 * kPlantMinute);
    QCOMPARE(line.lot("A").due_ms, 48 * kPlantHour);
    // The client measures the origin again for each command.
    QCOMPARE(line.apply(ImportLots{{row}, kOrigin + 1'000}), "ok");
  }

  void expiredOrUnknownQueueTime_holdsTheLot_asThePreviewSays() {
    ManualLine line;
    ImportLots wip{{wip_row("late", "20"), wip_row("unknown", "20"), wip_row("free", "30")}};
    wip.rows[0].idle_ms = 3 * kPlantHour;
    wip.rows[1].idle_ms = wip.rows[2].idle_ms = 0;
    const auto preview = services::catalog::split_list(consequence_of(line.plant, wip, 0).value());
    QCOMPARE(preview.size(), 4U);
    QVERIFY(preview[0].contains("ON HOLD") && preview[0].contains("exceeded"));
    QVERIFY(preview[1].contains("ON HOLD") && preview[1].contains("unknown"));
    QCOMPARE(preview[3], "new lots: 3, on hold: 2, already imported: 0");
    QCOMPARE(line.apply(wip), "ok");
    QCOMPARE(line.state("late") + line.holds("late"), "heldqueue-time ");
    QCOMPARE(line.state("unknown") + line.holds("unknown"), "heldqueue-time ");
    QCOMPARE(line.state("free"), "waiting");
    QCOMPARE(line.apply(ReleaseHold{"late"}), "ok");
    line.advance_to(kPlantHour);
    QCOMPARE(line.track_in("late", "OVEN", "20"), "ok");
  }

  void zoneThatBeganEarlier_needsItsOwnStart() {
    ManualLine line(long_zone_model());
    ImportLots wip{{wip_row("known", "40"), wip_row("unknown", "40")}};
    wip.rows[0].in_zone_ms = kPlantMinute;
    QCOMPARE(line.apply(wip), "time-invalid");
    wip.rows[0].in_zone_ms = 4 * kPlantHour;
    QCOMPARE(line.apply(wip), "ok");
    QCOMPARE(deadline_of(line.lot("known")), kPlantHour);
    QCOMPARE(line.holds("known"), "");
    QCOMPARE(line.holds("unknown"), "queue-time ");
  }

  void timedWait_continues_orStartsOverIfItsStartIsUnknown() {
    stations::PlantModel model = manual_model();
    model.routes[0].step_rules[3].wait_after_ms = 3 * kPlantHour;
    ManualLine line(model);
    ImportLots wip{{wip_row("A", "40"), wip_row("B", "40")}};
    wip.rows[1].idle_ms = 0;
    QCOMPARE(line.apply(wip), "ok");
    QCOMPARE(line.lot("A").flow.wait_until_ms, 2 * kPlantHour);
    QCOMPARE(line.lot("B").flow.wait_until_ms, 3 * kPlantHour);
  }

  void oneInvalidRow_refusesTheWholeImport() {
    ManualLine line;
    const Bytes before = line.plant.encode();
    const auto import_with = [&line](const std::function<void(ImportedLot&)>& spoil) {
      ImportLots wip{{wip_row("A", "10"), wip_row("B", "10")}};
      spoil(wip.rows[1]);
      return line.apply(wip);
    };
    QCOMPARE(import_with([](ImportedLot& row) { row.lot = "A"; }), "name-in-use");
    QCOMPARE(import_with([](ImportedLot& row) { row.lot = "a b"; }), "name-invalid");
    QCOMPARE(import_with([](ImportedLot& row) { row.product = "Q"; }), "product-unknown");
    QCOMPARE(import_with([](ImportedLot& row) { row.operation = "3"; }), "step-invalid");
    QCOMPARE(import_with([](ImportedLot& row) { row.step = 1; }), "step-invalid");
    QCOMPARE(import_with([](ImportedLot& row) { row.wafer_slots = {1, 2, 2}; }), "slots-invalid");
    QCOMPARE(import_with([](ImportedLot& row) { row.wafer_slots = {1, 2, 26}; }), "slots-invalid");
    QCOMPARE(import_with([](ImportedLot& row) { row.wafer_ids = "one"; }), "slots-invalid");
    QCOMPARE(import_with([](ImportedLot& row) { row.box = "A-w1"; }), "name-in-use");
    QCOMPARE(import_with([](ImportedLot& row) { row.box = "A"; }), "name-in-use");
    QCOMPARE(import_with([](ImportedLot& row) { row.idle_ms = -1; }), "time-invalid");
    QCOMPARE(import_with([](ImportedLot& row) { row.hold.assign(257, 'x'); }), "reason-invalid");
    QCOMPARE(line.apply(ImportLots{std::vector<ImportedLot>(ImportLots::kMaxLots + 1)}),
             "lot-count-invalid");
    QVERIFY(line.plant.encode() == before);
  }

  void routeWithoutLabels_takesStepNumbers() {
    stations::PlantModel model = manual_model();
    model.routes[0].operations.clear();
    ManualLine line(model);
    QCOMPARE(line.apply(ImportLots{{wip_row("A", "6")}}), "step-invalid");
    QCOMPARE(line.apply(ImportLots{{wip_row("A", "3")}}), "ok");
    QCOMPARE(line.lot("A").step, 3);
  }

  void repetition_changesNothing_evenAfterTheLotsHaveLeft() {
    ManualLine line;
    QCOMPARE(line.apply(KeepArchive{{2, 2, 1'000 * kPlantHour}}), "ok");
    ImportLots wip{
        {wip_row("A", "50"), wip_row("B", "50"), wip_row("C", "30"), wip_row("E", "50")}};
    QCOMPARE(line.apply(wip), "ok");
    for (const char* lot : {"A", "B", "E"}) {
      line.now += kPlantMinute;
      QCOMPARE(line.track_in(lot, "LITHO", "50"), "ok");
      QCOMPARE(line.track_out(lot, 5), "ok");
    }
    QCOMPARE(line.apply(LabelLot{"C", "A-box"}), "ok");
    line.advance_to(kPlantHour);
    QVERIFY(line.book().lot("A") == nullptr);
    const Bytes before = line.plant.encode();
    QCOMPARE(line.apply(wip), "ok");
    QVERIFY(line.plant.encode() == before);
    wip.rows.push_back(wip_row("D", "10"));
    wip.rows[0].idle_ms += kPlantHour;
    QCOMPARE(line.apply(wip), "name-in-use");
    wip.rows[0].idle_ms -= kPlantHour;
    QCOMPARE(line.apply(wip), "ok");
    QVERIFY(line.last.released == std::vector<std::string>{"D"});
  }

  void label_setsAndCorrectsIds_withANote() {
    ManualLine line;
    line.start("A");
    QCOMPARE(line.apply(LabelLot{"A", "BOX-1", "1=K1\n2=K2"}), "ok");
    QCOMPARE(line.apply(LabelLot{"A", "BOX-1"}), "invalid-argument");
    QCOMPARE(line.apply(LabelLot{"A", "", "1=K2\n2=K1", false, "swapped"}), "ok");
    const LotNote& note = line.lot("A").notes.back();
    QCOMPARE(note.kind, NoteKind::kCorrection);
    QCOMPARE(note.text, "IDs set: slot 1: K2 (was K1), slot 2: K1 (was K2)");
    QCOMPARE(line.apply(LabelLot{"A", "", "1=", true}), "ok");
    QCOMPARE(carrier_name(line.lot("A")), "C0001");
    QCOMPARE(wafer_name(line.book(), line.lot("A"), line.lot("A").wafers[0]), "A.01");
    for (const char* ids : {"4=K4", "K4", "x=K4", "3=K3\n3=K4"}) {
      QCOMPARE(line.apply(LabelLot{"A", "", ids}), "slots-invalid");
    }
  }

  void ids_cannotBeConfusedWithOtherNames() {
    ManualLine line;
    line.start("A");
    line.start("B");
    line.apply(LabelLot{"A", "BOX-1", "1=K1\n2=P-001"});
    for (const char* id : {"BOX-1", "K1", "A", "OVEN", "A.03"}) {
      QCOMPARE(line.apply(LabelLot{"B", id}), "name-in-use");
      QCOMPARE(line.apply(LabelLot{"B", "", std::string("1=") + id}), "name-in-use");
    }
    for (const char* id : {"C0001", "two words", "<b>"}) {
      QCOMPARE(line.apply(LabelLot{"B", id}), "name-invalid");
    }
    QCOMPARE(line.apply(LabelLot{"B", "B", "1=B.01"}), "ok");
    QCOMPARE(line.apply(ReleaseLots{"P", 1, "BOX-1"}), "name-in-use");
    QCOMPARE(line.apply(SplitLot{"B", 1, "K1", "test"}), "name-in-use");
    QCOMPARE(line.apply(ReleaseLots{"P", 1, ""}), "ok");
    QCOMPARE(line.last.released.front(), "P-002");
    stations::PlantModel model = manual_model();
    model.stations.push_back({"BOX-1", 0, true});
    QCOMPARE(line.apply(ChangeModel{model}), "name-in-use");
  }

  void closedLot_freesItsBox_andAMergeKeepsTheWaferIds() {
    ManualLine line;
    line.apply(ImportLots{{wip_row("A", "30")}});
    line.start("B");
    QCOMPARE(line.apply(SplitLot{"A", 1, "A-1", "test"}), "ok");
    QCOMPARE(line.apply(LabelLot{"A-1", "A-box"}), "name-in-use");
    QCOMPARE(line.apply(LabelLot{"A-1", "spare"}), "ok");
    QCOMPARE(line.apply(MergeLot{"A-1", "A", "test"}), "ok");
    QCOMPARE(line.apply(LabelLot{"B", "spare"}), "ok");
    QCOMPARE(line.apply(LabelLot{"B", "", "1=A-w6"}), "name-in-use");
  }

  void start_acceptsIds_forOneLot() {
    ManualLine line;
    ReleaseLots start{"P", 2, "", Priority::kNormal, {.wafers = 2}, 0, "BOX-1", "2=K2"};
    QCOMPARE(level_of(start), feature::kLotImport.level);
    QCOMPARE(line.apply(start), "lot-count-invalid");
    start.count = 1;
    QCOMPARE(line.apply(start), "ok");
    const Lot& lot = line.lot("P-001");
    QCOMPARE(carrier_name(lot), "BOX-1");
    QCOMPARE(wafer_name(line.book(), lot, lot.wafers[1]), "K2");
    QCOMPARE(line.apply(start), "name-in-use");
  }
};

QTEST_GUILESS_MAIN(TstLotImport)
#include "tst_lot_import.moc"
