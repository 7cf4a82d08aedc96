/// Converts lot rows from the scheduling service to the console's types.
#pragma once

#include "console/models/state/lot_list.h"
#include "services/clients/scheduling/api.h"

namespace cohort::console {

Lot lotFrom(const services::scheduling::LotRow& row);
LotList lotsFrom(const services::scheduling::Lots& answer);

}  // namespace cohort::console
