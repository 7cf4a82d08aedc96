// Goal: news, shift reports, explanations, previews and alarms describe manual jobs correctly.
// Method: apply commands to a plant book with manual tools, and read what the services derive.
#include <QtTest>

#include "services/clients/recorder/api.h"
#include "services/clients/recorder/stays.h"
#include "services/clients/shift/report_builder.h"
#include "services/plant_book/consequence.h"
#include "services/plant_book/report.h"
#include "services/running/scheduling/driver/order_alarms.h"
#include "services/running/scheduling/member/values.h"
#include "services/running/scheduling/news/news.h"
#include "services/running/scheduling/news/stall_watch.h"
#include "services/running/scheduling/queries/answers.h"
#include "services/running/scheduling/queries/list_answers.h"
#include "unit/dispatch/manual_line.h"

using namespace cohort;
using namespace cohort::services::dispatch;
namespace news = services::news;
namespace recorder = services::recorder;
namespace scheduling = services::scheduling;
using stations::kPlantHour;
using stations::kPlantMinute;

namespace {

struct ReportedLine : manual_line::ManualLine {
  explicit ReportedLine(const stations::PlantModel& model = manual_line::manual_model())
      : ManualLine(model) {
    for (const auto& item : posted.all(book())) record(item);
  }

  /// Applies a command a minute after the previous one. Returns the subjects of its events.
  std::string post(const Command& command) {
    now += kPlantMinute;
    const auto order = scheduling::order_named(book(), command);
    if (apply(command) != "ok") return "refused: " + refusal();
    events = scheduling::news_of(book(), command, order ? &*order : nullptr, last);
    std::string subjects;
    for (const auto& item : events) subjects += (subjects.empty() ? "" : " ") + item.subject;
    std::vector<scheduling::NewsItem> items = events;
    posted.add_changes(book(), last.changed, items);
    for (const auto& item : items) record(item);
    return subjects;
  }
  void post_start(const char* name, std::uint16_t step) {
    post(ReleaseLots{"P", 1, name, Priority::kNormal, {.wafers = 3, .step = step}});
  }
  void record(const scheduling::NewsItem& item) {
    entries.push_back({entries.size() + 1, wall_at(now), now, item.subject, item.body});
  }
  static WallTime wall_at(PlantTime at_ms) { return {(1'000'000 + at_ms) * 1'000'000}; }

  services::shift::Totals totals() const {
    recorder::Moment before;
    auto entry = entries.begin();
    for (; entry->at == wall_at(0); ++entry) before.apply(*entry);
    services::shift::ReportBuilder builder({wall_at(0), wall_at(now), "line", 1, {}}, before);
    for (; entry != entries.end(); ++entry) builder.add(*entry);
    return builder.finish().totals;
  }
  /// Returns the alarms about jobs and blocked lots whose causes exist now.
  std::vector<news::PlantAlarm> alarms() const {
    scheduling::OrderAlarms jobs;
    jobs.update(book(), {}, 1, MonotonicTime());
    scheduling::StallWatch stalls;
    std::vector<scheduling::NewsItem> items;
    stalls.update(plant, MonotonicTime(), items);
    std::vector<news::PlantAlarm> all;
    for (const auto& list : {jobs.standing(), stalls.standing()}) {
      for (const news::Standing& each : list) {
        all.push_back(wire::from_message<news::PlantAlarm>(each.body).value());
      }
    }
    return all;
  }
  std::string explain(const char* name) const { return why(plant, lot(name)); }
  std::string preview(const Command& command) const {
    return consequence_of(plant, command, now).value_or("refused");
  }

  scheduling::PostedRows posted;
  std::vector<scheduling::NewsItem> events;
  std::vector<recorder::Entry> entries;
};

}  // namespace

