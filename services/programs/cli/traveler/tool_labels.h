/// A printable page of barcode labels for tools (docs/guide/travelers.md).
#pragma once

#include <string>
#include <vector>

#include "platform/base/result.h"
#include "stations/model/plant_model.h"

namespace cohort::cli {

/// Returns a page with one label for each named station, or for every tool if `names` is empty.
/// Errors: kInvalidArgument for an unknown station, and those of barcode_figure().
Result<std::string> tool_labels_page(const stations::PlantModel& model,
                                     std::vector<std::string> names);

}  // namespace cohort::cli
