/// Records a job's measurements and checks them against the recipe (docs/protocol/measurements.md).
#pragma once

#include <string>

#include "services/dispatch/book/book.h"
#include "services/dispatch/types/command.h"

namespace cohort::services::dispatch {

/// Returns the name under which a reported quantity is recorded. An empty name stands for the
/// recipe's first quantity, or for "value" if `recipe` is null or measures nothing.
std::string recorded_name(const stations::Recipe* recipe, const std::string& quantity);

/// Stores the measurements in the lot's last history record. Adds one hold if any value is outside
/// its limits, and one if any is missing. Requires: the record is for the lot's current step.
void record_measurements(const Book& book, Lot& lot, const OrderDone& done);

}  // namespace cohort::services::dispatch
