/// Reads logs into a temporary store, for the commands and the console that run without a plant.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "sensors/runs/run.h"
#include "sensors/store/store.h"
#include "services/programs/cli/history/import_files.h"

namespace CLI {
class App;
}

namespace cohort::cli {

struct LogFiles {
  std::shared_ptr<const sensors::StoreView> store;
  std::vector<sensors::Run> runs;  ///< Sorted by track-in.
  std::int64_t readings = 0;
  WallTime first;  ///< Time of the earliest reading.
  WallTime last;
  std::vector<std::string> remarks;  ///< What was guessed, adjusted or left out; already printed.
};

/// Adds the options of `history import` in a group, which it returns. Omits those that `command`
/// already has, so call it last.
CLI::App* add_log_options(CLI::App& command, ImportArguments& arguments);

/// Whether to read a log that lacks a time zone or a start time. An import refuses such a log.
enum class MissingTimes : bool { kRefuse, kAssume };

/// Reads the files as `history import` does, and prints the same report on standard error. Sensors
/// without a station are assigned to the station "Log".
/// Errors: kInvalidArgument for invalid options, or for warnings with --strict; otherwise kRefused.
Result<LogFiles> load_log_files(ImportArguments arguments, MissingTimes missing, Printer& printer);

}  // namespace cohort::cli
