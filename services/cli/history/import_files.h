/// The part of `history import` that reads and validates files, before anything is sent.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "sensors/import/import_plan.h"
#include "services/cli/printer.h"

namespace cohort::cli {

/// The files and options as given on the command line.
struct ImportSource {
  std::vector<std::string> files;
  std::string zone;
  std::string decimal_mark;
  std::string date_order;
  std::string repeated_hour;
  std::string start;
  bool skips_invalid = false;
  sensors::ReadingOptions reading;  ///< The options that need no parsing.

  /// Returns `reading`, completed with the other options. Errors: kInvalidArgument.
  Result<sensors::ReadingOptions> parse_options() const;
};

struct ImportedFiles {
  sensors::ImportPlan plan;
  sensors::Remarks remarks = {};
  table::ReadReport report = {};
  std::int64_t errors = 0;  ///< Number of invalid rows and cells that were skipped.
  std::vector<sensors::Run> runs = {};
};

/// Reads all files, and prints each one's column report and invalid lines on standard error.
/// `known` contains the store's sensors by name.
/// Errors: kRefused if a file cannot be read, has invalid lines or does not fit the store.
Result<ImportedFiles> read_import_files(const ImportSource& source,
                                        const std::map<std::string, sensors::SensorInfo>& known,
                                        Printer& printer);

}  // namespace cohort::cli
