// Goal: wafer values are recorded, checked and stored once, and missing values hold the lot.
// Method: pass job statuses through the real result, command and book encodings at levels 3 to 5;
// then run the services in virtual time.
#include <QtTest>

#include "platform/store/memory_store.h"
#include "sensors/app/sensor_service.h"
#include "sensors/intake/measurement_intake.h"
#include "sensors/store/memory_store.h"
#include "service_plant.h"
#include "services/clients/station_service/station_owner.h"
#include "services/plant_book/report.h"
#include "services/plant_book/rules/wafers.h"
#include "services/plant_book/state/book_codec.h"
#include "services/plant_book/types/limits.h"
#include "services/running/scheduling/adapters/lot_archive_file.h"
#include "services/running/scheduling/driver/measurement_feed.h"
#include "services/running/scheduling/driver/requests.h"
#include "services/running/scheduling/member/service.h"
#include "services/running/scheduling/queries/lot_answers.h"
#include "services/running/station_service/note_fields.h"
#include "services/running/station_service/order_results.h"
#include "services/running/station_service/order_table.h"
#include "stations/model/limits.h"
#include "stations/simulated/memory_log.h"
#include "stations/station_words.h"
#include "unit/stations/tool_bench.h"

using namespace cohort;
using namespace cohort::services::dispatch;
namespace scheduling = services::scheduling;
namespace station_service = services::station_service;

namespace {

using Values = std::vector<stations::WaferValue>;
using Missing = std::vector<stations::MissingValues>;

/// Returns the bay model with a route of thickness measurements (395 to 405 nm).
stations::PlantModel gauge_model(std::size_t steps = 1, std::uint32_t batch_size = 1) {
  stations::PlantModel model = test::bay();
  stations::Route& route = model.routes.front();
  const std::size_t recipe = route.steps.back();
  route.steps.assign(steps, recipe);
  route.queue_limits.clear();
  model.families[model.recipes[recipe].family].lots_most = batch_size;
  // Below level 5, batch recipes cannot have limits.
  if (batch_size > 1) model.recipes[recipe].measures.reset();
  return model;
}

/// Returns the bay model with one furnace step, which measures thickness and refractive index.
stations::PlantModel furnace_model(std::uint32_t batch_size) {
  stations::PlantModel model = gauge_model();
  const auto recipe = std::ranges::find_if(model.recipes, [&model](const stations::Recipe& each) {
    return model.families[each.family].kind == stations::EquipmentKind::kFurnace;
  });
  recipe->measures = {"thickness", "nm", 395, 405};
  recipe->more_measures = {{"index", "", 1.45, 1.47}};
  model.families[recipe->family].lots_most = batch_size;
  model.routes.front().steps = {static_cast<std::size_t>(recipe - model.recipes.begin())};
  return model;
}

/// Returns a result with `sites` equal values for each of the first `wafers` slots.
stations::QuantityResult flat_result(const std::string& quantity, const std::string& lot,
                                     double value, std::uint8_t wafers = 1,
                                     std::uint16_t sites = 1) {
  stations::QuantityResult result{quantity, lot};
  for (std::uint8_t slot = 1; slot <= wafers; ++slot) {
    result.wafers.push_back({slot});
    for (std::uint16_t site = 1; site <= sites; ++site)
      result.wafers.back().sites.push_back({site, value});
  }
  return result;
}

std::size_t count_values(const QuantityValues& quantity) {
  std::size_t count = 0;
  for (const WaferValues& wafer : quantity.wafers) count += wafer.sites.size();
  return count;
}

/// Fixture with a book and one lot, "L".
struct GaugeBook {
  explicit GaugeBook(std::uint32_t level = 4, stations::PlantModel model = gauge_model())
      : state(PlantBook(std::move(model), Policy::kFifo)) {
    apply(UseLevel{level});
    apply(ReleaseLots{"A", 1, "L"});
  }
  const Book& book() const { return state.book().book(); }
  const Lot& lot(const char* id = "L") const { return *book().lot(id); }
  void apply(const Command& command) {
    const Applied applied = state.apply(decode_command(encode_command(command)).value(), 0);
    if (applied.refused) qFatal("%s", applied.refused->text.c_str());
  }
  /// Completes transfers until none is left.
  void deliver() {
    const auto is_move = [](const auto& each) { return each.second.kind == OrderKind::kMove; };
    while (std::ranges::any_of(book().orders, is_move)) {
      apply(OrderDone{std::ranges::find_if(book().orders, is_move)->first});
    }
  }
  /// Delivers the lots, and returns the request for the next step of lot "L".
  station_service::Order request() {
    deliver();
    order = book().orders.at(lot().order);
    return station_service::order_of(to_message(scheduling::request_of(book(), order, "key")))
        .value();
  }
  void measure(const Values& values, const Missing& missing = {}) {
    stations::JobStatus status{.key = "key", .wafer_values = values, .missing_values = missing};
    double sum = 0;
    for (const stations::WaferValue& each : values) sum += each.value;
    if (!values.empty()) status.measured = sum / static_cast<double>(values.size());
    complete(status);
  }
  void report(stations::JobResults results) {
    complete({.key = "key", .results = std::move(results)});
  }
  /// Completes the next step of lot "L" in the same way as the driver.
  void complete(const stations::JobStatus& status) {
    result = station_service::parse_message<station_service::OrderResult>(
        station_service::completed_result(request(), status));
    for (const HoldLot& hold : scheduling::holds_after(book(), order, result)) apply(hold);
    const Command done = scheduling::outcome_of(book(), order, result, 0);
    QVERIFY(level_of(done) <= book().level);
    apply(done);
    QVERIFY(PlantBook::decode(state.book().encode()).value().book() == book());
  }

