// Goal: the Mini-Fab's tables are the published ones, and a machine never starts a job twice.
// Method: the tables' static capacity against fab-simulation figures; machines on told plant time.
#include "stations/simulated/machine.h"

#include <QtTest>
#include <cmath>
#include <limits>

#include "stations/model/limits.h"
#include "stations/model/plant_clock.h"
#include "stations/model/recipe_text.h"
#include "stations/simulated/fleet.h"
#include "stations/simulated/memory_log.h"
#include "stations/simulated/sensor_model.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::stations;

namespace {

constexpr PlantTime minutes(std::int64_t count) {
  return count * kPlantMinute;
}

Job step_job(const std::string& key, const std::string& station, std::uint16_t step,
             std::vector<std::string> lots, const std::string& product) {
  const auto& steps = test::mini_fab().routes.front().steps;
  Job job;
  job.key = key;
  job.station = station;
  job.step = step;
  job.recipe = step <= steps.size() ? test::mini_fab().recipes[steps[step - 1u]].name : "none";
  job.lots = std::move(lots);
  job.product = product;
  return job;
}

Job move_job(const std::string& key, std::uint16_t leg, const std::string& lot,
             const std::string& from, const std::string& to) {
  Job job = step_job(key, "T1", leg, {lot}, "Pa");
  job.from = from;
  job.to = to;
  return job;
}

/// Of all six steps, the share of one lot.
PlantTime tool_minutes(const char* family_name) {
  const PlantModel& plant = test::mini_fab();
  PlantTime time = 0;
  for (const std::size_t step : plant.routes.front().steps) {
    const Recipe& recipe = plant.recipes[step];
    const Family& family = plant.families[recipe.family];
    if (family.name != family_name) continue;
    time += (family.load_ms + recipe.process_ms + family.unload_ms) / family.lots_most;
  }
  return time / kPlantMinute;
}

const StationModel kMe = test::mini_fab_station("Me");
const StationModel kMa = test::mini_fab_station("Ma");
const StationModel kT1 = test::mini_fab_station("T1");

}  // namespace

class TstMachine : public QObject {
  Q_OBJECT
 private slots:
  void tables_staticCapacity_isThePublishedOne() {
    QCOMPARE(tool_minutes("diffusion"), 200);
    QCOMPARE(tool_minutes("implant"), 140);
    QCOMPARE(tool_minutes("lithography"), 105);
    QCOMPARE(test::mini_fab().weekly_lots(), 84u);
    QCOMPARE(test::mini_fab().stations.size(), std::size_t{6});
  }

  void travel_everyPair_isThePublishedMatrix() {
    const auto travel_time = [](const char* from, const char* to) {
      return test::mini_fab().layout.travel_time(from, to);
    };
    QCOMPARE(travel_time("Source", "C1"), minutes(4));
    QCOMPARE(travel_time("C1", "C3"), minutes(8));
    QCOMPARE(travel_time("C3", "C1"), minutes(8));
    QCOMPARE(travel_time("C2", "Out"), minutes(8));
    QCOMPARE(travel_time("Source", "C3"), minutes(12));
    QCOMPARE(travel_time("C1", "Out"), minutes(12));
    QCOMPARE(travel_time("C2", "C2"), 0);
  }

  void setup_changes_costFiveTenOrTwelveMinutes() {
    const SetupTimes& times = kMe.family.setup;
    const Tooling start{"resist-1", "Pa", {}};
    QCOMPARE(setup_time(times, {}, "resist-1", "Pa"), 0);
    QCOMPARE(setup_time(times, start, "resist-1", "Pa"), 0);
    QCOMPARE(setup_time(times, start, "resist-1", "Pb"), minutes(5));
    QCOMPARE(setup_time(times, start, "resist-2", "Pa"), minutes(10));
    QCOMPARE(setup_time(times, start, "resist-2", "TW"), minutes(12));
  }

