/// A lot's certificate: its wafers, results against limits, and waivers.
#pragma once

#include <vector>

#include "services/catalog/calendar.h"
#include "services/clients/shift/sheet.h"
#include "services/programs/cli/records/lot_events.h"

namespace cohort::cli {

/// `records` has the lot itself first, and then the lots that its wafers were merged from.
services::shift::Sheet make_certificate(const std::vector<LotRecord>& records,
                                        const services::catalog::Calendar& calendar);

}  // namespace cohort::cli