  scheduling::SchedulingState state;
  Order order;
  station_service::OrderResult result;
};

/// Completes the first of two steps with a failed wafer in slot 7, and skipped ones in 24 and 25.
void report_bad_wafers(GaugeBook& gauge) {
  using enum stations::WaferOutcome;
  stations::LotOutcomes lot{"L"};
  lot.wafers.reserve(25);
  for (std::uint8_t slot = 1; slot <= 25; ++slot) lot.wafers.push_back({slot, kProcessed});
  lot.wafers[1].outcome = kUnverified;
  lot.wafers[6].outcome = kFailed;
  lot.wafers[23].outcome = lot.wafers[24].outcome = kSkipped;
  gauge.report({{flat_result("", "L", 400)}, false, {lot}});
}

std::vector<double> stored_values(const sensors::Store& store, const std::string& sensor) {
  std::vector<double> values;
  const auto add = [&values](const sensors::Reading& reading) {
    values.push_back(reading.value);
    return true;
  };
  if (const auto id = store.find(sensor)) {
    store.visit(*id, {}, {sensors::limits::kTimeNs}, add).value();
  }
  return values;
}

task::Task<void> start_gauge_lot(test::App* app) {
  Command start = ReleaseLots{"A", 1, "L"};
  const auto answer = co_await scheduling::command(app->process(), std::move(start));
  if (!answer) qFatal("%s", answer.error().text.c_str());
}

/// Fixture with the scheduling, station and sensor services on one site.
struct GaugePlant {
  static constexpr double kFactor = 6'000;

  explicit GaugePlant(const stations::PlantModel& model = gauge_model()) {
    std::map<std::string, std::vector<std::string>> owned;
    for (const stations::Station& station : model.stations) {
      const std::string owner = station_service::owner_of(model.family_of(station).kind);
      (owner == "transport" ? vehicles : tools).add(station_model(model, station));
      owned[owner].push_back(station.name);
    }
    processing = test::add_station_member(plant, tools, 1, "processing", owned["processing"]);
    transport = test::add_station_member(plant, vehicles, 1, "transport", owned["transport"]);
    test::App& app = plant.open(1, "scheduling");
    const auto log = app.keep(std::make_shared<store::MemoryStore>(
        std::make_shared<store::MemoryStore::Disk>(),
        [&app](const std::function<void()>& function) { app.scheduler().post(function); }));
    scheduling::SchedulingService::Options options;
    options.member = test::options_of(scheduler, plant, "scheduling", 1);
    options.member.sites = {SiteId{1}};
    options.model = model;
    options.clock_factor = kFactor;
    scheduler->app = &app;
    scheduler->service = app.keep(
        std::make_shared<scheduling::SchedulingService>(app.process(), std::move(options), *log));
    app.spawn(test::start_member(scheduler));
  }
  bool start_sensors() {
    const auto member = std::make_shared<test::Member<sensors::SensorService>>();
    member->app = &plant.open(1, "sensors");
    sensors::SensorService::Options options;
    options.member = test::options_of(member, plant, "sensors", 1);
    member->service = member->app->keep(std::make_shared<sensors::SensorService>(
        member->app->process(), std::move(options), readings));
    member->app->spawn(test::start_member(member));
    return plant.run_until([&member] { return member->up(); }, seconds(60));
  }
  bool run_lot() {
    tools.wafer_values = {{"L", 1, 399}, {"L", 2, 401}};
    if (!plant.run_until([this] { return book().level == kNewestLevel; }, seconds(60)))
      return false;
    transport->app->spawn(start_gauge_lot(transport->app));
    return plant.run_until([this] { return book().past.contains("L"); }, seconds(60));
  }
  const Book& book() const { return scheduler->service->state().book().book(); }