  void job_onLithography_runsThroughItsPhases() {
    Machine machine(kMe);
    QCOMPARE(machine.start(step_job("a", "Me", 3, {"L1"}, "Pa"), 0).outcome,
             StartOutcome::kStarted);
    QCOMPARE(machine.moment(minutes(5)).phase, MachinePhase::kLoad);
    QCOMPARE(machine.moment(minutes(10)).phase, MachinePhase::kProcess);
    QCOMPARE(machine.moment(minutes(65)).phase, MachinePhase::kUnload);
    QVERIFY(machine.advance(minutes(75) - 1).empty());
    QCOMPARE(machine.query("a").state, JobState::kRunning);
    const auto events = machine.advance(minutes(75));
    QCOMPARE(events.size(), std::size_t{1});
    QCOMPARE(events[0].status.completed_ms, minutes(75));
    QCOMPARE(machine.query("a").state, JobState::kCompleted);
    const auto second = machine.start(step_job("b", "Me", 6, {"L2"}, "Pb"), minutes(75));
    QCOMPARE(second.status.setup_ms, minutes(12));
    QCOMPARE(machine.next_event().value(), minutes(75 + 10 + 12 + 10 + 10));
  }

  void start_sameKeyOrSameLotStep_isRefusedAndCounted() {
    Machine machine(kMe);
    QCOMPARE(machine.start(step_job("a", "Me", 3, {"L1"}, "Pa"), 0).outcome,
             StartOutcome::kStarted);
    const auto again = machine.start(step_job("a", "Me", 3, {"L1"}, "Pa"), 1);
    QCOMPARE(again.outcome, StartOutcome::kRefusedDuplicate);
    QCOMPARE(again.status.state, JobState::kRunning);
    QCOMPARE(again.status.duplicates_refused, 1u);
    machine.advance(minutes(500));
    const auto other_key = machine.start(step_job("b", "Me", 3, {"L1"}, "Pa"), minutes(500));
    QCOMPARE(other_key.outcome, StartOutcome::kRefusedDuplicate);
    QCOMPARE(other_key.status.state, JobState::kUnknown);
    QCOMPARE(machine.duplicates_refused(), 2u);
    QCOMPARE(machine.jobs_started(), 1u);
    QCOMPARE(machine.start(step_job("c", "Me", 6, {"L1"}, "Pa"), minutes(500)).outcome,
             StartOutcome::kStarted);
  }

  void start_ofALotThatWasSentBack_isAnotherStart() {
    Machine machine(kMe);
    QCOMPARE(machine.start(step_job("a", "Me", 3, {"Pa-1"}, "Pa"), 0).outcome,
             StartOutcome::kStarted);
    static_cast<void>(machine.advance(minutes(500)));
    Job again = step_job("b", "Me", 3, {"Pa-1"}, "Pa");
    QCOMPARE(machine.start(again, minutes(500)).outcome, StartOutcome::kRefusedDuplicate);
    again.passes = {1};
    QCOMPARE(machine.start(again, minutes(500)).outcome, StartOutcome::kStarted);
    Machine restarted(kMe);
    const std::string text = memory_log::started_line(*machine.last_started()) + "\n";
    QVERIFY(memory_log::restore(text, restarted).has_value());
    again.key = "c";
    QCOMPARE(restarted.start(again, minutes(900)).outcome, StartOutcome::kRefusedDuplicate);
  }

  void metrology_tellsWhatItMeasured_andADriftingOneIsOff() {
    const Measurement limits{"thickness", "nm", 395, 405};
    PlantModel plant = test::bay();
    for (Recipe& recipe : plant.recipes) {
      if (recipe.name == "measure-9") recipe.measures = limits;
    }
    Machine machine(station_model(plant, *plant.station("MET1")));
    auto measured = [&machine, at = PlantTime{0}](const std::string& lot) mutable {
      Job job = step_job(lot, "MET1", 6, {lot}, "A");
      job.recipe = "measure-9";
      if (machine.start(job, at).outcome != StartOutcome::kStarted) return 0.0;
      if (machine.query(lot).measured) return 0.0;  // too early
      at += minutes(60);
      static_cast<void>(machine.advance(at));
      return machine.query(lot).measured.value_or(0);
    };
    for (int lot = 0; lot < 200; ++lot) {
      QVERIFY(limits.is_within(measured("lot-" + std::to_string(lot))));
    }
    machine.set_drift(true);
    QVERIFY(!limits.is_within(measured("drifted")));
  }

