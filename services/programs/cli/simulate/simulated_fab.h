/// Loads the fab for `cohort simulate` from the files named on the command line.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "platform/base/result.h"
#include "services/plant_book/dispatching/fab.h"
#include "services/plant_book/dispatching/rule.h"

namespace cohort::cli {

/// Location of the fab's description. Only one path is set.
struct FabSource {
  std::filesystem::path plant;    ///< A plant file.
  std::filesystem::path smt2020;  ///< A folder of SMT2020 testbed data.
  std::filesystem::path sheets;   ///< A workbook or folder with the tables tools, routes and lots.
  char decimal_mark = 0;          ///< '.' or ',' for `sheets`; 0 to detect it.

  bool empty() const { return plant.empty() && smt2020.empty() && sheets.empty(); }
};

struct SimulatedFab {
  std::string name;
  services::simulation::Fab fab;
  /// The dispatch rule that "as-given" resolves to, if the file names one.
  services::simulation::Rule given_rule = services::simulation::Rule::kAsGiven;
  std::vector<std::string> remarks;   ///< Features of a live plant that are not simulated.
  std::vector<std::string> notes;     ///< Lines that describe how the tables were read.
  std::vector<std::string> warnings;  ///< Input that was ignored or assumed; errors with --strict.
  std::vector<std::filesystem::path> inputs;  ///< The model's files, which no output may replace.
};

/// Reads the fab. Blocks on file I/O.
/// Errors: kInvalidArgument, listing every error with its location; kIo; kLimit.
Result<SimulatedFab> read_simulated_fab(const FabSource& source);

}  // namespace cohort::cli
