// Tests for the plant simulator's generators, scenario files, tool network and shrinker.
#include <QTest>

#include "services/clients/scheduling/api.h"
#include "stations/config/profile_file.h"
#include "tests/plant_sim/campaign.h"
#include "tests/plant_sim/dialects/dialect.h"
#include "tests/plant_sim/dialects/network.h"
#include "tests/plant_sim/models.h"

using namespace cohort;
using namespace cohort::plant_sim;

class PlantScenarioTest : public QObject {
  Q_OBJECT

 private slots:
  void generatedPlants_areValid() {
    for (std::uint64_t seed = 1; seed <= 500; ++seed) {
      const Result<void> valid = check_model(generate_plant(generate_scenario(seed)).model);
      QCOMPARE(valid ? QString() : QString::fromStdString(valid.error().text), QString());
    }
  }

  void manualPlants_areValid_andOnlyInTheirOwnSeeds() {
    for (std::uint64_t i = 0; i < 200; ++i) {
      const Scenario scenario = generate_scenario(kFirstManualSeed + i);
      const stations::PlantModel model = generate_plant(scenario).model;
      const Result<void> valid = check_model(model);
      QCOMPARE(valid ? QString() : QString::fromStdString(valid.error().text), QString());
      QCOMPARE(model.has_manual_transport, scenario.has("manual-transport"));
      QCOMPARE(std::ranges::any_of(model.stations, &stations::Station::is_manual),
               scenario.has("manual-tools"));
      const Scenario earlier = generate_scenario(kFirstManualSeed - 1 - i);
      for (const std::string& name : earlier.features)
        QVERIFY(first_seed_with(name) <= earlier.seed);
      for (const Event& event : earlier.events)
        QVERIFY(first_seed_with(event.name) <= earlier.seed);
    }
  }

  void ruleFeatures_addValidRules_onlyAtTheirLevel() {
    for (const std::string_view feature : kRuleFeatures) {
      int plants_with_rules = 0;
      for (std::uint64_t seed = 1; seed <= 50; ++seed) {
        Scenario scenario = generate_scenario(seed);
        scenario.features.insert({"batches", "many-stations", std::string(feature)});
        const stations::PlantModel model = generate_plant(scenario).model;
        QVERIFY(check_model(model) && exceeds_legacy_limits(model));
        if (has_process_rules(model)) ++plants_with_rules;
        const stations::PlantModel legacy = generate_plant(scenario, 3).model;
        QVERIFY(!has_process_rules(legacy) && !exceeds_legacy_limits(legacy));
      }
      QVERIFY2(plants_with_rules > 25, std::string(feature).c_str());
    }
  }

  void generatedProfiles_areValid() {
    for (std::uint64_t seed = 1; seed <= 500; ++seed) {
      const auto file = stations::parse_profile_file(
          Dialect({seed, "dialect"}, seed % 2 == 0).profile(), "tool.toml");
      QCOMPARE(file ? QString() : QString::fromStdString(file.error().text), QString());
    }
  }

  void everyCommandOfScheduling_isGenerated() {
    // The event `release` sends this command if the scenario has `start-options`.
    std::set<std::string> generated = {services::scheduling::kStartCommand};
    for (std::uint64_t seed = 1; seed <= 50; ++seed) {
      for (const Event& event : generate_scenario(kFirstRecordSeed + (2 * seed)).events)
        generated.insert(event.name);
    }
    // The scheduling service's error message for an unknown command lists all valid commands.
    const auto refusal = QString::fromStdString(services::scheduling::command_of({}).error().text);
    for (const QString& command : refusal.section("allowed: ", 1).split(", ")) {
      QVERIFY2(generated.contains(command.toStdString()), qPrintable(command));
    }
  }

  void scenarioFile_isReadBack() {
    for (std::uint64_t seed = 1; seed <= 50; ++seed) {
      const Scenario scenario = generate_scenario(seed);
      QVERIFY(parse_scenario(format_scenario(scenario)).value() == scenario);
    }
  }

