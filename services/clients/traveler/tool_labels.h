/// Printable barcode labels for tools and lots (docs/guide/travelers.md).
#pragma once

#include <string>
#include <vector>

#include "platform/base/result.h"
#include "services/clients/scheduling/replies/api.h"
#include "stations/model/plant_model.h"

namespace cohort::services::traveler {

/// Returns a sheet with one label for each named station, or for every tool if `names` is empty.
/// Errors: kInvalidArgument for an unknown station, and those of barcode_figure().
Result<std::string> tool_labels_sheet(const stations::PlantModel& model,
                                      std::vector<std::string> names);

/// Returns a sheet with labels for a lot and its box. Errors: those of barcode_figure().
Result<std::string> lot_labels_sheet(const scheduling::LotRow& lot);

}  // namespace cohort::services::traveler
