/// Reads a list of existing WIP from a CSV file or workbook (docs/guide/travelers.md).
#pragma once

#include <string>
#include <vector>

#include "platform/base/result.h"
#include "sensors/table/column_usage.h"
#include "services/catalog/calendar.h"
#include "services/plant_book/types/import_commands.h"

namespace cohort::cli {

struct WipSheetOptions {
  table::TableOptions format = {};
  /// Items of the form "FIELD=HEADING", which override the recognition of headings.
  std::vector<std::string> columns = {};
  std::string product = {};                   ///< Product of the rows that name none.
  services::catalog::Calendar calendar = {};  ///< Supplies the time zone of dates.
  /// True if the plant has no edition. A hidden or rounded ID then causes only a warning.
  bool is_release4_plant = false;
};

/// Replaces the spaces in a lot name or box ID, which cannot have any: "Box #3" becomes "Box-3".
std::string hyphenate_id(std::string_view text);

/// Lists the fields that WipSheetOptions::columns accepts, separated by commas.
std::string wip_field_names();

/// Reads all rows, but does not check them against a plant. Fills `report` even if a row is
/// invalid. Errors: kInvalidArgument, with one line per invalid cell; kLimit; those of
/// table::Table.
Result<std::vector<services::dispatch::ImportedLot>> read_wip_sheet(const table::TableFile& file,
                                                                    const WipSheetOptions& options,
                                                                    table::ReadReport& report);

}  // namespace cohort::cli
