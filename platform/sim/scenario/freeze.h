/// Writes the run of a seed as a scenario: the same actions of its nemesis and its workers, at the
/// same times (tests/README.md "When a seed fails").
#pragma once

#include <string>
#include <vector>

#include "platform/sim/scenario/scenario.h"
#include "platform/sim/world.h"

namespace cohort::sim {

/// `journal`: from a run with these options (RunSettings::keep_journal). The scenario keeps the
/// seed, on which the delays depend, so frames take the same time as in the original run.
Scenario freeze(const Options& options, const std::vector<JournalEntry>& journal,
                const std::string& mutant, const std::string& property);

}  // namespace cohort::sim