  using Scheduler = test::Member<scheduling::SchedulingService>;
  sensors::MemoryStore readings;
  test::Plant plant{1};
  test::Machines tools{plant, kFactor};
  test::Machines vehicles{plant, kFactor};
  std::shared_ptr<test::StationMember> processing;
  std::shared_ptr<test::StationMember> transport;
  std::shared_ptr<Scheduler> scheduler = std::make_shared<Scheduler>();
};

}  // namespace

class TstMeasurements : public QObject {
  Q_OBJECT
 private slots:
  void waferOutsideLimits_withAGoodMean_holdsTheLot() {
    for (const std::uint32_t level : {1U, 3U, 4U, 5U}) {
      GaugeBook gauge(level);
      gauge.measure({{"L", 1, 395}, {"L", 2, 405}, {"L", 3, 406}});
      QCOMPARE(gauge.lot().state, LotState::kHeld);
      QCOMPARE(hold_text(gauge.lot()), "thickness 406 nm in slot 3 is not within 395 to 405");
      QCOMPARE(gauge.lot().history.at(0).measured, std::optional(402.0));
      QCOMPARE(gauge.lot().history.at(0).values.wafers.size(), level >= 4 ? 3U : 0U);
      QCOMPARE(gauge.lot().history.at(0).quantities.size(), level >= 5 ? 1U : 0U);
      QCOMPARE(scheduling::measurements_of(gauge.book(), gauge.order, gauge.result, 0).empty(),
               level < 4);
    }
  }

  void allWafersOutsideLimits_addOneHold() {
    for (const std::uint32_t level : {3U, 4U}) {
      GaugeBook gauge(level);
      gauge.measure(Values(25, {"L", 0, 500}));
      QCOMPARE(gauge.lot().holds.size(), 1U);
      QCOMPARE(hold_text(gauge.lot()).contains("500 nm and 20 more are not within"), level == 4);
    }
  }

  void batch_givesEachLotItsOwnValues_andThoseOfAnUnknownLot() {
    GaugeBook gauge(4, gauge_model(2, 2));
    gauge.apply(ReleaseLots{"A", 1, "M"});
    gauge.measure({{"L", 1, 396}, {"L", 2, 398}, {"M", 1, 404}});
    QCOMPARE(gauge.lot().history.at(0).measured, std::optional(397.0));
    QCOMPARE(gauge.lot("M").history.at(0).measured, std::optional(404.0));
    gauge.measure({{"L", 1, 396}, {"", 7, 410}});
    QCOMPARE(gauge.lot().history.at(1).measured, std::optional(403.0));
    for (const char* id : {"L", "M"}) {
      QCOMPARE(gauge.lot(id).history.at(1).values.wafers.back().wafer, (Wafer{0, 0, 7}));
    }
  }

  void valueOfAnUnknownLot_isChecked() {
    GaugeBook gauge;
    gauge.measure({{"L", 1, 396}, {"", 7, 410}});
    QVERIFY(hold_text(gauge.lot()).contains("410 nm in slot 7 (lot unknown)"));
  }

  void missingValues_holdTheLot_unlessNothingIsMeasured() {
    for (const std::uint32_t level : {1U, 3U, 4U}) {
      for (const bool has_limits : {false, true}) {
        stations::PlantModel model = gauge_model();
        if (!has_limits) model.recipes[model.routes.front().steps.front()].measures.reset();
        GaugeBook none(level, model);
        none.measure({}, {{"L", 0, 25}});
        QCOMPARE(must_hold(none.lot()), has_limits);
        GaugeBook some(level, model);
        some.measure({{"L", 1, 400}}, {{"L", 1, 25}});
        QCOMPARE(some.lot().state, LotState::kHeld);
        QVERIFY(hold_text(some.lot()).starts_with("measurements missing at step 1: 24 of 25;"));
        QVERIFY(hold_text(some.lot()).ends_with("job.measured_wafers in its profile"));
        QCOMPARE(some.lot().history.at(0).values.missing, level == 4 ? 24U : 0U);
      }
    }
  }

