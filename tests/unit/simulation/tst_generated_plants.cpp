// Goal: a planner can trust a forecast. Edits that hardly change a plant hardly change its results,
// and the engine agrees with the plant book at the newest level.
// Method: generates plants from seeds. Even seeds load the bottleneck to 70 %, and are judged by
// cycle time. Odd seeds overload the vehicles, and are judged by outs.
#include <QtTest>
#include <cmath>

#include "platform/base/rng.h"
#include "services/planning/forecast/forecast_methods.h"
#include "services/planning/simulation/config/fab_reader.h"
#include "services/planning/simulation/config/fab_writer.h"
#include "services/plant_book/dispatching/loads.h"
#include "services/plant_book/dispatching/plant_fab.h"
#include "unit/simulation/small_fab.h"

namespace {

namespace dispatch = cohort::services::dispatch;
namespace planning = cohort::services::planning;
namespace sim = cohort::services::simulation;
namespace stations = cohort::stations;
using stations::EquipmentKind;
using stations::PlantModel;

constexpr int kPlants = 12;
constexpr std::uint32_t kDays = 56;
/// Tolerances, as stated in services/planning/README.md.
constexpr double kNeutralTolerance = 0.03;
constexpr double kForecastTolerance = 0.01;
constexpr double kSimulationTolerance = 0.10;

bool is_overloaded(int seed) {
  return seed % 2 == 1;
}

stations::Family& add_family(PlantModel& plant, EquipmentKind kind, std::uint32_t count) {
  const std::string name = "F" + std::to_string(plant.families.size());
  for (std::uint32_t i = 0; i < count; ++i) {
    plant.stations.push_back({name + "-" + std::to_string(i), plant.families.size()});
  }
  stations::Family& family = plant.families.emplace_back();
  family.name = name;
  family.kind = kind;
  family.load_ms = family.unload_ms = sim::kMinute;
  return family;
}

class PlantGenerator {
 public:
  explicit PlantGenerator(int seed)
      : is_overloaded_(is_overloaded(seed)), random_(static_cast<std::uint64_t>(seed) + 1) {}

  PlantModel make() {
    plant_.layout.areas = {"in", "a", "b", "c", "out"};
    for (std::size_t at = 0; at + 1 < plant_.layout.areas.size(); ++at) {
      plant_.layout.paths.push_back(
          {at, at + 1, is_overloaded_ ? minutes(10, 20) : minutes(1, 6), false, ""});
    }
    add_tools();
    if (chance(3)) {
      add_family(plant_, EquipmentKind::kTransferController, 1).vehicles = 2;
    } else {
      stations::Family& vehicles = add_family(plant_, EquipmentKind::kTransporter, between(1, 2));
      if (chance(2)) vehicles.breakdowns = {20 * sim::kHour, 30 * sim::kMinute, true};
    }
    add_route();
    add_starts();
    return plant_;
  }

 private:
  static constexpr std::uint32_t kSingleFamilies = 4;

  std::uint32_t between(std::uint32_t min, std::uint32_t max) {
    return min + static_cast<std::uint32_t>(random_.below(max - min + 1));
  }
  bool chance(std::uint32_t one_in) { return between(1, one_in) == 1; }
  sim::Ms minutes(std::uint32_t min, std::uint32_t max) {
    return between(min * 60'000, max * 60'000);
  }

  /// Adds the single-lot families and then a furnace, each with one recipe.
  void add_tools() {
    for (std::size_t at = 0; at <= kSingleFamilies; ++at) {
      const bool is_furnace = at == kSingleFamilies;
      stations::Family& family = add_family(
          plant_, is_furnace ? EquipmentKind::kFurnace : EquipmentKind::kEtcher, between(2, 3));
      family.area = between(1, 3);
      if (is_furnace) family.lots_most = between(2, 3);
      if (chance(2)) family.breakdowns = {40 * sim::kHour, sim::kHour, true};
      stations::Recipe& recipe = plant_.recipes.emplace_back();
      recipe.name = "R" + std::to_string(at);
      recipe.family = at;
      recipe.process_ms = is_furnace ? minutes(120, 240) : minutes(30, 70);
      recipe.spread_ms = recipe.process_ms / 5;
    }
  }

  /// Adds nine steps. Step 4 is the furnace, and step 9 never has a rule.
  void add_route() {
    stations::Route& route = plant_.routes.emplace_back();
    route.name = "flow";
    for (int step = 1; step <= 9; ++step) {
      route.steps.push_back(step == 4 ? kSingleFamilies : between(0, kSingleFamilies - 1));
    }
    if (chance(2)) route.queue_limits = {{1, 2, 3 * sim::kDay}};
    if (chance(2)) route.step_rules[3].sampling_ppm = between(2, 8) * 100'000;
    if (chance(2)) route.step_rules[4].wait_after_ms = minutes(30, 120);
    if (chance(2)) {
      route.step_rules[6].rework = {5, static_cast<std::uint16_t>(between(0, 1)),
                                    between(5, 20) * 10'000, 9};
    }
    if (chance(2)) {
      route.steps[7] = route.steps[1];
      route.step_rules[8].same_tool_as = 2;
    }
  }

  void add_starts() {
    plant_.products = {{"A", 0, 200}, {"B", 0, 100}};
    const sim::Capacity capacity = sim::analyze_capacity(sim::fab_of(plant_).value().fab);
    const double factor = capacity.max_factor().value_or(1) * (is_overloaded_ ? 1.3 : 0.7);
    for (stations::Product& product : plant_.products) {
      product.weekly_lots = static_cast<std::uint32_t>(std::lround(product.weekly_lots * factor));
    }
  }

  bool is_overloaded_;
  cohort::Rng random_;
  PlantModel plant_;
};

struct Figures {
  double outs_per_day = 0;
  double cycle_hours = 0;