  void trackWhosePlateIsOff_hasBakedTheWafersOfThatTimeWrongly_alsoAfterARestart() {
    const PlantModel plant = test::bay();
    const StationModel track = station_model(plant, *plant.station("TRK1"));
    const std::string text = recipe_text(track.family, *track.recipe("coat-12"));
    Job job = step_job("a", "TRK1", 1, {"L"}, "A");
    job.recipe = "coat-12";
    Machine machine(track);
    QCOMPARE(machine.start(job, 0).outcome, StartOutcome::kStarted);
    // Loaded until 5, processed until 25: each wafer lies on the plate for 48 s.
    const std::string memory = memory_log::started_line(*machine.last_started()) + "\n" +
                               memory_log::plate_line(2, minutes(13)) + "\n" +
                               memory_log::plate_line(0, minutes(14)) + "\n";
    machine.set_plate_off(2, minutes(13));
    machine.set_plate_off(0, minutes(14));
    QVERIFY(machine.query("a").baked.wafers.empty());
    Machine restarted(track);
    QVERIFY(memory_log::restore(memory, restarted).has_value());
    for (Machine* const each : {&machine, &restarted}) {
      static_cast<void>(each->advance(minutes(30)));
      const BakeTrace trace = each->query("a").baked;
      QCOMPARE(trace.wafers.size(), std::size_t{25});
      std::vector<int> wrong;
      for (const SuspectWafer& wafer : baked_wrongly(job.lots, trace, text)) {
        QVERIFY(wafer.lot == "L" && std::abs(wafer.degrees - 112) <= 0.2);
        wrong.push_back(wafer.slot);
      }
      QVERIFY((wrong == std::vector{11, 12}));
    }
  }