  void tooManyValues_keepTheirExtremes() {
    for (const std::size_t count :
         {LotValues::kMaxValues, LotValues::kMaxValues + 1, stations::limits::kMaxValuesPerJob}) {
      Values values(count, {"L", 0, 400});
      values[count / 2 - 1].value = 390;
      values[count / 2].value = 410;
      GaugeBook gauge;
      gauge.measure(values);
      QCOMPARE(hold_text(gauge.lot()), "thickness 390 nm, 410 nm are not within 395 to 405");
      QCOMPARE(gauge.lot().history.at(0).values.omitted, count - LotValues::kMaxValues);
      QVERIFY(wire::to_message(gauge.result).encode().size() < 500);
    }
  }

  void values_followTheirWafers_throughSplitMergeAndArchive() {
    GaugeBook gauge(4, gauge_model(4));
    gauge.apply(KeepArchive{{2, 2, services::dispatch::limits::kYear}});
    gauge.apply(HoldLot{"L", "test", 4});
    for (const double value : {401, 402, 403}) gauge.measure({{"L", 25, value}});
    gauge.apply(SplitLot{"L", 1, "M", "test"});
    gauge.apply(MergeLot{"L", "M", "test"});
    for (const char* id : {"X", "Y"}) {  // Closing more lots moves "L" to the archive.
      gauge.apply(SplitLot{"M", 1, id, "test"});
      gauge.apply(CancelLot{id, "test"});
    }
    gauge.apply(Tick{});
    QVERIFY(gauge.book().lot("L") == nullptr);
    const QTemporaryDir folder;
    const auto archive = scheduling::LotArchiveFile::open(folder.filePath("lots.db").toStdString());
    QVERIFY(archive && (*archive)->add(gauge.state.take_archived()));
    const auto shown = scheduling::show_lot({gauge.state, archive->get()}, "M").value();
    using Row = scheduling::LotDetail::WaferValue;
    for (const auto& history : {shown.history, shown.wafer_groups.at(0).history}) {
      QCOMPARE(history.at(0).wafer_values.at(0), (Row{"L.25", 25, 401}));
      QCOMPARE(history.at(2).wafer_values.at(0), (Row{"L.25", 25, 403}));
    }
  }

  void longHistory_omitsTheOldestValuesFromTheReply() {
    constexpr std::size_t kSteps = scheduling::LotDetail::kMaxWaferValues / 50 + 1;
    GaugeBook gauge(4, gauge_model(kSteps));
    const std::vector<SlotValue> values(25, {0, 400});
    for (std::size_t i = 0; i < kSteps; ++i) {
      gauge.deliver();
      gauge.apply(OrderDone{.order = gauge.lot().order,
                            .values = {{"L", 25, 0, 400, values}, {"", 25, 0, 400, values}}});
    }
    const auto shown = scheduling::show_lot({gauge.state, nullptr}, "L").value();
    QCOMPARE(shown.history.at(0).omitted_values, 50);
    QCOMPARE(shown.history.at(1).wafer_values.size(), 50U);
  }

  void sensorHistory_storesARepeatedMessageOnce_evenWithoutAUnit() {
    GaugeBook gauge;
    gauge.measure({{"L", 3, 399}, {"L", 0, 401}});
    auto sent = scheduling::measurements_of(gauge.book(), gauge.order, gauge.result, 0).at(0);
    QCOMPARE(std::exchange(sent.unit, ""), "nm");
    sensors::MemoryStore store;
    sensors::Intake intake(store);
    for (int i = 0; i < 2; ++i) QVERIFY(store_measurements(intake, store, sent));
    QCOMPARE(stored_values(store, "MET1.measured_thickness"), (std::vector<double>{399, 401}));
    const auto events = store.events({}, {sensors::limits::kTimeNs}, {}, 10).value();
    QCOMPARE(events.size(), 1U);
    QCOMPARE(events[0].text, "lot L, step 1, job 2, slots 3 ?");

    sent.series[0].values.resize(sensors::Measurements::kMaxValues);
    QVERIFY(store_measurements(intake, store, sent));
    sent.series[0].values.push_back(0);
    QVERIFY(!store_measurements(intake, store, sent));
    QVERIFY(!store_measurements(intake, store, {}));
  }

