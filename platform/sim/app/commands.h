/// The commands of `cohort-sim`. Each returns the exit code: 0 success, 1 a violation or a missed
/// requirement, 2 invalid arguments.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "platform/sim/app/batch.h"

namespace cohort::sim::app {

struct RunCommand {
  Batch batch;
  std::string require;  ///< a file with the required number of hits for each probe; empty: none
  bool json = false;
  bool keep_going = false;  ///< continue after the first failed seed
  bool show_probes = false;
  bool quiet = false;
};
int run(const RunCommand& command);

struct ReplayCommand {
  std::uint64_t seed = 0;
  std::string profile = "swarm";
  std::string mutant;
  std::string history;  ///< output file for the records; empty: none
  bool trace = false;
};
int replay(const ReplayCommand& command);

struct MutantsCommand {
  std::string registry;
  std::uint64_t seeds = 2000;
  std::uint32_t jobs = 2;
  std::string only;
  bool all_seeds = false;  ///< start from seed 1, not from the seed that found the bug before
};
int mutants(const MutantsCommand& command);

struct ScenarioCommand {
  std::vector<std::string> files;
  std::string history;  ///< output file for the records; empty: none
  bool trace = false;
  bool verbose = false;
};
/// Runs each scenario file (platform/sim/scenario.md) and reports the failed ones with the reasons.
int scenario(const ScenarioCommand& command);

struct ShrinkCommand {
  std::uint64_t seed = 0;
  std::string file;  ///< a scenario file to use instead of a seed
  std::string profile = "swarm";
  std::string mutant;
  std::string property;  ///< empty: the first one that is violated
  std::string out;       ///< output file for the scenario; empty: it is only printed
  std::uint64_t tries = 4000;
  bool quiet = false;
};
/// Writes a failing seed as a scenario and reduces it as far as possible.
int shrink(const ShrinkCommand& command);

struct ExploreCommand {
  std::uint32_t sites = 3;
  std::uint32_t multicasts = 2;
  bool no_crash = false;
  bool cut = false;
  bool join = false;
  std::string cold = "none";  ///< a name of kColdStartNames
  std::uint16_t new_disk = 0;
  bool force = false;
  std::uint64_t states = 10'000'000;
  std::uint32_t jobs = 2;
  std::uint64_t seconds = 0;  ///< 0: no limit
  bool must_complete = false;
  bool quiet = false;
  std::uint64_t compare_every = 0;
  std::string mutant;
};
/// Explores all orders of events in a small plant (tests/README.md); prints the
/// number of states.
int explore(const ExploreCommand& command);

struct CoverageCommand {
  std::uint64_t first = 1;
  std::uint64_t seeds = 10'000;  ///< total of all profiles
  std::uint32_t jobs = 2;
  std::string require = "tests/sim/probes.req";
  std::string registry = "tests/sim/mutants.tsv";
  std::uint64_t mutant_seeds = 2000;  ///< for each deliberate bug; 0: no table of bugs
  std::string out = "build/simulator-coverage.md";
  std::string commit;
};
/// Writes the tables of faults by phase, of probes and of deliberate bugs.
int coverage(const CoverageCommand& command);

}  // namespace cohort::sim::app