class TstManualReports : public QObject {
  Q_OBJECT
 private slots:
  void batchAtTwoSteps_hasAStayAndAMoveForEachLot() {
    ReportedLine line;
    line.post_start("A", 1), line.post_start("B", 3);
    QCOMPARE(
        line.post(TrackIn{.lot = "A", .station = "WET-1", .operations = "10,30", .more_lots = "B"}),
        "lot.step-started lot.step-started");
    QCOMPARE(line.events.at(1).body.text("operation"), "30");
    QCOMPARE(line.post(TrackOut{.lot = "B", .step = 3}), "lot.step-finished");
    QCOMPARE(line.events.at(0).body.integer("order"),
             static_cast<std::int64_t>(line.lot("B").history.back().order));
    QCOMPARE(line.post(TrackOut{.lot = "A", .step = 1}), "lot.step-finished");
    const auto stays = recorder::stays_of(line.entries);
    QCOMPARE(stays.size(), 2U);
    QCOMPARE(stays[0].to.value().ns - stays[0].from.value().ns, 120'000'000'000);
    QCOMPARE(stays[1].to.value().ns - stays[1].from.value().ns, 60'000'000'000);
    QCOMPARE(line.totals().moves, 2);
    QCOMPARE(report_of(line.plant).stations.at(0).busy_ms, 2 * kPlantMinute);
  }

  void abortedLot_leavesItsBatchsStay_andIsNoMove() {
    ReportedLine line;
    line.post_start("A", 3), line.post_start("B", 3);
    line.post(TrackIn{.lot = "A", .station = "WET-1", .operations = "30", .more_lots = "B"});
    QCOMPARE(line.post(AbortStep{.lot = "A", .step = 3, .reason = "leak"}),
             "lot.step-aborted lot.held");
    QCOMPARE(line.events.at(1).body.message("recommended").text("command"), "lots resolve");
    const auto stays = recorder::stays_of(line.entries);
    QVERIFY(stays.at(0).lots == std::vector<std::string>{"B"} && !stays.at(0).to);
    QVERIFY(stays.at(1).lots == std::vector<std::string>{"A"} && stays.at(1).to);
    line.post(ResolveLot{"A", false, "dry"});
    QCOMPARE(line.totals().moves, 0);
  }

  void correctedTrackOut_countsOnce_andTheLastStepIsAnOut() {
    ReportedLine line;
    line.post_start("A", 3), line.post_start("Z", 5);
    line.post(TrackIn{.lot = "A", .station = "WET-1", .operations = "30"});
    line.post(TrackOut{.lot = "A", .step = 3});
    const std::int64_t skipped = scheduling::row_of(line.book(), line.lot("A")).steps_skipped;
    QCOMPARE(line.post(UndoTrackOut{"A", 3, "typo"}), "lot.step-voided lot.held");
    QCOMPARE(line.events.at(0).body.text("reason"), "typo");
    QCOMPARE(line.totals().moves, 0);
    QCOMPARE(line.post(TrackOut{.lot = "A", .step = 3}), "lot.step-finished lot.hold-released");
    QCOMPARE(scheduling::row_of(line.book(), line.lot("A")).steps_skipped, skipped);
    QCOMPARE(recorder::stays_of(line.entries).size(), 1U);
    line.post(TrackIn{.lot = "Z", .station = "LITHO", .operations = "50"});
    QCOMPARE(line.post(TrackOut{.lot = "Z", .step = 5}), "lot.step-finished lot.finished");
    QCOMPARE(line.events.at(0).body.text("operation"), "50");
    const auto totals = line.totals();
    QCOMPARE((std::vector{totals.moves, totals.undone, totals.outs}),
             (std::vector<std::int64_t>{2, 1, 1}));
  }

  void why_namesTheFreeTools_orTheirObstacles_orWhoTrackedIn() {
    ReportedLine line;
    line.start("A", 3), line.start("B", 3);
    QVERIFY(
        line.explain("A").starts_with("lot A is waiting for track-in at WET-1 or WET-2 (op 30"));
    line.advance_to(kPlantHour);
    line.track_in("A", "WET-1", "30");
    QVERIFY(line.explain("A").starts_with(
        "lot A was tracked in at WET-1 for op 30 by day at 0 d 01:00"));
    QVERIFY(line.explain("B").contains("track-in at WET-2 ("));
    line.apply(SetStation{"WET-2", EquipmentState::kScheduledDown, "new bath"});
    QVERIFY(line.explain("B").contains("WET-1 has been busy with lot A"));
    QVERIFY(line.explain("B").contains("new bath"));
  }

  void handLoadedLots_keepTheirPorts_whenOneLeavesTheBatch() {
    stations::PlantModel model = manual_line::manual_model();
    model.stations[0].is_manual = false;
    model.routes[0].step_specs[3].measures = model.routes[0].step_specs[2].measures;
    ReportedLine line(model);
    line.apply(SetLoadPorts{"WET-1", 2});
    line.start("A", 3), line.start("B", 3);
    QCOMPARE(
        line.post(TrackIn{
            .lot = "A", .station = "WET-1", .operations = "30", .more_lots = "B", .ports = "2,1"}),
        "");
    QVERIFY(line.explain("A").contains("load port 2) and is waiting for the tool to start"));
    const std::uint64_t job = line.lot("A").order;
    line.post(PermitStart{job, 1, kPlantHour});
    QCOMPARE(line.post(OrderStarted{job}), "lot.step-started");
    QCOMPARE(line.post(OrderDone{job, line.now, line.now}), "");
    QVERIFY(line.explain("A").ends_with("waiting for track-out with values for thickness"));
    QCOMPARE(line.post(TrackOut{.lot = "A", .step = 3, .values = "thickness=10,10"}),
             "lot.step-finished");
    const auto ports = scheduling::describe_station(line.book(), "WET-1").value().load_ports;
    QVERIFY(ports.size() == 1 && ports[0].port == 1 && ports[0].lot == "B");
  }

  void quietWeekend_raisesNoAlarm_butAFamilyWithoutAUsableToolDoes() {
    ReportedLine line;
    line.start("A");
    line.advance_to(72 * kPlantHour);
    QVERIFY(line.alarms().empty());
    line.apply(SetStation{"OVEN", EquipmentState::kUnscheduledDown, "broken"});
    QVERIFY(line.alarms().empty());
    QVERIFY(line.explain("A").contains("; warning: lot A must start op 20"));
    line.start("B", 2);
    QCOMPARE(line.alarms().at(0).alarm, "plant.station.OVEN");
  }

  void forgottenTrackOut_raisesAnAlarm_butNotOvernight() {
    ReportedLine line;
    line.start("A", 3);
    line.track_in("A", "WET-1", "30");
    line.advance_to(16 * kPlantHour);
    QVERIFY(line.alarms().empty());
    line.advance_to(17 * kPlantHour);
    const news::PlantAlarm alarm = line.alarms().at(0);
    QCOMPARE(alarm.alarm, "plant.stalled.WET-1");
    QVERIFY(alarm.text.ends_with("cohort lots track-out A --op 30"));
    QCOMPARE(alarm.facts.lots, std::vector<std::string>{"A"});
  }

  void calendar_makesAlarmsCountWorkingHours() {
    stations::PlantModel model = manual_line::manual_model();
    model.calendar.hours = stations::parse_hours("Mon-Fri 08:00-16:00").value();
    ReportedLine line(model);
    constexpr PlantTime kFriday = 96 * kPlantHour;
    constexpr PlantTime kMonday = stations::kPlantWeek;
    line.advance_to(kFriday + (15 * kPlantHour));
    line.start("A", 3);
    line.start("B", 4);
    line.track_in("A", "WET-1", "30");
    line.advance_to(kMonday + (11 * kPlantHour));
    QVERIFY(line.alarms().empty());
    line.advance_to(kMonday + (12 * kPlantHour));
    QCOMPARE(line.alarms().at(0).alarm, "plant.stalled.WET-1");
    QCOMPARE(line.track_out("A", 3), "ok");
    // Lot B has waited for 24 working hours on Wednesday at 15:00.
    line.advance_to(kMonday + (62 * kPlantHour));
    QVERIFY(line.alarms().empty());
    line.advance_to(kMonday + (64 * kPlantHour));
    QCOMPARE(line.alarms().at(0).facts.kind, "long-wait");
  }

  void lateEntryThatBrokeARule_isHeld_withItsStationAndARelease() {
    ReportedLine line;
    line.post_start("A", 3);
    line.post(SetStation{"WET-1", EquipmentState::kScheduledDown, "PM"});
    const PlantTime at_ms = line.now + 1;
    line.post(TrackIn{
        .lot = "A", .station = "WET-1", .operations = "30", .at_ms = at_ms, .reason = "paper"});
    QCOMPARE(line.events.at(0).body.integer("actual_ms"), at_ms);
    QCOMPARE(line.post(TrackOut{.lot = "A", .step = 3}), "lot.step-finished lot.held");
    const wire::Message& held = line.events.at(1).body;
    QCOMPARE(held.text("hold_kind") + " " + held.text("hold_station"), "late-entry WET-1");
    QCOMPARE(held.message("recommended").text("command"), "lots release-hold");
  }

  void auditValues_coverEveryLotOfABatch() {
    ReportedLine line;
    line.start("A"), line.start("B");
    const TrackIn track_in{.lot = "A", .station = "WET-1", .operations = "10", .more_lots = "B"};
    const wire::Values before = scheduling::values_of(line.book(), track_in);
    line.apply(track_in);
    std::map<std::string, std::string> changes;
    for (const auto& row : scheduling::changes_of(before, line.book(), track_in, {})) {
      changes[row.text("value")] = row.text("after");
    }
    QCOMPARE(changes["tracked in at"], "WET-1");
    QCOMPARE(changes["B state"], "processing");
  }

  void previews_describeEachCommand() {
    ReportedLine line;
    line.start("A", 2);
    QCOMPARE(line.preview(TrackIn{.lot = "A", .station = "OVEN", .operations = "20"}),
             "lot A will be tracked in at OVEN for op 20");
    line.track_in("A", "OVEN", "20");
    QCOMPARE(line.preview(AbortStep{.lot = "A", .step = 2, .is_not_started = true, .reason = "x"}),
             "lot A will wait for op 20 again");
    QCOMPARE(line.preview(AbortStep{.lot = "A", .step = 2, .reason = "x"}),
             "lot A will be held until op 20 is resolved");
    QCOMPARE(line.preview(TrackOut{.lot = "A", .step = 2, .values = "thickness=10,10"}),
             "lot A will complete op 20; next: op 30 on WET-1 or WET-2");
    QVERIFY(line.preview(TrackOut{.lot = "A", .step = 2, .values = "thickness=10,100"})
                .starts_with("lot A will complete op 20 and be held: thickness 100 nm"));
    line.track_out("A", 2, "thickness=10,10");
    QVERIFY(
        line.preview(UndoTrackOut{"A", 2, "x"}).starts_with("the record of op 20 will be void"));
  }

  void unreadJobRecords_raiseAnAlarmForTheLotsThatCannotBeTrackedIn() {
    stations::PlantModel model = manual_line::manual_model();
    model.stations[1].is_manual = false;
    ReportedLine line(model);
    line.start("B", 2);
    line.apply(BeginRecovery{2});
    QVERIFY(line.alarms().empty());
    line.start("A", 1);
    line.apply(BeginRecovery{3});
    QCOMPARE(line.track_in("A", "WET-1", "10"), "recovery-pending");
    QCOMPARE(line.alarms().size(), 1U);
    QCOMPARE(line.alarms().at(0).alarm, "plant.unverified.WET-2");
    QCOMPARE(line.alarms().at(0).facts.lots, std::vector<std::string>{"A"});
    line.apply(ReconcileTool{"WET-2", true});
    QVERIFY(line.alarms().empty());
  }
};

QTEST_GUILESS_MAIN(TstManualReports)
#include "stations/model/work_calendar.h"
#include "tst_manual_reports.moc"
