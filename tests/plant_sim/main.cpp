// cohort-plant-sim: runs whole plants in virtual time (tests/plant_sim/README.md).
#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include <chrono>
#include <cstdio>

#include <nlohmann/json.hpp>

#include "platform/config/files.h"
#include "platform/config/program_flags.h"
#include "tests/plant_sim/campaign.h"

namespace {

using namespace cohort;
using namespace cohort::plant_sim;

constexpr int kFailed = 1;
constexpr int kUsageError = 2;
constexpr int kMaxIngredients = 5;

struct Arguments {
  RunOptions run;
  std::uint64_t seed = 1;
  std::uint64_t count = 100;
  unsigned jobs = 2;
  unsigned seconds = 0;
  std::string file;
  std::string checker;
  std::vector<std::string> ingredients;
  bool keep_going = false;
  bool require_coverage = false;
  bool json = false;
  bool trace = false;
};

int run_campaign(const Arguments& arguments) {
  using Clock = std::chrono::steady_clock;
  Counts counts;
  const std::uint64_t first_seed = find_seed(arguments.seed, arguments.ingredients);
  for (const std::string& name : required_counts(first_seed, arguments.count)) counts[name] = 0;
  nlohmann::json failures = nlohmann::json::array();
  std::uint64_t seeds = 0;
  const Clock::time_point start = Clock::now();
  const auto on_result = [&](std::uint64_t seed, const RunResult& result) {
    for (const auto& [name, count] : result.counts) counts[name] += count;
    if (++seeds % 100 == 0) fmt::print(stderr, "{} seeds, {} failed\n", seeds, failures.size());
    if (!result.passed()) {
      fmt::print(stderr, "seed {}: {}: {}\n", seed, result.checker, result.violation);
      failures.push_back({{"seed", seed}, {"checker", result.checker}, {"text", result.violation}});
    }
    const bool has_time =
        arguments.seconds == 0 || Clock::now() - start < seconds(arguments.seconds);
    return has_time && (result.passed() || arguments.keep_going);
  };
  const auto next_seed = [&, next = arguments.seed]() mutable {
    next = find_seed(next, arguments.ingredients);
    return next++;
  };
  run_seeds(next_seed, arguments.count, arguments.jobs, arguments.run, on_result);
  const auto missing = std::ranges::count(counts, 0U, &Counts::value_type::second);
  if (arguments.json) {
    const nlohmann::json report = {{"seeds", seeds}, {"failures", failures}, {"counts", counts}};
    fmt::print("{}\n", report.dump(2, ' ', false, nlohmann::json::error_handler_t::replace));
  } else {
    for (const auto& [name, count] : counts) {
      if (arguments.require_coverage) fmt::print("{:>9}  {}\n", count, name);
    }
    fmt::print("{} seeds from {}, {} failed; {} lot steps; {} of {} counts are zero\n", seeds,
               arguments.seed, failures.size(), counts["lot steps"], missing, counts.size());
  }
  return failures.empty() && (missing == 0 || !arguments.require_coverage) ? 0 : kFailed;
}

Result<Scenario> load_scenario(const Arguments& arguments) {
  if (arguments.file.empty()) return generate_scenario(arguments.seed);
  const Result<std::string> text = config::read_text_file(arguments.file);
  if (!text) return std::unexpected(text.error());
  Result<Scenario> scenario = parse_scenario(*text);
  if (!scenario) scenario.error().text = arguments.file + ": " + scenario.error().text;
  return scenario;
}

int replay(const Scenario& scenario, Arguments arguments) {
  if (arguments.trace) {
    arguments.run.trace = [](const std::string& line) {
      fmt::print("{}\n", line);
      std::fflush(stdout);  // Flush now, in case a failed assertion aborts the process.
    };
  }
  RunResult result = run_isolated(scenario, arguments.run);
  if (!result.passed()) {
    fmt::print("failed: {}: {}\n", result.checker, result.violation);
    return kFailed;
  }
  fmt::print("passed: {} lot steps in {} simulated seconds, digest {:016x}\n",
             result.counts["lot steps"], result.counts["simulated seconds"], result.digest);
  return 0;
}

int print_detection(const Scenario& scenario, const Arguments& arguments) {
  const Result<std::uint32_t> timing =
      detect_mutant(arguments.run, arguments.checker,
                    [&](const RunOptions& options) { return run_isolated(scenario, options); });
  if (!timing) {
    fmt::print("failed: {}\n", timing.error().text);
    return kFailed;
  }
  fmt::print("detected with --timing {}\n", *timing);
  return 0;
}

int print_shrunk(const Scenario& scenario, const RunOptions& options) {
  RunResult failure = run_isolated(scenario, options);
  if (failure.passed()) {
    fmt::print(stderr, "cohort-plant-sim: the scenario passes, so there is nothing to shrink\n");
    return kFailed;
  }
  const Scenario smallest = shrink(scenario, [&](const Scenario& candidate) {
    const RunResult result = run_isolated(candidate, options);
    if (result.checker != failure.checker) return false;
    failure = result;
    fmt::print(stderr, "{} events, {} features\n", candidate.events.size(),
               candidate.features.size());
    return true;
  });
  fmt::print("# {}: {}\n{}", failure.checker, failure.violation, format_scenario(smallest));
  return 0;
}

}  // namespace

