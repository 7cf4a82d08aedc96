/// The options with which commands describe and read log files.
#pragma once

#include <map>
#include <set>
#include <string>

#include "sensors/import/import_files.h"
#include "services/programs/cli/printer.h"

namespace CLI {
class App;
}

namespace cohort::cli {

/// The files and options as given on the command line.
struct ImportArguments {
  sensors::ImportSource source;  ///< Its start time is set from `start`.
  std::string start;
  std::string save_layout;
};

/// Adds the options that say how to read a file, except for those in `skipped`, which are named
/// without dashes. Requires: `arguments` outlives `command`.
void add_layout_options(CLI::App& command, ImportArguments& arguments,
                        const std::set<std::string>& skipped = {});

/// Validates the options and returns the source that they describe. Errors: kInvalidArgument.
Result<sensors::ImportSource> parse_import_arguments(const ImportArguments& arguments);
/// Errors: as for parse_import_arguments().
Result<void> check_import_arguments(const ImportArguments& arguments);

/// Reads all files, and prints each one's column report and invalid lines on standard error. Then
/// saves the layout if requested. `known` contains the store's sensors by name.
/// Errors: those of sensors::read_import_files(); kRefused if the layout cannot be saved.
Result<sensors::ImportedFiles> read_import_files(
    const ImportArguments& arguments, const std::map<std::string, sensors::SensorInfo>& known,
    Printer& printer);

}  // namespace cohort::cli
