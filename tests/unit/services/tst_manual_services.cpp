// Goal: tracked-out steps reach the sensor history and the charts exactly once, whatever fails, and
// an undone step no longer counts there.
// Method: the real scheduling, sensor, chart and station services on three in-memory hosts.
#include <QtTest>

#include "scheduling_hosts.h"
#include "sensors/app/sensor_service.h"
#include "sensors/runs/queries.h"
#include "sensors/store/memory_store.h"
#include "services/running/charts/service.h"
#include "unit/dispatch/manual_line.h"

using namespace cohort;
using namespace cohort::services::dispatch;
namespace charts = services::charts;
namespace scheduling = services::scheduling;

namespace {

constexpr const char* kWetSensor = "WET-1.measured_Ätzrate gemittelt";

/// The manual line, in which the first clean measures an etch rate, but the second does not.
struct ManualHosts : test::SchedulingHosts {
  ManualHosts() {
    options.model = manual_line::manual_model();
    options.model.routes[0].step_specs[1].measures = {
        {.quantity = {"Ätzrate gemittelt", "nm/s", 0, 100}, .sites = 2}};
  }

  template <typename Other>
  void start_service(const char* name, const auto& make) {
    const auto member = std::make_shared<test::Member<Other>>();
    member->app = &plant.open(3, name);
    services::MemberOptions own = test::options_of(member, plant, name, 3);
    own.wall_now = [this] { return wall(3); };
    member->service = member->app->keep(make(member->app->process(), std::move(own)));
    member->app->spawn(test::start_member(member));
    QVERIFY(plant.run_until([&member] { return member->up(); }, seconds(60)));
  }
  void start_sensors() {
    start_service<sensors::SensorService>(
        "sensors", [this](client::Process& process, services::MemberOptions member) {
          sensors::SensorService::Options own;
          own.member = std::move(member);
          return std::make_shared<sensors::SensorService>(process, std::move(own), *history);
        });
  }
  /// Starts the charts service, with a chart of the etch rate that holds lots.
  void start_chart() {
    start_service<charts::ChartService>(
        charts::kGroup, [this](client::Process& process, services::MemberOptions member) {
          return std::make_shared<charts::ChartService>(
              process, std::move(member), sensors::Client(nullptr, {.store = history}));
        });
    charts::SaveChart save{{"rate", {{kWetSensor, "clean", "", "WET-1"}}}};
    save.chart.baseline = {.process = {10, 1}, .unit = "nm/s"};
    save.chart.holds_lots = true;
    const auto send = [&save](client::Process& process) { return charts::save(process, save); };
    QVERIFY(run_client<wire::Message>(send).has_value());
  }
  charts::ChartStatus chart() {
    const auto find = [](client::Process& process) { return charts::find(process, "rate"); };
    return run_client<charts::ChartStatus>(find).value();
  }

  Result<wire::Message> send(const Command& given, std::optional<std::int64_t> id = {}) {
    return run_client<wire::Message>(
        [&](client::Process& process) { return scheduling::command(process, given, {}, id); });
  }
  bool start(const char* name, std::uint16_t step = 0) {
    return command(ReleaseLots{"P", 1, name, Priority::kNormal, {.wafers = 3, .step = step}});
  }
  bool start_cleaning(const char* name) {
    return start(name) && command(TrackIn{.lot = name, .station = "WET-1", .operations = "10"});
  }
  bool finish_cleaning(const char* name, const std::string& values) {
    return command(TrackOut{.lot = name, .step = 1, .values = "Ätzrate gemittelt@1=" + values});
  }
  bool drain(Duration timeout = seconds(10)) {
    const bool is_drained =
        plant.run_until([this] { return book().manual.unsent_runs.empty(); }, timeout);
    plant.run(seconds(3));
    return is_drained;
  }

  std::vector<sensors::Run> runs(bool includes_void = false) const {
    const auto answer = execute(*history, sensors::RunsQuery{.includes_void = includes_void});
    return wire::from_message<sensors::RunsAnswer>(wire::to_message(answer.value()))->runs;
  }
  sensors::RunStatistics values_of(const sensors::Run& run, const std::string& sensor) const {
    return execute(*history, sensors::RunSummaryQuery{sensor, {run}})->summaries.at(0).overall;
  }
  const Lot& lot(const char* name) const { return *book().lot(name); }

  std::shared_ptr<sensors::MemoryStore> history = std::make_shared<sensors::MemoryStore>();
};

}  // namespace

