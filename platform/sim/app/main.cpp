/// cohort-sim: tests the platform in virtual time and checks histories (tests/README.md).
#include <CLI/CLI.hpp>

#include <string>
#include <vector>

#include "platform/config/program_flags.h"
#include "platform/sim/app/check_histories.h"
#include "platform/sim/app/commands.h"
#include "platform/sim/explore/cold_start.h"

namespace {

using namespace cohort::sim::app;

/// For example "7" or "1..2000".
std::string read_seeds(const std::string& text, Batch& batch) {
  const std::size_t dots = text.find("..");
  try {
    batch.first = std::stoull(text.substr(0, dots));
    batch.last = dots == std::string::npos ? batch.first : std::stoull(text.substr(dots + 2));
  } catch (const std::exception&) {
    return "specify seeds as A..B";
  }
  return batch.first <= batch.last ? "" : "the first seed must not be greater than the last";
}

void add_run_options(CLI::App& sub, RunCommand& command) {
  sub.add_option_function<std::string>(
         "--seeds",
         [&command](const std::string& text) {
           const std::string wrong = read_seeds(text, command.batch);
           if (!wrong.empty()) throw CLI::ValidationError("--seeds", wrong);
         },
         "A..B")
      ->required();
  sub.add_option("--jobs", command.batch.jobs, "number of parallel processes")
      ->check(CLI::Range(1, 64));
  sub.add_option("--profile", command.batch.profile,
                 "swarm, calm, views, tools, toolkit, storm, total, quorum, flow, crowd, disks, "
                 "leases or flood")
      ->check(CLI::IsMember({"swarm", "calm", "views", "tools", "toolkit", "storm", "total",
                             "quorum", "flow", "crowd", "disks", "leases", "flood"}));
  sub.add_option("--mutant", command.batch.mutant, "mutant (deliberate bug) to enable");
  sub.add_option("--twice", command.batch.twice,
                 "fraction of seeds to run twice to check determinism");
  sub.add_option("--require", command.require,
                 "file that lists probes and their minimum hit counts")
      ->type_name("FILE");
  sub.add_flag("--json", command.json, "print the result as JSON");
  sub.add_flag("--keep-going", command.keep_going, "continue after a seed fails");
  sub.add_flag("--quiet", command.quiet, "do not print progress");
}

void add_explore_options(CLI::App& sub, ExploreCommand& command) {
  sub.add_option("--sites", command.sites)->check(CLI::Range(1, 5));
  sub.add_option("--multicasts", command.multicasts)->check(CLI::Range(0, 4));
  sub.add_flag("--no-crash", command.no_crash, "do not inject crashes");
  sub.add_flag("--cut", command.cut, "cut one link at any point");
  sub.add_flag("--join", command.join, "let the last process join during the run");
  sub.add_option("--cold", command.cold, "start from the logs left by a total failure")
      ->check(CLI::IsMember(std::vector<std::string>(cohort::sim::kColdStartNames.begin(),
                                                     cohort::sim::kColdStartNames.end())));
  sub.add_option("--new-disk", command.new_disk,
                 "with --cold: the site that starts with an empty disk")
      ->check(CLI::Range(1, 3));
  sub.add_flag("--force", command.force, "let an operator force a view at any point");
  sub.add_option("--states", command.states, "maximum number of states");
  sub.add_option("--jobs", command.jobs, "number of parallel processes")->check(CLI::Range(1, 8));
  sub.add_option("--seconds", command.seconds, "time limit; 0 for none");
  sub.add_option("--compare", command.compare_every,
                 "check that every Nth revisited state behaves as before; 0 to disable");
  sub.add_option("--mutant", command.mutant, "mutant (deliberate bug) to enable");
  sub.add_flag("--must-complete", command.must_complete, "fail if a limit stops the search");
  sub.add_flag("--quiet", command.quiet, "do not print progress");
}

void add_coverage_options(CLI::App& sub, CoverageCommand& command) {
  sub.add_option("--commit", command.commit, "commit ID to show in the report")->required();
  sub.add_option("--first", command.first, "the first seed");
  sub.add_option("--seeds", command.seeds, "total number of seeds across all profiles");
  sub.add_option("--jobs", command.jobs)->check(CLI::Range(1, 64));
  sub.add_option("--require", command.require, "probes that must be reached")->type_name("FILE");
  sub.add_option("--registry", command.registry, "file that lists the mutants")->type_name("FILE");
  sub.add_option("--mutant-seeds", command.mutant_seeds,
                 "maximum number of seeds per mutant; 0 to skip mutants");
  sub.add_option("--out", command.out, "report file")->type_name("FILE");
}

void add_replay_options(CLI::App& sub, ReplayCommand& command) {
  sub.add_option("seed", command.seed)->required();
  sub.add_flag("--trace", command.trace, "print every protocol event");
  sub.add_option("--profile", command.profile);
  sub.add_option("--mutant", command.mutant);
  sub.add_option("--history", command.history, "write the records to this file")->type_name("FILE");
}

void add_mutants_options(CLI::App& sub, MutantsCommand& command) {
  sub.add_option("--registry", command.registry)->type_name("FILE")->required();
  sub.add_option("--seeds", command.seeds, "maximum number of seeds per mutant");
  sub.add_option("--jobs", command.jobs)->check(CLI::Range(1, 64));
  sub.add_flag("--all-seeds", command.all_seeds,
               "start from seed 1 instead of the seed that last caught the mutant");
  sub.add_option("--only", command.only, "test only this mutant");
}

void add_scenario_options(CLI::App& sub, ScenarioCommand& command) {
  sub.add_option("files", command.files, "platform/sim/scenario.md")->type_name("FILE")->required();
  sub.add_flag("--trace", command.trace, "print every protocol event");
  sub.add_flag("--verbose", command.verbose, "also print expected violations");
  sub.add_option("--history", command.history, "write the records to this file")->type_name("FILE");
}

void add_shrink_options(CLI::App& sub, ShrinkCommand& command) {
  sub.add_option("seed", command.seed, "the failing seed");
  sub.add_option("--scenario", command.file, "shrink a failing scenario instead of a seed")
      ->type_name("FILE");
  sub.add_option("--profile", command.profile);
  sub.add_option("--mutant", command.mutant);
  sub.add_option(
      "--property", command.property,
      "property that the reduced scenario must still violate (default: the first violation)");
  sub.add_option("--out", command.out, "also write the scenario to this file")->type_name("FILE");
  sub.add_option("--tries", command.tries, "maximum number of replays");
  sub.add_flag("--quiet", command.quiet, "do not print progress");
}

}  // namespace

