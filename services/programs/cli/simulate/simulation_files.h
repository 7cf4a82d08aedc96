/// Writes the output files of `cohort simulate`. All functions block on file I/O, and return kIo
/// with the file's name if it cannot be written.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "platform/base/result.h"
#include "services/planning/simulation/study/outcome.h"
#include "services/programs/cli/simulate/simulated_fab.h"

namespace cohort::cli {

/// The requested outputs. Empty paths are skipped.
struct SimulationFiles {
  std::filesystem::path page;    ///< The HTML report.
  std::filesystem::path tables;  ///< The folder for CSV files.
  std::filesystem::path plant;   ///< The converted model. If set, it is the only output.
  bool raw = false;              ///< True to leave text that looks like a formula unguarded.
};

struct ReportHeader {
  std::string title;                  ///< Short name of the fab.
  std::vector<std::string> warnings;  ///< Warnings about the model.
};

/// Creates the folder for the tables and checks that every output is writable, so that a long run
/// is not wasted. Errors: kInvalidArgument if an output would replace one of the `inputs`.
Result<void> prepare_outputs(const SimulationFiles& files, bool is_capacity,
                             const std::vector<std::filesystem::path>& inputs);

/// Writes a study, and adds the number of cells guarded against formulas to `guarded_cells`.
/// Requires: prepare_outputs() has succeeded.
Result<void> write_study(const ReportHeader& header, const services::simulation::Study& study,
                         const SimulationFiles& files, std::int64_t& guarded_cells);

/// Writes the capacity analysis, with the same contract as write_study().
Result<void> write_capacity(const ReportHeader& header,
                            const services::simulation::Scenario& scenario,
                            const SimulationFiles& files, std::int64_t& guarded_cells);

Result<void> write_plant(const SimulatedFab& simulated, const std::filesystem::path& path);

}  // namespace cohort::cli
