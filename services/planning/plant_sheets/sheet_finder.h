/// Decides what each file and worksheet contains. Private to this library.
#pragma once

#include <vector>

#include "services/planning/plant_sheets/flow_sheet.h"

namespace cohort::services::sheets {

/// Opens the sheets, going by --sheet, then by their names, then by their headings. Logs each file
/// and worksheet that is not used, and an error if there is no route sheet.
std::vector<FlowSheet> find_flow_sheets(const SheetFiles& files, const Settings& settings,
                                        ConversionLog& log);

}  // namespace cohort::services::sheets
