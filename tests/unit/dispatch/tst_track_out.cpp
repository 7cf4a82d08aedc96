// Goal: a step is recorded once, with complete values, and a mistake can be corrected without
// losing a record or a rule.
// Method: examples on a small manual line, then random commands.
#include <fmt/format.h>

#include <QtTest>
#include <array>
#include <map>

#include "platform/base/rng.h"
#include "services/plant_book/rules/typed_values.h"
#include "unit/dispatch/manual_line.h"

using namespace cohort;
using namespace cohort::services::dispatch;

namespace {

using services::dispatch::manual_line::manual_model;
using services::dispatch::manual_line::ManualLine;
using stations::kPlantHour;
using stations::kPlantMinute;
using stations::Measurement;

/// Runs op 10 at time zero, and tracks lot L in for op 20 an hour later.
void load_oven(ManualLine& line) {
  line.start("L");
  line.track_in("L", "WET-1", "10");
  line.track_out("L", 1);
  line.advance_to(kPlantHour);
  line.track_in("L", "OVEN", "20");
}

/// Returns the parsed values as "slot:value" pairs, or the error.
std::string parse_values(const std::vector<stations::PlannedMeasurement>& plan, const char* list) {
  Lot lot;
  lot.id = "L";
  lot.wafers = {{1, 1, 1}, {1, 2, 2}, {1, 5, 5}};
  const auto results = parse_typed_values(list, plan, lot);
  if (!results) return results.error().text;
  std::string text;
  for (const stations::QuantityResult& entry : results->entries) {
    for (const stations::WaferResult& wafer : entry.wafers) {
      for (const stations::SiteResult& site : wafer.sites)
        text += fmt::format("{}:{} ", wafer.slot, site.value);
    }
  }
  return text;
}

Command random_command(Rng& random, const ManualLine& line) {
  constexpr std::array kLots{"L", "M", "N"};
  constexpr std::array kTools{"WET-1", "WET-2", "OVEN", "LITHO"};
  const char* const name = kLots.at(random.below(kLots.size()));
  const char* const other = kLots.at(random.below(kLots.size()));
  const char* const tool = kTools.at(random.below(kTools.size()));
  const Lot& lot = line.lot(name);
  const auto last_step = static_cast<std::uint16_t>(lot.step - 1);
  const auto past = line.now - (static_cast<PlantTime>(random.below(60)) * kPlantMinute);
  const auto at_ms = random.below(5) == 0 ? std::optional(past) : std::nullopt;
  const std::string reason = at_ms ? "outage" : "";
  const std::uint64_t choice = random.below(20);
  if (choice < 8) {
    TrackIn in{.lot = name,
               .station = tool,
               .steps = std::to_string(lot.step),
               .at_ms = at_ms,
               .reason = reason};
    if (lot.step == 4) in.materials = "B1";
    if (choice == 0) in.more_lots = other;
    if (choice == 0) in.steps += fmt::format(",{}", line.lot(other).step);
    return in;
  }
  const char* const values = choice == 8 ? "thickness=10,100" : "thickness=10,10";
  if (choice < 12)
    return TrackOut{name, lot.step, lot.pass, lot.step == 2 ? values : "", "", at_ms, reason};
  if (choice == 12) return AbortStep{name, lot.step, lot.pass, random.below(2) == 0, "x"};
  if (choice == 13) return UndoTrackOut{name, last_step, "x"};
  if (choice == 14) return ResolveLot{name, random.below(2) == 0, "x"};
  if (choice == 15) return ReworkLot{name, 1, "x"};
  if (choice == 16) return SetStation{tool, EquipmentState::kUnscheduledDown, "x"};
  if (choice == 17) return SetStation{tool, EquipmentState::kStandby, "x"};
  return ReleaseHold{name, lot.holds.empty() ? 0 : lot.holds.front().number, "x"};
}

}  // namespace

class TstTrackOut : public QObject {
  Q_OBJECT