int main(int argc, char** argv) {
  Arguments arguments;
  CLI::App app("Runs whole plants in virtual time and checks what happened to each wafer.");
  config::add_program_flags(app, "cohort-plant-sim");
  app.require_subcommand(1);
  CLI::App* const run = app.add_subcommand("run", "Run consecutive seeds");
  CLI::App* const one = app.add_subcommand("replay", "Run one seed or scenario file");
  CLI::App* const reduce =
      app.add_subcommand("shrink", "Reduce a failing scenario to a minimal one");
  CLI::App* const detect = app.add_subcommand("detect", "Verify that a checker reports a mutant");
  for (CLI::App* const command : {run, one, reduce, detect}) {
    auto* const seed = command->add_option("--seed", arguments.seed,
                                           "random seed (the first, if several are run)");
    seed->check(CLI::Range(std::uint64_t{0}, std::uint64_t{1} << 62));
    command->add_option("--level", arguments.run.level, "keep the plant at an older level")
        ->check(CLI::Range(kFirstLevel, kNewestLevel));
    command->add_option("--mutant", arguments.run.mutant, "disable a fix (see mutants.tsv)")
        ->check(CLI::IsMember({COHORT_PLANT_MUTANTS}).description("NAME"));
    if (command == run) continue;
    command->add_option("FILE", arguments.file, "scenario file")->type_name("FILE")->excludes(seed);
    if (command == detect) continue;
    command->add_option("--timing", arguments.run.timing, "use another sequence of message delays");
  }
  detect->get_option("--mutant")->required();
  detect->add_option("--checker", arguments.checker, "checker that must fail")
      ->required()
      ->check([](const std::string& name) { return name.empty() ? "the name is empty" : ""; });
  run->add_option("--count", arguments.count, "number of seeds")->check(CLI::Range(1, 100'000'000));
  run->add_option("--with", arguments.ingredients,
                  "only seeds with these features, commands or faults")
      ->expected(1, kMaxIngredients)
      ->check(CLI::IsMember(ingredient_names()).description("NAME"));
  run->add_option("--seconds", arguments.seconds, "stop after this time");
  run->add_option("--jobs", arguments.jobs, "parallel processes")->check(CLI::Range(1, 64));
  run->add_flag("--keep-going", arguments.keep_going, "continue after a failed seed");
  run->add_flag("--coverage", arguments.require_coverage, "list all counts; fail if one is zero");
  run->add_flag("--json", arguments.json, "print one JSON object");
  one->add_flag("--trace", arguments.trace, "print commands, faults, jobs, alarms and logs");
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? 0 : kUsageError;
  }
  if (run->parsed()) return run_campaign(arguments);
  const Result<Scenario> scenario = load_scenario(arguments);
  if (!scenario) {
    fmt::print(stderr, "cohort-plant-sim: {}\n", scenario.error().text);
    return kFailed;
  }
  if (detect->parsed()) return print_detection(*scenario, arguments);
  return one->parsed() ? replay(*scenario, arguments) : print_shrunk(*scenario, arguments.run);
}
