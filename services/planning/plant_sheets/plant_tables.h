/// Writes a flow into the tables of a plant file. Private to this library.
#pragma once

#include "services/planning/plant_sheets/conversion_log.h"
#include "services/planning/plant_sheets/flow.h"
#include "services/planning/plant_sheets/plant_text.h"
#include "stations/model/plant_model.h"

namespace cohort::services::sheets {

/// Updates the marked tables of `text`, and adds those that are missing. `before` is the model that
/// `text` describes; it is empty for a new file. Marked tables that are no longer in the
/// flow are removed with `prunes`, and otherwise kept, because lots in WIP may still need them.
void write_flow(Flow flow, const stations::PlantModel& before, bool prunes, PlantText& text,
                ConversionLog& log);

}  // namespace cohort::services::sheets
