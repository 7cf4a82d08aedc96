// Goal: a simulation model converts to an equivalent live plant, and every difference is reported.
// Method: converts tests/bench/small-fab.toml, variants of it and SMT2020, and reads the files
// back.
#include "services/planning/simulation/config/live_model.h"

#include <QtTest>

#include "program/paths.h"
#include "services/planning/simulation/config/fab_reader.h"
#include "services/planning/simulation/config/live_lots.h"
#include "services/planning/simulation/config/live_plant_writer.h"
#include "services/planning/simulation/tables/smt2020.h"
#include "stations/config/fab_file.h"

using namespace cohort;
using namespace cohort::services::simulation;

class TstLiveModel : public QObject {
  Q_OBJECT

  static Fab load(const std::string& path = "tests/bench/small-fab.toml") {
    const auto read = read_fab(tests::source_path(path));
    if (!read) qFatal("%s", read.error().text.c_str());
    return (*read)->fab;
  }

  static void verify_round_trip(const Fab& fab) {
    const auto live = to_live_model(fab);
    QVERIFY2(live.has_value(), live ? "" : live.error().text.c_str());
    const auto file = stations::parse_fab_file(write_live_plant(*live, "p", "fifo"), "/p/a.toml");
    QVERIFY2(file.has_value(), file ? "" : file.error().text.c_str());
    QVERIFY(file->model == live->model);
    QCOMPARE(file->plant.sites.size(), 3U);
  }

  static bool mentions(const LiveModel& live, const char* text) {
    return std::ranges::any_of(live.approximations.lines(),
                               [text](const std::string& line) { return line.contains(text); });
  }

 private slots:
  void writtenPlant_hasTheConvertedModel() {
    verify_round_trip(load("deploy/config/simulated/minifab.toml"));
    Fab fab = load();
    verify_round_trip(fab);
    for (std::size_t at = 0; at < 6; ++at) fab.groups[at].tools = 600;
    fab.groups[1].name = "wet/bench";
    fab.groups[2].name = "OHT";
    fab.groups[3].name = "3\" Ätzer" + std::string(80, 'x');
    verify_round_trip(fab);
  }

  void smt2020_converts() {
    for (const char* name : {"/smt2020/SMT2020_HVLM", "/smt2020/SMT2020_LVHM"}) {
      const auto files = read_folder(qgetenv("COHORT_TEST_DATA").toStdString() + name);
      if (!files) QSKIP("set COHORT_TEST_DATA to a folder with the SMT2020 data (tests/README.md)");
      verify_round_trip(read_smt2020(*files).value());
    }
  }

  void delays_becomeWaits_andStepsAreRenumbered() {
    const stations::PlantModel model = to_live_model(load()).value().model;
    const stations::Route& logic = model.routes[0];
    QCOMPARE(logic.steps.size(), 8U);
    QCOMPARE(logic.rule_at(2).wait_after_ms, 45 * kMinute);
    QCOMPARE(logic.rule_at(4).sampling_ppm, 600'000U);
    QVERIFY(logic.rule_at(4).rework == stations::ReworkLoop(3, 0, 200'000, 20));
    QCOMPARE(logic.rule_at(7).same_tool_as, 3);
    QVERIFY(logic.counted_limits.at(0) == stations::QueueLimit(1, 2, kHour));
    QCOMPARE(model.routes[1].rule_at(3).wait_after_ms, 45 * kMinute);
  }

  void recipes_useTheLotSizeOfTheirRoute() {
    const stations::PlantModel model = to_live_model(load()).value().model;
    const stations::Route& logic = model.routes[0];
    QCOMPARE(model.recipe_at(logic, 1).cascade_ms, 40 * kMinute);
    QCOMPARE(model.recipe_at(logic, 2).min_batch_lots, 3);
    QCOMPARE(model.recipe_at(logic, 2).max_batch_lots, 4);
    QCOMPARE(model.recipe_at(logic, 5).process_ms, 120 * kMinute);
    QCOMPARE(model.recipe_at(model.routes[1], 2).process_ms, 100 * kMinute);
    QCOMPARE(logic.steps[2], logic.steps[6]);
    QCOMPARE(model.products[0].weekly_lots, 353U);
    QVERIFY(model.families[5].setup_table.changes.at(2) ==
            stations::SetupChange("", "arsenic", 15 * kMinute));
  }

  void approximations_areReported() {
    const std::pair<const char*, void (*)(Fab&)> cases[] = {
        {"become uniform",
         [](Fab& fab) { fab.steps[3].process.half = Distribution::kExponential; }},
        {"after the last are dropped", [](Fab& fab) { fab.steps[8].group = 6; }},
        {"from or to a delay", [](Fab& fab) { fab.steps[0].queue_time.until = 2; }},
        {"delays take their mean", [](Fab& fab) { fab.steps[2].share = 500'000; }},
        {"limited to 24 lots", [](Fab& fab) { fab.steps[1].max_batch_wafers = 1'000; }},
        {"share one setup time", [](Fab& fab) { fab.steps[6].setup_ms = 1; }},
        {"longest minimum run", [](Fab& fab) { fab.setups[1].min_lots = 9; }}};
    for (const auto& [text, change] : cases) {
      Fab fab = load();
      QVERIFY2(!mentions(to_live_model(fab).value(), text), text);
      change(fab);
      QVERIFY2(mentions(to_live_model(fab).value(), text), text);
      verify_round_trip(fab);
    }
  }

  void oversizedModel_isRejected() {
    Fab fab = load();
    fab.groups[0].tools = 5'000;
    const auto live = to_live_model(fab);
    QVERIFY(!live && live.error().text.contains("stations: has 5068 entries"));
  }

  void lots_areInitialWipThenStarts() {
    using services::dispatch::Priority;
    const Fab fab = load();
    LiveModel live = to_live_model(fab).value();
    const std::vector<LiveLot> lots = list_live_lots(fab, live, kDay).value();
    QCOMPARE(lots.size(), 8U + 48 + 3 + 24);
    QVERIFY(std::ranges::is_sorted(lots, {}, &LiveLot::start));
    QVERIFY(lots[1].step == 3 && mentions(live, "next step (L000002 and 1 more)"));
    QVERIFY(lots[2].priority == Priority::kHot && lots[6].priority == Priority::kSuperHot);
    QVERIFY(lots[5].step == 7 && lots[5].due == -2 * kHour);
    QVERIFY(lots[9].product == "power" && lots[9].step == 0 && lots[9].wafers == 20);
    QVERIFY(lots[9].due == kDay + (15 * kMinute));
    QVERIFY(!list_live_lots(fab, live, 3'650 * kDay));
  }
};

QTEST_GUILESS_MAIN(TstLiveModel)
#include "tst_live_model.moc"