  double judged(int seed) const { return is_overloaded(seed) ? outs_per_day : cycle_hours; }
};

/// Returns the mean figures of several long simulations.
Figures simulate(const PlantModel& plant) {
  constexpr std::uint64_t kRuns = 8;
  const sim::Fab fab = sim::fab_of(plant).value().fab;
  double outs = 0;
  double hours = 0;
  for (std::uint64_t seed = 1; seed <= kRuns; ++seed) {
    const sim::RunResult result =
        sim::run(fab, {.days = kDays, .seed = seed, .rule = sim::Rule::kFifo}).value();
    for (const sim::TypeResult& type : result.types) {
      outs += static_cast<double>(type.finished);
      hours += static_cast<double>(type.cycle_time) / sim::kHour;
    }
  }
  return {outs / kDays / kRuns, hours / outs};
}

Figures forecast(const PlantModel& plant, std::uint32_t days, const auto& method) {
  dispatch::PlantBook book(plant, dispatch::Policy::kFifo);
  QTest::qVerify(!book.apply(dispatch::UseLevel{cohort::kNewestLevel}, 0).refused,
                 "the book takes the newest level", "", __FILE__, __LINE__);
  planning::ForecastOptions options;
  options.length_ms = days * sim::kDay;
  options.continue_starts = true;
  const std::vector<planning::ForecastLot> lots = method({std::move(book), 0}, options, 1).value();
  double outs = 0;
  double hours = 0;
  for (const planning::ForecastLot& lot : lots) {
    if (!lot.finished_ms) continue;
    ++outs;
    hours += static_cast<double>(*lot.finished_ms - lot.released_ms) / sim::kHour;
  }
  return {outs / days, hours / outs};
}

void check_near(const char* what, double actual, double expected, double tolerance) {
  const double change = actual / expected - 1;
  const QString text =
      QString::asprintf("%s: %.3f against %.3f (%+.1f %%)", what, actual, expected, 100 * change);
  qInfo("%s", qPrintable(text));
  QVERIFY2(std::abs(change) <= tolerance, qPrintable(text));
}

/// Applies rules that nearly no lot notices.
PlantModel with_neutral_rules(PlantModel plant) {
  stations::Route& route = plant.routes[0];
  route.step_rules[5].sampling_ppm = 999'000;
  route.step_rules[5].wait_after_ms = sim::kMinute;
  route.step_rules[9].rework = {8, 0, 1'000, 9};
  route.counted_limits = {{8, 9, sim::kMinute}};
  return plant;
}

PlantModel with_unused_tools(PlantModel plant) {
  add_family(plant, EquipmentKind::kEtcher, 70).area = 1;
  return plant;
}

}  // namespace

class TstGeneratedPlants : public QObject {
  Q_OBJECT

 private slots:
  void initTestCase_data() {
    QTest::addColumn<int>("seed");
    for (int seed = 0; seed < kPlants; ++seed) QTest::addRow("%d", seed) << seed;
  }

  void plant_isValidAndHasItsBottleneck() {
    QFETCH_GLOBAL(int, seed);
    const PlantModel plant = with_unused_tools(with_neutral_rules(PlantGenerator(seed).make()));
    const auto valid = stations::check_model(plant);
    QVERIFY2(valid, valid ? "" : valid.error().text.c_str());
    const sim::Fab fab = sim::fab_of(plant).value().fab;
    if (is_overloaded(seed)) QCOMPARE(sim::analyze_capacity(fab).resources[0].index, fab.vehicles);
  }

  void unusedTools_changeNothing() {
    QFETCH_GLOBAL(int, seed);
    const PlantModel plant = PlantGenerator(seed).make();
    const PlantModel larger = with_unused_tools(plant);
    QCOMPARE(simulate(larger).cycle_hours, simulate(plant).cycle_hours);
    QCOMPARE(forecast(larger, 5, planning::run_forecast).cycle_hours,
             forecast(plant, 5, planning::run_forecast).cycle_hours);
  }

  void neutralRules_changeLittle() {
    QFETCH_GLOBAL(int, seed);
    const PlantModel plant = PlantGenerator(seed).make();
    const PlantModel edited = with_neutral_rules(plant);
    check_near("simulation", simulate(edited).judged(seed), simulate(plant).judged(seed),
               kNeutralTolerance);
    check_near("forecast", forecast(edited, kDays, planning::forecast_with_engine).judged(seed),
               forecast(plant, kDays, planning::forecast_with_engine).judged(seed),
               kNeutralTolerance);
  }

  void engine_agreesWithTheBook() {
    QFETCH_GLOBAL(int, seed);
    const PlantModel plant = PlantGenerator(seed).make();
    const double expected = forecast(plant, kDays, planning::forecast_with_book).judged(seed);
    check_near("forecast", forecast(plant, kDays, planning::forecast_with_engine).judged(seed),
               expected, kForecastTolerance);
    check_near("simulation", simulate(plant).judged(seed), expected, kSimulationTolerance);
  }

  void writtenModel_givesTheSameResult() {
    QFETCH_GLOBAL(int, seed);
    const sim::Fab fab = sim::fab_of(with_neutral_rules(PlantGenerator(seed).make())).value().fab;
    const auto read = sim::parse_fab(sim::write_fab(fab, "plant", ""), "plant.toml");
    QVERIFY2(read, read ? "" : read.error().text.c_str());
    QVERIFY(read->has_value());
    QVERIFY(sim::run((*read)->fab, {.days = 14}).value() == sim::run(fab, {.days = 14}).value());
  }
};

QTEST_GUILESS_MAIN(TstGeneratedPlants)
#include "tst_generated_plants.moc"
