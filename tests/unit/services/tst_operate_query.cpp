// Goal: a tool's dispatch list and a lot's step agree with what the book accepts.
#include <QTest>

#include "services/running/scheduling/queries/operate_answers.h"
#include "unit/dispatch/manual_line.h"

using namespace cohort;
using namespace cohort::services::dispatch;
using namespace cohort::services::scheduling;
using manual_line::ManualLine;

namespace {

constexpr PlantTime kMinute = stations::kPlantMinute;

/// Returns the reply as a client decodes it.
OperateView view_of(const ManualLine& line, const char* station, std::vector<std::string> lots = {},
                    Page page = {}) {
  const OperateView::Question question{page, station, std::move(lots)};
  wire::Message message = wire::to_message(question);
  message.set("question", OperateView::kQuestion);
  const auto reply = answer_operate_query(line.plant, nullptr, message, line.now);
  return wire::from_message<OperateView>(reply.value_or(wire::Message())).value();
}

StationQueue queue_of(const ManualLine& line, const char* station, Page page = {}) {
  return view_of(line, station, {}, page).station.value_or(StationQueue());
}

std::string names_in(const StationQueue& station) {
  std::string names;
  for (const QueuedLot& lot : station.queue) names += lot.lot;
  return names;
}

}  // namespace

class TstOperateQuery : public QObject {
  Q_OBJECT

 private slots:
  void list_isInDispatchOrder_withHeldLotsLast() {
    ManualLine line;
    for (const char* name : {"D", "C", "B"}) line.start(name);
    line.apply(ReleaseLots{"P", 1, "A", Priority::kHot});
    line.start("E", 2);
    line.apply(HoldLot{"D", "particles"});
    line.advance_to(5 * kMinute);
    const StationQueue wet = queue_of(line, "WET-1");
    QCOMPARE(names_in(wet), "ACBD");
    QCOMPARE(wet.queue[1].wait_ms, 5 * kMinute);
    QVERIFY(wet.queue[1].can_track_in && !wet.queue[3].can_track_in);
    QCOMPARE(line.track_in("D", "WET-1", "10"), wet.queue[3].cause);
    QCOMPARE(line.refusal(), wet.queue[3].refusal);
    const StationQueue page = queue_of(line, "WET-1", {.offset = 1, .limit = 2});
    QCOMPARE(names_in(page), "CB");
    QCOMPARE(page.total, 4);
    QCOMPARE(names_in(queue_of(line, "WET-1", {.offset = INT64_MAX})), "");
  }

  void job_namesItsUser_andTheNextToolShowsTheQueueTime() {
    ManualLine line;
    line.start("A");
    line.start("B");
    line.advance_to(kMinute);
    QCOMPARE(line.track_in("A", "WET-1", "10"), "ok");
    const StationQueue wet = queue_of(line, "WET-1");
    QCOMPARE(wet.running.size(), 1U);
    QCOMPARE(wet.running[0].user, "day");
    QCOMPARE(wet.running[0].since_ms, kMinute);
    QCOMPARE(wet.queue.at(0).cause, "station-busy");
    QVERIFY(view_of(line, "", {"A"}).lots.at(0).can_abort);
    QCOMPARE(line.track_out("A", 1), "ok");
    line.advance_to(31 * kMinute);
    const LotStep lot = view_of(line, "OVEN", {"A"}).lots.at(0);
    QCOMPARE(lot.queue_time_left_ms.value_or(0), 90 * kMinute);
    QCOMPARE(lot.undoable_operation, "10");
    QCOMPARE(lot.next_step.values.at(0).sites, 2);
    QCOMPARE(lot.wafer_slots.size(), 3U);
    QVERIFY(lot.can_track_in && !lot.can_abort && !lot.job);
    QCOMPARE(line.track_in("A", "OVEN", "20"), "ok");
    QVERIFY(!view_of(line, "", {"A"}).lots.at(0).queue_time_left_ms);
  }

