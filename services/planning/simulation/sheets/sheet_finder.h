/// Finds a planner's tables among the files of a folder or the sheets of a workbook.
#pragma once

#include <array>

#include "services/planning/simulation/tables/model_table.h"

namespace cohort::services::simulation {

struct SheetSource {
  std::optional<table::TableFile> file;  ///< Unset if the table was not found or cannot be opened.
  std::string sheet = {};
  std::optional<table::DecimalMark> decimal_mark = {};
};

/// Returns the sources of the tables tools, routes and lots, in that order. They are either files
/// with those names or, if there are none, sheets of the only workbook. Logs missing tables as
/// errors.
std::array<SheetSource, 3> find_sheets(const Files& files, InputLog& log);

}  // namespace cohort::services::simulation