 private slots:
  void trackOut_recordsTheStepOnceAndQueuesItsRun() {
    ManualLine line;
    load_oven(line);
    line.advance_to(3 * kPlantHour);
    QCOMPARE(line.track_out("L", 2), "values-invalid");
    QCOMPARE(line.track_out("L", 2, "thickness@2=9.5,10.5"), "ok");
    QCOMPARE(line.track_out("L", 2, "thickness@2=9.5,10.5"), "step-invalid");
    QCOMPARE(line.track_out("L", 3), "not-tracked-in");
    QCOMPARE(line.holds("L"), "");
    const StepRecord record = line.lot("L").history.back();
    QCOMPARE(line.lot("L").history.size(), 2U);
    QCOMPARE(record.measured, 10.0);
    QCOMPARE(record.quantities.at(0).wafers.at(0).wafer.number, 2);
    QCOMPARE(line.book().station("OVEN")->busy_ms, 2 * kPlantHour);

    const auto runs = line.book().manual.unsent_runs;
    QCOMPARE(runs.size(), 2U);
    QVERIFY(runs[1].id == record.order && runs[1].quantities == record.quantities);
    line.apply(ConfirmRun{runs[0].id});
    line.apply(ConfirmRun{runs[0].id});
    QCOMPARE(line.book().manual.unsent_runs.size(), 1U);
  }

  void typedValues_followThePlan() {
    const std::vector<stations::PlannedMeasurement> depth{
        {.quantity = {"depth", "um", 1, 2}, .wafers = 2, .sites = 2}};
    QCOMPARE(parse_values(depth, "depth@5 = 1.5, +2\ndepth@1=1e0,-3"), "1:1 1:-3 5:1.5 5:2 ");
    QCOMPARE(parse_values(depth, "depth@1=1,2"),
             "depth needs values for 2 wafers of lot L, but has them for 1; enter them like "
             "depth@1=V1,V2");
    QCOMPARE(parse_values(depth, "depth@3=1,2"),
             "lot L has no wafer in slot '3'; its slots are 1, 2, 5");
    QCOMPARE(parse_values(depth, "depth@1=1,2\ndepth@1=1,2"), "depth is given twice for slot 1");
    QCOMPARE(parse_values(depth, "width=1"),
             "this step has no value 'width' to enter; allowed: depth");
    QVERIFY(parse_values(depth, "depth=1,2").starts_with("depth needs the slot"));
    QVERIFY(parse_values(depth, "depth@1=1,5,1,6")
                .starts_with("depth needs 2 values per wafer, not 4"));
    for (const char* wrong : {"depth@1=1,", "depth@1=nan,1", "depth@1=inf,1", "depth@1=1um,1"}) {
      QVERIFY2(parse_values(depth, wrong).contains("is not a number"), wrong);
    }
    const std::vector<stations::PlannedMeasurement> pattern{
        {.quantity = {"pattern", "pass/fail", 1, 1}, .wafers = 0}};
    QCOMPARE(parse_values(pattern, "pattern@2=FAIL\npattern=pass"), "1:1 2:0 5:1 ");
    QCOMPARE(parse_values(pattern, "pattern=1"),
             "pattern: '1' is not a verdict; enter pass or fail");
  }

  void valueOutsideItsLimits_isStoredAndHoldsTheLot() {
    auto model = manual_model();
    model.routes[0].step_specs[2].measures = {
        {.quantity = {"residue", "nm", -Measurement::kNoLimit, 5}},
        {.quantity = {"pattern", "pass/fail", 1, 1}, .wafers = 0}};
    ManualLine line(model);
    load_oven(line);
    QCOMPARE(line.track_out("L", 2, "residue@1=7\npattern=pass\npattern@3=fail"), "ok");
    QCOMPARE(line.state("L"), "held");
    QCOMPARE(line.lot("L").holds.at(0).reason,
             "residue 7 nm in slot 1 is above 5; pattern failed in slot 3");
    QVERIFY(!line.lot("L").history.back().quantities.at(0).low);
  }

