/// Records a job's measurements and checks them against their limits
/// (docs/rules/process.md).
#pragma once

#include <span>
#include <string>

#include "services/plant_book/state/book.h"
#include "services/plant_book/types/command.h"

namespace cohort::services::dispatch {

/// Returns the name under which a reported quantity is recorded. An empty name stands for the first
/// quantity of the step's stations::measurement_plan(), or for "value" if the plan is empty.
std::string recorded_name(std::span<const stations::PlannedMeasurement> plan,
                          const std::string& quantity);

/// Converts a result that has only wafer means or the job's mean. Such results come from jobs that
/// were dispatched at a lower level, and from simulated metrology tools.
stations::JobResults convert_means(const Lot& lot, const OrderDone& done);

/// Sets the record's mean and wafer means from its first quantity. Requires: it has one.
void summarize_first_quantity(StepRecord& record);

/// Describes the values that are outside the quantity's limits. Returns an empty string if none is.
std::string describe_violations(const QuantityValues& quantity);

/// Stores the measurements in the lot's last history record. Adds one hold if any value is outside
/// its limits, and one if any is missing. Requires: the record is for the lot's current step.
void record_measurements(const Book& book, Lot& lot, const OrderDone& done);

}  // namespace cohort::services::dispatch