  void finishedAndUnknownLots_haveOnlyAStatus() {
    ManualLine line;
    line.start("A", 5);
    QCOMPARE(line.track_in("A", "LITHO", "50"), "ok");
    QCOMPARE(line.track_out("A", 5), "ok");
    const OperateView view = view_of(line, "LITHO", {"A", "X"});
    QCOMPARE(view.lots.size(), 2U);
    for (const LotStep& lot : view.lots) {
      QVERIFY(lot.recipe.empty() && !lot.can_track_in && !lot.status.empty());
    }
    QVERIFY(!describe_operation(line.plant, {{}, "NONE"}, 0));
    QVERIFY(!describe_operation(line.plant, {{}, "", std::vector<std::string>(26, "A")}, 0));
  }

  void undoneStep_showsItsValues_andNoCommand() {
    ManualLine line;
    line.start("A", 2);
    QCOMPARE(line.track_in("A", "OVEN", "20"), "ok");
    line.advance_to(kMinute);
    QCOMPARE(line.track_out("A", 2, "thickness@3=9.5,10"), "ok");
    QCOMPARE(line.apply(UndoTrackOut{.lot = "A", .step = 2, .reason = "typo"}), "ok");
    const LotStep lot = view_of(line, "", {"A"}).lots.at(0);
    QCOMPARE(lot.hold, "the track-out was undone");
    QVERIFY(lot.is_unresolved && lot.ended_ms == kMinute);
    QCOMPARE(lot.void_values.size(), 2U);
    QVERIFY(lot.void_values[1].slot == 3 && lot.void_values[1].site == 2);
    QCOMPARE(lot.void_values[1].value, 10.0);
  }

  void batchesAndMasks_areRecognized() {
    ManualLine line;
    for (const char* name : {"B", "A", "C"}) line.start(name, 4);
    for (const std::string name : {"B", "A"}) {
      line.advance_to(line.now + kMinute);
      QCOMPARE(line.apply(TrackIn{.lot = name,
                                  .station = "LITHO",
                                  .operations = "40",
                                  .materials = "resist=R-" + name}),
               "ok");
      QCOMPARE(line.track_out(name.c_str(), 4), "ok");
    }
    QCOMPARE(view_of(line, "", {"C"}).lots.at(0).last_batches.at(0).id, "R-A");
    QCOMPARE(match_scan(line.book(), nullptr, "R-B").value().materials.at(0), "resist");
    QVERIFY(match_scan(line.book(), nullptr, "gate").value().is_mask);
    QVERIFY(!match_scan(line.book(), nullptr, "R-B").value().is_mask);
  }

  void lateTrackOut_startsTheWait() {
    ManualLine line;
    line.start("A");
    QCOMPARE(line.track_in("A", "WET-1", "10"), "ok");
    line.advance_to(30 * kMinute);
    QCOMPARE(line.apply(TrackOut{.lot = "A", .step = 1, .at_ms = kMinute, .reason = "late"}), "ok");
    QCOMPARE(queue_of(line, "OVEN").queue.at(0).wait_ms, 29 * kMinute);
  }

  void hold_doesNotRestartTheWait() {
    ManualLine line;
    line.start("A");
    line.advance_to(2 * kMinute);
    QCOMPARE(line.apply(HoldLot{"A", "particles"}), "ok");
    line.advance_to(5 * kMinute);
    QCOMPARE(queue_of(line, "WET-1").queue.at(0).wait_ms, 5 * kMinute);
  }

  void scan_findsStationsBeforeLots_andWafers() {
    ManualLine line;
    line.start("OVEN");
    const auto scan = [&line](const char* text) {
      const ScanMatch match = match_scan(line.book(), nullptr, text).value();
      return match.station + "|" + match.lot;
    };
    QCOMPARE(scan("OVEN"), "OVEN|");
    QCOMPARE(scan("OVEN.02"), "|OVEN");
    QCOMPARE(scan("B-1207"), "|");
  }
};

QTEST_GUILESS_MAIN(TstOperateQuery)
#include "tst_operate_query.moc"