  void services_copyValuesToTheSensorHistory() {
    GaugePlant gauge;
    QVERIFY(gauge.start_sensors() && gauge.run_lot());
    QCOMPARE(stored_values(gauge.readings, "MET1.measured_thickness"),
             (std::vector<double>{399, 401}));
  }

  void furnace_recordsAndChecksEverySiteOfEachQuantity() {
    GaugeBook furnace(5, furnace_model(2));
    furnace.apply(ReleaseLots{"A", 1, "M"});
    test::ToolBench tool(
        "job.method = 'remote-command'\nevents = [{ id = 2, means = 'job-complete', job = 12 }, "
        "{ id = 5, means = 'measured', job = 12, slot = 14, values = { "
        "thickness = { variable = 15, path = '*' }, index = { variable = 16, path = '*' } } }]");
    tool.job = furnace.request();
    tool.start();
    for (const std::string lot : {"L", "M"}) {
      for (int slot = 1; slot <= 25; ++slot) {
        std::string thickness = "<F8";
        std::string index = "<F8";
        for (int site = 1; site <= 49; ++site) {
          thickness += " " + std::to_string(398 + (site - 1) / 12.0);
          index += lot == "M" && slot == 7 && site == 30 ? " 1.5" : " 1.46";
        }
        tool.emit_event(5, {{12, "<A '" + lot + "'>"},
                            {14, "<U1 " + std::to_string(slot) + ">"},
                            {15, thickness + ">"},
                            {16, index + ">"}});
      }
    }
    tool.emit_event(2, {{12, "<L <A 'L'> <A 'M'>>"}});
    QCOMPARE(tool.state(), "completed");
    furnace.complete(tool.end.value_or(stations::JobStatus()));

    QVERIFY(furnace.lot().holds.empty());
    QCOMPARE(hold_text(furnace.lot("M")),
             "index 1.5 in slot 7 at site #30 is not within 1.45 to 1.47");
    const StepRecord& record = furnace.lot("M").history.at(0);
    QCOMPARE(record.quantities.size(), 2U);
    for (const QuantityValues& each : record.quantities) QCOMPARE(count_values(each), 25U * 49U);
    const QuantityValues& index = record.quantities[1];
    QVERIFY(index.name == "index" && index.low == 1.45 && index.high == 1.47);
    QCOMPARE(index.wafers.at(6).wafer, furnace.lot("M").wafers.at(6));
    QCOMPARE(index.wafers.at(6).sites.at(29), (SiteValue{30, 1.5}));
    QVERIFY(std::abs(record.measured.value_or(0) - 400) < 1e-5);
    QCOMPARE(record.values.wafers.size(), 25U);
    QVERIFY(std::abs(record.values.wafers[6].value - 400) < 1e-5);

    sensors::MemoryStore store;
    sensors::Intake intake(store);
    for (const auto& each :
         scheduling::measurements_of(furnace.book(), furnace.order, furnace.result, 0))
      QVERIFY(store_measurements(intake, store, each));
    for (const char* name : {".measured_thickness", ".measured_index"})
      QCOMPARE(stored_values(store, record.station + name).size(), 2U * 25U * 49U);
    const auto events = store.events({}, {sensors::limits::kTimeNs}, {}, 10).value();
    QCOMPARE(events.size(), 4U);
    QVERIFY(events[0].text.ends_with(" 24x49 25x49"));
  }

  void missingQuantity_holdsTheLot_howeverTheOthersArrive() {
    const std::vector<std::pair<stations::JobStatus, std::string>> cases{
        {{.key = "key"}, "25 of 25 for thickness, 25 of 25 for index;"},
        {{.key = "key", .measured = 400}, "25 of 25 for index;"},
        {{.key = "key", .measured = 400, .wafer_values = {{"L", 1, 400}}}, "25 of 25 for index;"},
        {{.key = "key", .results = {{flat_result("index", "L", 1.46)}}}, "25 of 25 for thickness;"},
        {{.key = "key", .results = {{flat_result("", "L", 400), flat_result("RI", "L", 1.46)}}},
         "25 of 25 for index;"},
        {{.key = "key", .results = {{flat_result("", "", 400), flat_result("index", "M", 1.46)}}},
         "25 of 25 for index;"}};
    for (const auto& [status, expected] : cases) {
      GaugeBook furnace(5, furnace_model(1));
      furnace.complete(status);
      QCOMPARE(furnace.lot().holds.size(), 1U);
      const std::string reason = hold_text(furnace.lot());
      QVERIFY2(reason.starts_with("measurements missing at step 1: " + expected), reason.c_str());
    }
  }