  void hold_takesEffectAtTrackOut() {
    ManualLine line;
    load_oven(line);
    QCOMPARE(line.apply(HoldLot{"L", "question"}), "ok");
    QCOMPARE(line.state("L"), "processing");
    QCOMPARE(line.track_out("L", 2, "thickness=10,10"), "ok");
    QCOMPARE(line.state("L"), "held");
  }

  void lotsOfABatch_leaveOneByOne() {
    ManualLine line;
    line.start("L");
    line.start("M", 3);
    line.apply(TrackIn{.lot = "L", .station = "WET-1", .steps = "1,3", .more_lots = "M"});
    line.advance_to(10 * kPlantMinute);
    QCOMPARE(line.track_out("L", 1), "ok");
    QCOMPARE(line.state("L") + " " + line.state("M"), "waiting processing");
    QCOMPARE(deadline_of(line.lot("L")), 130 * kPlantMinute);
    QCOMPARE(line.track_out("M", 3), "ok");
    QCOMPARE(line.lot("M").history.back().step, 3);
    QVERIFY(line.lot("L").history.back().order != line.lot("M").history.back().order);
    QCOMPARE(line.book().station("WET-1")->jobs, 1U);
    QVERIFY(line.book().orders.empty());
  }

  void abortBeforeTheStart_keepsTheQueueTimeRunning() {
    ManualLine line;
    load_oven(line);
    QCOMPARE(line.apply(AbortStep{"L", 2, 0, true, "wrong box"}), "ok");
    QCOMPARE(line.state("L"), "waiting");
    QCOMPARE(line.book().station("OVEN")->log.state, EquipmentState::kStandby);
    line.advance_to((2 * kPlantHour) + 1);
    QCOMPARE(line.holds("L"), "queue-time ");
  }

  void abort_holdsTheLotUntilItIsResolved() {
    ManualLine line;
    load_oven(line);
    QCOMPARE(line.apply(AbortStep{"L", 2, 0, false, "gas alarm"}), "ok");
    line.advance_to(5 * kPlantHour);
    QCOMPARE(line.holds("L"), "outcome-unknown ");
    QCOMPARE(line.track_in("L", "OVEN", "20"), "resolve-required");
    QCOMPARE(line.apply(ResolveLot{"L", false, "no oxide"}), "ok");
    QCOMPARE(line.holds("L"), "queue-time ");
  }

  void toolLoggedDown_holdsItsLots() {
    ManualLine line;
    load_oven(line);
    QCOMPARE(line.apply(SetStation{"OVEN", EquipmentState::kUnscheduledDown, "leak"}), "ok");
    QCOMPARE(line.holds("L"), "outcome-unknown ");
    QCOMPARE(line.track_out("L", 2, "thickness=10,10"), "ok");
    QCOMPARE(line.state("L"), "waiting");
  }

  void undo_correctsAValueAndKeepsTheOldOne() {
    ManualLine line;
    load_oven(line);
    line.advance_to(4 * kPlantHour);
    line.track_out("L", 2, "thickness=10,100");
    line.advance_to(5 * kPlantHour);
    QCOMPARE(line.apply(UndoTrackOut{"L", 1, "typo"}), "step-invalid");
    QCOMPARE(line.apply(UndoTrackOut{"L", 2, "typo"}), "ok");
    QCOMPARE(line.holds("L"), "outcome-unknown ");
    QVERIFY(line.book().manual.unsent_runs.back().is_void);
    QCOMPARE(line.track_out("L", 2, "thickness=10,10.5"), "ok");
    const Lot& lot = line.lot("L");
    QCOMPARE(line.state("L"), "waiting");
    QCOMPARE(lot.history.size(), 3U);
    QCOMPARE(lot.history[1].measured, 55.0);
    QCOMPARE(lot.history[2].started_ms, kPlantHour);
    QCOMPARE(lot.history[2].completed_ms, 4 * kPlantHour);
    QVERIFY(lot.flow.reworks.empty());
    const auto note = std::ranges::find(lot.notes, NoteKind::kVoid, &LotNote::kind);
    QVERIFY(note != lot.notes.end() && !note->voids(0) && note->voids(1) && !note->voids(2));
  }