  void wafer_isSuspect_onlyWhereThePlateWasWrongForLongerThanAMoment() {
    const std::string text = "recipe r\nfamily f\ntime_ms 1\nmixes_products no\n";
    const auto suspects = [](const std::string& recipe, std::vector<double> degrees) {
      const BakeTrace trace{1'000, {{0, 7, std::move(degrees)}, {9, 8, {0, 0, 0, 0}}}};
      return baked_wrongly({"L"}, trace, recipe).size();
    };
    const std::string wanted = text + "parameter temperature 110\n";
    QCOMPARE(suspects(wanted, {110.5, 109.5, 110.5, 109.5}), std::size_t{0});
    QCOMPARE(suspects(wanted, {108, 108, 110, 108, 108}), std::size_t{0});  // twice two seconds
    QCOMPARE(suspects(wanted, {110, 108, 108, 108}), std::size_t{1});
    const double none = std::numeric_limits<double>::quiet_NaN();
    QCOMPARE(suspects(wanted, {110, none, none, none}), std::size_t{1});
    QCOMPARE(suspects(wanted + "parameter tolerance 2\n", {110, 108, 108, 108}), std::size_t{0});
    QCOMPARE(suspects(text, {1, 1, 1, 1}), std::size_t{0});
    QCOMPARE(suspects("no recipe", {1, 1, 1, 1}), std::size_t{0});
  }

  void start_whileBusy_isRefusedAndLeavesNoTrace() {
    Machine machine(kMe);
    machine.start(step_job("a", "Me", 3, {"L1"}, "Pa"), 0);
    QCOMPARE(machine.start(step_job("b", "Me", 3, {"L2"}, "Pa"), minutes(74)).outcome,
             StartOutcome::kRefusedBusy);
    QCOMPARE(machine.query("b").state, JobState::kUnknown);
    QCOMPARE(machine.start(step_job("b", "Me", 3, {"L2"}, "Pa"), minutes(75)).outcome,
             StartOutcome::kStarted);
  }

  void start_impossibleJob_isRefusedWithTheReason_data() {
    QTest::addColumn<int>("step");
    QTest::addColumn<QStringList>("lots");
    QTest::addColumn<QString>("product");
    QTest::newRow("another kind's step") << 3 << QStringList{"L1"} << "Pa";
    QTest::newRow("no such step") << 9 << QStringList{"L1"} << "Pa";
    QTest::newRow("no lots") << 1 << QStringList{} << "Pa";
    QTest::newRow("four lots") << 1 << QStringList{"L1", "L2", "L3", "L4"} << "Pa";
    QTest::newRow("a lot twice") << 1 << QStringList{"L1", "L1"} << "Pa";
    QTest::newRow("no product") << 1 << QStringList{"L1"} << "";
    QTest::newRow("mixed products at S5") << 5 << QStringList{"L1", "L2"} << "mixed";
  }
  void start_impossibleJob_isRefusedWithTheReason() {
    QFETCH(int, step);
    QFETCH(QStringList, lots);
    QFETCH(QString, product);
    std::vector<std::string> names;
    for (const QString& lot : lots) names.push_back(lot.toStdString());
    Machine machine(kMa);
    const auto reply = machine.start(
        step_job("a", "Ma", static_cast<std::uint16_t>(step), names, product.toStdString()), 0);
    QCOMPARE(reply.outcome, StartOutcome::kRefusedInvalid);
    QVERIFY(reply.reason.starts_with("station Ma: "));
    QCOMPARE(machine.jobs_started(), 0u);
    QCOMPARE(machine.start(step_job("a", "Ma", 1, {"L1", "L2", "L3"}, "mixed"), 0).outcome,
             StartOutcome::kStarted);
  }

  void transporter_secondMove_beginsWithItsEmptyTravel() {
    Machine machine(kT1);
    machine.start(move_job("a", 1, "L1", "Source", "C1"), 0);
    QCOMPARE(machine.next_event().value(), minutes(1 + 4 + 1));
    machine.advance(minutes(6));
    machine.start(move_job("b", 3, "L2", "C3", "C2"), minutes(6));
    QCOMPARE(machine.next_event().value(), minutes(6 + 8 + 1 + 4 + 1));
    QCOMPARE(machine.start(move_job("c", 3, "L3", "C3", "C9"), minutes(99)).outcome,
             StartOutcome::kRefusedInvalid);
  }

  void machineThatIsDown_takesNoJob_andGoesOnWithItsOwnLater() {
    Machine machine(kMe);
    machine.start(step_job("a", "Me", 3, {"L1"}, "Pa"), 0);
    machine.advance(minutes(20));
    QVERIFY(machine.fail(minutes(20)) && !machine.fail(minutes(21)));
    QVERIFY(!machine.next_event().has_value());
    QVERIFY(machine.advance(minutes(100)).empty());
    QCOMPARE(machine.moment(minutes(100)).phase, MachinePhase::kProcess);
    QCOMPARE(machine.start(step_job("b", "Me", 3, {"L2"}, "Pa"), minutes(100)).outcome,
             StartOutcome::kRefusedBusy);
    QVERIFY(machine.repair(minutes(110)) && !machine.repair(minutes(110)));
    QCOMPARE(machine.next_event().value(), minutes(75 + 90));
    QCOMPARE(machine.advance(minutes(165)).size(), std::size_t{1});
    QVERIFY(machine.fail(minutes(170)) && machine.repair(minutes(180)));  // idle: nothing stood
    QCOMPARE(machine.query("a").completed_ms, minutes(165));

    Machine second(kMe);
    const std::string file =
        memory_log::started_line(
            {step_job("a", "Me", 3, {"L1"}, "Pa"), 0, {minutes(10), 0, minutes(55), minutes(10)}}) +
        "\n" + memory_log::down_line({Downtime::kFailure, minutes(20)}) + "\n" +
        memory_log::repaired_line(minutes(110)) + "\n" +
        memory_log::down_line({Downtime::kFailure, minutes(120)}) + "\n";
    QVERIFY(memory_log::restore(file, second).has_value());
    QCOMPARE(second.outage()->since_ms, minutes(120));
    QVERIFY(second.repair(minutes(121)));
    QCOMPARE(second.next_event().value(), minutes(165 + 1));
  }

  void upkeep_takesTheStationDown_andMaintenanceWaitsForTheJob() {
    StationModel station = kMe;
    station.family.maintenance = {{"clean", minutes(100), minutes(30)}};
    station.family.breakdowns = {kPlantWeek, minutes(60)};
    Machine machine(station);
    machine.begin_upkeep(0, 5);
    const PlantTime due = *machine.next_event();
    QVERIFY(due >= minutes(50) && due <= minutes(100));
    QCOMPARE(machine.start(step_job("a", "Me", 3, {"L1"}, "Pa"), due - 1).outcome,
             StartOutcome::kStarted);
    const auto events = machine.advance(due + minutes(75));
    QCOMPARE(events.size(), std::size_t{2});
    QCOMPARE(events[0].kind, EquipmentEvent::Kind::kCompleted);
    QCOMPARE(events[1].kind, EquipmentEvent::Kind::kDown);
    QCOMPARE(events[1].at_ms, due - 1 + minutes(75));
    QVERIFY(events[1].outage->why == Downtime::kMaintenance);
    QCOMPARE(machine.start(step_job("b", "Me", 3, {"L2"}, "Pa"), due + minutes(76)).outcome,
             StartOutcome::kRefusedBusy);

    Machine restarted(station);
    const std::string file = memory_log::started_line(*machine.last_started()) + "\n" +
                             memory_log::down_line(*events[1].outage) + "\n";
    QVERIFY(memory_log::restore(file, restarted).has_value());
    const auto again = restarted.advance(due + minutes(200));
    QCOMPARE(again.back().kind, EquipmentEvent::Kind::kUp);
    QCOMPARE(again.back().at_ms, events[1].at_ms + minutes(30));
  }

  void memory_restored_remembersJobsRefusalsAndTheRunningOne() {
    Machine first(kMe);
    std::string file;
    first.start(step_job("a", "Me", 3, {"L1"}, "Pa"), 0);
    file += memory_log::started_line(*first.last_started()) + "\n";
    first.advance(minutes(75));
    first.start(step_job("b", "Me", 6, {"L2"}, "Pb"), minutes(80));
    file += memory_log::started_line(*first.last_started()) + "\n";
    first.start(step_job("b", "Me", 6, {"L2"}, "Pb"), minutes(81));
    file += memory_log::refused_line("b") + "\n";
    file += memory_log::clock_line(PlantClock(WallTime{5}, 7, 2.5)) + "\n";
    const std::size_t whole = file.size();
    file += "{\"record\":\"star";

    Machine second(kMe);
    const auto restored = memory_log::restore(file, second);
    QVERIFY(restored.has_value());
    QCOMPARE(restored->kept, whole);
    QCOMPARE(restored->jobs, std::size_t{2});
    QCOMPARE(restored->clock->plant_start(), 7);
    second.advance(minutes(81));
    QVERIFY(second.query("a") == first.query("a"));
    QVERIFY(second.query("b") == first.query("b"));
    QCOMPARE(second.duplicates_refused(), 1u);
    QCOMPARE(second.next_event().value(), minutes(80 + 10 + 12 + 10 + 10));
    QCOMPARE(second.start(step_job("z", "Me", 3, {"L1"}, "Pa"), minutes(999)).outcome,
             StartOutcome::kRefusedDuplicate);
  }

  void memoryThatBeginsAnew_knowsWhatTheLastJobLeft_andTheOlderFileWhatWasDone() {
    Machine first(kMe);
    first.start(step_job("a", "Me", 3, {"L1"}, "Pa"), 0);
    const std::string older = memory_log::started_line(*first.last_started()) + "\n";
    first.start(step_job("a", "Me", 3, {"L1"}, "Pa"), minutes(1));
    first.advance(minutes(75));
    const PlantClock clock(WallTime{5}, 7, 2.5);
    std::string newer = memory_log::beginning(first, WallTime{3}, clock, minutes(75)) + "\n";
    first.start(step_job("b", "Me", 6, {"L2"}, "Pb"), minutes(80));
    newer += memory_log::started_line(*first.last_started()) + "\n";

    for (const bool has_both : {true, false}) {
      Machine second(kMe);
      auto before = memory_log::restore(has_both ? older : "", second);
      const auto restored = memory_log::restore(newer, second, *before);
      QVERIFY(restored.has_value());
      QCOMPARE(restored->since.ns, 3);
      QCOMPARE(restored->kept, newer.size());
      QCOMPARE(restored->clock->plant_start(), 7);
      second.advance(minutes(81));
      QCOMPARE(second.jobs_started(), 2u);
      QCOMPARE(second.duplicates_refused(), 1u);
      QVERIFY(second.summary().tooling == first.summary().tooling);
      QVERIFY(second.query("b") == first.query("b"));
      QCOMPARE(second.query("a").state, has_both ? JobState::kCompleted : JobState::kUnknown);
    }
  }

  void noNumberOfJobs_stopsAStation() {
    Machine machine(kMe);
    PlantTime now = 0;
    const auto start = [&machine, &now](std::size_t number) {
      const std::string key = std::to_string(number);
      now = machine.next_event().value_or(now);
      machine.advance(now);
      return machine.start(step_job(key, "Me", 3, {"L" + key}, "Pa"), now).outcome;
    };
    const std::size_t most = stations::limits::kJobsRemembered;
    for (std::size_t number = 0; number < most + 10; ++number) {
      if (start(number) != StartOutcome::kStarted) QFAIL("it takes no more");
    }
    QCOMPARE(machine.jobs_started(), most + 10);
    QVERIFY(machine.records().size() <= most);
    QCOMPARE(start(most + 9), StartOutcome::kRefusedDuplicate);
    QCOMPARE(start(most / 2 + 1), StartOutcome::kRefusedDuplicate);
    QCOMPARE(machine.query(std::to_string(most)).state, JobState::kCompleted);
  }

  void fleet_findsRestoredJobs_andRefusesThemAgain() {
    StationModel controller = test::mini_fab_station("T1");
    controller.family.vehicles = 2;
    const Job job = move_job("a", 1, "L1", "Source", "C1");
    Fleet earlier(controller);
    QCOMPARE(earlier.start(job, 0).outcome, StartOutcome::kStarted);
    Fleet fleet(controller);
    QVERIFY(fleet.vehicle_of("a") == nullptr);
    QVERIFY(fleet.vehicles()[1].restore(*earlier.vehicle_of("a")->record("a")).has_value());
    QVERIFY(fleet.vehicle_of("a") == &fleet.vehicles()[1]);
    QCOMPARE(fleet.start(job, 1).outcome, StartOutcome::kRefusedDuplicate);
  }

  void memory_damagedLine_isNamed_data() {
    QTest::addColumn<QString>("damage");
    QTest::newRow("no JSON") << "nonsense";
    QTest::newRow("unknown record") << R"({"record":"stopped"})";
    QTest::newRow("missing field") << R"({"record":"refused"})";
    QTest::newRow("unknown field") << R"({"record":"refused","key":"a","x":1})";
    QTest::newRow("clock that stands")
        << R"({"record":"clock","wall_ns":1,"plant_ms":1,"factor":0})";
  }
  void memory_damagedLine_isNamed() {
    QFETCH(QString, damage);
    Machine machine(kMe);
    const std::string text = memory_log::refused_line("a") + "\n" + damage.toStdString() + "\n";
    const auto restored = memory_log::restore(text, machine);
    QVERIFY(!restored.has_value());
    QCOMPARE(restored.error().code, Errc::kCorrupt);
    QVERIFY(restored.error().text.starts_with("line 2: "));
  }

  void memory_jobTwice_isCorrupt() {
    Machine first(kMe);
    first.start(step_job("a", "Me", 3, {"L1"}, "Pa"), 0);
    const std::string line = memory_log::started_line(*first.last_started()) + "\n";
    Machine second(kMe);
    QVERIFY(!memory_log::restore(line + line, second).has_value());
  }

  void sensors_sameSeedAndTime_readTheSameWithinTheError() {
    Machine machine(kMa);
    machine.start(step_job("a", "Ma", 1, {"L1"}, "Pa"), 0);
    const PlantTime in_process = minutes(120);
    const auto readings = sense(kMa, machine.moment(in_process), in_process, 7);
    QCOMPARE(readings.size(), std::size_t{3});
    QVERIFY(readings == sense(kMa, machine.moment(in_process), in_process, 7));
    QVERIFY(readings != sense(kMa, machine.moment(in_process), in_process, 8));
    QCOMPARE(readings[0].sensor, std::string("temperature"));
    QVERIFY(std::abs(readings[0].value - 950) <= readings[0].error + 1.5);
    QCOMPARE(sense(kT1, {}, 0, 7).front().sensor, std::string("battery"));
  }

  void clock_whenThenAt_meetsTheMoment() {
    const PlantClock clock(WallTime{1'000'000'007}, 12'345, 6'917.3);
    QCOMPARE(clock.at(WallTime{0}), 12'345);
    for (PlantTime at = 12'345; at < 10'000'000; at += 99'991) {
      QVERIFY(clock.at(clock.when(at)) >= at);
      QVERIFY(clock.at(WallTime{clock.when(at).ns - 1'000}) <= at);
    }
  }
};

QTEST_GUILESS_MAIN(TstMachine)
#include "tst_machine.moc"