  void unlistedQuantity_isRecordedWithoutLimits_andKeptOutOfTheMean() {
    GaugeBook gauge(5);
    gauge.report({{flat_result("fit", "L", 0.99), flat_result("", "L", 401)}});
    QVERIFY(gauge.lot().holds.empty());
    const StepRecord& record = gauge.lot().history.at(0);
    QCOMPARE(record.measured, std::optional(401.0));
    QCOMPARE(record.quantities.at(0).name, "thickness");
    QVERIFY(record.quantities.at(1).name == "fit" && !record.quantities.at(1).low);
  }

  void excessValuesOrQuantities_holdTheLot() {
    for (const std::uint16_t excess : {std::uint16_t{0}, std::uint16_t{1}}) {
      stations::JobResults many_values{{flat_result("", "L", 400, 25, 200)}};
      many_values.entries.resize(1U + excess, flat_result("", "", 400));
      stations::JobResults many_names{{flat_result("", "L", 400)}};
      while (many_names.entries.size() < stations::limits::kMaxQuantitiesPerJob + excess)
        many_names.entries.push_back(
            flat_result(std::to_string(many_names.entries.size()), "L", 1));
      const stations::JobResults cut_by_host{{flat_result("", "L", 400)}, excess == 1};
      for (const stations::JobResults& results : {many_values, many_names, cut_by_host}) {
        GaugeBook gauge(5);
        gauge.report(results);
        QCOMPARE(gauge.lot().holds.size(), excess);
        QCOMPARE(hold_text(gauge.lot()).contains("more than 5000 values or 64"), excess == 1);
      }
    }
  }

  void manyUnidentifiedWafers_areAllRecorded_andTheSummaryKeepsTheExtremes() {
    stations::QuantityResult result{"", "L"};
    for (int i = 0; i < 100; ++i) result.wafers.push_back({0, {{0, 400 + (i * 37 % 100) / 100.0}}});
    GaugeBook gauge(5);
    gauge.report({{result}});
    const StepRecord& record = gauge.lot().history.at(0);
    QCOMPARE(count_values(record.quantities.at(0)), 100U);
    QCOMPARE(record.values.omitted, 50U);
    QCOMPARE(record.values.wafers.front().value, 400.0);
    QCOMPARE(record.values.wafers.back().value, 400.99);
  }

  void belowLevel5_neitherOrderNorResultHasNewFields() {
    GaugeBook gauge(4);
    QVERIFY(!to_message(gauge.request()).has("quantities"));
    gauge.complete({.key = "key",
                    .measured = 400,
                    .wafer_values = {{"L", 1, 400}},
                    .results = {{flat_result("", "L", 400)}}});
    QVERIFY(!wire::to_message(gauge.result).has("results"));
    QCOMPARE(gauge.result.values.size(), 1U);
  }

  void simulatedFurnace_reportsTheSameSitesAfterARestart_andCanDrift() {
    for (const bool drifts : {false, true}) {
      GaugeBook furnace(5, furnace_model(2));
      furnace.apply(ReleaseLots{"A", 1, "M"});
      const stations::Job job = furnace.request();
      const stations::PlantModel& plant = furnace.book().model;
      const stations::StationModel model = station_model(plant, *plant.station(job.station));
      stations::Machine machine(model);
      machine.set_drift(drifts);
      QCOMPARE(machine.start(job, 0).outcome, stations::StartOutcome::kStarted);
      stations::Machine restarted(model);
      QVERIFY(stations::memory_log::restore(
          stations::memory_log::started_line(*machine.last_started()) + "\n", restarted));
      for (stations::Machine* each : {&machine, &restarted})
        static_cast<void>(each->advance(stations::kPlantWeek));
      const stations::JobStatus status =
          stations::status_of(job.key, to_attributes(restarted.query(job.key))).value();
      QCOMPARE(status.results.value_count(), 2U * 2U * 3U * 5U);
      QVERIFY(status.results == machine.query(job.key).results);
      furnace.complete(status);
      for (const char* lot : {"L", "M"}) {
        QCOMPARE(furnace.lot(lot).holds.size(), drifts ? 1U : 0U);
        QCOMPARE(hold_text(furnace.lot(lot)).contains("; index "), drifts);
      }
    }
  }