  void undo_restoresTheTimersFromBeforeTheStep() {
    auto model = manual_model();
    model.routes[0].queue_limits.push_back({2, 3, kPlantHour});
    ManualLine line(model);
    load_oven(line);
    line.track_out("L", 2, "thickness=10,10");
    const Lot done = line.lot("L");
    QCOMPARE(line.apply(UndoTrackOut{"L", 2, "wrong lot"}), "ok");
    QVERIFY(done.groups[0].past.completed.contains(2));
    QVERIFY(!line.lot("L").groups[0].past.completed.contains(2));
    QVERIFY(line.lot("L").holds.at(0).reason.ends_with("from op 10 ends at 0 d 02:00"));
    QCOMPARE(line.apply(ResolveLot{"L", false, "never loaded"}), "ok");
    QCOMPARE(line.lot("L").timers.size(), 1U);
    QCOMPARE(line.lot("L").timers[0].to_step, 2);
    QCOMPARE(line.track_in("L", "OVEN", "20"), "ok");
  }

  void undo_isRefusedOnceTheLotHasChanged() {
    const std::vector<Command> changes{TrackIn{.lot = "L", .station = "WET-1", .steps = "3"},
                                       SplitLot{"L", 1, "C", "x"}, ScrapWafers{"L", 1, "x"},
                                       SkipStep{"L", 3, "x"}, ReworkLot{"L", 1, "x"}};
    for (const Command& change : changes) {
      ManualLine line;
      load_oven(line);
      line.track_out("L", 2, "thickness=10,10");
      QCOMPARE(line.apply(change), "ok");
      line.apply(AbortStep{"L", 3, 0, true, "x"});
      QCOMPARE(line.apply(UndoTrackOut{"L", 2, "typo"}), "nothing-to-undo");
    }
  }

  void abortAtAConnectedTool_isARequest_andTheLotCannotMoveOn() {
    auto model = manual_model();
    model.stations[2].is_manual = false;
    ManualLine line(model);
    load_oven(line);
    const std::uint64_t order = line.lot("L").order;
    line.apply(PermitStart{order});
    QCOMPARE(line.apply(AbortStep{"L", 0, {}, false, "arcing"}), "lot-busy");
    line.apply(OrderStarted{order});
    QCOMPARE(line.apply(AbortStep{"L", 1, {}, false, "arcing"}), "step-invalid");
    QCOMPARE(line.apply(AbortStep{"L", 2, {}, true, "arcing"}), "lot-busy");
    QCOMPARE(line.apply(AbortStep{"L", 0, {}, false, "arcing"}), "ok");
    QCOMPARE(line.state("L"), "processing");
    QCOMPARE(line.apply(OrderDone{order, kPlantHour, 2 * kPlantHour}), "ok");
    QCOMPARE(line.track_out("L", 2, "thickness=10,10"), "ok");
    QCOMPARE(line.state("L"), "held");
  }

  void abortWithoutAJob_namesTheState() {
    ManualLine line(manual_model());
    line.start("L");
    QCOMPARE(line.apply(AbortStep{"L", 0, {}, false, "x"}), "not-tracked-in");
    QVERIFY(line.refusal().contains("no job at a tool to abort (state: waiting)"));
  }

  void abortAtAManualTool_needsTheStep() {
    ManualLine line(manual_model());
    load_oven(line);
    QCOMPARE(line.apply(AbortStep{"L", 0, {}, false, "gas alarm"}), "step-invalid");
  }

