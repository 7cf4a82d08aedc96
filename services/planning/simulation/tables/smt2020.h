/// Reads a fab from a data set of the SMT2020 testbed; see docs/formats/simulation.md.
#pragma once

#include "services/planning/simulation/tables/folder.h"
#include "services/planning/simulation/tables/input_log.h"

namespace cohort::services::simulation {

/// Parses the files and describes in `report`, unless it is null, how they were read.
/// Errors: kInvalidArgument, with file, line and column for each problem; kLimit.
Result<Fab> read_smt2020(const Files& files, InputReport* report = nullptr);

}  // namespace cohort::services::simulation
