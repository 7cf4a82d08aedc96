/// Compatibility of sensors that have no unit. Releases 0.1 and 0.2 reject them.
#pragma once

#include <cstdint>
#include <vector>

#include "platform/task/task.h"
#include "sensors/store/reading.h"

namespace cohort::client {
class Process;
}

namespace cohort::sensors {

/// Checks that all members can store these sensors.
/// Errors: kRefused if a sensor has no unit and the plant lacks feature::kOptionalUnits.
task::Task<Result<void>> check_units_supported(client::Process& process,
                                               std::vector<SensorInfo> sensors);

}  // namespace cohort::sensors
