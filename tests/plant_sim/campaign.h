/// Runs scenarios in child processes, so that an abort in one run does not affect the other runs.
#pragma once

#include <cstdint>
#include <functional>

#include "tests/plant_sim/run.h"

namespace cohort::plant_sim {

/// Like run_scenario(), but reports a crash or an infinite loop as a failure of the `abort`
/// checker.
RunResult run_isolated(const Scenario& scenario, const RunOptions& options);

/// Runs `count` seeds from `next_seed` with `jobs` parallel processes, and reports the results in
/// order. Stops early if `on_result` returns false. Seeds that are multiples of 25 run twice for
/// the `determinism` checker.
void run_seeds(const std::function<std::uint64_t()>& next_seed, std::uint64_t count, unsigned jobs,
               const RunOptions& options,
               const std::function<bool(std::uint64_t seed, const RunResult&)>& on_result);

/// Number of timings that detect_mutant() tries.
inline constexpr std::uint32_t kMaxTimings = 20;

/// Returns the first timing at which `checker` reports `options.mutant`. `run` executes the
/// scenario. Any added or removed message shifts all later delays, so no single timing reliably
/// exposes a mutant.
/// Errors: kRefused if a run fails without the mutant, or if no timing exposes the mutant.
Result<std::uint32_t> detect_mutant(RunOptions options, std::string_view checker,
                                    const std::function<RunResult(const RunOptions&)>& run);

/// Minimizes a scenario by removing events, features and hosts while `fails` still returns true.
Scenario shrink(Scenario scenario, const std::function<bool(const Scenario&)>& fails);

}  // namespace cohort::plant_sim
