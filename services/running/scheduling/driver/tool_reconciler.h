/// Reads the tools' job records after a total restart (services/plant_book/rules/recovery.h).
#pragma once

#include <memory>

#include "services/running/scheduling/driver/driver_context.h"

namespace cohort::services::scheduling {

/// Waits until this member becomes the driver, then starts reconciliation or resumes it where the
/// previous driver stopped. Keeps running to handle tools that are added later.
/// Call only once: a member never gives up the driver role, and no member survives a total restart.
task::Task<void> reconcile_tools(std::shared_ptr<DriverContext> context);

}  // namespace cohort::services::scheduling