  void services_copyEachQuantityToItsOwnSensor() {
    GaugePlant gauge(furnace_model(1));
    QVERIFY(gauge.start_sensors() && gauge.run_lot());
    const StepRecord& record = gauge.book().lot("L")->history.at(0);
    const std::vector<double> indexes =
        stored_values(gauge.readings, record.station + ".measured_index");
    QCOMPARE(indexes.size(), 15U);
    QVERIFY(std::ranges::max(indexes) < 1.47);
    QCOMPARE(stored_values(gauge.readings, record.station + ".measured_thickness").size(), 15U);
  }

  void rememberedResults_stayWithinTheirSizeLimit_alsoAtAJoiner() {
    station_service::Order order;
    order.station = "T1";
    order.quantities.emplace();
    const wire::Message result = station_service::completed_result(
        order, {.key = "key", .results = {{flat_result("", "L", 400, 25, 200)}}});
    const std::size_t capacity =
        station_service::OrderTable::kMaxResultBytes / result.encode().size();
    station_service::OrderTable table;
    for (std::size_t i = 0; i <= capacity; ++i) {
      if (i == capacity / 2) QVERIFY(table.decode(table.encode()));
      order.key = std::to_string(i);
      QVERIFY(table.done(order, result));
    }
    QVERIFY(table.find("0") == nullptr && table.find("1") != nullptr);
  }

  void badWafers_holdTheLot_untilEachIsResolved() {
    GaugeBook gauge(5, gauge_model(2));
    report_bad_wafers(gauge);
    QCOMPARE(gauge.lot().history.at(0).outcomes.size(), 25U);
    QVERIFY(hold_text(gauge.lot()).contains(": failed: slot 7; skipped: slots 24-25;"));
    const Book before = gauge.book();
    for (const Command& wrong : {Command(ResolveLot{"L", true, "checked", "", {2}}),
                                 Command(ResolveLot{"L", false, "checked", "", {7, 7}}),
                                 Command(ResolveLot{"L", false, "checked", "Lab"})}) {
      QVERIFY(gauge.state.apply(wrong, 0).refused);
      QVERIFY(gauge.lot() == *before.lot("L"));
    }
    gauge.apply(ResolveLot{"L", true, "looks good", "", {7}});
    QCOMPARE(std::ranges::count(gauge.lot().notes, NoteKind::kWaiver, &LotNote::kind), 1);
    QVERIFY(hold_text(gauge.lot()).contains(": skipped: slots 24-25;"));
    gauge.apply(ResolveLot{"L", false, "cycle stop", "", {25}});
    QVERIFY(gauge.lot().state == LotState::kHeld && gauge.lot().wafers.size() == 24);
    const Lot& child = gauge.lot("L-1");
    QVERIFY(child.holds.empty() && child.step == 1 && child.pass == 1);
    QCOMPARE(format_slots(child), "25");
    QVERIFY(PlantBook::decode(gauge.state.book().encode()).value().book() == gauge.book());
    const Applied scrapped = gauge.state.apply(ScrapWafers{"L", 0, "broken", {24}}, 0);
    QVERIFY(scrapped.resumed == std::vector<std::string>{"L"});
    QVERIFY(gauge.lot().holds.empty() && gauge.lot().step == 2);
    gauge.deliver();
    QVERIFY(is_ordered(gauge.lot().state) && is_ordered(gauge.lot("L-1").state));
  }

  void badWafers_takeTheirHoldAlongInASplit_andAReleaseWaivesThem() {
    GaugeBook gauge(5, gauge_model(2));
    report_bad_wafers(gauge);
    gauge.apply(SplitLot{"L", 0, "GOOD", "go ahead", {1, 2}});
    QVERIFY(gauge.lot("GOOD").holds.empty());
    gauge.apply(SplitLot{"L", 0, "BAD", "inspect", {7}});
    QVERIFY(hold_text(gauge.lot("BAD")).contains(": failed: slot 7; check"));
    const Applied merged = gauge.state.apply(MergeLot{"BAD", "L", "together"}, 0);
    QVERIFY(merged.refused && merged.refused->text.contains("cohort lots resolve"));
    gauge.apply(ReleaseHold{"L", 0, "accepted"});
    QVERIFY(gauge.lot().holds.empty() && gauge.lot().unresolved.wafers.empty());
    QCOMPARE(gauge.lot().notes.back().kind, NoteKind::kWaiver);
  }

