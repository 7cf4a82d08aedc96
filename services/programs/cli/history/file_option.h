/// The option --file, with which a query runs on logs instead of a plant (docs/guide/log-files.md).
#pragma once

#include <functional>
#include <string>

#include "services/programs/cli/history/api.h"
#include "services/programs/cli/invocation.h"

namespace cohort::cli {

/// Adapts a command's options to the logs that were read, or explains why it cannot use them.
using OnLogsLoaded = std::function<Result<void>(const LogFiles&)>;

/// Adds --file and the options for reading files. With --file, the command's Context has no plant,
/// and its `archive` holds the logs. Requires: all of the command's own options have been added.
void add_file_option(CLI::App& command, Invocation& invocation, OnLogsLoaded on_loaded);

/// Completes a sensor's name, which may lack its station and differ in case and punctuation.
/// Errors: kRefused, with the names that exist.
Result<void> complete_sensor_name(const LogFiles& logs, std::string& name);

/// Errors: kRefused if the logs have no runs.
Result<void> check_has_runs(const LogFiles& logs);

/// Runs `history import --dry-run` without a plant.
Exit preview_without_plant(const ImportArguments& arguments, const Invocation& invocation,
                           Printer& printer);

}  // namespace cohort::cli
