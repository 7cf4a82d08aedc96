/// `cohort plant convert --sheets`: writes or updates a plant file from a line's spreadsheets.
#pragma once

#include <filesystem>
#include <string>

#include "services/planning/plant_sheets/sheet_options.h"
#include "services/programs/cli/printer.h"

namespace cohort::cli {

struct SheetConversion {
  std::filesystem::path path;
  services::sheets::SheetOptions options;
  std::string decimal_mark;  ///< "point", "comma", or empty to detect it.
  bool prunes = false;
  bool forgets_options = false;
  bool is_dry_run = false;
};

/// Leaves `output` unchanged unless the whole conversion succeeds.
Exit run_sheet_conversion(const SheetConversion& conversion, const std::filesystem::path& output,
                          bool json, Printer& printer);

}  // namespace cohort::cli
