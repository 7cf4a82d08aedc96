// Goal: the engine continues a plant with process rules as the plant book would.
// Method: forecasts the same cuts of a small plant that has every rule by both methods, and
// compares the lots.
#include <QtTest>
#include <numeric>

#include "services/planning/forecast/forecast_methods.h"
#include "services/planning/simulation/engine.h"
#include "services/plant_book/dispatching/plant_fab.h"

namespace {

namespace dispatch = cohort::services::dispatch;
namespace planning = cohort::services::planning;
namespace sim = cohort::services::simulation;
namespace model = cohort::stations;
using planning::ForecastLot;
using ForecastLots = std::vector<ForecastLot>;

constexpr std::uint64_t kToolSeed = 3;

model::Family& add_tools(model::PlantModel& plant, const std::string& name,
                         model::EquipmentKind kind, int count) {
  for (int i = 1; i <= count; ++i)
    plant.stations.push_back({name + std::to_string(i), plant.families.size()});
  model::Family& family = plant.families.emplace_back();
  family.name = name;
  family.kind = kind;
  family.load_ms = family.unload_ms = sim::kMinute;
  return family;
}

/// Adds a recipe to the last family. Its spread keeps events from coinciding.
model::Recipe& add_spread_recipe(model::PlantModel& plant, const std::string& name, int minutes) {
  model::Recipe& recipe = plant.recipes.emplace_back();
  recipe.name = name;
  recipe.family = plant.families.size() - 1;
  recipe.process_ms = minutes * sim::kMinute;
  recipe.spread_ms = recipe.process_ms / 5;
  return recipe;
}

model::PlantModel plant_with_every_rule() {
  using enum model::EquipmentKind;
  model::PlantModel plant;
  plant.layout.areas = {"floor", "exit"};
  plant.layout.paths = {{0, 1, 0, false, ""}};
  add_tools(plant, "Litho", kScanner, 2).breakdowns = {30 * sim::kHour, sim::kHour, true};
  add_spread_recipe(plant, "expose", 70).cascade_ms = 40 * sim::kMinute;
  add_tools(plant, "Gauge", kEtcher, 2).pm_plans = {
      {"daily", false, sim::kDay, 5 * sim::kHour, sim::kHour, false}};
  add_spread_recipe(plant, "inspect", 50);
  add_spread_recipe(plant, "strip", 30).qualified_tools = {"Gauge2"};
  add_tools(plant, "Implant", kImplanter, 2).setup_table = {
      {{"", "B", 10 * sim::kMinute}, {"", "P", 10 * sim::kMinute}, {"B", "P", 25 * sim::kMinute}},
      3,
      true};
  add_spread_recipe(plant, "boron", 50).setup = "B";
  add_spread_recipe(plant, "phosphorus", 70).setup = "P";
  add_tools(plant, "Furnace", kFurnace, 2).lots_most = 5;
  plant.families.back().pm_plans = {{"tube", true, 400, 300, 3 * sim::kHour, false}};
  add_spread_recipe(plant, "anneal", 300).min_batch_lots = 3;
  plant.recipes.back().max_batch_lots = 4;
  add_tools(plant, "Wet", kEtcher, 3).pm_plans = {{"bath", true, 290, 100, 2 * sim::kHour, true}};
  add_spread_recipe(plant, "clean", 45);
  add_tools(plant, "Rail", kTransferController, 1).vehicles = 16;

  model::Route route{"flow", {6, 0, 1, 2, 3, 0, 4, 1, 2, 6, 5}, {{5, 6, 2 * sim::kDay}}};
  route.counted_limits = {{10, 11, sim::kHour}};
  route.step_rules[1] = {.sampling_ppm = 500'000, .wait_after_ms = 20 * sim::kMinute};
  route.step_rules[3] = {.sampling_ppm = 700'000, .rework = {2, 1, 200'000, 9}};
  route.step_rules[6] = {.same_tool_as = 2, .wait_after_ms = 3 * sim::kHour};
  route.step_rules[8] = {.rework = {7, 0, 100'000, 9}};
  plant.routes = {route};
  plant.products = {{"A", 0, 60}, {"B", 0, 29}};
  return plant;
}

/// Moves the enforced limit to the implanters, which never block it: the engine does not keep lots
/// out of blocked zones. A rework of step 8 leads back into this zone.
model::PlantModel plant_with_open_zone() {
  model::PlantModel plant = plant_with_every_rule();
  plant.routes[0].queue_limits = {{6, 7, 2 * sim::kDay}};
  return plant;
}

planning::PlantCut cut_after(sim::Ms time, dispatch::Policy policy = dispatch::Policy::kFifo,
                             const model::PlantModel& source = plant_with_open_zone()) {
  planning::OfflinePlant plant({.model = source, .policy = policy, .seed = kToolSeed});
  bool is_running = plant.command(dispatch::ReleasePlan{.seed = 1}).has_value();
  while (is_running && plant.now_ms() < time) is_running = plant.next(time).value_or(false);
  QTest::qVerify(is_running, "the plant runs", "", __FILE__, __LINE__);
  dispatch::Book book = plant.book().book();
  book.past = {};  // A live plant's cut has no closed lots.
  return {dispatch::PlantBook(std::move(book)), plant.now_ms()};
}

sim::Ms total_of(const ForecastLots& lots, auto member) {
  return std::transform_reduce(lots.begin(), lots.end(), sim::Ms{0}, std::plus(),
                               [member](const ForecastLot& lot) -> sim::Ms { return lot.*member; });
}

/// Lists the steps of all lots in order of completion.
QStringList schedule_of(const ForecastLots& lots, sim::Ms end) {
  QStringList lines;
  for (const ForecastLot& lot : lots) {
    for (const dispatch::StepRecord& step : lot.steps) {
      if (step.completed_ms > end) continue;
      lines << QString::asprintf("%012ld %s step %d pass %d on %s from %ld", step.completed_ms,
                                 lot.lot.c_str(), step.step, step.pass, step.station.c_str(),
                                 step.started_ms);
    }
    if (lot.finished_ms)
      lines << QString::asprintf("%012ld %s out", *lot.finished_ms, lot.lot.c_str());
  }
  lines.sort();
  return lines;
}

void compare_methods(const planning::PlantCut& cut, const planning::ForecastOptions& options) {
  const auto book = planning::forecast_with_book(cut, options, kToolSeed);
  const auto engine = planning::forecast_with_engine(cut, options, kToolSeed);
  QVERIFY2(book, book ? "" : book.error().text.c_str());
  QVERIFY2(engine, engine ? "" : engine.error().text.c_str());
  const sim::Ms end = cut.now_ms + planning::horizon_of(options);
  const QStringList expected = schedule_of(*book, end);
  const QStringList actual = schedule_of(*engine, end);
  QCOMPARE_GT(expected.size(), 100);
  for (qsizetype i = 0; i < std::max(expected.size(), actual.size()); ++i) {
    QCOMPARE(actual.value(i), expected.value(i));
  }
  QCOMPARE(total_of(*engine, &ForecastLot::moves), total_of(*book, &ForecastLot::moves));
  for (const auto time : {&ForecastLot::queued_ms, &ForecastLot::on_tool_ms}) {
    QCOMPARE(total_of(*engine, time), total_of(*book, time));
  }
}

}  // namespace

class TstEngineForecast : public QObject {
  Q_OBJECT

 private slots:
  void engineMatchesBook_data() {
    QTest::addColumn<int>("policy");
    int policy = 0;
    for (const std::string_view name : model::kPolicyNames) QTest::newRow(name.data()) << policy++;
  }
  void engineMatchesBook() {
    QFETCH(int, policy);
    // Each rule is cut at a different time. The cut for planned-clock is at the end of a day.
    compare_methods(cut_after((policy * 7 - (policy > 0 ? 1 : 0)) * sim::kHour,
                              static_cast<dispatch::Policy>(policy)),
                    {});
  }

  void engineMatchesBook_atLevel4() {
    dispatch::PlantBook book(plant_with_every_rule(), dispatch::Policy::kFifo);
    QVERIFY(!book.apply(dispatch::UseLevel{4}, 0).refused);
    QVERIFY(!book.apply(dispatch::ReleasePlan{.seed = 1}, 0).refused);
    compare_methods({std::move(book), 0}, {});
  }

  void engineMatchesBook_withSampledStepsAfterSplitsAndReworks() {
    model::PlantModel plant = plant_with_open_zone();
    plant.routes[0].step_rules[8].sampling_ppm = 500'000;
    plant.routes[0].step_rules[10].sampling_ppm = 500'000;
    const planning::PlantCut cut = cut_after(60 * sim::kHour, dispatch::Policy::kFifo, plant);
    planning::ForecastOptions options;
    options.length_ms = 4 * sim::kDay;
    for (const auto& [id, lot] : cut.book.book().active) {
      if (lot.state != dispatch::LotState::kWaiting) continue;
      if (lot.step < 8) options.commands.emplace_back(dispatch::SplitLot{id, 5, id + "s", "test"});
      if (lot.step == 11) options.commands.emplace_back(dispatch::ReworkLot{id, 7, "test"});
    }
    QCOMPARE_GT(options.commands.size(), 2U);
    compare_methods(cut, options);
  }

  void engineMatchesBook_withWeeklyStartsAndAnOutage() {
    planning::ForecastOptions options;
    options.length_ms = 12 * sim::kDay;
    options.continue_starts = true;
    options.downs = {{"Implant1", 30 * sim::kHour}};
    compare_methods(cut_after(30 * sim::kHour), options);
  }

  void engineMatchesBook_withListedStarts() {
    planning::ForecastOptions options;
    options.length_ms = 4 * sim::kDay;
    options.starts = {
        {33 * sim::kHour, {"B", 1, "hot", dispatch::Priority::kHot, {25, sim::kDay, 3}}},
        {47 * sim::kHour, {"B", 1, "rush", dispatch::Priority::kSuperHot}},
        {61 * sim::kHour, {"A", 1, "small", dispatch::Priority::kNormal, {5, 0, 11}}}};
    compare_methods(cut_after(30 * sim::kHour), options);
  }

  void engineMatchesBook_withHoldsAndToolDecisions() {
    model::PlantModel plant = plant_with_open_zone();
    plant.routes[0].step_rules[8].rework = {7, 0, 300'000, 1};
    const planning::PlantCut cut = cut_after(30 * sim::kHour, dispatch::Policy::kFifo, plant);
    planning::ForecastOptions options;
    options.length_ms = 4 * sim::kDay;
    options.commands = {
        dispatch::HoldLot{.lot = "A-010", .reason = "test", .at_step = 10},
        dispatch::DedicateLot{"A-011", 10, "Wet3", "test"},
        dispatch::QualifyTool{"Furnace1", "anneal", false, "test"},
        dispatch::SetStation{"Wet1", dispatch::EquipmentState::kEngineering, "test"}};
    compare_methods(cut, options);
  }

  void engineMatchesBook_withScarceVehicles_data() {
    QTest::addColumn<bool>("has_controller");
    QTest::newRow("transporters") << false;
    QTest::newRow("transfer controller") << true;
  }
  void engineMatchesBook_withScarceVehicles() {
    QFETCH(bool, has_controller);
    model::PlantModel plant = plant_with_open_zone();
    plant.layout.areas = {"entry", "left", "right", "exit"};
    // Odd travel times keep the vehicles from arriving in the same millisecond.
    plant.layout.paths = {
        {0, 1, 310'007, false, ""}, {1, 2, 730'013, false, ""}, {2, 3, 190'027, false, ""}};
    for (std::size_t at = 0; at < plant.families.size(); ++at) plant.families[at].area = 1 + at % 2;
    planning::ForecastOptions options;
    plant.families.back().vehicles = 2;
    if (!has_controller) {
      plant.stations.pop_back();
      plant.families.pop_back();
      add_tools(plant, "Cart", model::EquipmentKind::kTransporter, 2);
      options.downs = {{"Cart2", 9 * sim::kHour}};
    }
    // A cut does not say which of a controller's vehicles is where.
    compare_methods(cut_after(has_controller ? 0 : 30 * sim::kHour, dispatch::Policy::kFifo, plant),
                    options);
  }

  void largeForecast_usesTheEngineAndListsOmissions() {
    QVERIFY(planning::forecast_omissions(cut_after(0)).empty());
    const planning::PlantCut cut = cut_after(0, dispatch::Policy::kFifo, plant_with_every_rule());
    planning::ForecastOptions options;
    options.continue_starts = true;
    const std::vector<std::string> expected{"holds after queue-time violations",
                                            "waiting for blocked queue-time zones"};
    QCOMPARE(planning::forecast_omissions(cut, options), expected);

    const auto error = [&] {
      const auto lots = planning::run_forecast(cut, options, 1);
      return QString::fromStdString(lots ? "" : lots.error().text);
    };
    QCOMPARE(error(), "");
    const std::stop_source stop;
    options.stop = stop.get_token();
    stop.request_stop();
    QVERIFY(error().contains("cancelled"));
    options.downs = {{"Rail1", sim::kHour}};
    QVERIFY(error().contains("is not a tool or vehicle"));
    options.starts = {{1, {"C", 1, "lot"}}};
    QVERIFY(error().contains("no product 'C'"));
    options.starts = {{1, {"A", 1, "lot", {}, {.step = 12}}}};
    QVERIFY(error().contains("no step 12"));
    options.starts = {{1, {"A", 1, "A-020"}}};
    QVERIFY(error().contains("same name"));
  }

  void longSimulation_agreesWithThePlan() {
    const auto plan = planning::run_plan({.model = plant_with_every_rule(), .weeks = 8, .seed = 1});
    QVERIFY2(plan, plan ? "" : plan.error().text.c_str());
    const auto made = sim::fab_of(plant_with_every_rule());
    QVERIFY2(made, made ? "" : made.error().text.c_str());
    QStringList left_out;
    for (const std::string& line : made->left_out) left_out << QString::fromStdString(line);
    for (const char* topic : {"number of reworks", "rework routes", "sampled inspection",
                              "not held", "qualified_tools"}) {
      QVERIFY2(left_out.filter(topic).size() == 1, topic);
    }
    sim::Engine engine(made->fab, {.days = 365});
    QVERIFY(engine.run_until(365));
    const auto result = engine.result();
    QVERIFY(result);
    QCOMPARE_GT(result->queue_times_over, 0U);
    const auto& types = result->types;
    const sim::Ms cycle =
        (types[0].cycle_time + types[1].cycle_time) / static_cast<sim::Ms>(result->outs);
    QCOMPARE_LT(std::abs(cycle - plan->report.mean_cycle_ms), cycle / 20);
  }
};

QTEST_GUILESS_MAIN(TstEngineForecast)
#include "tst_engine_forecast.moc"
