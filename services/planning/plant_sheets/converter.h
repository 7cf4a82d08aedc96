/// Converts a pilot line's spreadsheets to a plant file with manual tools and manual transport, or
/// updates such a file (docs/formats/line-sheets.md).
#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "services/planning/plant_sheets/conversion_log.h"
#include "services/planning/plant_sheets/sheet_options.h"
#include "stations/model/plant_model.h"

namespace cohort::services::sheets {

struct ConversionTarget {
  std::filesystem::path path;
  std::string plant_name;        ///< Used only for a new file.
  std::string old_text = {};     ///< The file's present content; empty for a new file.
  bool prunes = false;           ///< True to remove what is no longer in the sheets.
  bool forgets_options = false;  ///< True to ignore the options that the file has recorded.
  /// Returns true if a folder does not exist. A plant without a data folder is always pruned.
  std::function<bool(const std::filesystem::path&)> is_missing = {};
};

struct ConvertedPlant {
  std::string text;
  stations::PlantModel model;
  std::vector<std::string> changes = {};  ///< Differences from the old file; none for a new one.
  bool is_unused = false;                 ///< True if the plant has never been started.
};

/// Returns a valid plant file, or nullopt if it has logged an error.
std::optional<ConvertedPlant> convert_sheets(const SheetFiles& files, const SheetOptions& options,
                                             const ConversionTarget& target, ConversionLog& log);

}  // namespace cohort::services::sheets
