/// The input of a conversion: the files, and the options that say how to read them.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sensors/table/numbers.h"

namespace cohort::stations {
struct PlantModel;
}

namespace cohort::services::sheets {

/// File contents by file name.
using SheetFiles = std::map<std::string, std::string, std::less<>>;

/// The values of the command's options, as typed.
struct SheetOptions {
  std::vector<std::string> sheets = {};     ///< --sheet KIND=NAME
  std::vector<std::string> columns = {};    ///< --column KIND.COLUMN=HEADING
  std::vector<std::string> units = {};      ///< --unit KIND.COLUMN=UNIT
  std::vector<std::string> defaults = {};   ///< --default KIND.COLUMN=VALUE
  std::vector<std::string> fill_down = {};  ///< --fill-down KIND.COLUMN
  std::vector<std::string> unclear = {};    ///< --unclear KIND.COLUMN=READING
  std::optional<table::DecimalMark> decimal_mark = {};
  /// Set by the converter: the name that a route without a Route column had in the last conversion.
  std::string previous_route = {};
  /// Set by the converter: the plant that the last conversion gave; null for a new file.
  const stations::PlantModel* previous_model = nullptr;
};

}  // namespace cohort::services::sheets