  void waferMeanAndRange_haveTheirOwnLimits() {
    stations::PlantModel model = gauge_model();
    auto& quantity = model.recipes[model.routes.front().steps.front()].measures;
    quantity = {"thickness", "nm", 380, 420, {395, 405, 8, 3}};
    QVERIFY(decode_model(encode_model(model)).value() == model);
    const std::map<std::pair<double, double>, std::string> reasons{
        {{396, 404}, ""},
        {{390, 410}, "thickness range 20 nm in slot 3 is above 8"},
        {{392, 394}, "thickness mean 393 nm in slot 3 is below 395"},
        {{406, 408}, "thickness mean 407 nm in slot 3 is above 405"}};
    for (const auto& [sites, reason] : reasons) {
      GaugeBook gauge(5, model);
      QVERIFY(gauge.request().samples == (std::vector<stations::QuantitySample>{{3, true}}));
      QCOMPARE(gauge.request().wafer_check, stations::WaferCheck::kSample);
      const stations::WaferResult wafer{3, {{1, sites.first}, {2, sites.second}}};
      gauge.report({{stations::QuantityResult{"", "L", {wafer}}}});
      QCOMPARE(hold_text(gauge.lot()), reason);
    }
  }

  void missingValues_areNamedBySlot() {
    GaugeBook gauge(5);
    stations::QuantityResult result = flat_result("", "L", 400, 22);
    result.missing = 3;
    gauge.report({{result}});
    QVERIFY(hold_text(gauge.lot()).contains("3 of 25 (slots 23-25);"));
  }

  void toolNotes_keepWaferReportsAndOldRows() {
    stations::JobDetails details;
    details.values = {{.slot = 1, .outcome = stations::WaferOutcome::kFailed}, {.source = 2}};
    details.old_results = {7, UINT64_MAX};
    stations::ToolNotes notes;
    notes.add(stations::JobNote{.key = "key", .details = details});
    QVERIFY(station_service::parse_notes(station_service::to_message(notes)) == notes);
  }

  void toolNotes_keepQuantityAndSite() {
    stations::ToolNotes notes;
    const std::vector<stations::JobValue> values{{0, 1, 0, 0, 400}, {0, 1, 0, 0, 1.46, "index", 0}};
    notes.add(stations::JobNote{.key = "key", .details = stations::JobDetails{.values = values}});
    const wire::Message message = station_service::to_message(notes);
    QVERIFY(station_service::parse_notes(message) == notes);
    const wire::Message unnamed =
        message.list("jobs").at(0).list("details").at(0).list("values").at(0);
    QVERIFY(!unnamed.has("quantity") && !unnamed.has("site"));
  }

  void services_withoutASensorService_finishTheLot() {
    GaugePlant gauge;
    QVERIFY(gauge.run_lot());
    QCOMPARE(gauge.book().lot("L")->history.at(0).values.wafers.size(), 2U);
    QVERIFY(gauge.scheduler->said_something_with("cannot copy the measurements of MET1"));
  }

  void retryDelay_afterAnUnknownOutcome_hasAReason_andEndsOnResolve() {
    for (const std::uint32_t level : {3U, 4U}) {
      for (const std::uint8_t ports : {std::uint8_t{0}, std::uint8_t{2}}) {
        GaugeBook gauge(level);
        for (const char* tool : {"MET1", "MET2"}) gauge.apply(SetLoadPorts{tool, ports});
        gauge.apply(SetStation{"MET2", EquipmentState::kUnscheduledDown, "test"});
        gauge.deliver();
        gauge.apply(OrderFailed{gauge.lot().order, false, "link lost"});
        gauge.apply(ReleaseLots{"A", 1, "M"});
        gauge.deliver();
        QCOMPARE(why(PlantBook(gauge.book()), gauge.lot("M")).contains("unresolved: link lost"),
                 level == 4);
        gauge.apply(ResolveLot{"L", true, "checked"});
        gauge.deliver();
        QCOMPARE(gauge.lot("M").state == LotState::kReserved, level == 4);
      }
    }
  }
};

QTEST_GUILESS_MAIN(TstMeasurements)
#include "tst_measurements.moc"