  void connectedTool_waitsForTheTypedValues() {
    auto model = manual_model();
    model.stations[2].is_manual = false;
    ManualLine line(model);
    load_oven(line);
    line.apply(PermitStart{line.lot("L").order});
    line.advance_to(3 * kPlantHour);
    const OrderDone done{line.lot("L").order, kPlantHour, 3 * kPlantHour};
    QCOMPARE(line.apply(done), "ok");
    QCOMPARE(line.apply(done), "ok");
    QVERIFY(line.last.repeated);
    QCOMPARE(line.state("L"), "processing");
    QCOMPARE(line.apply(AbortStep{"L", 2, 0, true, "x"}), "lot-busy");
    line.advance_to(9 * kPlantHour);
    QCOMPARE(line.track_out("L", 2, "thickness=10,10"), "ok");
    QCOMPARE(line.holds("L"), "");
    QCOMPARE(line.lot("L").history.back().completed_ms, 3 * kPlantHour);
  }

  void timedWait_countsFromTheLatestPossibleEnd_data() {
    QTest::addColumn<bool>("is_connected");
    QTest::newRow("the tool's result arrives late") << true;
    QTest::newRow("the job was aborted") << false;
  }
  void timedWait_countsFromTheLatestPossibleEnd() {
    QFETCH(bool, is_connected);
    auto model = manual_model();
    model.stations[2].is_manual = !is_connected;
    model.routes[0].step_rules[2].wait_after_ms = 5 * kPlantHour;
    ManualLine line(model);
    load_oven(line);
    if (is_connected) line.apply(PermitStart{line.lot("L").order});
    line.advance_to(4 * kPlantHour);
    const OrderDone done{line.lot("L").order, kPlantHour, 2 * kPlantHour};
    QCOMPARE(is_connected ? line.apply(done) : line.apply(AbortStep{"L", 2, 0, false, "x"}), "ok");
    line.advance_to(6 * kPlantHour);
    QCOMPARE(line.track_out("L", 2, "thickness=10,10"), "ok");
    QCOMPARE(line.lot("L").flow.wait_until_ms, (is_connected ? 9 : 11) * kPlantHour);
  }

  void longTexts_areReadBackFromTheLog() {
    const std::string text(5'000, 'x');
    for (const Command& command :
         {Command(TrackIn{.lot = "L", .station = "OVEN", .more_lots = text, .reason = text}),
          Command(TrackOut{.lot = "L", .values = text, .comment = text}),
          Command(LabelLot{.lot = "L", .wafer_ids = text}),
          Command(EditRoute{.lot = "L", .reason = "x", .instructions = text})}) {
      const Result<Command> read = decode_command(encode_command(command));
      QVERIFY(read && encode_command(*read) == encode_command(command));
    }
  }

  void randomCommands_recordOnlyAuthorizedSteps() {
    std::map<std::size_t, int> accepted;
    for (std::uint64_t seed = 1; seed <= 40; ++seed) {
      Rng random(seed);
      ManualLine line;
      for (const char* name : {"L", "M", "N"}) line.start(name);
      for (int round = 0; round < 150; ++round) {
        line.advance_to(line.now + (static_cast<PlantTime>(random.below(20)) * kPlantMinute));
        const Book before = line.book();
        const Command command = random_command(random, line);
        const std::string outcome = line.apply(command);
        const std::string where = fmt::format("seed {}, round {}: {}", seed, round, outcome);
        if (line.last.refused) {
          QVERIFY2(line.book() == before, where.c_str());
          continue;
        }
        QVERIFY2(outcome == "ok", where.c_str());
        ++accepted[command.index()];
        for (const auto& [id, old] : before.active) {
          const Lot& lot = *line.book().lot(id);
          const bool has_grown = lot.history.size() > old.history.size();
          QVERIFY2(std::equal(old.history.begin(), old.history.end(), lot.history.begin()),
                   where.c_str());
          QVERIFY2(!has_grown || old.order != 0 || old.question.order != 0, where.c_str());
          QVERIFY2(old.order == 0 || lot.order == 0 || lot.order == old.order, where.c_str());
        }
      }
    }
    for (const Command& kind :
         {Command(TrackIn{}), Command(TrackOut{}), Command(AbortStep{}), Command(UndoTrackOut{})}) {
      QCOMPARE_GT(accepted[kind.index()], 20);
    }
  }
};

QTEST_GUILESS_MAIN(TstTrackOut)
#include "tst_track_out.moc"