int main(int argc, char** argv) {
  CLI::App app{"Simulates the platform in virtual time and checks histories.", "cohort-sim"};
  cohort::config::add_program_flags(app, "cohort-sim");
  app.footer("Exit codes: 0 passed; 1 a check failed; 2 invalid option or file.");
  app.require_subcommand(1);

  RunCommand run_command;
  CLI::App* run_sub = app.add_subcommand("run", "run many seeds");
  add_run_options(*run_sub, run_command);
  run_sub->add_flag("--probes", run_command.show_probes, "print how often rare paths were reached");

  RunCommand probe_command;
  CLI::App* probes_sub = app.add_subcommand("probes", "run seeds and check probe coverage");
  add_run_options(*probes_sub, probe_command);
  probe_command.show_probes = true;

  ReplayCommand replay_command;
  CLI::App* replay_sub = app.add_subcommand("replay", "replay one seed deterministically");
  add_replay_options(*replay_sub, replay_command);

  std::vector<std::string> files;
  bool check_json = false;
  CLI::App* check_sub = app.add_subcommand("check", "check histories of real runs");
  check_sub->add_option("files", files, "history files, checked together as one run")
      ->type_name("FILE")
      ->required();
  check_sub->add_flag("--json", check_json, "print the result as JSON");

  MutantsCommand mutants_command;
  CLI::App* mutants_sub = app.add_subcommand("mutants", "check that every mutant is caught");
  add_mutants_options(*mutants_sub, mutants_command);

  ScenarioCommand scenario_command;
  CLI::App* scenario_sub = app.add_subcommand("scenario", "run and check scenarios");
  add_scenario_options(*scenario_sub, scenario_command);

  ShrinkCommand shrink_command;
  CLI::App* shrink_sub =
      app.add_subcommand("shrink", "reduce a failing seed to a readable scenario");
  add_shrink_options(*shrink_sub, shrink_command);

  ExploreCommand explore_command;
  CLI::App* explore_sub =
      app.add_subcommand("explore", "explore every event order in a small plant");
  add_explore_options(*explore_sub, explore_command);

  CoverageCommand coverage_command;
  CLI::App* coverage_sub = app.add_subcommand("coverage", "write a coverage report");
  add_coverage_options(*coverage_sub, coverage_command);

  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? 0 : 2;
  }
  if (run_sub->parsed()) return run(run_command);
  if (probes_sub->parsed()) return run(probe_command);
  if (replay_sub->parsed()) return replay(replay_command);
  if (check_sub->parsed()) return check_histories(files, check_json);
  if (coverage_sub->parsed()) return coverage(coverage_command);
  if (explore_sub->parsed()) return explore(explore_command);
  if (shrink_sub->parsed()) return shrink(shrink_command);
  if (scenario_sub->parsed()) return scenario(scenario_command);
  return mutants(mutants_command);
}
