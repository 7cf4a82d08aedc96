/// Converts a pilot line's spreadsheets to a plant file with manual tools and manual transport, or
/// updates such a file (docs/formats/line-sheets.md).
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "services/plant_sheets/conversion_log.h"
#include "services/plant_sheets/sheet_options.h"
#include "stations/model/plant_model.h"

namespace cohort::services::sheets {

struct ConversionTarget {
  std::filesystem::path path;
  std::string plant_name;     ///< Used only for a new file.
  std::string old_text = {};  ///< The file's present content; empty for a new file.
  /// The options that say how to read the sheets, as typed. The file records them in a comment.
  std::string options_text = {};
  bool prunes = false;  ///< True to remove what is no longer in the sheets.
};

struct ConvertedPlant {
  std::string text;
  stations::PlantModel model;
  std::vector<std::string> changes = {};  ///< Differences from the old file; none for a new one.
};

/// Returns a valid plant file, or nullopt if it has logged an error.
std::optional<ConvertedPlant> convert_sheets(const SheetFiles& files, const SheetOptions& options,
                                             const ConversionTarget& target, ConversionLog& log);

}  // namespace cohort::services::sheets