  void invalidLine_isNamed() {
    for (const char* line : {"hosts 0", "hosts 3 4", "features lasers", "at -1 hold 0", "at 5 hold",
                             "at 5 dance 0", "seed x", "wait 3"}) {
      const auto parsed = parse_scenario(std::string("seed 1 # first\r\n") + line);
      QVERIFY2(!parsed && parsed.error().text.starts_with("line 2: expected "), line);
    }
    QVERIFY(!parse_scenario(""));
  }

  void mutatedFile_isRefusedOrReadBack() {
    Random random(1, "mutations");
    const std::string valid =
        "seed 7\nhosts 3\nfeatures mes resist\nat 10 hold 5\nat 9 restore 1\n";
    for (int round = 0; round < 5'000; ++round) {
      std::string text = valid;
      const std::size_t position = random.index(text.size());
      const std::size_t removed = random.index(3);
      const std::size_t inserted = random.index(24);
      text.replace(position, removed, inserted, static_cast<char>(random.index(256)));
      const auto parsed = parse_scenario(text);
      QVERIFY(!parsed || parse_scenario(format_scenario(*parsed)).value() == *parsed);
    }
  }

  void detectMutant_triesTimingsUntilTheNamedCheckerFails() {
    const auto run = [](const RunOptions& options) -> RunResult {
      if (options.mutant.empty() || options.timing < 2) return {};
      return {options.timing < 5 ? "liveness" : "route"};
    };
    QCOMPARE(detect_mutant({.mutant = "bug"}, "route", run).value(), 5U);
    QVERIFY(!detect_mutant({.mutant = "bug"}, "hold", run));
  }

  void detectMutant_rejectsAFailureWithoutTheMutant() {
    const auto timing = detect_mutant({.mutant = "bug"}, "route", [](const RunOptions& options) {
      return RunResult{options.timing == 1 ? "route" : ""};
    });
    QVERIFY(!timing && timing.error().text.starts_with("--timing 1 fails without the mutant"));
  }

  void timing_changesTheRun_reproducibly() {
    const Scenario scenario = parse_scenario("seed 1\nhosts 2\nat 0 release 1\n").value();
    const RunResult result = run_scenario(scenario, {.timing = 1});
    QVERIFY(result.passed());
    QCOMPARE(run_scenario(scenario, {.timing = 1}).digest, result.digest);
    QVERIFY(run_scenario(scenario, {}).digest != result.digest);
  }

  void toolNetwork_keepsTheOrderOfSimultaneousPackets() {
    const Scenario scenario;
    const RunOptions options;
    Context context{scenario, options, sim::World({})};
    sim::EventQueue& queue = context.world.queue();
    ToolNetwork network(context);
    const auto io = network.attach(
        {"tool",
         [&](Duration at, std::function<void()> action) { queue.at(at, std::move(action)); },
         [] { return true; }, [] { return true; }});
    std::string received;
    std::unique_ptr<hsms::Stream> server;
    const auto listener = io->listen("", 5000, "", [&](std::unique_ptr<hsms::Stream> stream) {
      hsms::Stream::Handlers handlers;
      handlers.on_bytes = [&](ByteView bytes) { received += std::to_string(bytes.size()); };
      handlers.on_closed = [&](const std::string&) { received += " closed"; };
      server = std::move(stream);
      server->start(std::move(handlers));
    });
    const auto attempt = io->connect("tool", 5000, seconds(1), [](auto client) {
      for (std::size_t size = 1; size <= 9; ++size) client.value()->send(Bytes(size));
    });
    while (queue.now() < seconds(1) && queue.step()) continue;
    QCOMPARE(received, "123456789 closed");
  }

  void shrink_keepsOnlyWhatTheFailureNeeds() {
    Scenario scenario = generate_scenario(3);
    scenario.features.insert("resist");
    const Scenario needed{3, 2, {"resist"}, {scenario.events[1], scenario.events.back()}};
    const auto fails = [&](const Scenario& candidate) {
      return candidate.has("resist") && contains(candidate.events, needed.events[0]) &&
             contains(candidate.events, needed.events[1]);
    };
    QVERIFY(shrink(scenario, fails) == needed);
  }
};

QTEST_GUILESS_MAIN(PlantScenarioTest)
#include "tst_plant_scenario.moc"