class TstManualServices : public QObject {
  Q_OBJECT
 private slots:
  void lotsOfOneBatch_withTheSameEndTime_keepTheirOwnValues() {
    ManualHosts hosts;
    QVERIFY(hosts.serve() && hosts.start("A") && hosts.start("B"));
    hosts.start_sensors();
    QVERIFY(hosts.command(
        TrackIn{.lot = "A", .station = "WET-1", .operations = "10", .more_lots = "B"}));
    const PlantTime end_ms = hosts.book().manual.open_steps.at("A").started_ms + 5'000;
    hosts.plant.run(seconds(20));
    for (const auto& [name, values] : {std::pair("A", "=1,3"), std::pair("B", "=11,13")}) {
      QVERIFY(hosts.command(TrackOut{.lot = name,
                                     .step = 1,
                                     .values = std::string("Ätzrate gemittelt@2") + values,
                                     .at_ms = end_ms,
                                     .reason = "paper"}));
    }
    QVERIFY(hosts.drain());
    const std::vector<sensors::Run> runs = hosts.runs();
    QCOMPARE(runs.size(), 2U);
    for (const sensors::Run& run : runs) {
      const StepRecord& record = hosts.lot(run.lot_names().c_str()).history.at(0);
      QCOMPARE(run.name, hosts.state().key_of(record.order));
      QCOMPARE(run.to.ns, record.details.completed_utc_ms * 1'000'000);
      QCOMPARE(run.to.ns - run.from.ns, 5'000'000'000);
      QCOMPARE(run.wafer_lists(), "1-3");
      QCOMPARE(hosts.values_of(run, kWetSensor).count, 2U);
      QCOMPARE(hosts.values_of(run, kWetSensor).mean, run.has_lot("A") ? 2.0 : 12.0);
    }
  }

  void failoverBeforeTheConfirmation_storesTheValuesOnce() {
    std::size_t repeats = 0;
    for (int delay_us = 0; delay_us <= 6'000; delay_us += 500) {
      ManualHosts hosts;
      QVERIFY(hosts.serve() && hosts.start_cleaning("A"));
      hosts.start_sensors();
      hosts.clock_offsets[2] = millis(1'700);  // The successor's clock differs.
      QVERIFY(hosts.finish_cleaning("A", "1,3"));
      hosts.plant.run(std::chrono::microseconds(delay_us));
      hosts.kill_member(1);
      QVERIFY(hosts.drain());
      QCOMPARE(hosts.runs().size(), 1U);
      const sensors::SensorState sensor = hosts.history->state(*hosts.history->find(kWetSensor));
      QCOMPARE(sensor.readings, 2U);
      repeats += sensor.duplicates;
    }
    QVERIFY2(repeats > 0, "no failover fell between sending and confirming");
  }

  void runThatWaitsForTheSensorService_survivesAFailover() {
    ManualHosts hosts;
    QVERIFY(hosts.serve() && hosts.start_cleaning("A") && hosts.finish_cleaning("A", "1,3"));
    hosts.plant.run(seconds(10));
    hosts.kill_member(1);
    hosts.start_sensors();
    QVERIFY(hosts.drain());
    QCOMPARE(hosts.values_of(hosts.runs().at(0), kWetSensor).mean, 2.0);
  }

  void withoutASensorService_theRunsDrain_andAreSentIfItStarts() {
    ManualHosts hosts;
    QVERIFY(hosts.serve() && hosts.start_cleaning("A") && hosts.finish_cleaning("A", "1,3"));
    QVERIFY(hosts.drain(seconds(40)));
    QVERIFY(hosts.runs().empty());
    hosts.start_sensors();
    hosts.plant.run(seconds(5));
    QCOMPARE(hosts.values_of(hosts.runs().at(0), kWetSensor).mean, 2.0);
  }

  void confirmedCommands_surviveAPowerFailure_andARepeatHasNoEffect() {
    ManualHosts hosts;
    QVERIFY(hosts.serve() && hosts.start("A", 3));
    const TrackIn track_in{.lot = "A", .station = "WET-1", .operations = "30"};
    const TrackOut track_out{.lot = "A", .step = 3};
    QVERIFY(hosts.send(track_in, 1).has_value() && hosts.restart());
    QCOMPARE(hosts.lot("A").state, LotState::kProcessing);
    QVERIFY(hosts.send(track_in, 1).value().flag(kAlreadyDoneField));
    QVERIFY(!hosts.send(track_in, 2).has_value());
    QVERIFY(hosts.send(track_out, 3).has_value() && hosts.restart());
    QCOMPARE(hosts.lot("A").step, 4);
    QVERIFY(hosts.send(track_out, 3).value().flag(kAlreadyDoneField));
    QVERIFY(!hosts.send(track_out, 4).has_value());
    QCOMPARE(hosts.book().manual.unsent_runs.size(), 1U);
  }

  void trackIn_isConfirmedQuickly_withItsNotice() {
    ManualHosts hosts;
    QVERIFY(hosts.serve() && hosts.start("A") && hosts.start("B"));
    QVERIFY(hosts.command(SetStation{"OVEN", EquipmentState::kUnscheduledDown, "broken"}));
    const MonotonicTime sent_at = hosts.plant.now();
    const auto reply =
        hosts.send(TrackIn{.lot = "A", .station = "WET-1", .operations = "10", .more_lots = "B"});
    QVERIFY(hosts.plant.now() - sent_at < millis(100));
    QVERIFY(reply.value().text("notice").contains("OVEN"));
    hosts.plant.run(seconds(5));
    QVERIFY(!hosts.members.at(1)->said_something_with("job"));
  }

  void entryTime_mayBeAheadOfTheBook_onlyByItsLag() {
    ManualHosts hosts;
    QVERIFY(hosts.serve() && hosts.start("A"));
    TrackIn track_in{.lot = "A", .station = "WET-1", .operations = "10", .reason = "paper"};
    track_in.at_ms = hosts.book().now_ms + 60'000;
    QVERIFY(!hosts.command(track_in));
    track_in.at_ms = hosts.book().now_ms + 2'000;
    QVERIFY(hosts.command(track_in));
    QVERIFY(hosts.book().manual.open_steps.at("A").started_ms <= hosts.book().now_ms);
  }

  void chart_holdsALot_andForgetsItsRunAfterAnUndo() {
    ManualHosts hosts;
    QVERIFY(hosts.serve());
    hosts.start_sensors();
    hosts.start_chart();
    QVERIFY(hosts.start_cleaning("A") && hosts.finish_cleaning("A", "10,10") && hosts.drain());
    QVERIFY(hosts.lot("A").holds.empty() && awaited_check(hosts.lot("A")) == nullptr);
    QVERIFY(hosts.start_cleaning("B") && hosts.finish_cleaning("B", "92,92") && hosts.drain());
    QCOMPARE(hold_cause(hosts.lot("B").holds.at(0)).kind, HoldKind::kChart);
    QVERIFY(hosts.chart().is_out_of_control);

    QVERIFY(hosts.command(UndoTrackOut{"B", 1, "typo"}) && hosts.drain());
    QCOMPARE(hosts.runs().size(), 1U);
    QVERIFY(hosts.runs(true).at(1).is_void && !hosts.runs(true).at(0).is_void);
    QVERIFY(!hosts.chart().is_out_of_control);
    // Together with the void value, this one would be the second of three beyond two sigma.
    QVERIFY(hosts.finish_cleaning("B", "12.5,12.5") && hosts.drain());
    QCOMPARE(hosts.values_of(hosts.runs().at(1), kWetSensor).mean, 12.5);
    QCOMPARE(hosts.chart().checked_runs, 2U);
    QCOMPARE(hosts.chart().violations, 0U);
  }

  void chart_ignoresAStepOfItsRecipe_thatDoesNotMeasureItsQuantity() {
    ManualHosts hosts;
    QVERIFY(hosts.serve());
    hosts.start_sensors();
    hosts.start_chart();
    QVERIFY(hosts.start("A", 3));
    QVERIFY(hosts.command(TrackIn{.lot = "A", .station = "WET-1", .operations = "30"}));
    QVERIFY(hosts.command(TrackOut{.lot = "A", .step = 3}) && hosts.drain());
    QVERIFY(hosts.lot("A").holds.empty() && awaited_check(hosts.lot("A")) == nullptr);
  }

  void longQuantityNames_getSensorsOfTheirOwn() {
    ManualHosts hosts;
    const std::string stem(60, 'q');
    hosts.options.model.routes[0].step_specs[1].measures = {{.quantity = {stem + "µ1", "", 0, 9}},
                                                            {.quantity = {stem + "µ2", "", 0, 9}}};
    QVERIFY(hosts.serve() && hosts.start_cleaning("A"));
    hosts.start_sensors();
    QVERIFY(
        hosts.command(TrackOut{.lot = "A", .step = 1, .values = stem + "µ1=1\n" + stem + "µ2=2"}));
    QVERIFY(hosts.drain());
    std::set<double> means;
    for (const auto& [name, id] : hosts.history->sensors()) {
      means.insert(hosts.values_of(hosts.runs().at(0), name).mean);
    }
    QCOMPARE(means, (std::set<double>{1, 2}));
  }

  void connectedTool_withATypedValue_hasOneRun_fromTheTrackOut() {
    ManualHosts hosts;
    stations::PlantModel& model = hosts.options.model;
    model.stations[2].is_manual = false;
    model.families[1].kind = stations::EquipmentKind::kEtcher;
    model.recipes[1].process_ms = 2'000;
    test::Machines tools(hosts.plant, 1);
    tools.add(station_model(model, model.stations[2]));
    const auto processing = add_station_member(hosts.plant, tools, 3, "processing", {"OVEN"});
    QVERIFY(hosts.serve() && hosts.start("A", 2));
    hosts.start_sensors();
    QVERIFY(hosts.command(TrackIn{.lot = "A", .station = "OVEN", .operations = "20"}));
    QVERIFY(hosts.plant.run_until([&] { return hosts.book().manual.open_steps.contains("A"); },
                                  seconds(30)));
    hosts.kill_member(1);
    hosts.plant.run(seconds(5));
    QVERIFY(hosts.runs().empty());
    QCOMPARE(hosts.book().counters.results_repeated, 0U);
    QVERIFY(hosts.command(TrackOut{.lot = "A", .step = 2, .values = "thickness@1=9.5,10.5"}));
    QVERIFY(hosts.drain());
    QCOMPARE(hosts.runs().size(), 1U);
    QCOMPARE(hosts.values_of(hosts.runs().at(0), "OVEN.measured_thickness").mean, 10.0);
  }
};

QTEST_GUILESS_MAIN(TstManualServices)
#include "tst_manual_services.moc"
